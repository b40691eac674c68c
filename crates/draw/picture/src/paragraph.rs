//! Wraps text to a given width. It also supports right-to-left languages and languages that do not use spaces.

use crate::font::lines::{LongWord, break_lines, words};
use crate::font::{self, Face};
use crate::geometry::{Area, point};
use crate::part::{Text, text};

#[derive(Clone, Debug, Default)]
pub struct Paragraph {
    pub lines: Vec<String>,
    size: f32,
    face: Face,
    is_right_to_left: bool,
}

impl Paragraph {
    pub fn new(content: &str, size: f32, face: Face, room: f32) -> Paragraph {
        let mut lines = break_lines(content, size, face, room, LongWord::Break);
        lines.iter_mut().for_each(|line| line.truncate(line.trim_end().len()));
        Paragraph { lines, size, face, is_right_to_left: is_right_to_left(content) }
    }

    /// Returns the minimum width at which no word has to be broken.
    pub fn width_min(content: &str, size: f32, face: Face) -> f32 {
        words(content).iter().map(|word| font::width(word.trim_end(), size, face)).fold(0.0, f32::max)
    }

    /// If the paragraph is taller than `height`, truncates it and adds an ellipsis.
    pub fn limit(&mut self, height: f32) {
        if self.height() > height {
            self.lines.truncate((height / self.pitch()) as usize);
            self.lines.last_mut().into_iter().for_each(|last| last.push('…'));
        }
    }

    pub fn width(&self) -> f32 {
        self.lines.iter().map(|line| font::width(line, self.size, self.face)).fold(0.0, f32::max)
    }

    /// Wraps text into lines of similar length, to avoid a single word on the last line.
    pub fn balanced(content: &str, size: f32, face: Face, width: f32) -> Paragraph {
        let full = Paragraph::new(content, size, face, width);
        let mut narrower = [0.7, 0.85].into_iter().map(|share| Paragraph::new(content, size, face, width * share));
        let words = |paragraph: &Paragraph| paragraph.lines.iter().flat_map(|line| line.split(' ')).count();
        narrower.find(|it| it.lines.len() == full.lines.len() && words(it) == words(&full)).unwrap_or(full)
    }

    pub fn height(&self) -> f32 {
        self.lines.len() as f32 * self.pitch()
    }

    fn pitch(&self) -> f32 {
        (self.size * 1.4).round()
    }

    /// Returns the lines, centered in an area.
    pub fn centered(&self, area: Area) -> impl Iterator<Item = Text> {
        self.texts(Area::around(area.center(), 0.0, self.height())).map(Text::middle)
    }

    /// Positions the lines, starting at the top of `area`. Right-to-left text is aligned to the right.
    pub fn texts(&self, area: Area) -> impl Iterator<Item = Text> {
        self.lines.iter().enumerate().map(move |(row, line)| {
            let y = area.y + (row as f32 + 0.5) * self.pitch();
            let line = if self.is_right_to_left {
                text(point(area.right(), y), embedded(line)).end()
            } else {
                text(point(area.x, y), line)
            };
            if self.face.is_bold() { line.size(self.size).bold() } else { line.size(self.size) }
        })
    }
}

/// Marks a line as right-to-left. Otherwise, punctuation and Latin words would appear on the wrong side.
fn embedded(line: &str) -> String {
    format!("\u{202b}{line}\u{202c}")
}

/// Returns whether the first word, or most of the words, are written right to left. Checking only the first word would
/// fail for text that starts with a term such as "Kafka".
fn is_right_to_left(content: &str) -> bool {
    let is_own = |sign: char| matches!(sign, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    let words = || content.split_ascii_whitespace().filter(|word| word.contains(char::is_alphabetic));
    let own = words().filter(|word| word.contains(is_own)).count();
    words().next().is_some_and(|first| first.contains(is_own) || 2 * own > words().count())
}
