//! The `timeline` view: what did that rebalance cost? One to three runs as ownership bars on one axis, with totals.
//!
//! Runs and changes of membership are numbered from 1.
//!
//! Layers: `future` (the axis spans the time bar, not only what has happened), `counts` (the other measures under
//! each total) and `heartbeats`. The option `headline` is `stopped`, `moved` or `unread`.
//!
//! Names: `records`, `countdown`, `heartbeats`,
//! `run:N`, `total:N` (that run's totals), `unowned` (all totals), `change:N`, `consumer:NAME` and
//! `bar:TOPIC-N`.
//!
//! Facts: `group`, `partitions`, `runN.title`, and `runN.total`, `runN.stopped` and `runN.moved` for the whole axis.
//! `runN.changeM.total`, `.stopped` and `.moved` count from one change to the next. `least` and `most` are the titles
//! of the runs with the lowest and the highest total, and `changeM.least` and `changeM.most` the same for one change.
//! `moved` counts changes of owner, so it can exceed the number of partitions. `runN.unread` is the time unread, as
//! "2 partitions × 3.0 s" or, if their times differ, "5.6 s in total over 6 partitions". `runN.unread.total` is its sum.
//! `runN.last.longest` is the longest time that one partition has gone unread since the latest change.

mod brackets;
mod callout;
mod heartbeats;
mod ruler;
mod side;
mod totals;

use engine::Time;
use engine::sorting::Order;
use picture::{Action, Area, Dash, Face, Item, Part, Picture, Shape, Tone, font, point, text};
use viewkit::{Definition, Input, Outcome, font_size, gap, header};

use crate::group::{self, HEARTBEATS, Model, harms, outcome, waits};
use crate::ownership::{self, Axis, Bars, FUTURE, Inflow, Kind, Measure, Pace, Roster, others, switches};
use side::Side;

const PACE: Pace = Pace { handover: 120, other: 40, turn: None, is_key: Kind::is_pinned };

const COUNTS: &str = "counts";
pub const LAYERS: &[&str] = &[FUTURE, COUNTS, HEARTBEATS];

pub const DEFINITION: Definition = Definition {
    keeps: |event| {
        ownership::keeps(event) || heartbeats::sender(event).is_some() || ruler::broker_stop(event).is_some()
    },
    beats: |trace| ownership::beats(trace, PACE),
    has_clock: true,
    draw,
    measure: None,
};

/// The height of the pins and ticks above the runs.
const RULER: f32 = 32.0;
/// A larger group gets no line of members.
const MEMBERS_MAX: usize = 30;
/// Thinner rows do not show their records.
const INFLOW_HEIGHT_MIN: f32 = 8.0;

/// A figure with at most this many rows in a run grows until each has this height.
const LEGIBLE: (f32, f32) = (24.0, 19.0);
/// What the rows share on top of that, so that a few of them are thicker.
const SLACK: f32 = 12.0;
/// By default, the bracket of a session begins up to this long before a crash.
const HEARTBEAT_MICROS: u64 = 3_000_000;

/// Where the parts of the picture go.
struct Layout {
    /// The line of the members and their actions.
    members: Option<Area>,
    /// The room for records to the right of the rows.
    inflow_width: f32,
    ruler: Area,
    /// The title's line and the rows of each run.
    runs: Vec<(Area, Area)>,
    /// The panel of totals. Without one, totals are in the titles' lines and explained in `footer`.
    panel: Option<Area>,
    footer: Area,
    /// The form of a figure: bars at full width, with their counts in words and their timeouts.
    is_diagram: bool,
    /// There is room for brackets below the rows.
    has_brackets: bool,
    has_timeouts: bool,
    is_cramped: bool,
}

