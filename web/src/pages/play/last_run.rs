//! The playground's run in the browser's storage, as a share link.
//!
//! `logarium.play` holds the run that was changed last. A tab that replaces a run which is not its own moves that one
//! to `logarium.earlier-runs`, so every tab's latest run is in one of the two.

use course::link::without_secrets;
use ui::share::REMEMBERED;
use ui::store::{self, Refused};

/// Links, one on each line, the newest first.
const EARLIER: &str = "earlier-runs";
const EARLIER_MAX: usize = 8;
/// In session storage, which is the tab's own and outlives a reload: the link that the tab stored last.
const OWN: &str = "own-run";

/// What one playground knows about the stored runs.
#[derive(Default)]
pub struct LastRun {
    /// The stored link that its run began as, or was last saved as.
    link: Option<String>,
    has_changes: bool,
}

impl LastRun {
    /// The link to resume from: this tab's own if another tab has replaced it, otherwise the latest.
    pub fn find() -> Option<String> {
        let earlier = earlier();
        // A full list may have dropped it.
        let was_replaced = |own: &String| earlier.contains(own) || earlier.len() >= EARLIER_MAX;
        store::get_in_tab(OWN).filter(was_replaced).or_else(|| store::get(REMEMBERED))
    }

    /// Notes that the run is that of a stored link, which later saves replace.
    pub fn resume(&mut self, link: &str) {
        *self = LastRun { link: Some(link.to_owned()), has_changes: false };
    }

    /// Notes that a different run begins. Its first save moves the stored one to the earlier runs.
    pub fn set_aside(&mut self) {
        self.link = None;
    }

    /// Notes that the user has done more than move the playhead.
    pub fn note_change(&mut self) {
        self.has_changes = true;
    }

    /// Stores the run. Without changes, it does not take the place of another tab's.
    pub fn save(&mut self, link: &str) -> Result<(), Refused> {
        if !playground::can_reopen(link) {
            return Err(Refused::TooLarge);
        }
        let stored = store::get(REMEMBERED);
        // The link of an earlier release is rewritten without its secrets while it opens.
        let is_own = |stored: &String| {
            self.link.as_ref().is_some_and(|own| own == stored || without_secrets(own).as_ref() == Some(stored))
        };
        let foreign = stored.filter(|stored| stored != link && !is_own(stored));
        if let Some(foreign) = foreign {
            if !self.has_changes {
                return Ok(());
            }
            let foreign = without_secrets(&foreign).unwrap_or(foreign);
            let mut links = earlier();
            links.retain(|other| *other != foreign && Some(other) != self.link.as_ref());
            links.insert(0, foreign);
            links.truncate(EARLIER_MAX);
            store::set(EARLIER, Some(&links.join("\n")))?;
        }
        store::set(REMEMBERED, Some(link))?;
        self.resume(link);
        // Without this note, a reload opens the last run of any tab, and this one is among the earlier runs.
        let _ = store::set_in_tab(OWN, Some(link));
        Ok(())
    }
}

/// The links of runs that were replaced by another tab, visit or scenario, the newest first.
pub fn earlier() -> Vec<String> {
    store::get(EARLIER).unwrap_or_default().lines().map(str::to_owned).collect()
}
