//! The axis above the runs: its ticks, and a pin for each thing that happens to a member.

use engine::sorting::Order;
use engine::{Command, Event, EventKind};
use picture::{Area, Item, Part, Picture, Tone, marks, point};
use viewkit::Input;

use super::side::{self, Side};
use crate::ownership::{Axis, Change, Kind, Roster};

/// Pins of one run that are drawn, if there is room.
pub const PINS_MAX: usize = 24;
/// Members that captions can name without a pin of their own.
const NAMED_MAX: usize = 24;
/// Changes that are closer than this many microseconds count as simultaneous.
const MOMENT: u64 = 100_000;
/// A figure gives one pin to a member that closes and starts again within this many microseconds.
const RESTART: u64 = 2_000_000;

pub fn draw(picture: &mut Picture, input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], axis: Axis, area: Area) {
    let (labels, foot) = area.split_top(22.0, 0.0);
    let mut pins = pins(input, roster, sides, axis, labels, foot.bottom());
    add_causes(&mut pins, input, sides, axis, (labels, foot.bottom()));
    let ticks = axis.ticks(labels.center().y + 3.0);
    let mark = |x: f32| Part::line([point(x, foot.bottom() - 4.0), point(x, foot.bottom())], Tone::Wire, 1.0);
    let marks: Vec<Part> = ticks.iter().map(|(time, _)| mark(axis.x(*time))).collect();
    let is_clear = |bounds: Area| pins.iter().all(|pin| !pin.bounds().inset(-3.0, 0.0).overlaps(bounds));
    let labels = ticks.into_iter().map(|(_, label)| label).filter(|label| is_clear(label.bounds()));
    let base = Part::line([foot.at(0.0, 1.0), foot.at(1.0, 1.0)], Tone::Line, 1.0);
    let mut ruler = Item::new("ruler").with(base).with_all(marks).with_all(labels);
    for (from, to) in axis.widened() {
        let tooth = |index: u8| {
            let x = axis.x(from) + (axis.x(to) - axis.x(from)) * f32::from(index) / 12.0;
            point(x, foot.bottom() - 5.0 * f32::from(index % 2))
        };
        ruler = ruler.with(Part::line(Vec::from_iter((0..=12).map(tooth)), Tone::Dim, 1.0));
    }
    // What has no pin yet has its place on the axis.
    let changes = (1..=sides[0].periods.len())
        .map(|number| (format!("change:{number}"), tone(roster, &sides[0].periods[number - 1].change)));
    let members = side::owners(sides, axis, axis.to).into_iter().take(NAMED_MAX);
    ruler.names.extend(changes.chain(members.map(|member| (roster.id(member), roster.tone(member)))));
    ruler.names.retain(|(name, _)| pins.iter().all(|pin| pin.tone_as(name).is_none()));
    picture.add(ruler);
    pins.into_iter().for_each(|pin| picture.add(pin));
}

/// The color of the member that a change is about.
pub fn tone(roster: &Roster<'_>, change: &Change) -> Tone {
    if let [member] = change.members[..] { roster.tone(member) } else { Tone::Ink }
}

/// Such as " or crashes", if the same members do something else at that moment of another run. The runs share the pin.
fn alternative(change: &Change, sides: &[Side<'_>]) -> String {
    let coincides = |other: &&Change| other.members == change.members && other.time.0.abs_diff(change.time.0) < MOMENT;
    let differing = sides.iter().filter(|side| side.pins.iter().filter(coincides).all(|pin| pin.kind != change.kind));
    let other = differing.flat_map(|side| &side.pins).find(coincides);
    other.map(|other| format!(" or {}", other.kind.verb(other.members.len() > 1))).unwrap_or_default()
}

/// The broker whose process ends in this event, and the verb for that.
pub fn broker_stop(event: &Event) -> Option<(u32, &'static str)> {
    let EventKind::BrokerStopped { broker, is_clean } = event.kind else { return None };
    Some((broker, if is_clean { "stops" } else { "crashes" }))
}

/// A pin for each time that one of the group's topics has grown or a figure's broker has stopped, where there is room.
fn add_causes(pins: &mut Vec<Item>, input: &Input<'_>, sides: &[Side<'_>], axis: Axis, (line, foot): (Area, f32)) {
    for event in input.runs.iter().flat_map(|run| run.past).filter(|event| axis.holds(event.moment.time)) {
        let words = match (&event.kind, broker_stop(event)) {
            (EventKind::PartitionsCreated { topic, after, .. }, _) if sides[0].ledger.find(topic, 0).is_some() => {
                format!("{topic} grows to {after}")
            }
            (_, Some((broker, verb))) if input.subject.is_figure() => format!("Broker {broker} {verb}"),
            _ => continue,
        };
        let x = axis.x(event.moment.time);
        let width = marks::pill_width(&words, 12.0).min(line.width);
        let area = Area::around(point(axis.keep_inside(x, width), line.center().y), width, line.height);
        if pins.iter().all(|pin| !pin.bounds().overlaps(area)) {
            let pin = Item::new(format!("pin:{}:{words}", event.moment.time.0));
            let stem = Part::line([point(x, area.bottom()), point(x, foot)], Tone::Ink, 1.5);
            pins.push(pin.with_all(marks::pill(area, &words, 12.0, Tone::Ink, true)).with(stem).label(words));
        }
    }
}

