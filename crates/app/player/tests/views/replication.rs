//! The replication view: records travel to the followers, the high watermark and the ISR follow, and a tail is cut.

use std::rc::Rc;

use engine::{Command, Time};
use picture::{Action, ControlKind, Item, Picture, Point, Segment, Size, Tone, check};
use player::{FORMATS, Player};
use views::{Subject, View};

use crate::support::{LAPTOP, at_step, frames, opening, player_at, scenario};

/// The player at the start of the step after `before`.
fn step_after(slug: &str, before: &str) -> Player {
    let (mut runner, mut player) = at_step(slug, before);
    runner.advance(&mut player);
    if runner.page(&player).question.is_some() {
        runner.advance(&mut player);
    }
    player
}

fn frames_after(slug: &str, before: &str) -> Vec<Rc<Picture>> {
    frames(&mut step_after(slug, before), LAPTOP)
}

fn value(player: &Player, name: &str) -> String {
    player.value(name).unwrap_or_else(|| panic!("{name} has no value"))
}

fn find<'a>(picture: &'a Picture, prefix: &str) -> Option<&'a Item> {
    picture.items.iter().find(|item| item.id.starts_with(prefix)).map(Rc::as_ref)
}

/// The record at an offset in a broker's log.
fn stored(picture: &Picture, broker: u32, offset: u64) -> Option<&Item> {
    let is_there = |item: &&Item| item.id.ends_with(&format!("@{broker}")) && item.id.starts_with("record:");
    let is_at = |item: &&Item| item.label.as_ref().is_some_and(|label| label.starts_with(&format!("Offset {offset}")));
    picture.items.iter().map(Rc::as_ref).filter(is_there).find(is_at)
}

fn places(frames: &[Rc<Picture>], prefix: &str) -> Vec<Point> {
    frames.iter().filter_map(|frame| find(frame, prefix)).map(Item::position).collect()
}

/// Whether one of the values lies well between the first and the last.
fn passes_between(values: impl IntoIterator<Item = f32>) -> bool {
    let values: Vec<f32> = values.into_iter().collect();
    let (first, last) = (values[0], values[values.len() - 1]);
    (last - first).abs() > 20.0 && values.iter().any(|value| (0.25..0.75).contains(&((value - first) / (last - first))))
}

fn is_in_frame(picture: &Picture, broker: u32) -> bool {
    let bounds = |id: &str| picture.item(id).expect("it is drawn").bounds();
    let card = bounds(&format!("broker:{broker}"));
    picture.items.iter().any(|item| item.tone_as("isr").is_some() && item.bounds().holds(card))
}

#[test]
fn a_record_reaches_the_followers_before_the_high_watermark_passes_it() {
    let frames = frames_after("staged/high-watermark", "the-line");
    let route = Vec::from_iter(frames.iter().filter_map(|frame| stored(frame, 3, 3)).map(Item::position));
    assert!(passes_between(route.iter().map(|at| at.y)));
    let line = places(&frames, "watermark:1");
    assert!(passes_between(line.iter().map(|at| at.x)));
    let moves = line.iter().position(|at| at.x > line[0].x).expect("it moves");
    assert_eq!(stored(&frames[moves], 3, 3).map(Item::position), route.last().copied());
}

#[test]
fn a_stored_record_stays_beyond_the_line_while_a_follower_lacks_it() {
    let (_, mut player) = at_step("staged/high-watermark", "held-up");
    for format in FORMATS {
        let picture = player.picture(format.size).expect("the view draws");
        let x = |broker, offset| stored(&picture, broker, offset).map(|item| item.position().x);
        let line = find(&picture, "watermark:1").map(|item| item.position().x);
        assert!(x(1, 3) < line && line < x(1, 4), "{}", format.name);
        assert_eq!((x(2, 6), x(3, 4)), (x(1, 6), None));
    }
    let values = ["high_watermark", "log_end", "unreplicated", "behind.3", "isr"].map(|name| value(&player, name));
    assert_eq!(values, ["4", "7", "3", "3", "1, 2 and 3"]);
}

