//! Flattens YAML, and JSON with it, into dotted names and values, as Spring Boot does.

use std::collections::BTreeMap;
use std::ops::Range;

use saphyr_parser::{Event, Parser};

use crate::Report;
use crate::configs::Setting;
use crate::names::is_variable;
use crate::reading::pause;

/// Lines with syntax errors that are skipped. Each one costs another pass over the text.
const ERRORS_MAX: usize = 16;
/// Bytes of a dotted name. Longer ones are cut, and then match no config.
const NAME_BYTES_MAX: usize = 512;
/// Settings that the aliases of one text may copy. Aliases of aliases would otherwise grow exponentially.
const COPIES_MAX: usize = 5_000;

/// An open mapping or sequence.
struct Level {
    path: String,
    is_mapping: bool,
    /// The key whose value comes next, and its line.
    key: Option<(String, usize)>,
    /// The number of its anchor, or 0, and the index of its first setting.
    anchor: usize,
    first: usize,
}

/// What the anchors of a document stand for: a value, or the path of a collection and where its settings are.
#[derive(Default)]
struct Anchors {
    scalars: BTreeMap<usize, String>,
    collections: BTreeMap<usize, (String, Range<usize>)>,
    copy_count: usize,
}

/// Whether a text has nested keys or is one object. Flat `name: value` lines are also valid properties.
pub(crate) fn is_yaml(lines: &[String]) -> bool {
    let content = || lines.iter().filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#'));
    let indent = |line: &str| line.len() - line.trim_start().len();
    let opens = |(line, next): (&String, &String)| {
        let key = line.split(" #").next().unwrap_or_default().trim().strip_suffix(':');
        let is_nested = indent(next) > indent(line) || next.trim_start().starts_with("- ");
        is_nested && key.is_some_and(|key| !key.contains([' ', '=']))
    };
    content().next().is_some_and(|line| line.trim_start().starts_with('{'))
        || content().zip(content().skip(1)).any(opens)
}

/// The settings of each document. A line with a syntax error is skipped, so that the others can be read.
pub(crate) async fn documents(lines: &[String], report: &mut Report) -> Vec<Vec<Setting>> {
    let mut lines: Vec<String> = lines.iter().map(|line| line.replace('\t', "  ")).collect();
    let mut errors = 0;
    loop {
        let (mut documents, mut aliases) = (Vec::new(), Vec::new());
        let result = flatten(&lines.join("\n"), &mut documents, &mut aliases).await;
        if let Err(error) = result {
            let number = error.marker().line().clamp(1, lines.len());
            errors += 1;
            if errors <= ERRORS_MAX && !lines[number - 1].trim().is_empty() {
                // The line may be a part of a secret that nothing marks as one, so it is not quoted.
                report.skip(number, "", format!("Not valid YAML: {}.", error.info()));
                lines[number - 1].clear();
                continue;
            }
            report.note(format!("The YAML cannot be read from line {number} on: {}.", error.info()));
        }
        for number in aliases {
            report.skip(
                number,
                "",
                "This YAML alias is not expanded: it stands for a secret, a key or too many configs.",
            );
        }
        return documents;
    }
}

