//! Tests adding a broker to a running cluster.

use engine::Command;

use super::run::{Run, at};

#[test]
fn every_client_follows_its_partitions_to_a_broker_that_replaces_the_cluster() {
    let cluster = "brokers = 1\nconfigs = { 'offsets.topic.num.partitions' = '1', 'offsets.topic.replication.factor' = '1', \
        'share.coordinator.state.topic.num.partitions' = '1', 'share.coordinator.state.topic.min.isr' = '1', \
        'share.coordinator.state.topic.replication.factor' = '1' }";
    for client in ["java", "librdkafka"] {
        let parts = format!(
            "[[topic]]\nname = 'p'\n[[producer]]\nname = 'w'\nclient = '{client}'\n\
             [[consumer]]\nname = 'c'\nclient = '{client}'\nsubscribe = ['p']\nconfigs = {{ 'group.id' = 'g' }}\n\
             [[share_consumer]]\nname = 's'\nsubscribe = ['p']\nconfigs = {{ 'group.id' = 'sg' }}"
        );
        let mut run = Run::on(cluster, &parts);
        run.until(20_000);
        run.send("w");
        for (old, new) in [(1, 7), (7, 2)] {
            run.broker("start_broker", new);
            run.pass(1_000);
            assert_eq!(run.partition("p", 0).replicas, [old]);
            for topic in run.0.snapshot(0).topics {
                let moved = format!(r#"{{ "topic": "{}", "partition": 0, "replicas": [{new}] }}"#, topic.name);
                run.act(&format!(r#"{{ "do": "reassign", "partitions": [{moved}] }}"#));
            }
            run.pass(5_000);
            run.send("w");
            run.pass(20_000);
            run.broker("kill_broker", old);
        }
        let (end, hash, state) = (run.0.now(), run.0.trace_hash(), run.0.snapshot(0));
        assert_eq!((run.replica(2).log_end_offset, state.consumers[0].read_count), (3, 3), "{client}");
        assert_eq!(state.share_partitions[0].start_offset, Some(3));
        run.0.seek(at(10_000));
        assert_eq!(run.0.snapshot(0).brokers.len(), 1);
        run.0.seek(end);
        assert_eq!(run.0.trace_hash(), hash);
    }
}

#[test]
fn it_joins_the_smallest_rack_and_gets_new_partitions() {
    let cluster = "brokers = [{ id = 1, rack = 'a' }, { id = 2, rack = 'a' }, { id = 3, rack = 'b' }]";
    let mut run = Run::on(cluster, "[[topic]]\nname = 'p'");
    run.broker("start_broker", 4);
    run.pass(100);
    run.act(r#"{ "do": "create_topic", "topic": "q", "replication_factor": 4 }"#);
    run.act(r#"{ "do": "create_partitions", "topic": "p", "partitions": 9 }"#);
    run.act(r#"{ "do": "alter_configs", "broker": 4, "set": { "log.retention.ms": "5000" } }"#);
    run.pass(100);
    let joined = run.0.snapshot(0).brokers.remove(3);
    assert_eq!((joined.rack.as_deref(), joined.configs.len(), run.partition("q", 0).isr.len()), (Some("b"), 1, 4));
    assert!((1..9).any(|number| run.partition("p", number).leader == Some(4)));
}

#[test]
fn it_is_fenced_if_it_fails_while_registering() {
    for (fault, repair) in [("kill_broker", "start_broker"), ("pause_broker", "resume_broker")] {
        let mut run = Run::new("[network]\ndelay = '5 ms'");
        run.broker("start_broker", 4);
        for (command, is_fenced) in [(fault, true), (repair, false)] {
            run.broker(command, 4);
            run.pass(20_000);
            assert_eq!(run.0.snapshot(0).brokers[3].is_fenced, is_fenced, "{command}");
        }
    }
}

#[test]
fn a_restarted_broker_that_fails_while_registering_is_never_unfenced() {
    let faults = [("kill_broker", "start_broker"), ("stop_broker", "start_broker"), ("pause_broker", "resume_broker")];
    for (fault, repair) in faults {
        let mut run = Run::new("[network]\ndelay = '5 ms'");
        let is_fenced = |run: &Run| run.0.snapshot(0).brokers[1].is_fenced;
        run.broker("kill_broker", 2);
        run.pass(20_000);
        run.broker("start_broker", 2);
        run.broker(fault, 2);
        for millis in [10, 1_000, 20_000] {
            run.pass(millis);
            assert!(is_fenced(&run), "{fault}, {millis} ms");
        }
        run.broker(repair, 2);
        run.pass(1_000);
        assert!(!is_fenced(&run), "{repair}");
    }
}

#[test]
fn a_full_cluster_refuses_it() {
    let mut run = Run::on("brokers = 63", "");
    let accepted = [u32::MAX, 0, 64].map(|broker| run.0.act(Command::StartBroker { broker }).is_ok());
    assert_eq!(accepted, [false, true, false]);
}