impl Layout {
    fn new(input: &Input<'_>, sides: &[Side<'_>], models: &[Model<'_>]) -> Layout {
        let (model, is_diagram) = (&models[0], input.subject.is_figure());
        let (size, count) = (input.size, sides.len());
        let all = size.area().inset(if size.width < 700.0 { 12.0 } else { 16.0 }, 4.0);
        let has_room = size.height >= 140.0 + 90.0 * count as f32 && model.members.len() <= MEMBERS_MAX;
        let has_members = has_room && input.subject.may_adjust("commands");
        let (members, all) = if has_members { all.split_bottom(38.0, gap::MEDIUM) } else { (all, all) };
        let rows = sides.iter().map(|side| side.ledger.rows.len()).max().unwrap_or(0) as f32;
        let tallest = RULER + 24.0 + count as f32 * (36.0 + rows * (size.height / 11.0).max(44.0)).max(150.0);
        let has_timeouts = models.iter().flat_map(|model| &model.activities).any(|it| brackets::expiry(it).is_some());
        let rebalances = |model: &Model<'_>| model.activities.iter().any(|it| brackets::starts_rebalance(model, it));
        let has_brackets =
            is_diagram && all.height / count as f32 >= 110.0 && (has_timeouts || models.iter().any(rebalances));
        let below = if has_brackets { brackets::HEIGHT + if count > 1 { gap::LARGE } else { 0.0 } } else { 0.0 };
        let all = match is_diagram {
            true => Area { height: all.height.min(RULER + 24.0 + count as f32 * (34.0 + below + rows * 34.0)), ..all },
            false => all.inset(0.0, (all.height - tallest).max(0.0) / 2.0),
        };
        let has_panel = !is_diagram && !size.is_narrow() && (all.height - RULER) / count as f32 >= totals::BLOCK_MIN;
        let (panel, rest) =
            if has_panel { all.split_right((size.width * 0.275).clamp(196.0, 340.0), 16.0) } else { (all, all) };
        let (footer, rest) = rest.split_bottom(if has_panel { 4.0 } else { 24.0 }, 0.0);
        let (ruler, rest) = rest.split_top(if size.is_narrow() { RULER - 4.0 } else { RULER }, 0.0);
        let title = if rest.height / count as f32 >= 135.0 { 34.0 } else { 24.0 };
        let height = rest.height / count as f32 - title - below;
        let gutter = sides.iter().map(|side| Bars::gutter(side.ledger, height)).fold(0.0, f32::max);
        let has_stream = input.run().scenario.producers.iter().any(|producer| producer.workload.is_some());
        let has_records =
            (has_stream || !is_diagram) && !model.backlogs.is_empty() && height / rows >= INFLOW_HEIGHT_MIN;
        let inflow_width = if has_records { (rest.width * if count > 1 { 0.09 } else { 0.15 }).max(52.0) } else { 0.0 };
        let between = |area: Area| area.split_left(gutter, 0.0).1.split_right(inflow_width, 0.0).1;
        let run = |index: usize| {
            let (line, rows) = rest.row(index, count, 0.0).split_top(title, 0.0);
            (line.split_bottom(24.0, 0.0).0, between(Area { height: rows.height - below, ..rows }))
        };
        let ruler = between(ruler);
        Layout {
            members: has_members.then_some(members),
            inflow_width,
            ruler,
            runs: (0..count).map(run).collect(),
            panel: has_panel.then_some(panel),
            footer,
            is_diagram,
            has_brackets,
            has_timeouts: has_timeouts && has_brackets,
            is_cramped: is_diagram && (1.0..=LEGIBLE.0).contains(&rows) && height < rows * LEGIBLE.1 + SLACK,
        }
    }
}

fn draw(input: &Input<'_>) -> Picture {
    let Some(group) = input.runs.iter().find_map(|run| ownership::group_of(run.scenario, run.last, input.subject))
    else {
        return ownership::no_group(input);
    };
    let mut controls = Vec::from_iter(ownership::group_switch(input, group));
    let measure = Some(Measure::of(input.subject)).filter(|measure| *measure != Measure::Unowned);
    controls.extend(switches::headline(
        input,
        measure,
        (input.subject.layers.is_none() && input.subject.symptom.is_none()).then(|| Measure::Unowned.title()),
    ));
    controls.extend(switches::variations(input));
    let body = |input: &Input<'_>| others::counted(input, &[group], &|input| draw_runs(input, group));
    header::above(input, controls, LAYERS, &|input| switches::with_values(input, &body))
}

