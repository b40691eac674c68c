//! The patterns with which the user excludes and includes paths.

use engine::InputError;

use crate::file::FileText;
use crate::paths;
use crate::sections::{self, Arrival};

/// Why a path that the user has excluded is skipped.
pub const EXCLUDED: &str = "excluded";
/// Why a pattern is listed among the skipped paths.
pub const UNMATCHED: &str = "a pattern that matches nothing";
const PATTERN_BYTES_MAX: usize = 256;

/// A glob. As in `.gitignore`, one without an inner slash matches a name at any depth.
#[derive(Clone, Debug, PartialEq)]
pub struct Pattern {
    pub(super) written: String,
    glob: String,
    is_anchored: bool,
}

impl Pattern {
    pub fn parse(written: &str) -> Result<Pattern, InputError> {
        let path = written.replace('\\', "/");
        let path = path.trim_end_matches('/');
        let glob = path.trim_end_matches("/**").trim_start_matches("./").trim_start_matches('/');
        let is_valid = (1..=PATTERN_BYTES_MAX).contains(&glob.len()) && fast_glob::validate(glob).is_ok();
        if !is_valid || glob.starts_with('!') {
            let error = InputError::new("import.pattern", format!("\"{written}\" is not a valid pattern."));
            return Err(error.hint("Write a path or a glob, such as examples/** or *.sh."));
        }
        Ok(Pattern { written: written.to_owned(), glob: glob.to_owned(), is_anchored: path.contains('/') })
    }

    /// Whether it matches this very path. The caller checks the folders above the path.
    pub(super) fn matches(&self, path: &str) -> bool {
        let path = path.trim_matches('/');
        fast_glob::glob_match(&self.glob, if self.is_anchored { path } else { paths::split(path).1 })
    }

    /// Whether it names something inside this folder.
    pub(super) fn is_below(&self, folder: &str) -> bool {
        folder.ends_with('/') && self.glob.starts_with(folder)
    }
}

/// The folders above a path, the outermost first and each with a final slash, and then the path itself.
pub(super) fn steps(path: &str) -> impl Iterator<Item = &str> {
    let folders = path.match_indices('/').filter_map(|(at, _)| path.get(..=at));
    folders.chain(Some(path).filter(|path| !path.ends_with('/')))
}

/// A joined text in which the files that match, relative to `folder`, are listed as excluded.
pub fn leave_out(joined: &FileText, folder: &str, patterns: &[Pattern]) -> FileText {
    let matches = |path| steps(path).any(|step| patterns.iter().any(|pattern| pattern.matches(step)));
    let (mut text, mut is_excluded) = (String::new(), false);
    for line in joined.text.split_inclusive('\n') {
        if let Some((path, arrival)) = sections::heading(line).map(Arrival::parse) {
            is_excluded =
                arrival != Arrival::Skipped(UNMATCHED.to_owned()) && path.strip_prefix(folder).is_some_and(matches);
            text.extend(is_excluded.then(|| Arrival::Skipped(EXCLUDED.to_owned()).heading(path)));
        }
        if !is_excluded {
            text.push_str(line);
        }
    }
    FileText { text, note: joined.note.clone() }
}
