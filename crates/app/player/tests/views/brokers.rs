//! A file that names no brokers gets as many as it needs. With too few, the check and the pictures say so.

use course::OwnLesson;
use engine::scenario::Brokers;
use engine::{InputError, Scenario};
use picture::{Picture, check};
use player::{FORMATS, Report, Severity, check_lesson};
use views::View;

use crate::group::words;
use crate::support::{LAPTOP, player_at, scenario};

const TOPIC: &str = "topic = [{ name = 'orders', partitions = 6 }]";
const CONSUMER: &str = "consumer = [{ name = 'A', subscribe = ['orders'], configs = { 'group.id' = 'g' } }]";
const SHARE_CONSUMER: &str = "share_consumer = [{ name = 'S', subscribe = ['orders'], configs = { group.id = 's' } }]";
const PRODUCER: &str = "producer = [{ name = 'p', configs = { 'transactional.id' = 't' } }]";
const ADD_CONSUMER: &str = "{ do = 'consumer', name = 'A', subscribe = ['orders'], configs = { 'group.id' = 'g' } }";
const CONSOLE: &str = "kafka-console-consumer.sh --bootstrap-server broker1:9092 --topic orders --timeout-ms 5000";

/// A lesson of one step, whose fields start in line 3.
fn lesson(scenario: &[&str], step: &str) -> String {
    format!("title = 'T'\n[scenario]\n{}\n[[step]]\ncaption = 'Text.'\n{step}", scenario.join("\n"))
}

fn bare(lines: &[&str]) -> String {
    format!("name = 'mine'\n{}", lines.join("\n"))
}

fn count(scenario: &Scenario) -> u32 {
    let Brokers::Count(count) = scenario.cluster.brokers else { panic!("the brokers are a list") };
    count
}

#[track_caller]
fn brokers(text: &str) -> u32 {
    count(&OwnLesson::read("mine.toml", text.as_bytes()).expect(text).scenario.expect("it has a scenario"))
}

fn report(text: &str) -> Report {
    check_lesson("mine.toml", text.as_bytes(), &|name| Ok::<_, InputError>(scenario(name)))
}

fn picture(lines: &[&str], view: View, size: picture::Size) -> Picture {
    let scenario = course::scenario_from_text(&bare(lines)).expect("it is valid");
    Picture::clone(&player_at(&scenario, view, 10_000).picture(size).expect("the view draws"))
}

#[test]
fn a_file_gets_the_brokers_it_needs_and_data_does_if_it_needs_a_coordinator() {
    let script = |command: &str| format!("script = [{{ at = '1 s', command = {command} }}]");
    let cases: &[(&[&str], u32)] = &[
        (&[], 1),
        (&[TOPIC, "producer = [{ name = 'p' }]", "consumer = [{ name = 'A', assign = ['orders'] }]"], 1),
        (&["topic = [{ name = 'orders', assignment = [[1], [5]] }]", CONSUMER], 5),
        (&[TOPIC, CONSUMER], 3),
        (&[TOPIC, SHARE_CONSUMER], 3),
        (&[PRODUCER], 3),
        (&[PRODUCER, "cluster.coordinators = { t = 4 }"], 4),
        (&[TOPIC, CONSUMER, "cluster.brokers = 2"], 2),
        (&[TOPIC, CONSUMER, "cluster.configs = { offsets.topic.replication.factor = 1 }"], 1),
        (&[TOPIC, CONSUMER, "cluster.configs = { offsets.topic.replication.factor = 5 }"], 5),
        (&[TOPIC, "cluster.configs = { offsets.topic.replication.factor = 5 }"], 1),
        (&[PRODUCER, "cluster.configs = { offsets.topic.replication.factor = 1 }"], 3),
        (&[TOPIC, SHARE_CONSUMER, "cluster.configs = { share.coordinator.state.topic.replication.factor = 4 }"], 4),
        (&["topic = [{ name = 'orders' }, { name = '__consumer_offsets', replication_factor = 1 }]", CONSUMER], 1),
        (&["topic = [{ name = '__transaction_state', partitions = 1 }]"], 3),
        (&[TOPIC, &script(ADD_CONSUMER)], 3),
        (&[&script("{ do = 'producer', name = 'p', configs = { transactional.id = 't' } }")], 3),
        (&[&script("{ do = 'delete_consumer_group', group = 'g' }")], 3),
    ];
    for (lines, expected) in cases {
        let data = course::scenario_from_text(&bare(lines)).expect("it is valid");
        assert_eq!([brokers(&lesson(lines, "")), brokers(&bare(lines)), count(&data)], [*expected; 3], "{lines:?}");
    }
    let without_coordinator: &[(&[&str], u32)] = &[
        (&["topic = [{ name = 'orders', replication_factor = 2 }]"], 2),
        (&["topic = [{ name = 'orders', assignment = [[2, 3, 1]] }]"], 3),
        (&[TOPIC, "cluster.configs = { default.replication.factor = 2 }"], 2),
        (&[&script("{ do = 'create_topic', topic = 'new', assignment = [[4, 1]] }")], 4),
    ];
    for (lines, expected) in without_coordinator {
        let data = course::scenario_from_text(&bare(lines)).expect("it is valid");
        let found = [brokers(&lesson(lines, "")), brokers(&bare(lines)), count(&data)];
        assert_eq!(found, [*expected, *expected, 1], "{lines:?}");
    }
}

