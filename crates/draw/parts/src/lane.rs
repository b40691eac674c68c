//! The track that a partition's records stand on, and the marks on it that are not records.

use std::ops::Range;

use picture::{Area, Color, Dash, Font, Part, Shade, Text, Tone, point};

use crate::record;
use crate::row::{Cell, Row, fold_wordings};

/// The height of the line of offsets above a lane.
pub const OFFSETS: f32 = 18.0;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Plain,
    Selected,
    Follower,
    /// It has no leader, or does not exist yet.
    Offline,
}

/// The room between a track's edge and tiles of this height.
pub fn padding(tile_height: f32) -> f32 {
    match tile_height {
        40.0.. => 7.0,
        24.0.. => 4.0,
        _ => 2.0,
    }
}

pub fn track(area: Area, state: State) -> Part {
    let track = Part::rect(area, (area.height * 0.3).min(20.0));
    match state {
        State::Plain => track.fill(Color::LANE),
        State::Selected => track.fill(Tone::Accent.shade(Shade::Wash)),
        State::Follower => track.fill(Tone::Lane.shade(Shade::Trace)),
        State::Offline => track.stroke(Tone::Wire, 1.5).dash(Dash::Dashed),
    }
}

/// A dot in each place from the offset `end` on, which shows that the log grows to the right. The first `taken` of
/// those places hold something else.
pub fn dots(row: &Row, end: u64, taken: usize) -> impl Iterator<Item = Part> {
    let is_free = move |cell: &Cell| *cell == Cell::Free || matches!(cell, Cell::Offset(offset) if *offset >= end);
    let free = row.cells.iter().filter(move |(cell, _)| is_free(cell)).skip(taken);
    free.map(|(_, place)| Part::circle(place.center(), if place.height < 40.0 { 1.5 } else { 2.5 }).fill(Tone::Wire))
}

/// What stands for offsets that have no room. It names them, or else counts them.
pub fn fold(area: Area, offsets: &Range<u64>) -> [Part; 2] {
    let body = Part::rect(area, record::corner(area)).fill(Tone::Panel).stroke(Tone::Wire, 1.0);
    [body, Font::SMALL.centered(area, &fold_wordings(offsets)).dim().into()]
}

/// The slot of an offset whose record was deleted or compacted, with the first of these words that fits.
pub fn gone(area: Area, wordings: &[&str]) -> Vec<Part> {
    let outline = Part::rect(area, record::corner(area)).stroke(Tone::Wire, 1.25).dash(Dash::Dashed);
    let word = Font::SMALL.whole(area.center(), wordings, area.width - 2.0);
    [outline].into_iter().chain(word.map(|word| word.middle().dim().into())).collect()
}

/// An offset above its slot. `track` is the top edge of the lane.
pub fn offset(slot: Area, track: f32, offset: u64) -> Text {
    let font = if slot.height >= 40.0 { Font::BODY } else { Font::SMALL };
    font.text(point(slot.center().x, track - OFFSETS / 2.0), offset.to_string()).middle().dim()
}

/// A line across a lane, such as the high watermark.
pub fn limit(x: f32, top: f32, bottom: f32, tone: Tone) -> Part {
    Part::line([point(x, top), point(x, bottom)], tone, 2.0).dash(Dash::Dotted)
}