fn draw_runs(input: &Input<'_>, group: &str) -> (Picture, Outcome) {
    let roster = Roster::new(group, input.runs.iter().map(|run| (run.scenario, run.last)), input.subject);
    let axis = Axis::new(input, group);
    let axis = if input.subject.shows(FUTURE) { axis } else { axis.until(input.now, u64::MAX) };
    let inputs: Vec<_> = input.runs.chunks(1).map(|runs| Input { runs, ..*input }).collect();
    let models: Vec<_> = inputs.iter().map(|input| Model::new(input, &roster)).collect();
    let (sides, measure) = (Side::all(input, &models, axis), Measure::of(input.subject));
    let layout = Layout::new(input, &sides, &models);
    // Where a timeout is measured, lengths are the point.
    let is_to_scale = layout.has_timeouts && measure.is_time();
    let axis = if layout.is_diagram { fitted(axis, &sides, input.now, is_to_scale) } else { axis }.over(layout.ruler);
    let (mut picture, mut is_dense) = (Picture::new(input.size), false);
    picture.items.extend(layout.is_cramped.then(|| others::cramped().into()));
    layout.members.into_iter().for_each(|line| group::draw_strip(&mut picture, &models[0], line));
    ruler::draw(&mut picture, input, &roster, &sides, axis, layout.ruler);
    for ((side, model), &(mut line, rows)) in sides.iter().zip(&models).zip(&layout.runs) {
        let inline = layout.panel.is_none().then(|| match layout.is_diagram {
            true => totals::in_words(model, side, axis, line),
            false => totals::inline(input, &roster, &sides, side, line),
        });
        line.width -= inline.as_ref().map_or(0.0, |totals| totals.bounds().width + 6.0);
        if layout.panel.is_some() {
            let spare = line.width - font::width(&side.title.name, font_size::TITLE, Face::Bold) - 12.0;
            let (room, rest) = line.split_right(spare.clamp(0.0, 330.0), gap::MEDIUM);
            let is_waiting = !waits::draw(&mut picture, model, room, &[], &format!("{}:", side.number)).is_empty();
            line = if is_waiting { rest } else { line };
        }
        let title = title(input, side, line, !layout.is_diagram);
        let spare = line.split_left(title.bounds().width, gap::LARGE).1;
        picture.add(title);
        inline.into_iter().for_each(|totals| picture.add(totals));
        let (id, ledger, now) = (format!("bars{}", side.number), side.ledger, input.now);
        let bars = Bars {
            id: &id,
            ledger,
            roster: &roster,
            axis,
            area: rows,
            now,
            shows_future: false,
            avoids: None,
            is_diagram: layout.is_diagram,
        };
        is_dense |= bars.is_dense();
        draw_records(&mut picture, model, &bars, layout.inflow_width);
        describe_unread(&mut picture, model, side.number);
        draw_bars(&mut picture, input, side, bars);
        if layout.has_brackets {
            brackets::draw(&mut picture, model, &bars);
        }
        if input.subject.shows(HEARTBEATS) {
            heartbeats::draw(&mut picture, model, &bars, spare);
        }
    }
    match layout.panel {
        Some(panel) => totals::panel(&mut picture, input, &roster, &sides, panel),
        None => draw_footer(&mut picture, &models, &layout, axis, is_dense),
    }
    let until = if input.shows_future { axis.to } else { input.now };
    let ledgers: Vec<_> = sides.iter().map(|side| side.ledger).collect();
    ownership::explain(&mut picture, &roster, &side::owners(&sides, axis, until), &ledgers, until);
    ownership::topics::add_key(&mut picture, &ledgers[0].topic_names());
    describe(&mut picture, input, group, &sides);
    (picture, headline(&models, &sides, measure))
}

fn headline(models: &[Model<'_>], sides: &[Side<'_>], measure: Measure) -> Outcome {
    let is_unbroken = measure != Measure::Moved && sides.iter().all(|side| side.total.cost.stopped == 0);
    let measure = if is_unbroken && models.iter().any(totals::has_outage) { Measure::Unowned } else { measure };
    let costs: Vec<_> = sides.iter().map(|side| (side.title.name.as_str(), side.total.cost)).collect();
    let names: Vec<&str> = costs.iter().map(|(name, _)| *name).collect();
    let own = outcome::with_state(measure.outcome(&costs), &outcome::worst(models, &names));
    harms::added(own, models, &names)
}

