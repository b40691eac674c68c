//! Positions the shapes of a sketch. Rows with the same number of shapes are aligned in columns. If a row is too wide,
//! it continues on the next line.
//!
//! A frame is a shape that contains other shapes.

mod spacing;

use std::cell::OnceCell;
use std::mem::discriminant;

use picture::Area;

use crate::model::{Cells, Kind, Row, Sketch, Thing};
use crate::shapes::{self, LogColumns, frames};
use crate::sheet::Compromise;
use crate::words::{WidthRange, share};
use spacing::Spacing;

const EMPTY_PLACE: WidthRange = WidthRange::new(0.0, 80.0);
/// The extra width added to a shape if its column has space.
const EASE: f32 = 20.0;

/// A set of positioned shapes, starting at y = 0.
#[derive(Default)]
pub struct Block {
    /// The index and area of each shape. A frame precedes its contents.
    pub areas: Vec<(usize, Area)>,
    pub compromises: Vec<Compromise>,
    height: f32,
    /// The y coordinate at which the block aligns with its neighbors.
    axis: f32,
}

impl Block {
    fn add(&mut self, other: Block, top: f32) {
        self.height = self.height.max(top + other.height);
        self.areas.extend(other.areas.into_iter().map(|(thing, area)| (thing, Area { y: area.y + top, ..area })));
        self.compromises.extend(other.compromises);
    }
}

pub struct Layout<'a> {
    sketch: &'a Sketch,
    logs: &'a LogColumns,
    spacing: Spacing<'a>,
    needs: Vec<OnceCell<WidthRange>>,
}

