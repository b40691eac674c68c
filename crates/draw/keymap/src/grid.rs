//! Lays out one row per partition and one column per key, and decides what to aggregate when they do not fit.

use parts::record::Lettering;
use std::ops::Range;

use ordering::Order;
use picture::{Area, Point, point};

use crate::outcome::{Change, Outcome};

/// Records that are drawn for one key in one partition.
pub const DOTS_MAX: usize = 3;
/// The least distance from one row to the next.
const PITCH_MIN: f32 = 18.0;
/// The pitch at which a row has its count of keys under its title, and the height that many rows share.
const USUAL_PITCH: f32 = 46.0;
const USUAL_HEIGHT: f32 = 368.0;
const ROW_GAP_MAX: f32 = 8.0;
const PITCH_MAX: f32 = 160.0;
/// The same for a row of several partitions, in which each chip has its partition number under it.
const RANGE_PITCH_MIN: f32 = 50.0;
/// Bounds on the number of items, whatever the size.
const ROWS_MAX: u32 = 32;
const COLUMNS_MAX: usize = 48;
const WRAPPED_MAX: usize = 120;
/// At most this many keys get a column before the first key that has not moved.
const STAYED_RANK: usize = 3;
/// The height of a line of wrapped keys, and the room between them.
const LINE: f32 = 28.0;
const WRAPPED_GAP: f32 = 6.0;
/// The width of a column that shows a key by its sign alone.
const SLIM: f32 = 20.0;
/// The width of the bars that count the keys without a column.
const OVERFLOW: f32 = 150.0;

/// The place of everything between the header and the arithmetic.
pub struct Grid {
    pub rows: Vec<Row>,
    pub columns: Vec<Column>,
    /// How many partitions share a row.
    pub span: u32,
    /// The room for a row's title.
    pub title_width: f32,
    /// The left edge and the width of the bars for keys without a column.
    pub overflow: Option<(f32, f32)>,
    pub chip_height: f32,
    /// The keys of a row stand side by side, instead of each having a column.
    is_wrapped: bool,
}

pub struct Row {
    /// Empty for the row of keys without a fixed partition.
    pub partitions: Range<u32>,
    pub area: Area,
}

pub struct Column {
    /// An index into the outcome's keys.
    pub key: usize,
    pub x: f32,
    /// How far the chip is below the middle of its row, where keys wrap.
    pub drop: f32,
    pub chip_width: f32,
    /// Whether the chip is wide enough for text.
    pub is_named: bool,
}

impl Grid {
    pub fn new(outcome: &Outcome<'_>, area: Area, is_narrow: bool) -> Grid {
        Grid::without_columns(outcome, area, is_narrow).with_columns(outcome, area, is_narrow)
    }

    /// The same with room for the titles of the producer and the hash, and with chips that fit into their bands.
    pub fn below_bands(outcome: &Outcome<'_>, area: Area, is_narrow: bool) -> Grid {
        let mut grid = Grid::without_columns(outcome, area, is_narrow);
        grid.title_width = grid.title_width.max(if is_narrow { 70.0 } else { 142.0 });
        grid.chip_height = grid.chip_height.max(grid.rows[0].area.height * 0.8).min(26.0);
        grid.with_columns(outcome, area, is_narrow)
    }

    fn without_columns(outcome: &Outcome<'_>, area: Area, is_narrow: bool) -> Grid {
        let (rows, span) = rows(outcome, area);
        let height = rows[0].area.height;

        // On a phone, the width of the titles depends on the digits of the highest partition number.
        let last_partition = rows.iter().map(|row| row.partitions.end.saturating_sub(1)).max().unwrap_or(1);
        let digits = last_partition.to_string().len() as f32;
        let title_width = match (is_narrow, span) {
            (true, 1) => 24.0 + digits * 8.0,
            (true, _) => 28.0 + digits * 18.0,
            (false, 1) if height < 38.0 && area.width >= 760.0 => 132.0,
            (false, _) => 108.0,
        };

        // In a row of several partitions, a chip leaves room for the partition number below it.
        let tallest = if is_narrow { 30.0 } else { 40.0 };
        let chip_height =
            if span > 1 { (height - 24.0).clamp(18.0, 30.0) } else { (height * 0.6).clamp(height.min(18.0), tallest) };

        Grid { rows, columns: Vec::new(), span, title_width, overflow: None, chip_height, is_wrapped: false }
    }

    fn with_columns(mut self, outcome: &Outcome<'_>, area: Area, is_narrow: bool) -> Grid {
        let room = area.split_left(self.title_width, 0.0).1.split_right(if is_narrow { 2.0 } else { 8.0 }, 0.0).1;
        self.place_columns(outcome, room, is_narrow);
        self
    }

