//! Parses YAML, and JSON with it, into trees. Aliases and merge keys are resolved.

mod scalars;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::InputError;
use saphyr_parser::{Event, Parser, ScalarStyle, ScanError};
use slices::pause;

use crate::report::{Report, unreadable};
use crate::settings::Setting;
use crate::{deciding, templates};
pub(crate) use scalars::Schema;
pub(crate) use text::take;

/// Lines with syntax errors that are skipped. Each one costs another pass over the text.
const ERRORS_MAX: usize = 16;
/// Bytes that are parsed in all passes before indentation is no longer repaired.
const REPARSED_BYTES_MAX: usize = 1024 * 1024;
/// Levels of nesting, counted through aliases.
const DEPTH_MAX: usize = 64;
/// Values of a text once its aliases are expanded. Aliases of aliases grow exponentially.
pub(crate) const SIZE_MAX: usize = 100_000;
/// A long scalar counts as one value for each of this many bytes.
const BYTES_PER_VALUE: usize = 64;
/// Bytes of a dotted name. Longer ones are cut, and then match no config.
const NAME_BYTES_MAX: usize = 256;
/// Stands for a key that is not a scalar.
const COMPLEX_KEY: &str = "?";

/// A node of a tree. An alias shares the node of its anchor.
#[derive(Clone, Debug)]
pub(crate) enum Node {
    /// Only a plain scalar, one without quotes or a tag, can be null, a boolean or a number.
    Scalar { text: Rc<str>, is_plain: bool },
    /// The items, whose keys are empty.
    List(Rc<[Entry]>),
    /// A key that is written twice is here twice.
    Map(Rc<[Entry]>),
}

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub line: usize,
    pub key: Rc<str>,
    pub value: Node,
}

impl Node {
    /// The entries of a map or the items of a list.
    pub fn entries(&self) -> &[Entry] {
        match self {
            Node::Scalar { .. } => &[],
            Node::List(entries) | Node::Map(entries) => entries,
        }
    }

    pub fn get(&self, key: &str) -> Option<&Node> {
        self.entries().iter().rfind(|entry| &*entry.key == key).map(|entry| &entry.value)
    }

    pub fn line_of(&self, key: &str) -> Option<usize> {
        self.entries().iter().rfind(|entry| &*entry.key == key).map(|entry| entry.line)
    }

    /// What a copy of the node counts against [`SIZE_MAX`].
    pub fn size(&self) -> usize {
        match self {
            Node::Scalar { text, .. } => 1 + text.len() / BYTES_PER_VALUE,
            _ => 1 + self.entries().iter().map(|it| it.key.len() / BYTES_PER_VALUE + it.value.size()).sum::<usize>(),
        }
    }

    /// The value of a scalar that is not null.
    pub fn text(&self, schema: Schema) -> Option<String> {
        match self {
            Node::Scalar { text, is_plain: true } => schema.resolve(text),
            Node::Scalar { text, .. } => Some(text.trim().to_string()),
            _ => None,
        }
    }

    /// The scalars below this node under their dotted paths, as Spring Boot sees them. Null is the empty string, and
    /// the scalars of a list are joined with commas.
    pub fn flatten(&self, path: &str, line: usize, settings: &mut Vec<Setting>) {
        let is_scalar = |entry: &Entry| matches!(entry.value, Node::Scalar { .. });
        let value = match self {
            Node::Scalar { .. } => self.text(Schema::Spring).unwrap_or_default(),
            Node::List(items) if items.iter().all(is_scalar) => {
                items.iter().filter_map(|item| item.value.text(Schema::Spring)).collect::<Vec<_>>().join(",")
            }
            Node::List(entries) | Node::Map(entries) => {
                for Entry { line, key, value } in entries.iter() {
                    let mut path = format!("{path}{}{key}", if path.is_empty() || key.is_empty() { "" } else { "." });
                    path.truncate(path.floor_char_boundary(NAME_BYTES_MAX));
                    value.flatten(&path, *line, settings);
                }
                return;
            }
        };
        settings.extend((!path.is_empty()).then(|| Setting { line, name: path.to_string(), value }));
    }
}

/// The documents of a text. A line with a syntax error is skipped if that cannot move other lines to another parent.
/// `offset` is added to the line of each entry.
pub(crate) async fn documents(
    mut lines: Vec<String>,
    offset: usize,
    report: &mut Report,
) -> Result<Vec<Node>, InputError> {
    let (mut skipped, mut parsed_bytes) = (Vec::new(), 0);
    loop {
        let joined = lines.join("\n");
        parsed_bytes += joined.len();
        let error = match parse(&joined, offset).await {
            Ok(documents) => {
                // The line may be a part of a secret that nothing marks as one, so it is not quoted.
                skipped
                    .into_iter()
                    .for_each(|(number, info)| report.skip(number, "", format!("Not valid YAML: {info}.")));
                return Ok(documents);
            }
            Err(Failure::Syntax(error)) if !error.info().contains("recursion limit") => error,
            Err(Failure::TooLarge) => return Err(too_large(format!("more than {SIZE_MAX} values, counting aliases"))),
            Err(_) => return Err(too_large(format!("more than {DEPTH_MAX} levels of nesting"))),
        };
        let number = error.marker().line().clamp(1, lines.len());
        if parsed_bytes < REPARSED_BYTES_MAX && text::indent_continuation(&mut lines, number - 1, &error) {
            continue;
        }
        skipped.push((number, error.info().to_string()));
        if skipped.len() > ERRORS_MAX || !text::is_leaf(&lines, number - 1) {
            let (number, info) = &skipped[0];
            return Err(unreadable(format!("Line {number} is not valid YAML or JSON: {info}.")));
        }
        let line = std::mem::take(&mut lines[number - 1]);
        // A value such as `@acks@` or `{{ acks }}s` is not YAML until it is filled in.
        match line
            .split_once(": ")
            .filter(|(_, value)| !value.starts_with('"') && templates::cause(value.trim()).is_some())
        {
            Some((key, _)) => lines[number - 1] = format!("{key}: \"{}\"", templates::PLACEHOLDER),
            None => deciding::mention_line(number, &line, true, report),
        }
    }
}