/// A wait that is under way, or else the key to the bars.
fn draw_footer(picture: &mut Picture, models: &[Model<'_>], layout: &Layout, axis: Axis, is_dense: bool) {
    if models.iter().all(|model| waits::draw(picture, model, layout.footer, &[], "").is_empty()) {
        picture.add(match layout.is_diagram {
            true => totals::legend(models, axis, is_dense, layout.footer),
            false => totals::key(Measure::of(models[0].input.subject), layout.footer),
        });
    }
}

/// The axis without the time in which the group forms, and with room for short stops.
fn fitted(mut axis: Axis, sides: &[Side<'_>], now: Time, is_to_scale: bool) -> Axis {
    let rows = || sides.iter().flat_map(|side| &side.ledger.rows);
    let pins = sides.iter().flat_map(|side| &side.pins).map(|pin| pin.time);
    let first_owned = rows().filter_map(|row| row.spans.iter().find(|span| span.owner.is_some())).map(|span| span.from);
    let formed = first_owned.clone().filter(|time| *time <= axis.start).max().unwrap_or(axis.start);
    let first_pin = pins.filter(|time| axis.holds(*time)).fold(Time::MAX, Time::min);
    // The lead-in is needed only before something that happens early.
    let lead_in = axis.start.since(axis.from).0;
    let opening = first_owned.filter(|time| time.since(axis.start).0 <= lead_in).fold(axis.start, Time::max);
    let shown_stops = rows().flat_map(|row| row.stops(true)).filter(|stop| stop.to > axis.start);
    let first_change = shown_stops.map(|stop| stop.from).fold(first_pin.min(now), Time::min);
    let margin = if is_to_scale { lead_in.max(HEARTBEAT_MICROS) } else { lead_in };
    let opening = opening.min(Time(first_change.0.saturating_sub(margin)));
    axis.from = formed.min(first_pin).max(opening).max(axis.from);
    let stops = rows().flat_map(|row| row.stops(true)).filter(|stop| !is_to_scale && stop.to <= now);
    axis.widening(stops.map(|stop| (stop.from, stop.to)))
}

/// The records that arrive at the end of each row.
fn draw_records(picture: &mut Picture, model: &Model<'_>, bars: &Bars<'_>, width: f32) {
    for (row, (place, &backlog)) in model.partitions.iter().zip(&model.backlogs).enumerate().filter(|_| width > 0.0) {
        let holder = place.owners.first().copied().or(place.keeper);
        let inflow = Inflow {
            id: format!("{}:records:{}", bars.id, model.ledger.rows[row].partition),
            backlog,
            area: Area { x: bars.area.right() + 2.0, width: width - 2.0, ..bars.lane(row) },
            is_upright: false,
            tone: holder.map_or(Tone::Bad, |member| model.roster.tone(member)),
            is_read: place.is_read,
            count: model.pile(row),
        };
        inflow.draw(picture, bars.now);
    }
}

fn title(input: &Input<'_>, side: &Side<'_>, line: Area, has_detail: bool) -> Item {
    let size = if input.size.is_narrow() { font_size::LARGE } else { font_size::TITLE };
    let name = text(line.at(0.0, 0.5), &side.title.name).size(size).bold().fit(line.width);
    let details = [if has_detail { side.title.detail.as_str() } else { "" }, ""];
    let detail = font::first_that_fits(&details, font_size::BODY, Face::Sans, line.width - name.width() - 6.0);
    let detail = text(name.at.offset((name.width() + 6.0).min(line.width), 0.5), detail).dim();
    let id = format!("run:{}", side.number);
    let label = format!("{}. {}", side.title.name, side.title.detail);
    Item::new(&id).with(name).with(detail).named(id, Tone::Ink).label(label)
}

fn draw_bars(picture: &mut Picture, input: &Input<'_>, side: &Side<'_>, bars: Bars<'_>) {
    let (axis, rows, id) = (bars.axis, bars.area, bars.id);
    let upright = |x: f32| [point(x, rows.y), point(x, rows.bottom())];
    let is_to_scale = axis.widened().next().is_none();
    let click = is_to_scale.then_some(Action::SeekAlong(axis.from.0, axis.to.0));
    picture.add(Item { click, ..Item::new(format!("{id}:axis")).with(Part::rect(rows, 0.0)) });
    let callout = callout::all_stop(&bars).filter(|_| is_to_scale);
    let bars = Bars { avoids: callout.as_ref().map(Item::bounds), ..bars };
    let first = picture.items.len();
    bars.draw(picture, &format!("run:{}", side.number));
    let parts = picture.items[first..].iter().flat_map(|item| &item.parts);
    let mut labels: Vec<Area> = parts.filter(|part| matches!(part.shape, Shape::Text(_))).map(Part::bounds).collect();
    labels.order_by(|one, other| one.y.total_cmp(&other.y));
    let past = side.pins.iter().filter(|pin| pin.time <= input.now).take(ruler::PINS_MAX);
    for (index, pin) in past.enumerate() {
        picture.add(Item::new(format!("{id}:guide:{index}")).with_all(guide(axis.x(pin.time), rows, &labels)));
    }
    let playhead = Item::new(format!("{id}:playhead")).with(Part::line(upright(axis.x(input.now)), Tone::Ink, 2.0));
    picture.add(playhead.opacity(if input.now < axis.to || !input.subject.shows(FUTURE) { 1.0 } else { 0.0 }));
    callout.into_iter().for_each(|callout| picture.add(callout));
}

/// A dotted line down the rows, interrupted by the labels, which are in order from the top.
fn guide(x: f32, rows: Area, labels: &[Area]) -> Vec<Part> {
    let struck = || labels.iter().filter(|label| (label.x - 1.0..label.right()).contains(&x));
    let tops = [rows.y].into_iter().chain(struck().map(|label| label.bottom()));
    let pieces = tops.zip(struck().map(|label| label.y).chain([rows.bottom()])).filter(|(top, end)| top < end);
    pieces.map(|(top, end)| Part::line([point(x, top), point(x, end)], Tone::Dim, 1.5).dash(Dash::Dotted)).collect()
}

fn describe_unread(picture: &mut Picture, model: &Model<'_>, number: usize) {
    let unread = model.ledger.measured(Measure::Unread, model.counted_from, Time::MAX, model.input.now);
    picture.fact(format!("run{number}.unread"), unread.product_or_total());
    picture.fact(format!("run{number}.unread.total"), unread.total());
}

fn describe(picture: &mut Picture, input: &Input<'_>, group: &str, sides: &[Side<'_>]) {
    let partitions = sides[0].ledger.count();
    picture.fact("group", group);
    picture.fact("partitions", partitions);
    let changes = sides.iter().map(|side| side.periods.len()).min().unwrap_or(0);
    for period in [None].into_iter().chain((0..changes).map(Some)) {
        let prefix = period.map(|index| format!("change{}.", index + 1)).unwrap_or_default();
        let cost = |side: &Side<'_>| period.map_or(side.total, |index| side.periods[index].tally).unowned;
        for side in sides {
            let run = format!("run{}.{prefix}", side.number);
            picture.fact(format!("{run}total"), units::duration(cost(side).micros));
            picture.fact(format!("{run}stopped"), cost(side).stopped);
            picture.fact(format!("{run}moved"), cost(side).moved);
        }
        let unowned = |side: &&Side<'_>| cost(side).micros;
        for (name, side) in [("least", sides.iter().min_by_key(unowned)), ("most", sides.iter().max_by_key(unowned))] {
            picture.fact(format!("{prefix}{name}"), side.map_or("", |side| &side.title.name));
        }
    }
    sides.iter().for_each(|side| picture.fact(format!("run{}.title", side.number), &side.title.name));
    for side in sides {
        let latest = side.periods.last().map_or(side.total, |period| period.tally);
        picture.fact(format!("run{}.last.longest", side.number), units::duration(latest.cost.longest));
    }
    let total = |side: &Side<'_>| format!("{} {}", side.title.name, side.total.unowned.phrases()[0]);
    picture.summary = format!(
        "Time without an owner in group {group} up to {}: {}.",
        units::duration(input.now.0),
        sides.iter().map(total).collect::<Vec<_>>().join(", "),
    );
}
