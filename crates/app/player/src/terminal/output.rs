//! What the screen keeps of a command's output: its last lines.

use std::collections::VecDeque;

use kafka_tools::Printed;

/// Lines of one command that are shown once it has ended.
pub(super) const LINES_MAX: usize = 2_000;
/// The same while it runs and the screen is drawn again and again.
pub(super) const RUNNING_LINES_MAX: usize = 300;
/// Bytes that are kept of one command. The last line is kept whatever its length.
const BYTES_MAX: usize = 1024 * 1024;

/// The output of a command on one side.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Output {
    /// Each with its line feed, if it has one yet; true marks standard error.
    lines: VecDeque<(bool, String)>,
    bytes: usize,
    dropped_count: usize,
}

impl Output {
    pub(super) fn of(printed: &Printed) -> Output {
        let mut output = Output::default();
        output.add(printed);
        output
    }

    /// Whether there was anything to add.
    pub(super) fn add(&mut self, printed: &Printed) -> bool {
        let parts = printed.parts();
        parts.iter().for_each(|(is_error, text)| self.write(*is_error, text));
        !parts.is_empty()
    }

    pub(super) fn write(&mut self, is_error: bool, text: &str) {
        for line in text.split_inclusive('\n') {
            match self.lines.back_mut() {
                Some((was_error, last)) if *was_error == is_error && !last.ends_with('\n') => last.push_str(line),
                _ => self.lines.push_back((is_error, line.to_string())),
            }
            self.bytes += line.len();
            while self.lines.len() > LINES_MAX || (self.bytes > BYTES_MAX && self.lines.len() > 1) {
                self.bytes -= self.lines.pop_front().map_or(0, |(_, line)| line.len());
                self.dropped_count += 1;
            }
        }
    }

    /// The last lines, joined where they belong to the same stream.
    fn parts(&self, lines_max: usize) -> Vec<(bool, String)> {
        let skipped = self.lines.len().saturating_sub(lines_max);
        let mut parts: Vec<(bool, String)> = Vec::new();
        if let hidden @ 1.. = self.dropped_count + skipped {
            parts.push((true, format!("The first {hidden} lines are not shown. Add | head to see them.\n")));
        }
        for (is_error, line) in self.lines.iter().skip(skipped) {
            match parts.last_mut() {
                Some((was_error, text)) if was_error == is_error => text.push_str(line),
                _ => parts.push((*is_error, line.clone())),
            }
        }
        parts
    }
}

/// What the screen shows for all sides: their output once if it is the same, and otherwise each under a heading.
pub(super) fn shown(sides: &[&Output], lines_max: usize) -> Vec<(bool, String)> {
    let differs = sides.windows(2).any(|pair| pair[0] != pair[1]);
    let mut parts = Vec::new();
    for (side, output) in (1..).zip(sides).take(if differs { sides.len() } else { 1 }) {
        parts.extend(differs.then(|| (false, format!("# side {side}\n"))));
        parts.extend(output.parts(lines_max));
    }
    parts
}
