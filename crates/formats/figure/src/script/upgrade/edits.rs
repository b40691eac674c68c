//! Small additions to figure text, which leave everything else as the author wrote it, on the same lines.

use std::ops::Range;

use crate::problem::Place;
use crate::script::Line;
use crate::syntax::INVISIBLE;

#[derive(Default)]
pub struct Edits {
    /// Each with a position in the statement that it changes.
    changes: Vec<(Place, Change)>,
    /// New lines, each as its start and its options.
    declarations: Vec<(String, Vec<String>)>,
}

#[derive(PartialEq)]
enum Change {
    /// Removes a config from the `unset` option.
    KeepConfig(&'static str),
    AddOption(String),
    /// Adds an action after the statement.
    AddAction(String),
}

impl Edits {
    pub fn add_option(&mut self, place: Place, option: String) {
        self.changes.push((place, Change::AddOption(option)));
    }

    pub fn add_action(&mut self, place: Place, action: String) {
        self.changes.push((place, Change::AddAction(action)));
    }

    pub fn keep_config(&mut self, place: Place, config: &'static str) {
        self.changes.push((place, Change::KeepConfig(config)));
    }

    /// Adds an option to a new line at the end, which starts with `start`.
    pub fn declare(&mut self, start: String, option: String) {
        match self.declarations.iter_mut().find(|(known, _)| *known == start) {
            Some((_, options)) if options.contains(&option) => {}
            Some((_, options)) => options.push(option),
            None => self.declarations.push((start, vec![option])),
        }
    }

    pub fn apply(self, text: &str) -> String {
        if self.changes.is_empty() && self.declarations.is_empty() {
            return text.to_owned();
        }

        // The parser counts lines and columns in this form.
        let text = text.replace("\r\n", "\n").replace(['\r', '\u{2028}'], "\n").replace(INVISIBLE, "");
        let mut lines = Vec::from_iter(text.split('\n').map(|line| (line, Vec::new())));
        for (place, change) in &self.changes {
            lines[place.line - 1].1.push((place.column, change));
        }
        let lines = Vec::from_iter(lines.iter().map(|(line, changes)| changed(line, changes)));

        let mut text = lines.join("\n");
        let ending = text.split_off(text.trim_end().len());
        for (start, options) in &self.declarations {
            text.push_str(&format!("\n{start} {}", options.join(" ")));
        }
        text + &ending
    }
}

/// Applies the changes to each statement of a line, from the last one, so that the earlier columns stay valid.
fn changed(line: &str, changes: &[(usize, &Change)]) -> String {
    let mut result = line.to_owned();
    if changes.is_empty() {
        return result;
    }
    let offset = |column: usize| line.char_indices().nth(column - 1).map_or(line.len(), |(offset, _)| offset);
    for span in statements(line).into_iter().rev() {
        let mut own: Vec<&Change> = Vec::new();
        for (column, change) in changes {
            if span.contains(&offset(*column)) && !own.contains(change) {
                own.push(change);
            }
        }
        let statement = own.into_iter().fold(line[span.clone()].to_owned(), with_change);
        result.replace_range(span, &statement);
    }
    result
}

/// Returns the byte range of each statement, without the semicolons and the comment.
fn statements(line: &str) -> Vec<Range<usize>> {
    let terms = Line::new(line).terms;
    let statements = terms.split(|term| term.value == ";");
    statements.filter_map(|terms| Some(terms.first()?.span.start..terms.last()?.span.end)).collect()
}

fn with_change(statement: String, change: &Change) -> String {
    match change {
        Change::AddOption(option) => format!("{statement} {option}"),
        Change::AddAction(action) => format!("{statement}; {action}"),
        Change::KeepConfig(config) => {
            let line = Line::new(&statement);
            let listed = line.option("unset").unwrap_or_default().split(',');
            let others = Vec::from_iter(listed.filter(|name| name.trim() != *config)).join(",");
            line.with_option("unset", Some(&*others).filter(|others| !others.is_empty()))
        }
    }
}
