//! Measures, shortens and wraps text in the fonts that the site ships.

pub(crate) mod lines;
pub mod size;
mod widths;

use lines::{LongWord, break_lines};

/// No text in a picture is smaller.
pub const SIZE_MIN: f32 = 12.0;
/// Room for a host page that sets a wider `--logarium-sans`.
const SLACK: f32 = 1.1;
/// The advance of every monospaced character, in thousandths of the size.
const MONO: u16 = 605;

/// A typeface.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Face {
    /// Inter.
    #[default]
    Sans,
    /// Inter, semibold.
    Bold,
    /// JetBrains Mono.
    Mono,
    /// JetBrains Mono, semibold.
    MonoBold,
}

impl Face {
    /// Whether it is monospaced.
    pub fn is_mono(self) -> bool {
        matches!(self, Face::Mono | Face::MonoBold)
    }

    /// Whether it is semibold.
    pub fn is_bold(self) -> bool {
        matches!(self, Face::Bold | Face::MonoBold)
    }

    /// The room that one character needs at size 1. Characters outside our fonts get a generous guess.
    fn advance(self, character: char) -> f32 {
        let table = if self.is_bold() { &widths::SEMIBOLD } else { &widths::REGULAR };
        let thousandths = match u32::from(character) {
            0x20..=0xff | 0x2010..=0x2026 | 0x2212 if self.is_mono() => MONO,
            code @ 0x20..=0xff => table[code as usize - 0x20],
            0x2018 | 0x2019 => 320,
            0x590..=0x6ff | 0x2013 | 0x201c | 0x201d | 0x2212 => 680,
            0x202b | 0x202c => 0,
            0x100..=0x58f => 850,
            0x1f000.. | 0x2600..=0x27bf => 1_300,
            _ => 1_020,
        };
        f32::from(thousandths) / 1_000.0 * if self.is_mono() { 1.0 } else { SLACK }
    }
}

/// The width to reserve for a line, slack included.
pub fn width(text: &str, size: f32, face: Face) -> f32 {
    text.chars().map(|character| face.advance(character)).sum::<f32>() * size
}

/// The part of a reserved width that stays empty in our own fonts.
pub fn slack(reserved: f32) -> f32 {
    reserved - reserved / SLACK
}

/// The text, or its start and end around an ellipsis, within `room`. Names often differ only at their ends.
pub fn fit(text: &str, size: f32, face: Face, room: f32) -> String {
    if width(text, size, face) <= room + 0.01 {
        return text.to_owned();
    }
    let mut left = room / size - face.advance('…');
    let mut take = |character: &char, share: f32| {
        let fits = face.advance(*character) <= left - share;
        left -= if fits { face.advance(*character) } else { 0.0 };
        fits
    };
    let head_room = room / size * 0.5;
    let tail: Vec<char> = text.chars().rev().take_while(|character| take(character, head_room)).collect();
    let head: String = text.chars().take_while(|character| take(character, 0.0)).collect();
    if left < 0.0 { String::new() } else { format!("{head}…{}", tail.iter().rev().collect::<String>()) }
}

/// The first wording that fits `room`; if none does, the last one shortened.
pub fn first_that_fits<S: AsRef<str>>(wordings: &[S], size: f32, face: Face, room: f32) -> String {
    let whole = wordings.iter().find(|wording| width(wording.as_ref(), size, face) <= room);
    whole.or(wordings.last()).map(|wording| fit(wording.as_ref(), size, face, room)).unwrap_or_default()
}

/// Breaks text into at most `lines_max` lines within `room`, at the same places as [`crate::Paragraph`]. The last line
/// and a word that is wider than `room` are shortened.
pub fn wrap(text: &str, size: f32, face: Face, room: f32, lines_max: usize) -> Vec<String> {
    let mut lines = break_lines(text, size, face, room, LongWord::Keep);
    let overflow: String = lines.drain(lines_max.min(lines.len())..).collect();
    if let Some(last) = lines.last_mut() {
        last.push_str(&overflow);
    }
    lines.iter().map(|line| fit(line.trim_end(), size, face, room)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shortened_text_fits_and_keeps_its_end() {
        for room in 0..200u8 {
            let fitted = fit("payments-settlement-eu-west-17", 13.0, Face::Bold, f32::from(room));
            assert!(width(&fitted, 13.0, Face::Bold) <= f32::from(room) + 0.02, "{fitted} in {room}");
            assert!(room < 80 || (fitted.starts_with("pa") && fitted.ends_with("17")), "{fitted} in {room}");
        }
    }

    #[test]
    fn text_wraps_at_spaces() {
        assert_eq!(wrap("one two three four", 10.0, Face::Mono, 62.0, 3), ["one two", "three four"]);
        assert_eq!(wrap("one two three four", 10.0, Face::Mono, 62.0, 1), ["one t…four"]);
    }

    #[test]
    fn chinese_wraps_between_characters_but_not_before_punctuation() {
        assert_eq!(wrap("键已移动。旧记录", 10.0, Face::Mono, 42.0, 3), ["键已移", "动。旧记", "录"]);
    }
}
