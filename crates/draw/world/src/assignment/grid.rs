//! Chooses the sizes of an assignment's rows and columns.

use parts::frame::{HEADER, PADDING};
use parts::tag;
use picture::{Font, Size};

use super::{AssignedTopic, Assignment};
use crate::plan::block::{self, Block, Density, Form, Side};

/// The density of the members and the height of the tags, the best first.
const SIZES: [(Density, f32); 5] = [
    (Density::Roomy, tag::LARGE),
    (Density::Roomy, tag::HEIGHT),
    (Density::Compact, tag::HEIGHT),
    (Density::Compact, 20.0),
    (Density::Tight, 20.0),
];
/// With more members, rows are not worth their height.
const MEMBERS_MAX: usize = 12;
/// From this width on, the topics and the group have frames of their own.
const APART_FROM: f32 = 520.0;
/// The ways to arrange the tags, the best first.
const PACKINGS: [Packing; 4] = [
    Packing { has_columns: true, lines_max: 1, words_min: 104.0 },
    Packing { has_columns: false, lines_max: 1, words_min: 104.0 },
    Packing { has_columns: false, lines_max: 4, words_min: 104.0 },
    Packing { has_columns: false, lines_max: 4, words_min: 36.0 },
];
const WIRE_MIN: f32 = 16.0;
const WIRE_MAX: f32 = 84.0;
const TITLE_MAX: f32 = 110.0;
/// A column with notes is at least this wide.
const NOTE_WIDTH: f32 = 62.0;
pub const NOTE_HEIGHT: f32 = 16.0;
pub const TOPIC_GAP: f32 = 8.0;
/// The gap between two tags.
const GAP: f32 = 5.0;

#[derive(Clone, Copy)]
struct Packing {
    has_columns: bool,
    /// The most lines of tags for one member.
    lines_max: usize,
    /// The room that a member keeps beside its avatar, however wide the tags are.
    words_min: f32,
}

pub struct Grid {
    pub tag: Size,
    /// The distance from one tag to the next, across and down.
    pub pitch: Size,
    /// Whether each partition has a column of its own.
    pub has_columns: bool,
    /// Whether the topics have frames of their own.
    pub is_apart: bool,
    /// For each topic, the tags in one line, and its width.
    pub topics: Vec<(usize, f32)>,
    pub lines: usize,
    /// The width between the topics and the members.
    pub wire: f32,
    /// The width of the members, with their padding and their gutter.
    pub members: f32,
    pub blocks: Vec<Block>,
    /// The height above the first row, of one row, and between two rows.
    pub header: f32,
    pub row: f32,
    pub row_gap: f32,
    pub height: f32,
}

impl Grid {
    /// The best grid that fits, if any does.
    pub fn new(assignment: &Assignment, size: Size) -> Option<Grid> {
        if assignment.group().members.len() > MEMBERS_MAX {
            return None;
        }
        let tries = PACKINGS.into_iter().flat_map(|packing| SIZES.map(|own| (own, packing)));
        let mut grids = tries.filter_map(|(own, packing)| Grid::of_size(assignment, size.width, own, packing));
        grids.find(|grid| grid.height <= size.height + 0.5)
    }