#[test]
fn a_dead_leader_leaves_the_isr_and_every_row_keeps_its_place() {
    let mut player = step_after("staged/replication-factor", "leader-crashes");
    assert_eq!(value(&player, "high_watermark"), "4", "not the dead leader's checkpoint");
    let frames = frames(&mut player, LAPTOP);
    let (dead, heir) = (places(&frames, "broker:2"), places(&frames, "broker:3"));
    assert!(dead.iter().all(|at| *at == dead[0]) && heir.iter().all(|at| *at == heir[0]));
    let producer = find(&frames[0], "producer:").expect("there is a producer");
    assert_eq!(producer.tone_as(&producer.id), Some(Tone::Bad), "it cannot write");

    let last = &frames[frames.len() - 1];
    assert!(is_in_frame(&frames[0], 2) && !is_in_frame(last, 2));
    assert_eq!(["leader", "down", "log_end.3"].map(|name| value(&player, name)), ["3", "2", "4"]);
}

#[test]
fn an_open_prediction_hides_the_countdown() {
    let status = |player: &mut Player| {
        let picture = frames(player, LAPTOP).pop().expect("the view draws");
        picture
            .item("countdown:broker:3")
            .or(picture.item("broker:3"))
            .and_then(|card| card.label.clone())
            .expect("the card has a label")
    };
    let (mut runner, mut player) = at_step("high-watermark", "freeze");
    assert!(status(&mut player).contains("No fetch for 20.0 s"), "{}", status(&mut player));
    runner.answer(&mut player, "leaves-outcome", None);
    assert!(status(&mut player).contains("Leaves the ISR in 25 s"), "{}", status(&mut player));
}

#[test]
fn a_refused_write_stays_outside_the_leader() {
    let mut player = step_after("min-isr", "leader-alone");
    let frames = frames(&mut player, LAPTOP);
    let last = &frames[frames.len() - 1];
    let refused = last.items.iter().find(|item| {
        crate::group::words(&Picture { items: vec![Rc::clone(item)], ..Picture::default() })
            .contains(&"Refused".to_owned())
    });
    assert!(
        refused.expect("a record is refused").position().x
            < last.item("log:1").expect("the leader has a lane").bounds().x
    );
    assert_eq!(
        ["error.shop", "in_sync", "min_isr"].map(|name| value(&player, name)),
        ["NotEnoughReplicasException", "1", "2"]
    );
}

#[test]
fn a_divergent_record_is_cut_off_and_replaced() {
    let frames = frames_after("leader-epochs", "wait");
    assert_eq!(value(&at_step("leader-epochs", "wait").1, "diverges.1"), "5");
    let cut = stored(&frames[frames.len() - 1], 1, 5).and_then(|record| record.label.clone());
    assert!(cut.is_some_and(|label| label.contains("was truncated")));
    assert!(crate::group::words(&frames[frames.len() - 1]).iter().any(|line| line.contains("Epoch 0 ends at 5")));
    let producer = frames[0].item("producer:hasty").and_then(|item| item.label.as_deref()).expect("it has a label");
    assert!(!producer.contains("lost"), "a producer never learns of a loss: {producer}");
    let (_, mut player) = at_step("leader-epochs", "refetch");
    let picture = player.picture(LAPTOP).expect("the view draws");
    assert!(picture.tone_of("key:f").is_none() && picture.tone_of("divergent").is_none());
    assert!(stored(&picture, 1, 5).is_some_and(|record| record.tone_as("key:g").is_some()));
}

#[test]
fn a_new_replica_grows_under_a_throttle_and_replaces_the_old_one() {
    let frames = frames_after("move-replicas", "two-hours-in");
    let (first, last) = (&frames[0], &frames[frames.len() - 1]);
    let (_, player) = at_step("move-replicas", "two-hours-in");
    assert_eq!(["throttle", "adding", "removing"].map(|name| value(&player, name)), ["50 MB/s", "4", "3"]);
    assert!(passes_between(frames.iter().filter_map(|frame| Some(frame.item("replicated:4")?.body()?.width))));
    assert_eq!(
        [3, 4].map(|broker| [is_in_frame(first, broker), is_in_frame(last, broker)]),
        [[true, false], [false, true]]
    );
}

