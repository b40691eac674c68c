//! Records on their way into a lane, and the fence that a write with an old epoch bounces off.

use engine::event::Record;
use engine::snapshot::Fate;
use picture::{Area, Dash, Face, Icon, Item, ItemId, Part, Picture, Point, Text, Tone, font, marks, point, text};
use viewkit::{Cue, font_size};

use super::beats::IMPACT;
use super::chips::{self, first_fitting};
use super::lane::Track;
use super::partition::Rejection;

/// The thickness of the fence.
const FENCE: f32 = 9.0;
/// The length of a fence on top of a lane, at most.
const TOP_FENCE_MAX: f32 = 320.0;
/// Batches that are drawn on their way to one lane, at most.
const ARRIVING_MAX: usize = 2;

/// Draws what is arriving at a lane or was rejected by it. Returns whether that takes up the lane's header.
pub fn draw(picture: &mut Picture, track: &Track<'_>, origin: impl Fn(&str) -> Point) -> bool {
    let partition = track.partition;
    let has_fence = fence(picture, track);
    if let Some(rejection) = partition.rejection.filter(|_| partition.arriving.is_empty()) {
        rejected(picture, track, rejection, origin(&rejection.record.producer));
        return track.lane.side.is_none() || partition.marker_in_flight.is_none();
    }
    let mut room = if has_fence && track.lane.side.is_none() { above_fence(track) } else { track.aside };
    for write in partition.arriving.iter().take(if track.lane.side.is_some() { 1 } else { ARRIVING_MAX }) {
        let record = write.record;
        let offset = partition.offset_for(record);
        let width = marks::key_chip_width(chips::key_of(record), 12.0).clamp(36.0, 120.0);
        let area = match track.lane.side.filter(|_| offset.is_none()) {
            Some(side) => beside(track, side, side.width - beside(track, side, 0.0).width - 24.0),
            None if width > room.width => break,
            None => {
                let goal = offset.and_then(|offset| track.slots.get(offset)).map_or(f32::MAX, |slot| slot.center().x);
                let x = (goal - width / 2.0).min(room.right() - width).max(room.x);
                Area::new(x, room.y + 1.0, width, (room.height - 3.0).min(26.0))
            }
        };
        room = Area::new(area.right() + 4.0, room.y, room.right() - area.right() - 4.0, room.height);
        let item = travelling(track, record, offset, area);
        let source = origin(&record.producer);
        let item = match track.lane.side.filter(|_| offset.is_none()) {
            Some(side) if is_above(side, source) => item.enters_from(point(area.center().x, source.y)),
            Some(_) => item.enters_from(source).via([point(area.center().x, source.y)]),
            None => item.enters_from(source),
        };
        picture.add(item.label(format!("{} on its way to {}", chips::key_of(record), partition.name)));
    }
    !partition.arriving.is_empty() || (has_fence && partition.marker_in_flight.is_none())
}

/// A record outside the log. If it will be appended, it has the id of its slot.
fn travelling(track: &Track<'_>, record: &Record, offset: Option<u64>, area: Area) -> Item {
    let model = track.model;
    let id = offset.map_or_else(
        || format!("write:{}.{}", record.id.producer, record.id.number),
        |offset| track.partition.item_id("record", offset),
    );
    let is_transactional = model.producer(&record.producer).is_some_and(|producer| producer.transactional_id.is_some());
    let epoch = model.producer(&record.producer).and_then(|producer| producer.producer_epoch);
    let epoch = track
        .partition
        .rejection
        .map_or(epoch, |rejection| rejection.epoch)
        .filter(|_| area.height >= 52.0 && model.layers.epochs);
    let badge = epoch.map(|epoch| {
        let word = format!("Epoch {epoch}");
        let width = marks::pill_width(&word, 12.0);
        let pill = Area::new(area.right() - width - 8.0, area.y - 14.0, width, 19.0);
        marks::pill(pill, &word, 12.0, model.participants.tone(&record.producer), true)
    });
    Item::new(id)
        .with_all(chips::chip(model, area, record, is_transactional.then_some(Fate::Open)))
        .with_all(badge.into_iter().flatten())
        .named(ItemId::key(chips::key_of(record)), chips::tone_of(model, record))
        .inside(track.id())
        .floating()
}

/// The place of a record beside the lane, `distance` from the fence.
fn beside(track: &Track<'_>, side: Area, distance: f32) -> Area {
    let cells = track.lane.cells;
    Area::new(side.x + FENCE + distance, cells.y, (side.width * 0.56).min(170.0), cells.height)
}

