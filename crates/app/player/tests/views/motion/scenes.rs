//! How a send and a join play in a figure.

use std::collections::BTreeSet;
use std::rc::Rc;

use engine::Time;
use picture::{Item, Picture, Shape, Size};
use player::figures::FigureRun;

use super::film::FRAME_MS;
use super::trips::{self, Trip};

const JOIN: &str = "topic orders partitions=4
group A name=billing protocol=PROTOCOL
shop send orders alice,bob,erin,frank
14s B join billing";

/// The frames of a figure from a simulated time to its end.
fn frames(text: &str, from_ms: u64) -> Vec<Rc<Picture>> {
    let run = FigureRun::new(&figure::parse_with_configs(text).expect("it is valid"), &[]).expect("it runs");
    let mut player = slices::at_once(run.open());
    let size = Size::new(800.0, run.height(&player, 800.0));
    player.to_start();
    player.seek(Time::from_millis(from_ms));
    player.picture(size);
    player.tick(2_000_000);
    player.play_until(run.end());
    let mut frames = Vec::new();
    while player.is_playing() {
        frames.extend(player.picture(size));
        player.tick(FRAME_MS * 1_000);
    }
    frames.extend(player.picture(size));
    frames
}

fn texts(item: &Item) -> impl Iterator<Item = String> {
    item.parts.iter().filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None })
}

fn assert_staggered(trips: &[&Trip<'_>]) {
    let departures = BTreeSet::from_iter(trips.iter().map(|trip| trip.start as u64 * FRAME_MS));
    assert_eq!(departures.len(), trips.len());
    for (earlier, later) in departures.iter().zip(departures.iter().skip(1)) {
        assert!((60..=90).contains(&(later - earlier)), "{departures:?}");
    }
}

#[test]
fn records_that_are_sent_together_leave_one_after_the_other_in_their_own_colors() {
    let frames = frames("overview\ntopic orders partitions=3\nshop send orders alice,carol,dave", 0);
    let trips = trips::find(&frames);
    let landings = Vec::from_iter(trips.iter().filter(|trip| trip.last().record.is_some() && trip.is_delivery()));
    assert_eq!(landings.len(), 3);
    assert_staggered(&landings);
    for trip in landings {
        assert_eq!(trip.steps[trip.steps.len() / 3].parts, trip.last().parts, "{}", trip.id());
    }
}

#[test]
fn the_other_lanes_dim_while_a_record_travels() {
    let frames = frames("topic\ntopic orders partitions=3\n1s shop send orders alice", 0);
    let trips = trips::find(&frames);
    let trip = trips.iter().find(|trip| trip.last().record.is_some()).expect("the record travels");
    let opacities =
        |frame: &Picture| [0, 1, 2].map(|it| frame.item(&format!("partition:orders-{it}")).unwrap().opacity);
    assert_eq!(opacities(&frames[trip.start + trip.steps.len() / 2]), [1.0, 0.4, 0.4]);
    assert_eq!(opacities(&frames[frames.len() - 1]), [1.0; 3]);
}

#[test]
fn only_a_sample_of_a_burst_travels() {
    let frames = frames("topic\ntopic orders partitions=6\n1s shop send orders k1..40", 0);
    let trips = trips::find(&frames);
    let sent = trips.iter().filter(|trip| trip.is_entrance && trip.last().record.is_some()).count();
    assert!((4..=12).contains(&sent), "{sent}");
}

#[test]
fn a_join_shows_one_wait_and_then_the_tags_travel() {
    for protocol in ["cooperative", "consumer", "eager"] {
        let frames = frames(&format!("group until=26s\n{}", JOIN.replace("PROTOCOL", protocol)), 13_990);
        let trips = trips::find(&frames);
        let is_handover = |trip: &&Trip<'_>| trip.id().contains(":orders-") && trip.changes_parent();
        let handovers = Vec::from_iter(trips.iter().filter(is_handover));
        assert_eq!(handovers.len(), 2, "{protocol}");
        assert_staggered(&handovers);
        assert!(handovers.iter().all(|trip| trip.steps.len() as u64 * FRAME_MS >= 900), "{protocol}");

        // The new member waits, and says nothing else.
        let mut statuses = BTreeSet::from_iter(frames.iter().filter_map(|it| it.item("consumer:B")).flat_map(texts));
        statuses.retain(|words| !["B", "Not started yet"].contains(&words.as_str()));
        assert!(statuses.iter().all(|words| words.starts_with("Waiting")), "{protocol}: {statuses:?}");

        // Most of the time, something moves or counts down.
        let moving = frames.windows(2).filter(|pair| pair[0].items != pair[1].items).count();
        assert!(moving * 2 > frames.len(), "{protocol}: {moving} of {}", frames.len());
    }
}

#[test]
fn a_tag_is_not_revoked_before_its_owner_has_been_told() {
    let text = JOIN.replace("PROTOCOL", "consumer");
    let frames = frames(&format!("group until=26s\n{text}"), 13_990);
    let is_told = |frame: &Picture| !frame.items.iter().any(|item| item.id.contains("step:A") && item.opacity > 0.5);
    let is_revoked = |frame: &Picture| frame.items.iter().any(|item| item.tone_as("unowned").is_some());
    assert!(frames.iter().any(|frame| !is_told(frame)) && frames.iter().any(|frame| is_revoked(frame)));
    assert!(frames.iter().all(|frame| is_told(frame) || !is_revoked(frame)));
}
