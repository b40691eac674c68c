//! Opens what the address asks for, and takes it out of the address.

use embedding::draft;
use engine::InputError;
use figure::script::Script;
use playground::examples::{DEFAULT, Example};
use playground::{Opening, Provenance, Wanted};
use ui::loading::opening;
use ui::router::{AddressBar, Location, Route};
use ui::store;

use super::draft::StoredDraft;
use super::handle::Playground;
use super::last_run;

/// In session storage: an address whose run was first changed just before the page unloaded.
const OUTDATED: &str = "outdated-address";

/// Takes a link or scenario out of the address, if it is still there, so that a reload opens the stored run.
pub fn remove(wanted: &Wanted) {
    let mut location = Location::current();
    if Wanted::named_by(&location).as_ref() == Some(wanted) {
        location.route = Route::Play;
        location.query.retain(|(name, _)| !matches!(name.as_str(), "link" | "scenario" | "view" | "figure" | "v"));
        location.replace();
    }
}

/// Notes or forgets that an address stands for the stored run. A reload that has begun ignores [`remove`].
pub fn set_outdated(location: Option<&Location>) {
    // Without the note a reload opens the address as it is, and the stored run is still there.
    let _ = store::set_in_tab(OUTDATED, location.map(Location::to_string).as_deref());
}

/// Opens what the address asks for, or returns to the work that was left at this address.
pub async fn arrive(wanted: &Wanted, playground: &Playground) -> Result<(), InputError> {
    if let Some(draft) = playground.draft() {
        return open_editor(draft, playground);
    }
    let is_first = !playground.read(|bench, _| bench.is_open());
    let is_outdated = store::get_in_tab(OUTDATED) == Some(Location::current().to_string());
    set_outdated(None);
    if is_first && is_outdated {
        remove(wanted);
        return open(&Wanted::Nothing, playground).await;
    }
    if is_first && playground.unpark(wanted) {
        return Ok(());
    }
    open(wanted, playground).await
}

/// Opens the figure in the address, or this tab's text. Undo leads back to what the editor showed before.
fn open_editor(draft: &StoredDraft, playground: &Playground) -> Result<(), InputError> {
    let is_back = playground.unpark(&Wanted::Nothing);
    draft.load();
    let linked = draft.take_link();
    let notices = Vec::from_iter(linked.and_then(Result::err).map(str::to_owned));
    if is_back && linked != Some(Ok(())) {
        playground.update(|bench, _| bench.note(notices));
        return Ok(());
    }
    playground.open(Opening { notices, ..draft.opening() })
}

/// Fetches what is wanted and starts opening it.
pub async fn open(wanted: &Wanted, playground: &Playground) -> Result<(), InputError> {
    match wanted {
        Wanted::Link(link) => {
            // A link does not say which layers its author saw, so it shows all.
            let details = picture::Action::View(picture::ViewChange::Show(views::DETAILS.to_owned(), "on".to_owned()));
            playground.session().apply(|player| player.perform(&details))?;
            open_link(playground, link, Provenance::default()).await
        }
        Wanted::Scenario(name, view) => {
            let opening = match Example::find(name) {
                Some(example) => Opening::of_example(example),
                None => Opening::of_file(name, opening::scenario(name).await?.scenario),
            };
            playground.open(Opening { view: view.or(opening.view), ..opening })
        }
        Wanted::Figure(location) => {
            let text = draft::linked(location).transpose().map_err(|reason| InputError::new("link.invalid", reason))?;
            playground.open(Opening::of_script(Script { text: text.unwrap_or_default(), base: None }))
        }
        Wanted::Nothing => {
            let mut opening = Opening::of_example(DEFAULT);
            if let Some(link) = last_run::find() {
                let Err(error) = open_stored(playground, &link).await else { return Ok(()) };
                opening.notices.push(format!("Your previous run could not be opened. {error}"));
            }
            playground.open(opening)
        }
    }
}

/// Opens a link from the browser's storage, which later saves replace.
pub async fn open_stored(playground: &Playground, link: &str) -> Result<(), InputError> {
    open_link(playground, link, Provenance::of_stored(link, last_run::is_edited(link))).await
}

async fn open_link(playground: &Playground, link: &str, provenance: Provenance) -> Result<(), InputError> {
    let shared = course::link::decode(link)?;
    let opened = opening::named_in(&shared).await?;
    playground.open_link(shared, &opened.scenario, provenance, opened.notices)
}
