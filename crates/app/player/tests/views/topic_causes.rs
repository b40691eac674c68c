//! The topic view's buttons, countdowns and outcome line.

use std::rc::Rc;

use engine::{Duration, Time};
use picture::{Action, Picture, Size, Tone, check};
use player::Player;
use views::{Subject, View};

use crate::support::{claim, player_at};

const WIDE: Size = Size::new(1_340.0, 480.0);
const PHONE: Size = Size::new(375.0, 480.0);
const SHOP: &str = r#"
name = "shop"
duration = "10 s"
cluster = { brokers = 3, coordinators = { billing = 1 }, configs = { "group.initial.rebalance.delay.ms" = "0" } }
topic = [{ name = "orders", partitions = 3, replication_factor = 3 }]
[[producer]]
name = "web"
configs = { "metadata.max.age.ms" = "12000" }
workload = { topic = "orders", keys = ["alice", "bob", "erin"], every = "1 s", count = 60 }
[[consumer]]
name = "A"
subscribe = ["orders"]
[consumer.configs]
"group.id" = "billing"
"auto.offset.reset" = "earliest"
"metadata.max.age.ms" = "20000"
"session.timeout.ms" = "6000"
"max.poll.interval.ms" = "15000"
"#;

fn shop() -> Player {
    let mut player = player_at(&course::scenario_from_text(SHOP).expect("it is valid"), View::Topic, 3_500);
    player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    player
}

fn at(player: &mut Player, time: Time, size: Size) -> Rc<Picture> {
    player.pause();
    player.seek(time);
    player.picture(size);
    player.tick(2_000_000);
    let picture = player.picture(size).expect("the view draws");
    assert_eq!(check::flaws(&picture, &[]), []);
    picture
}

/// The action of a button, or of the entry in a thing's menu for an id such as `consumer:A > Rewind`.
fn action(picture: &Picture, id: &str) -> Action {
    if let Some((item, label)) = id.split_once(" > ") {
        let mut menu = picture.item(item).expect("it is drawn").menu.iter();
        return menu.find(|entry| entry.label == label).expect("it is offered").action.clone();
    }
    let control = picture.controls.iter().find(|control| control.id == id);
    control.unwrap_or_else(|| panic!("no {id} at {:?}", picture.size)).actions()[0].clone()
}

fn press(player: &mut Player, id: &str, size: Size) -> Rc<Picture> {
    let now = player.now();
    let action = action(&at(player, now, size), id);
    player.perform(&action).expect("the command is valid");
    at(player, now + Duration::from_millis(200), size)
}

/// The picture just after the end of a countdown, which must last until then.
fn skip(player: &mut Player, picture: &Picture, id: &str) -> Rc<Picture> {
    let Action::Skip(end) = action(picture, id) else { panic!("{id} does not skip") };
    assert_eq!(action(&at(player, Time(end - 50_000), picture.size), id), Action::Skip(end));
    at(player, Time(end + 200_000), picture.size)
}

fn kind(picture: &Picture) -> &str {
    picture.headline.as_ref().expect("the view has a headline").kind
}

/// The claim and the headline at the playhead.
fn told(player: &Player) -> String {
    claim(player, &["headline"])
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture.item(id).and_then(|item| item.label.as_deref()).unwrap_or_default()
}

#[test]
fn a_new_partition_waits_for_the_metadata_of_the_producer_and_then_of_the_group() {
    for size in [WIDE, PHONE] {
        let mut player = shop();
        let grown = press(&mut player, "partitions", size);
        assert_eq!(kind(&grown), "old-metadata");
        assert_eq!(told(&player), "old-metadata web still sees 3 of the 4 partitions of orders");
        let written = skip(&mut player, &grown, "skip:unused");
        assert_eq!(player.value("knows.web").unwrap(), "4");
        assert_eq!(kind(&written), "keys-split");
        assert!(label(&skip(&mut player, &written, "skip:metadata:A"), "consumer:A").contains("4 partitions"));
    }
}

#[test]
fn a_crash_waits_for_the_session_and_a_restart_repeats_the_uncommitted_records() {
    for size in [WIDE, PHONE] {
        let mut player = shop();
        let crashed = press(&mut player, "consumer:A/crash", size);
        assert_eq!(kind(&crashed), "member-silent");
        assert_eq!(told(&player), "client-down 3 partitions are not being read");
        skip(&mut player, &crashed, "skip:session:A");
        assert_eq!(told(&player), "client-down billing has no members left");
        press(&mut player, "consumer:A/crash", size);
        let restarted = at(&mut player, Time::from_millis(11_500), size);
        assert_eq!((kind(&restarted), &*player.value("outcome.records").unwrap()), ("reprocessed", "4"));
        assert!(label(&restarted, "consumer:A").contains("4 processed twice"), "{}", label(&restarted, "consumer:A"));
    }
}

#[test]
fn a_consumer_that_stops_polling_counts_down_to_its_poll_timeout() {
    let mut player = shop();
    let paused = press(&mut player, "consumer:A > Stop polling", WIDE);
    assert!(label(&skip(&mut player, &paused, "skip:poll:A"), "consumer:A").contains("max.poll.interval.ms exceeded"));
}

#[test]
fn a_commit_error_goes_away_after_the_coordinator_has_moved() {
    let text = SHOP.replace("\"6000\"", "\"45000\"");
    let mut player = player_at(&course::scenario_from_text(&text).expect("it is valid"), View::Topic, 3_500);
    assert_eq!(kind(&press(&mut player, "broker:1/kill", WIDE)), "no-group-coordinator");
    let healed = at(&mut player, Time::from_millis(30_000), WIDE);
    let failure =
        player.key_moments().iter().find(|it| it.label.contains("CommitFailed")).expect("a commit fails").time;
    let failed = at(&mut player, failure, WIDE);
    assert_eq!([failed, healed].map(|picture| label(&picture, "consumer:A").contains("CommitFailed")), [true, false]);
}

#[test]
fn a_rewind_is_no_harm() {
    let mut player = shop();
    let picture = press(&mut player, "consumer:A > Rewind", WIDE);
    let replayed = at(&mut player, Time::from_millis(5_500), WIDE);
    assert!(label(&picture, "consumer:A").contains("Rewound"));
    assert_eq!(replayed.tone_of("duplicates"), Some(Tone::Dim));
    assert_eq!(player.value("outcome.severity").unwrap(), "good");
}