    /// `None` if the tags do not fit the width.
    fn of_size(
        assignment: &Assignment,
        width: f32,
        (density, height): (Density, f32),
        packing: Packing,
    ) -> Option<Grid> {
        let Packing { has_columns, lines_max, words_min } = packing;
        let group = assignment.group();
        let is_apart = !assignment.is_compared && width >= APART_FROM;
        let highest = assignment.topics.iter().map(|topic| topic.partition_count).max().unwrap_or(1).max(1) - 1;
        let tag = Size::new(tag::width(&tag::short_name(highest as u32), height), height);
        let note = if assignment.has_notes && height > 20.0 { NOTE_WIDTH } else { 0.0 };
        let pitch = (tag.width + GAP).max(note);
        let last = tag.width.max(note);

        // The members keep their least width, and the tags wrap until they fit the rest.
        let margins = group.gutter + if is_apart { 2.0 * PADDING } else { PADDING };
        let wanted = block::natural_width(group, density, Side::Right) + margins;
        let least = (block::least_width(group, Density::Bare) + words_min + margins).min(wanted);
        let slots = |topic: &AssignedTopic| if has_columns { topic.partition_count } else { topic.capacity }.max(1);
        let widths = |across: usize, pitch: f32| {
            let of_topic = |topic: &AssignedTopic| {
                let count = slots(topic).min(across);
                (count, topic_width(assignment, topic, pitch * (count - 1) as f32 + last, is_apart))
            };
            Vec::from_iter(assignment.topics.iter().map(of_topic))
        };
        let spare = |topics: &[(usize, f32)]| width - least - WIRE_MIN - total_width(topics);
        let most = assignment.topics.iter().map(slots).max().unwrap_or(1);
        let lines = (1..=lines_max).find(|lines| spare(&widths(most.div_ceil(*lines), pitch)) >= 0.0)?;

        // Spare width goes to the members, then between the tags, and then to the wires.
        let across = most.div_ceil(lines);
        let tight = widths(across, pitch);
        let members = wanted.min(least + spare(&tight));
        let count: usize = tight.iter().map(|(count, _)| count).sum();
        let air = ((spare(&tight) + least - members) * 0.6 / count.max(1) as f32).min(tag.width * 0.4);
        let topics = widths(across, pitch + air);
        let wire = (width - members - total_width(&topics)).min(WIRE_MAX);

        // A row is as high as its member or its tags, whose first line is level with the avatar.
        let form = Form {
            world: &assignment.world,
            group,
            density,
            side: Side::Right,
            is_card: false,
            width: members - margins,
        };
        let blocks = Vec::from_iter(group.members.iter().map(|member| form.block(member)));
        let line = height + GAP + if assignment.has_notes && density < Density::Tight { NOTE_HEIGHT } else { 0.0 };
        let tags_bottom = |block: &Block| block.center.y - height / 2.0 + line * lines as f32 - GAP;
        let row = blocks.iter().map(|block| block.area.height.max(tags_bottom(block))).fold(height, f32::max);
        let row_gap = match density {
            Density::Roomy => 12.0,
            Density::Compact => 4.0,
            _ => 0.0,
        };
        let title = if density == Density::Tight { HEADER - 6.0 } else { HEADER };
        let header = title + if !is_apart && assignment.topics.len() > 1 { NOTE_HEIGHT } else { 0.0 };
        let has_unassigned = assignment.reserves_unassigned || !assignment.unassigned.is_empty();
        let unassigned = if has_unassigned { height + GAP + row_gap } else { 0.0 };
        let total = header + unassigned + (row + row_gap) * blocks.len() as f32 + 4.0;
        let pitch = Size::new(pitch + air, line);
        Some(Grid {
            tag,
            pitch,
            has_columns,
            is_apart,
            topics,
            lines,
            wire,
            members,
            blocks,
            header,
            row,
            row_gap,
            height: total,
        })
    }

    pub fn width(&self) -> f32 {
        total_width(&self.topics) + self.wire + self.members
    }
}

fn total_width(topics: &[(usize, f32)]) -> f32 {
    topics.iter().map(|(_, width)| width + TOPIC_GAP).sum::<f32>() - TOPIC_GAP
}

/// The width of a topic whose tags take `tags`, with its title and its padding.
fn topic_width(assignment: &Assignment, topic: &AssignedTopic, tags: f32, is_apart: bool) -> f32 {
    if is_apart {
        return tags.max(topic.frame.title_width().min(TITLE_MAX)) + 2.0 * PADDING;
    }
    let title = Font::SMALL.widest(topic.frame.title.first().filter(|_| assignment.topics.len() > 1));
    tags.max(title.min(TITLE_MAX * 0.6)) + PADDING
}