/// Whether the card that a record comes from reaches over the room beside the lane.
fn is_above(side: Area, origin: Point) -> bool {
    origin.x > side.x - 200.0
}

fn above_fence(track: &Track<'_>) -> Area {
    let room = track.aside.split_bottom(FENCE, 0.0).1;
    room.split_right(room.width.min(TOP_FENCE_MAX), 0.0).0
}

/// The place of a record on top of the fence, lifted off it by `recoil` from 0 to 1.
fn on_fence(track: &Track<'_>, recoil: f32) -> Area {
    let room = above_fence(track);
    let height = (room.height * 0.68).max(room.height.min(16.0)).min(38.0);
    let lift = (room.height - height - 2.0).clamp(0.0, 12.0) * recoil;
    let width = (room.width * 0.45).min(118.0);
    Area::new(room.right() - width - 4.0, room.bottom() - height - lift + 2.0, width, height)
}

/// The line above the title of a tall header.
fn upper_header(track: &Track<'_>) -> Option<Area> {
    Some(track.lane.header.split_bottom(32.0, 0.0).1).filter(|line| line.height >= 18.0)
}

/// The epoch of the partition, if a producer that is still running holds an older one.
fn fence_epoch(track: &Track<'_>) -> Option<u16> {
    let (model, partition) = (track.model, track.partition);
    if let Some(rejection) = partition.rejection {
        return model.epoch_at(partition, &rejection.record.producer).filter(|epoch| Some(*epoch) > rejection.epoch);
    }
    let mut producers = model.participants.producers.iter().filter_map(|one| model.producer(&one.name));
    producers.find_map(|producer| {
        model.epoch_at(partition, &producer.name).filter(|epoch| Some(*epoch) > producer.producer_epoch)
    })
}

/// A rail with posts, because a horizontal bar would read as progress.
fn pickets(area: Area) -> Vec<Part> {
    let gaps = (area.width / 14.0).ceil().max(1.0);
    let posts =
        (0..=gaps as u32).map(|nth| Area::new(area.x + (area.width - 3.0) * nth as f32 / gaps, area.y, 3.0, 11.0));
    let rail = Area { y: area.y + 4.0, height: 2.0, ..area };
    [rail].into_iter().chain(posts).map(|piece| Part::rect(piece, 1.0).fill(Tone::Bad)).collect()
}

/// Returns whether there is a fence now.
fn fence(picture: &mut Picture, track: &Track<'_>) -> bool {
    let (partition, lane) = (track.partition, &track.lane);
    if !partition.ever_rejects
        || !((track.model.input.shows_future && !track.model.is_flow()) || partition.rejection.is_some())
    {
        return false;
    }
    let area = match lane.side {
        Some(side) => Area::new(
            side.x,
            lane.band.y - 20.0_f32.min(lane.header.height),
            FENCE,
            lane.band.height + 20.0_f32.min(lane.header.height) + 6.0,
        ),
        None => Area { y: lane.band.y - FENCE + 3.0, height: FENCE - 3.0, ..above_fence(track) },
    };
    let item = Item::new(format!("fence:{}", partition.name)).named("fence", Tone::Bad);
    let item = if partition.rejection.is_none() { item.named("rejected", Tone::Bad) } else { item };
    let bar = Part::rect(area, FENCE / 2.0);
    let epoch = fence_epoch(track);
    if epoch.is_none() && partition.rejection.is_none() {
        let outline =
            if lane.side.is_some() { bar } else { Part::line([area.at(0.0, 1.0), area.at(1.0, 1.0)], Tone::Line, 1.0) };
        picture.add(item.with(outline.stroke(Tone::Line, 1.0).dash(Dash::Dashed)));
        return false;
    }
    let word = epoch
        .filter(|_| track.model.layers.epochs)
        .map_or_else(|| "Fence".to_owned(), |epoch| format!("Fence: epoch {epoch}"));
    let is_free = |note: &Text| match (lane.side, partition.rejection) {
        _ if !partition.arriving.is_empty() || partition.marker_in_flight.is_some() => false,
        (None, Some(_)) => upper_header(track).is_some() && note.bounds().right() + 4.0 < on_fence(track, 0.0).x,
        _ => true,
    };
    let note = track
        .note(&[&word], if lane.side.is_some() { f32::MAX } else { area.x }, Tone::Bad)
        .filter(is_free)
        .map(|note| {
            let shift = if lane.side.is_some() {
                point(-6.0, 0.0)
            } else {
                point(0.0, -(FENCE - 3.0).min(note.at.y - 8.0 - lane.header.y))
            };
            Text { at: note.at.offset(shift.x, shift.y), ..note }
        });
    picture.add(
        item.with_all(if lane.side.is_some() { vec![bar.fill(Tone::Bad)] } else { pickets(area) })
            .with_all(note)
            .label(format!("{word}. Writes with an older epoch are rejected"))
            .inside(track.id()),
    );
    true
}

