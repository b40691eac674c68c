//! Finds source code in a file or in pasted text. The code may be a whole file, a Markdown code block, or mixed with
//! configs and tool output. Tool output is what Kafka's command-line tools print, such as `kafka-topics.sh --describe`.

use std::ops::Range;

use source_code::Language;

use crate::origins::Side;
use crate::{clues, names, paths, spring};

/// The extensions of files that are never source code.
const CONFIGS: [&str; 9] = ["properties", "yml", "yaml", "json", "toml", "xml", "tf", "tfvars", "env"];
/// The line prefixes that start a paragraph of YAML, Terraform or tool output.
const OTHER_STARTS: [&str; 9] = [
    "spring:",
    "services:",
    "apiVersion:",
    "resource \"",
    "Topic:",
    "GROUP  ",
    "Dynamic configs ",
    "All configs ",
    "$ ",
];

/// Strings that indicate source code. An unindented line with such a string ends a block of configs or tool output.
const CODE_MARKS: [&str; 4] = ["(", ";", "import ", "class "];

/// Strings that identify an unsupported language that could be mistaken for a supported language.
const OTHER_LANGUAGE_MARKS: [(&str, &str); 7] = [
    ("ClientConfig::new", "rust"),
    ("use rdkafka::", "rust"),
    ("rd_kafka_conf_set(", "c"),
    ("RdKafka::Conf", "cpp"),
    ("Rdkafka::Config", "ruby"),
    ("Kafka.new(", "ruby"),
    ("RdKafka\\Conf", "php"),
];

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    Read(Language),
    /// An unsupported language, with its display name.
    Other(&'static str),
}

/// All the code of one language in a file.
pub(crate) struct Snippet<'a> {
    pub(super) kind: Kind,
    /// The lines of the file. Lines that are not code in this language are empty.
    pub(super) lines: Vec<&'a str>,
}

impl Snippet<'_> {
    pub fn indices(&self) -> impl Iterator<Item = usize> {
        (0..self.lines.len()).filter(|index| !self.lines[*index].is_empty())
    }
}

pub(crate) fn snippets<'a>(path: &str, lines: &[&'a str]) -> Vec<Snippet<'a>> {
    if let Some(language) = Language::of_file(path) {
        return vec![Snippet { kind: Kind::Read(language), lines: lines.to_vec() }];
    }
    if paths::has_extension(path, &CONFIGS) {
        return Vec::new();
    }
    let lines: Vec<&str> = lines.iter().map(|line| line.strip_prefix("> ").unwrap_or(line)).collect();
    let mut snippets: Vec<Snippet> = Vec::new();
    for (tag, range) in blocks(&lines) {
        let own = without_configs(&lines[range.clone()]);
        let Some(kind) = kind(&tag.to_lowercase(), &own) else { continue };
        let index = snippets.iter().position(|snippet| snippet.kind == kind).unwrap_or_else(|| {
            snippets.push(Snippet { kind, lines: vec![""; lines.len()] });
            snippets.len() - 1
        });
        snippets[index].lines[range].copy_from_slice(&own);
    }
    snippets
}

/// Detects a block's language. The block must contain code punctuation, because people also tag logs and configs as
/// code.
fn kind(tag: &str, lines: &[&str]) -> Option<Kind> {
    let text = lines.join("\n");
    // Lowercase booleans show that a map with single quotes is relaxed JSON and not Python.
    let is_map = text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(['\'', '"']));
    if tag.is_empty()
        && is_map
        && text.trim_end().ends_with('}')
        && (text.contains(": true") || text.contains(": false"))
    {
        return None;
    }
    let tag = OTHER_LANGUAGE_MARKS.iter().find(|(mark, _)| text.contains(mark)).map_or(tag, |(_, language)| language);
    let tagged = Language::of_file(&format!(".{tag}")).map(Kind::Read).or(paths::other_language(tag).map(Kind::Other));
    tagged.filter(|_| text.contains(['(', '{', ';', '"'])).or_else(|| Language::of_text(&text).map(Kind::Read))
}

/// Splits Markdown into code blocks and the text between them. Returns the language tag and line range of each part.
fn blocks<'a>(lines: &[&'a str]) -> Vec<(&'a str, Range<usize>)> {
    let (mut blocks, mut tag, mut start) = (Vec::new(), "", 0);
    for (index, line) in lines.iter().map(|line| line.trim()).enumerate() {
        let rest = line.trim_start_matches(['`', '~']);
        if line.len() - rest.len() >= 3 && !rest.contains('`') {
            blocks.push((tag, start..index));
            (tag, start) = (rest.split_whitespace().next().unwrap_or_default(), index + 1);
        }
    }
    blocks.push((tag, start..lines.len()));
    blocks
}

/// Empties the lines that are properties, YAML, a logged config or tool output.
fn without_configs<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let (mut own, mut is_other) = (Vec::new(), false);
    for paragraph in lines.split_inclusive(|line| line.trim().is_empty()) {
        is_other &= paragraph[0].starts_with([' ', '\t']);
        let is_list = paragraph.iter().any(|line| property(line).is_some_and(is_kafkas))
            && paragraph.iter().all(|it| property(it).is_some() || it.trim().is_empty() || it.starts_with('#'));
        for line in paragraph {
            is_other &= !(line.starts_with('@')
                || line.starts_with(char::is_alphabetic) && CODE_MARKS.iter().any(|it| line.contains(it)));
            is_other |= OTHER_STARTS.iter().any(|start| line.starts_with(start)) || line.contains("Config values:");
            let is_property = is_list || property(line).is_some_and(|name| name.contains('.') && is_kafkas(name));
            own.push(if is_other || is_property || is_remark(line) { "" } else { *line });
        }
    }
    own
}

/// Whether a line mentions a config as prose rather than as code, either by its bare name or in a sentence.
fn is_remark(line: &str) -> bool {
    if !clues::is_content(line) || line.contains(['"', ';', '#']) || line.contains("//") {
        return false;
    }
    let is_config = |word: &str| word.contains('.') && is_kafkas(word) && clues::is_deciding(word);
    let has_bare_name = line.split([' ', '\t', '=', ':', ',', '(', '`']).any(is_config);
    let is_brokers =
        property(line.trim()).is_some_and(|it| it.starts_with("KAFKA_") && clues::of_name(it) == Some(Side::Cluster));
    let plain_words = line.split(' ').filter(|word| word.len() > 1 && word.chars().all(char::is_alphabetic)).count();
    let is_sentence = line.starts_with(char::is_alphabetic)
        && plain_words >= 4
        && !line.contains(['(', '{'])
        && !line.contains(" = ");
    has_bare_name || is_brokers || is_sentence && line.to_lowercase().contains("replica")
}

/// Returns the name in a `name=value` line, or `None` if the line looks like source code.
fn property(line: &str) -> Option<&str> {
    let (name, value) = line.split_once('=')?;
    let name = if name.contains('.') { name.trim_end() } else { name };
    let is_code = value.contains(['(', '"', '\'']) || value.trim_end().ends_with([',', ';', ')']);
    (!is_code && name.chars().all(crate::lines::is_name_letter)).then_some(name)
}

fn is_kafkas(name: &str) -> bool {
    names::is_known(name) || spring::is_about_kafka(name) || name.starts_with("mp.messaging.")
}
