//! A record as a tile in its key's color, and a transaction marker as a diamond.

use picture::marks::KeyStyle;
use picture::{Area, Color, Dash, Font, Icon, Part, Point, Shade, Text, Tone, font};

use crate::Status;

/// From these heights on, a tile has its glyph above its key, and its value below it.
pub const LARGE_FROM: f32 = 68.0;
pub const VALUE_FROM: f32 = 42.0;
/// A narrower tile is a bar, which shows only its glyph.
pub const BAR_BELOW: f32 = 26.0;
/// The room between a glyph and its key.
const GLYPH_GAP: f32 = 4.0;
const BADGE_HEIGHT: f32 = 17.0;
/// On a lower tile, the word of a badge would cover the key.
pub const BADGE_WORD_FROM: f32 = 32.0;
const SIGN_RADIUS: f32 = 7.0;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    #[default]
    Settled,
    /// A follower's replica of it, or one that this moment is not about.
    Pale,
    /// Its transaction is open.
    Open,
    Aborted,
    /// It is above the high watermark.
    Unreplicated,
    Lost,
    /// The place where it will land, or where another run has it.
    Outline,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    pub style: KeyStyle,
    /// Wordings of its first line, the longest first.
    pub key: Vec<String>,
    /// The same for its second line, which a low tile leaves out.
    pub value: Vec<String>,
    /// A low tile shows its value and not its key, because its neighbors have the same key.
    pub prefers_value: bool,
    pub state: State,
    /// A word on its right corner, such as "lost".
    pub badge: Option<Status>,
    /// A small disc on its left corner.
    pub sign: Option<(Icon, Tone)>,
    pub is_selected: bool,
}

/// The widths at 12 px of the longest key and the longest value that some tiles have to show.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Lettering {
    pub key: f32,
    pub value: f32,
}

impl Lettering {
    /// Makes room for one more record.
    pub fn include(&mut self, key: &str, value: &str) {
        self.key = self.key.max(Font::SMALL_BOLD.width(key));
        self.value = self.value.max(Font::SMALL.width(value));
    }

    /// The width of a tile of this height that shows its glyph and its whole text.
    pub fn roomy_width(self, height: f32) -> f32 {
        let size = key_size(height);
        let glyph = if height >= LARGE_FROM { 0.0 } else { glyph_size(size) + GLYPH_GAP };
        let key = self.key * size / font::SIZE_MIN + glyph + 6.0;
        key.max(self.value_width(height) + 6.0).max(height.min(84.0) * if height >= LARGE_FROM { 0.95 } else { 1.1 })
    }

    /// The same without a glyph and with the least margin.
    pub fn tight_width(self, height: f32) -> f32 {
        if height >= LARGE_FROM {
            return self.roomy_width(height);
        }
        let key = self.key * key_size(height) / font::SIZE_MIN;
        (key.max(self.value_width(height)) + 3.0).max(BAR_BELOW).max(height * 0.8)
    }

    fn value_width(self, height: f32) -> f32 {
        if height < VALUE_FROM { 0.0 } else { self.value * value_size(height) / font::SIZE_MIN }
    }
}

fn key_size(height: f32) -> f32 {
    match height {
        80.0.. => 17.0,
        LARGE_FROM.. => 15.0,
        50.0.. => 14.0,
        32.0..VALUE_FROM => 13.0,
        _ => 12.0,
    }
}

fn value_size(height: f32) -> f32 {
    match height {
        80.0.. => 14.0,
        50.0.. => 13.0,
        _ => 12.0,
    }
}

fn glyph_size(key_size: f32) -> f32 {
    key_size * 0.7
}

/// The radius of a tile's corners.
pub fn corner(area: Area) -> f32 {
    (area.width * 0.26).min(area.height * 0.22).clamp(4.0, 13.0)
}

impl Record {
    /// A settled record that shows only its key.
    pub fn new(key: impl Into<String>, style: KeyStyle) -> Record {
        let key = vec![key.into()];
        Record {
            style,
            key,
            value: Vec::new(),
            prefers_value: false,
            state: State::Settled,
            badge: None,
            sign: None,
            is_selected: false,
        }
    }

    #[must_use]
    pub fn in_state(self, state: State) -> Record {
        Record { state, ..self }
    }

