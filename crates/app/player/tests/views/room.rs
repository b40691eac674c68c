//! Tests how the playground, lessons and figures use their stage, from a phone to a lecture hall.

use std::rc::Rc;

use engine::Duration;
use picture::{Action, ControlKind, Picture, Size, ViewChange, check};
use player::Player;
use player::figures::Still;
use views::{Room, Stage, Subject, View};

use crate::support::{at_step, opening, player_at, scenario};

const PHONE: Size = Size::new(375.0, 500.0);
const SMALL_PHONE: Size = Size::new(359.0, 480.0);
const LAPTOP: Size = Size::new(1_340.0, 516.0);
const MONITOR: Size = Size::new(1_894.0, 892.0);

/// The playground's example, with an open transaction and a second member in the group `shipping`.
fn playground(view: View, size: Size) -> Player {
    let mut player = player_at(&scenario("try-overview"), view, 20_200);
    player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    player.set_stage(Stage { size, is_slide: false });
    player
}

fn room(player: &Player) -> Room {
    player.room().expect("it has a stage")
}

/// The picture at rest after some time, which must be legible.
fn after(player: &mut Player, millis: u64) -> Rc<Picture> {
    player.pause();
    player.seek(player.now() + Duration::from_millis(millis));
    let size = room(player).size;
    player.picture(size);
    player.tick(2_000_000);
    let picture = player.picture(size).expect("the view draws");
    assert_eq!(check::flaws(&picture, &[]), []);
    picture
}

fn press(player: &mut Player, id: &str) {
    let offers = player::offered(&after(player, 0));
    let offer = offers.iter().find(|offer| offer.id.to_string() == id);
    let ids = || Vec::from_iter(offers.iter().map(|offer| offer.id.to_string()));
    player.perform(&offer.unwrap_or_else(|| panic!("no {id} in {:?}", ids())).action).expect("it is possible");
}

fn says(picture: &Picture, words: &str) -> bool {
    let mut shapes = picture.items.iter().flat_map(|item| &item.parts).map(|part| &part.shape);
    shapes.any(|shape| matches!(shape, picture::Shape::Text(text) if text.content().contains(words)))
}

#[test]
fn the_overview_grows_and_adds_no_detail() {
    let mut laptop = playground(View::Overview, LAPTOP);
    assert_eq!(room(&laptop).factor, 1.0);
    let picture = after(&mut laptop, 0);

    let mut monitor = playground(View::Overview, MONITOR);
    assert!(room(&monitor).factor >= 1.25);
    let large = after(&mut monitor, 0);
    assert!(says(&large, "payment") && !says(&large, "Bytes 69 76 61 6e"));
    assert!(large.bottom() > large.size.height - 12.0);
    assert_eq!(large.headline, picture.headline);
}

#[test]
fn neither_playing_nor_sending_changes_the_room() {
    for view in [View::Overview, View::Transaction, View::Group, View::Cluster] {
        let mut player = playground(view, MONITOR);
        let first = room(&player);
        player.play();
        for _ in 0..60 {
            player.tick(500_000);
            assert_eq!(room(&player), first, "{view:?} at {}", player.now());
        }
    }
    let mut player = playground(View::Overview, MONITOR);
    let first = room(&player);
    press(&mut player, "send@producer:mobile-app");
    assert_eq!(room(&player), first);
}

#[test]
fn a_growing_system_gives_up_size_before_it_folds() {
    let mut player = playground(View::Overview, MONITOR);
    let first = room(&player);
    for _ in 0..6 {
        press(&mut player, "add-partition@topic:orders");
        after(&mut player, 500);
    }
    assert!(room(&player).factor <= first.factor);
    assert!(after(&mut player, 0).item("partition:orders-8").is_some());
}

#[test]
fn a_lesson_grows() {
    let (_, player) = at_step("first-offset", "nothing");
    player.set_stage(Stage { size: Size::new(1_500.0, 860.0), is_slide: false });
    let room = room(&player);
    assert!(room.factor > 1.3);
}

#[test]
fn on_a_phone_a_producer_can_send_after_its_commit() {
    let mut player = playground(View::Overview, PHONE);
    press(&mut player, "commit@producer:checkout");
    let picture = after(&mut player, 1_000);
    let send = picture.controls.iter().find(|control| control.id == "producer:checkout/send").expect("a button");
    assert!(matches!(send.kind, ControlKind::Button(Action::Run(_), _)));
}

