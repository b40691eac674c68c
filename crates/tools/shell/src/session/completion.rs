//! Completes the last word of a line: the names of commands and files here, the options of tools in `console`.

use engine::Snapshot;

use super::{Shell, commands};

impl Shell {
    /// Every replacement of the last word of `line`, in the order in which it should be offered.
    pub fn complete(&self, snapshot: &Snapshot, line: &str) -> Vec<String> {
        let (before, typed) = line.split_at(line.trim_end_matches(|letter: char| !letter.is_whitespace()).len());
        let before = before.replace("\\\n", " ");
        let words: Vec<&str> =
            before.rsplit(['|', ';', '&', '(', '\n']).next().unwrap_or_default().split_whitespace().collect();
        let tool = words.iter().position(|word| commands::tool(word).is_some());
        let mut candidates = match (tool, words.first()) {
            (Some(start), _) => kafka_tools::complete(snapshot, &format!("{} {typed}", words[start..].join(" "))),
            (None, Some(first)) if !commands::is_wrapper(first) => Vec::new(),
            (None, _) => {
                let programs = commands::names().filter(|name| name.starts_with(char::is_lowercase));
                kafka_tools::complete(snapshot, typed).into_iter().chain(programs.map(str::to_string)).collect()
            }
        };
        let names_file = |word: &&str| {
            tool.is_none() || ["-file", "-config", ".config", ">", "<"].iter().any(|end| word.ends_with(end))
        };
        if candidates.is_empty() && words.last().is_some_and(names_file) {
            candidates = self.files.below(&self.scope.directory);
        }
        candidates.retain(|candidate| candidate.starts_with(typed) && candidate != typed);
        candidates
    }
}
