//! The `timeline` view: what did that rebalance cost? One to three runs as ownership bars on one axis, with totals.
//!
//! Runs and changes of membership are numbered from 1.
//!
//! Names: `run:N`, `total:N` (that run's totals), `unowned` (all totals), `change:N`, `consumer:NAME` and
//! `bar:TOPIC-N`.
//!
//! Facts: `group`, `partitions`, `runN.title`, and `runN.total`, `runN.stopped` and `runN.moved` for the whole axis.
//! `runN.changeM.total`, `.stopped` and `.moved` count from one change to the next. `least` and `most` are the titles
//! of the runs with the lowest and the highest total, and `changeM.least` and `changeM.most` the same for one change.
//! `moved` counts changes of owner, so it can exceed the number of partitions.

mod callout;
mod ruler;
mod side;
mod totals;

use picture::{Action, Area, Dash, Face, Item, Part, Picture, Tone, font, point, text};
use viewkit::{Definition, Input};

use crate::ownership::{self, Axis, Bars, Kind, Pace, Roster};
use side::Side;

const PACE: Pace = Pace { handover: 120, other: 40, is_key: is_pinned };

pub const LAYERS: &[&str] = &[];

pub const DEFINITION: Definition =
    Definition { keeps: ownership::keeps, beats: |trace| ownership::beats(trace, PACE), has_clock: true, draw };

/// The height of the pins and ticks above the runs.
const RULER: f32 = 32.0;

/// Whether it gets a pin on the axis.
fn is_pinned(kind: Kind) -> bool {
    !matches!(kind, Kind::GivesUp | Kind::Loses | Kind::Gets | Kind::Other)
}

/// Where the parts of the picture go.
struct Layout {
    /// The line for the switch between groups.
    switch: Area,
    ruler: Area,
    /// The title's line and the rows of each run.
    runs: Vec<(Area, Area)>,
    /// The panel of totals. Without one, totals are in the titles' lines and explained in `footer`.
    panel: Option<Area>,
    footer: Area,
}

impl Layout {
    fn new(input: &Input<'_>, sides: &[Side], has_switch: bool) -> Layout {
        let (size, count) = (input.size, sides.len());
        let all =
            size.area().inset(if size.width < 700.0 { 12.0 } else { 16.0 }, if size.is_narrow() { 4.0 } else { 10.0 });
        let (switch, all) = all.split_top(if has_switch { 28.0 } else { 0.0 }, if has_switch { 4.0 } else { 0.0 });
        let rows = sides.iter().map(|side| side.ledger.rows.len()).max().unwrap_or(0) as f32;
        let tallest = RULER + 24.0 + count as f32 * (36.0 + rows * (size.height / 11.0).max(44.0)).max(150.0);
        let all = all.inset(0.0, (all.height - tallest).max(0.0) / 2.0);
        let has_panel = !size.is_narrow() && (all.height - RULER) / count as f32 >= totals::BLOCK_MIN;
        let (panel, rest) =
            if has_panel { all.split_right((size.width * 0.275).clamp(196.0, 340.0), 16.0) } else { (all, all) };
        let (footer, rest) = rest.split_bottom(if has_panel { 4.0 } else { 19.0 }, 0.0);
        let (ruler, rest) = rest.split_top(if size.is_narrow() { RULER - 4.0 } else { RULER }, 0.0);
        let gutter = sides.iter().map(|side| Bars::gutter(&side.ledger)).fold(0.0, f32::max);
        let title = if rest.height / count as f32 >= 135.0 { 34.0 } else { 24.0 };
        let run = |index: usize| {
            let (line, rows) = rest.row(index, count, 0.0).split_top(title, 0.0);
            (line.split_bottom(24.0, 0.0).0, rows.split_left(gutter, 0.0).1)
        };
        let ruler = ruler.split_left(gutter, 0.0).1;
        Layout { switch, ruler, runs: (0..count).map(run).collect(), panel: has_panel.then_some(panel), footer }
    }
}

