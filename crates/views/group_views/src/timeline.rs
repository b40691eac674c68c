//! The `timeline` view, which shows the cost of rebalances. It draws partition ownership over time for up to three
//! simulation runs, with totals. Runs (N) and membership changes (M) are numbered from 1.
//!
//! A layer is an optional part of the picture. Lessons use item names to refer to parts of the picture.
//!
//! Layers: `future` (extends the axis beyond the current time), `counts` (the other metrics under each total) and
//! `heartbeats`. In a lesson, `latest-change` starts the axis and the totals at the latest change of membership, and
//! `two-changes` at the change before it. The option `headline` is `stopped`, `moved` or `unread`.
//!
//! Item names: `records`, `countdown`, `heartbeats`, `run:N`, `total:N` (that run's totals), `unowned` (all totals),
//! `change:M`, `consumer:NAME`, and `bar:TOPIC-N` or `partition:TOPIC-N`.

mod brackets;
mod callout;
mod heartbeats;
mod layout;
mod ruler;
mod side;
mod totals;

use parts::frame::Frame;
use std::rc::Rc;

use engine::Time;
use messages::{sentences, tr};
use ordering::Order;
use picture::{Action, Area, Control, Dash, Item, Part, Picture, Shape, Tone, point};
use viewkit::{Definition, Font, Input, as_sentence, font_size, gap, header};

use crate::group::{self, HEARTBEATS, Model, waits};
use crate::ownership::{
    self, Axis, Bars, Cause, FUTURE, Inflow, Kind, LATEST_CHANGE, LEGEND, Measure, Pace, Roster, TWO_CHANGES, others,
    switches,
};
use layout::Layout;
use side::Side;

const PACE: Pace = Pace { handover: 120, change: 80, other: 40, turn: None, is_key: Kind::is_pinned };

const COUNTS: &str = "counts";
pub const LAYERS: &[&str] = &[FUTURE, COUNTS, HEARTBEATS];
pub const LESSON_LAYERS: &[&str] = &[LATEST_CHANGE, TWO_CHANGES];

pub const DEFINITION: Definition = Definition {
    keeps: |event| {
        ownership::keeps(event) || heartbeats::sender(event).is_some() || ownership::broker_stop(event).is_some()
    },
    beats: |trace| ownership::beats(trace, PACE),
    has_clock: true,
    section: &values::views::timeline::SECTION,
    draw,
    measure,
};

fn group_in_focus<'a>(input: &Input<'a>) -> Option<&'a str> {
    input.runs.iter().find_map(|run| ownership::group_of(run.scenario, run.last, input.subject))
}

fn controls(input: &Input<'_>, group: &str) -> Vec<Control> {
    let measure = Some(ownership::measure(input.subject)).filter(|measure| *measure != Measure::Unowned);
    let default = (input.subject.layers.is_none() && input.subject.symptom.is_none()).then(|| Measure::Unowned.title());
    let own = [ownership::group_switch(input, group), switches::headline(input, measure, default)];
    own.into_iter().flatten().chain(switches::variations(input, group)).collect()
}