#[test]
fn what_steps_add_counts_too() {
    let create = "action.commands = [{ do = 'create_topic', topic = 'new', replication_factor = 2 }]";
    let groups = "kafka-consumer-groups.sh --bootstrap-server broker1:9092";
    for (step, expected) in [
        (format!("action.commands = [{ADD_CONSUMER}]"), 3),
        (format!("action.console = '{CONSOLE}'"), 3),
        (format!("action.console = '{CONSOLE} --partition 0'"), 1),
        (format!("action.console = '{groups} --describe --group=g'"), 3),
        (format!("action.console = '{groups} --list'"), 1),
        ("action.settings = { replication_factor = 2 }".to_owned(), 2),
        (create.to_owned(), 2),
        (format!("{create}\ndone = {{ when = 'failed', contains = 'INVALID_REPLICATION_FACTOR' }}"), 1),
        (format!("action.console = '{CONSOLE}'\ndone = {{ when = 'printed', contains = 'no group coordinator' }}"), 1),
    ] {
        assert_eq!(brokers(&lesson(&[TOPIC], &step)), expected, "{step}");
    }
    for factor in [1, 4] {
        let settings = format!("settings = {{ 'cluster.offsets.topic.replication.factor' = '{factor}' }}");
        assert_eq!(brokers(&format!("{settings}\n{}", lesson(&[TOPIC, CONSUMER], ""))), factor);
    }
}

#[test]
fn groups_and_transactions_work_on_the_default_cluster() {
    let owns = "action.run_to = '10 s'\nrequires = { 'consumer/A/owned_count' = '6' }";
    let commits = "requires = { state = 'CompleteCommit' }\naction.run_to = '10 s'";
    let writer = "producer = [{ name = 'p', configs = { transactional.id = 't' }, \
                  workload = { topic = 'orders', keys = ['k'], records_per_transaction = 1 } }]";
    // The minimum ISR is capped at the number of replicas, so it needs no broker of its own.
    let one_replica = "cluster.configs = { transaction.state.log.replication.factor = 1 }";
    for (text, expected) in [
        (lesson(&[TOPIC, CONSUMER], owns), 3),
        (lesson(&[TOPIC], &format!("{owns}\naction.commands = [{ADD_CONSUMER}]")), 3),
        (lesson(&[TOPIC, SHARE_CONSUMER], "action.run_to = '20 s'\nrequires = { owned = '6' }"), 3),
        (lesson(&[TOPIC, writer], commits), 3),
        (lesson(&[TOPIC, writer, one_replica], commits), 1),
    ] {
        assert_eq!((brokers(&text), report(&text).problems), (expected, Vec::new()), "{text}");
    }
}

