//! Tests that a picture of a rebalance draws only the change that its step describes.

use picture::Picture;

use crate::group::{Shown, words};
use crate::support::{LAPTOP, at_step, reviewed, solved};

fn drawn(slug: &str, step: &str) -> Shown {
    Shown::of(&mut at_step(slug, step).1, LAPTOP)
}

fn says(picture: &Picture, phrase: &str) -> bool {
    words(picture).iter().any(|line| line.contains(phrase))
}

#[test]
fn pauses_are_explained_in_the_picture() {
    let timeline = drawn("static-membership", "there-and-back");
    assert!(says(&timeline, "Owner loads its state"));
    assert!(timeline.legend.iter().all(|entry| entry.swatch != picture::Swatch::Hatched));
    let history = drawn("eager-rebalance", "all-stop");
    assert!(says(&history, "Who owns") && history.legend.is_empty(), "{:?}", words(&history));
}

#[test]
fn the_totals_of_the_latest_change_leave_out_earlier_changes() {
    let picture = drawn("protocol-race", "same-crash");
    let totals = [1, 2, 3].map(|run| picture.value(&format!("run{run}.total")));
    assert_eq!(totals, ["45.2 s", "45.1 s", "46.1 s"]);
    assert!(totals.iter().all(|total| picture.value("outcome.headline").contains(total)));
    assert!(!says(&picture, "C joins"));
}

#[test]
fn the_latest_change_is_never_that_of_the_next_step() {
    let picture = drawn("protocol-race", "without-caches");
    assert!(says(&picture, "C joins") && !says(&picture, "C crashes"), "{:?}", words(&picture));
    assert!(!says(&picture, "Assigned, but not read"));
}

#[test]
fn two_changes_are_a_restart_and_the_crash_after_it() {
    let picture = solved("static-membership", "allow-more");
    let shutdowns = words(&picture).into_iter().filter(|line| line == "B shuts down");
    assert_eq!(shutdowns.count(), 2, "one pin and one total");
    assert!(says(&picture, "A crashes") && !says(&picture, "Start-up"));
}

#[test]
fn records_that_an_earlier_change_repeated_are_not_the_headline() {
    assert_eq!(
        drawn("cooperative-rebalance", "second-round").value("outcome.headline"),
        "7 records were processed again"
    );
    let mut step = reviewed("cooperative-rebalance", "one-round");
    let picture = Shown::new(step.frames.pop().expect("a frame"), &step.player);
    assert_eq!(picture.value("outcome.headline"), "All 6 partitions are being read");
    assert_eq!(picture.value("outcome.claim"), "reprocessed");
    assert!(says(&picture, "Earlier, 7 records were processed again."));
}

#[test]
fn a_restart_is_one_change() {
    let picture = drawn("static-membership", "too-late");
    assert_eq!(picture.value("run1.moved"), "4");
    assert!(!says(&picture, "Start-up"));
}

#[test]
fn the_history_of_the_latest_change_has_only_its_pauses() {
    let picture = drawn("sticky-moves-less", "keeps-running");
    let pauses = picture.items.iter().filter(|item| item.id.starts_with("bars:stop:"));
    assert_eq!(pauses.count(), 2);
}

#[test]
fn the_time_that_a_crashed_member_holds_its_partitions_is_on_their_bars() {
    let picture = drawn("static-membership", "allow-more");
    let held = &picture.value("run1.last.held");
    assert!(held != "0 ms" && says(&picture, held), "{held} in {:?}", words(&picture));
}

#[test]
fn as_many_tiles_are_marked_as_partitions_are_separated() {
    let picture = drawn("range-vs-round-robin", "in-turn");
    let marks = words(&picture).into_iter().filter(|line| line == "separated");
    assert_eq!(marks.count(), 3);
    assert_eq!(picture.value("separated"), "3");
}
