//! The rules of `.gitignore` files, as in Git's `gitignore(5)`.

use std::collections::BTreeMap;

use crate::paths;

/// The maximum number of rules per file, and the maximum length of a rule. Rules beyond these limits have no effect.
const RULES_MAX: usize = 2_000;
const RULE_BYTES_MAX: usize = 256;

/// The POSIX character classes as ranges, because the glob library does not support them.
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

/// The ignore rules, keyed by the folder of their `.gitignore` file.
#[derive(Debug, Default)]
pub(super) struct Rules(BTreeMap<String, Vec<Rule>>);

#[derive(Debug)]
struct Rule {
    glob: String,
    is_negated: bool,
    is_for_folders: bool,
    /// Whether the rule matches the path relative to the `.gitignore` file, and not just the file name.
    is_anchored: bool,
}

impl Rule {
    fn parse(line: &str) -> Option<Rule> {
        let line = if line.ends_with("\\ ") { line } else { line.trim_end_matches(' ') };
        if line.is_empty() || line.starts_with('#') || line.len() > RULE_BYTES_MAX {
            return None;
        }
        let pattern = line.strip_prefix('!').unwrap_or(line).trim_end_matches('/');
        // Unlike the glob library, Git does not support `{a,b}` or repeated negation.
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

    /// Whether a path is ignored. The last matching rule of the nearest file applies. The caller must check parent
    /// folders.
    pub fn ignore(&self, path: &str, is_folder: bool) -> bool {
        let splits = path.rmatch_indices('/').map(|(at, _)| (&path[..at], &path[at + 1..]));
        splits
            .chain([("", path)])
            .find_map(|(folder, rest)| self.0.get(folder)?.iter().rfind(|rule| rule.matches(rest, is_folder)))
            .is_some_and(|rule| !rule.is_negated)
    }
}
