//! Breaks text into lines, also in languages that do not use spaces.

use super::{Face, width};

/// Characters that must not start a line.
const CLOSING: &str = "，。、；：？！）］｝〉》」』】〕”’…・ー々っゃゅょッャュョ,.;:?!)]%";
/// Characters that must not end a line.
const OPENING: &str = "（［｛〈《「『【〔“‘([เแโใไ";
const JOINER: char = '\u{200d}';

/// What [`break_lines`] does with a word that is wider than a line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LongWord {
    /// The word continues on the next line.
    Break,
    /// The word gets a line of its own, which is too wide.
    Keep,
}

/// Breaks text into lines within `room`. A line that was broken at a space ends with that space.
pub fn break_lines(content: &str, size: f32, face: Face, room: f32, long_word: LongWord) -> Vec<String> {
    let fits = |line: &str| width(line.trim_end(), size, face) <= room;
    let content = content.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    let mut lines: Vec<String> = Vec::new();
    for word in words(&content) {
        let stays_whole = long_word == LongWord::Keep || fits(word);
        for piece in if stays_whole { vec![word] } else { split(word, starts_character) } {
            match lines.last_mut() {
                Some(line) if fits(&format!("{line}{piece}")) => line.push_str(piece),
                _ => lines.push(piece.to_owned()),
            }
        }
    }
    lines
}

/// Splits text at every place where a line may break.
pub fn words(content: &str) -> Vec<&str> {
    split(content, may_break)
}

/// Splits text into pieces. `is_boundary` receives the current piece and the next character, and returns true to start
/// a new piece.
fn split(content: &str, is_boundary: fn(&str, char) -> bool) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    for (at, next) in content.char_indices().skip(1) {
        if is_boundary(&content[start..at], next) {
            pieces.push(&content[start..at]);
            start = at;
        }
    }
    pieces.extend((!content.is_empty()).then(|| &content[start..]));
    pieces
}

fn may_break(before: &str, next: char) -> bool {
    let is_unspaced = |sign: char| matches!(sign, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}' | '\u{1f000}'..);
    let is_glued = CLOSING.contains(next) || before.ends_with(|sign| OPENING.contains(sign));
    let is_beside_unspaced = is_unspaced(next) || before.ends_with(is_unspaced);
    before.ends_with(' ') || (is_beside_unspaced && !is_glued && starts_character(before, next))
}

/// Whether `next` starts a new grapheme, instead of continuing an accented letter, a flag or a joined emoji.
fn starts_character(before: &str, next: char) -> bool {
    let is_flag_half = |sign: &char| matches!(sign, '\u{1f1e6}'..='\u{1f1ff}');
    let ends_flag = is_flag_half(&next) && before.chars().rev().take_while(is_flag_half).count() % 2 == 1;
    let is_mark = matches!(
        u32::from(next),
        0x300..=0x36f | 0x591..=0x5c7 | 0x64b..=0x65f | 0x93a..=0x94f | 0xe30..=0xe3a | 0xe47..=0xe4e | 0x20e3
            | 0x3099..=0x309a | 0xfe00..=0xfe0f | 0x1f3fb..=0x1f3ff | 0xe0020..=0xe01ef
    );
    !(ends_flag || is_mark || next == ' ' || next == JOINER || before.ends_with(JOINER))
}