    /// The height that the rows need, given a grid that had unlimited room. Many rows are lower than a few.
    pub fn needed_height(&self) -> f32 {
        if self.span > 1 {
            return USUAL_HEIGHT;
        }
        let count = self.rows.len() as f32;
        let lines = self.columns.iter().map(|column| 2.0 * column.drop + LINE + ROW_GAP_MAX).fold(0.0, f32::max);
        count
            * (USUAL_HEIGHT / count).clamp(PITCH_MIN + 4.0, USUAL_PITCH).max(if self.is_wrapped { lines } else { 0.0 })
    }

    /// The index of the row that holds a partition.
    pub fn row_of(&self, partition: Option<u32>) -> usize {
        partition.map_or(usize::MAX, |partition| (partition / self.span) as usize).min(self.rows.len() - 1)
    }

    /// The middle of a key's chip in a partition.
    pub fn center(&self, column: &Column, partition: Option<u32>) -> Point {
        point(
            column.x,
            self.rows[self.row_of(partition)].area.center().y + column.drop - if self.span > 1 { 8.0 } else { 0.0 },
        )
    }

    fn place_columns(&mut self, outcome: &Outcome<'_>, room: Area, is_narrow: bool) {
        let total = outcome.keys.len();
        let gap = if is_narrow { 1.5 } else { 5.0 };
        let longest = (room.width / total as f32 - gap - 0.1).max(if is_narrow { 96.0 } else { 190.0 });
        let shortest: f32 = if self.span > 1 { 44.0 } else { 34.0 };
        let height = self.chip_height;
        let width = |key: usize, has_sign: bool| {
            let mut lettering = Lettering::default();
            lettering.include(&outcome.keys[key].key.shown(), "");
            let text = if has_sign { lettering.roomy_width(height) + 6.0 } else { lettering.tight_width(height) + 1.1 };
            text.clamp(shortest, longest) + gap
        };

        // Give every key a named column if possible, with its glyph if that fits too.
        for has_sign in [true, false].into_iter().filter(|_| total <= COLUMNS_MAX) {
            let widths: Vec<(usize, f32)> = (0..total).map(|key| (key, width(key, has_sign))).collect();
            if widths.iter().map(|(_, width)| width).sum::<f32>() <= room.width {
                return self.spread(&widths, room, gap);
            }
        }

        // The arrow of a key that has moved needs a column to itself.
        if outcome.map.may_wrap && outcome.moved == 0 && self.span == 1 && total <= WRAPPED_MAX {
            let widest = (0..total).map(|key| width(key, false)).fold(0.0, f32::max);
            if let Some(columns) = self.wrapped(outcome, room, widest + WRAPPED_GAP) {
                self.columns = columns;
                self.chip_height = LINE - WRAPPED_GAP;
                self.is_wrapped = true;
                return;
            }
        }

        // Not every key can be named. The others keep a slim column if that leaves room for enough names.
        // A comparison draws most keys twice, which is too dense for that.
        let sized = |key: usize| (key, width(key, false) + if is_narrow { 3.0 } else { 6.0 });
        let slim = if is_narrow || outcome.change == Change::Comparison || self.span > 1 || total > COLUMNS_MAX {
            None
        } else {
            with_slim(outcome, room.width, &sized)
        };
        if let Some(widths) = slim {
            return self.spread(&widths, room, gap);
        }

        // Otherwise only the most important keys get a column. Bars count the others, except on a phone.
        let (bars, room) = room.split_right(if is_narrow { 0.0 } else { OVERFLOW.min(room.width / 4.0) }, 0.0);
        self.overflow = (!is_narrow).then_some((bars.x + 10.0, bars.width - 10.0));
        let mut widths = vec![sized(outcome.selected)];
        let mut left = room.width - widths[0].1;
        for next in by_importance(outcome).into_iter().take(COLUMNS_MAX).skip(1).map(sized) {
            left -= next.1;
            if left < 0.0 {
                break;
            }
            widths.push(next);
        }
        widths.order_by_key(|(key, _)| *key);
        self.spread(&widths, room, gap);
    }

    /// The keys of each row side by side, on as many lines as they need. `None` if a row is too low for that.
    fn wrapped(&self, outcome: &Outcome<'_>, room: Area, pitch: f32) -> Option<Vec<Column>> {
        let across = ((room.width / pitch) as usize).max(1);
        let rows: Vec<usize> = outcome.keys.iter().map(|placed| self.row_of(placed.now)).collect();
        let mut columns = Vec::new();
        for (key, row) in rows.iter().enumerate() {
            let in_row = |keys: &[usize]| keys.iter().filter(|other| *other == row).count();
            let place = in_row(&rows[..key]);
            let lines = in_row(&rows).div_ceil(across) as f32;
            if lines * LINE > self.rows[*row].area.height {
                return None;
            }
            let x = room.x + ((place % across) as f32 + 0.5) * pitch;
            let drop = ((place / across) as f32 - (lines - 1.0) / 2.0) * LINE;
            columns.push(Column { key, x, drop, chip_width: pitch - WRAPPED_GAP, is_named: true });
        }
        Some(columns)
    }