impl<'a> Layout<'a> {
    /// Creates a layout. `slack` widens the gaps, to make space for arrows and labels.
    pub fn new(sketch: &'a Sketch, logs: &'a LogColumns, slack: f32) -> Layout<'a> {
        Layout { sketch, logs, spacing: Spacing { sketch, slack }, needs: vec![OnceCell::new(); sketch.things.len()] }
    }

    pub fn rows(&self, written: &[Row], left: f32, width: f32) -> Block {
        let mut block = Block::default();
        let mut rows = Vec::new();
        for row in written {
            let pieces = self.wrapped(row, width);
            if pieces.len() > 1
                && let Some(first) = row.iter().flatten().next()
            {
                block.compromises.push(Compromise::RowWraps(*first));
            }
            rows.extend(pieces);
        }
        let mut first_axis = None;
        for (index, row) in rows.iter().enumerate() {
            let line = self.row(row, &rows, left, width);
            block.axis = first_axis.get_or_insert(line.axis).midpoint(block.height + line.axis);
            block.add(line, block.height);
            block.height += self.spacing.below(&rows, index);
        }
        block
    }

    fn width_range(&self, thing: usize) -> WidthRange {
        *self.needs[thing].get_or_init(|| {
            let own = shapes::width_range(self.sketch, thing);
            let Kind::Frame(rows) = &self.sketch.things[thing].kind else { return own };
            let widest = WidthRange::largest(rows.iter().map(|row| WidthRange::total(&self.tracks(&[row]))));
            widest.padded(2.0 * self.padding(thing)).max(own)
        })
    }

    fn padding(&self, frame: usize) -> f32 {
        if self.sketch.things[frame].is_visible_frame() { frames::PADDING } else { 0.0 }
    }

    /// Returns the widths of the columns and of the gaps between them, for rows of equal length.
    fn tracks(&self, rows: &[&Row]) -> Vec<WidthRange> {
        let mut tracks = Vec::new();
        for column in 0..rows[0].len() {
            if column > 0 {
                tracks.push(WidthRange::largest(rows.iter().map(|row| self.spacing.before(row, column))));
            }
            tracks.push(WidthRange::largest(
                rows.iter().map(|row| row[column].map_or(EMPTY_PLACE, |it| self.width_range(it))),
            ));
        }
        tracks
    }

    fn wrapped(&self, row: &Row, width: f32) -> Vec<Row> {
        if fit(&self.tracks(&[row]), width) {
            return vec![row.clone()];
        }
        let things: Row = row.iter().copied().filter(Option::is_some).collect();
        let is_chain = self.spacing.is_linked(row);
        let in_lines = |count: usize| {
            let length = things.len().div_ceil(count);
            let mut lines: Vec<Row> = things.chunks(length).map(<[_]>::to_vec).collect();
            // If arrows connect the shapes of a wrapped row, reverse every second line so that they stay adjacent.
            if is_chain {
                for (index, line) in lines.iter_mut().enumerate() {
                    line.resize(length, None);
                    if index % 2 == 1 {
                        line.reverse();
                    }
                }
            }
            lines
        };
        let all_fit = |lines: &Vec<Row>| lines.iter().all(|line| line.len() == 1 || fit(&self.tracks(&[line]), width));
        (1..=things.len()).map(in_lines).find(all_fit).unwrap_or_default()
    }

    fn row(&self, row: &Row, all: &[Row], left: f32, width: f32) -> Block {
        let peers: Vec<&Row> = all.iter().filter(|other| other.len() == row.len()).collect();
        let shared = self.tracks(&peers);
        let (peers, tracks) = if fit(&shared, width) { (peers, shared) } else { (vec![row], self.tracks(&[row])) };
        let mut x = left;
        let mut blocks = Vec::new();
        for (column, tracks) in widths(&tracks, width).chunks(2).enumerate() {
            if let Some(thing) = row[column] {
                let above_and_below = peers.iter().filter_map(|peer| peer[column]);
                let boxes = peers.iter().copied().flatten().flatten().filter(|it| self.sketch.things[**it].is_box());
                let own = self.width_among(thing, above_and_below.chain(boxes.copied())).min(tracks[0]);
                blocks.push((thing, self.thing(thing, x + (tracks[0] - own) / 2.0, own)));
            }
            x += tracks.iter().sum::<f32>();
        }
        self.level(&mut blocks, self.spacing.is_linked(row));
        let axis = blocks.iter().map(|(_, block)| block.axis).fold(0.0, f32::max);
        let mut line = Block { axis, ..Block::default() };
        for (_, block) in blocks {
            let top = axis - block.axis;
            line.add(block, top);
        }
        line
    }

    /// Returns a shape's width. A frame fills its column, and other shapes match the widest shape of the same kind.
    fn width_among(&self, thing: usize, others: impl Iterator<Item = usize>) -> f32 {
        let things = &self.sketch.things;
        let kind = |thing: usize| &things[thing].kind;
        match kind(thing) {
            Kind::Frame(_) => f32::MAX,
            // Fill the frame, so that the logs in stacked frames are aligned.
            _ if is_framed_log(&things[thing]) && things.iter().filter(|it| is_framed_log(it)).count() > 1 => f32::MAX,
            own => {
                let alike = others.filter(|other| discriminant(kind(*other)) == discriminant(own));
                WidthRange::largest(alike.map(|other| self.width_range(other))).ideal + EASE
            }
        }
    }

    /// Makes all boxes in a row the same height. Frames are resized too, unless arrows connect shapes within the row.
    fn level(&self, blocks: &mut [(usize, Block)], is_linked: bool) {
        let things = &self.sketch.things;
        let is_box = |thing: usize| things[thing].kind == Kind::Box;
        let is_store = |thing: usize| things[thing].kind == Kind::Store;
        let is_frame = |thing: usize| things[thing].is_visible_frame() && !is_linked;
        for is_member in [&is_box as &dyn Fn(usize) -> bool, &is_store, &is_frame] {
            let members = blocks.iter().filter(|(thing, _)| is_member(*thing));
            let highest = members.map(|(_, block)| (block.height, block.axis)).max_by(|a, b| a.0.total_cmp(&b.0));
            for (_, block) in blocks.iter_mut().filter(|(thing, _)| is_member(*thing)) {
                (block.height, block.axis) = highest.unwrap_or_default();
                block.areas[0].1.height = block.height;
            }
        }
    }

    fn thing(&self, index: usize, left: f32, width: f32) -> Block {
        let alone = |(height, axis)| {
            let areas = vec![(index, Area::new(left, 0.0, width, height))];
            Block { areas, height, axis, compromises: Vec::new() }
        };
        let thing = &self.sketch.things[index];
        let padding = self.padding(index);
        let Kind::Frame(rows) = &thing.kind else {
            return alone(shapes::height_and_axis(self.sketch, self.logs, index, width));
        };
        let header = if thing.is_visible_frame() { frames::header(thing, width) } else { 0.0 };
        let content = self.rows(rows, left + padding, width - 2.0 * padding);
        let mut block = alone((header + content.height + padding, header + content.axis));
        block.add(content, header);
        block
    }
}

fn fit(tracks: &[WidthRange], width: f32) -> bool {
    WidthRange::total(tracks).least <= width + 0.5
}

fn is_framed_log(thing: &Thing) -> bool {
    thing.frame.is_some() && matches!(thing.kind, Kind::Cells(Cells { first_offset: Some(_), .. }))
}

/// Returns column and gap widths that fill `room`. The columns are equally wide if their contents allow it.
fn widths(tracks: &[WidthRange], room: f32) -> Vec<f32> {
    let mut widths = share(tracks, room);
    let count = tracks.len().div_ceil(2) as f32;
    let extra = (room - widths.iter().sum::<f32>()) / count;
    let equal = widths.iter().step_by(2).sum::<f32>() / count + extra;
    let are_equal = widths.iter().step_by(2).all(|width| *width <= equal);
    for width in widths.iter_mut().step_by(2) {
        *width = if are_equal { equal } else { *width + extra };
    }
    widths
}