#[test]
fn the_check_warns_of_too_few_brokers_and_says_what_to_set() {
    let one = "cluster.brokers = 1";
    for (text, line) in [
        (lesson(&[one, TOPIC, CONSUMER], "[[step]]\ncaption = 'More.'"), 3),
        (lesson(&[TOPIC, one], &format!("action.commands = [{ADD_CONSUMER}]")), 4),
        (bare(&[one, TOPIC, &CONSUMER.replace("name = 'A'", "name = 'A', start = '1 h'")]), 2),
    ] {
        let [problem] = &report(&text).problems[..] else { panic!("{text}: {:?}", report(&text)) };
        assert_eq!((problem.severity, problem.line), (Severity::Warning, Some(line)));
        assert_eq!(
            problem.message,
            "Groups get no coordinator: __consumer_offsets needs 3 brokers and the cluster has 1."
        );
        assert_eq!(
            problem.hint.as_deref(),
            Some("Set cluster.brokers = 3, or set \"offsets.topic.replication.factor\" = 1 in cluster.configs.")
        );
    }
    let messages = |text: &str| report(text).problems.into_iter().map(|it| it.message).collect::<Vec<_>>();
    let two = "cluster = { brokers = [{ id = 4 }, { id = 7 }], configs = { offsets.topic.replication.factor = 2 } }";
    assert_eq!(
        messages(&bare(&[two, TOPIC, PRODUCER, SHARE_CONSUMER])),
        [
            "Share partitions get no coordinator: __share_group_state needs 3 brokers and the cluster has 2.",
            "Transactions get no coordinator: __transaction_state needs 3 brokers and the cluster has 2.",
        ]
    );
    assert_eq!(messages(&bare(&[two, TOPIC, CONSUMER])), [""; 0]);
    let raised = "action.settings = { 'cluster.offsets.topic.replication.factor' = '4' }";
    let shipped = format!("title = 'T'\nscenario = 'exactly-once'\n[[step]]\ncaption = 'Text.'\n{raised}");
    assert_eq!(
        messages(&shipped),
        ["Groups get no coordinator: __consumer_offsets needs 4 brokers and the cluster has 3."]
    );
}

#[test]
fn pictures_say_why_there_is_no_coordinator() {
    let manual = CONSUMER.replace("subscribe", "assign");
    let shares = "__consumer_offsets needs 3 brokers, __share_group_state needs 3 brokers";
    let cases: [(&str, &[View], &str); 4] = [
        (CONSUMER, &[View::Group, View::Timeline, View::Topic, View::Sequence], "__consumer_offsets needs 3 brokers"),
        (&manual, &[View::Topic], "__consumer_offsets needs 3 brokers"),
        (SHARE_CONSUMER, &[View::Group, View::Timeline], shares),
        (PRODUCER, &[View::Transaction, View::Producer, View::Buffer], "__transaction_state needs 3 brokers"),
    ];
    for (client, views, needs) in cases {
        let reason = format!("{needs} and the cluster has 1.");
        for &view in views {
            for size in FORMATS.map(|format| format.size).into_iter().chain([views::SIZE_MIN]) {
                let picture = picture(&["cluster.brokers = 1", TOPIC, client], view, size);
                let written = words(&picture).join(" ");
                assert!(written.contains(&reason) && picture.summary.contains(&reason), "{view:?}: {written}");
                assert_eq!(check::flaws(&picture, &[]), [], "{view:?} at {size:?}");
            }
            assert!(picture(&[TOPIC, client], view, LAPTOP).item("no-coordinator").is_none());
        }
    }
}

#[test]
fn a_consumer_that_asks_for_no_coordinator_gets_no_note() {
    let scenario = course::scenario_from_text(&bare(&[TOPIC])).expect("it is valid");
    for (option, has_note) in [("--partition 0", false), ("", true)] {
        let mut player = player_at(&scenario, View::Topic, 0);
        player.run_console(&format!("{CONSOLE} {option}"));
        player.seek(engine::Time::from_millis(2_000));
        let picture = player.picture(LAPTOP).expect("the view draws");
        assert_eq!(picture.item("no-coordinator").is_some(), has_note, "{option}");
    }
}