async fn flatten(
    text: &str,
    documents: &mut Vec<Vec<Setting>>,
    aliases: &mut Vec<usize>,
) -> Result<(), saphyr_parser::ScanError> {
    let mut levels: Vec<Level> = Vec::new();
    let mut anchors = Anchors::default();
    for event in Parser::new_from_str(text) {
        pause().await;
        let (event, span) = event?;
        let line = span.start.line();
        match event {
            Event::DocumentStart(_) => {
                documents.push(Vec::new());
                anchors = Anchors { copy_count: anchors.copy_count, ..Anchors::default() };
            }
            Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                let path = levels.last_mut().map(|level| level.take_path(line).0).unwrap_or_default();
                let is_mapping = matches!(event, Event::MappingStart(..));
                levels.push(Level { path, is_mapping, key: None, anchor, first: documents.last().map_or(0, Vec::len) });
            }
            Event::MappingEnd | Event::SequenceEnd => {
                if let Some(Level { path, anchor: anchor @ 1.., first, .. }) = levels.pop() {
                    anchors.collections.insert(anchor, (path, first..documents.last().map_or(0, Vec::len)));
                }
            }
            Event::Alias(anchor) => {
                if let (Some(level), Some(settings)) = (levels.last_mut(), documents.last_mut())
                    && !anchors.expand(anchor, level, line, settings)
                {
                    aliases.push(level.take_path(line).1);
                }
            }
            Event::Scalar(value, _, anchor, _) => match (levels.last_mut(), documents.last_mut()) {
                (Some(level), _) if level.is_mapping && level.key.is_none() => level.key = Some((value.into(), line)),
                (Some(level), Some(settings)) => {
                    add(level, value.trim(), line, settings);
                    if anchor > 0 && settings.last().is_some_and(|last| !is_secret(last)) {
                        anchors.scalars.insert(anchor, value.trim().to_string());
                    }
                }
                _ => {}
            },
            _ => {}
        }
    }
    Ok(())
}

fn is_secret(setting: &Setting) -> bool {
    secrets::is_secret(&setting.name, &setting.value)
}

impl Anchors {
    /// Adds what an alias stands for as the next value of `level`. False if it cannot.
    fn expand(&mut self, anchor: usize, level: &mut Level, line: usize, settings: &mut Vec<Setting>) -> bool {
        let (scalar, collection) = (self.scalars.get(&anchor), self.collections.get(&anchor));
        // A long value counts as several.
        let weight = |value: &str| 1 + value.len() / NAME_BYTES_MAX;
        let copied = collection.filter(|_| self.copy_count <= COPIES_MAX).map_or(&[][..], |it| &settings[it.1.clone()]);
        self.copy_count += copied.iter().map(|it| &it.value).chain(scalar).map(|value| weight(value)).sum::<usize>();
        if self.copy_count > COPIES_MAX || (level.is_mapping && level.key.is_none()) || copied.iter().any(is_secret) {
            return false;
        }
        let Some((source, _)) = collection else {
            return scalar.map(|value| add(level, value, line, settings)).is_some();
        };
        let (path, line) = level.take_path(line);
        // The variables of a Compose file have no path, and have been read where the anchor is.
        let rename = |setting: &Setting| {
            let mut name = format!("{path}{}", setting.name.strip_prefix(source.as_str())?);
            name.truncate(name.floor_char_boundary(NAME_BYTES_MAX));
            Some(Setting { line, name, value: setting.value.clone() })
        };
        let copies: Vec<Setting> = copied.iter().filter_map(rename).collect();
        settings.extend(copies);
        true
    }
}

impl Level {
    /// The name and the line of the value that comes next.
    fn take_path(&mut self, line: usize) -> (String, usize) {
        let Some((key, line)) = self.key.take() else { return (self.path.clone(), line) };
        // A merge key puts the entries of its value into this mapping.
        if key == "<<" {
            return (self.path.clone(), line);
        }
        let mut path = if self.path.is_empty() || is_variable(&key) { key } else { format!("{}.{key}", self.path) };
        path.truncate(path.floor_char_boundary(NAME_BYTES_MAX));
        (path, line)
    }
}

/// An item of a sequence is either a variable of a Compose file, or part of a comma-separated list.
fn add(level: &mut Level, value: &str, line: usize, settings: &mut Vec<Setting>) {
    let (name, line) = level.take_path(line);
    let variable = value.split_once('=').filter(|(name, _)| !level.is_mapping && is_variable(name));
    match (variable, settings.last_mut()) {
        (Some((name, value)), _) => settings.push(Setting { line, name: name.to_string(), value: value.to_string() }),
        (None, Some(last)) if !level.is_mapping && last.name == name => last.value.push_str(&format!(",{value}")),
        (None, _) => settings.push(Setting { line, name, value: value.to_string() }),
    }
}
