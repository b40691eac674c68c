//! Draws the time axis, with ticks and a label (pin) for each event that affects a member.

use engine::{Command, Event, EventKind};
use messages::{Language, tr, trn};
use ordering::Order;
use picture::{Area, Item, Part, Picture, Tone, point};
use viewkit::Input;
use viewkit::labels::Space;

use super::side::{self, Side};
use crate::ownership::pins::{self, Pin};
use crate::ownership::{Axis, Change, Kind, Roster, broker_stop};

/// The maximum number of event labels drawn for one simulation run.
pub const PINS_MAX: usize = 24;
/// The maximum number of members that lesson text can refer to through the axis or through one event label.
const NAMED_MAX: usize = 24;
/// Changes that are closer than this many microseconds count as simultaneous.
const MOMENT: u64 = 100_000;
/// If a consumer closes and starts again within this many microseconds, the two events are shown as one restart.
const RESTART: u64 = 2_000_000;

pub fn draw(picture: &mut Picture, input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], axis: Axis, area: Area) {
    let (labels, foot) = area.split_top(22.0, 0.0);
    let mut wanted = member_pins(input, roster, sides, axis, area.width);
    let past = input.runs.iter().flat_map(|run| run.past).filter(|event| axis.holds(event.moment.time));
    wanted.extend(past.filter_map(|event| cause_pin(input, &sides[0], event)));
    let pins = pins::place(&wanted, axis, labels, foot.bottom());
    let ticks = axis.ticks(labels.center().y + 3.0);
    let mark = |x: f32| Part::line([point(x, foot.bottom() - 4.0), point(x, foot.bottom())], Tone::Wire, 1.0);
    let marks: Vec<Part> = ticks.iter().map(|(time, _)| mark(axis.x(*time))).collect();
    let space = Space::between(picture.size.area(), &pins);
    let labels = ticks.into_iter().map(|(_, label)| label).filter(|label| space.is_free(label.bounds()));
    let base = Part::line([foot.at(0.0, 1.0), foot.at(1.0, 1.0)], Tone::Line, 1.0);
    let mut ruler = Item::new("ruler").with(base).with_all(marks).with_all(labels);
    // If lesson text refers to a member or change that has no label yet, highlight the axis instead.
    let changes =
        (1..).zip(&sides[0].periods).map(|(number, it)| (format!("change:{number}"), roster.tone_of(&it.change)));
    let members = side::owners(sides, axis, axis.to).into_iter().take(NAMED_MAX);
    ruler.names.extend(changes.chain(members.map(|member| (roster.id(member), roster.tone(member)))));
    ruler.names.retain(|(name, _)| pins.iter().all(|pin| pin.tone_as(name).is_none()));
    picture.add(ruler);
    pins.into_iter().for_each(|pin| picture.add(pin));
}

/// Adds what happens instead in another compared run, so that "A leaves" becomes "A leaves or crashes".
fn with_alternative(first: String, roster: &Roster<'_>, change: &Change, sides: &[Side<'_>]) -> String {
    let coincides = |other: &&Change| other.members == change.members && other.time.0.abs_diff(change.time.0) < MOMENT;
    let differing = sides.iter().filter(|side| side.pins.iter().filter(coincides).all(|pin| pin.kind != change.kind));
    let Some(other) = differing.flat_map(|side| &side.pins).find(coincides) else { return first };

    // English leaves out the repeated subject, which not every language can do.
    let is_english = Language::current().is_english();
    let second = if is_english { other.kind.sentence("", other.members.len()) } else { other.sentence(roster) };
    tr!("{first} or {second}", second = second.trim_start())
}

/// Returns an axis label for added partitions or a stopped broker. Troubleshooting exercises hide broker stops.
fn cause_pin(input: &Input<'_>, side: &Side<'_>, event: &Event) -> Option<Pin> {
    let words = || match (&event.kind, broker_stop(event)) {
        (EventKind::PartitionsCreated { topic, after, .. }, _) if side.model.ledger.find(topic, 0).is_some() => {
            Some(tr!("{topic} grows to {count}", count = after))
        }
        (_, Some((broker, is_clean))) if input.subject.symptom.is_none() => {
            Some(if is_clean { tr!("Broker {broker} stops") } else { tr!("Broker {broker} crashes") })
        }
        _ => None,
    };
    Some(Pin {
        id: Language::ENGLISH.within(words)?,
        time: event.moment.time,
        wordings: vec![words()?],
        tone: Tone::Ink,
        is_solid: true,
        names: Vec::new(),
    })
}

