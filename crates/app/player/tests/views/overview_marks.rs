//! Tests how the overview marks the subjects of its headline: who blocks, who waits, and for how long.

use std::rc::Rc;

use engine::Time;
use picture::{Picture, Size, check};
use player::figures::Still;
use views::Subject;

use crate::group::words;

const LAPTOP: Size = Size::new(1_340.0, 516.0);
const SIZES: [Size; 4] = [LAPTOP, Size::new(960.0, 516.0), Size::new(638.0, 520.0), Size::new(375.0, 600.0)];

const STUCK: &str = "overview until=330s
topic orders partitions=3
topic payments partitions=2
producer mobile-app
producer checkout transactional coordinator=2 transaction.timeout.ms=15min
group A name=shipping topics=orders protocol=consumer coordinator=3
group C name=billing topics=payments read_committed coordinator=1
1s mobile-app send orders alice,mia,erin
5s checkout begin; send orders alice; send payments alice; commit
13s checkout begin; send payments ivan
16s A stop-polling
20s B join shipping";

/// Draws a figure's run as the playground does, after asserting that it is legible in every size.
fn playground(text: &str, seconds: u64) -> Rc<Picture> {
    let mut player =
        Still::new(text, None, None).expect("the figure is valid").player().expect("the figure runs").clone();
    player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    player.set_reduced_motion(true);
    player.seek(Time::from_millis(seconds * 1_000));
    let pictures = SIZES.map(|size| crate::support::frames(&mut player, size).pop().expect("there is a frame"));
    for picture in &pictures {
        assert_eq!(check::flaws(picture, &[]), [], "at {} px", picture.size.width);
    }
    Rc::clone(&pictures[0])
}

#[track_caller]
fn assert_says(picture: &Picture, wanted: &[&str]) {
    let words = words(picture);
    for line in wanted {
        assert!(words.iter().any(|own| own.split('\u{a0}').any(|span| span == *line)), "{line} is not in {words:?}");
    }
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture.item(id).and_then(|item| item.label.as_deref()).expect("it has a label")
}

fn has_item(picture: &Picture, prefix: &str) -> bool {
    picture.items.iter().any(|item| item.id.starts_with(prefix))
}

#[test]
fn a_stuck_rebalance_marks_the_blocker_the_waiter_and_the_partition() {
    let picture = playground(STUCK, 26);
    assert_says(&picture, &["Waiting for A", "Awaits commit"]);
    assert!(label(&picture, "consumer:A").contains("Blocks the rebalance"));
    assert!(has_item(&picture, "countdown:poll:A") && has_item(&picture, "awaited:B:orders-"));
    assert!(has_item(&picture, "handover:"), "an arrow leads from the partition to its slot");
}

#[test]
fn a_classic_group_has_no_destination_yet() {
    let picture = playground(&STUCK.replace("protocol=consumer ", ""), 26);
    assert_says(&picture, &["Waiting for A"]);
    assert!(has_item(&picture, "countdown:poll:A") && !has_item(&picture, "awaited:"));
    assert!(!has_item(&picture, "handover:"));
}

#[test]
fn a_countdown_moves_no_card() {
    let text = STUCK.replace("20s B join shipping", "2s B join shipping\n16s checkout crash");
    let [before, after] = [15, 18].map(|seconds| playground(&text, seconds));
    assert!(has_item(&after, "countdown:poll:A") && has_item(&after, "countdown:transaction:checkout"));
    for id in ["consumer:A", "consumer:B", "consumer:C", "producer:checkout", "broker:1"] {
        assert_eq!(before.item(id).unwrap().position(), after.item(id).unwrap().position(), "{id}");
    }
}

#[test]
fn partitions_look_lost_after_a_poll_timeout() {
    let picture = playground(STUCK, 329);
    assert!(has_item(&picture, "lost:A:orders-0") && !has_item(&picture, "tile:consumer:A"));
    assert!(!has_item(&picture, "transit:"), "B has taken them over");
}

#[test]
fn brokers_say_what_they_coordinate() {
    let picture = playground(STUCK, 15);
    assert_says(&picture, &["Group coordinator of billing", "Coordinator"]);
    assert!(label(&picture, "broker:2").ends_with("Transaction coordinator of checkout"));
}

#[test]
fn markers_are_not_records() {
    let text = "overview until=20s\ntopic t partitions=1\np begin; send t a,b; commit; begin; send t c; commit";
    let mut player = Still::new(text, None, None).unwrap().player().unwrap().clone();
    player.seek(Time::from_millis(19_000));
    assert_eq!(["records", "log_end"].map(|name| player.value(name).unwrap()), ["3", "5"]);
    assert_says(&playground(text, 19), &["3 records stored"]);
}

#[test]
fn another_partitioner_is_not_another_library() {
    let text =
        "overview until=9s\nproducer p client=librdkafka\np send t a\n2s p restart client=librdkafka-murmur2_random";
    let picture = playground(text, 8);
    assert!(words(&picture).iter().any(|line| line.starts_with("Partitioner changed")), "{:?}", words(&picture));
}