fn draw(input: &Input<'_>) -> Picture {
    let Some(group) = input.runs.iter().find_map(|run| ownership::group_of(run.scenario, run.last, input.subject))
    else {
        return ownership::no_group(input);
    };
    let roster = Roster::new(group, input.runs.iter().map(|run| (run.scenario, run.last)), input.subject);
    let axis = Axis::new(input, group);
    let sides = Side::all(input, &roster, axis);
    let switch = |room: Area| ownership::group_switch(input, group, room);
    let layout = Layout::new(input, &sides, switch(input.size.area()).is_some());
    let axis = axis.over(layout.ruler);
    let mut picture = Picture::new(input.size);
    if let Some(control) = switch(layout.switch.split_right(layout.switch.width * 0.6, 0.0).0) {
        let name = text(layout.switch.at(0.0, 0.5), format!("Group {group}")).bold();
        picture.add(Item::new("group").with(name.fit(layout.switch.width - control.area.width - 8.0)));
        picture.controls.push(control);
    }
    ruler::draw(&mut picture, input, &roster, &sides, axis, layout.ruler);
    for (side, &(mut line, rows)) in sides.iter().zip(&layout.runs) {
        let inline = layout.panel.is_none().then(|| totals::inline(input, &roster, &sides, side, line));
        line.width -= inline.as_ref().map_or(0.0, |totals| totals.bounds().width + 6.0);
        picture.add(title(input, side, line));
        inline.into_iter().for_each(|totals| picture.add(totals));
        let (id, ledger, now) = (format!("bars{}", side.number), &side.ledger, input.now);
        let bars = Bars { id: &id, ledger, roster: &roster, axis, area: rows, now, shows_future: false, avoids: None };
        draw_bars(&mut picture, input, side, bars);
    }
    match layout.panel {
        Some(panel) => totals::panel(&mut picture, input, &roster, &sides, panel),
        None => picture.add(totals::key(&sides, layout.footer)),
    }
    ownership::explain(
        &mut picture,
        &roster,
        &side::owners(&sides, axis, if input.shows_future { axis.to } else { input.now }),
    );
    describe(&mut picture, input, group, &sides);
    picture
}

fn title(input: &Input<'_>, side: &Side, line: Area) -> Item {
    let size = if input.size.is_narrow() { 14.0 } else { 16.0 };
    let name = text(line.at(0.0, 0.5), &side.title.name).size(size).bold().fit(line.width);
    let details = [side.title.detail.as_str(), ""];
    let detail = font::first_that_fits(&details, 13.0, Face::Sans, line.width - name.width() - 6.0);
    let detail = text(name.at.offset((name.width() + 6.0).min(line.width), 0.5), detail).dim();
    let id = format!("run:{}", side.number);
    let label = format!("{}. {}", side.title.name, side.title.detail);
    Item::new(&id).with(name).with(detail).named(id, Tone::Ink).label(label)
}

fn draw_bars(picture: &mut Picture, input: &Input<'_>, side: &Side, bars: Bars<'_>) {
    let (axis, rows, id) = (bars.axis, bars.area, bars.id);
    let upright = |x: f32| [point(x, rows.y), point(x, rows.bottom())];
    picture.add(
        Item::new(format!("{id}:axis")).with(Part::rect(rows, 0.0)).on_click(Action::SeekAlong(axis.from.0, axis.to.0)),
    );
    let callout = callout::all_stop(&bars);
    let bars = Bars { avoids: callout.as_ref().map(Item::bounds), ..bars };
    bars.draw(picture, &format!("run:{}", side.number));
    let past = side.pins.iter().filter(|pin| pin.time <= input.now).take(ruler::PINS_MAX);
    let guides = past.map(|pin| Part::line(upright(axis.x(pin.time)), Tone::Dim, 1.5).dash(Dash::Dotted));
    picture.add(Item::new(format!("{id}:guides")).with(Part::rect(rows, 0.0)).with_all(guides));
    let playhead = Item::new(format!("{id}:playhead")).with(Part::line(upright(axis.x(input.now)), Tone::Ink, 2.0));
    picture.add(playhead.opacity(if input.now < axis.to { 1.0 } else { 0.0 }));
    callout.into_iter().for_each(|callout| picture.add(callout));
}

fn describe(picture: &mut Picture, input: &Input<'_>, group: &str, sides: &[Side]) {
    let partitions = sides[0].ledger.count();
    picture.fact("group", group);
    picture.fact("partitions", partitions);
    let changes = sides.iter().map(|side| side.periods.len()).min().unwrap_or(0);
    for period in [None].into_iter().chain((0..changes).map(Some)) {
        let prefix = period.map(|index| format!("change{}.", index + 1)).unwrap_or_default();
        let cost = |side: &Side| period.map_or(side.total, |index| side.periods[index].cost);
        for side in sides {
            let run = format!("run{}.{prefix}", side.number);
            picture.fact(format!("{run}total"), units::duration(cost(side).unowned));
            picture.fact(format!("{run}stopped"), cost(side).stopped);
            picture.fact(format!("{run}moved"), cost(side).moved);
        }
        let unowned = |side: &&Side| cost(side).unowned;
        for (name, side) in [("least", sides.iter().min_by_key(unowned)), ("most", sides.iter().max_by_key(unowned))] {
            picture.fact(format!("{prefix}{name}"), side.map_or("", |side| &side.title.name));
        }
    }
    sides.iter().for_each(|side| picture.fact(format!("run{}.title", side.number), &side.title.name));
    let total = |side: &Side| format!("{} {}", side.title.name, units::duration(side.total.unowned));
    picture.summary = format!(
        "Time without an owner in group {group} up to {}, added up over {}: {}.",
        units::duration(input.now.0),
        units::count(partitions, "partition"),
        sides.iter().map(total).collect::<Vec<_>>().join(", "),
    );
}
