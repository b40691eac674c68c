//! Tests the `consumer` view, which shows the progress of a batch and counts the records that a crash affects.

use std::rc::Rc;

use engine::Scenario;
use picture::{Action, Picture, Size, ViewChange, check};
use player::FORMATS;
use player::figures::Still;
use views::{SIZE_MIN, View};

use crate::support::{LAPTOP, at_step, player_at, scenario};

/// Returns the laptop-sized picture, after asserting that every size is legible and has the same headline.
fn picture_at(scenario: &Scenario, millis: u64) -> Rc<Picture> {
    let mut player = player_at(scenario, View::Consumer, millis);
    let picture = player.picture(LAPTOP).expect("the view is loaded");
    for size in FORMATS.map(|format| format.size).into_iter().chain([SIZE_MIN]) {
        let other = player.picture(size).expect("the view is loaded");
        assert_eq!((check::flaws(&other, &[]), &other.headline), (Vec::new(), &picture.headline), "{size:?}");
    }
    picture
}

fn value_at(scenario: &Scenario, millis: u64, name: &str) -> String {
    player_at(scenario, View::Consumer, millis).value(name).expect("the value exists")
}

fn figure_value(text: &str, name: &str) -> String {
    let mut still = Still::new(text, None, None).expect("a valid figure");
    still.player().expect("the figure runs").value(name).expect("the value exists")
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture.item(id).and_then(|item| item.label.as_deref()).unwrap_or_else(|| panic!("{id} is not drawn"))
}

#[test]
fn records_are_finished_between_events() {
    for (millis, processed) in [(500, "0"), (1_300, "1"), (2_100, "2"), (4_400, "5")] {
        assert_eq!(value_at(&scenario("committing-offsets"), millis, "processed"), processed);
    }
}

#[test]
fn the_same_crash_repeats_records_in_java_and_skips_one_in_librdkafka() {
    for (client, risk, harm) in [
        ("java", "A crash now would repeat dan and eve", ["reprocessed", "2"]),
        ("librdkafka", "A crash now would skip finn", ["skipped", "1"]),
    ] {
        let mut scenario = scenario("committing-offsets");
        scenario.choices.insert("crash".to_owned(), "yes".to_owned());
        for (name, value) in
            [("commit", "auto"), ("consumer.auto.commit.interval.ms", "100"), ("client.billing", client)]
        {
            moves::variation::apply(&mut scenario, name, value).unwrap();
        }
        assert_eq!(picture_at(&scenario, 4_399).headline.as_ref().unwrap().text, risk);
        assert_eq!(["outcome.claim", "outcome.records"].map(|name| value_at(&scenario, 14_000, name)), harm);
    }
}

#[test]
fn the_countdown_ends_when_the_consumer_times_out() {
    let scenario = scenario("poll-timeout");
    let picture = picture_at(&scenario, 12_000);
    assert_eq!(value_at(&scenario, 12_000, "batch.A"), "100");
    let offers = player::offered(&picture);
    let Action::Skip(until) = player::find_move(&offers, "skip").unwrap().action else { panic!("no skip") };
    let has_timed_out = |millis| label(&picture_at(&scenario, millis), "consumer:A").contains("Exceeded");
    assert_eq!([until / 1_000 - 1, until / 1_000 + 200].map(has_timed_out), [false, true]);
}

#[test]
fn a_callback_is_drawn_with_its_failed_commit() {
    let picture = at_step("revoked-or-lost", "woken").1.picture(LAPTOP).unwrap();
    assert!(label(&picture, "calls:A").contains("onPartitionsRevoked, CommitFailedException"));
}

#[test]
fn a_figure_declares_a_consumer_below_the_view_and_its_ledger_counts_rewinds() {
    let text = "consumer\nconsumer A\np send t a,b\n5s A rewind\n8s A rewind";
    let picture = Still::new(text, None, None).unwrap().picture(638.0, None);
    assert_eq!(label(&picture, "held:A:t-0@0"), "a at offset 0: processed 3 times or more");
    assert_eq!(figure_value(text, "outcome.kind"), "rewound");
}

#[test]
fn what_does_not_fit_is_counted() {
    let mut scenario = scenario("poll-timeout");
    moves::variation::apply(&mut scenario, "members", "9").unwrap();
    let picture = picture_at(&scenario, 12_000);
    let drawn = picture.items.iter().filter(|item| item.id.starts_with("consumer:")).count();
    assert_eq!(label(&picture, "more"), format!("{} more consumers", 9 - drawn));
}

fn figure_says(text: &str, words: &str) -> bool {
    let picture = Still::new(text, None, None).expect("a valid figure").picture(638.0, None);
    let mut parts = picture.items.iter().flat_map(|item| &item.parts);
    parts.any(|part| matches!(&part.shape, picture::Shape::Text(text) if text.content().contains(words)))
}