    /// Draws it. The first five parts are the same at every size, so that one tile turns smoothly into another.
    pub fn parts(&self, area: Area) -> Vec<Part> {
        let [body, top] = self.body(area);
        let face = top.bounds();
        let (glyph, key, value) = self.writing(face, area.height);
        let strike = (self.state == State::Aborted).then(|| strike(face, &key));
        let mut parts = vec![body, top, glyph, key.into(), value.into()];
        parts.extend(strike);
        if self.is_selected {
            parts.push(Part::rect(area.inset(-3.0, -3.0), corner(area) + 3.0).stroke(Tone::Accent, 2.0));
        }
        if let Some((icon, tone)) = self.sign {
            parts.extend(disc(area.at(0.0, 0.0).offset(3.0, 0.0), icon, tone));
        }
        parts.extend(self.badge.iter().flat_map(|words| badge(area, words)));
        parts
    }

    /// The whole tile, and what lies on it. Only a settled record has a raised edge, so that every other state also
    /// differs without color.
    pub fn body(&self, area: Area) -> [Part; 2] {
        let tone = self.style.tone;
        let edge = tone.shade(Shade::Edge);
        let radius = corner(area);
        let whole = Part::rect(area, radius);
        let nothing = whole.clone();
        match self.state {
            State::Settled => {
                let lip = (area.height / 16.0).clamp(2.0, 4.0).round();
                let top = Area { height: area.height - lip, ..area };
                [whole.fill(edge), Part::rect(top, radius).fill(tone.shade(Shade::Face))]
            }
            State::Pale => [whole.fill(tone.shade(Shade::Pale)), nothing],
            State::Open => {
                let stripes = Part::hatch(area, radius, tone.shade(Shade::Pale)).stroke(tone.shade(Shade::Pale), 2.8);
                [whole.fill(Tone::Panel).stroke(edge, 1.5), stripes]
            }
            State::Aborted => [whole.fill(Tone::Ink.shade(Shade::Trace)).stroke(Tone::Wire, 1.5), nothing],
            State::Unreplicated => [whole.fill(Tone::Panel).stroke(edge, 2.0), nothing],
            State::Lost => [whole.fill(Tone::Panel).stroke(Tone::Bad, 2.0).dash(Dash::Dashed), nothing],
            State::Outline => [whole.stroke(edge, 1.5).dash(Dash::Dashed), nothing],
        }
    }

    /// The colors of its text and of its glyph.
    fn inks(&self) -> (Color, Color) {
        let shade = |shade: Shade| self.style.tone.shade(shade);
        match self.state {
            State::Settled => (shade(Shade::OnFace), shade(Shade::Glyph)),
            State::Aborted => (Tone::Dim.into(), shade(Shade::Edge)),
            State::Lost => (Tone::Bad.into(), shade(Shade::Edge)),
            State::Open => (shade(Shade::OnPale), shade(Shade::OnPale)),
            _ => (shade(Shade::OnPale), shade(Shade::Edge)),
        }
    }

