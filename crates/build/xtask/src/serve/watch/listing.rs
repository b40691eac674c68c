//! Which files the development server watches, and their sizes and times.

use std::collections::{BTreeSet, HashMap};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// Folders with build output or installed packages, wherever they are. `.git` is skipped like every hidden name.
const GENERATED: [&str; 3] = ["target", "node_modules", "dist"];

/// Which files a watcher looks at.
#[derive(Clone, Copy)]
pub enum Kind {
    /// The inputs of the wasm module.
    Code,
    /// The files that are copied into the site.
    Assets,
}

impl Kind {
    /// What messages call these files.
    pub fn name(self) -> &'static str {
        match self {
            Self::Code => "Rust sources",
            Self::Assets => "site's files",
        }
    }

    /// Whether a file or folder is of this kind, or leads to one that is. `path` is relative to the workspace.
    pub fn covers(self, path: &Path) -> bool {
        let is_related = |root: &&str| path.starts_with(root) || Path::new(root).starts_with(path);
        self.roots().iter().any(is_related) && !path.ancestors().any(|part| self.skips(part))
    }

    fn roots(self) -> &'static [&'static str] {
        match self {
            Self::Code => &[
                "crates",
                "web/src",
                "web/ui",
                "web/diagnostics",
                "web/Cargo.toml",
                "Cargo.toml",
                "Cargo.lock",
                ".cargo",
            ],
            Self::Assets => &["web", "static", "docs", "CHANGELOG.md"],
        }
    }

    /// Whether to skip a file or folder below one of the roots.
    fn skips(self, path: &Path) -> bool {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_editor_file = (name.starts_with(['.', '#']) && name != ".cargo") || name.ends_with('~');
        let is_other_kind = match self {
            Self::Code => path == Path::new("crates/build/xtask") || matches!(&*name, "tests" | "examples"),
            Self::Assets => Self::Code.roots().iter().any(|root| path == Path::new(root)),
        };
        is_editor_file || is_other_kind || GENERATED.contains(&&*name)
    }
}

/// The size and modification time of each file, by its path in the workspace.
#[derive(Default)]
pub struct Listing(HashMap<OsString, (u64, Option<SystemTime>)>);

impl Listing {
    /// Lists the files of one kind. A file that cannot be read, perhaps because it is being replaced, is left out.
    ///
    /// `before_reading` is called with each folder that holds such files or could receive them.
    pub fn take(workspace: &Path, kind: Kind, mut before_reading: impl FnMut(&Path)) -> Self {
        // A root can itself be created or replaced, which only the folders above it see.
        let mut pending: Vec<PathBuf> = kind.roots().iter().map(PathBuf::from).collect();
        let parents: BTreeSet<&Path> = pending.iter().flat_map(|root| root.ancestors().skip(1)).collect();
        parents.into_iter().for_each(&mut before_reading);

        let mut files = HashMap::new();
        while let Some(path) = pending.pop() {
            if kind.skips(&path) {
                continue;
            }
            let full = workspace.join(&path);
            let Ok(metadata) = fs::metadata(&full) else { continue };
            if metadata.is_dir() {
                before_reading(&path);
                let entries = fs::read_dir(&full).into_iter().flatten().flatten();
                pending.extend(entries.map(|entry| path.join(entry.file_name())));
            } else {
                files.insert(path.into_os_string(), (metadata.len(), metadata.modified().ok()));
            }
        }
        Self(files)
    }

    /// The alphabetically first file that only one of the listings has, or that differs between them.
    pub fn first_difference(&self, other: &Self) -> Option<PathBuf> {
        if self.0 == other.0 {
            return None;
        }
        let files = self.0.keys().chain(other.0.keys());
        files.filter(|file| self.0.get(*file) != other.0.get(*file)).min().map(PathBuf::from)
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::{Kind, Listing};
    use crate::{files, tool_cache};

    #[test]
    fn build_output_packages_and_git_are_never_watched() {
        let root = std::env::temp_dir().join(format!("logarium-listing-{}", std::process::id()));
        for parent in ["", "crates/a/", "web/"] {
            for folder in ["target", "node_modules", "dist", ".git"] {
                let file = format!("{parent}{folder}/inner/file");
                files::write(&root.join(&file), b"").unwrap();
                assert!(!Kind::Code.covers(Path::new(&file)) && !Kind::Assets.covers(Path::new(&file)), "{file}");
            }
        }
        let watched = |kind| {
            let mut folders = Vec::new();
            Listing::take(&root, kind, |folder| folders.push(folder.to_owned()));
            folders
        };
        assert_eq!(watched(Kind::Code), ["", "web", "crates", "crates/a"].map(Path::new));
        assert_eq!(watched(Kind::Assets), ["", "web"].map(Path::new));
        tool_cache::remove(&root).unwrap();
    }
}
