//! The rules for frames in mid-animation.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::rc::Rc;

use picture::{Area, Item, Picture, Point, Shape};

use super::film::Film;
use super::pace;
use super::trips::{self, Trip};

/// An item this close to its destination has landed.
const LANDED: f32 = 6.0;
/// Fainter items are hardly seen.
const OPACITY_MIN: f32 = 0.2;
/// A card is at least this wide.
const CARD_WIDTH: f32 = 80.0;

pub struct Breach {
    pub rule: &'static str,
    frame: usize,
    detail: String,
}

impl fmt::Display for Breach {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}, in frame {}: {}", self.rule, self.frame, self.detail)
    }
}

/// The frame in which a rule is first broken, and how.
pub type Finding = Option<(usize, String)>;

/// Returns the first breach of each rule.
pub fn check(film: &Film) -> Vec<Breach> {
    let frames = &film.frames[..];
    let trips = trips::find(frames);
    let has_free_paths = film.view() == "overview";
    let findings = [
        ("An effect starts before its cause has landed", early_effect(&trips)),
        ("A record is delivered before its marker has landed", early_delivery(&trips, &film.committed_readers())),
        ("A button leaves its card", stray_button(frames)),
        ("A thing moves away from its destination", trips.iter().find_map(|trip| retreat(trip, film))),
        ("A partition rests off its way", detour(&trips).filter(|_| has_free_paths)),
        ("A thing rests on text", text_on_text(frames)),
        (
            "Text shows through a traveling thing",
            trips.iter().filter(|it| has_free_paths || pace::is_record(it)).find_map(|it| crossing(it, frames)),
        ),
        ("A trip is too short", pace::whole(&trips, film).find_map(pace::hasty)),
        ("A thing travels at less than its size", pace::whole(&trips, film).find_map(pace::shrunken)),
        ("The subject of a movement dims", pace::whole(&trips, film).find_map(|trip| pace::dimmed(trip, film))),
        ("The picture stands still", pace::standstill(film)),
        ("A card resizes abruptly", abrupt_resize(frames)),
    ];
    let breach = |(rule, finding): (_, Finding)| finding.map(|(frame, detail)| Breach { rule, frame, detail });
    findings.into_iter().filter_map(breach).collect()
}

