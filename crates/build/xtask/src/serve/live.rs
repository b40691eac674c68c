//! The state that the development server's threads share: the site on disk, and what open pages are told about it.

use std::path::PathBuf;
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::Result;

use super::checklist::Checklist;
use super::headers::Headers;
use crate::effort::Effort;
use crate::files;
use crate::site::{self, Staged};
use crate::steps::{Reporter, State, Step};

/// What open pages are told.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Status {
    /// Changes whenever the site does. A page that was served with another version reloads.
    pub version: u128,
    pub checklist: Checklist,
    compile_error: Option<String>,
    copy_error: Option<String>,
}

impl Status {
    /// Why the site does not show the latest edit.
    pub fn error(&self) -> Option<&str> {
        self.compile_error.as_deref().or(self.copy_error.as_deref())
    }
}

/// The folder that is being served.
#[derive(Default)]
pub struct Site {
    pub folder: PathBuf,
    pub headers: Headers,
    /// Whether the folder has been filled since the server started.
    pub is_built: bool,
    /// The site, while it lacks its self-contained pages.
    unfinished: Option<Staged>,
}

impl Site {
    /// Makes the self-contained pages. That takes seconds and needs Node, so it waits until one of them is requested.
    pub fn ensure_self_contained_pages(&mut self) -> Result<()> {
        self.unfinished.iter().try_for_each(site::write_self_contained_pages)?;
        self.unfinished = None;
        Ok(())
    }

    fn copy_files(&mut self) -> Result<()> {
        let mut staged = site::stage(Effort::Develop, &self.folder)?;
        self.headers = Headers::parse(&files::read_text(&staged.path("_headers"))?)?;
        staged.move_to(&self.folder)?;
        self.is_built = true;
        self.unfinished = Some(staged);
        Ok(())
    }
}

/// The site and its status.
pub struct Live {
    site: Mutex<Site>,
    status: Mutex<Status>,
    changed: Condvar,
}

impl Live {
    /// A site that is not built yet.
    pub fn new(folder: PathBuf) -> Self {
        // Starting from the time makes pages reload after the server is restarted.
        let version = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis();
        Self {
            site: Mutex::new(Site { folder, ..Site::default() }),
            status: Mutex::new(Status { version, ..Status::default() }),
            changed: Condvar::new(),
        }
    }

    /// The site. Its files do not change while the guard is held.
    pub fn site(&self) -> MutexGuard<'_, Site> {
        lock(&self.site)
    }

    /// The current status.
    pub fn status(&self) -> Status {
        lock(&self.status).clone()
    }

    /// Waits until the status differs from `known`, for at most `limit`, and returns it.
    pub fn next_status(&self, known: &Status, limit: Duration) -> Status {
        let waited = self.changed.wait_timeout_while(lock(&self.status), limit, |status| status == known);
        waited.unwrap_or_else(PoisonError::into_inner).0.clone()
    }

    /// Records how far a step of the build has come.
    pub fn observe(&self, step: Step, state: State) {
        self.update(|status| status.checklist.set(step, state));
    }

    /// Takes the outcome of a compilation and returns whether the site was updated. After an error the old site stays.
    pub fn compiled(&self, outcome: Result<()>) -> bool {
        let error = report(outcome);
        let is_updated = error.is_none() && self.refresh();
        self.update(|status| status.compile_error = error);
        is_updated
    }

    /// Copies the site's files again and tells pages to reload. Returns whether that succeeded.
    pub fn refresh(&self) -> bool {
        let mut site = self.site();
        let observe = |step, state| self.observe(step, state);
        let error = report(Reporter::Observer(&observe).during(Step::CopyFiles, || site.copy_files()));
        let is_updated = error.is_none();
        self.update(|status| {
            status.version += u128::from(is_updated);
            status.copy_error = error;
        });
        is_updated
    }

    fn update(&self, change: impl FnOnce(&mut Status)) {
        change(&mut lock(&self.status));
        self.changed.notify_all();
    }
}

/// Prints an error and returns its text.
fn report(outcome: Result<()>) -> Option<String> {
    outcome.err().map(|error| format!("{error:#}")).inspect(|text| eprintln!("error: {text}"))
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::Live;

    #[test]
    fn a_compile_error_reaches_pages_without_reloading_them() {
        let live = Live::new("unused".into());
        let before = live.status();
        assert!(!live.compiled(Err(anyhow::anyhow!("expected `;`"))));
        let after = live.next_status(&before, Duration::ZERO);
        assert_eq!((after.version, after.error()), (before.version, Some("expected `;`")));
    }
}
