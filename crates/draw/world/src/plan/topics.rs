//! Stacks topics in a column, and their lanes in their frames.

use ordering::Order;
use parts::frame::{HEADER, PADDING};
use parts::row::Row;
use parts::{lane, tag};
use picture::Area;

use super::style::Style;
use crate::{Lane, LaneKey, Topic, World};

/// The gap between two topics.
const GAP: f32 = 8.0;
/// The height of a row that stands for hidden partitions or topics.
const NOTE: f32 = 22.0;
/// The height of the row for the titles of bands.
pub const BAND_TITLE: f32 = 24.0;
/// The room after a bar for its length.
const LENGTH_WIDTH: f32 = 48.0;

#[derive(Clone, Debug)]
pub struct PlacedLane<'a> {
    pub key: LaneKey,
    /// The place of its topic in [`World::topics`].
    pub topic: usize,
    pub lane: &'a Lane,
    /// Its tag and its track together.
    pub area: Area,
    pub tag: Area,
    pub track: Area,
    pub row: Row,
    /// The room for [`Lane::foot`].
    pub foot: Area,
}

#[derive(Clone, Debug)]
pub struct PlacedTopic {
    pub place: usize,
    pub frame: Area,
    /// The height that its lanes span, across the frame.
    pub lanes: Area,
    pub bands: Area,
    /// The row for its hidden partitions.
    pub note: Option<Area>,
}

/// Topics that are placed together.
#[derive(Clone, Debug, Default)]
pub struct Stack<'a> {
    pub topics: Vec<PlacedTopic>,
    pub lanes: Vec<PlacedLane<'a>>,
    /// The row for the hidden topics, and their places.
    pub note: Option<(Area, Vec<usize>)>,
}

/// A lane, by the place of its topic in [`World::topics`] and its own place in that topic.
pub type LanePlace = (usize, usize);

/// A column of topics, of which some lanes are shown.
#[derive(Clone, Copy)]
pub struct Column<'a, 'b> {
    pub world: &'a World,
    pub topics: &'b [usize],
    pub shown: &'b [LanePlace],
    pub style: Style,
}

fn tag_height(style: Style) -> f32 {
    if style.tile.height >= 32.0 && !style.has_tags_above { tag::HEIGHT } else { tag::LOW + 2.0 }
}

/// The width of the widest tag, if tags have this height.
pub fn widest_tag(world: &World, height: f32) -> f32 {
    let tags = world.topics.iter().flat_map(|topic| &topic.lanes).filter_map(|lane| lane.tag.as_ref());
    tags.max_by_key(|(name, _)| name.len()).map_or(0.0, |(name, _)| tag::width(name, height))
}

/// The width before the tracks for the tags and the gap after them.
fn tag_room(world: &World, style: Style) -> f32 {
    let widest = if style.has_tags_above { 0.0 } else { widest_tag(world, tag_height(style)) };
    if widest > 0.0 { widest + 5.0 } else { 0.0 }
}

fn padding(width: f32) -> f32 {
    if width < 380.0 { 6.0 } else { PADDING }
}

/// The width of the tracks in a column of this width.
pub fn track_width(world: &World, style: Style, width: f32) -> f32 {
    width - 2.0 * padding(width) - tag_room(world, style)
}

