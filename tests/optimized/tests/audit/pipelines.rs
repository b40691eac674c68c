//! Applications that write an output for each input.

use crate::run::Run;

const OUTPUT: &str = "'app.output.topic' = 'out'";

fn member(fields: &str, configs: &str) -> String {
    format!(
        "name = 'A', subscribe = ['t'], processing = '100 ms', {fields}, configs = {{ 'group.id' = 'g', {configs}, \
         'auto.offset.reset' = 'earliest', 'session.timeout.ms' = '6000', 'enable.auto.commit' = 'false' }}"
    )
}

/// The member has just polled.
fn start(member: &str) -> Run {
    let mut run = Run::new("topic = [{ name = 't' }, { name = 'out', partitions = 2 }]\nproducer = [{ name = 'p' }]");
    run.send("abc").act("consumer", member).until("records_read");
    run
}

fn restart(run: &Run, member: &str) -> Run {
    run.clone().act("crash", "client = 'A'").act("consumer", member).wait(20_000).clone()
}

#[test]
fn a_crash_before_the_commit_duplicates_the_output() {
    let member = member("client = 'java'", OUTPUT);
    let mut run = start(&member);
    restart(run.wait(280), &member).expect("duplicated 2, reprocessed 2");
    restart(run.wait(1_000), &member).expect("");
}

#[test]
fn a_crash_after_an_early_commit_skips_the_rest() {
    let member = member("client = 'java'", &format!("{OUTPUT}, 'app.commit' = 'before'"));
    let mut run = start(&member);
    restart(run.until("batch_acknowledged"), &member).expect("skipped 2");
    restart(run.wait(1_000), &member).expect("");
}

#[test]
fn a_transactional_application_does_no_harm_whenever_it_crashes() {
    for client in ["client = 'java'", "client = 'librdkafka'"] {
        let member = member(client, &format!("{OUTPUT}, 'app.transactional.id.prefix' = 'x'"));
        let mut run = start(&member);
        for _ in 0..50 {
            restart(run.wait(15), &member).expect("");
        }
    }
}

#[test]
fn a_commit_after_the_transaction_has_timed_out_processes_nothing() {
    let timing = "'app.producer.transaction.timeout.ms' = '5000', 'app.producer.linger.ms' = '1000'";
    let mut run =
        start(&member("client = 'java'", &format!("{OUTPUT}, 'app.transactional.id.prefix' = 'x', {timing}")));
    for _ in 0..20 {
        let mut frozen = run.wait(30).clone();
        frozen.act("freeze", "client = 'A'").wait(20_000).act("thaw", "client = 'A'").wait(20_000).expect("");
    }
}

#[test]
fn copies_are_duplicates_only_within_one_group() {
    let member = member("copy_to = { producer = 'p', topic = 'out' }", "'client.id' = 'copier'");
    let mut run = start(&member);
    restart(run.wait(1_000), &member).expect("duplicated 3, reprocessed 3");
    restart(&run, &member.replace("'g'", "'h'")).expect("");
}

#[test]
fn work_whose_offsets_were_aborted_may_be_done_again() {
    let member = member("client = 'java'", "'client.id' = 'by-hand'");
    let mut run = start(&member);
    restart(run.wait(1_000), &member).expect("reprocessed 3");
    run.act("producer", "name = 'x', configs = { 'transactional.id' = 'x' }")
        .act("init_transactions", "producer = 'x'");
    run.act("begin_transaction", "producer = 'x'");
    run.act("send_offsets_to_transaction", "producer = 'x', group = 'g', offsets = { t-0 = 3 }");
    restart(run.act("abort_transaction", "producer = 'x'").wait(5_000), &member).expect("");
}
