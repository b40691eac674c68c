//! The playground: a running cluster on one screen, changed by clicking its parts or by editing its script.
//!
//! What a change does is in the `playground` crate. `handle` connects that to a session, and `screen` is the page.

mod add_menu;
mod address;
mod card;
mod compare;
mod deciding_config;
mod draft;
mod draft_list;
mod editor;
mod files;
mod find;
mod focus;
mod gallery;
mod handle;
mod hint;
mod last_run;
mod menus;
mod panels;
mod parked;
mod preview;
mod progress;
mod record;
mod scenarios;
mod screen;
mod script;
mod share_button;
mod sheets;
mod status;
mod toolbar;
mod version;

use engine::InputError;
use playground::Wanted;
use ui::router::{AddressBar, Location, Watch};
use ui::session::{Rate, use_selector};
use yew::{
    AttrValue, Html, Properties, component, html, use_callback, use_effect_with, use_memo, use_state, use_state_eq,
};

use super::play_outline::play_outline;
pub use find::Watched;
use handle::{Playground, Storage};
pub use preview::Checker;
use progress::ProgressDialog;
use screen::Screen;
pub use screen::replay_stage;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct PlayProps {
    /// A share link. Without one, the address says what to open.
    #[prop_or_default]
    pub link: Option<AttrValue>,
    /// Makes it `#/embed`, which has its own draft, and opens with the script and the preview.
    #[prop_or_default]
    pub is_editor: bool,
}

/// Opens what is asked for, then shows it.
#[component]
pub fn PlayPage(props: &PlayProps) -> Html {
    let is_editor = props.is_editor;
    let storage = || if is_editor { Storage::Draft(draft::StoredDraft::default()) } else { Storage::Run };
    let playground = Playground::clone(&use_memo((), |()| Playground::new(storage())));
    let location = use_state(Location::current);
    let setter = location.setter();
    use_memo((), |()| Watch::new(move |next| setter.set(next)));
    use_effect_with(playground.clone(), |playground| {
        let playground = playground.clone();
        wasm_bindgen_futures::spawn_local(playground.clone().rehearse_first_click());
        move || playground.close()
    });
    let error = use_state_eq(|| None::<InputError>);
    let wanted = if is_editor { Wanted::Nothing } else { Wanted::of(props.link.as_deref(), &location) };
    let opens_script = is_editor || matches!(wanted, Wanted::Figure(_));
    let open = use_callback((playground.clone(), error.setter()), |wanted: Wanted, (playground, error)| {
        let (playground, error) = (playground.clone(), error.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let result = address::arrive(&wanted, &playground).await;
            if result.is_ok() {
                playground.set_origin(Wanted::named_by(&Location::current()));
            }
            error.set(result.err());
        });
    });
    use_effect_with((wanted.clone(), open.clone()), |(wanted, open)| open.emit(wanted.clone()));
    // Storing the run rewrites the address, so a link can lead to the first address again.
    use_memo(wanted.clone(), move |_| {
        Watch::new(move |next| {
            if Wanted::named_by(&next).as_ref() == Some(&wanted) {
                open.emit(wanted.clone());
            }
        })
    });
    let is_open = use_selector(&playground, Rate::Frame, |playground| playground.read(|bench, _| bench.is_open()));
    html! {
        <>
            if let Some(error) = &*error {
                <section class="notice" role="alert">
                    <h1>{ "This cannot be opened" }</h1>
                    <p>{ error.to_string() }</p>
                    <p><a class="button" href="#/play">{ "Open the playground" }</a></p>
                </section>
            } else if is_open {
                <Screen playground={playground.clone()} {opens_script} />
            } else {
                { play_outline() }
            }
            <ProgressDialog {playground} />
        </>
    }
}
