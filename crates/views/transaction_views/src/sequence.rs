//! The `sequence` view, a sequence diagram of requests and responses.
//!
//! The focus is the topic, client or other subject that the view is asked to show. A layer is an optional part of the
//! picture. Lessons use item names to refer to parts of the picture.
//!
//! It shows the rows around the current time (the playhead), as many as fit. If the focus is a group or one of its
//! consumers, it shows that group's protocol. Otherwise it shows records and transactions. Focusing a transactional
//! producer hides the participants that are not involved in its transactions.
//!
//! Arrows are horizontal and sorted by send time. If space is short, the view first reduces the spacing, then omits
//! message contents, and finally replaces the earliest rows with a count.
//!
//! Layers: `times` (row timestamps), `waits` (bars from a request to its response), `sequence-numbers`, `code` and
//! `heartbeats` (shows a group's requests instead of records). `followers` adds follower fetches, the high watermark
//! and the ISR, and is drawn only on request or with "Details". `summary` hides routine requests and merges repeated
//! ones, and `roles` gives each role of a broker its own lifeline. Figures always have both.
//!
//! Item names: `producer:NAME` and `consumer:NAME` (with dashes for spaces), `broker:1`, `coordinator`,
//! `partition:fares-2`, `request:EndTxn` and `response:EndTxn` (and the other APIs), `lost`, `record:fares-2@40`,
//! `state:PrepareCommit` (and the other states of transactions and groups), `marker:COMMIT`, `marker:ABORT`,
//! `marker:fares-2@41`, `timeout`, `takeover`, `high-watermark`, `isr`, `duplicate` (an ignored retry), `crash`,
//! `countdown`, `playhead` and `outcome`.

mod arrows;
mod batches;
mod beats;
mod caption;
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
mod participants;
mod placement;
mod rows;
mod scope;
mod summary;
mod timeouts;

use engine::Time;
use picture::{Picture, Size};
use viewkit::layout::Attention;
use viewkit::{Definition, Input, header, logs};

use card::Card;
use digest::Digest;
use excerpt::Excerpt;
use frame::{Density, Frame};
use notes::Kind;
use participants::Participants;
use placement::Placement;
use scope::Scope;

pub const LAYERS: &[&str] = &["times", "waits", "sequence-numbers", "followers", "setup"];
pub const LESSON_LAYERS: &[&str] = &[crate::code::LAYER, "heartbeats", SUMMARY, ROLES];
const SUMMARY: &str = "summary";
const ROLES: &str = "roles";

pub const DEFINITION: Definition = Definition {
    keeps: scope::keeps,
    beats: beats::of,
    has_clock: false,
    section: &values::views::sequence::SECTION,
    draw,
    measure,
};

/// The maximum height of a diagram. A taller diagram scrolls and uses `SCROLLING_HEIGHT`.
const HEIGHT_MAX: f32 = 1_880.0;
const SCROLLING_HEIGHT: f32 = 460.0;
/// The minimum height with the header, which also leaves room for the notice of a run without requests.
const HEIGHT_MIN: f32 = 240.0;
/// With less height for the rows, even a diagram that scrolls drops the labels of ordinary responses.
const LABELS_FROM: f32 = 300.0;
/// With less height for the rows, the headings and the playhead give up their margins before the rows are squeezed.
const MARGINS_FROM: f32 = 250.0;
/// The most that spare height adds between two rows, and the height that stays free for the playhead to pass.
const SLACK_MAX: f32 = 12.0;
const SLACK_RESERVE: f32 = 8.0;

/// The data and layout needed to draw the diagram.
struct Diagram<'a> {
    input: &'a Input<'a>,
    frame: Frame,
    participants: Participants,
    excerpt: Excerpt<'a>,
    placement: Placement,
    /// The height needed to show all rows, or `None` if they do not fit.
    height: Option<f32>,
    card: Option<Card<'a>>,
}

fn draw(input: &Input<'_>) -> Picture {
    let scope = Scope::new(input.run().scenario, input.run().last, input.subject);
    let switches = controls::switches(input, &scope);
    header::above(input, switches, LAYERS, &|input| crate::code::beside(input, &|input| body(input, &scope)))
}

fn measure(input: &Input<'_>) -> f32 {
    header::measure(input, crate::code::measure(input, &body_height), true).max(HEIGHT_MIN)
}

fn body_height(input: &Input<'_>) -> f32 {
    let scope = Scope::new(input.run().scenario, input.run().last, input.subject);
    let whole_run =
        Input { size: Size::new(input.size.width, HEIGHT_MAX), now: input.window.1, shows_future: true, ..*input };
    let body = is_run_fixed(input).then(|| Diagram::new(&whole_run, &scope, None).height);
    body.flatten().unwrap_or(SCROLLING_HEIGHT)
}

/// Whether the user cannot add requests, so that the layout can be made for exactly the rows of the run.
fn is_run_fixed(input: &Input<'_>) -> bool {
    !input.subject.may_adjust("commands")
}