/// Builds the group's model for each simulation run, and calls `visit` with these models.
fn with_models<T>(input: &Input<'_>, group: &str, visit: fn(&Input<'_>, &[Model<'_>]) -> T) -> T {
    let roster = Roster::new(group, input.runs.iter().map(|run| (run.scenario, run.last)), input.subject);
    let inputs: Vec<_> = input.runs.chunks(1).map(|runs| Input { runs, ..*input }).collect();
    visit(input, &Vec::from_iter(inputs.iter().map(|input| Model::new(input, &roster))))
}

fn measure(input: &Input<'_>) -> f32 {
    let Some(group) = group_in_focus(input) else { return viewkit::SIZE_MIN.height };
    let runs = with_models(input, group, Layout::new).preferred_height;
    let has_switches = !controls(input, group).is_empty() || header::details(input, LAYERS).is_some();
    header::measure(input, runs + others::height(input, &[group]) + switches::values_height(input, group), has_switches)
}

fn draw(input: &Input<'_>) -> Picture {
    let Some(group) = group_in_focus(input) else { return ownership::no_group(input) };
    let body = |input: &Input<'_>| others::counted(input, &[group], &|input| with_models(input, group, draw_runs));
    header::above(input, controls(input, group), LAYERS, &|input| switches::with_values(input, group, &body))
}

fn draw_runs(input: &Input<'_>, models: &[Model<'_>]) -> Picture {
    let roster = models[0].roster;
    let layout = Layout::new(input, models);
    let mut picture = Picture::new(input.size);

    // All runs share one time axis.
    let shown_change = models.iter().filter_map(|model| model.shown_change).min();
    let axis = Axis::new(input, roster.group).since(shown_change.unwrap_or(Time::ZERO));
    let axis = if input.subject.shows(FUTURE) { axis } else { axis.until(input.now, u64::MAX) };
    let sides = Side::all(input, models, axis);
    let axis = with_whole_stops(axis, &sides).over(layout.ruler);

    // Draw the member list and the ruler.
    layout.members.into_iter().for_each(|line| group::draw_strip(&mut picture, &models[0], line));
    ruler::draw(&mut picture, input, roster, &sides, axis, layout.ruler);

    // Draw each run, and collect the causes of its pauses for the legend.
    let mut causes = Vec::new();
    for (side, &(frame, line, area)) in sides.iter().zip(&layout.runs) {
        picture.add(Item::new(format!("frame:{}", side.number)).with(Frame::default().outline(frame)));
        let model = side.model;
        let id = format!("bars{}", side.number);
        let bars = Bars { id: &id, ledger: &model.ledger, roster, axis, area, now: input.now, shows_future: false };
        let totals = totals::inline(&sides, side, &bars, line, layout.panel.is_some());
        let title = line.split_right(totals.bounds().width, 6.0).1;
        draw_title(&mut picture, side, title, layout.panel.is_some(), sides.len() > 1);
        picture.add(totals);
        draw_records(&mut picture, model, &bars, layout.inflow_width);
        draw_bars(&mut picture, input, side, &bars);
        if layout.has_brackets {
            brackets::draw(&mut picture, model, &bars);
        }
        if input.subject.shows(HEARTBEATS) {
            heartbeats::draw(&mut picture, model, &bars);
        }
        let is_dense = bars.is_dense();
        causes.extend(bars.causes().into_iter().filter(|cause| !is_dense || cause.holder().is_some()));
    }

    // Without the panel of totals, countdowns use the footer and take priority over the legend. The plain form needs a
    // legend only for the one cause that its bars do not name.
    layout.panel.into_iter().for_each(|panel| totals::panel(&mut picture, &sides, panel));
    if let Some(line) = layout.footer
        && (layout.panel.is_some() || models.iter().all(|it| !waits::draw(&mut picture, it, line, "")))
        && (input.subject.shows(COUNTS) || input.subject.shows(HEARTBEATS) || causes.contains(&Cause::Loading))
    {
        draw_legend(&mut picture, roster, &causes, line);
    }

    // Explain the colors and the topic abbreviations.
    let until = if input.shows_future { axis.to } else { input.now };
    let ledgers: Vec<_> = models.iter().map(|model| &model.ledger).collect();
    ownership::explain(&mut picture, roster, &side::owners(&sides, axis, until), &ledgers, until);
    ownership::topics::add_key(&mut picture, &ledgers[0].topic_names());
    picture.summary = summary(input, roster.group, &sides);
    picture
}

