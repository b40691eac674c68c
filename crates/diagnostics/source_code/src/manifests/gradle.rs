//! Reads Gradle scripts, properties and version catalogs. It assumes one dependency or variable per line.

use std::collections::BTreeMap;

use super::java::{self, Dependency, Source};
use super::version::Version;

/// The words to skip between a name and its version.
const FILLERS: [&str; 13] = [
    "def",
    "val",
    "var",
    "const",
    "String",
    "ext",
    "extra",
    "set",
    "by",
    "property",
    "version",
    "version.ref",
    "strictly",
];

/// The words of each line, without comments.
fn lines(text: &str) -> Vec<(usize, Vec<&str>)> {
    let mut is_in_comment = false;
    let mut lines = Vec::new();
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        if is_in_comment || line.starts_with("/*") {
            is_in_comment = !line.contains("*/");
            continue;
        }
        let code = line.split("//").flat_map(|part| part.split('#')).next().unwrap_or_default();
        let words = code.split(|c: char| !c.is_alphanumeric() && !"._-+".contains(c));
        if !code.starts_with("test") && !code.contains(",)") {
            lines.push((number, words.filter(|word| !word.is_empty() && !FILLERS.contains(word)).collect()));
        }
    }
    lines
}

fn is_number(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit())
}

fn variable(word: &str) -> &str {
    ["rootProject.", "project.", "ext.", "versions."].iter().fold(word, |word, scope| word.trim_start_matches(scope))
}

fn source_of_variable(name: &str) -> Option<Source> {
    match name.replace(['.', '_', '-'], "").to_lowercase().as_str() {
        "kafkaversion" | "kafkaclientversion" | "kafkaclientsversion" => Some(Source::Property),
        "springbootversion" => Some(Source::SpringBoot),
        _ => None,
    }
}

pub(super) fn script(text: &str) -> Vec<Version> {
    let lines = lines(text);
    let mut variables = BTreeMap::new();
    for (line, words) in &lines {
        if let [name, value] = words[..]
            && is_number(value)
        {
            variables.insert(variable(name), (value, *line));
        }
    }
    let mut dependencies = Vec::new();
    for (line, words) in &lines {
        let Some(at) = words.iter().position(|word| word.starts_with("org.")) else { continue };
        let Some((source, word)) = words[at..].windows(2).rev().find_map(|pair| Some((Source::of(pair[0])?, pair[1])))
        else {
            continue;
        };
        // The id of Spring Boot's plugin is also its group id, so the next word may be an artifact instead of a
        // version.
        let (requirement, line) = match variables.get(variable(word)) {
            Some(value) => *value,
            None if is_number(word) || source == Source::Clients => (word, *line),
            None => continue,
        };
        dependencies.push(Dependency { source, requirement, line });
    }
    for (name, (requirement, line)) in variables {
        let is_used = dependencies.iter().any(|dependency| dependency.line == line);
        let source = source_of_variable(name).filter(|_| !is_used);
        dependencies.extend(source.map(|source| Dependency { source, requirement, line }));
    }
    Vec::from_iter(java::version(&dependencies))
}
