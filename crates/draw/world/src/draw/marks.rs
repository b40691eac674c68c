//! Draws what stands above and below the lanes: bookmarks, brackets, limits and offsets. A caption that finds no free
//! place is left out, and an offset gives way to everything else.

use parts::{bookmark, lane};
use picture::{Area, Font, Item, Part, Picture, Text, point};

use crate::plan::style::{BRACKET_ROW, FLAG_OVERLAP, LIMIT_ROW};
use crate::{Bracket, Limit, Mark, PlacedLane, Plan};

/// With more bookmarks at one offset, the others are only counted.
const AT_ONE_OFFSET_MAX: usize = 6;

/// The places that are taken.
struct Taken(Vec<Area>);

impl Taken {
    /// Takes the first of these lines that lies in `room` and is free.
    fn place(&mut self, room: Area, lines: impl IntoIterator<Item = Text>) -> Option<Text> {
        let is_free = |line: &Text| {
            let bounds = line.bounds();
            room.holds(bounds) && self.0.iter().all(|area| !area.overlaps(bounds))
        };
        let line = lines.into_iter().find(is_free)?;
        self.0.push(line.bounds());
        Some(line)
    }
}

impl Plan<'_> {
    /// The places of a lane's bookmarks. Those that would overlap are pushed apart.
    pub(crate) fn flags(&self, placed: &PlacedLane<'_>) -> Vec<Area> {
        let size = self.style.flag();
        let top = placed.track.bottom() + if self.style.has_large_flags { 3.0 } else { -FLAG_OVERLAP };
        let marks = &placed.lane.marks;
        let mut flags = Vec::new();
        let mut room = placed.area.width;
        for (index, mark) in marks.iter().enumerate() {
            let earlier = marks[..index].iter().filter(|other| other.offset == mark.offset).count();
            let mut width = mark.bookmark.width(size);
            room -= width + 2.0;
            if earlier >= AT_ONE_OFFSET_MAX || room < 0.0 {
                width = 0.0;
            }

            // The flags of one offset hang evenly around their stem.
            let peers = marks.iter().filter(|other| other.offset == mark.offset).count().min(AT_ONE_OFFSET_MAX);
            let left = placed.row.before(mark.offset) - (width + 2.0) * peers as f32 / 2.0 + 1.0;
            flags.push(Area::new(left, top, width, size.height));
        }
        bookmark::spread(&mut flags, placed.area.x, placed.area.right() + 5.0);
        flags
    }
}

pub fn draw(picture: &mut Picture, plan: &Plan<'_>) {
    let lanes = Vec::from_iter(plan.lanes().iter().filter(|placed| placed.lane.exists));
    let flags = Vec::from_iter(lanes.iter().map(|placed| plan.flags(placed)));

    // A record's badge reaches into the line of the offsets.
    let records = picture.items.iter().filter(|item| item.record.is_some());
    let mut taken = Taken(Vec::from_iter(records.flat_map(|item| item.parts.iter().skip(5)).map(Part::bounds)));
    taken.0.extend(flags.iter().flatten().map(|flag| flag.inset(-1.0, 0.0)));
    taken.0.extend(lanes.iter().filter(|_| plan.style.has_tags_above).map(|placed| placed.tag));
    for (placed, flags) in lanes.iter().zip(&flags) {
        let below =
            Area { y: placed.track.bottom(), height: plan.style.below(placed.lane) - placed.lane.foot, ..placed.area };
        for (mark, flag) in placed.lane.marks.iter().zip(flags) {
            picture.add(flagged(plan, placed, mark, *flag, below, &mut taken));
        }
        let mut spans = Vec::new();
        for own in &placed.lane.brackets {
            picture.add(bracket(placed, own, below, &mut spans, &mut taken));
        }
        for own in &placed.lane.limits {
            picture.add(limit(plan, placed, own, &mut taken));
        }
    }

    // An offset is an item of its own, so that a record gets it only when it has landed.
    let numbered = if plan.world.is_replicated { 1 } else { lanes.len() };
    for placed in lanes.iter().take(numbered).filter(|_| plan.style.has_offsets) {
        for (offset, slot) in placed.row.slots() {
            let number = lane::offset(slot, placed.track.y, offset);
            let room = Area::around(number.at, slot.width + 4.0, lane::OFFSETS);
            let headings = placed.lane.headings.iter().filter(|(own, _)| *own == offset).flat_map(|(_, all)| all);
            let at = number.at;
            let places = |words: &String| {
                [Font::SMALL.text(at, words).middle().dim(), Font::SMALL.text(point(slot.x, at.y), words).dim()]
            };
            let mut lines = headings.flat_map(places).chain([number]);
            let is_free =
                |line: &Text| room.holds(line.bounds()) && taken.0.iter().all(|it| !it.overlaps(line.bounds()));
            if let Some(line) = lines.find(is_free) {
                let lane = &placed.lane.item.id;
                picture.add(Item::new(format!("number:{lane}@{offset}")).with(line).inside(lane));
            }
        }
    }
}

