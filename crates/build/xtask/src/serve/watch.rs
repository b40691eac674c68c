//! Notices edits by polling file sizes and times, which also works in containers and on network drives.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, SystemTime};

const POLL_INTERVAL: Duration = Duration::from_millis(150);
/// An editor may save in several writes, and a checkout changes many files. Both count as one edit.
const SETTLE_TIME: Duration = Duration::from_millis(30);

/// Which files a watcher looks at.
#[derive(Clone, Copy)]
pub enum Kind {
    /// The inputs of the wasm module.
    Code,
    /// The files that are copied into the site.
    Assets,
}

impl Kind {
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
            Self::Assets => &["web", "static", "docs"],
        }
    }

    /// Whether to skip a file or folder. `path` is relative to the workspace.
    fn skips(self, path: &Path) -> bool {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_editor_file = (name.starts_with(['.', '#']) && name != ".cargo") || name.ends_with('~');
        let is_other_kind = match self {
            Self::Code => path == Path::new("crates/build/xtask") || matches!(&*name, "tests" | "examples" | "target"),
            Self::Assets => ["web/src", "web/ui", "web/diagnostics", "web/Cargo.toml"].map(Path::new).contains(&path),
        };
        is_editor_file || is_other_kind
    }
}

type Listing = BTreeMap<PathBuf, (u64, Option<SystemTime>)>;

/// Remembers the files of one kind as it last saw them.
pub struct Watcher {
    workspace: PathBuf,
    kind: Kind,
    known: Listing,
}

impl Watcher {
    /// Starts watching: only later edits are reported.
    pub fn new(workspace: &Path, kind: Kind) -> Self {
        let mut watcher = Self { workspace: workspace.to_owned(), kind, known: Listing::new() };
        watcher.poll();
        watcher
    }

    /// Waits for an edit and returns one of the files that were added, changed or removed.
    pub fn wait(&mut self) -> PathBuf {
        let file = loop {
            match self.poll() {
                Some(file) => break file,
                None => thread::sleep(POLL_INTERVAL),
            }
        };
        loop {
            thread::sleep(SETTLE_TIME);
            if self.poll().is_none() {
                return file;
            }
        }
    }

    /// A file that differs from the last poll.
    fn poll(&mut self) -> Option<PathBuf> {
        let now = self.list();
        let changed = now.keys().chain(self.known.keys()).find(|file| now.get(*file) != self.known.get(*file)).cloned();
        self.known = now;
        changed
    }

    /// A file that cannot be read, perhaps because it is being replaced, is listed as absent.
    fn list(&self) -> Listing {
        let mut listing = Listing::new();
        let mut pending: Vec<PathBuf> = self.kind.roots().iter().map(PathBuf::from).collect();
        while let Some(path) = pending.pop() {
            let full = self.workspace.join(&path);
            match fs::metadata(&full) {
                Ok(_) if self.kind.skips(&path) => {}
                Ok(folder) if folder.is_dir() => {
                    let entries = fs::read_dir(&full).into_iter().flatten().flatten();
                    pending.extend(entries.map(|entry| path.join(entry.file_name())));
                }
                Ok(file) => drop(listing.insert(path, (file.len(), file.modified().ok()))),
                Err(_) => {}
            }
        }
        listing
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::{Kind, Watcher};
    use crate::{files, tool_cache};

    #[test]
    fn each_edit_is_reported_once_and_to_one_watcher() {
        let root = std::env::temp_dir().join(format!("logarium-watch-{}", std::process::id()));
        let (mut code, mut assets) = (Watcher::new(&root, Kind::Code), Watcher::new(&root, Kind::Assets));
        let mut edit = |file: &str, text: Option<&str>| {
            match text {
                Some(text) => files::write(&root.join(file), text.as_bytes()).unwrap(),
                None => std::fs::remove_file(root.join(file)).unwrap(),
            }
            [code.poll(), assets.poll()].map(|seen| seen.map(|seen| seen == Path::new(file)))
        };
        for file in ["crates/views/views/src/keys.rs", "web/src/main.rs", "Cargo.toml"] {
            assert_eq!(edit(file, Some("a")), [Some(true), None], "{file}");
        }
        for text in [Some("added"), Some("changed"), None] {
            assert_eq!(edit("web/styles/base.css", text), [None, Some(true)]);
            assert_eq!(edit("static/lessons/a.toml", text), [None, Some(true)]);
        }
        for file in ["web/.main.js.swp", "web/main.js~", "crates/views/views/tests/fit.rs", "README.md"] {
            assert_eq!(edit(file, Some("a")), [None, None], "{file}");
        }
        tool_cache::remove(&root).unwrap();
    }
}
