//! The places of a log's offsets in its lane. A log that is too long keeps its newest records and the record after each
//! bookmark, and each run between them becomes a fold.

use std::ops::Range;

use ordering::Order;
use picture::{Area, Font};

use crate::record::{BAR_BELOW, MARKER_WIDTH};

/// The newest records that stay, however many bookmarks lie before them.
const NEWEST_MIN: u64 = 2;
/// The most slots in one lane.
pub const SLOTS_MAX: u64 = 32;
/// A narrower lane has no room to name the offsets of a fold, so it counts them.
const NAMES_FOLDS_FROM: f32 = 460.0;

/// What a row has to hold.
#[derive(Clone, Debug, Default)]
pub struct Content {
    pub end: u64,
    /// The end that the log will reach, which decides the width of a fold.
    pub final_end: u64,
    /// Whether a record is on its way, and needs a place of its own.
    pub is_awaiting: bool,
    /// Offsets that stay in sight if they can, the most important first.
    pub anchors: Vec<u64>,
    /// Whether the first of those stays even if no room is left for the newest records.
    pub needs_first_anchor: bool,
    /// The offsets of transaction markers, which are narrower than records.
    pub markers: Vec<u64>,
    /// The offsets before this one are folded even if there is room for them.
    pub first: u64,
    pub columns: Option<Columns>,
}

/// The columns that a row shares with its neighbors. Some stay empty, so that what belongs together is aligned.
#[derive(Clone, Debug, Default)]
pub struct Columns {
    /// The offset that has the first of `places`.
    pub first: u64,
    /// The column of each offset from there on, and the one that the next record will take.
    pub places: Vec<usize>,
    pub next: usize,
    /// For each column that will ever be used, whether it holds only markers.
    pub is_narrow: Vec<bool>,
    /// How many columns are needed now. The rows scroll together to keep those in sight. With `None`, they give up their
    /// columns unless all of them fit.
    pub needed: Option<usize>,
    /// Whether any of the rows has offsets before its first column.
    pub has_earlier: bool,
    /// The highest end that any of the rows will reach, which decides the width of their folds.
    pub final_end: u64,
}

impl Content {
    /// The slots that the whole log will take.
    pub fn slots(&self) -> u64 {
        let columns = self.columns.as_ref().map_or(0, |columns| columns.is_narrow.len());
        self.final_end.saturating_sub(self.first).max(columns as u64)
    }

