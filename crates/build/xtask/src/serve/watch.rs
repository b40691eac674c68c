//! Notices edits to the files that the site is built from.

use std::any::Any;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use anyhow::{Context, Result};
use notify_debouncer_mini::notify::{self, EventKindMask, RecursiveMode};
use notify_debouncer_mini::{Config, DebounceEventResult, DebouncedEventBatch, new_debouncer_opt};

/// How often `--poll` looks for edits.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// An editor may save in several writes, and a checkout changes many files. Both count as one edit.
const SETTLE_TIME: Duration = Duration::from_millis(50);
/// Folders with build output or installed packages, wherever they are.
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

    /// Whether a file or folder is of this kind. `path` is relative to the workspace.
    fn covers(self, path: &Path) -> bool {
        self.roots().iter().any(|root| path.starts_with(root)) && !path.ancestors().any(|part| self.skips(part))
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

/// Watches the files of one kind until it is dropped.
pub struct Watcher {
    edits: Receiver<PathBuf>,
    _debouncer: Box<dyn Any + Send>,
}

impl Watcher {
    /// Starts watching: only later edits are reported.
    pub fn new(workspace: &Path, kind: Kind, polls: bool) -> Result<Self> {
        if polls {
            return Self::start::<notify::PollWatcher>(workspace, kind);
        }
        Self::start::<notify::RecommendedWatcher>(workspace, kind)
            .context("cannot watch the files; try `cargo xtask serve --poll`")
    }

    fn start<Backend: notify::Watcher + Send + 'static>(workspace: &Path, kind: Kind) -> Result<Self> {
        let (sender, edits) = mpsc::channel();
        let root = workspace.to_owned();
        let handle = move |batch| {
            if let Some(file) = edited_file(batch, &root, kind) {
                sender.send(file).ok();
            }
        };
        // Without the mask, every file that the compiler opens would be reported.
        let backend = notify::Config::default().with_event_kinds(EventKindMask::CORE).with_poll_interval(POLL_INTERVAL);
        let config = Config::default().with_timeout(SETTLE_TIME).with_notify_config(backend);
        let mut debouncer = new_debouncer_opt::<_, Backend>(config, handle)?;

        for root in kind.roots().iter().map(|root| workspace.join(root)) {
            // A file is watched through its folder, because an editor may replace it.
            match root.parent().filter(|_| !root.is_dir()) {
                Some(folder) => debouncer.watcher().watch(folder, RecursiveMode::NonRecursive)?,
                None => debouncer.watcher().watch(&root, RecursiveMode::Recursive)?,
            }
        }
        Ok(Self { edits, _debouncer: Box::new(debouncer) })
    }

    /// Waits for an edit and returns an edited file. All edits since the last call count as one.
    pub fn wait(&self) -> Option<PathBuf> {
        let first = self.edits.recv().ok()?;
        Some(self.edits.try_iter().last().unwrap_or(first))
    }
}

/// A path of `kind` that has changed, relative to the workspace.
fn edited_file(batch: DebounceEventResult, workspace: &Path, kind: Kind) -> Option<PathBuf> {
    match batch.inspect_err(|error| eprintln!("warning: an edit may go unnoticed: {error}")).ok()? {
        DebouncedEventBatch::Events(events) => {
            let paths = events.iter().filter_map(|event| event.path.strip_prefix(workspace).ok());
            // A file sorts after its folder.
            paths.filter(|path| kind.covers(path)).max().map(Path::to_owned)
        }
        // The system has dropped events, so any file may have changed.
        _ => Some(workspace.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;
    use std::time::Duration;

    use super::{Kind, Watcher};
    use crate::{files, tool_cache};

    #[test]
    fn a_source_has_one_kind_and_other_files_have_none() {
        let check = |files: &str, expected| {
            for file in files.split(' ') {
                assert_eq!([Kind::Code, Kind::Assets].map(|kind| kind.covers(Path::new(file))), expected, "{file}");
            }
        };
        check("crates/views/views/src/keys.rs web/src/main.rs Cargo.toml .cargo/config.toml", [true, false]);
        check("web/styles/base.css static/lessons/a.toml CHANGELOG.md", [false, true]);
        check("web/.main.js.swp web/main.js~ crates/views/views/tests/fit.rs README.md .git/index", [false, false]);
        check("target/a crates/a/target/b web/node_modules/a crates/build/xtask/src/main.rs", [false, false]);
    }

    #[test]
    fn events_and_polling_notice_files_that_are_replaced_or_are_in_new_folders() {
        for polls in [false, true] {
            let root = std::env::temp_dir().join(format!("logarium-watch-{polls}-{}", std::process::id()));
            for file in ["web/base.css", "static/a.txt", "docs/a.md", "CHANGELOG.md"] {
                files::write(&root.join(file), b"").unwrap();
            }
            let watcher = Watcher::new(&root, Kind::Assets, polls).unwrap();
            let expect = |edited: &str| {
                let next = || watcher.edits.recv_timeout(Duration::from_secs(30)).expect(edited);
                while !next().starts_with(edited) {}
            };
            for file in ["CHANGELOG.md", "web/base.css", "CHANGELOG.md"] {
                files::write(&root.join(".saving"), b"edited").unwrap();
                fs::rename(root.join(".saving"), root.join(file)).unwrap();
                expect(file);
            }
            files::write(&root.join("static/lessons/a.toml"), b"new").unwrap();
            expect("static/lessons");
            files::write(&root.join("static/lessons/b.toml"), b"new").unwrap();
            expect("static/lessons/b.toml");
            drop(watcher);
            tool_cache::remove(&root).unwrap();
        }
    }
}
