//! The group view's other pictures: lanes, the coordinator lookup, load and supported protocols.

use picture::{Picture, Size, Tone, check};
use views::{Subject, View};

use crate::group::{Shown, crowd, item, look, words};
use crate::support::{LAPTOP, at_step, frames, player_at, scenario};

fn values<const N: usize>(shown: &Shown, names: [&str; N]) -> [String; N] {
    names.map(|name| shown.value(name))
}

fn is_on(picture: &Picture, id: &str, card: &str) -> bool {
    item(picture, card).bounds().contains(item(picture, id).position())
}

#[test]
fn compared_runs_mark_and_count_the_tiles_that_move() {
    let (mut runner, mut player) = at_step("sticky-moves-less", "lineup");
    runner.advance(&mut player);
    let seen = frames(&mut player, LAPTOP);
    let tile = "run1/partition:orders-2";
    assert!(seen.iter().any(|frame| item(frame, tile).is_moving), "the tag travels");
    let last = &Shown::new(seen[seen.len() - 1].clone(), &player);
    assert_eq!(crate::group::holder(last, tile), Some("C"));
    assert_eq!(values(last, ["run1.last.moved", "run2.last.moved", "run3.last.moved"]), ["2", "3", "4"]);
    let marked = |run: &str| {
        let tiles = last.items.iter().filter(|tile| tile.id.starts_with(&format!("{run}/partition:")));
        tiles.filter(|tile| tile.label.as_ref().is_some_and(|label| label.contains("moved to"))).count()
    };
    assert_eq!(["run1", "run2", "run3"].map(marked), [2, 3, 4]);
}

#[test]
fn a_topic_in_focus_shows_every_group_that_reads_it() {
    let picture = Shown::of(&mut at_step("staged/share-the-work", "fraud").1, LAPTOP);
    assert_eq!(values(&picture, ["group", "split"]), ["analytics", "2, 2 and 2"]);
    assert!(["analytics", "fraud"].iter().all(|group| picture.tone_of(&format!("group:{group}")).is_some()));
}

#[test]
fn the_lookup_goes_from_the_id_to_a_broker_in_order() {
    let (mut runner, mut player) = at_step("staged/find-the-coordinator", "who");
    assert!(!words(&look(&mut player, LAPTOP)).contains(&"P43".to_owned()));
    runner.advance(&mut player);
    let seen = frames(&mut player, LAPTOP);
    let first = |id: &str| seen.iter().position(|frame| frame.item(id).is_some()).expect("it appears");
    assert!(["hash:value", "modulo:value", "slot", "coordinator"].map(first).is_sorted_by(|one, next| one < next));
    let last = &Shown::new(seen[seen.len() - 1].clone(), &player);
    assert_eq!(values(last, ["hash", "offsets.partition", "coordinator"]), ["−2120642893", "43", "1"]);
    assert!(is_on(last, "coordinator", "broker:1"));
}

#[test]
fn the_coordinator_travels_to_the_new_leader() {
    let (mut runner, mut player) = at_step("staged/find-the-coordinator", "down");
    assert_eq!(look(&mut player, LAPTOP).tone_of("coordinator"), Some(Tone::Bad));
    runner.advance(&mut player);
    let seen = frames(&mut player, LAPTOP);
    let last = &Shown::new(seen[seen.len() - 1].clone(), &player);
    let new = format!("broker:{}", last.value("coordinator"));
    assert!(new != "broker:1" && is_on(last, "coordinator", &new));
    assert!(seen.iter().any(|frame| !is_on(frame, "coordinator", "broker:1") && !is_on(frame, "coordinator", &new)));
}

#[test]
fn a_partition_is_as_wide_as_its_share_of_the_records() {
    let picture = Shown::of(&mut at_step("staged/server-side-assignors", "uniform").1, LAPTOP);
    assert_eq!(values(&picture, ["split", "load.A", "load.B", "load.C"]), ["2, 2 and 2", "16%", "16%", "68%"]);
    let width = |id: &str| item(&picture, id).parts[0].bounds().width;
    assert!((width("share:orders-2") / width("load:C") - 0.6).abs() < 0.01);
    assert!(is_on(&picture, "share:orders-2", "load:C"));
    let picture = Shown::of(&mut at_step("staged/server-side-assignors", "range").1, LAPTOP);
    assert_eq!(picture.items.iter().flat_map(|item| &item.label).filter(|label| label.contains("moved to")).count(), 3);
}

