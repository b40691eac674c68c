//! The `transaction` view: what is written where, and who sees it.
//!
//! The focus may be a producer or a transactional id, which leaves out other ids, or a topic or partition, which comes
//! first. Many producers are drawn as tiles, and a run in which a transaction times out gets a gauge at the top.
//!
//! Names for captions: `producer:NAME` (with dashes for spaces), `epoch:NAME`, `call:NAME` (its latest call),
//! `coordinator`, `state:PrepareCommit` (and the other states), `partition:fares-2`, `lso:fares-2`, `key:KEY`,
//! `record:fares-2@40`, `marker:fares-2`, `marker:COMMIT`, `marker:ABORT`, `fence`, `rejected`, `consumer:NAME`,
//! `consumers:read_committed`, `consumers:read_uncommitted`, `producers` (all of them) and `timeout`. Consumers give way
//! to a rejected write unless the picture is very wide.
//!
//! Facts: `state`, `epoch`, `decision` (`PrepareCommit` or `PrepareAbort`), `marker` (`COMMIT` or `ABORT`),
//! `markers_due`, `markers_in_flight`, `markers_written` (around the playhead, in a long run), `rejected` (partitions
//! whose latest write was rejected), `producers`, `fenced` (producers whose id has a newer owner),
//! `read_committed` and `read_uncommitted` (records received), `lso.fares-2` and `exception.NAME`.

mod audience;
mod beats;
mod calls;
mod cast;
mod chips;
mod consumers;
mod coordinator;
mod excerpt;
mod fleet;
mod lane;
mod layout;
mod markers;
mod offers;
mod partition;
mod producers;
mod slots;
mod state_log;
mod story;
mod timeout;
mod writes;

use picture::{Picture, marks};

use crate::{Definition, Input};
use lane::Track;
use layout::Layout;
use story::Story;

pub const DEFINITION: Definition = Definition { keeps: beats::keeps, beats: beats::beats, has_clock: false, draw };

fn draw(input: &Input<'_>) -> Picture {
    let story = Story::new(input);
    if story.cast.producers.is_empty() {
        let detail =
            "A producer with a transactional.id can write to several partitions and commit all of its records at once.";
        let offer = offers::add_producer(&story).map(|action| (offers::ADD_PRODUCER, action));
        return marks::notice(input.size, "No transactional producer", detail, offer);
    }
    let layout = Layout::new(&story, input.size);
    let mut picture = Picture::new(input.size);
    if let Some((timeout, area)) = story.timeout.as_ref().zip(layout.timeout) {
        picture.add(timeout.draw(area));
    }
    let cards = producers::draw(&mut picture, &story, layout.producers);
    let origin = |producer: &str| {
        let card = story.cast.place(producer).and_then(|place| cards[place]);
        card.unwrap_or(layout.producers).at(0.5, 1.0)
    };
    let outlets = coordinator::draw(&mut picture, &story, &layout);
    let tracks: Vec<_> = story
        .partitions
        .iter()
        .zip(&layout.lanes)
        .map(|(partition, lane)| Track::new(&story, partition, *lane))
        .collect();
    for track in &tracks {
        track.draw(&mut picture, origin);
    }
    for track in &tracks {
        let is_header_taken = writes::draw(&mut picture, track, origin);
        markers::draw(&mut picture, track, &layout, &outlets, !is_header_taken);
    }
    if let Some(area) = layout.overflow {
        picture.add(lane::overflow(&story, &story.partitions[tracks.len()..], area));
    }
    for (audience, area) in story.audiences.iter().zip(&layout.consumers) {
        consumers::draw(&mut picture, &story, audience, *area, &tracks);
    }
    story.describe(&mut picture);
    picture
}
