//! Records that a group skips, reprocesses or processes out of order.

use crate::run::Run;

const PARTITION: &str = "topic = 't', partition = 0";
const MANUAL: &str = "'auto.offset.reset' = 'earliest', 'enable.auto.commit' = 'false'";
const EARLIEST: &str = "'auto.offset.reset' = 'earliest'";
const LATEST: &str = "'auto.offset.reset' = 'latest'";

fn start(topic: &str) -> Run {
    Run::new(&format!("[[producer]]\nname = 'p'\n[[topic]]\nname = 't'\npartitions = 1\n{topic}"))
}

impl Run {
    /// Starts a member of the group `g` that takes `millis` for each record.
    fn join(&mut self, name: &str, millis: u64, configs: &str) -> &mut Run {
        let configs = format!("configs = {{ 'group.id' = 'g', 'session.timeout.ms' = '6000', {configs} }}");
        self.act("consumer", &format!("name = '{name}', subscribe = ['t'], processing = '{millis} ms', {configs}"))
    }
}

#[test]
fn only_what_was_processed_and_not_committed_is_reprocessed() {
    let mut run = start("");
    run.send("abcde").join("A", 1_000, MANUAL).until("records_read");
    run.clone().wait(500).act("crash", "client = 'A'").join("B", 0, MANUAL).wait(20_000).expect("");
    run.clone()
        .act("commit_sync", "consumer = 'A'")
        .wait(6_000)
        .act("crash", "client = 'A'")
        .join("B", 0, MANUAL)
        .wait(20_000)
        .expect("");
    run.wait(3_500).act("crash", "client = 'A'").join("B", 1_000, MANUAL).until("records_read").expect("");
    run.wait(10_000).expect("reprocessed 3");
    run.act("crash", "client = 'B'").join("C", 0, MANUAL).wait(20_000).expect("reprocessed 5");
}

#[test]
fn filler_records_are_reprocessed_too() {
    let mut run = start("preload = [{ partition = 0, records = 1200, batch_records = 100 }]");
    run.join("A", 1, MANUAL).wait(10_000).expect("");
    run.act("crash", "client = 'A'").join("B", 1, MANUAL).wait(20_000).expect("reprocessed 1200");
}

#[test]
fn a_frozen_member_reprocesses_only_if_it_wakes_up() {
    let mut run = start("");
    run.send("abc").join("A", 1_000, EARLIEST).until("records_read").act("freeze", "client = 'A'");
    run.join("B", 0, EARLIEST).wait(20_000).expect("");
    run.clone().act("crash", "client = 'A'").wait(5_000).expect("");
    run.act("thaw", "client = 'A'").wait(5_000).expect("reprocessed 3");
}

#[test]
fn a_crash_skips_what_was_committed_before_it_was_processed() {
    let mut run = start("");
    run.join("A", 1_000, &format!("{MANUAL}, 'app.commit' = 'before'")).wait(8_000);
    run.send("abcde").until("records_read").wait(2_500).expect("");
    run.clone().wait(5_000).act("crash", "client = 'A'").join("B", 0, MANUAL).wait(20_000).expect("");
    run.act("crash", "client = 'A'").expect("skipped 3").join("B", 0, MANUAL).wait(20_000).expect("skipped 3");
    run.act("seek_to_beginning", "consumer = 'B'").wait(2_000).expect("");
}

#[test]
fn seeks_and_resets_are_deliberate() {
    let mut run = start("");
    run.send("abc").join("A", 0, EARLIEST).wait(10_000);
    for offset in [0, 99] {
        run.act("seek", &format!("consumer = 'A', {PARTITION}, offset = {offset}")).wait(3_000).expect("");
    }
    assert_eq!(run.0.snapshot(0).consumers[0].read_count, 9);
    run.act("pause", "consumer = 'A', partitions = ['t-0']").send("de").wait(500).act("seek_to_end", "consumer = 'A'");
    run.act("resume", "consumer = 'A', partitions = ['t-0']").wait(1_000).send("f").wait(1_000).expect("");
    run.act("close_consumer", "consumer = 'A'").wait(1_000).send("gh").wait(500);
    for (verb, fields) in [
        ("alter_consumer_group_offsets", "group = 'g', offsets = { t-0 = 0 }"),
        ("alter_consumer_group_offsets", "group = 'g', offsets = { t-0 = 8 }"),
        ("delete_consumer_group_offsets", "group = 'g', partitions = ['t-0']"),
        ("delete_consumer_group", "group = 'g'"),
    ] {
        for policy in [EARLIEST, LATEST] {
            run.clone().act(verb, fields).wait(1_000).join("B", 0, policy).wait(10_000).expect("");
        }
    }
}

#[test]
fn a_refused_reset_excuses_nothing() {
    let mut run = start("");
    run.send("abc").join("A", 0, MANUAL).wait(10_000);
    run.act("alter_consumer_group_offsets", "group = 'g', offsets = { t-0 = 0 }").wait(1_000);
    run.act("crash", "client = 'A'").join("B", 0, MANUAL).wait(20_000).expect("reprocessed 3");
}

#[test]
fn a_reset_policy_skips_deleted_records_but_not_compacted_ones() {
    for (policy, deleted, compacted) in [(EARLIEST, "skipped 4", "skipped 2"), (LATEST, "skipped 5", "skipped 3")] {
        let mut run = start("configs = { 'cleanup.policy' = 'compact,delete' }");
        run.join("A", 0, policy)
            .wait(10_000)
            .act("close_consumer", "consumer = 'A'")
            .wait(1_000)
            .send("aaabc")
            .wait(500);
        let delete = format!("{PARTITION}, before_offset = 4");
        run.clone().act("delete_records", &delete).join("B", 0, policy).wait(10_000).expect(deleted);
        run.act("roll_segment", PARTITION).act("clean_log", PARTITION);
        run.clone().join("B", 0, policy).wait(10_000).expect("");
        run.act("delete_records", &delete).join("B", 0, policy).wait(10_000).expect(compacted);
    }
}

