//! Several running tools on one timeline. Also the cluster that the tests of all client tools use.

use engine::group::{GroupEvent, GroupState, RemovalReason};
use engine::{Duration, EventKind, Scenario, Time, Timeline};
use serde_json::{Value, json};

use crate::{Input, Invocation, Printed, Process, Tool, invoke};

/// Three brokers, and a topic `t` with the fields of `topic`.
pub(crate) fn cluster(mut topic: Value) -> Timeline {
    topic["name"] = json!("t");
    let configs = json!({ "offsets.topic.num.partitions": "1", "transaction.state.log.num.partitions": "1" });
    let cluster = json!({ "brokers": 3, "configs": configs });
    let scenario: Scenario =
        inputs::scenario_from_value(json!({ "name": "x", "cluster": cluster, "topic": [topic] })).unwrap();
    let mut timeline = Timeline::new(scenario, ()).unwrap();
    timeline.advance_to(Time::ZERO);
    timeline
}

/// A tool with arguments that are separated by spaces, and the lines of its standard input after them.
fn invocation(tool: Tool, text: &str) -> Invocation {
    let mut lines = text.lines();
    let server = if tool == Tool::Kcat { "-b" } else { "--bootstrap-server" };
    let words = [server, "b:9092"].into_iter().chain(lines.next().unwrap_or_default().split(' '));
    let files = [("two.txt".to_string(), "a\nb\n".to_string())].into();
    let input = Input { lines: lines.map(str::to_string).collect(), files };
    Invocation { tool, arguments: words.map(str::to_string).collect(), input }
}

pub(crate) fn run(timeline: &mut Timeline, tool: Tool, text: &str) -> Printed {
    invoke(timeline, &invocation(tool, text))
}

/// Gives a command and lets it take effect.
pub(crate) fn act(timeline: &mut Timeline, command: Value) {
    timeline.act(inputs::command_from_value(command).unwrap()).unwrap();
    pass(timeline, 1);
}

/// The committed offsets of a group, in partition order.
pub(crate) fn committed(timeline: &Timeline, group: &str) -> Vec<u64> {
    let offsets = timeline.snapshot(0).group_offsets.into_iter().filter(|offsets| *offsets.group == *group);
    offsets.flat_map(|offsets| offsets.committed).map(|(_, offset)| offset).collect()
}

fn pass(timeline: &mut Timeline, seconds: u64) {
    timeline.advance_to(timeline.now() + Duration::from_secs(seconds));
}

fn start(timeline: &mut Timeline, arguments: &str) -> Process {
    crate::start(timeline, &invocation(Tool::ConsoleConsumer, arguments))
}

/// Writes one record to each of three partitions, and returns how many records each process prints for it.
fn shares(timeline: &mut Timeline, processes: &mut [Process]) -> Vec<usize> {
    for partition in 0..3 {
        run(timeline, Tool::Kcat, &format!("-P -t t -p {partition}\nv"));
    }
    pass(timeline, 1);
    processes.iter_mut().map(|process| process.poll(timeline).stdout.lines().count()).collect()
}

