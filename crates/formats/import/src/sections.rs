//! Splits a text into the files that it was joined from, and reads the hints in their names.

use std::ops::Range;

use crate::lines::is_name_letter;

const EXTENSIONS: [&str; 7] = [".properties", ".yml", ".yaml", ".json", ".tf", ".tfvars", ".env"];
const NAME_BYTES_MAX: usize = 1_024;

/// One file of a text.
#[derive(Clone, Debug)]
pub(crate) struct Section {
    /// Empty if no heading names it.
    pub name: String,
    /// Indices into the lines of the whole text.
    pub lines: Range<usize>,
}

impl Section {
    fn split_name(&self) -> (&str, &str) {
        self.name.rsplit_once(['/', '\\']).unwrap_or(("", &self.name))
    }

    pub fn is_called(&self, word: &str) -> bool {
        self.split_name().1.to_lowercase().contains(word)
    }

    /// The `prod` of `application-prod.yml`.
    pub fn profile(&self) -> Option<&str> {
        Some(self.split_name().1.strip_prefix("application-")?.rsplit_once('.')?.0)
    }

    /// Whether this file adds a profile to the application of another.
    pub fn is_profile_of(&self, other: &Section) -> bool {
        let (folder, file) = other.split_name();
        self.profile().is_some() && self.split_name().0 == folder && file.starts_with("application.")
    }

    /// A message about this file.
    pub fn about(&self, message: &str) -> String {
        if self.name.is_empty() { message.to_string() } else { format!("{}: {message}", self.name) }
    }
}

/// The name in `==> name <==`, which `head` and `tail` print before each file.
pub(crate) fn heading(line: &str) -> Option<&str> {
    line.trim().strip_prefix("==> ")?.strip_suffix(" <==").filter(|name| name.len() <= NAME_BYTES_MAX)
}

/// The name in `# producer.properties` or `# --- producer.properties ---`.
fn comment_heading(line: &str) -> Option<&str> {
    let name = line.strip_prefix('#')?.trim_matches(['#', ' ', '-', '=', ':']);
    let is_path = name.len() <= NAME_BYTES_MAX && name.chars().all(|letter| is_name_letter(letter) || letter == '/');
    (is_path && EXTENSIONS.iter().any(|extension| name.ends_with(extension))).then_some(name)
}

/// Takes the headings. A single comment may only mention a file, so comments count if there are several.
pub(crate) fn take(lines: &mut [String]) -> Vec<Section> {
    let find = |name: fn(&str) -> Option<&str>| -> Vec<(usize, String)> {
        lines.iter().enumerate().filter_map(|(index, line)| Some((index, name(line)?.to_string()))).collect()
    };
    let mut headings = find(heading);
    if headings.is_empty() {
        headings = Some(find(comment_heading)).filter(|found| found.len() > 1).unwrap_or_default();
    }
    let (mut sections, mut end) = (Vec::new(), lines.len());
    for (index, name) in headings.into_iter().rev() {
        lines[index].clear();
        sections.push(Section { name: secrets::redact(&name).unwrap_or(name), lines: index + 1..end });
        end = index;
    }
    sections.push(Section { name: String::new(), lines: 0..end });
    sections.reverse();
    sections
}
