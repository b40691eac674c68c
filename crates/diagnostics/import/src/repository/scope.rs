//! The paths that the user excludes and includes, with an option or in `logarium.toml`.

use std::collections::BTreeSet;

use toml::de::DeTable;

use crate::patterns::Pattern;

#[derive(Debug, Default)]
pub(super) struct Scope {
    /// The patterns from the exclude option, relative to the searched folder or to the working directory.
    pub excluded_by_option: Vec<Pattern>,
    /// The folder that contains `logarium.toml`. The patterns in `excluded` and `included` are relative to it.
    folder: String,
    excluded: Vec<Pattern>,
    included: Vec<Pattern>,
    matched: BTreeSet<String>,
}

impl Scope {
    /// Reads the patterns from a `logarium.toml`. Errors are ignored here, because the setup check reports them later.
    pub fn read(&mut self, folder: &str, text: &str) {
        let Ok(table) = DeTable::parse(text) else { return };
        let patterns = |key: &str| {
            let list = table.get_ref().get(key).and_then(|value| value.get_ref().as_array());
            list.into_iter().flatten().filter_map(|item| Pattern::parse(item.get_ref().as_str()?).ok()).collect()
        };
        (self.folder, self.excluded, self.included) = (folder.to_owned(), patterns("exclude"), patterns("include"));
    }

    pub fn excludes(&mut self, path: &str, root: &str) -> bool {
        let attempts = [
            (&self.excluded_by_option, Some(path)),
            (&self.excluded_by_option, path.strip_prefix(root)),
            (&self.excluded, path.strip_prefix(&self.folder)),
        ];
        attempts.map(|(patterns, path)| record_matches(patterns, path, &mut self.matched)).contains(&true)
    }

    pub fn includes(&mut self, path: &str) -> bool {
        record_matches(&self.included, path.strip_prefix(&self.folder), &mut self.matched)
    }

    pub fn includes_part_of(&self, folder: &str) -> bool {
        folder.strip_prefix(&self.folder).is_some_and(|folder| self.included.iter().any(|it| it.is_below(folder)))
    }

    pub fn unmatched(&self) -> impl Iterator<Item = &String> {
        let all = self.excluded_by_option.iter().chain(&self.excluded).chain(&self.included);
        all.map(|pattern| &pattern.written).filter(|written| !self.matched.contains(*written))
    }
}

fn record_matches(patterns: &[Pattern], path: Option<&str>, matched: &mut BTreeSet<String>) -> bool {
    let matching = Vec::from_iter(patterns.iter().filter(|pattern| path.is_some_and(|path| pattern.matches(path))));
    matched.extend(matching.iter().map(|pattern| pattern.written.clone()));
    !matching.is_empty()
}