#[test]
fn three_consumers_form_a_group_and_an_interrupted_one_hands_over_its_partition() {
    for protocol in ["classic", "consumer"] {
        let timeline = &mut cluster(json!({ "partitions": 3 }));
        let arguments = format!("--topic t --group g --command-property group.protocol={protocol}");
        let mut tabs = vec![start(timeline, &arguments)];
        pass(timeline, 12);
        assert_eq!(shares(timeline, &mut tabs), [3], "{protocol}");

        tabs.extend([start(timeline, &arguments), start(timeline, &arguments)]);
        pass(timeline, 20);
        assert_eq!(shares(timeline, &mut tabs), [1, 1, 1], "{protocol}");
        let names: Vec<_> = tabs.iter().filter_map(Process::client).collect();
        assert_eq!(names, ["console-consumer", "console-consumer-2", "console-consumer-3"]);

        let mut first = tabs.remove(0);
        first.interrupt(timeline);
        pass(timeline, 12);
        assert_eq!(first.poll(timeline).stderr, "Processed a total of 4 messages\n");
        assert_eq!(first.exit(), Some(130));
        let has_left = |event: &engine::Event| {
            matches!(event.kind, EventKind::Group(GroupEvent::MemberRemoved { reason: RemovalReason::Left, .. }))
        };
        assert_eq!(timeline.recent(9, &has_left).len(), 1, "{protocol}");
        let group = timeline.snapshot(0).groups.remove(0);
        assert_eq!((group.state, group.members.len()), (GroupState::Stable, 2), "{protocol}");
        assert_eq!(shares(timeline, &mut tabs).iter().sum::<usize>(), 3, "nothing is read twice");

        for mut tab in tabs {
            tab.interrupt(timeline);
            assert_eq!(tab.wait(timeline).exit, 130);
        }
        assert_eq!(committed(timeline, "g"), [3, 3, 3], "{protocol}");
    }
}

#[test]
fn a_process_that_is_polled_late_commits_only_what_it_printed() {
    let timeline = &mut cluster(json!({}));
    run(timeline, Tool::Kcat, "-P -t t\na\nb\nc");
    let process = start(timeline, "--topic t --group g --from-beginning --max-messages 1");
    pass(timeline, 20);
    assert_eq!(process.wait(timeline).stdout, "a\n");
    assert_eq!(committed(timeline, "g"), [1]);
}

#[test]
fn a_process_ends_with_its_consumer() {
    let timeline = &mut cluster(json!({}));
    let mut check = |command: Value, exit: i32, stderr: &str| {
        let mut process = start(timeline, "--topic t --partition 0");
        act(timeline, command);
        assert_eq!((process.poll(timeline).stderr.as_str(), process.exit()), (stderr, Some(exit)));
    };
    check(json!({ "do": "crash", "client": "console-consumer" }), 137, "Killed\n");
    check(json!({ "do": "close_consumer", "consumer": "console-consumer" }), 0, "Processed a total of 0 messages\n");

    let mut process = start(timeline, "--topic t");
    timeline.undo();
    process.poll(timeline);
    assert_eq!(process.exit(), Some(137));
}

#[test]
fn going_back_in_time_prints_nothing_twice_and_ctrl_c_still_works() {
    let timeline = &mut cluster(json!({}));
    let mut process = start(timeline, "--topic t --partition 0");
    pass(timeline, 2);
    run(timeline, Tool::Kcat, "-P -t t\na");
    pass(timeline, 1);
    assert_eq!(process.poll(timeline).stdout, "a\n");
    for seconds in [1, 5, 1] {
        timeline.seek(Time::from_millis(seconds * 1_000));
        assert_eq!(process.poll(timeline).text(), "");
    }
    process.interrupt(timeline);
    assert_eq!(process.wait(timeline).text(), "Processed a total of 1 messages\n");
}

#[test]
fn waiting_ends_with_a_note() {
    let timeline = &mut cluster(
        json!({ "preload": [{ "records": 1_000_000_000, "batch_records": 100_000, "batch_size": "1 MB" }] }),
    );
    let endless = run(timeline, Tool::ConsoleConsumer, "--topic t");
    assert!(endless.stderr.starts_with("Note: stopped after 13 s of simulated time"), "{endless:?}");
    let huge = run(timeline, Tool::ConsoleConsumer, "--topic t --group g --from-beginning");
    assert!(huge.stderr.starts_with("Note: stopped at the limit of 100000 records"), "{}", huge.stderr);
    assert_eq!((huge.stdout.lines().count(), committed(timeline, "g")), (100_000, vec![100_000]));

    let frozen = start(timeline, "--topic t --timeout-ms 1000");
    act(timeline, json!({ "do": "freeze", "client": "console-consumer" }));
    assert!(frozen.wait(timeline).stderr.contains("has not closed yet"));
}