/// Whether this membership change closes a member that restarts immediately in every simulation run.
pub fn restarts(sides: &[Side<'_>], change: &Change) -> bool {
    let ([member], Kind::Leaves | Kind::ShutsDown) = (&change.members[..], change.kind) else { return false };
    sides.iter().all(|Side { model, .. }| {
        let mut soon =
            model.input.run().scenario.script.iter().filter(|it| it.at.0.wrapping_sub(change.time.0) < RESTART);
        soon.any(|it| matches!(&it.command, Command::Consumer(spec) if spec.name == model.roster.names[*member]))
    })
}

fn is_followed_by(earlier: &Change, later: &Change) -> bool {
    earlier.members == later.members && later.time.0.wrapping_sub(earlier.time.0) < RESTART
}

/// Returns a label such as "B waits for A" if members keep waiting for one that had stopped polling or was frozen.
fn waiting(roster: &Roster<'_>, sides: &[Side<'_>], change: &Change) -> Option<String> {
    if change.kind != Kind::KeepsWaiting {
        return None;
    }
    let side = sides.iter().find(|side| side.pins.iter().any(|pin| std::ptr::eq(pin, change)))?;
    let is_absent = |member: &usize| {
        let latest = side.pins.iter().rfind(|pin| pin.time <= change.time && pin.members.contains(member));
        latest.is_some_and(|pin| matches!(pin.kind, Kind::StopsPolling | Kind::Freezes))
    };
    let blockers = Vec::from_iter((0..roster.names.len()).filter(is_absent));
    if blockers.is_empty() {
        return None;
    }
    let consumers = roster.list(&change.members);
    let blockers = roster.list(&blockers);
    Some(trn!(count = change.members.len(), "{consumers} waits for {blockers}", "{consumers} wait for {blockers}"))
}

/// Returns the axis labels for events that affect members. Membership changes come first, so they have priority.
fn member_pins(input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], axis: Axis, width: f32) -> Vec<Pin> {
    let is_shown = |change: &&Change| axis.holds(change.time) && (input.shows_future || change.time <= input.now);
    let mut changes = Vec::from_iter(sides.iter().flat_map(|side| side.pins.iter().filter(is_shown).take(PINS_MAX)));

    // A restart has one label, so drop the join that follows it.
    let closings: Vec<&Change> = changes.iter().copied().filter(|change| restarts(sides, change)).collect();
    changes.retain(|change| change.kind != Kind::Joins || !closings.iter().any(|it| is_followed_by(it, change)));
    // A member that keeps waiting has never left, as far as its application can tell.
    let retries = Vec::from_iter(changes.iter().copied().filter(|change| change.kind == Kind::KeepsWaiting));
    changes.retain(|change| change.kind != Kind::Joins || !retries.iter().any(|retry| is_followed_by(retry, change)));

    changes.order_by_key(|change| (axis.opens_with(change.time), !change.kind.is_change()));

    // Labels include their time only if there is one run and plenty of room.
    let is_timed = sides.len() == 1 && width > 220.0 * changes.len() as f32;
    let pin = |change: &Change| {
        let tone = roster.tone_of(change);
        let words = || {
            let own = if restarts(sides, change) {
                tr!("{consumer} restarts", consumer = roster.list(&change.members))
            } else {
                waiting(roster, sides, change).unwrap_or_else(|| change.sentence(roster))
            };
            with_alternative(own, roster, change, sides)
        };
        let sentence = words();
        let brief = with_alternative(change.brief(roster), roster, change, sides);
        let timed = is_timed.then(|| format!("{} · {sentence}", messages::duration(change.time.0)));
        let wordings = timed.into_iter().chain([sentence, brief]).collect();

        // Lesson text can refer to a label by the number of its change or by its members.
        let number =
            sides[0].periods.iter().position(|it| (it.change.time, it.change.kind) == (change.time, change.kind));
        let mut names = Vec::from_iter(number.map(|index| (format!("change:{}", index + 1), tone)));
        names.extend(change.members.iter().take(NAMED_MAX).map(|&member| (roster.id(member), roster.tone(member))));
        names.extend(roster.departures(change));
        Pin {
            id: Language::ENGLISH.within(words),
            time: change.time,
            wordings,
            tone,
            is_solid: change.time <= input.now,
            names,
        }
    };
    changes.into_iter().map(pin).collect()
}