/// Whether every run of a figure starts a member again right after it has closed.
fn restarts(input: &Input<'_>, roster: &Roster<'_>, change: &Change) -> bool {
    let ([member], Kind::Leaves | Kind::ShutsDown) = (&change.members[..], change.kind) else { return false };
    input.subject.is_figure()
        && input.runs.iter().all(|run| {
            let mut soon = run.scenario.script.iter().filter(|it| it.at.0.wrapping_sub(change.time.0) < RESTART);
            soon.any(|it| matches!(&it.command, Command::Consumer(spec) if spec.name == roster.names[*member]))
        })
}

/// Changes of membership come first. What happens alike in several runs gets one pin, at the first run's time.
fn pins(input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], axis: Axis, line: Area, foot: f32) -> Vec<Item> {
    let mut changes: Vec<&Change> = sides.iter().flat_map(|side| side.pins.iter().take(PINS_MAX)).collect();
    changes.retain(|change| input.shows_future || change.time <= input.now);
    let closings: Vec<&Change> = changes.iter().copied().filter(|change| restarts(input, roster, change)).collect();
    changes.retain(|change| {
        let precedes = |it: &&Change| it.members == change.members && change.time.0.wrapping_sub(it.time.0) < RESTART;
        change.kind != Kind::Joins || !closings.iter().any(precedes)
    });
    changes.order_by_key(|change| (axis.opens_with(change.time), !change.kind.is_change()));
    let mut pins: Vec<Item> = Vec::new();
    for &change in &changes {
        let alternative = alternative(change, sides);
        let sentence = match restarts(input, roster, change) {
            true => format!("{} restarts", roster.list(&change.members)),
            false => change.sentence(roster),
        };
        let (sentence, x, tone) = (sentence + &alternative, axis.x(change.time), tone(roster, change));
        let timed = format!("{} · {sentence}", units::duration(change.time.0));
        let is_timed = sides.len() == 1 && line.width > 220.0 * changes.len() as f32;
        let brief = change.brief(roster) + &alternative;
        let fits = |wording: &&String| marks::pill_width(wording, 12.0) <= line.width / 2.0;
        let wording = [&timed, &sentence].into_iter().skip(usize::from(!is_timed)).find(fits).unwrap_or(&brief);
        let width = marks::pill_width(wording, 12.0).min(line.width / 2.0);
        // A pin slides sideways over its stem to make room for a neighbor.
        let is_close =
            |other: &&Change| other.kind != change.kind && (0.0..width * 1.5).contains(&(axis.x(other.time) - x));
        let leanings = if changes.iter().any(is_close) { [-1.0, 0.0, 1.0] } else { [0.0, 1.0, -1.0] };
        let centers = leanings.map(|side| axis.keep_inside(x + side * (width / 2.0 - 10.0), width));
        let areas = centers.map(|center| Area::around(point(center, line.center().y), width, line.height));
        let is_clear = |area: &Area| pins.iter().all(|pin| !pin.bounds().inset(-2.0, 0.0).overlaps(*area));
        let is_repeat =
            pins.iter().any(|pin| pin.id.ends_with(&format!(":{sentence}")) && (pin.position().x - x).abs() < width);
        let Some(area) = areas.into_iter().find(is_clear).filter(|_| !is_repeat) else { continue };
        let is_past = change.time <= input.now;
        let stem = Part::line([point(x, area.bottom() - 1.0), point(x, foot)], tone, 1.5);
        let mut pin = Item::new(format!("pin:{}:{sentence}", change.time.0));
        pin = pin.with_all(marks::pill(area, wording, 12.0, tone, is_past)).with(stem).label(timed.clone());
        let is_same = |other: &Change| other.time == change.time && other.kind == change.kind;
        let number = sides[0].periods.iter().position(|period| is_same(&period.change));
        pin.names.extend(number.map(|index| (format!("change:{}", index + 1), tone)));
        pin.names.extend(change.members.iter().take(NAMED_MAX).map(|&member| (roster.id(member), roster.tone(member))));
        pins.push(pin);
    }
    pins
}