    /// Gives the named columns the room that is left, so that they are equally wide if they can be.
    fn spread(&mut self, widths: &[(usize, f32)], room: Area, gap: f32) {
        let named = || widths.iter().map(|(_, width)| *width).filter(|width| *width > SLIM);
        let count = named().count() as f32;
        let widest = named().fold(0.0, f32::max);
        let shared = room.width - (widths.len() as f32 - count) * SLIM;
        let spare = (shared - named().sum::<f32>()) / count;
        let mut x = room.x;
        for (key, width) in widths.iter().copied() {
            let (pitch, chip) = if width <= SLIM {
                (SLIM, SLIM - 3.0)
            } else if widest * count <= shared {
                (shared / count, (shared / count).min(widest + 18.0) - gap)
            } else {
                (width + spare, width + spare - gap)
            };
            self.columns.push(Column { key, x: x + pitch / 2.0, drop: 0.0, chip_width: chip, is_named: width > SLIM });
            x += pitch;
        }
    }
}

/// The indexes of the selected key, the keys that have attention, and then the others.
fn by_importance(outcome: &Outcome<'_>) -> Vec<usize> {
    let index_of = |text: &String| outcome.keys.iter().position(|placed| placed.key.text == *text);
    let mut keys = vec![outcome.selected];
    keys.extend(outcome.map.attended.iter().filter_map(index_of).filter(|key| *key != outcome.selected));
    let first = keys.clone();
    keys.extend((0..outcome.keys.len()).filter(|key| !first.contains(key)));

    // A headline names only the keys that moved, but the picture must not suggest that all of them did.
    let stayed = keys.iter().position(|key| !outcome.keys[*key].has_moved());
    if let Some(place) = stayed.filter(|place| *place > STAYED_RANK) {
        keys[STAYED_RANK..=place].rotate_right(1);
    }
    keys
}

/// A column for every key, of which as many as possible of the most important ones are named.
fn with_slim(outcome: &Outcome<'_>, room: f32, sized: &dyn Fn(usize) -> (usize, f32)) -> Option<Vec<(usize, f32)>> {
    const NAMED_MIN: usize = 5;
    let total = outcome.keys.len();
    let mut widths: Vec<(usize, f32)> = (0..total).map(|key| (key, SLIM)).collect();
    let mut left = room - SLIM * total as f32;
    let mut named = 0;
    for key in by_importance(outcome) {
        left -= sized(key).1 - SLIM;
        if left < 0.0 {
            break;
        }
        widths[key] = sized(key);
        named += 1;
    }
    (named >= NAMED_MIN).then_some(widths)
}

fn rows(outcome: &Outcome<'_>, area: Area) -> (Vec<Row>, u32) {
    let map = outcome.map;
    let count = map.mapping.partitions.max(map.reserved_partitions).max(map.before().map_or(1, |old| old.partitions));
    let extra = u32::from(outcome.keys.iter().any(|placed| placed.now.is_none() || placed.before.is_none()));
    let fitting = |pitch: f32| ((area.height / pitch) as u32).min(ROWS_MAX).saturating_sub(extra).max(1);
    let span = if count <= fitting(PITCH_MIN) { 1 } else { round_span(count.div_ceil(fitting(RANGE_PITCH_MIN))) };
    let ranges = (0..count).step_by(span as usize).map(|first| first..count.min(first + span));
    let ranges: Vec<Range<u32>> = ranges.chain((extra > 0).then_some(0..0)).collect();
    let total = ranges.len();
    let pitch_max = if map.may_wrap { PITCH_MAX.max(LINE * outcome.keys.len() as f32 / 2.0) } else { PITCH_MAX };
    let area = area.split_top(area.height.min(pitch_max * total as f32), 0.0).0;
    let gap = (area.height / total as f32 / 9.0).clamp(2.0, ROW_GAP_MAX);
    let row = |(index, partitions)| Row { partitions, area: area.row(index, total, gap) };
    (ranges.into_iter().enumerate().map(row).collect(), span)
}

/// Ranges of 10 or 25 partitions are easier to read than ranges of 9 or 23.
fn round_span(least: u32) -> u32 {
    match least {
        0..=6 => least.max(1),
        7..=50 => least.next_multiple_of(5),
        _ => least.next_multiple_of(10),
    }
}