/// Draws a legend for the stripes and heartbeat ticks, omitting entries that do not fit.
fn draw_legend(picture: &mut Picture, roster: &Roster<'_>, causes: &[Cause], line: Area) {
    let mut item = Item::new(LEGEND);
    let mut room = Area { y: line.y + 8.0, height: 12.0, ..line };
    let keys = [
        (Some(&Cause::NoOwner), tr!("No owner")),
        (causes.iter().find(|cause| **cause == Cause::Loading), tr!("Owner loads its state")),
        (causes.iter().find(|cause| cause.holder().is_some()), tr!("Assigned, but not read")),
        (causes.iter().find(|cause| cause.is_startup()), tr!("Start-up")),
        (causes.iter().find(|cause| **cause == Cause::LeftOut), tr!("Not assigned")),
    ];
    for (cause, meaning) in keys {
        let (swatch, rest) = room.split_left(20.0, gap::MEDIUM);
        if let Some((cause, words)) = cause.zip(Font::SMALL.whole(rest.at(0.0, 0.5), &[meaning], rest.width)) {
            room = rest.split_left(words.width(), gap::MEDIUM).1;
            item = item.with_all(ownership::stripes(*cause, roster, swatch)).with(words.dim());
        }
    }
    let ticks =
        picture.tone_of(HEARTBEATS).and(Font::SMALL.whole(room.at(1.0, 0.5), &[tr!("Ticks: heartbeats")], room.width));
    picture.add(item.with_all(ticks.map(|words| words.dim().end())));
}