    /// Its glyph, key and value. As the room shrinks, the glyph moves beside the key, then the value goes, then the
    /// glyph, and in a bar the key.
    fn writing(&self, face: Area, height: f32) -> (Part, Text, Text) {
        let (ink, mark) = self.inks();
        let center = face.center();
        let room = face.width - 2.0;
        let is_bar = face.width < BAR_BELOW;
        let value_font = Font::sans(value_size(height));
        let value = if height >= VALUE_FROM && !is_bar { value_font.choose(&self.value, room) } else { String::new() };
        let has_value = !value.is_empty();
        let sign = self.style.sign.filter(|_| self.state != State::Outline);

        // A record without a key, and one that counts for nothing, is written lightly.
        let is_light = self.style == KeyStyle::KEYLESS || matches!(self.state, State::Aborted | State::Outline);
        let size = key_size(height);
        let font = if is_light { Font::sans(size) } else { Font::bold(size) };
        let shows_value_first = self.prefers_value && height < VALUE_FROM && !self.value.is_empty();
        let first_line = if shows_value_first { &self.value } else { &self.key };
        let fits = |key: &&String| font.width(key) <= room;
        let key = if is_bar {
            first_line.iter().filter(|_| sign.is_none()).find(fits).cloned().unwrap_or_default()
        } else {
            font.choose(first_line, room)
        };
        let key_width = font.width(&key);
        let small_glyph = glyph_size(size);

        // Find the middle of each of the three.
        let (glyph, key_at, value_y) = if key.is_empty() {
            (Some((center, (face.width.min(face.height) * 0.5).min(15.0))), center, 0.0)
        } else if height >= LARGE_FROM && sign.is_some() {
            let unit = height / 84.0;
            let drop = if has_value { 0.0 } else { 10.0 };
            let glyph_at = center.offset(0.0, (drop - 21.0) * unit);
            (Some((glyph_at, 17.0 * unit)), center.offset(0.0, (drop + 3.0) * unit), 24.0 * unit)
        } else {
            let half_line = size * 0.65;
            let line = center.offset(0.0, if has_value { -half_line } else { 0.0 });
            let lead = small_glyph + GLYPH_GAP;
            if sign.is_some() && key_width + lead <= room {
                let glyph_at = line.offset(-(key_width - font::slack(key_width) + GLYPH_GAP) / 2.0, 0.5);
                (Some((glyph_at, small_glyph)), line.offset(lead / 2.0, 0.0), half_line)
            } else {
                (None, line, half_line)
            }
        };

        // What is left out is invisible and not absent, so that the number of parts stays the same.
        let is_shown = glyph.is_some() && sign.is_some();
        let (glyph_at, glyph_width) = glyph.unwrap_or((key_at, small_glyph));
        let glyph = Part::icon(self.style.sign.unwrap_or(Icon::Key(0)), glyph_at, glyph_width, mark);
        let value = value_font.text(center.offset(0.0, value_y), value);
        let key = font.text(key_at, key).middle().color(ink);
        (glyph.opacity(if is_shown { 1.0 } else { 0.0 }), key, value.middle().color(ink))
    }
}

/// The line through an aborted record's key, or across its bar.
fn strike(face: Area, key: &Text) -> Part {
    let half = key.width() * 0.47;
    let ends = if half > 0.0 {
        [key.at.offset(-half, 1.0), key.at.offset(half, 1.0)]
    } else {
        [face.at(0.15, 0.85), face.at(0.85, 0.15)]
    };
    Part::line(ends, Tone::Dim, 1.25)
}

fn disc(center: Point, icon: Icon, tone: Tone) -> [Part; 2] {
    let ring = Part::circle(center, SIGN_RADIUS).fill(tone).stroke(Tone::Panel, 1.5);
    [ring, Part::icon(icon, center, 9.5, Tone::Panel).stroke(Tone::Panel, 2.4)]
}

/// A word on the right corner of a tile. On a small tile, it shrinks to an exclamation mark.
pub fn badge(tile: Area, words: &Status) -> [Part; 2] {
    let corner = tile.at(1.0, 0.0);
    let word = Font::SMALL_BOLD.whole(corner, &words.wordings, tile.width - 6.0);
    let Some(word) = word.filter(|_| tile.height >= BADGE_WORD_FROM) else {
        return disc(corner.offset(-3.0, if tile.width < BAR_BELOW { 3.0 } else { 0.0 }), Icon::Alert, words.tone);
    };
    let width = word.width() + 8.0;
    let area = Area::around(corner.offset(2.0 - width / 2.0, -3.0), width, BADGE_HEIGHT);
    let pill = Part::rect(area, BADGE_HEIGHT / 2.0).fill(words.tone).stroke(Tone::Panel, 1.5);
    [pill, Text { at: area.center(), ..word }.middle().tone(Tone::Panel).into()]
}

/// The widest slot that a marker takes.
pub const MARKER_WIDTH: f32 = 40.0;

/// A commit marker or an abort marker in the middle of a slot.
pub fn marker(slot: Area, is_commit: bool) -> [Part; 2] {
    let radius = slot.width.min(slot.height).min(MARKER_WIDTH) / 2.0;
    let (tone, icon) = if is_commit { (Tone::Good, Icon::Check) } else { (Tone::Dim, Icon::Cross) };
    let sign = Part::icon(icon, slot.center(), radius * 0.72, Tone::Panel).stroke(Tone::Panel, 3.0);
    [Part::diamond(slot.center(), radius + 1.0).fill(tone), sign]
}

/// The outline of a marker that is not written yet.
pub fn awaited_marker(slot: Area, tone: Tone) -> Part {
    let radius = slot.width.min(slot.height).min(MARKER_WIDTH) / 2.0;
    Part::diamond(slot.center(), radius).fill(Tone::Panel).stroke(tone, 1.5).dash(Dash::Dashed)
}
