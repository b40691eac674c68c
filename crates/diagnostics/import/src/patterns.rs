//! The patterns with which the user excludes and includes paths.

use engine::InputError;

use crate::paths;

/// The reason that is shown for a path that the user has excluded.
pub const EXCLUDED: &str = "excluded";
/// The reason that is shown for an unused pattern in the list of skipped paths.
pub const UNMATCHED: &str = "a pattern that matches nothing";
const PATTERN_BYTES_MAX: usize = 256;

/// A glob pattern. As in `.gitignore`, a pattern without an inner slash matches a name at any depth.
#[derive(Clone, Debug, PartialEq)]
pub struct Pattern {
    pub(crate) written: String,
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

    /// Whether the pattern matches the path itself. The caller must check the parent folders.
    pub(crate) fn matches(&self, path: &str) -> bool {
        let path = path.trim_matches('/');
        fast_glob::glob_match(&self.glob, if self.is_anchored { path } else { paths::split(path).1 })
    }

    /// Whether the pattern matches a path or one of its parent folders.
    pub(crate) fn covers(&self, path: &str) -> bool {
        steps(path).any(|step| self.matches(step))
    }

    /// Whether the pattern refers to something inside `folder`.
    pub(crate) fn is_below(&self, folder: &str) -> bool {
        folder.ends_with('/') && self.glob.starts_with(folder)
    }
}

/// Returns the parent folders of a path, outermost first and with trailing slashes, followed by the path itself.
pub(crate) fn steps(path: &str) -> impl Iterator<Item = &str> {
    let folders = path.match_indices('/').filter_map(|(at, _)| path.get(..=at));
    folders.chain(Some(path).filter(|path| !path.ends_with('/')))
}
