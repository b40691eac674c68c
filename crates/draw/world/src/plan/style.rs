//! Chooses the one size that all records of a picture have.

use ordering::Order;
use parts::record::{BAR_BELOW, Lettering, VALUE_FROM};
use parts::{bookmark, lane, row};
use picture::Size;

use crate::{Lane, Offsets, Tiles};

/// The heights of tiles, each with whether its bookmarks are large, the best first.
const LADDER: [(f32, bool); 11] = [
    (84.0, true),
    (68.0, true),
    (52.0, true),
    (44.0, true),
    (52.0, false),
    (44.0, false),
    (32.0, true),
    (26.0, true),
    (32.0, false),
    (26.0, false),
    (20.0, false),
];
/// A log that does not fit keeps tiles that are large, as long as it shows so many of them.
const SLOTS_WANTED: u64 = 6;
/// Longer keys and values are shortened, at 12 px.
const TEXT_MAX: f32 = 150.0;
const TEXT_IN_LONG_LOG: f32 = 84.0;
const KEY_STEP: f32 = 8.0;
const BAR_WIDTHS: [f32; 3] = [22.0, 18.0, 15.0];
/// How far a small bookmark reaches into its lane.
pub const FLAG_OVERLAP: f32 = 7.0;
/// The height of a bracket with its caption.
pub const BRACKET_ROW: f32 = 30.0;
pub const LIMIT_ROW: f32 = 16.0;
const TAG_ROW: f32 = 23.0;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Style {
    pub tile: Size,
    pub has_offsets: bool,
    pub has_large_flags: bool,
    /// The rows of brackets below those of the bookmarks.
    pub bracket_rows: u8,
    pub names_limits: bool,
    /// Long tags stand above their lanes.
    pub has_tags_above: bool,
}

impl Style {
    /// The styles that a picture may have, the best first. Their tiles have no width yet.
    pub fn ladder(tiles: Tiles, has_tags_above: bool) -> Vec<Style> {
        let has_offsets = tiles.offsets != Offsets::Never && tiles.scale.is_none();
        let style = |(height, has_large_flags): (f32, bool)| Style {
            tile: Size::new(0.0, height),
            has_offsets,
            has_large_flags,
            bracket_rows: if has_large_flags { tiles.bracket_rows.saturating_sub(1) } else { 0 },
            names_limits: tiles.names_limits && has_large_flags,
            has_tags_above,
        };
        let is_blank = tiles.scale.is_some() || !tiles.has_keys;
        let height_max = if is_blank { 44.0 } else { f32::MAX };
        let mut ladder = Vec::from_iter(LADDER.into_iter().filter(|(height, _)| *height <= height_max).map(style));

        // Captions need large bookmarks. Offsets give way before the lowest tiles, unless they are asked for.
        if tiles.names_limits {
            ladder.order_by_key(|style| u16::from(!style.has_large_flags));
        }
        let without_offsets = |height| Style { has_offsets: false, ..style((height, false)) };
        if tiles.offsets != Offsets::Always {
            ladder.pop();
            ladder.push(without_offsets(26.0));
        }
        ladder.push(without_offsets(20.0));
        ladder
    }

    pub fn flag(self) -> Size {
        if self.has_large_flags { bookmark::LARGE } else { bookmark::SMALL }
    }

    pub fn track_height(self) -> f32 {
        self.tile.height + 2.0 * lane::padding(self.tile.height)
    }

    /// The room between a lane and the tag above it. Above low tiles, the tag shares the row of the offsets.
    pub fn below_tag(self) -> f32 {
        match self.tile.height {
            VALUE_FROM.. if self.has_offsets => lane::OFFSETS - 2.0,
            // A record's badge reaches above its lane.
            32.0.. => 7.0,
            _ => 4.0,
        }
    }

    /// The room above a lane.
    pub fn above(self) -> f32 {
        let offsets = match self.has_offsets {
            true if !self.has_tags_above => lane::OFFSETS,
            false if !self.has_tags_above => 0.0,
            _ => self.below_tag() + TAG_ROW,
        };
        offsets + if self.names_limits { LIMIT_ROW } else { 0.0 }
    }

    /// The room below a lane.
    pub fn below(self, lane: &Lane) -> f32 {
        lane.foot
            + match (lane.is_read, self.has_large_flags) {
                (false, _) => 0.0,
                (true, false) => bookmark::SMALL.height - FLAG_OVERLAP,
                (true, true) => bookmark::LARGE.height + 3.0 + BRACKET_ROW * f32::from(self.bracket_rows),
            }
    }

    /// The least gap after a lane. Its bookmarks hang between the offsets of the next one.
    pub fn gap(self, lane: &Lane) -> f32 {
        let is_shared = !self.names_limits && !self.has_tags_above;
        let gap = if is_shared { self.below(lane).max(self.above()) } else { self.below(lane) + self.above() };
        gap + if self.tile.height >= 32.0 { 5.0 } else { 2.0 }
    }

    fn with_width(self, width: f32) -> Style {
        Style { tile: Size::new(width.floor(), self.tile.height), ..self }
    }
}

/// How much of the logs can be read, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Legibility {
    Whole,
    WithoutValues,
    Bars,
    Folded,
}

