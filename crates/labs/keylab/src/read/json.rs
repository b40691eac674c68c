//! JSON as rows: one value per line (`kcat -J`), pretty-printed values (`rpk`, `jq`), an array anywhere in one
//! document, or an object that maps keys to counts.

use super::json_text::{Stop, gap, member, name, token, unquote, walk};
use super::rows::{Fields, Scan};
use super::sample::Head;
use super::{names, noise};
use crate::{Reason, limits};

/// How deep inside a document the array of records is looked for.
const DEPTH_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JsonFormat {
    rows: Rows,
    /// Bytes before the first row that have not been passed yet.
    before: usize,
    is_closed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Rows {
    /// With the names of their members.
    Objects(Vec<String>),
    /// Scalars, or arrays whose items are the fields.
    Values,
    /// The members of one object.
    Counts,
}

impl JsonFormat {
    pub fn detect(head: Head<'_>) -> Option<Self> {
        let is_noise = |line: &&str| line.trim().is_empty() || noise::describe(line.trim_end()).is_some();
        let skipped: usize = head.text.split_inclusive('\n').take_while(is_noise).map(str::len).sum();
        let mut text = head.text[skipped..].trim_start();
        // `tail -c` and log rotation leave a partial first line.
        if !text.starts_with(['{', '[']) {
            let (first, rest) = text.split_once('\n')?;
            text = Some(rest).filter(|rest| first.ends_with('}') && rest.starts_with("{\""))?;
        }
        let is_one_document = match token(text) {
            // A key and a value that are both JSON are the console consumer's output.
            Ok((_, rest)) if has_more_fields(rest) => return None,
            Ok((_, rest)) => !gap(rest).starts_with(['{', '[']),
            Err(Stop::End) => true,
            // One flaw, such as a trailing comma, does not make it something else.
            Err(Stop::Invalid { .. }) => {
                gap(&text[1..]).starts_with(['"', '{']).then_some(())?;
                text.starts_with('[')
            }
        };
        let format = |rows, start: &str| Self { rows, before: head.text.len() - start.len(), is_closed: false };
        if is_one_document && let Some(items) = find_array(text, 0) {
            return Some(format(rows_of(items), items));
        }
        if is_one_document && is_counts(text) {
            return Some(format(Rows::Counts, &text[1..]));
        }
        Some(format(rows_of(text), head.text))
    }

    /// For input that the user declares to be JSON although it does not start like it.
    pub fn of_values(head: Head<'_>) -> Self {
        Self { rows: rows_of(head.text), before: 0, is_closed: false }
    }

    /// Whether there is one object per line and no member is named like a key. Each object may then be a key itself.
    pub fn has_no_key(&self) -> bool {
        let is_key = |name: &String| names::key_rank(name).is_some() || names::is_count(name);
        self.before == 0 && matches!(&self.rows, Rows::Objects(members) if !members.iter().any(is_key))
    }

    pub fn columns(&self) -> Option<Vec<String>> {
        match &self.rows {
            Rows::Objects(members) => Some(members.clone()),
            Rows::Counts => Some(vec!["key".to_owned(), "count".to_owned()]),
            Rows::Values => None,
        }
    }

    pub fn scan(&mut self, text: &str, at_end: bool, fields: &mut Fields) -> Scan {
        if self.before > 0 {
            return Scan::Filler(std::mem::take(&mut self.before));
        }
        let start = text.len() - gap(text).len();
        if start > 0 {
            return Scan::Filler(start);
        }
        if text.starts_with([']', '}']) {
            self.is_closed |= text.starts_with(']');
            return Scan::Filler(1);
        }
        // Several pages of an API's results may follow each other.
        if self.is_closed && text.starts_with('[') {
            self.is_closed = false;
            return Scan::Filler(1);
        }
        let stop = match self.read_row(text, fields) {
            // A number may continue in the next chunk.
            Ok(("", _)) if !at_end => return Scan::Incomplete,
            Ok((rest, result)) => return Scan::Row(text.len() - rest.len(), result),
            Err(stop) => stop,
        };
        let Stop::Invalid { left } = stop else {
            let reason = Reason::Expected("the rest of this JSON value, but the input ends");
            return if at_end { Scan::Row(text.len(), Err(reason)) } else { Scan::Incomplete };
        };
        // Parsing resumes at the line of the error, which may be a valid row after a truncated one.
        let valid = &text.as_bytes()[..text.len() - left];
        let Some(end) = valid.iter().rposition(|byte| *byte == b'\n').or_else(|| text.find('\n')) else {
            return Scan::Incomplete;
        };
        Scan::Row(end + 1, Err(noise::describe(&text[..end]).map_or(Reason::Expected("valid JSON"), Reason::NotData)))
    }

    fn read_row<'a>(&self, text: &'a str, fields: &mut Fields) -> Result<(&'a str, Result<(), Reason>), Stop> {
        let rest = match &self.rows {
            _ if self.is_closed && text.starts_with('"') => {
                return Ok((member(text)?.2, Err(Reason::NotData("A JSON field outside the array of records"))));
            }
            Rows::Counts => {
                let (name, value, rest) = member(text)?;
                push(name, fields);
                push(value, fields);
                rest
            }
            Rows::Objects(members) if text.starts_with('{') => {
                // Some tools leave out a key that is null.
                let mut values = vec!["null"; members.len()];
                let rest = walk(text, &mut |name, value| {
                    let name = unquote(name);
                    if let Some(index) = members.iter().position(|member| *member == name) {
                        values[index] = if name == "key" { without_envelope(value) } else { value };
                    }
                })?;
                values.into_iter().for_each(|value| push(value, fields));
                rest
            }
            Rows::Objects(_) => {
                let end = text.find('\n').ok_or(Stop::End)?;
                let reason = noise::describe(&text[..end]).map_or(Reason::Expected("a JSON object"), Reason::NotData);
                // An item of an array on one line must not take the other items with it.
                let item = token(text).ok().filter(|(_, rest)| rest.starts_with([',', ']']));
                return Ok((item.map_or(&text[end..], |(_, rest)| rest), Err(reason)));
            }
            Rows::Values if text.starts_with('[') => walk(text, &mut |_, value| push(value, fields))?,
            Rows::Values => {
                let (value, rest) = token(text)?;
                push(value, fields);
                rest
            }
        };
        Ok((rest, Ok(())))
    }
}