#[test]
fn on_a_phone_a_rebalance_shows_the_new_member_and_the_one_that_gave_up_a_partition() {
    let mut player = playground(View::Overview, PHONE);
    let owned = |player: &Player| {
        let consumers = player.snapshot(0, 0).consumers;
        Vec::from_iter(consumers.iter().map(|consumer| (consumer.name.to_string(), consumer.positions.len())))
    };
    let before = owned(&player);
    player.perform(&Action::View(ViewChange::Focus("shipping".to_owned()))).expect("a focus is never refused");
    press(&mut player, "add-consumer@group:shipping");
    player.perform(&Action::View(ViewChange::Focus(String::new()))).expect("a focus is never refused");
    let mut pictures = std::iter::repeat_with(|| after(&mut player, 500)).take(24);
    let picture =
        pictures.find(|picture| picture.headline.as_ref().unwrap().kind == "rebalanced").expect("the rebalance ends");
    let changed = Vec::from_iter(owned(&player).into_iter().filter(|now| !before.contains(now)));
    assert_eq!(changed.len(), 2, "{changed:?}");
    for (name, _) in changed {
        assert!(picture.item(&format!("consumer:{name}")).is_some(), "{name}");
    }
}

/// A script after 20 s, in the playground of a small phone.
fn on_small_phone(script: &str) -> Player {
    let figure = figure::parse_with_configs(script).expect("a figure");
    let compiled = figure.compile(&[]).expect("it compiles");
    let mut player = player_at(&compiled.runs[0].scenario, View::Overview, 20_000);
    player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    player.set_stage(Stage { size: SMALL_PHONE, is_slide: false });
    player
}

#[test]
fn on_a_small_phone_a_third_member_does_not_hide_the_one_that_gives_up_a_partition() {
    let mut givers = Vec::new();
    for added_partitions in 0..3 {
        let mut player = playground(View::Overview, SMALL_PHONE);
        for _ in 0..added_partitions {
            press(&mut player, "add-partition@topic:orders");
            after(&mut player, 10_000);
        }
        givers.extend(add_member_in_sight(&mut player));
    }
    assert!(["A", "B"].iter().all(|name| givers.iter().any(|giver| giver == name)), "{givers:?}");
}

/// Focuses the group `shipping` and adds a member. Returns the members whose partitions change, which must be drawn.
fn add_member_in_sight(player: &mut Player) -> Vec<String> {
    player.perform(&Action::View(ViewChange::Focus("shipping".to_owned()))).expect("a focus is never refused");
    let owned = |player: &Player| {
        let consumers = player.snapshot(0, 0).consumers;
        Vec::from_iter(consumers.iter().map(|consumer| (consumer.name.to_string(), consumer.positions.len())))
    };
    let before = owned(player);
    press(player, "add-consumer@group:shipping");

    // Both halves of the rebalance are there from the revocation on, for as long as it is the headline.
    let mut changed = Vec::new();
    for _ in 0..24 {
        let picture = after(player, 250);
        if !picture.headline.as_ref().expect("the picture has a headline").kind.starts_with("rebalanc") {
            continue;
        }
        changed = Vec::from_iter(owned(player).into_iter().filter(|now| !before.contains(now)));
        for (name, _) in &changed {
            assert!(picture.item(&format!("consumer:{name}")).is_some(), "{name} at {}", player.now());
        }
    }
    changed.into_iter().map(|(name, _)| name).collect()
}

#[test]
fn on_a_small_phone_the_values_of_one_key_are_told_apart() {
    let sends = r#"shop send orders alice "created"; send orders alice "paid"; send orders alice "shipped""#;
    let script = format!("overview\ntopic orders partitions=3\ngroup A,B\n{sends}\n25s shop tombstone orders alice");
    let mut player = on_small_phone(&script);
    // A lane has room for the three newest records.
    for (millis, values) in [(0, ["created", "paid", "shipped"]), (6_000, ["paid", "shipped", "tombstone"])] {
        let picture = after(&mut player, millis);
        assert!(values.iter().all(|value| says(&picture, value)), "{values:?}");
        for id in ["partition:orders-0", "partition:orders-1", "partition:orders-2", "consumer:A", "consumer:B"] {
            assert!(picture.item(id).is_some(), "{id}");
        }
    }
}