fn rejected(picture: &mut Picture, track: &Track<'_>, rejection: Rejection<'_>, origin: Point) {
    let has_bounced = track.model.input.cue != Some(Cue { event: rejection.event, phase: IMPACT });
    let recoil = if has_bounced { 1.0 } else { 0.0 };
    let reason = match (rejection.epoch, &*rejection.error.error) {
        (_, "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED") if !track.model.layers.epochs => "Fenced".to_owned(),
        (Some(epoch), "INVALID_PRODUCER_EPOCH" | "PRODUCER_FENCED") => format!("Epoch {epoch} is too old"),
        _ => rejection.error.error.clone(),
    };
    let (area, words) = match track.lane.side {
        Some(side) => {
            let area = beside(track, side, 30.0 * recoil);
            (
                area,
                Area::new(
                    side.x + FENCE + 14.0,
                    area.bottom() + 10.0,
                    side.width - FENCE - 14.0,
                    if side.width < 262.0 && side.bottom() - area.bottom() >= 48.0 { 38.0 } else { 24.0 },
                ),
            )
        }
        None => {
            let (area, room) = (on_fence(track, recoil), upper_header(track).unwrap_or(above_fence(track)));
            (area, room.split_left(area.x - room.x - 6.0, 0.0).0)
        }
    };
    let item = travelling(track, rejection.record, None, area)
        .enters_from(origin)
        .tilted(-(area.height / 7.0).min(5.0) * recoil)
        .named("rejected", Tone::Bad);
    picture.add(item.label(format!("{} was rejected: {reason}", chips::key_of(rejection.record))));
    if !has_bounced {
        return;
    }
    let mut verdict = Item::new(format!("verdict:{}", track.partition.name))
        .with_all(verdict(words, &reason, track.lane.side.is_some()))
        .cause();
    if let Some(side) = track.lane.side {
        let hit = point(side.x + FENCE + 5.0, area.center().y);
        let sparks = [-1.0_f32, 0.0, 1.0].map(|way| {
            Part::line([hit.offset(1.0, way * 9.0), hit.offset(15.0 - way.abs() * 3.0, way * 20.0)], Tone::Bad, 2.0)
        });
        let x = origin.x.max(area.right() + 30.0).min(side.right() - 12.0);
        let (above, level) = (origin.y + 7.0, area.center().y - 7.0);
        let wire = [origin, point(origin.x, above), point(x, above), point(x, level), point(area.right(), level)];
        let tone = track.model.participants.tone(&rejection.record.producer);
        verdict = verdict.with_all(sparks).with(Part::line(wire, tone, 2.0));
    }
    picture.add(verdict);
}

/// "Rejected", and why if there is room.
fn verdict(area: Area, reason: &str, is_large: bool) -> Vec<Part> {
    let is_stacked = area.height >= 36.0;
    let size = if !is_large {
        13.0
    } else if is_stacked {
        15.0
    } else {
        18.0
    };
    let at = area.at(0.0, 0.5).offset(size + 4.0, if is_stacked { -8.0 } else { 0.0 });
    let room = area.width - size - 4.0;
    if font::width("Rejected", size, Face::Bold) > room {
        return vec![Part::icon(Icon::Cross, area.center(), 12.0, Tone::Bad)];
    }
    let word = text(at, "Rejected").size(size).bold().tone(Tone::Bad);
    let cross = Part::icon(Icon::Cross, at.offset(-size * 0.7, 0.0), size * 0.8, Tone::Bad);
    let reasons = [reason, if reason.starts_with("Epoch") { "Old epoch" } else { reason }];
    if is_stacked {
        let lines = reasons.map(|why| text(point(area.x, at.y + 18.0), why).size(font_size::SMALL).dim());
        return [cross, word.into()].into_iter().chain(first_fitting(lines, area.width).map(Part::from)).collect();
    }
    let lines = reasons.map(|why| {
        word.clone()
            .then(format!("\u{a0}\u{a0}{why}"))
            .size(if is_large { font_size::BODY } else { font_size::SMALL })
            .dim()
    });
    vec![cross, first_fitting(lines, room).unwrap_or(word).into()]
}
