//! The topic view: records fly into logs, positions move along them, and large scenarios are summed up.

use engine::{Scenario, Time};
use picture::{Action, Item, Picture, Point, Segment, Shape, Size, check};
use player::{FORMATS, Player};
use views::View;

use crate::support::{LAPTOP, at_step, frames, player_at};

const SHOP: &str = r#"
name = "shop"
duration = "30 s"
cluster = { brokers = 3, configs = { "group.initial.rebalance.delay.ms" = "0" } }
topic = [{ name = "orders", partitions = 4, replication_factor = 3 }]
producer = [{ name = "web", workload = { topic = "orders", keys = ["alice", "bob", "erin"], every = "1 s", count = 20 } }]
consumer = [{ name = "A", subscribe = ["orders"], configs = { "group.id" = "billing" } }]
"#;

fn parse(text: &str) -> Scenario {
    course::scenario_from_text(text).expect("the scenario is valid")
}

fn draw(player: &mut Player, size: Size) -> Picture {
    Picture::clone(&player.picture(size).expect("the view draws"))
}

fn named<'a>(picture: &'a Picture, name: &str) -> &'a Item {
    picture.items.iter().find(|item| item.tone_as(name).is_some()).unwrap_or_else(|| panic!("{name} is missing"))
}

fn with_prefix<'a>(picture: &'a Picture, prefix: &'a str) -> impl Iterator<Item = &'a Item> {
    picture.items.iter().map(AsRef::as_ref).filter(move |item| item.id.starts_with(prefix))
}

fn words(picture: &Picture) -> Vec<String> {
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None }).collect()
}

/// Chooses an entry of an item's menu, lets a second pass, and draws.
fn choose(player: &mut Player, id: &str, label: &str) -> Picture {
    let picture = draw(player, LAPTOP);
    let menu = &picture.item(id).unwrap_or_else(|| panic!("{id} is missing")).menu;
    let Segment { action, .. } =
        menu.iter().find(|entry| entry.label == label).unwrap_or_else(|| panic!("{id} offers no {label}"));
    player.perform(action).expect("the command is valid");
    player.seek(Time(player.now().0 + 1_000_000));
    frames(player, LAPTOP);
    draw(player, LAPTOP)
}

#[test]
fn consumers_stand_at_different_offsets_of_one_complete_log() {
    let (_, mut player) = at_step("log-not-queue", "pace");
    for format in FORMATS {
        let picture = draw(&mut player, format.size);
        let records: Vec<_> = with_prefix(&picture, "record:").collect();
        assert_eq!(records.len(), 8, "{}", format.name);
        let x = |name: &str| named(&picture, name).position().x;
        assert!((x("position:search") - records[2].bounds().x).abs() < 5.0, "{}", format.name);
        assert!((x("position:fraud") - records[5].bounds().x).abs() < 5.0, "{}", format.name);
        assert!(x("position:loader") > x("position:fraud"));
        assert!(["ada", "ben", "cleo"].iter().all(|key| words(&picture).iter().any(|word| word == key)));
    }
    assert_eq!(["records", "lag.search"].map(|name| player.value(name).unwrap()), ["8", "6"]);
}

#[test]
fn a_record_flies_into_its_slot_and_a_copy_flies_on() {
    let mut player = player_at(&parse(SHOP), View::Topic, 2_500);
    player.play_until(Time::from_millis(3_900));
    // At 25 Hz, a record can cross the gap beside a lane between two frames.
    let mut frames = Vec::from_iter(player.picture(LAPTOP));
    while player.is_animating() {
        player.tick(10_000);
        frames.extend(player.picture(LAPTOP));
    }
    let last = &frames[frames.len() - 1];
    let path =
        |id: &str| -> Vec<Point> { frames.iter().filter_map(|frame| Some(frame.item(id)?.position())).collect() };
    let (producer, consumer) = (named(last, "producer:web").bounds(), named(last, "consumer:A").bounds());
    let lane = named(last, "partition:orders-0").bounds();
    assert!(path("record:0.3").iter().any(|at| producer.right() < at.x && at.x < lane.x));
    assert!(path("record:0.3").last().is_some_and(|at| lane.x < at.x && at.x < lane.right()));
    let copy = frames.iter().rev().find_map(|frame| with_prefix(frame, "copy:A").last()).expect("A has read something");
    assert!(path(&copy.id).iter().any(|at| lane.right() < at.x && at.x < consumer.x));
    assert!(consumer.contains(copy.position()));
}

#[test]
fn the_committed_offset_stays_when_the_position_goes_back() {
    let picture = draw(&mut at_step("log-not-queue", "rewind").1, LAPTOP);
    let label = |name: &str| named(&picture, name).label.clone().unwrap_or_default();
    assert_eq!(label("position:search"), "search is at offset 0, lag 8");
    assert_eq!(label("committed:search"), "Group search has committed offset 8");
}