/// Whether a value is followed on its line by something other than the next value.
fn has_more_fields(rest: &str) -> bool {
    let line = rest.lines().next().unwrap_or_default();
    !line.trim_matches([' ', '\t', ',', ';']).is_empty() && !line.starts_with('{')
}

/// The key inside Kafka Connect's or a web console's `{"payload": …}`, or inside Avro's `{"string": …}`.
fn without_envelope(key: &str) -> &str {
    let mut inner = key;
    if key.starts_with('{') {
        // The key has been read once already, so it is valid.
        let _ = walk(key, &mut |name, value| {
            if matches!(name, "\"payload\"" | "\"string\"") {
                inner = value;
            }
        });
    }
    inner
}

fn push(token: &str, fields: &mut Fields) {
    fields.push(&unquote(token), token.starts_with('"'));
}

/// The items of the first array of records in a document that is not a record itself.
fn find_array(text: &str, depth: usize) -> Option<&str> {
    if let Some(items) = text.strip_prefix('[') {
        return (depth == 0 || !gap(items).starts_with(']')).then_some(items);
    }
    let mut rest = gap(text.strip_prefix('{').filter(|_| depth < DEPTH_MAX)?);
    let mut found = None;
    while let Ok((name, value)) = name(rest) {
        if unquote(name).eq_ignore_ascii_case("key") && !value.starts_with('[') {
            return None;
        }
        let items = find_array(value, depth + 1);
        let has_objects = |items: Option<&str>| items.is_some_and(|items| gap(items).starts_with('{'));
        if found.is_none() || has_objects(items) && !has_objects(found) {
            found = items;
        }
        let Ok((_, after)) = token(value) else { break };
        rest = gap(after);
    }
    found
}

fn is_counts(text: &str) -> bool {
    let (mut members, mut counts) = (0, 0);
    // The head may end inside the object.
    let _ = walk(text, &mut |name, value| {
        members += 1;
        let is_field = names::key_rank(&unquote(name)).is_some_and(|rank| rank <= names::RANK_ID);
        counts += usize::from(!is_field && value.starts_with(|it: char| it.is_ascii_digit()));
    });
    members > 0 && members == counts
}

/// What the values at the start of `text` are.
fn rows_of(text: &str) -> Rows {
    let mut members: Vec<String> = Vec::new();
    let mut rest = gap(text);
    for _ in 0..limits::SAMPLE_ROWS_MAX {
        let mut add = |name, _| {
            let name = unquote(name);
            if members.len() < limits::COLUMNS_MAX && !members.iter().any(|member| *member == name) {
                members.push(name.into_owned());
            }
        };
        let after = if rest.starts_with('{') { walk(rest, &mut add) } else { token(rest).map(|(_, after)| after) };
        match (after, rest.split_once('\n')) {
            (Ok(after), _) => rest = gap(after),
            (Err(Stop::Invalid { .. }), Some((_, next))) if !rest.starts_with(']') => rest = gap(next),
            _ => break,
        }
    }
    // These are Kafka records, and those at the start have no key.
    let has = |wanted: &str| members.iter().any(|member| member.eq_ignore_ascii_case(wanted));
    if has("partition") && has("offset") && !members.iter().any(|member| names::key_rank(member).is_some()) {
        members.push("key".to_owned());
    }
    if members.is_empty() { Rows::Values } else { Rows::Objects(members) }
}
