//! Playing with the transaction view: its buttons, outcomes and countdown, and the order of cause and effect.

use std::rc::Rc;

use engine::{Duration, Time};
use picture::{Action, Picture, Size, ViewChange, check};
use player::{FORMATS, LessonRunner, Player, Sandbox};
use views::{SIZE_MIN, Subject, View};

use crate::support::{LAPTOP, at_step, frames, player_at, scenario};
use crate::transaction::{announces, choosing, item, named, one_transaction, picture, picture_at, says, value, values};

const HOME: Size = Size::new(1_284.0, 450.0);
const PHONE: Size = Size::new(351.0, 470.0);
const SIZES: [Size; 5] = [HOME, Size::new(638.0, 480.0), PHONE, LAPTOP, SIZE_MIN];

/// The home page's tab.
struct Tab(LessonRunner, Player);

impl Tab {
    fn open() -> Tab {
        let (runner, player) =
            LessonRunner::open(Sandbox::TRANSACTIONS.opening(scenario("try-transactions"))).expect("it opens");
        Tab(runner, player)
    }

    /// Presses buttons or menu entries of the phone's picture, a second apart.
    fn press(&mut self, labels: &[&str]) -> Rc<Picture> {
        let Tab(runner, player) = self;
        for label in labels {
            let action = match *label {
                "off" | "on" => Action::Set("transactions".to_owned(), (*label).to_owned()),
                _ => action(&picture(player, PHONE), label),
            };
            runner.perform(player, &action).unwrap_or_else(|error| panic!("{label}: {error}"));
            player.skip_replay();
            player.pause();
            let now = if let Action::Skip(time) = action { Time(time) } else { player.now() };
            player.seek(now + Duration::from_secs(1));
        }
        assert_legible(player, &labels.join(", "));
        picture(player, HOME)
    }

    fn outcome_of(&mut self, labels: &[&str]) -> [String; 3] {
        self.press(labels);
        outcome(&self.1)
    }
}

fn action(picture: &Picture, label: &str) -> Action {
    let button = picture.controls.iter().find(|control| control.label.starts_with(label));
    let entry = picture.items.iter().flat_map(|item| &item.menu).find(|entry| entry.label == label);
    button.map(|button| button.actions()[0]).or(entry.map(|entry| &entry.action)).expect(label).clone()
}

fn assert_legible(player: &mut Player, place: &str) {
    for size in SIZES {
        assert_eq!(check::flaws(&picture(player, size), &[]), [], "{place} at {size:?}");
    }
}

fn outcome(player: &Player) -> [String; 3] {
    let [claim, key, severity, received] =
        values(player, ["outcome.claim", "outcome.key", "outcome.severity", "read_committed"]);
    [format!("{claim} {key}"), severity, received]
}

#[test]
fn the_buttons_commit_and_abort_one_trip_after_another_until_the_logs_scroll() {
    let mut tab = Tab::open();
    let first = tab.press(&[]);
    assert_eq!(outcome(&tab.1), ["transaction-blocks trip 3", "good", "2"]);
    assert!(["epoch", "LSO", "broker", "Prepare"].iter().all(|jargon| !says(&first, jargon)));
    assert_eq!(tab.outcome_of(&["Commit"]), ["committed trip 3", "good", "4"]);
    assert_eq!(tab.outcome_of(&["Send fare", "Abort"]), ["aborted trip 4", "good", "4"]);
    let last = tab.press(&["Send payout", "Send fare", "Commit"]);
    assert_eq!(outcome(&tab.1), ["committed trip 5", "good", "6"]);
    assert!(picture(&mut tab.1, PHONE).item("earlier:fares-0").is_some());
    let places = |picture: &Picture| -> Vec<_> {
        picture.controls.iter().filter(|it| !it.id.starts_with("skip")).map(|it| (it.id.clone(), it.area)).collect()
    };
    assert_eq!(places(&first), places(&last));
    let detailed = tab.press(&["Send fare", "Details"]);
    assert!(["epoch", "broker", "Prepare"].iter().all(|words| says(&detailed, words)));
    assert!(detailed.item("lso:fares-0").is_some());
}

