//! Lost, duplicated and reordered records in the logs.

use audit::Harm;

use crate::run::Run;

const CLIENTS: [&str; 2] = ["java", "librdkafka"];
const UNCLEAN: &str = "'unclean.leader.election.enable' = 'true'";
const PLAIN: &str = "'enable.idempotence' = 'false'";
const IDEMPOTENT: &str = "'enable.idempotence' = 'true'";
const PARTITION: &str = "topic = 't', partition = 0";

/// Broker 2 leads and broker 3 follows. Both have one record.
pub fn start(client: &str, producer: &str, topic: &str) -> Run {
    let mut run = Run::new(&format!(
        "topic = [{{ name = 't', assignment = [[2, 3]], configs = {{ {topic} }} }}]
         producer = [{{ name = 'p', client = '{client}', configs = {{ {producer} }} }}]"
    ));
    run.send("z").wait(2_000);
    run
}

#[test]
fn an_unreplicated_record_is_lost_at_the_election_unless_acks_is_all() {
    for client in CLIENTS {
        for (acks, lost, expected) in [("0", 2, "lost 2"), ("1", 2, "lost 2"), ("all", 0, "")] {
            let mut run = start(client, &format!("acks = '{acks}'"), "");
            run.act("hold_fetches", "broker = 3").send("ab").wait(500).act("kill_broker", "broker = 2");
            run.wait(1_000).expect("").wait(20_000).expect(expected);
            run.act("start_broker", "broker = 2").wait(20_000).expect(expected);
            assert_eq!((run.audit().lost_by("p"), run.audit().lost_in("t")), (lost, lost));
            assert!(run.audit().findings(Harm::Lost).iter().all(|it| run.audit().is_lost(it.record.as_ref().unwrap())));
        }
    }
}

#[test]
fn a_request_without_acks_is_lost_only_once_it_is_dropped() {
    for client in CLIENTS {
        for (verb, fields) in [("pause_broker", "broker = 2"), ("slow_disk", "broker = 2, time = '2 s'")] {
            let mut run = start(client, "acks = '0'", "");
            run.act(verb, fields).send("a").wait(1_000).expect("");
            run.clone().act("kill_broker", "broker = 2").expect("lost 1");
            if verb == "pause_broker" {
                run.act("resume_broker", "broker = 2");
            }
            run.wait(5_000).expect("");
        }
        let mut run = start(client, "acks = '0'", "'max.message.bytes' = '200'");
        run.act("send", "producer = 'p', topic = 't', value_bytes = 500").wait(3_000).expect("lost 1");
        run.send("a").until("batch_acknowledged").act("cut_link", "from = 'p', to = 'broker-2'");
        run.expect("lost 1").wait(100).expect("lost 2");
    }
}

#[test]
fn a_deposed_leader_loses_what_it_still_acknowledges() {
    for (acks, expected) in [("1", "lost 1"), ("all", "")] {
        let mut run = start("java", &format!("acks = '{acks}'"), "");
        run.act("cut_link", "from = 'broker-2', to = 'controller'").wait(15_000).expect("");
        run.send("a").wait(500).expect(expected);
    }
}

#[test]
fn an_unclean_election_loses_records_and_another_brings_them_back() {
    for (topic, expected) in [(UNCLEAN, "lost 3"), ("", "")] {
        let mut run = start("java", "", topic);
        run.act("kill_broker", "broker = 3").wait(15_000).send("abc").wait(500);
        run.act("kill_broker", "broker = 2").wait(15_000).expect("");
        run.act("start_broker", "broker = 3").wait(15_000).expect(expected);
        run.act("kill_broker", "broker = 3").wait(15_000).act("start_broker", "broker = 2").wait(15_000).expect("");
    }
}

#[test]
fn retention_compaction_and_deletion_lose_nothing() {
    let mut run = start("java", "acks = '1'", "'cleanup.policy' = 'compact,delete', 'retention.ms' = '60000'");
    run.send("aaab").wait(500).act("roll_segment", PARTITION).act("clean_log", PARTITION);
    run.act("stop_broker", "broker = 2").wait(700_000).expect("");
    assert_eq!(run.0.snapshot(0).topics[0].partitions[0].log_start_offset, 5);
    run.act("start_broker", "broker = 2").wait(15_000).act("stop_broker", "broker = 3").wait(5_000).expect("");
    run.send("a").act("delete_topic", "topic = 't'").wait(500).send("ab").wait(5_000).expect("");
}

#[test]
fn a_missing_record_of_an_aborted_transaction_is_not_lost() {
    for (end, expected) in [("commit_transaction", "lost 1"), ("abort_transaction", "")] {
        let mut run = start("java", "'transactional.id' = 'x'", UNCLEAN);
        run.act("init_transactions", "producer = 'p'").wait(3_000).act("stop_broker", "broker = 3").wait(3_000);
        run.act("begin_transaction", "producer = 'p'").send("a").wait(3_000).act("stop_broker", "broker = 2");
        run.wait(1_000).act("start_broker", "broker = 3").wait(10_000).act("start_broker", "broker = 2");
        run.act(end, "producer = 'p'").wait(20_000).expect(expected);
    }
}

#[test]
fn a_retry_duplicates_without_idempotence() {
    for client in CLIENTS {
        for (configs, expected) in [(PLAIN, "duplicated 2"), (IDEMPOTENT, "")] {
            let mut run = start(client, configs, "");
            run.send("aa").until("batch_appended").act("disconnect", "producer = 'p'").wait(5_000).expect(expected);
            let harms = [2, 3].map(|offset| run.audit().harm_at("t", 0, offset));
            assert_eq!(harms, [None, (configs == PLAIN).then_some(Harm::Duplicated)]);
        }
    }
}

#[test]
fn a_truncated_duplicate_is_neither_duplicated_nor_lost() {
    let mut run = start("java", "acks = '1'", "");
    run.send("a").until("batch_appended").act("disconnect", "producer = 'p'").until("batch_replicated");
    run.act("hold_fetches", "broker = 3").wait(3_000).expect("duplicated 1");
    run.act("kill_broker", "broker = 2").wait(15_000).expect("");
}

#[test]
fn a_retry_reorders_a_key_without_idempotence() {
    for (configs, second, expected) in [(PLAIN, "a", "reordered 1"), (PLAIN, "b", ""), (IDEMPOTENT, "a", "")] {
        let mut run = start("java", configs, "");
        let link = "from = 'p', to = 'broker-2'";
        run.send("a").wait(6).act("cut_link", link).until("message_lost").act("heal_link", link);
        run.send(second).wait(60_000).expect(expected);
    }
}
