//! The playground's run in the browser's storage, as a share link.
//!
//! `logarium.play` holds the run that was changed last. If another run replaces it and it is the user's own work, it
//! moves to `logarium.earlier-runs`. A link or an example that was only opened is dropped instead.

use course::link::without_secrets;
use playground::Provenance;
use ui::share::REMEMBERED;
use ui::store::{self, Refused};

/// Links, one on each line, the newest first.
const EARLIER: &str = "earlier-runs";
const EARLIER_MAX: usize = 20;
/// In session storage, which is the tab's own and outlives a reload: the link that the tab stored last.
const OWN: &str = "own-run";
/// In both storages: the header of the link that is stored there, if the user has not edited its run.
const UNEDITED: &str = "unedited-run";
/// The characters of a link that hold its version and its checksum.
const HEADER_CHARS: usize = 7;

/// Returns the link to resume from: this tab's own if another tab has replaced it, otherwise the latest.
pub fn find() -> Option<String> {
    let earlier = earlier();
    // A full list may have dropped it, and an unedited run never enters the list.
    let was_replaced = |own: &String| earlier.contains(own) || earlier.len() >= EARLIER_MAX || !is_edited(own);
    store::get_in_tab(OWN).filter(was_replaced).or_else(|| store::get(REMEMBERED))
}

/// Whether a stored link holds the user's own work.
pub fn is_edited(link: &str) -> bool {
    let marks = [store::get(UNEDITED), store::get_in_tab(UNEDITED)];
    !marks.into_iter().flatten().any(|header| link.starts_with(&header))
}

/// Stores a run. Unless it `has_changes` beyond a moved playhead, it does not take the place of another run.
pub fn save(link: &str, provenance: &Provenance, has_changes: bool) -> Result<(), Refused> {
    if !playground::can_reopen(link) {
        return Err(Refused::TooLarge);
    }
    let outdated = provenance.stored.borrow().clone();
    // The link of an earlier release is rewritten without its secrets while it opens.
    let is_same_run = |stored: &String| {
        let is_outdated = |own: &String| own == stored || without_secrets(own).as_ref() == Some(stored);
        (stored == link && provenance.is_edited) || outdated.as_ref().is_some_and(is_outdated)
    };
    if let Some(other) = store::get(REMEMBERED).filter(|stored| !is_same_run(stored)) {
        if !has_changes {
            return Ok(());
        }
        set_aside(other, outdated.as_ref().filter(|_| provenance.is_edited))?;
    }

    // Without the mark the run counts as edited, and without the tab's own link a reload opens the last run of any tab.
    // Neither loses work, so only the run itself must be stored.
    store::set(REMEMBERED, Some(link))?;
    provenance.stored.replace(Some(link.to_owned()));
    let mark = if provenance.is_edited { None } else { link.get(..HEADER_CHARS) };
    let _ = store::set(UNEDITED, mark);
    let _ = store::set_in_tab(UNEDITED, mark);
    let _ = store::set_in_tab(OWN, Some(link));
    Ok(())
}

/// Adds a replaced run to the earlier runs if it is the user's work, and takes out the run that replaces it.
fn set_aside(replaced: String, resumed: Option<&String>) -> Result<(), Refused> {
    let mut links = earlier();
    links.retain(|link| Some(link) != resumed);
    if is_edited(&replaced) {
        let replaced = without_secrets(&replaced).unwrap_or(replaced);
        links.retain(|link| *link != replaced);
        links.insert(0, replaced);
        links.truncate(EARLIER_MAX);
    }
    let text = links.join("\n");
    store::set(EARLIER, (!text.is_empty()).then_some(&text))
}

/// The links of the user's own runs besides the one on screen, the newest first.
pub fn others(shown: &Provenance) -> Vec<String> {
    // While a link is only looked at, the user's work is still the last run.
    let last = store::get(REMEMBERED).filter(|last| is_edited(last));
    let mut links = earlier();
    links.retain(|link| Some(link) != last.as_ref());
    links.splice(..0, last.filter(|last| shown.stored.borrow().as_ref() != Some(last)));
    links
}

/// The links of runs that were replaced by another tab, visit or scenario, the newest first.
fn earlier() -> Vec<String> {
    store::get(EARLIER).unwrap_or_default().lines().map(str::to_owned).collect()
}