impl<'a> Column<'a, '_> {
    fn lanes(&self, place: usize) -> Vec<&'a Lane> {
        let mut indexes = Vec::from_iter(self.shown.iter().filter(|shown| shown.0 == place).map(|shown| shown.1));
        indexes.order_by_key(|index| *index as u64);
        indexes.into_iter().map(|index| &self.world.topics[place].lanes[index]).collect()
    }

    /// The height from the top of a topic's frame to its first lane.
    fn top(&self, place: usize) -> f32 {
        let topic = &self.world.topics[place];
        let is_numbered = !self.world.is_replicated || self.shown.iter().all(|(other, _)| *other >= place);
        if is_numbered {
            return self.header(topic) + self.style.above();
        }

        // The word on the corner of a record has to stay clear of the buttons above it.
        let has_words = self.style.tile.height >= parts::record::BADGE_WORD_FROM;
        HEADER + if has_words && !topic.controls.is_empty() { 6.0 } else { 0.0 }
    }

    fn header(&self, topic: &Topic) -> f32 {
        // Offsets leave enough air under the title.
        let is_low = self.style.has_offsets || self.style.tile.height < 32.0;
        let title = match is_low && topic.controls.is_empty() {
            _ if topic.is_bare => 2.0,
            true => HEADER - 6.0,
            false => HEADER,
        };
        title + if topic.has_bands { BAND_TITLE } else { 0.0 }
    }

    /// The height of a topic's frame, if each gap between its lanes grows by `air`.
    fn frame_height(&self, place: usize, lanes: &[&Lane], air: f32) -> f32 {
        let topic = &self.world.topics[place];
        let Some((last, others)) = lanes.split_last() else { return 0.0 };
        let gaps: f32 = others.iter().map(|lane| self.style.gap(lane) + air).sum();
        let note = if lanes.len() < topic.lanes.len() { NOTE + 4.0 } else { 0.0 };
        let tracks = self.style.track_height() * lanes.len() as f32;
        let foot = if self.style.tile.height >= 32.0 { 10.0 } else { 6.0 };
        self.top(place) + tracks + gaps + (self.style.below(last) + note + 4.0).max(foot)
    }

    pub fn height(&self, air: f32) -> f32 {
        let heights =
            Vec::from_iter(self.topics.iter().map(|place| self.frame_height(*place, &self.lanes(*place), air)));
        let note = if heights.contains(&0.0) { NOTE } else { -GAP };
        heights.iter().filter(|height| **height > 0.0).map(|height| height + GAP).sum::<f32>() + note
    }

    /// Places the topics from the top of an area.
    pub fn place(&self, area: Area, air: f32, stack: &mut Stack<'a>) {
        let mut top = area.y;
        let mut hidden = Vec::new();
        for &place in self.topics {
            let lanes = self.lanes(place);
            if lanes.is_empty() {
                hidden.push(place);
                continue;
            }
            let frame = Area { y: top, height: self.frame_height(place, &lanes, air), ..area };
            let inner = frame.inset(padding(area.width), 0.0);
            let first = top + self.top(place);
            let mut line = Area { y: first, height: self.style.track_height(), ..inner };
            let mut span = Area { y: first, ..frame };
            for lane in &lanes {
                stack.lanes.push(self.place_lane(place, lane, line));
                span.height = line.bottom() - first;
                line.y += line.height + self.style.gap(lane) + air;
            }
            let has_note = lanes.len() < self.world.topics[place].lanes.len();
            let note = has_note.then(|| Area { y: frame.bottom() - NOTE - 6.0, height: NOTE, ..inner });
            let titles = first - self.style.above() - BAND_TITLE;
            let inset = if self.world.topics[place].is_bare { 0.0 } else { 3.0 };
            let bottom = note.map_or(frame.bottom() - inset, |note| note.y - 2.0);
            let bands = Area { y: titles, height: bottom - titles, ..frame };
            stack.topics.push(PlacedTopic { place, frame, lanes: span, bands, note });
            top = frame.bottom() + GAP;
        }

        // All hidden topics share one row.
        if !hidden.is_empty() {
            stack.note.get_or_insert((Area { y: top, height: NOTE, ..area }, Vec::new())).1.extend(hidden);
        }
    }

    fn place_lane(&self, place: usize, lane: &'a Lane, area: Area) -> PlacedLane<'a> {
        let (left, track) = area.split_left(tag_room(self.world, self.style), 0.0);
        let height = tag_height(self.style);
        let tag = match &lane.tag {
            Some((name, _)) if self.style.has_tags_above => {
                let y = area.y - self.style.below_tag() - height - 2.0;
                Area::new(area.x + 6.0, y, tag::width(name, height).min(area.width - 6.0), height)
            }
            _ => Area::around(left.center(), left.width, height).split_right(5.0, 0.0).1,
        };
        let padding = lane::padding(self.style.tile.height);
        let inner = track.inset(padding, padding);
        let row = match self.world.tiles.scale {
            Some(range) => Row::to_scale(inner.split_right(LENGTH_WIDTH, 0.0).1, range, lane.content.end),
            None => Row::new(inner, self.style.tile.width, &lane.content),
        };
        let foot = Area { y: track.bottom() + self.style.below(lane) - lane.foot, height: lane.foot, ..track };
        PlacedLane { key: lane.key, topic: place, lane, area, tag, track, row, foot }
    }
}
