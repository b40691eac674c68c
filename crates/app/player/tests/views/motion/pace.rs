//! The rules for how long things take, and for what stays at full strength meanwhile.

use picture::{Item, TRAVEL_MILLIS};

use super::film::{FRAME_MS, Film};
use super::rules::Finding;
use super::trips::Trip;

/// The start and the end of a trip are too slow and too faint to be found in its frames.
const UNSEEN_MS: u64 = 80;
/// A press hurries what is on its way, and then blends into the new run. This many frames are left to that.
const PRESS_FRAMES: usize = 50;
/// A shorter way is only a shift.
const WAY_MIN: f32 = 40.0;
/// The longest time for which a picture that plays may stand still. A confirmation stays for most of this.
const STANDSTILL_MAX_MS: u64 = 1_500;

/// Whether a trip delivers a record, a copy of one or a marker.
pub fn is_record(trip: &Trip<'_>) -> bool {
    ["record:", "copy:", "marker:"].iter().any(|kind| trip.id().starts_with(kind)) && trip.is_delivery()
}

/// Whether a trip takes a record, a marker or a partition's tag somewhere, and no press has disturbed it.
fn is_whole(trip: &Trip<'_>, film: &Film) -> bool {
    let kind = trip.id().split(':').next().unwrap_or_default();
    let is_tag = ["tile", "partition", "leader"].contains(&kind) && trip.changes_parent();
    let is_disturbed = |press: &usize| *press <= trip.frames().end && trip.start < press + PRESS_FRAMES;
    (is_tag || is_record(trip))
        && trip.distance_left(trip.start) > WAY_MIN
        && trip.frames().end < film.frames.len()
        && !film.presses.iter().any(is_disturbed)
}

pub fn whole<'a, 'b>(trips: &'b [Trip<'a>], film: &'b Film) -> impl Iterator<Item = &'b Trip<'a>> {
    trips.iter().filter(|trip| is_whole(trip, film))
}

pub fn hasty(trip: &Trip<'_>) -> Finding {
    let millis = trip.steps.len() as u64 * FRAME_MS;
    (millis + UNSEEN_MS < u64::from(TRAVEL_MILLIS)).then(|| (trip.start, format!("{} takes {millis} ms", trip.id())))
}

/// Halfway, a thing has the size that it will have in its place, or that it had in its old one.
pub fn shrunken(trip: &Trip<'_>) -> Finding {
    let width = |item: &Item| item.body().map(|body| body.width);
    let halfway = width(trip.steps[trip.steps.len() / 2])?;
    let full = if trip.is_delivery() { width(trip.last())? } else { width(trip.last())?.min(width(trip.steps[0])?) };
    (halfway < full * 0.9).then(|| (trip.start, format!("{} is {halfway:.0} px wide, not {full:.0}", trip.id())))
}

/// Halfway, neither a thing nor the place that it goes to is dimmed.
pub fn dimmed(trip: &Trip<'_>, film: &Film) -> Finding {
    let middle = trip.steps.len() / 2;
    let frame = trip.start + middle;
    let parent = trip.last().parent.as_ref().and_then(|id| film.frames[frame].item(id));
    let faint =
        [Some(trip.steps[middle]), parent].into_iter().flatten().find(|it| it.opacity < 0.9 && !it.is_moving)?;
    Some((frame, format!("{} has the opacity {}", faint.id, faint.opacity)))
}

/// What the picture does not show takes no time. Only the playground lets quiet periods pass.
pub fn standstill(film: &Film) -> Finding {
    let mut since = 0;
    for index in 1..film.frames.len() {
        let is_same = film.frames[index].items == film.frames[index - 1].items;
        if !is_same || !film.is_skipping[index] {
            since = index;
        } else if (index - since) as u64 * FRAME_MS > STANDSTILL_MAX_MS {
            return Some((since, "nothing changes".to_owned()));
        }
    }
    None
}