/// Starts the axis after the group has formed, but early enough that no pause is cut off.
fn with_whole_stops(mut axis: Axis, sides: &[Side<'_>]) -> Axis {
    let ledgers = || sides.iter().map(|side| &side.model.ledger);
    let first_owned = ledgers().flat_map(|ledger| &ledger.rows).filter_map(|row| Some(row.spans.first()?.from));
    let formed = first_owned.filter(|time| *time <= axis.start).max().unwrap_or(axis.start);
    let pins = sides.iter().flat_map(|side| &side.pins).map(|pin| pin.time).filter(|time| axis.holds(*time));
    axis.from = pins.fold(formed, Time::min).max(axis.from);
    while let Some(start) = ledgers().map(|ledger| ledger.outage_start(axis.from)).find(|start| *start < axis.from) {
        axis.from = start;
    }
    axis
}

/// Draws the arriving records at the end of each partition's row.
fn draw_records(picture: &mut Picture, model: &Model<'_>, bars: &Bars<'_>, width: f32) {
    if width <= 0.0 {
        return;
    }
    for (row, (place, &backlog)) in model.partitions.iter().zip(&model.backlogs).enumerate() {
        let inflow = Inflow {
            id: format!("{}:records:{}", bars.id, model.ledger.rows[row].partition),
            backlog,
            area: Area { x: bars.area.right() + 2.0, width: width - 2.0, ..bars.lane(row) },

            is_read: place.is_read,
            count: model.pile(row),
        };
        inflow.draw(picture, bars.now);
    }
}

/// Draws a simulation run's name, its description and any countdown. The headline can explain only one run, so a
/// compared run that is stuck says why in place of its description.
fn draw_title(picture: &mut Picture, side: &Side<'_>, line: Area, has_countdown: bool, is_compared: bool) {
    let size = if picture.size.is_narrow() { font_size::LARGE } else { font_size::TITLE };
    let name = Font::bold(size).left(line, &[&side.title.name]);
    let id = format!("run:{}", side.number);
    let mut rest = line.split_left(name.width(), 6.0).1;
    let (room, left) = rest.split_right(rest.width.min(330.0), gap::MEDIUM);
    if has_countdown && waits::draw(picture, side.model, room, &format!("{}:", side.number)) {
        rest = left;
    }
    let explains = is_compared || side.model.shows(COUNTS);
    let mut detail = Font::BODY.left(rest, &[if explains { side.title.detail.as_str() } else { "" }, ""]).dim();
    let mut label = tr!("{heading}. {detail}", heading = side.title.name, detail = side.title.detail);
    if is_compared && let Some(problem) = side.stuck_on() {
        let wordings = Vec::from_iter(problem.headline.iter().map(String::as_str).chain([""]));
        detail = Font::BODY_BOLD.left(rest, &wordings).tone(header::severity(problem.color).tone());
        label = tr!("{heading}. {detail}", heading = side.title.name, detail = as_sentence(&problem.headline[0]));
    }
    picture.add(Item::new(&id).with(name).with(detail).named(id, Tone::Ink).label(label));
}

fn draw_bars(picture: &mut Picture, input: &Input<'_>, side: &Side<'_>, bars: &Bars<'_>) {
    let axis = bars.axis;
    let rows = bars.area;
    let id = bars.id;
    let upright = |x: f32| [point(x, rows.y), point(x, rows.bottom())];

    // A click on the rows seeks to that time.
    let seek = Action::SeekAlong(axis.from.0, axis.to.0);
    picture.add(Item::new(format!("{id}:axis")).with(Part::rect(rows, 0.0)).on_click(seek));

    // Draw the bars. Lesson text can refer to each as a bar or as a partition.
    let first = picture.items.len();
    bars.draw(picture, &format!("run:{}", side.number));
    for item in picture.items[first..].iter_mut().map(Rc::make_mut) {
        let partition =
            item.names.iter().find_map(|(name, _)| Some(format!("partition:{}", name.strip_prefix("bar:")?)));
        item.names.extend(partition.map(|name| (name, Tone::Ink)));
    }

    // Draw a guide below each past event, with gaps where it would cross a label.
    let parts = picture.items[first..].iter().flat_map(|item| &item.parts);
    let mut labels: Vec<Area> = parts.filter(|part| matches!(part.shape, Shape::Text(_))).map(Part::bounds).collect();
    labels.order_by(|one, other| one.y.total_cmp(&other.y));
    let past = side.pins.iter().filter(|pin| (axis.from..=input.now).contains(&pin.time)).take(ruler::PINS_MAX);
    for (index, pin) in past.enumerate() {
        picture.add(Item::new(format!("{id}:guide:{index}")).with_all(guide(axis.x(pin.time), rows, &labels)));
    }

    // The playhead is hidden when it reaches the end of an axis that includes the future.
    let playhead = Item::new(format!("{id}:playhead")).with(Part::line(upright(axis.x(input.now)), Tone::Ink, 2.0));
    picture.add(playhead.opacity(if input.now < axis.to || !input.subject.shows(FUTURE) { 1.0 } else { 0.0 }));
    callout::draw(picture, bars, labels);
}

/// Draws a vertical dotted line across the rows, with gaps at the `labels`, which must be sorted from top to bottom.
fn guide(x: f32, rows: Area, labels: &[Area]) -> Vec<Part> {
    let struck = || labels.iter().filter(|label| (label.x - 1.0..label.right()).contains(&x));
    let tops = [rows.y].into_iter().chain(struck().map(|label| label.bottom()));
    let pieces = tops.zip(struck().map(|label| label.y).chain([rows.bottom()])).filter(|(top, end)| top < end);
    pieces.map(|(top, end)| Part::line([point(x, top), point(x, end)], Tone::Dim, 1.5).dash(Dash::Dotted)).collect()
}

/// Lists the totals, and the problem of each run that is stuck.
fn summary(input: &Input<'_>, group: &str, sides: &[Side<'_>]) -> String {
    let total = |side: &Side<'_>| totals::named(&side.title.name, &side.total.unowned.phrases()[0]);
    let totals = Vec::from_iter(sides.iter().map(total)).join(tr!(", " as "between details"));
    let time = messages::duration(input.now.0);
    let mut summary = tr!("Time without an owner in group {group} up to {time}: {totals}.");
    for side in sides {
        if let Some(problem) = side.stuck_on() {
            let problem = tr!("{label}: {value}", label = side.title.name, value = as_sentence(&problem.headline[0]));
            summary = sentences(&summary, &problem);
        }
    }
    summary
}
