//! Notices edits. File events tell when to look, and a comparison of file sizes and times tells what has changed.
//!
//! The comparison makes it irrelevant how an editor saves a file, and it keeps working where there are no events.

mod events;
mod listing;

use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use events::Events;
pub use listing::Kind;
use listing::Listing;

/// How often to look for edits that caused no event. A network share or a folder that is mounted into a virtual machine
/// accepts watches, and may even report our own writes, so only a missed edit shows that its events are incomplete.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// How often to look for edits once events have failed. It is also how long an event may arrive after its edit.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// An editor may save in several writes, and a checkout changes many files. Both count as one edit.
const SETTLE_TIME: Duration = Duration::from_millis(30);

/// Remembers the files of one kind as it last saw them.
pub struct Watcher {
    workspace: PathBuf,
    kind: Kind,
    known: Listing,
    /// `None` once events have failed.
    events: Option<Events>,
    check_interval: Duration,
}

impl Watcher {
    /// Starts watching: only later edits are reported.
    pub fn new(workspace: &Path, kind: Kind) -> Self {
        Self::with_backend::<notify::RecommendedWatcher>(workspace, kind)
    }

    fn with_backend<Backend: notify::Watcher + Send + 'static>(workspace: &Path, kind: Kind) -> Self {
        let mut watcher = Self {
            workspace: workspace.to_owned(),
            kind,
            known: Listing::default(),
            events: None,
            check_interval: CHECK_INTERVAL,
        };
        match Events::start::<Backend>(workspace, kind) {
            Ok(events) => watcher.events = Some(events),
            Err(error) => watcher.switch_to_polling(&error.to_string()),
        }
        watcher.find_change();
        watcher
    }

    /// Waits for an edit and returns one of the files that were added, changed or removed.
    pub fn wait(&mut self) -> PathBuf {
        let file = loop {
            if let Some(file) = self.wait_and_look() {
                break file;
            }
        };
        loop {
            thread::sleep(SETTLE_TIME);
            if self.find_change().is_none() {
                return file;
            }
        }
    }

    /// Waits for an event or for the end of an interval, and then returns a changed file if there is one.
    fn wait_and_look(&mut self) -> Option<PathBuf> {
        let Some(events) = &self.events else {
            thread::sleep(POLL_INTERVAL);
            return self.find_change();
        };
        if events.wait(self.check_interval) {
            return self.find_change();
        }

        // The edit may have been made just now, so its event gets some time to arrive.
        let file = self.find_change()?;
        if self.events.as_ref().is_some_and(|events| !events.wait(POLL_INTERVAL)) {
            self.switch_to_polling(&format!("the file system did not report the edit of {}", file.display()));
        }
        Some(file)
    }

    /// Lists the files, and returns one that differs from the previous listing.
    fn find_change(&mut self) -> Option<PathBuf> {
        // A folder is watched before it is read, so every file in a new folder is either listed or causes an event.
        let mut failure = None;
        let listing = Listing::take(&self.workspace, self.kind, |folder| {
            if let (Some(events), None) = (&mut self.events, &failure) {
                failure = events.watch(folder).err();
            }
        });
        if let Some(error) = failure {
            self.switch_to_polling(&error.to_string());
        }

        let changed = listing.first_difference(&self.known);
        self.known = listing;
        changed
    }

    /// Dropping the events also frees their watches, of which the user's other programs may be short.
    fn switch_to_polling(&mut self, reason: &str) {
        self.events = None;
        let seconds = POLL_INTERVAL.as_secs();
        println!("checking the {} for edits every {seconds} s, because events do not work: {reason}", self.kind.name());
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::{Path, PathBuf};
    use std::time::Duration;

    use notify::{Config, ErrorKind, EventHandler, NullWatcher, RecursiveMode, WatcherKind};

    use super::{Kind, Watcher};
    use crate::{files, tool_cache};

    /// A workspace with one stylesheet, which is removed at the end of the test.
    struct Workspace(PathBuf);

    impl Workspace {
        fn new(name: &str) -> Self {
            let workspace = Self(std::env::temp_dir().join(format!("logarium-watch-{name}-{}", std::process::id())));
            workspace.write("web/base.css", "a");
            workspace
        }

        fn write(&self, file: &str, text: &str) {
            files::write(&self.0.join(file), text.as_bytes()).unwrap();
        }

        fn rename(&self, from: &str, to: &str) {
            fs::rename(self.0.join(from), self.0.join(to)).unwrap();
        }
    }

    impl Drop for Workspace {
        fn drop(&mut self) {
            tool_cache::remove(&self.0).unwrap();
        }
    }

    /// Checks that an event reports the edit, and then discards the edit's other events.
    #[track_caller]
    fn expect_event(watcher: &mut Watcher, file: &str) {
        assert_eq!(watcher.wait(), Path::new(file));
        let events = watcher.events.as_ref().expect("the watcher has not switched to polling");
        while events.wait(Duration::ZERO) {}
    }

    #[test]
    fn each_edit_is_reported_once_and_to_one_watcher() {
        let workspace = Workspace::new("kinds");
        let mut code = Watcher::new(&workspace.0, Kind::Code);
        let mut assets = Watcher::new(&workspace.0, Kind::Assets);
        let mut edit = |file: &str, text: Option<&str>| {
            match text {
                Some(text) => workspace.write(file, text),
                None => fs::remove_file(workspace.0.join(file)).unwrap(),
            }
            [code.find_change(), assets.find_change()].map(|seen| seen.map(|seen| seen == Path::new(file)))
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
    }

    #[test]
    fn a_file_that_is_saved_by_renaming_causes_an_event_every_time() {
        let workspace = Workspace::new("rename");
        workspace.write("Cargo.toml", "a");
        let mut watcher = Watcher::new(&workspace.0, Kind::Code);
        for text in ["ab", "abc"] {
            for file in ["Cargo.toml", "web/Cargo.toml"] {
                workspace.write(".saving", text);
                workspace.rename(".saving", file);
                expect_event(&mut watcher, file);
            }
        }
    }

    #[test]
    fn edits_in_new_replaced_and_moved_folders_cause_events() {
        let workspace = Workspace::new("folders");
        let mut watcher = Watcher::new(&workspace.0, Kind::Assets);
        for text in ["new", "edited"] {
            workspace.write("static/lessons/a.toml", text);
            expect_event(&mut watcher, "static/lessons/a.toml");
        }

        tool_cache::remove(&workspace.0.join("static")).unwrap();
        for text in ["replaced", "edited again"] {
            workspace.write("static/lessons/a.toml", text);
            expect_event(&mut watcher, "static/lessons/a.toml");
        }

        workspace.rename("static/lessons", "static/acts");
        expect_event(&mut watcher, "static/acts/a.toml");
        workspace.write("static/acts/a.toml", "moved");
        expect_event(&mut watcher, "static/acts/a.toml");
    }

    #[test]
    fn a_file_system_without_events_is_polled_after_the_first_missed_edit() {
        let workspace = Workspace::new("silent");
        let mut watcher = Watcher::with_backend::<NullWatcher>(&workspace.0, Kind::Assets);
        watcher.check_interval = Duration::ZERO;
        assert_eq!(watcher.wait_and_look(), None);
        assert!(watcher.events.is_some());

        workspace.write("web/base.css", "edited");
        assert_eq!(watcher.wait(), Path::new("web/base.css"));
        assert!(watcher.events.is_none());
    }

    /// A system that has no watches left.
    struct AtWatchLimit;

    impl notify::Watcher for AtWatchLimit {
        fn new<F: EventHandler>(_: F, _: Config) -> notify::Result<Self> {
            Ok(Self)
        }

        fn watch(&mut self, _: &Path, _: RecursiveMode) -> notify::Result<()> {
            Err(notify::Error::new(ErrorKind::MaxFilesWatch))
        }

        fn unwatch(&mut self, _: &Path) -> notify::Result<()> {
            Ok(())
        }

        fn kind() -> WatcherKind {
            WatcherKind::NullWatcher
        }
    }

    #[test]
    fn at_the_watch_limit_the_files_are_polled_from_the_start() {
        let workspace = Workspace::new("limit");
        let mut watcher = Watcher::with_backend::<AtWatchLimit>(&workspace.0, Kind::Assets);
        assert!(watcher.events.is_none());
        workspace.write("web/base.css", "edited");
        assert_eq!(watcher.wait(), Path::new("web/base.css"));
    }
}