/// Finds a thing that sets out while a delivery is on its way, if `is_cause` relates that delivery to its origin.
fn overtaken(trips: &[Trip<'_>], is_cause: impl Fn(&Trip<'_>, &Trip<'_>, Point) -> bool) -> Finding {
    trips.iter().filter(|effect| effect.is_entrance).find_map(|effect| {
        let origin = effect.steps[0].motion.from?;
        let mut pending = trips.iter().filter(|it| it.is_delivery() && it.distance_left(effect.start) > LANDED);
        let cause = pending.find(|cause| cause.id() != effect.id() && is_cause(cause, effect, origin))?;
        Some((effect.start, format!("{} does not wait for {}", effect.id(), cause.id())))
    })
}

/// Nothing sets out from a place that a thing of another kind has yet to reach.
fn early_effect(trips: &[Trip<'_>]) -> Finding {
    overtaken(trips, |cause, effect, origin| {
        let [cause_kind, effect_kind] = [cause.id(), effect.id()].map(|id| id.split(':').next());
        cause_kind != effect_kind && cause.destination().distance(origin) < LANDED
    })
}

/// A `read_committed` consumer receives nothing from a log while a marker is on its way to that log.
fn early_delivery(trips: &[Trip<'_>], consumers: &BTreeSet<String>) -> Finding {
    overtaken(trips, |cause, effect, origin| {
        let is_committed = effect.id().split(':').any(|part| consumers.contains(part));
        is_committed && cause.id().starts_with("marker:") && (cause.destination().y - origin.y).abs() < 2.0 * LANDED
    })
}

/// A button that is on its item's body at rest is there in every frame. Its id begins with that item's.
fn stray_button(frames: &[Rc<Picture>]) -> Finding {
    let mut on_cards = BTreeSet::new();
    let mut strays = Vec::new();
    for (index, frame) in frames.iter().enumerate() {
        for control in &frame.controls {
            let Some((owner, _)) = control.id.rsplit_once('/') else { continue };
            let card = frame.item(owner);
            let is_on_card = card.and_then(Item::body).is_some_and(|body| body.inset(-3.0, -3.0).holds(control.area));
            match (is_on_card, card.is_some_and(|card| !card.is_moving)) {
                (true, true) => drop(on_cards.insert(&control.id)),
                (false, false) => strays.push((index, control, card.and_then(Item::body))),
                _ => {}
            }
        }
    }
    let (index, control, card) = strays.into_iter().find(|(_, control, _)| on_cards.contains(&control.id))?;
    Some((index, format!("{} is at {:?}, and its card at {card:?}", control.id, control.area)))
}

/// A thing never turns back on its way. A route may lead around an obstacle, so only the direction counts.
///
/// After a keyframe, a thing has a new destination. A press may undo a change of the layout, but nothing that
/// is still being delivered turns back for it.
fn retreat(trip: &Trip<'_>, film: &Film) -> Finding {
    let mut heading: Option<Point> = None;
    let mut lost = 0.0;
    let mut step_before = 0.0;
    for (index, pair) in trip.steps.windows(2).enumerate() {
        let is_under_way = trip.is_delivery() && step_before > LANDED;
        let frame = trip.start + index + 1;
        if film.keyframes.contains(&(frame - 1)) || (film.presses.contains(&frame) && !is_under_way) {
            heading = None;
        }
        let [from, to] = [pair[0].position(), pair[1].position()];
        let length = from.distance(to);
        step_before = length;
        let direction = picture::point((to.x - from.x) / length, (to.y - from.y) / length);
        let is_back = heading.is_some_and(|heading| heading.x * direction.x + heading.y * direction.y < -0.99);
        // A thing that has hardly moved yet has no direction to give up.
        let has_set_out = lost > 0.0 || from.distance(trip.steps[0].position()) >= LANDED;
        if !is_back || !has_set_out {
            heading = Some(direction);
            lost = 0.0;
            continue;
        }
        lost += length;
        if lost > 2.0 * LANDED && pair[1].opacity > OPACITY_MIN {
            let way = trip.steps[index.saturating_sub(12)..index + 2]
                .iter()
                .map(|item| (item.position().x as i32, item.position().y as i32));
            return Some((trip.start + index, format!("{} turns back: {:?}", trip.id(), Vec::from_iter(way))));
        }
    }
    None
}

/// On its way from one consumer to another, a partition stops only between the two.
fn detour(trips: &[Trip<'_>]) -> Finding {
    let is_owned = |item: &Item| item.label.as_ref().is_none_or(|label| !label.contains("has no owner"));
    let mut revoked =
        trips.iter().filter(|it| it.id().starts_with("tile:") && is_owned(it.steps[0]) && !is_owned(it.last()));
    revoked.find_map(|first| {
        let mut later = trips.iter().filter(|it| it.id() == first.id() && it.start > first.start);
        let second = later.find(|it| is_owned(it.last()))?;
        let [from, stop, to] = [first.steps[0].position(), first.destination(), second.destination()].map(|at| at.y);
        let is_in_column = (from - to).abs() > 30.0;
        let is_between = from.min(to) - LANDED <= stop && stop <= from.max(to) + LANDED;
        (is_in_column && !is_between).then(|| (first.frames().end, format!("{} stops at y = {stop}", first.id())))
    })
}

/// The visible lines of an item, each with the area of its small letters.
fn lines(item: &Item) -> Vec<(String, Area)> {
    let visible = item.parts.iter().filter(|part| part.opacity * item.opacity > OPACITY_MIN);
    let texts = visible.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text) } else { None });
    let line = |text: &picture::Text| {
        let bounds = text.bounds();
        let center = bounds.center().offset(item.shift.x, item.shift.y);
        (text.content(), Area::around(center, bounds.width * 0.85, bounds.height * 0.5))
    };
    texts.map(line).filter(|(words, _)| !words.trim().is_empty()).collect()
}

/// Whether a thing that waits for its turn covers a whole line.
fn hides(item: &Item, line: Area) -> bool {
    item.floats && item.opacity > 0.99 && item.parts[0].fill.is_some() && item.body().is_some_and(|it| it.holds(line))
}

/// Two texts that stay where they are never overlap, not even while one of them fades.
fn text_on_text(frames: &[Rc<Picture>]) -> Finding {
    frames.windows(3).enumerate().find_map(|(index, window)| {
        let frame = &window[1];
        if !frame.items.iter().any(|item| item.is_moving) {
            return None;
        }
        let neighbors = [&window[0], &window[2]].map(|frame| trips::by_id(frame));
        let resting_lines = |item: &Item| {
            let mut own = lines(item);
            for other in neighbors.iter().filter_map(|items| items.get(item.id.as_str())).filter(|_| item.is_moving) {
                let others = lines(other);
                own.retain(|(words, area)| {
                    others.iter().all(|it| it.0 != *words) || others.iter().any(|it| it.1 == *area)
                });
            }
            own
        };
        let is_in_place = |item: &&Rc<Item>| {
            neighbors.iter().filter_map(|items| items.get(item.id.as_str())).all(|other| !trips::has_moved(other, item))
        };
        let resting = Vec::from_iter(frame.items.iter().filter(is_in_place).map(|item| (item, resting_lines(item))));
        resting.iter().filter(|(item, _)| item.is_moving).find_map(|(item, own)| {
            let others = resting.iter().filter(|(other, _)| other.id != item.id);
            let mut other_lines = others.flat_map(|(other, lines)| lines.iter().map(move |line| (other, line)));
            let collide = |other: &Item, theirs: Area| {
                own.iter().any(|(_, line)| line.overlaps(theirs) && !hides(other, *line) && !hides(item, theirs))
            };
            let (other, (words, _)) = other_lines.find(|(other, (_, area))| collide(other, *area))?;
            Some((index + 1, format!("{} on {words:?} of {}", item.id, other.id)))
        })
    })
}

/// Two texts never share a place, so a record, a marker or a partition hides the text that it passes over.
fn crossing(trip: &Trip<'_>, frames: &[Rc<Picture>]) -> Finding {
    let is_handover = trip.id().starts_with("tile:") && trip.steps[0].parts[0].fill != trip.last().parts[0].fill;
    if !trip.is_delivery() && !is_handover {
        return None;
    }
    let ends = [trip.last().motion.from.unwrap_or_default(), trip.steps[0].position(), trip.destination()];
    trip.frames().zip(&trip.steps).find_map(|(index, item)| {
        let area = item.body().unwrap_or(Area::around(item.position(), 9.0, 9.0));
        let is_opaque = item.floats && item.opacity > 0.99 && item.parts[0].fill.is_some();
        if is_opaque || item.opacity < 0.5 || ends.iter().any(|end| end.distance(item.position()) < 40.0) {
            return None;
        }
        let mut resting = frames[index].items.iter().filter(|other| !other.is_moving);
        resting.find_map(|other| {
            let (words, _) = lines(other).into_iter().find(|(_, line)| line.overlaps(area))?;
            Some((index, format!("{} on {words:?} of {}", item.id, other.id)))
        })
    })
}

/// A card never makes most of a change of size between two frames.
fn abrupt_resize(frames: &[Rc<Picture>]) -> Finding {
    let cards = Vec::from_iter(frames.iter().map(|frame| {
        let painted = frame.items.iter().filter(|item| item.parts.first().is_some_and(|body| body.fill.is_some()));
        let bodies =
            painted.filter(|item| item.opacity > 0.9).filter_map(|item| Some((item.id.as_str(), item.body()?)));
        BTreeMap::from_iter(bodies.filter(|(_, body)| body.width >= CARD_WIDTH && body.height >= 28.0))
    }));
    (2..frames.len().saturating_sub(1)).filter(|index| frames[*index].size == frames[index - 1].size).find_map(
        |index| {
            cards[index].keys().find_map(|id| {
                let change = |index: usize| {
                    let [before, after] = [cards[index - 1].get(id)?, cards[index].get(id)?];
                    Some((after.width - before.width).abs().max((after.height - before.height).abs()))
                };
                let jump = change(index)?;
                let is_abrupt = jump > 12.0 && jump > 4.0 * change(index - 1)?.max(change(index + 1)?);
                is_abrupt.then(|| (index, format!("{id} by {jump:.0} px")))
            })
        },
    )
}
