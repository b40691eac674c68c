//! The editor's draft in storage. Each tab keeps its own, and a new tab starts with the one that was changed last.

use embedding::draft::Draft;
use ui::store::{self, Refused};
use ui::unsaved::{self, Work};

const TEXT: &str = "figure";
const EARLIER: &str = "earlier-figure";

/// This tab's draft, or else the shared one.
pub fn load() -> Draft {
    store::get_in_tab(TEXT).map_or_else(shared, |text| Draft { text, earlier: store::get_in_tab(EARLIER) })
}

/// Stores this tab's change from `before` to `draft`.
pub fn save(before: &Draft, draft: &Draft) {
    let in_tab = write(store::set_in_tab, draft);
    if in_tab.is_err() {
        // An older text must not hide the shared draft. Removing fails only where nothing is stored.
        let _ = store::set_in_tab(TEXT, None);
    }
    let mut shared = shared();
    shared.follow(before, draft);
    unsaved::report(Work::Figure, write(store::set, &shared).and(in_tab));
}

fn shared() -> Draft {
    Draft::new(store::get(TEXT), store::get(EARLIER))
}

fn write(set: fn(&str, Option<&str>) -> Result<(), Refused>, draft: &Draft) -> Result<(), Refused> {
    set(EARLIER, draft.earlier.as_deref())?;
    set(TEXT, Some(&draft.text))
}
