//! The toolbar's "…" menu, which contains the less frequently used tools.

use player::PaceMode;
use ui::dropdown::Dropdown;
use ui::router::{AddressBar, Location, Route};
use ui::session::{Rate, use_selector};
use web_sys::HtmlDialogElement;
use yew::{Callback, Html, MouseEvent, Properties, component, html};

use super::focus;
use super::handle::Playground;
use super::status::FocusPicker;

/// An entry of [`MoreMenu`].
pub fn entry(label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {onclick}>{ label }</button> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct MoreMenuProps {
    pub playground: Playground,
    /// Whether the page shows the live simulation instead of the preview.
    pub is_editable: bool,
    /// The entries at the top of the menu.
    pub children: Html,
}

/// Renders the menu: its children, followed by the Focus picker and the help entries.
#[component]
pub fn MoreMenu(MoreMenuProps { playground, is_editable, children }: &MoreMenuProps) -> Html {
    let show_shortcuts = Callback::from(|_| {
        // Focus the menu button first. When the dialog closes, the browser restores the previous focus, and this menu
        // entry will be hidden by then.
        focus::move_to(focus::MORE_TOOLS);
        let _ = focus::find::<HtmlDialogElement>(".play dialog.help").map(|dialog| dialog.show_modal());
    });
    // While constant speed is on, the time bar has the button that turns it off.
    let session = playground.session();
    let is_even = use_selector(&session, Rate::Table, |it| it.read(|player| player.mode() == PaceMode::Even));
    let play_evenly = Callback::from(move |_| {
        focus::move_to(focus::MORE_TOOLS);
        session.queue(|player| player.set_mode(PaceMode::Even));
    });
    html! {
        <div class="play-more">
            <Dropdown label="More tools" class="" icon={ui::figure::icon(picture::Icon::More.path())}>
                { children.clone() }
                if *is_editable && !is_even { { entry("Play at constant speed", play_evenly) } }
                if *is_editable { <FocusPicker playground={playground.clone()} /> }
                <hr />
                if *is_editable { { entry("Keyboard shortcuts", show_shortcuts) } }
                { entry("What is simulated", Callback::from(|_| Location::new(Route::Model).go())) }
            </Dropdown>
        </div>
    }
}