#[test]
fn on_a_phone_the_partition_that_has_failed_is_not_folded() {
    let text = "overview until=20s\ntopic orders partitions=12 replicas=3\ntopic logs partitions=3 replicas=1\n\
                app send orders k1..40\n5s broker-3 crash";
    let picture = Still::new(text, None, None).expect("a figure").picture(375.0, Some(420.0));
    let failed = picture.headline.as_ref().unwrap().text.split(' ').next().expect("a name").to_owned();
    assert!(failed.starts_with("logs-"), "{failed}");
    assert!(picture.item(&format!("partition:{failed}")).is_some());
    assert!(picture.items.iter().any(|item| !item.omissions.is_empty()));
}

/// A figure of the gallery on a slide, which must be legible.
fn gallery_slide(title: &str, height: f32) -> Picture {
    let gallery = std::fs::read_to_string("../../../docs/reference/gallery.md").expect("the gallery exists");
    let (_, section) = gallery.split_once(&format!("### {title}\n")).expect("the gallery has the title");
    let text = section.split("```").nth(1).and_then(|fence| fence.strip_prefix("logarium\n")).expect("a figure");
    let stage = Stage { size: Size::new(630.0, height), is_slide: true };
    let (picture, _) = Still::new(text, None, None).expect("a figure").on_stage(stage);
    assert_eq!(check::flaws(&picture, &[]), [], "{title}");
    picture
}

#[test]
fn on_a_slide_a_log_with_offset_labels_fills_the_height() {
    for height in [270.0, 320.0] {
        let picture = gallery_slide("Position, committed offset and lag", height);
        assert!(picture.bottom() > 0.9 * height, "{} of {height}", picture.bottom());
    }
}

#[test]
fn on_a_slide_the_producer_shrinks_before_its_partitions_are_folded() {
    let picture = gallery_slide("How a key is hashed", 400.0);
    assert!((0..6).all(|number| picture.item(&format!("partition:orders-{number}")).is_some()));
    let low = gallery_slide("How a key is hashed", 320.0);
    assert!(says(&low, "mod 6 = 3") && low.item("partition:orders-3").is_some());
}

#[test]
fn on_a_slide_the_records_of_a_batch_shrink_before_it_is_folded() {
    let picture = gallery_slide("Round-robin and sticky partitioning", 270.0);
    assert_eq!(picture.items.iter().filter(|item| item.id.contains("record:")).count(), 12);
    assert!(picture.items.iter().all(|item| item.omissions.is_empty()));
}

#[test]
fn on_a_slide_a_sequence_gives_up_its_margins_before_its_rows_and_labels() {
    assert!(says(&gallery_slide("The requests of a rebalance", 320.0), "assigns P1"));
    assert!(says(&gallery_slide("The requests of a rebalance", 270.0), "PreparingRebalance"));
}

#[test]
fn on_a_slide_the_count_of_differing_owners_takes_no_height_from_the_tiles() {
    let picture = gallery_slide("Two assignors compared", 270.0);
    assert!(says(&picture, "3 of 6"));
    assert_eq!(picture.items.iter().filter(|item| item.id.contains("/partition:")).count(), 12);
}

#[test]
fn on_a_phone_a_callout_becomes_a_tag_instead_of_pointing_across_another_card() {
    let steps = player::review(&opening("transaction-limits"), Size::new(375.0, 392.0), &[]).expect("the lesson plays");
    for (step, words) in [("slow-call", "Waiting for the provider"), ("too-late", "InvalidTxnStateException")] {
        let reviewed = steps.iter().find(|it| it.page.step.as_deref() == Some(step)).expect("the step exists");
        let picture = reviewed.frames.last().expect("a frame");
        let [callout, gauge] = ["callout", "timeout"].map(|id| picture.item(id).expect("it is drawn").bounds());
        assert!(says(picture, words), "{step}");
        assert!(callout.bottom() < gauge.center().y, "{step}");
    }
}

#[test]
fn on_a_slide_compared_runs_under_a_heading_are_folded_and_not_scaled_down() {
    for height in [270.0, 320.0] {
        assert!(says(&gallery_slide("A retry changes the order", height), "#2"));
    }
}
