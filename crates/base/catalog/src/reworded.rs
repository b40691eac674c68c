//! The table from old messages to current ones. `reworded.txt` describes its format.

use std::collections::BTreeMap;

/// What became of each message that has left the template, by its [`label`]. `None` means that it was removed.
pub type Table<'a> = BTreeMap<&'a str, Option<Successor<'a>>>;

/// The current message that takes the translation of an old one.
pub struct Successor<'a> {
    /// See [`label`].
    pub label: &'a str,
    /// The old and the new name of each renamed placeholder.
    renamed: Vec<(&'a str, &'a str)>,
}

const BEFORE_PLURAL: &str = " || ";

/// Returns a message as the table writes it: `[context] singular || plural`.
pub fn label(context: Option<&str>, singular: &str, plural: Option<&str>) -> String {
    let context = context.map(|context| format!("[{context}] ")).unwrap_or_default();
    let plural = plural.map(|plural| format!("{BEFORE_PLURAL}{plural}")).unwrap_or_default();
    format!("{context}{singular}{plural}").replace('\n', "\\n")
}

/// Returns Logarium's table.
pub fn table() -> Table<'static> {
    parse(include_str!("reworded.txt"))
}

pub(crate) fn parse(text: &str) -> Table<'_> {
    let mut table = Table::new();
    let mut old = "";
    for line in text.lines() {
        match line.split_once(' ') {
            Some(("-", label)) => {
                old = label;
                table.insert(old, None);
            }
            Some(("+", label)) => {
                table.insert(old, Some(Successor { label, renamed: Vec::new() }));
            }
            Some(("=", names)) => {
                if let Some(Some(successor)) = table.get_mut(old) {
                    successor.renamed.extend(names.split_once(' '));
                }
            }
            _ => {}
        }
    }
    table
}

impl Successor<'_> {
    /// Returns its `Message::key`.
    pub(crate) fn key(&self) -> String {
        let singular = singular(self.label).replace("\\n", "\n");
        match singular.strip_prefix('[').and_then(|rest| rest.split_once("] ")) {
            Some((context, text)) => format!("{context}\u{4}{text}"),
            None => singular,
        }
    }

    /// Adapts a translation of the message with the label `old`.
    pub fn adapt(&self, old: &str, translation: &str) -> String {
        // Each placeholder is renamed once, so that two can swap their names.
        let rename = |part: &str| {
            let mut renamed = self.renamed.iter();
            let found = renamed.find_map(|(old, new)| Some((new, part.strip_prefix(old)?.strip_prefix('}')?)));
            found.map_or_else(|| part.to_owned(), |(new, rest)| format!("{new}}}{rest}"))
        };
        let text = String::from_iter(translation.split_inclusive('{').map(rename));
        let has_become_a_label = old.ends_with('.') && !self.label.ends_with('.');
        if has_become_a_label { text.trim_end_matches(['.', '。']).to_owned() } else { text }
    }
}

fn singular(label: &str) -> &str {
    label.split_once(BEFORE_PLURAL).map_or(label, |(singular, _)| singular)
}
