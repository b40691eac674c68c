//! The rules of `.gitignore` files, as in Git's `gitignore(5)`.

use std::collections::BTreeMap;

use crate::paths;

/// Rules of one file, and the bytes of each. What is past these limits ignores nothing.
const RULES_MAX: usize = 2_000;
const RULE_BYTES_MAX: usize = 256;

/// The POSIX character classes, which the glob library lacks, as ranges.
const CLASSES: [(&str, &str); 12] = [
    ("[:alnum:]", "0-9A-Za-z"),
    ("[:alpha:]", "A-Za-z"),
    ("[:blank:]", " \t"),
    ("[:cntrl:]", "\x01-\x1f\x7f"),
    ("[:digit:]", "0-9"),
    ("[:graph:]", "\"-~!"),
    ("[:lower:]", "a-z"),
    ("[:print:]", " -~"),
    ("[:punct:]", ":-@!-/\\[-`\\{-~"),
    ("[:space:]", " \t\n\r"),
    ("[:upper:]", "A-Z"),
    ("[:xdigit:]", "0-9A-Fa-f"),
];

/// By the folder of their file.
#[derive(Debug, Default)]
pub(super) struct Rules(BTreeMap<String, Vec<Rule>>);

#[derive(Debug)]
struct Rule {
    glob: String,
    is_negated: bool,
    is_for_folders: bool,
    /// Whether it matches the path from its file's folder, and not just a name.
    is_anchored: bool,
}

impl Rule {
    fn parse(line: &str) -> Option<Rule> {
        let line = if line.ends_with("\\ ") { line } else { line.trim_end_matches(' ') };
        if line.is_empty() || line.starts_with('#') || line.len() > RULE_BYTES_MAX {
            return None;
        }
        let pattern = line.strip_prefix('!').unwrap_or(line).trim_end_matches('/');
        // Git has no alternatives in braces, and negates only once.
        let mut glob = pattern.trim_start_matches('/').replace('{', "\\{").replace('}', "\\}");
        for (class, members) in CLASSES {
            glob = glob.replace(class, members);
        }
        if glob.starts_with('!') {
            glob.insert(0, '\\');
        }
        fast_glob::validate(&glob).ok()?;
        let (is_negated, is_for_folders) = (line.starts_with('!'), line.ends_with('/'));
        Some(Rule { glob, is_negated, is_for_folders, is_anchored: pattern.contains('/') })
    }

    fn matches(&self, path: &str, is_folder: bool) -> bool {
        let subject = if self.is_anchored { path } else { paths::split(path).1 };
        (is_folder || !self.is_for_folders) && fast_glob::glob_match(&self.glob, subject)
    }
}

impl Rules {
    pub fn add(&mut self, path: &str, text: &str) {
        self.0.insert(paths::split(path).0.to_string(), text.lines().filter_map(Rule::parse).take(RULES_MAX).collect());
    }

    /// The last matching rule of the nearest file decides. The caller checks the folders above the path.
    pub fn ignore(&self, path: &str, is_folder: bool) -> bool {
        let splits = path.rmatch_indices('/').map(|(at, _)| (&path[..at], &path[at + 1..]));
        splits
            .chain([("", path)])
            .find_map(|(folder, rest)| self.0.get(folder)?.iter().rfind(|rule| rule.matches(rest, is_folder)))
            .is_some_and(|rule| !rule.is_negated)
    }
}
