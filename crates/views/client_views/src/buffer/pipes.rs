//! The pipes into and out of the pool, their rates, and the dots that move through them at those rates.

use analysis::buffer::{Rate, State};
use picture::{
    Action, Area, Control, ControlKind, Icon, Item, Part, Picture, Point, Segment, Shade, Tone, point, text,
};
use viewkit::{Font, Press, font_size, gap};

use super::layout::{Layout, PIPE_Y};
use super::model::Model;

/// In a downward layout, the width that the pipes take at the left edge.
pub const GUTTER: f32 = 44.0;
/// In a wide layout, the width that the branches to the brokers take.
pub const BRANCH: f32 = 22.0;
const DOT_PITCH: f32 = 16.0;
/// What can be set: records per second, and microseconds that the brokers take for a batch.
const RATES: (u64, u64) = (1, 20_000);
const BATCH_TIMES: (u64, u64) = (1_000, 1_024_000);
/// The first step for brokers without a limit.
const FIRST_BATCH_TIME: u64 = 32_000;

struct Pipe {
    /// Its name, and its word.
    name: (&'static str, &'static str),
    tone: Tone,
    rate: Rate,
    /// Records that have passed it.
    total: u64,
    /// The sign on it while it holds records back.
    valve: Option<(Icon, Tone)>,
    /// What halves and doubles its setting, with their labels.
    actions: Option<[Option<Action>; 2]>,
    labels: [&'static str; 2],
    /// The label of the button that opens the producer's card.
    card_label: &'static str,
    /// The setting's name, its value and its unit.
    setting: (&'static str, String, &'static str),
}

/// Offers those of two actions that exist.
pub fn with_menu(item: Item, labels: [&str; 2], actions: Option<[Option<Action>; 2]>) -> Item {
    let entries = labels.into_iter().zip(actions.into_iter().flatten());
    entries.filter_map(|(label, action)| Some(Segment::new(label, action?))).fold(item, Item::offers)
}

fn inlet(model: &Model<'_>) -> Pipe {
    let latest = model.run.starts.last_workload(model.name, model.run.snapshot.moment);
    let latest = latest.filter(|_| model.changes_present("rate"));
    let workload = latest.as_ref().or(model.workload());

    // A workload has either a rate or an interval, which is converted to sends per second.
    let rate = workload.and_then(|it| it.rate.map(u64::from).or_else(|| Some((1_000_000 / it.every?.0.max(1)).max(1))));
    let interval = workload.filter(|it| it.rate.is_none()).and_then(|it| it.every);
    let shown = match interval {
        Some(every) if every.0 > 100_000 => units::decimal(1_000_000, every.0, 2),
        _ => units::grouped(rate.unwrap_or(0)),
    };

    Pipe {
        name: ("in", "In"),
        tone: Tone::Accent,
        rate: model.rates.0,
        total: model.level.entered(),
        valve: match model.state {
            State::Throttled(_) | State::Blocked(_) => Some((Icon::Pause, Tone::Warn)),
            State::Refusing => Some((Icon::Cross, model.tone())),
            _ => None,
        },
        actions: rate.and_then(|rate| model.scaling("rate", rate, RATES, "")),
        labels: ["Send half as fast", "Send twice as fast"],
        card_label: "Set the rate",
        setting: ("Send rate", shown, "sends/s"),
    }
}

fn outlet(model: &Model<'_>) -> Pipe {
    let latest = model.run.starts.batch_time(model.run.snapshot.moment).filter(|_| model.changes_present("batch_time"));
    let time = latest.or(model.run.scenario.cluster.batch_time).map_or(0, |time| time.0);

    // A first limit is easier to type as a rate than to reach in steps.
    let prefers_card = model.open_card().is_some() && time == 0;
    let scaled_time = if time == 0 { FIRST_BATCH_TIME / 2 } else { time };
    let actions = if prefers_card { None } else { model.scaling("batch_time", scaled_time, BATCH_TIMES, " us") };

    // The valve shows that no leader can be reached, or that the brokers have stopped acknowledging.
    let is_cut = !model.partitions.is_empty() && model.partitions.iter().all(|partition| !partition.is_reachable);
    let valve = is_cut.then_some((Icon::Cross, Tone::Bad)).or(model.is_stalled.then_some((Icon::Pause, Tone::Warn)));
    Pipe {
        name: ("out", "Out"),
        tone: valve.map_or(Tone::Good, |(_, tone)| tone),
        rate: model.rates.1,
        total: model.level.acknowledged,
        valve,
        actions: actions.map(|[less, more]| [if time > 0 { less } else { None }, more]),
        labels: ["Make the brokers twice as fast", "Make the brokers half as fast"],
        card_label: "Set a limit",
        setting: ("Broker time per batch", units::short_duration(time), "per batch"),
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let Some([before, mut after]) = layout.pipes else { return };
    after.width -= if layout.is_wide { BRANCH } else { 0.0 };
    for (pipe, area) in [(inlet(model), before), (outlet(model), after)] {
        let id = model.id(pipe.name.0);
        let is_inlet = pipe.name.0 == "in";

        // A pipe runs from left to right in a wide layout, and down the left edge otherwise.
        let (ends, body) = if layout.is_wide {
            let ends = [point(area.x, area.y + PIPE_Y), point(area.right(), area.y + PIPE_Y)];
            (ends, Area::new(area.x, area.y + PIPE_Y - 10.0, area.width, 20.0))
        } else {
            let x = area.x + GUTTER / 2.0;
            let bottom = if is_inlet { layout.tank.y } else { area.bottom() };
            ([point(x, area.y), point(x, bottom)], Area::new(x - 10.0, area.y, 20.0, bottom - area.y))
        };
        let label = format!("{}: {} records per second", pipe.name.1, pipe.rate.text());
        let item = Item::new(&id).with(Part::rect(body, 0.0).fill(pipe.tone.shade(Shade::Tint)));

        // The controls are placed first, and the words get the remaining room.
        let area = stepper(picture, &pipe, &id, area, layout.is_wide);
        if layout.is_wide {
            picture.controls.extend(card_button(model, &pipe, area));
        }
        let acknowledged = (!is_inlet).then(|| units::grouped(pipe.total));
        let words = if layout.is_wide { above(&pipe, area, acknowledged) } else { beside(&pipe, area, acknowledged) };
        let item = item.with_all(words).named(&id, pipe.tone).label(label);
        picture.add(with_menu(item, pipe.labels, pipe.actions.clone()));

        // The dots lie on the pipe, and the valve covers them.
        dots(picture, model, &pipe, ends);
        if let Some((icon, tone)) = pipe.valve {
            let at = ends[0].toward(ends[1], if is_inlet && layout.is_wide { 0.8 } else { 0.5 });
            let radius = if layout.is_wide { 15.0 } else { 10.0 };
            let disc = Item::new(format!("{id}:valve")).with(Part::circle(at, radius).fill(tone.shade(Shade::Text)));
            picture.add(disc.with(Part::icon(icon, at, radius, Tone::Panel)).floating());
        }
    }
}

/// Leads to the producer's card, where rates are typed. It takes the place of a missing stepper.
fn card_button(model: &Model<'_>, pipe: &Pipe, area: Area) -> Option<Control> {
    if pipe.actions.is_some() {
        return None;
    }
    let action = model.open_card()?;
    let id = format!("{}/card", model.id(pipe.name.0));
    let thread = model.id("thread");
    let button = Control::new(id, pipe.card_label, ControlKind::button(action));
    let place = Area::around(point(area.center().x, area.y + PIPE_Y + 34.0), button.natural_width(), 28.0);
    Some(button.named(Press::CLICK.on(&thread)).at(place))
}

/// Places the stepper of a pipe's setting, and returns the room that is left for the pipe's words.
fn stepper(picture: &mut Picture, pipe: &Pipe, id: &str, area: Area, is_wide: bool) -> Area {
    let (Some([less, more]), (name, value, unit)) = (pipe.actions.clone(), pipe.setting.clone()) else { return area };
    let control = Control::new(id, name, ControlKind::Stepper { value, less, more });
    let width = control.natural_width().max(122.0);
    let (place, mut rest) = if is_wide {
        (Area::around(point(area.center().x, area.y + PIPE_Y + 34.0), width, 28.0), area)
    } else {
        area.inset(0.0, 1.0).split_right(width, gap::SMALL)
    };
    picture.controls.push(control.at(place));
    let unit = if is_wide {
        text(place.at(0.5, 1.0).offset(0.0, 10.0), unit).middle()
    } else {
        text(rest.at(1.0, 0.5), unit).end()
    };
    let unit = unit.size(font_size::SMALL).dim();
    if is_wide || rest.width - unit.width() >= GUTTER + 84.0 {
        rest.width -= if is_wide { 0.0 } else { unit.width() + (rest.width - 320.0).clamp(4.0, 60.0) };
        picture.add(Item::new(format!("{id}:unit")).with(unit));
    }
    rest
}

fn above(pipe: &Pipe, area: Area, acknowledged: Option<String>) -> Vec<Part> {
    let line = |y: f32, words: &str| Font::SMALL.text(point(area.center().x, area.y + y), words).middle();
    let rate = line(PIPE_Y - 43.0, &pipe.rate.text()).size(20.0).bold().tone(pipe.tone).fit(area.width - 4.0);
    let mut lines = vec![line(PIPE_Y - 63.0, pipe.name.1).dim(), rate, line(PIPE_Y - 23.0, "records/s").dim()];
    if let Some(count) = acknowledged {
        lines.push(line(PIPE_Y + 88.0, &count).size(font_size::HEADING).bold().fit(area.width - 4.0));
        lines.push(line(PIPE_Y + 105.0, "acknowledged").dim());
    }
    lines.into_iter().map(Part::from).collect()
}

fn beside(pipe: &Pipe, area: Area, acknowledged: Option<String>) -> Vec<Part> {
    let room = area.split_left(GUTTER, 0.0).1;
    let lead = Font::SMALL.text(room.at(0.0, 0.5), format!("{} ", pipe.name.1)).dim();
    let rate = lead.then(pipe.rate.text()).size(font_size::LARGE).bold().tone(pipe.tone);
    let unit = Font::SMALL.choose(&[" records/s", "/s"], room.width - rate.width());
    let rate = rate.then(unit).size(font_size::SMALL).dim().fit(room.width);
    let total = acknowledged.map(|count| {
        let wordings = [format!("{count} acknowledged"), format!("{count} acked"), String::new()];
        Font::SMALL_BOLD.fit(room.at(1.0, 0.5), &wordings, room.width - rate.width() - 2.0).end()
    });
    [rate].into_iter().chain(total).map(Part::from).collect()
}

/// Each dot stands for a fixed number of records, so the dots move as fast as the records and stop when they do.
fn dots(picture: &mut Picture, model: &Model<'_>, pipe: &Pipe, [start, end]: [Point; 2]) {
    if pipe.rate.is_zero() {
        return;
    }
    let steps = model.history.windows(2).map(|pair| pair[1].1.entered().saturating_sub(pair[0].1.entered()));
    let progress = pipe.total as f64 / steps.max().unwrap_or(0).max(1) as f64;
    let count = ((start.distance(end) / DOT_PITCH) as u64).max(1);

    // Both ends are moved inward, so that the dots stay inside the pipe.
    let inset = 4.0 / start.distance(end);
    let entry = start.toward(end, inset);
    let exit = end.toward(start, inset);
    for place in 0..count {
        let at = entry.toward(exit, (place as f32 + progress.fract() as f32) / count as f32);
        let id = model.id(&format!("{}:dot:{}", pipe.name.0, progress as i64 - place as i64));
        picture.add(Item::new(id).with(Part::circle(at, 3.5).fill(pipe.tone)).enters_from(entry).exits_along([exit]));
    }
}