#[test]
fn polls_are_said_to_be_in_time_only_on_request_and_while_they_are() {
    for (lead, action, expected) in [
        ("", "", "uncommitted"),
        ("lead=polls-in-time", "", "polls-in-time"),
        ("lead=polls-in-time", "9s A stop-polling", "not-polling"),
    ] {
        let text = format!("consumer at=14s until=14s {lead}\ngroup A commit=manual\n8s p send orders a,b\n{action}");
        assert_eq!(figure_value(&text, "outcome.kind"), expected);
    }
}

#[test]
fn an_aborted_record_counts_only_for_a_consumer_that_receives_it() {
    for (isolation, records) in [("read_uncommitted", "3"), ("read_committed", "2")] {
        let text = format!(
            "consumer at=30s until=30s\ntopic t partitions=1\ngroup A isolation={isolation}\n\
             8s p begin; send t a; commit; begin; send t b; flush; abort; begin; send t c; commit"
        );
        assert_eq!(["read.A", "processed", "records"].map(|name| figure_value(&text, name)), [records; 3]);
        let picture = Still::new(&text, None, None).unwrap().picture(638.0, None);
        assert_eq!(picture.item("held:A:t-0@2").is_some(), records == "3");
    }
}

#[test]
fn markers_and_aborted_records_are_not_marked_as_skipped() {
    let text = "topic at=30s until=30s\ntopic t partitions=1\ngroup A isolation=read_committed\n\
                8s p begin; send t a; flush; abort; begin; send t b; commit\n\
                20s A restart isolation=read_uncommitted";
    let picture = Still::new(text, None, None).unwrap().picture(638.0, None);
    let mut labels = picture.items.iter().flat_map(|item| &item.label);
    assert!(!picture.summary.contains("skipped") && !labels.any(|label| label.contains("skipped")));
}

#[test]
fn a_crashed_consumer_with_nothing_to_read_is_down() {
    for (consumers, victim, at) in
        [("group A", "A", 20), ("group A", "A", 90), ("group A,B", "B", 20), ("consumer A", "A", 90)]
    {
        let text =
            format!("topic at={at}s until={at}s\ntopic t partitions=1\n{consumers}\n8s p send t a\n10s {victim} crash");
        assert_eq!(["outcome.claim", "outcome.client"].map(|name| figure_value(&text, name)), ["client-down", victim]);
    }
}

#[test]
fn a_figure_of_the_coordinator_opens_after_the_first_commit() {
    let text = "group focus=coordinator:billing\ntopic orders partitions=2 records=5\ngroup A,B name=billing";
    assert!(figure_says(text, "It stores 2 committed offsets"));
}

#[test]
fn the_coordinator_lists_the_committed_offsets_or_counts_them() {
    let figure = |first_line: &str, topic: &str| {
        let text = format!("group focus=coordinator:billing {first_line}\ntopic {topic}\ngroup A,B name=billing");
        Still::new(&text, None, None).unwrap()
    };
    let picture = figure("show=offsets", "orders partitions=2 records=5").picture(638.0, None);
    assert!(picture.summary.contains("offset 5 of orders-0 and offset 5 of orders-1"), "{}", picture.summary);
    for first_line in ["", "layers=all"] {
        assert!(figure(first_line, "orders records=5").picture(638.0, None).item("committed").is_none());
    }
    let picture = figure("show=offsets at=1s", "orders records=5").picture(638.0, None);
    assert!(picture.summary.ends_with("No offset is committed yet."));
    assert!(Still::new("group show=offsets\ngroup A", None, None).is_err());

    for topic in ["orders partitions=60 records=1", "orders-of-all-european-shops-by-customer partitions=9"] {
        for size in FORMATS.map(|format| format.size).into_iter().chain([SIZE_MIN]) {
            let still = figure("show=offsets", topic);
            let picture = still.picture(size.width, Some(size.height));
            assert_eq!(check::flaws(&picture, &[]), [], "{topic} at {size:?}");
            assert!(picture.item("committed").is_some());
        }
    }
}

#[test]
fn a_pin_that_two_runs_share_names_what_happens_in_each() {
    assert!(figure_says("timeline\ngroup A,B\n20s B leave vs crash", "B leaves or crashes"));
    assert!(!figure_says("timeline\ngroup A,B protocol=eager vs consumer\n20s B leave", " or "));
}

#[test]
fn the_history_counts_preloaded_records_and_puts_a_commit_before_the_poll_that_sent_it() {
    let mut player = at_step("poll-timeout", "hang").1;
    player.perform(&Action::View(ViewChange::Show("details".into(), "on".into()))).expect("it needs no command");
    let picture = player.picture(Size::new(1_200.0, 800.0)).expect("the view is loaded");
    assert_eq!(
        label(&picture, "history:B"),
        "Assigned P1, poll() 60 records, Commit offset 60, poll() 46 records, Stop polling"
    );
}
