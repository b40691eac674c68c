//! The `sequence` view: which requests, in which order.
//!
//! It shows the rows around the playhead that fit. A group or one of its consumers as the focus shows that group's
//! protocol. Any other focus shows records and transactions, and a transactional producer as the focus leaves out
//! everyone who has no part in its transactions.
//!
//! A figure is drawn as in a textbook: level arrows in the order of sending, with their contents, and a lifeline for
//! each coordinator and the transaction log. Its `Digest` leaves out what only sets the scene, unless it names the
//! layer `setup`.
//!
//! Layers: `times` (of the rows), `waits` (the bars from a request to its response) and `sequence-numbers`.
//! `followers` (their fetches, the high watermark and the ISR) is drawn only where it is named, or with "Details".
//! A lesson can also name `code`. `heartbeats` prefers a group's requests to the records.
//!
//! Names for captions: `producer:NAME` and `consumer:NAME` (with dashes for spaces), `broker:1`, `coordinator`,
//! `partition:fares-2`, `request:EndTxn` and `response:EndTxn` (and the other APIs), `lost`, `record:fares-2@40`,
//! `state:PrepareCommit` (and the other states of transactions and groups), `marker:COMMIT`, `marker:ABORT`,
//! `marker:fares-2@41`, `timeout`, `takeover`, `high-watermark`, `isr`,
//! `duplicate` (an ignored retry), `crash`, `countdown`, `playhead` and `outcome`.
//!
//! Facts: `outcome` (`commit`, `abort`, `open` or `none`; it includes what is still to come unless a prediction is
//! open), `in_flight`, `markers` (written so far), `state_at_crash` (the state that a coordinator had logged last when
//! a producer first crashed, or `none`), and `requests.EndTxn` (sent so far, for each API that was used).

mod arrows;
mod batches;
mod beats;
mod card;
mod contents;
mod controls;
mod digest;
mod excerpt;
mod followers;
mod frame;
mod history;
mod interests;
mod lanes;
mod long_polls;
mod notes;
mod outcome;
mod participants;
mod placement;
mod rows;
mod scope;
mod summary;
mod timeouts;

use engine::{Event, Time};
use moves::actions;
use moves::actions::Verb;
use picture::{Picture, marks};
use viewkit::{Definition, Input, Offers, header, logs, verb_entry};

use card::Card;
use digest::Digest;
use excerpt::Excerpt;
use frame::Frame;
use interests::Interests;
use participants::Participants;
use placement::Placement;
use scope::Scope;

pub const LAYERS: &[&str] = &["times", "waits", "sequence-numbers", "followers", "setup"];
pub const LESSON_LAYERS: &[&str] = &[crate::code::LAYER, "heartbeats"];

pub const DEFINITION: Definition =
    Definition { keeps: scope::keeps, beats: beats::of, has_clock: false, draw, measure: None };

/// Everything that the parts of the picture are drawn from.
struct Diagram<'a> {
    input: &'a Input<'a>,
    frame: Frame,
    participants: Participants,
    excerpt: Excerpt<'a>,
    placement: Placement,
    card: Option<Card<'a>>,
}

fn draw(input: &Input<'_>) -> Picture {
    let scope = Scope::new(input.run().scenario, input.run().last, input.subject);
    let switches = controls::switches(input, &scope);
    header::above(input, switches, LAYERS, &|input| {
        crate::code::beside(input, &|input| (body(input, &scope), outcome::of(input, &scope)))
    })
}

/// The past and the future that are drawn, and in a figure the digest that has chosen them.
fn events<'a>(input: &Input<'a>, scope: &Scope) -> (Vec<&'a Event>, Vec<&'a Event>, Option<Digest>) {
    let (run, from) = (input.run(), Time(scope::start(input.subject, input.now)));
    let (mut past, mut future) = scope.nearby(input);
    if !input.subject.is_figure() {
        return (past, future, None);
    }
    let interests = Interests::new(run.scenario, run.last, input.subject, from);
    let digest = Digest::new(&[&past[..], &future].concat(), run.archive, interests);
    for events in [&mut past, &mut future] {
        events.retain(|event| (from..=input.window.1).contains(&event.moment.time) && digest.shows(event));
    }
    (past, future, Some(digest))
}

fn body(input: &Input<'_>, scope: &Scope) -> Picture {
    let run = input.run();
    let card = Card::selected(input);
    let mut frame = Frame::new(input.size, card.is_some(), input.subject.is_figure());
    let (past, future, digest) = events(input, scope);
    let mut participants = Participants::new(&[&past[..], &future].concat(), digest, scope, run.last, input.subject);
    if participants.lanes.is_empty() {
        let detail = "Requests appear here as arrows as soon as a producer or consumer talks to a broker.";
        let topic = run.snapshot.topics.iter().find(|topic| !topic.is_internal);
        let offers = Offers::of(input, |state| Vec::from_iter(topic.map(|it| actions::add_producer(state, &it.name))));
        let offer = offers.action(Verb::AddProducer).map(|action| verb_entry(Verb::AddProducer, action));
        let mut picture = if topic.is_some() {
            marks::notice(input.size, "No requests yet", detail, offer)
        } else {
            logs::no_topic(input)
        };
        summary::facts(&mut picture, input, scope);
        return picture;
    }
    participants.keep(frame.lanes_max());
    participants.follow_pipeline(run.last);
    participants.add_transaction_log(frame.rows.width - frame.gutter, run.last);
    let configs = participants.configs(run);
    frame.reserve_lines(configs.len());
    let excerpt = Excerpt::new(input, &participants, (&past, &future), frame.rows_max());
    let placement = Placement::around_playhead(input, &frame, &excerpt, participants.lanes.len());
    frame.end_at(placement.bottom);
    let diagram = Diagram { input, frame, participants, excerpt, placement, card };

    let mut picture = Picture::new(input.size);
    if diagram.frame.shows_rows {
        lanes::draw(&mut picture, &diagram);
        lanes::configs(&mut picture, &diagram, &configs);
        arrows::draw(&mut picture, &diagram);
        rows::draw(&mut picture, &diagram);
        lanes::playhead(&mut picture, &diagram);
        summary::footer(&mut picture, &diagram, scope);
    }
    if let Some((card, area)) = diagram.card.as_ref().zip(diagram.frame.card) {
        card.draw(&mut picture, input, area);
    }
    summary::facts(&mut picture, input, scope);
    picture.summary = summary::summary(input, scope, &past);
    picture
}