#[test]
fn a_consumer_with_a_rack_is_wired_to_the_replica_that_serves_it() {
    for (step, broker) in [("far-close-up", "broker:4"), ("near-close-up", "broker:2")] {
        let (_, mut player) = at_step("staged/placement-and-locality", step);
        player.set_view(View::Replication);
        player.set_subject(Subject { layers: None, ..player.subject().clone() });
        let picture = player.picture(LAPTOP).expect("the view draws");
        let wire = picture
            .items
            .iter()
            .find(|item| item.tone_as("source").is_some() && item.label.is_none())
            .expect("there is a wire");
        let picture::Shape::Line(way, _) = &wire.parts[0].shape else { panic!("a wire is a line") };
        assert!(picture.item(broker).expect("it has a frame").bounds().inset(-20.0, 0.0).contains(way[0]), "{step}");
    }
}

/// Presses a button, or chooses from an item's menu, and lets time pass. The picture must be legible at every size.
fn choose(player: &mut Player, id: &str, label: &str, seconds: u64) {
    let picture = player.picture(LAPTOP).expect("the view draws");
    let buttons = picture.controls.iter().filter_map(|control| match &control.kind {
        ControlKind::Button(action, _) if control.id.starts_with(id) => Some((control.text(), action)),
        _ => None,
    });
    let menu =
        picture.item(id).into_iter().flat_map(|item| &item.menu).map(|entry| (entry.label.as_str(), &entry.action));
    let (_, action): (_, &Action) = buttons.chain(menu).find(|(own, _)| *own == label).expect("it is offered");
    player.perform(action).expect("the command is valid");
    player.seek(Time(player.now().0 + seconds * 1_000_000));
    frames(player, LAPTOP);
    for size in FORMATS.map(|format| format.size).into_iter().chain([
        views::SIZE_MIN,
        Size::new(560.0, 280.0),
        Size::new(860.0, 300.0),
    ]) {
        let flaws = check::flaws(&player.picture(size).expect("the view draws"), &[]);
        assert_eq!(flaws, [], "after {label} at {size:?}");
    }
}

#[test]
fn replicas_and_configs_can_be_changed_in_the_picture() {
    let mut player = player_at(&scenario("high-watermark-slow-follower"), View::Replication, 1_000);
    player.set_subject(Subject { adjustable: Some(vec!["commands".to_owned()]), ..Subject::default() });
    choose(&mut player, "broker:3", "Pause", 1);
    choose(&mut player, "producer:shop", "Send", 1);
    assert_eq!(value(&player, "unreplicated"), "1");
    choose(&mut player, "broker:3", "Resume", 1);
    assert_eq!(value(&player, "unreplicated"), "0");
    choose(&mut player, "broker:2", "Kill", 10);
    assert_eq!(value(&player, "isr"), "1 and 3");
    choose(&mut player, "min-isr", "Set min.insync.replicas=3", 1);
    assert_eq!(value(&player, "min_isr"), "3");
    choose(&mut player, "producer:shop", "Send", 1);
    assert_eq!(value(&player, "error.shop"), "NotEnoughReplicasException");
    choose(&mut player, "producer:shop", "Restart with acks=1", 1);
    choose(&mut player, "producer:shop", "Send", 1);
    assert_eq!(value(&player, "unreplicated"), "1");
    choose(&mut player, "broker:2", "Start", 3);
    assert_eq!(value(&player, "unreplicated"), "0");
}

#[test]
fn a_hands_on_act_offers_its_buttons_and_keeps_its_text() {
    let (mut runner, mut player) = at_step("staged/replication-factor", "three-replicas");
    let written = runner.page(&player).text;
    choose(&mut player, "broker:2", "Kill", 10);
    assert_eq!(value(&player, "leader"), "3");
    runner.sync(&player);
    assert_eq!(runner.page(&player).text, written);
    assert!(!runner.mismatches(&player).is_empty());
}

