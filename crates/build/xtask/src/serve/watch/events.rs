//! The operating system's file events, reduced to a signal that a watched file may have changed.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::time::Duration;

use notify::{Config, ErrorKind, Event, EventKindMask, RecursiveMode};

use super::Kind;

/// The events for the files of one kind.
pub struct Events {
    backend: Box<dyn notify::Watcher + Send>,
    workspace: PathBuf,
    /// Holds at most one signal, because one listing finds all edits.
    signals: Receiver<()>,
    /// Keeps the channel open, so that [`Self::wait`] still waits if the backend has stopped.
    _sender: SyncSender<()>,
}

impl Events {
    /// Starts a backend, which watches nothing yet.
    pub fn start<Backend: notify::Watcher + Send + 'static>(workspace: &Path, kind: Kind) -> notify::Result<Self> {
        let (sender, signals) = mpsc::sync_channel(1);
        let _sender = sender.clone();
        let root = workspace.to_owned();
        let handle = move |event: notify::Result<Event>| {
            let is_covered = |path: &PathBuf| path.strip_prefix(&root).ok().is_none_or(|path| kind.covers(path));
            // After an error or an overflow of the system's queue, any file may have changed.
            let is_unrelated = event.is_ok_and(|event| !event.need_rescan() && !event.paths.iter().any(is_covered));
            if !is_unrelated {
                sender.try_send(()).ok();
            }
        };
        // The default would also report every file that the compiler or our own listing opens.
        let config = Config::default().with_event_kinds(EventKindMask::CORE);
        let backend = Box::new(Backend::new(handle, config)?);
        Ok(Self { backend, workspace: workspace.to_owned(), signals, _sender })
    }

    /// Watches a folder, whose path is relative to the workspace. Watching it again is harmless, and is necessary if
    /// the folder has been replaced.
    pub fn watch(&mut self, folder: &Path) -> notify::Result<()> {
        let Some(mode) = watch_mode(folder) else { return Ok(()) };
        match self.backend.watch(&self.workspace.join(folder), mode) {
            // The folder's parent reports it if the folder appears again.
            Err(error) if is_missing(&error) => Ok(()),
            result => result,
        }
    }

    /// Waits for at most `limit`, and returns whether there has been an event since the last call.
    pub fn wait(&self, limit: Duration) -> bool {
        self.signals.recv_timeout(limit).is_ok()
    }
}

/// Linux needs a watch for each folder anyway, so we choose the folders. Other systems watch a whole tree at no extra
/// cost, and Windows could not rename a folder with watched subfolders.
fn watch_mode(folder: &Path) -> Option<RecursiveMode> {
    let depth = folder.components().count();
    if cfg!(target_os = "linux") || depth == 0 {
        Some(RecursiveMode::NonRecursive)
    } else if depth == 1 {
        Some(RecursiveMode::Recursive)
    } else {
        None
    }
}

fn is_missing(error: &notify::Error) -> bool {
    match &error.kind {
        ErrorKind::Io(error) => error.kind() == io::ErrorKind::NotFound,
        kind => matches!(kind, ErrorKind::PathNotFound),
    }
}