/// Chooses the roomiest density at which all rows fit, and returns their height. Otherwise the diagram scrolls.
fn choose_density(input: &Input<'_>, frame: &mut Frame, excerpt: &Excerpt<'_>) -> Option<f32> {
    let is_low = frame.rows.height < LABELS_FROM;
    // Only a figure has a playhead without buttons. In a narrow one, the playhead's time stands between the rows.
    let is_figure = input.subject.options.tries_low_height && is_run_fixed(input);
    let may_shrink_margins = is_figure && !frame.is_narrow() && frame.rows.height < MARGINS_FROM;
    let configs = frame.configs.clone();
    let bare = (is_low || is_run_fixed(input)).then_some(Density::Bare);
    let height = [Density::Roomy, Density::Tight].into_iter().chain(bare).find_map(|density| {
        if may_shrink_margins && density != Density::Roomy {
            frame.shrink_margins();
        }
        frame.set_density(density);
        placement::height(frame, excerpt)
    });

    // A diagram that scrolls anyway keeps its labels, unless it has very little height.
    if height.is_none() && !is_low {
        frame.configs = configs;
        frame.set_density(Density::Tight);
    }
    height
}

/// Spreads the rows as far as they still fit in `room`. Without slack, they need `height`.
fn spread_rows(frame: &mut Frame, excerpt: &Excerpt<'_>, height: f32, room: f32) {
    // Some rows are side by side, so start above an equal share.
    frame.slack = (1.5 * (room - height) / (excerpt.rows.len() + 1) as f32).floor().clamp(0.0, SLACK_MAX);
    while frame.slack > 0.0 && placement::height(frame, excerpt).is_none_or(|height| height > room) {
        frame.slack -= 1.0;
    }
}

impl<'a> Diagram<'a> {
    fn new(input: &'a Input<'a>, scope: &Scope, card: Option<Card<'a>>) -> Diagram<'a> {
        let run = input.run();

        // Select the events near the playhead, without the requests that the digest hides.
        let mut events = scope.nearby(input);
        let interests = interests::Interests::new(run.scenario, run.last, input.subject, input.now);
        let digest = Digest::new(&events, run.archive, interests);
        let until = if is_run_fixed(input) { input.window.1 } else { Time(u64::MAX) };
        events.retain(|event| digest.shows(event) && (digest.interests.from..=until).contains(&event.moment.time));

        // Choose the lifelines that fit the width, and build rows for the events on them.
        let mut frame = Frame::new(input.size, card.is_some());
        let mut participants = Participants::new(&events, digest, scope, run.last, input.subject);
        participants.keep(frame.lanes_max(), &Attention::new(input));
        participants.follow_pipeline(run.last);
        participants.add_transaction_log(frame.rows.width - frame.gutter, run.last);
        frame.lanes = participants.lanes.len();
        frame.configs = if input.subject.shows_extra(SUMMARY) { participants.configs(run) } else { Vec::new() };
        let events_max = frame.rows.height / if is_run_fixed(input) { 2.0 } else { 4.0 };
        let excerpt = Excerpt::new(input, &participants, &events, events_max as usize);

        // Rows that will not change can use all of the height.
        let height = choose_density(input, &mut frame, &excerpt);
        if let Some(height) = height
            && is_run_fixed(input)
            && input.shows_future
        {
            spread_rows(&mut frame, &excerpt, height, input.size.height - SLACK_RESERVE);
        }

        // Place the rows, either from the first row or scrolled to the playhead.
        let keeps_start = height.is_some() && (input.shows_future || frame.density == Density::Roomy);
        let is_down = |lane: usize| controls::is_down(input, &participants.lanes[lane].node);
        let crash =
            excerpt.rows[..excerpt.present].iter().rposition(|it| it.kind() == Some(Kind::Crash) && is_down(it.lane));
        let placement = Placement::around_playhead(input, &frame, &excerpt, keeps_start, crash);
        Diagram { input, frame, participants, excerpt, placement, height, card }
    }
}

fn body(input: &Input<'_>, scope: &Scope) -> Picture {
    let diagram = Diagram::new(input, scope, Card::selected(input));
    if diagram.participants.lanes.is_empty() {
        let detail = "Requests appear here as arrows as soon as a producer or consumer talks to a broker.";
        return logs::no_producer(input, "No requests yet", detail);
    }
    let mut picture = Picture { summary: summary::summary(&diagram, scope), ..Picture::new(input.size) };
    if diagram.frame.shows_rows {
        lanes::draw(&mut picture, &diagram);
        arrows::draw(&mut picture, &diagram);
        rows::draw(&mut picture, &diagram);
        lanes::playhead(&mut picture, &diagram);
        summary::footer(&mut picture, &diagram, scope);
    }
    if let Some((card, area)) = diagram.card.as_ref().zip(diagram.frame.card) {
        card.draw(&mut picture, input, area);
    }
    picture
}