#[test]
fn killing_or_starting_the_broker_by_hand_counts_as_the_step() {
    let first = ["partitions-and-offsets", "create-and-describe", "replication-factor"];
    for slug in first.into_iter().chain(["min-isr", "leader-epochs", "placement-and-locality"]) {
        let lesson = opening(slug).lesson;
        for pair in lesson.acts.iter().flat_map(|act| act.steps.windows(2)).filter(|pair| pair[0].goal.is_none()) {
            let (verb, broker) = match pair[1].action.as_ref().and_then(|action| action.commands.first()) {
                Some(Command::KillBroker { broker }) => ("Kill", broker),
                Some(Command::StopBroker { broker }) => ("Stop", broker),
                Some(Command::StartBroker { broker }) => ("Start", broker),
                _ => continue,
            };
            let (mut runner, mut player) = at_step(slug, &pair[0].id);
            let picture = player.picture(LAPTOP).expect("the view draws");
            let card = picture.item(&format!("broker:{broker}")).expect(&pair[1].id);
            let Segment { action, .. } = card.menu.iter().find(|entry| entry.label == verb).expect(&pair[1].id);
            runner.perform(&mut player, action).expect("the command is valid");
            let has_advanced = runner.step().is_some_and(|step| step.id == pair[1].id);
            assert!(has_advanced || runner.page(&player).question.is_some(), "{slug}: {}", pair[1].id);
        }
    }
}

#[test]
fn a_single_fetch_stays_in_sight() {
    let picture = at_step("high-watermark", "second-fetch").1.picture(LAPTOP).expect("the view draws");
    assert!(crate::group::words(&picture).iter().any(|line| line.contains("Fetch from")));
}

#[test]
fn the_leader_says_whom_it_waits_for() {
    let picture = at_step("high-watermark", "second-fetch").1.picture(LAPTOP).expect("it draws");
    let label = picture.item("broker:1").and_then(|item| item.label.as_deref());
    assert_eq!(label, Some("Broker 1: Leader. Waiting for a fetch. From broker 3"));
}

#[test]
fn a_throttled_move_ends_when_estimated_and_leaves_a_warning() {
    let (_, mut player) = at_step("move-replicas", "morning");
    let mut read = |millis: u64, name: &str| {
        player.seek(Time::from_millis(millis));
        value(&player, name)
    };
    let end = 3_600_000 + read(3_600_000, "move.left_ms").parse::<u64>().expect("a number");
    assert_eq!(read(end - 600_000, "adding"), "4");
    assert_eq!(read(end + 600_000, "outcome.claim"), "throttle-left-over");
}

#[test]
fn a_leader_without_a_link_to_the_controller_is_a_warning_before_anything_is_lost() {
    let text = "name = 'cut'
        cluster = { brokers = 3 }
        topic = [{ name = 't', assignment = [[1, 2, 3]] }]
        script = [{ at = '1 s', command = { do = 'cut_link', from = 'broker-1', to = 'controller' } }]";
    let scenario = course::scenario_from_text(text).expect("it is valid");
    let claim = |millis| {
        ["outcome.claim", "outcome.broker"].map(|name| value(&player_at(&scenario, View::Replication, millis), name))
    };
    assert_eq!(claim(3_000), ["leader-cut-off", "1"]);
    let cut = frames(&mut player_at(&scenario, View::Replication, 3_000), LAPTOP).pop().expect("it draws");
    let label = cut.item("broker:1").and_then(|item| item.label.as_deref());
    assert_eq!(label, Some("Broker 1: Leader. No link to the controller. Still in the ISR"));
    assert_eq!(claim(15_000), ["stale-leader", "1"]);
}

#[test]
fn a_command_without_a_visible_effect_is_confirmed() {
    let mut player = player_at(&scenario("high-watermark-slow-follower"), View::Replication, 1_000);
    player.act(None, &Command::HoldFetches { broker: 3 }).expect("the broker runs");
    let said =
        frames(&mut player, LAPTOP).iter().filter_map(|it| it.item("outcome")?.label.clone()).collect::<String>();
    assert!(said.contains("Broker 3 stopped fetching"), "{said}");
}