#[test]
fn the_layout_stands_still_while_a_log_fills_and_expires() {
    let places = |step: &str| {
        let picture = draw(&mut at_step("log-not-queue", step).1, LAPTOP);
        ["producer:web", "partition:page-views-0", "consumer:search"].map(|id| picture.item(id).map(Item::bounds))
    };
    assert_eq!(places("append"), places("pace"));
    assert_eq!(places("append"), places("expire"));
}

#[test]
fn a_thousand_records_in_flight_and_two_hundred_partitions_are_summed_up() {
    let text = SHOP.replace("partitions = 4", "partitions = 200").replace(
        r#"keys = ["alice", "bob", "erin"], every = "1 s", count = 20 }"#,
        r#"key_pattern = { prefix = "user-", count = 900 }, every = "500 ms", burst = 1000, count = 1000 }, configs = { "linger.ms" = "5000" }"#,
    );
    let mut player = player_at(&parse(&text), View::Topic, 1_000);
    assert_eq!(player.value("in_flight").unwrap(), "1000");
    for format in FORMATS {
        let picture = draw(&mut player, format.size);
        assert!(picture.items.len() < 400);
        assert!(words(&picture).iter().any(|word| word.ends_with("more partitions")), "{}", format.name);
        let mut labels = picture.items.iter().filter_map(|item| item.label.as_deref());
        assert!(labels.any(|label| label.ends_with("000 records on the way")), "{}", format.name);
        assert_eq!(check::flaws(&picture, &["partition:orders-199"]), []);
    }
}

#[test]
fn markers_are_diamonds() {
    let text = SHOP.replace("count = 20 }", r#"records_per_transaction = 3 }, configs = { "transactional.id" = "t" }"#);
    let picture = draw(&mut player_at(&parse(&text), View::Topic, 5_000), LAPTOP);
    let markers: Vec<_> = with_prefix(&picture, "marker:").collect();
    assert!(!markers.is_empty() && markers.iter().all(|item| matches!(item.parts[0].shape, Shape::Diamond(..))));
}

#[test]
fn menus_add_clients_and_partitions_and_break_brokers() {
    let mut player = player_at(&parse(SHOP), View::Topic, 2_500);
    choose(&mut player, "topic:orders", "Add a partition");
    assert_eq!(player.value("partitions").unwrap(), "5");
    assert!(choose(&mut player, "topic:orders", "Add a producer").item("producer:producer-2").is_some());
    let picture = choose(&mut player, "topic:orders", "Add a consumer");
    assert!(named(&picture, "consumer:B").label.as_ref().is_some_and(|label| label.contains("billing")));
    let state = |picture: Picture, id: &str| picture.item(id).and_then(|item| item.label.clone()).unwrap_or_default();
    assert!(state(choose(&mut player, "broker:2", "Isolate"), "broker:2").contains("Isolated"));
    assert!(!state(choose(&mut player, "broker:2", "Reconnect"), "broker:2").contains("Isolated"));
    assert!(state(choose(&mut player, "broker:3", "Kill"), "broker:3").contains("Down"));
    let stopped = state(choose(&mut player, "consumer:A", "Stop polling"), "consumer:A");
    assert!(stopped.contains("Blocks the rebalance"), "{stopped}");
}

#[test]
fn an_empty_cluster_offers_a_topic() {
    let mut player = player_at(&Scenario::empty(3), View::Topic, 0);
    let picture = draw(&mut player, LAPTOP);
    let picture::ControlKind::Button(action @ Action::Run(_), _) = &picture.controls[0].kind else {
        panic!("no offer")
    };
    player.perform(action).expect("the command is valid");
    player.seek(Time::from_millis(1_000));
    frames(&mut player, LAPTOP);
    assert_eq!(player.value("partitions").unwrap(), "3");
}

#[test]
fn a_poll_timeout_is_a_key_moment_in_every_library() {
    for client in ["java", "librdkafka"] {
        let scenario = parse(&format!(
            r#"
            name = "stuck"
            duration = "30 s"
            cluster = {{ brokers = 3 }}
            topic = [{{ name = "orders" }}]
            script = [{{ at = "10 s", command = {{ do = "stop_poll", consumer = "A" }} }}]
            [[consumer]]
            name = "A"
            client = "{client}"
            subscribe = ["orders"]
            configs = {{ "group.id" = "g", "max.poll.interval.ms" = "10000", "session.timeout.ms" = "10000" }}
            "#
        ));
        let moments = player_at(&scenario, View::Topic, 25_000).key_moments();
        assert!(moments.iter().any(|moment| moment.label == "A: max.poll.interval.ms exceeded"), "{client}");
    }
}

#[test]
fn a_newcomer_gets_a_headline_without_the_terms_that_come_later() {
    for (step, headline) in [("written", "1 event stored"), ("outage", "3 records are waiting to be read")] {
        assert_eq!(at_step("what-is-kafka", step).1.value("outcome.headline").unwrap(), headline);
    }
}