    /// Whether the whole log will fit in `room` with tiles of a width, and leave so many free places.
    pub fn fits(&self, room: f32, width: f32, free: u64) -> bool {
        let slots = self.slots() + free;
        let (markers, folded) = match &self.columns {
            Some(columns) => {
                (columns.is_narrow.iter().filter(|is| **is).count(), columns.has_earlier.then_some(columns.final_end))
            }
            None => (self.markers.len(), (self.first > 0).then_some(self.final_end)),
        };
        let saved = (width - MARKER_WIDTH).max(0.0) * markers as f32;
        let fold = folded.map_or(0.0, |end| fold_width(room, &(0..end), end) + gap(width));
        slots <= SLOTS_MAX && fold + (width + gap(width)) * slots as f32 - gap(width) - saved <= room + 0.01
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Cell {
    Offset(u64),
    Fold(Range<u64>),
    /// Room to grow.
    Free,
}

/// The cells of one lane, from left to right.
#[derive(Clone, Debug, Default)]
pub struct Row {
    /// The band that the cells stand in.
    pub area: Area,
    pub cells: Vec<(Cell, Area)>,
    pub end: u64,
    /// The columns that are in sight, if it follows [`Content::columns`].
    pub columns: Vec<(usize, Area)>,
    width: f32,
    /// The pixels for each offset, if the log is drawn to scale and has no cells.
    scale: Option<f32>,
}

/// The gap between tiles of this width.
pub fn gap(width: f32) -> f32 {
    match width {
        56.0.. => 8.0,
        BAR_BELOW.. => 5.0,
        _ => 4.0,
    }
}

/// How many tiles of a width fit in `room`.
pub fn capacity(room: f32, width: f32) -> u64 {
    (((room + gap(width)) / (width + gap(width)) + 0.001) as u64).min(SLOTS_MAX)
}

/// The wordings for a fold, the longest first.
pub fn fold_wordings(offsets: &Range<u64>) -> [String; 2] {
    let last = offsets.end - 1;
    let named = if offsets.start == last { last.to_string() } else { format!("{}–{last}", offsets.start) };
    [named, format!("+{}", offsets.end - offsets.start)]
}

fn fold_width(room: f32, offsets: &Range<u64>, final_end: u64) -> f32 {
    let digits = |number: u64| "0".repeat(number.to_string().len());
    let last = digits(final_end.max(99));
    if room < NAMES_FOLDS_FROM {
        return Font::SMALL.width(&format!("+{last}")) + 4.0;
    }
    Font::SMALL.width(&format!("{}–{last}", digits(offsets.start))) + 12.0
}

/// Whether the offset that must stay in sight is before another.
fn is_anchor_before(content: &Content, offset: u64) -> bool {
    content.needs_first_anchor && content.anchors.first().is_some_and(|anchor| *anchor < offset)
}

impl Row {
    /// A row of tiles of this width.
    pub fn new(area: Area, width: f32, content: &Content) -> Row {
        let mut row = Row { area, end: content.end, width, ..Row::default() };
        let slots = capacity(area.width, width);
        if content.columns.as_ref().is_some_and(|columns| row.follow(content, columns)) {
            return row;
        }

        // Try the whole log first, and then ever fewer of its newest records. A log that will fit needs no free place.
        let spare = u64::from(content.is_awaiting);
        let free = if content.fits(area.width, width, 0) { 0 } else { spare };
        let first = content.first.min(content.end);
        if content.end - first <= SLOTS_MAX && row.fill(content, first, &[], free) && !is_anchor_before(content, first)
        {
            return row;
        }
        for islands in (0..=content.anchors.len().min(3)).rev() {
            let is_last_resort = islands <= usize::from(content.needs_first_anchor);
            let least = if is_last_resort { 0 } else { NEWEST_MIN.min(content.end - first) };
            let free = if islands > 0 && is_last_resort { 0 } else { spare + u64::from(slots > 3) };
            for newest in (least..=(slots + 2).min(content.end.saturating_sub(first.max(1)))).rev() {
                if row.fill(content, content.end - newest, &content.anchors[..islands], free) {
                    return row;
                }
            }
        }
        row
    }

    /// A row on which `range` offsets fill the area.
    pub fn to_scale(area: Area, range: u64, end: u64) -> Row {
        Row { area, end, scale: Some(area.width / range.max(1) as f32), ..Row::default() }
    }

    /// Puts each offset into its column, and folds those that have scrolled out. Returns whether that is possible.
    fn follow(&mut self, content: &Content, columns: &Columns) -> bool {
        let gap = gap(self.width);
        let narrow = self.width.min(MARKER_WIDTH);
        let width_of = |column: usize| if columns.is_narrow.get(column) == Some(&true) { narrow } else { self.width };
        let fold = fold_width(self.area.width, &(0..columns.final_end), columns.final_end);
        let left = |start: usize| self.area.x + if start > 0 || columns.has_earlier { fold + gap } else { 0.0 };
        let fits = |range: Range<usize>| {
            left(range.start) + range.map(|column| width_of(column) + gap).sum::<f32>() - gap <= self.area.right() + 0.5
        };
        let start = match columns.needed {
            Some(needed) => {
                (needed.saturating_sub(SLOTS_MAX as usize)..needed.max(1)).find(|start| fits(*start..needed))
            }
            None => fits(0..columns.is_narrow.len()).then_some(0),
        };
        let Some(start) = start else { return false };
        let first = columns.first + columns.places.partition_point(|column| *column < start) as u64;
        if is_anchor_before(content, first) {
            return false;
        }

        // Every column in sight holds an offset, is still free, or stays empty in this row.
        self.cells.extend((first > 0).then_some((Cell::Fold(0..first), Area { width: fold, ..self.area })));
        let mut x = left(start);
        for column in (start..start + SLOTS_MAX as usize).take_while(|column| fits(start..column + 1)) {
            let area = Area { x, width: width_of(column), ..self.area };
            x = area.right() + gap;
            self.columns.push((column, area));
            match columns.places.binary_search(&column) {
                Ok(index) => self.cells.push((Cell::Offset(columns.first + index as u64), area)),
                Err(_) if column >= columns.next => self.cells.push((Cell::Free, area)),
                Err(_) => {}
            }
        }
        true
    }

    /// Lays out the offsets from `first` on, and those of `anchors` before them. Returns whether that leaves `free`
    /// places.
    fn fill(&mut self, content: &Content, first: u64, anchors: &[u64], free: u64) -> bool {
        let mut islands = Vec::from_iter(anchors.iter().copied().filter(|offset| *offset < first));
        islands.order_by_key(|offset| *offset);
        islands.dedup();

        self.cells.clear();
        let mut next = 0;
        for offset in islands.into_iter().chain(first..=content.end) {
            if next < offset {
                self.push(Cell::Fold(next..offset), fold_width(self.area.width, &(next..offset), content.final_end));
            }
            if offset < content.end {
                let is_marker = content.markers.contains(&offset);
                self.push(Cell::Offset(offset), if is_marker { self.width.min(MARKER_WIDTH) } else { self.width });
            }
            next = offset + 1;
        }

        let limit = self.area.right() + 0.5;
        let fits = self.next_x() - gap(self.width) <= limit;
        let taken = self.cells.len();
        while self.next_x() + self.width <= limit && (self.cells.len() as u64) < SLOTS_MAX + 2 {
            self.push(Cell::Free, self.width);
        }
        fits && (self.cells.len() - taken) as u64 >= free
    }

    fn next_x(&self) -> f32 {
        self.cells.last().map_or(self.area.x, |(_, last)| last.right() + gap(self.width))
    }

    fn push(&mut self, cell: Cell, width: f32) {
        self.cells.push((cell, Area { x: self.next_x(), width, ..self.area }));
    }

    /// The place of some columns, as far as they are in sight.
    pub fn across(&self, columns: Range<usize>) -> Option<Area> {
        self.columns.iter().filter(|(own, _)| columns.contains(own)).map(|(_, area)| *area).reduce(Area::union)
    }

    /// The offsets that have a slot of their own.
    pub fn slots(&self) -> impl Iterator<Item = (u64, Area)> {
        self.cells
            .iter()
            .filter_map(|(cell, area)| if let Cell::Offset(offset) = cell { Some((*offset, *area)) } else { None })
    }

    /// The slot of an offset, or its fold. For the end of the log, that is where the next record will land.
    pub fn place(&self, offset: u64) -> Area {
        if self.scale.is_some() {
            return self.span(offset..offset + 1);
        }
        let holds = |cell: &Cell| match cell {
            Cell::Offset(own) => *own == offset,
            Cell::Fold(offsets) => offsets.contains(&offset),
            Cell::Free => true,
        };
        let beyond = || Area::new(self.next_x().min(self.area.right()), self.area.y, 0.0, self.area.height);
        self.cells.iter().find(|(cell, _)| holds(cell)).map_or_else(beyond, |(_, area)| *area)
    }

    /// The x just before an offset, where a bookmark stands. Inside a fold, that is the fold's middle.
    pub fn before(&self, offset: u64) -> f32 {
        if let Some(scale) = self.scale {
            return (self.area.x + scale * offset.min(self.end) as f32).min(self.area.right());
        }
        if offset >= self.end {
            let last = self.cells.iter().rfind(|(cell, _)| *cell != Cell::Free);
            return last.map_or(self.area.x - gap(self.width) / 2.0, |(_, last)| last.right() + gap(self.width) / 2.0);
        }
        let place = self.place(offset);
        if self.is_in_fold(offset) { place.center().x } else { place.x - gap(self.width) / 2.0 }
    }

    /// Whether an offset and the one before it are in the same fold.
    pub fn is_in_fold(&self, offset: u64) -> bool {
        let holds = |cell: &Cell| matches!(cell, Cell::Fold(offsets) if offsets.start < offset && offset < offsets.end);
        self.cells.iter().any(|(cell, _)| holds(cell))
    }

    /// The band from one offset to another.
    pub fn span(&self, offsets: Range<u64>) -> Area {
        let left = self.before(offsets.start);
        let right = match self.scale {
            None if (1..self.end).contains(&offsets.end) => self.place(offsets.end - 1).right() + gap(self.width) / 2.0,
            _ => self.before(offsets.end),
        };
        Area::new(left, self.area.y, right - left, self.area.height)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cells(width: f32, content: &Content) -> Vec<Cell> {
        let row = Row::new(Area::new(0.0, 0.0, width, 26.0), 40.0, content);
        assert!(row.cells.iter().all(|(_, area)| area.right() <= width + 0.5));
        row.cells.into_iter().map(|(cell, _)| cell).collect()
    }

    #[test]
    fn a_log_that_fits_exactly_folds_nothing() {
        let content = Content { end: 3, final_end: 9, ..Content::default() };
        assert_eq!(cells(130.0, &content), [0, 1, 2].map(Cell::Offset));
    }

    #[test]
    fn a_long_log_keeps_its_newest_records_and_the_one_after_a_bookmark() {
        let content = Content { end: 90, final_end: 90, anchors: vec![20], ..Content::default() };
        let kept =
            [Cell::Fold(0..20), Cell::Offset(20), Cell::Fold(21..88), Cell::Offset(88), Cell::Offset(89), Cell::Free];
        assert_eq!(cells(260.0, &content), kept);
    }

    #[test]
    fn rows_with_columns_scroll_together_and_keep_their_markers_aligned() {
        let row = |places: &[usize]| {
            let is_narrow = vec![false, false, true, false, true];
            let columns =
                Columns { places: places.to_vec(), next: 5, is_narrow, needed: Some(5), ..Columns::default() };
            let content = Content { end: places.len() as u64, columns: Some(columns), ..Content::default() };
            Row::new(Area::new(0.0, 0.0, 220.0, 44.0), 60.0, &content)
        };
        let [long, short] = [row(&[0, 1, 2, 3, 4]), row(&[0, 2, 4])];
        assert_eq!([&long.cells[0].0, &short.cells[0].0], [&Cell::Fold(0..2), &Cell::Fold(0..1)]);
        assert_eq!([long.place(2), long.place(4)], [short.place(1), short.place(2)]);
    }

    #[test]
    fn every_offset_has_exactly_one_cell_at_any_width() {
        let content = Content { end: 50, final_end: 60, anchors: vec![0, 7, 8, 49], ..Content::default() };
        for width in (100..900).step_by(7) {
            let offsets = cells(width as f32, &content).into_iter().flat_map(|cell| match cell {
                Cell::Offset(offset) => offset..offset + 1,
                Cell::Fold(offsets) => offsets,
                Cell::Free => 0..0,
            });
            assert!(offsets.eq(0..50), "{width} px");
        }
    }
}