#[test]
fn markers_and_aborted_records_are_not_skipped() {
    let configs = "'isolation.level' = 'read_committed', 'enable.auto.commit' = 'false'";
    let mut run = start("");
    run.act("producer", "name = 'p', configs = { 'transactional.id' = 'x' }")
        .act("init_transactions", "producer = 'p'");
    run.join("A", 0, configs).wait(10_000);
    let write = |run: &mut Run| {
        for end in ["abort_transaction", "commit_transaction"] {
            run.act("begin_transaction", "producer = 'p'").send("ab").wait(500).act(end, "producer = 'p'").wait(500);
        }
    };
    write(&mut run);
    write(run.expect("").act("crash", "client = 'A'"));
    run.join("B", 0, configs).wait(20_000).expect("skipped 2");
}

#[test]
fn latest_skips_in_a_new_partition_but_not_at_the_start() {
    for (policy, before, expected) in [(LATEST, 3, "skipped 1"), (EARLIEST, 0, "")] {
        let mut run = start("");
        run.send("abc").join("A", 0, policy).wait(10_000).expect("");
        run.act("create_partitions", "topic = 't', partitions = 2").wait(500);
        run.act("send", "producer = 'p', topic = 't', partition = 1, value = 'v'").wait(320_000).expect(expected);
        assert_eq!(run.audit().before_start("g"), before);
    }
}

#[test]
fn a_topic_that_is_created_again_has_new_records_at_old_offsets() {
    let mut run = start("");
    run.send("abc").join("A", 0, MANUAL).wait(10_000).act("close_consumer", "consumer = 'A'");
    run.act("delete_topic", "topic = 't'").wait(1_000).act("create_topic", "topic = 't'").wait(1_000);
    run.send("abc").join("B", 0, MANUAL).wait(10_000).expect("");
    assert_eq!(run.0.snapshot(0).consumers[1].read_count, 3);
}

#[test]
fn a_key_that_moves_is_reordered_if_its_old_partition_lags() {
    let fresh = "'metadata.max.age.ms' = '1000'";
    for (is_lagging, expected) in [(true, "reordered 1"), (false, "")] {
        let mut run = start("");
        run.act("producer", &format!("name = 'p', configs = {{ {fresh} }}"));
        let assignor =
            "'partition.assignment.strategy' = 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor'";
        run.join("A", 0, &format!("{EARLIEST}, {fresh}, {assignor}")).wait(10_000);
        if is_lagging {
            run.act("pause", "consumer = 'A', partitions = ['t-0']");
        }
        // With two partitions, `a` stays and `d` moves.
        run.send("ad").wait(500).act("create_partitions", "topic = 't', partitions = 2").wait(10_000);
        run.send("ad").wait(2_000).expect("").act("resume", "consumer = 'A', partitions = ['t-0']");
        run.wait(2_000).expect(expected);
    }
}

#[test]
fn a_restarted_producer_is_the_same_producer() {
    for (name, expected) in [("p", "reordered 1"), ("other", "")] {
        let mut run = start("");
        run.act("create_partitions", "topic = 't', partitions = 2").wait(500).join("A", 0, EARLIEST).wait(10_000);
        run.act("pause", "consumer = 'A', partitions = ['t-0']").send("a").wait(500);
        // librdkafka sends `a` to the other partition.
        run.act("producer", &format!("name = '{name}', client = 'librdkafka'")).wait(500);
        run.act("send", &format!("producer = '{name}', topic = 't', key = 'a'")).wait(3_000);
        run.act("resume", "consumer = 'A', partitions = ['t-0']").wait(2_000).expect(expected);
    }
}

#[test]
fn a_share_group_reprocesses_what_was_not_acknowledged() {
    let member =
        |name| format!("name = '{name}', subscribe = ['t'], processing = '1 s', configs = {{ 'group.id' = 's' }}");
    let mut run = start("");
    run.act("share_consumer", &member("A")).wait(15_000).send("abc").until("records_polled");
    for (millis, expected) in [(2_500, "reprocessed 2"), (5_000, "")] {
        let mut run = run.clone();
        run.wait(millis).act("crash", "client = 'A'").act("share_consumer", &member("B")).wait(60_000).expect(expected);
    }
    run.wait(5_000).act("close_consumer", "consumer = 'A'").wait(2_000).send("def").wait(500);
    let mut reset = run.clone();
    reset.act("alter_share_group_offsets", "group = 's', offsets = { t-0 = 0 }").wait(1_000);
    reset.act("share_consumer", &member("B")).wait(30_000).expect("");
    run.act("delete_records", &format!("{PARTITION}, before_offset = 5")).wait(500);
    run.act("share_consumer", &member("B")).wait(30_000).expect("skipped 2");
}

#[test]
fn a_polled_record_that_an_election_removes_is_still_reprocessed() {
    let mut run = crate::logs::start("java", "acks = '1'", "'unclean.leader.election.enable' = 'true'");
    run.act("hold_fetches", "broker = 3").send("a").wait(60_000);
    run.join("A", 0, MANUAL).until("records_read").wait(1_000).act("crash", "client = 'A'");
    run.join("B", 30_000, MANUAL).until("records_read").expect("");
    run.act("kill_broker", "broker = 2").wait(40_000).expect("lost 1, reprocessed 1");
    run.wait(21_000).expect("lost 1, reprocessed 2");
}