fn flagged(plan: &Plan<'_>, placed: &PlacedLane<'_>, mark: &Mark, flag: Area, below: Area, taken: &mut Taken) -> Item {
    let item = mark.item.clone().inside(&placed.lane.item.id).awaiting(Some(placed.lane.item.id.clone())).floating();
    if flag.width == 0.0 {
        return item.with(Part::rect(flag, 0.0)).omitting(1, "position");
    }

    // A stem would strike through the words of a fold, or those on the part of a bar that has been read.
    let top = match mark.bookmark.is_hollow && plan.world.tiles.scale.is_some() {
        _ if placed.row.is_in_fold(mark.offset) => flag.y,
        true => flag.y.min(placed.track.bottom() - 12.0),
        false => placed.track.y + 5.0,
    };
    let top = point(placed.row.before(mark.offset), top);
    let beside = |words: &String| {
        let at = |x: f32| Font::SMALL.text(flag.at(x, 0.45).offset(10.0 * x - 5.0, 0.0), words).dim();
        [at(0.0).end(), at(1.0)]
    };
    let caption = taken.place(below, mark.caption.iter().flat_map(beside));
    let mut members = plan.world.groups.iter().flat_map(|group| &group.members);
    let consumer = mark.client.as_ref().and_then(|id| members.find(|member| member.item.id == *id));
    let state = consumer.and_then(|consumer| consumer.state).unwrap_or_default();
    item.with_all(mark.bookmark.parts(flag, top, placed.track.bottom(), state)).with_all(caption)
}

/// A bracket in the first row in which it crosses no other and has room for its caption. Without such a row, it is not
/// drawn, but keeps its names.
fn bracket(placed: &PlacedLane<'_>, own: &Bracket, below: Area, spans: &mut Vec<Area>, taken: &mut Taken) -> Item {
    let span = placed.row.span(own.offsets.clone());
    let item = own.item.clone().with(Part::rect(span, 8.0)).inside(&placed.lane.item.id);
    let first_row = bookmark::LARGE.height + 3.0;
    let rows = (0..).map(|row: u8| if row == 0 { 0.0 } else { first_row + BRACKET_ROW * f32::from(row - 1) });
    for top in rows.take_while(|top| top + BRACKET_ROW <= below.height) {
        // In the row of the bookmarks, it keeps clear of those at its ends.
        let inset = if top == 0.0 { 17.0_f32.min(span.width * 0.3) } else { 2.0 };
        let line = Area::new(span.x + inset, below.y + top + 4.0, span.width - 2.0 * inset, 7.0);
        let has_next_row = top + first_row + BRACKET_ROW <= below.height;
        let crosses_flag = has_next_row && taken.0.iter().any(|other| other.overlaps(line));
        if crosses_flag || spans.iter().any(|other| other.overlaps(line)) {
            continue;
        }
        let places = |words: &String| {
            let centered = Font::SMALL_BOLD.text(line.at(0.5, 1.0).offset(0.0, 10.0), words).middle();
            let reach = (line.width + centered.width()) / 2.0;
            [0.0, 0.25, -0.25, 0.5, -0.5, 0.8, -0.8]
                .map(|share| Text { at: centered.at.offset(reach * share, 0.0), ..centered.clone() })
        };
        if let Some(caption) = taken.place(below, own.caption.wordings.iter().flat_map(places)) {
            spans.push(line);
            let tone = own.caption.tone;
            return item.with(bookmark::bracket(line.x, line.right(), line.bottom(), tone)).with(caption.tone(tone));
        }
    }
    item
}

fn limit(plan: &Plan<'_>, placed: &PlacedLane<'_>, own: &Limit, taken: &mut Taken) -> Item {
    let x = placed.row.before(own.offset);
    let row = Area { y: placed.track.y - plan.style.above(), height: LIMIT_ROW, ..placed.area };
    let places = |words: &String| {
        let text = Font::SMALL_BOLD.text(point(x, row.center().y), words);
        [text.clone().middle(), text.clone().end(), text]
    };
    let wordings = own.caption.wordings.iter().filter(|_| plan.style.names_limits);
    let caption = taken.place(row, wordings.flat_map(places));
    let top = if caption.is_some() { row.bottom() } else { placed.track.y - 3.0 };
    let bottom = if placed.row.is_in_fold(own.offset) { placed.row.area.y } else { placed.track.bottom() + 3.0 };
    let line = lane::limit(x, top, bottom, own.caption.tone);
    own.item.clone().with(line).with_all(caption.map(|it| it.tone(own.caption.tone))).inside(&placed.lane.item.id)
}