#[test]
fn a_restart_retries_the_trip_which_charges_twice_only_without_transactions() {
    let mut tab = Tab::open();
    assert_eq!(tab.outcome_of(&["Crash"]), ["transaction-stuck trip 3", "warning", "2"]);
    assert_eq!(tab.outcome_of(&["Restart"]), ["aborted trip 3", "good", "2"]);
    assert_eq!(tab.outcome_of(&["Send fare", "Send payout", "Commit"]), ["committed trip 3", "good", "4"]);
    let mut tab = Tab::open();
    assert_eq!(tab.outcome_of(&["off"]), ["half-written trip 2", "bad", "5"]);
    let twice = tab.press(&["Send fare", "Crash", "Restart", "Send fare", "Send payout"]);
    assert_eq!(outcome(&tab.1), ["written-twice trip 4", "bad", "8"]);
    assert!(says(&twice, "2×") && matches!(action(&twice, "Commit"), Action::Refuse(_)));
    assert_eq!(tab.outcome_of(&["on"])[..2], ["committed trip 4", "good"]);
}

#[test]
fn the_producer_can_go_on_after_a_timeout() {
    for recovery in [&[][..], &["Abort"], &["Commit", "Restart"]] {
        let mut tab = Tab::open();
        assert_eq!(tab.outcome_of(&["Skip ahead"]), ["transaction-timed-out trip 3", "warning", "2"]);
        tab.press(&[recovery, &["Send fare", "Send payout", "Commit"]].concat());
        assert_eq!(outcome(&tab.1), ["committed trip 3", "good", "4"], "after {recovery:?}");
    }
}

#[test]
fn the_countdown_ends_at_the_check_that_aborts() {
    for name in ["try-transactions", "transaction-limits"] {
        let Action::Skip(micros) = action(&picture_at(&scenario(name), 4_000), "Skip ahead") else {
            panic!("it skips")
        };
        let states = [micros / 1_000 - 1, micros / 1_000 + 100]
            .map(|at| value(&player_at(&scenario(name), View::Transaction, at), "state"));
        assert_eq!(states, ["Ongoing", "CompleteAbort"], "{name}");
    }
}

#[test]
fn a_second_instance_fences_the_frozen_one() {
    let mut tab = Tab::open();
    assert_eq!(tab.outcome_of(&["Freeze", "Start a second instance"]), ["fenced -", "good", "2"]);
    assert!(announces(&tab.press(&["Unfreeze", "Send fare"]), "was rejected"));
    tab.press(&["Send: producer-2", "Send: producer-2", "Commit: producer-2"]);
    assert_eq!(outcome(&tab.1), ["committed trip 3", "good", "4"]);
}

#[test]
fn in_the_lessons_a_bug_is_red_and_its_fix_green_with_the_producers_in_the_same_places() {
    let [half, mut twice, mut fixed] = ["between", "second", "redo"].map(|step| at_step("two-sends-one-crash", step).1);
    assert_eq!(outcome(&half), ["half-written trip-9001", "bad", "1"]);
    assert_eq!(outcome(&twice), ["written-twice trip-9001", "bad", "3"]);
    assert_eq!(outcome(&fixed), ["committed trip-9001 and driver-512", "good", "2"]);
    let stalled = player_at(&choosing("zombie-fencing", &[("stall", "20 s")]), View::Transaction, 35_000);
    assert_eq!(outcome(&stalled), outcome(&twice));
    let [twice, fixed] = [&mut twice, &mut fixed].map(|player| picture(player, LAPTOP));
    for id in ["producer:fare-writer", "producer:fare-writer-b"] {
        let look = |picture: &Picture| (item(picture, id).position().x < LAPTOP.width / 2.0, picture.tone_of(id));
        assert_eq!(look(&twice), look(&fixed));
    }
}

#[test]
fn a_read_uncommitted_consumer_keeps_a_record_that_is_aborted_later() {
    let mut tab = Tab::open();
    let received = |picture: &Picture, level: &str| {
        let consumer = &named(picture, &format!("consumers:{level}")).id;
        picture.items.iter().filter(|item| item.parent.as_ref() == Some(consumer)).count()
    };
    let after = tab.press(&["Abort"]);
    assert_eq!(["read_committed", "read_uncommitted"].map(|level| received(&after, level)), [2, 5]);
}

fn assert_marker_lands_first(frames: &[Rc<Picture>], partition: &str, offset: u64) {
    let place = |frame: &Picture, id: String| frame.item(&id).map(picture::Item::position);
    let marker = |frame: &Picture| place(frame, format!("marker:{partition}@{offset}"));
    let line = |frame: &Picture| place(frame, format!("lso:{partition}"));
    let slot = marker(frames.last().expect("it plays")).expect("it has landed");
    let latest = frames.iter().rev().take_while(|frame| marker(frame).is_some());
    let flight: Vec<_> = latest.filter(|frame| marker(frame).is_some_and(|at| at.distance(slot) > 4.0)).collect();
    let lines: Vec<_> = flight.iter().filter_map(|frame| line(frame)).map(|at| at.x).collect();
    assert!(flight.len() > 1 && lines.iter().all(|x| (x - lines[0]).abs() < 1.0), "{partition}@{offset}: {lines:?}");
}