/// The logs that have to fit, and the width that they have.
pub struct Logs<'a> {
    pub tiles: Tiles,
    pub lanes: Vec<&'a Lane>,
    /// The width of a track, for each style.
    pub track: &'a dyn Fn(Style) -> f32,
}

impl Logs<'_> {
    /// Chooses among styles that fit the height. The whole logs with their keys are best. Bars come next, unless a fold
    /// would hide little.
    pub fn choose(&self, styles: &[Style]) -> Option<Style> {
        // The captions of bookmarks and limits matter more than whole logs.
        let captioned = Vec::from_iter(styles.iter().copied().filter(|style| style.names_limits));
        let styles = if captioned.is_empty() { styles } else { &captioned };
        let tiles = self.tiles;
        if tiles.scale.is_some() {
            return styles.first().copied();
        }
        if tiles.is_open_ended {
            return self.folded(styles);
        }
        let longest = self.lanes.iter().map(|lane| lane.content.slots()).max().unwrap_or(0);
        let shows_most = |style: &Style| (row::capacity(self.room(*style), style.tile.width) + 1) * 3 >= longest * 2;

        if tiles.needs_values {
            let tall = Vec::from_iter(styles.iter().copied().filter(|style| style.tile.height >= VALUE_FROM));
            let with_values = tall.iter().find_map(|style| self.whole(*style));
            if let Some(style) = with_values.or_else(|| self.folded(&tall).filter(shows_most)) {
                return Some(style);
            }
        }
        if let Some(style) = styles.iter().find_map(|style| self.whole(*style)) {
            return Some(style);
        }
        let bars = if tiles.needs_keys { None } else { self.bars(styles) };
        bars.or_else(|| self.folded(styles))
    }

    /// Logs without an end, or with a scale, are never judged by their length.
    pub fn legibility(&self, style: Style) -> Legibility {
        if self.tiles.is_open_ended || self.tiles.scale.is_some() {
            Legibility::Whole
        } else if !self.fit(self.room(style), style.tile.width, 0) {
            Legibility::Folded
        } else if style.tile.width < BAR_BELOW && self.tiles.has_keys {
            Legibility::Bars
        } else if style.tile.height < VALUE_FROM && self.tiles.lettering.value > 0.0 {
            Legibility::WithoutValues
        } else {
            Legibility::Whole
        }
    }

    fn room(&self, style: Style) -> f32 {
        (self.track)(style) - 2.0 * lane::padding(style.tile.height)
    }

    fn lettering(&self, limit: f32) -> Lettering {
        let Lettering { key, value } = self.tiles.lettering;
        Lettering { key: key.min(limit), value: value.min(limit) }
    }

    /// Whether every log fits with tiles of a width, and with so many free places.
    fn fit(&self, room: f32, width: f32, free: u64) -> bool {
        self.lanes.iter().all(|lane| lane.content.fits(room, width, free))
    }

    /// The style with the widest tiles at which no log folds. They grow a little, if a free place remains.
    fn whole(&self, style: Style) -> Option<Style> {
        let lettering = self.lettering(TEXT_MAX);
        let room = self.room(style);
        let roomy = lettering.roomy_width(style.tile.height).ceil();
        let tight = lettering.tight_width(style.tile.height).ceil();
        let widths = |from: f32, to: f32| (to as u16..=from as u16).rev().map(f32::from);
        let grown = widths(roomy * 1.2, roomy).find(|width| self.fit(room, *width, 1));
        let width = grown.or_else(|| widths(roomy, tight).find(|width| self.fit(room, *width, 0)))?;
        Some(style.with_width(width))
    }

    fn bars(&self, styles: &[Style]) -> Option<Style> {
        let style = styles.iter().find(|style| style.tile.height <= 32.0)?;
        let width = BAR_WIDTHS.into_iter().find(|width| self.fit(self.room(*style), *width, 0))?;
        let has_offsets = style.has_offsets && self.tiles.offsets == Offsets::Always;
        Some(Style { has_offsets, ..style.with_width(width) })
    }

    /// The tallest style that shows enough of a log that folds, or else the one that shows most.
    fn folded(&self, styles: &[Style]) -> Option<Style> {
        let count = |style: &Style| row::capacity(self.room(*style), style.tile.width);
        let mut lettering = self.lettering(TEXT_IN_LONG_LOG);

        // In a run without an end, a key that is a little longer than the others must not resize all tiles.
        if self.tiles.is_open_ended {
            lettering.key = (lettering.key / KEY_STEP).ceil() * KEY_STEP;
        }
        let roomy = styles.iter().map(|style| style.with_width(lettering.roomy_width(style.tile.height).ceil()));
        let tight = styles.iter().map(|style| style.with_width(lettering.tight_width(style.tile.height).ceil() + 2.0));

        // Each further bookmark may need a slot and a fold.
        let wanted = SLOTS_WANTED + 2 * (self.tiles.bookmarks.clamp(1, 3) as u64 - 1);
        let most = tight.clone().map(|style| count(&style)).max()?.min(wanted);
        let style =
            roomy.filter(|style| count(style) >= wanted).chain(tight.filter(|style| count(style) >= most)).next()?;

        // In a very narrow lane, even a short key has to be cut.
        Some(style.with_width(style.tile.width.min(self.room(style) / 2.0 - 8.0)))
    }
}
