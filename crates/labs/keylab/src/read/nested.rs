//! Fields inside JSON cells as further columns, such as `payload.key`. They follow the row's own columns.

use super::json_text::{unquote, walk};
use super::rows::Fields;
use super::sample::SampleRow;
use crate::limits;

/// The deepest nesting of objects that is searched.
const DEPTH_MAX: usize = 4;

/// A field inside the JSON object in one of a row's own columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Nested {
    column: usize,
    /// The names of the members that lead to it.
    path: Vec<String>,
}

impl Nested {
    /// The fields that these rows have, other than objects and arrays.
    pub fn find(rows: &[SampleRow]) -> Vec<Self> {
        let mut found = Vec::new();
        for (column, cell) in rows.iter().flat_map(|row| row.cells.iter().enumerate()) {
            Self { column, path: Vec::new() }.find_below(cell, &mut found);
        }
        found
    }

    fn find_below(&mut self, text: &str, found: &mut Vec<Self>) {
        members(text, &mut |name, value| {
            self.path.push(name.to_owned());
            let value = unquote(value);
            if value.starts_with('{') && self.path.len() < DEPTH_MAX {
                self.find_below(&value, found);
            } else if !value.starts_with('[') && found.len() < limits::NESTED_COLUMNS_MAX && !found.contains(self) {
                found.push(self.clone());
            }
            self.path.pop();
        });
    }

    /// Its name, given the names of the row's own columns.
    pub fn name(&self, columns: &[String]) -> String {
        format!("{}.{}", columns.get(self.column).map_or("", String::as_str), self.path.join("."))
    }

    /// Appends its value to the row's own fields. A missing value is null.
    pub fn push(&self, own: &Fields, fields: &mut Fields) {
        push_at(own.get(self.column).map_or("", |field| field.text), &self.path, fields);
    }
}

/// Adds a cell for each nested field to a row of the sample.
pub fn extend(row: &mut SampleRow, nested: &[Nested]) {
    let mut fields = Fields::default();
    for Nested { column, path } in nested {
        push_at(row.cell(*column), path, &mut fields);
    }
    row.cells.extend(fields.iter().map(|field| field.text.to_owned()));
}

fn push_at(text: &str, path: &[String], fields: &mut Fields) {
    let mut value = "null";
    members(text, &mut |name, token| {
        if path.first().is_some_and(|wanted| wanted == name) {
            value = token;
        }
    });
    match path {
        // An object may also be written as a string, as `kcat -J` does.
        [_, rest @ ..] if !rest.is_empty() => push_at(&unquote(value), rest, fields),
        _ => fields.push(&unquote(value), value.starts_with('"')),
    }
}

/// Visits the members of an object, up to where it is cut off or invalid. Any other text has none.
fn members<'a>(text: &'a str, visit: &mut dyn FnMut(&str, &'a str)) {
    let text = text.trim_start();
    if text.starts_with('{') {
        let _ = walk(text, &mut |name, value| visit(&unquote(name), value));
    }
}
