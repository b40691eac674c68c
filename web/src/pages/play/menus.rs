//! The toolbar's menus: Add, and "…" with the rarer tools.

use playground::commands::{Addition, additions};
use ui::dropdown::Dropdown;
use ui::figure::export::{ExportMenu, run_of};
use ui::icons::Icon;
use ui::router::{AddressBar, Location, Route};
use ui::session::{Rate, use_selector};
use web_sys::HtmlDialogElement;
use yew::{Callback, Html, MouseEvent, Properties, component, html, use_callback};

use super::handle::Playground;
use super::sheets::Sheet;
use super::status::FocusPicker;
use super::{files, focus};

/// Each entry opens a form that is filled in with defaults.
pub fn add_menu(onsheet: &Callback<Sheet>) -> Html {
    let button = |Addition { title, description, entry }| {
        html! {
            <button type="button" onclick={onsheet.reform(move |_| Sheet::Add(entry))}><b>{ title }</b>{ " " }<span>{ description }</span></button>
        }
    };
    let icon = html! { <>{ Icon::Add.html() }{ "Add" }</> };
    html! { <Dropdown label="Add" class="play-add" {icon}>{ for additions().map(button) }</Dropdown> }
}

/// An entry of [`MoreMenu`].
pub fn entry(label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {onclick}>{ label }</button> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct MoreMenuProps {
    pub playground: Playground,
    /// The first entries.
    pub children: Html,
}

/// Its children, then the focus, saving the picture, and help.
#[component]
pub fn MoreMenu(MoreMenuProps { playground, children }: &MoreMenuProps) -> Html {
    let name = use_selector(playground, Rate::Table, files::stem);
    let svg = use_callback(playground.session(), |theme, session| session.svg(theme));
    let embed = use_callback(playground.clone(), |(), playground| {
        vec![("link", playground.link()), ("steps", "none".to_owned())]
    });
    let show_shortcuts = Callback::from(|_| {
        // The dialog returns the focus to where it was, and this entry is hidden by then.
        focus::move_to(focus::MORE_TOOLS);
        let _ = focus::find::<HtmlDialogElement>(".play dialog.help").map(|dialog| dialog.show_modal());
    });
    let tools = Some(html! { <>{ children.clone() }<FocusPicker playground={playground.clone()} /><hr /></> });
    html! {
        <div class="play-more">
            <ExportMenu {name} {svg} source={run_of(playground.session())} {embed} {tools}>
                <hr />
                { entry("Keyboard shortcuts", show_shortcuts) }
                { entry("What is simulated", Callback::from(|_| Location::new(Route::Model).go())) }
            </ExportMenu>
        </div>
    }
}