#[test]
fn each_member_lists_what_it_was_last_started_with() {
    let picture = Shown::of(&mut at_step("staged/change-the-protocol", "two-of-three").1, LAPTOP);
    let place = |id: &str| item(&picture, id).position().x;
    assert!(place("supports:shop-1:cooperative-sticky") < place("supports:shop-1:range"));
    assert!(picture.item("supports:shop-3:cooperative-sticky").is_none());
    assert_eq!(picture.value("protocol"), "range");
}

#[test]
fn every_aspect_is_legible_for_any_group_at_any_size() {
    let runs = [
        (crowd(1, 1), "g"),
        (crowd(7, 12), "g"),
        (crowd(30, 60), "g"),
        (scenario("share-the-work-together"), "workers"),
    ];
    for (scenario, group) in runs {
        for millis in [0, 21_000] {
            let mut player = player_at(&scenario, View::Group, millis);
            for aspect in ["coordinator", "load", "protocols"] {
                player.set_subject(Subject { focus: Some(format!("{aspect}:{group}")), ..Subject::default() });
                for size in
                    [views::SIZE_MIN, Size::new(560.0, 280.0), Size::new(375.0, 700.0), Size::new(1_900.0, 1_000.0)]
                {
                    let flaws = check::flaws(&look(&mut player, size), &["coordinator"]);
                    assert_eq!(flaws, [], "{aspect} of {} at {millis} ms, {size:?}", scenario.name);
                }
            }
        }
    }
}

#[test]
fn a_cache_is_lost_by_a_move_or_by_a_listener_that_clears_all() {
    let lost = |slug: &str, step: &str| {
        let picture = Shown::of(&mut at_step(slug, step).1, LAPTOP);
        let is_lost =
            |tag: &&std::rc::Rc<picture::Item>| tag.label.as_ref().is_some_and(|label| label.ends_with("Cache lost"));
        let mut lost = Vec::from_iter(picture.items.iter().filter(is_lost).map(|tag| tag.id.replace("partition:", "")));
        lost.sort();
        lost
    };
    assert_eq!(lost("sticky-moves-less", "needless"), ["orders-2", "orders-4", "orders-5"]);
    assert!(lost("cooperative-rebalance", "habit").is_empty());
    assert!(lost("cooperative-rebalance", "clear").contains(&"orders-0".to_owned()));
}

#[test]
fn round_robin_tiles_land_one_at_a_time() {
    let (mut runner, mut player) = at_step("staged/range-vs-round-robin", "range");
    runner.advance(&mut player);
    let seen = frames(&mut player, LAPTOP);
    let has_landed = |tile: &&std::rc::Rc<picture::Item>| {
        tile.id.starts_with("partition:") && tile.parent.as_ref().is_some_and(|card| card.starts_with("consumer:"))
    };
    let mut owned = Vec::from_iter(seen.iter().map(|frame| frame.items.iter().filter(has_landed).count()));
    owned.dedup();
    assert!(owned.ends_with(&[0, 1, 2, 3, 4, 5, 6]), "{owned:?}");
}

#[test]
fn each_tag_stands_in_the_frame_of_its_topic() {
    let picture = Shown::of(&mut at_step("range-vs-round-robin", "in-turn").1, LAPTOP);
    for topic in ["orders", "payments"] {
        assert!(is_on(&picture, &format!("partition:{topic}-0"), &format!("topic:{topic}")));
    }
}

#[test]
fn the_replica_that_is_drawn_as_next_in_line_takes_over() {
    let before = Shown::of(&mut at_step("find-the-coordinator", "hashed").1, LAPTOP);
    let after = Shown::of(&mut at_step("find-the-coordinator", "taken-over").1, LAPTOP);
    let successor = after.value("coordinator");
    let card = before.items.iter().filter(|item| item.id == format!("broker:{successor}")).cloned().collect();
    assert!(words(&Picture { items: card, ..Picture::default() }).concat().contains("Next in line"));
    assert!(words(&after).contains(&format!("Heartbeats and commits go to broker {successor}")));
}

#[test]
fn the_groups_of_a_topic_share_its_lanes() {
    let picture = Shown::of(&mut at_step("share-the-work", "own-group").1, LAPTOP);
    for group in ["analytics", "fraud"] {
        assert!(picture.item(&format!("tile:group:{group}:orders-0")).is_some(), "{group}");
    }
    assert!(picture.tone_of("records:orders-0").is_some());
}

#[test]
fn a_leftover_classic_config_gets_the_clients_error() {
    let (mut runner, mut player) = at_step("change-the-protocol", "drop-configs");
    runner.set(&mut player, "consumer.partition.assignment.strategy", "").unwrap();
    let error = runner.set(&mut player, "consumer.group.protocol", "consumer").unwrap_err();
    assert!(error.to_string().contains("session.timeout.ms cannot be set"), "{error}");
}
