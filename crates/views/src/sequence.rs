//! The `sequence` view: which requests, in which order.
//!
//! It shows the rows around the playhead that fit. A group or one of its consumers as the focus shows that group's
//! protocol. Any other focus shows records and transactions, and a transactional producer as the focus leaves out
//! everyone who has no part in its transactions.
//!
//! Names for captions: `producer:NAME` and `consumer:NAME` (with dashes for spaces), `broker:1`, `coordinator`,
//! `partition:fares-2`, `request:EndTxn` and `response:EndTxn` (and the other APIs), `lost`, `record:fares-2@40`,
//! `state:PrepareCommit` (and the other states of transactions and groups), `marker:COMMIT`, `marker:ABORT`,
//! `marker:fares-2@41`, `timeout`, `takeover`, `crash`, `playhead` and `outcome`.
//!
//! Facts: `outcome` (`commit`, `abort`, `open` or `none`; it includes what is still to come unless a prediction is
//! open), `in_flight`, and `requests.EndTxn` (sent so far, for each API that was used).

mod arrows;
mod card;
mod cast;
mod frame;
mod lanes;
mod notes;
mod placement;
mod rows;
mod scope;
mod script;
mod story;

use picture::{Picture, marks};

use crate::{Definition, Input};
use card::Card;
use cast::Cast;
use frame::Frame;
use placement::Placement;
use scope::Scope;
use script::Script;

pub const DEFINITION: Definition = Definition { keeps: scope::keeps, beats: scope::beats, has_clock: false, draw };

/// Everything that the parts of the picture are drawn from.
struct Diagram<'a> {
    input: &'a Input<'a>,
    frame: Frame,
    cast: Cast,
    script: Script<'a>,
    placement: Placement,
    card: Option<Card<'a>>,
}

fn draw(input: &Input<'_>) -> Picture {
    let run = input.run();
    let scope = Scope::new(run.last, input.subject);
    let card = Card::selected(input);
    let frame = Frame::new(input.size, card.is_some());
    let (past, future) = scope.nearby(input);
    let mut cast = Cast::new(past.iter().chain(&future).copied(), &scope, run.last);
    if cast.lanes.is_empty() {
        let detail = "Requests appear here as arrows as soon as a producer or consumer talks to a broker.";
        let mut picture = marks::notice(input.size, "No requests yet", detail, None);
        story::facts(&mut picture, input, &scope);
        return picture;
    }
    cast.keep(frame.lanes_max());
    let script = Script::new(input, &cast, (&past, &future), frame.rows_max());
    let placement = Placement::around_playhead(input, &frame, &script, cast.lanes.len());
    let diagram = Diagram { input, frame, cast, script, placement, card };

    let mut picture = Picture::new(input.size);
    if diagram.frame.shows_rows {
        lanes::draw(&mut picture, &diagram);
        arrows::draw(&mut picture, &diagram);
        rows::draw(&mut picture, &diagram);
        lanes::playhead(&mut picture, &diagram);
        story::footer(&mut picture, &diagram, &scope);
    }
    if let Some((card, area)) = diagram.card.as_ref().zip(diagram.frame.card) {
        card.draw(&mut picture, input, area);
    }
    story::facts(&mut picture, input, &scope);
    picture.summary = story::summary(input, &scope, &past);
    picture
}