fn too_large(what: String) -> InputError {
    InputError::new("import.too_large", format!("The YAML or JSON has {what}, which is the limit."))
        .hint("Use only the part that is about Kafka.")
}

enum Failure {
    Syntax(ScanError),
    TooLarge,
    TooDeep,
}

/// A finished node with what it costs to walk it.
#[derive(Clone)]
struct Measured {
    node: Node,
    size: usize,
    height: usize,
}

/// An open map or list.
#[derive(Default)]
struct Level {
    is_map: bool,
    anchor: usize,
    line: usize,
    entries: Vec<Entry>,
    /// The key whose value comes next, and its line.
    key: Option<(Rc<str>, usize)>,
    /// The size of the text so far when it was opened.
    size_before: usize,
    height: usize,
}

async fn parse(text: &str, offset: usize) -> Result<Vec<Node>, Failure> {
    let (mut documents, mut levels, mut size) = (Vec::new(), Vec::<Level>::new(), 0);
    let mut anchors = BTreeMap::<usize, Measured>::new();
    for event in Parser::new_from_str(text) {
        pause().await;
        let (event, span) = event.map_err(Failure::Syntax)?;
        let mut line = offset + span.start.line();
        let (finished, anchor) = match event {
            Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) if levels.len() < DEPTH_MAX => {
                let is_map = matches!(event, Event::MappingStart(..));
                levels.push(Level { is_map, anchor, line, size_before: size, ..Level::default() });
                continue;
            }
            Event::MappingStart(..) | Event::SequenceStart(..) => return Err(Failure::TooDeep),
            Event::MappingEnd | Event::SequenceEnd => {
                let Some(level) = levels.pop() else { continue };
                let node = match &level.entries[..] {
                    // To YAML, `{{ acks }}` is a map whose key is a map.
                    [only] if &*only.key == COMPLEX_KEY => {
                        Node::Scalar { text: templates::PLACEHOLDER.into(), is_plain: false }
                    }
                    _ if level.is_map => Node::Map(merged(level.entries)),
                    _ => Node::List(level.entries.into()),
                };
                (size, line) = (size + 1, level.line);
                (Measured { node, size: size - level.size_before, height: level.height + 1 }, level.anchor)
            }
            Event::Alias(anchor) => {
                // An anchor that is still open contains its own alias.
                let measured = anchors.get(&anchor).ok_or(Failure::TooDeep)?.clone();
                size += measured.size;
                (measured, 0)
            }
            Event::Scalar(text, style, anchor, tag) => {
                // Hidden here, so that no alias or placeholder can copy it to a harmless name.
                let key = levels.last().and_then(|level| level.key.as_ref());
                let is_secret = !text.is_empty() && key.is_some_and(|(key, _)| secrets::is_secret_name(key));
                let is_plain = style == ScalarStyle::Plain && tag.is_none_or(|tag| tag.suffix != "str");
                let is_null = is_plain && Schema::Compose.resolve(&text).is_none();
                let text: Rc<str> = if is_secret && !is_null { secrets::HIDDEN.into() } else { text.into() };
                let node = Node::Scalar { text, is_plain };
                size += node.size();
                (Measured { size: node.size(), node, height: 0 }, anchor)
            }
            _ => continue,
        };
        if size > SIZE_MAX || finished.height > DEPTH_MAX {
            return Err(if size > SIZE_MAX { Failure::TooLarge } else { Failure::TooDeep });
        }
        if anchor > 0 {
            anchors.insert(anchor, finished.clone());
        }
        match levels.last_mut() {
            Some(level) => level.push(finished, line),
            None => documents.push(finished.node),
        }
    }
    Ok(documents)
}

impl Level {
    fn push(&mut self, Measured { node, height, .. }: Measured, line: usize) {
        self.height = self.height.max(height);
        match (self.key.take(), node) {
            (Some((key, line)), value) => self.entries.push(Entry { line, key, value }),
            (None, value) if !self.is_map => self.entries.push(Entry { line, key: "".into(), value }),
            (None, Node::Scalar { text, .. }) => self.key = Some((text, line)),
            (None, _) => self.key = Some((COMPLEX_KEY.into(), line)),
        }
    }
}

/// Applies the merge keys of a map: its own keys win, and then the earlier of the merged maps. A key that wins replaces
/// the other value whole, even if both are maps.
fn merged(entries: Vec<Entry>) -> Rc<[Entry]> {
    let (merges, own): (Vec<Entry>, Vec<Entry>) = entries.into_iter().partition(|entry| &*entry.key == "<<");
    let mut keys: BTreeSet<Rc<str>> = own.iter().map(|entry| Rc::clone(&entry.key)).collect();
    let maps = merges.iter().flat_map(|merge| match &merge.value {
        Node::List(items) => items.iter().map(|item| &item.value).collect(),
        map => vec![map],
    });
    let inherited = maps.flat_map(Node::entries).filter(|entry| keys.insert(Rc::clone(&entry.key)));
    inherited.cloned().chain(own).collect()
}