#[test]
fn the_last_stable_offset_waits_for_its_marker() {
    let mut unreplicated = player_at(&one_transaction(1, 2), View::Transaction, 0);
    unreplicated.play_until(Time::from_millis(2_000));
    assert_marker_lands_first(&frames(&mut unreplicated, LAPTOP), "orders-0", 2);
    for format in &FORMATS[..3] {
        let (mut runner, mut player) = at_step("two-sends-one-crash", "abort");
        runner.advance(&mut player);
        let frames = frames(&mut player, format.size);
        for (partition, offset) in [("fares-2", 41), ("fares-2", 43), ("driver-payouts-7", 119)] {
            assert_marker_lands_first(&frames, partition, offset);
        }
    }
}

#[test]
fn every_example_of_the_playground_is_legible_and_accounts_for_its_partitions() {
    for file in std::fs::read_dir("../../../tests/data/scenarios").expect("the folder exists") {
        let text = std::fs::read_to_string(file.expect("an entry").path()).expect("a file");
        let mut example = course::scenario_from_text(&text).expect("it is valid");
        example.duration = Some(Duration::from_secs(4));
        let mut player = player_at(&example, View::Transaction, 4_000);
        player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
        assert_legible(&mut player, &example.name);
        if example.name == "online-shop" {
            let (wide, narrow) = (picture(&mut player, HOME), picture(&mut player, SIZE_MIN));
            assert!(wide.tone_of("consumers:read_committed").is_some());
            assert!(wide.item("partition:orders-3").is_some() && says(&narrow, "more partitions"));
            assert!(wide.controls.iter().any(|control| control.text() == "Commit"));
            assert!(narrow.item("producer:checkout").is_some());
        }
    }
}

#[test]
fn committing_half_a_trip_is_no_success_and_a_switch_says_that_it_replays() {
    let mut tab = Tab::open();
    assert_eq!(tab.outcome_of(&["Send fare", "Commit"])[..2], ["half-written trip 4", "warning"]);
    assert!(says(&tab.press(&["off"]), "replayed without transactions"));
}

#[test]
fn a_badge_counts_every_copy() {
    let mut tab = Tab::open();
    let thrice = tab.press(&["off", "Send fare", "Crash", "Restart", "Send fare", "Crash", "Restart", "Send fare"]);
    assert!(says(&thrice, "3×") && !says(&thrice, "2×"));
}

#[test]
fn tiny_transactions_look_worse_than_those_of_a_good_size() {
    let [tiny, good] = ["too-small", "right-size"].map(|step| {
        let (mut runner, mut player) = at_step("transaction-limits", step);
        let size = if step == "too-small" { "1" } else { "100" };
        runner.set(&mut player, "records_per_transaction", size).expect("it is a valid size");
        (picture(&mut player, PHONE), value(&player, "outcome.severity"))
    });
    assert_eq!([&tiny.1, &good.1], ["warning", "good"]);
    let [tiny, good] = [tiny.0, good.0];
    let bar = |picture: &Picture, id: &str| item(picture, id).parts[1].bounds().width;
    assert!(bar(&tiny, "throughput") * 5.0 < bar(&good, "throughput") && bar(&tiny, "delay") < bar(&good, "delay"));
}

#[test]
fn the_widget_shows_whole_values() {
    let mut tab = Tab::open();
    for width in (900..1_300_u16).step_by(20) {
        assert!(!says(&picture(&mut tab.1, Size::new(width.into(), 480.0)), "…"), "at {width} px");
    }
}

#[test]
fn commit_and_abort_stay_while_transactions_are_off_with_any_layers() {
    for shows_details in ["off", "on"] {
        let mut tab = Tab::open();
        tab.0
            .perform(&mut tab.1, &Action::View(ViewChange::Show(views::DETAILS.to_owned(), shows_details.to_owned())))
            .unwrap();
        tab.press(&["off"]);
        let picture = picture(&mut tab.1, picture::Size::new(1_000.0, 420.0));
        assert!(picture.controls.iter().any(|control| control.id.ends_with("/commit")), "{shows_details}");
    }
}

#[test]
fn a_move_can_name_the_only_topic_of_a_producer() {
    let text = include_str!("../../../../../tests/released/ba7065d/files/moves-transaction.lesson.toml");
    assert_eq!(player::check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))).problems, []);
}
