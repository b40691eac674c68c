//! The bar above the picture: the views, the examples, Undo, Add, Present, more tools and Share.

use gloo_events::{EventListener, EventListenerOptions};
use playground::Workbench;
use ui::drawer::{DrawerAction, DrawerState, Tab};
use ui::figure::observe::use_width;
use ui::figure::{Offered, ViewTabs};
use ui::icons::{Icon, icon};
use ui::session::{Rate, use_selector};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::{
    Callback, Html, MouseEvent, Properties, UseReducerHandle, UseStateSetter, component, html, use_effect_with,
    use_node_ref, use_state_eq,
};

use super::add_menu::AddMenu;
use super::focus;
use super::handle::Playground;
use super::menus::{MoreMenu, entry};
use super::panels::TERMINAL;
use super::preview::{Check, WIDGET_ID};
use super::share_button::ShareButton;
use super::sheets::Sheet;
use super::version::{OtherVersion, VersionPicker};

/// Below this width most buttons move into the "…" menu.
const BUTTONS_WIDTH_MIN: u32 = 700;

const EYE: &str = "M1.5 8C4.5 2.5 11.5 2.5 14.5 8c-3 5.5-10 5.5-13 0M10 8a2 2 0 10-4 0 2 2 0 004 0";
const SCREEN: &str = "M2 3h12v8H2zM8 11v3M5 14h6";

#[derive(Clone, PartialEq, Properties)]
pub struct ToolbarProps {
    pub playground: Playground,
    /// Opens a dialog.
    pub onsheet: Callback<Sheet>,
    pub drawer: UseReducerHandle<DrawerState>,
    /// Opens or closes "Find a failure".
    pub onfind: Callback<MouseEvent>,
    /// While a finding is shown, the buttons that leave it.
    pub finding: Option<Html>,
    /// Set while the preview is shown.
    pub check: Option<Check>,
    pub wants_preview: UseStateSetter<bool>,
}

/// The bar. Ctrl+Z and Ctrl+Shift+Z work on the whole page.
#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let ToolbarProps { playground, onsheet, onfind, finding, check, .. } = props;
    let compares = use_selector(playground, Rate::Table, |it| it.read(|bench, _| bench.comparison().is_some()));
    let is_recording = use_selector(playground, Rate::Frame, |it| it.read(|bench, _| bench.recording.has_begun()));
    let bar = use_node_ref();
    let width = *use_width(&bar);
    let is_narrow = (1..BUTTONS_WIDTH_MIN).contains(&width);
    use_effect_with(playground.clone(), |playground| {
        let listener = listen_for_undo(playground.clone());
        move || drop(listener)
    });
    let is_writing = playground.draft().is_some() || props.drawer.open == Some(Tab::Script);
    let is_preview_in_bar = check.is_some() || (is_writing && !is_narrow);
    let (can_undo, can_redo) =
        use_selector(playground, Rate::Table, |it| it.read(|bench, _| bench.can_undo_and_redo()));
    let undo = props.step(Icon::Undo, "Undo", can_undo, Workbench::undo);
    let recorded = playground.clone();
    let record = onsheet.reform(move |_| {
        // The caption is about the moment at which the button was pressed.
        recorded.record(|_, player| player.pause());
        Sheet::Record
    });
    html! {
        <div class="play-bar" ref={bar}>
            if is_narrow { <SiteHeaderButton /> }
            if let Some(check) = check {
                <p class="play-title"><b>{ "Preview" }</b>{ " The figure as readers will see it" }{ if check.has_panels { ". Scroll down for its panel." } else { "" } }</p>
            } else {
                <div class="play-views">
                    <ViewTabs session={playground.session()} offered={Offered::All} />
                    if !is_narrow { <ExamplesButton ..props.clone() /> }
                </div>
            }
            if let Some(buttons) = finding { { buttons.clone() } }
            <div class="play-slot">if !is_narrow { <OtherVersion playground={playground.clone()} /> }</div>
            if compares { { mode_button(Icon::Compare, "Comparing", props.opens(Sheet::Compare)) } }
            if is_recording { { mode_button(Icon::Record, "Caption", record.clone()) } }
            <div class="play-slot">if is_preview_in_bar { <PreviewButton ..props.clone() /> }</div>
            if !is_narrow && check.is_some() { <ExamplesButton ..props.clone() /> }
            if !is_narrow && (can_undo || can_redo) { { undo.clone() } }
            if check.is_none() && finding.is_none() { <AddMenu playground={playground.clone()} /> }
            if !is_narrow { { present_button(check.as_ref()) } }
            <MoreMenu playground={playground.clone()} is_editable={check.is_none()}>
                if is_narrow { <ExamplesButton ..props.clone() />{ present_button(check.as_ref()) }{ undo } }
                { props.step(Icon::Redo, "Redo", can_redo, Workbench::redo) }
                { props.dock_entry("Script", Tab::Script) }
                { props.dock_entry("Terminal", TERMINAL) }
                <hr />
                if !is_preview_in_bar { <PreviewButton ..props.clone() /> }
                { entry("Events and metrics", props.toggles(Tab::Events)) }
                { entry("Settings", props.opens(Sheet::Settings(None))) }
                { entry("Commands", props.opens(Sheet::Commands(None))) }
                { entry("Compare", props.opens(Sheet::Compare)) }
                { entry("Find a failure", onfind.clone()) }
                if !is_recording { { entry("Record a lesson", record) } }
                <VersionPicker playground={playground.clone()} />
            </MoreMenu>
            <ShareButton playground={playground.clone()} preview={check.as_ref().map(|check| check.is_drawn)} />
        </div>
    }
}

impl ToolbarProps {
    fn opens(&self, sheet: Sheet) -> Callback<MouseEvent> {
        self.onsheet.reform(move |_| sheet.clone())
    }

    fn toggles(&self, tab: Tab) -> Callback<MouseEvent> {
        let drawer = self.drawer.dispatcher();
        Callback::from(move |_| drawer.dispatch(DrawerAction::Toggle(tab)))
    }

    fn dock_entry(&self, label: &'static str, tab: Tab) -> Html {
        let expanded = (self.drawer.open == Some(tab)).to_string();
        html! { <button type="button" aria-expanded={expanded} onclick={self.toggles(tab)}>{ label }</button> }
    }

    /// Undo or Redo.
    fn step(
        &self,
        icon: Icon,
        label: &'static str,
        is_possible: bool,
        job: fn(&mut Workbench, &mut player::Player),
    ) -> Html {
        let playground = self.playground.clone();
        html! {
            <button type="button" class="play-tool play-step" aria-label={label} title={label} aria-disabled={(!is_possible).to_string()}
                onclick={move |_| playground.update(job)}>{ icon.html() }<span>{ label }</span></button>
        }
    }
}

#[component]
fn ExamplesButton(props: &ToolbarProps) -> Html {
    let title =
        use_selector(&props.playground, Rate::Table, |it| it.read(|bench, _| format!("Now open: {}", bench.title())));
    html! {
        <button type="button" class="play-tool play-examples" aria-haspopup="dialog" {title} onclick={props.opens(Sheet::Scenarios)}>
            { "Examples" }{ Icon::Down.html() }
        </button>
    }
}

/// Presents the preview while that is shown, and otherwise the live run.
fn present_button(check: Option<&Check>) -> Html {
    html! {
        <button type="button" class="play-tool" aria-label="Present" title="Present" data-present={check.map_or("", |_| WIDGET_ID)}
            disabled={check.is_some_and(|check| !check.is_drawn)}>
            { icon(SCREEN) }<span>{ "Present" }</span>
        </button>
    }
}

/// Goes between the live run and the preview. A run with a base is not a figure, and has no preview.
#[component]
fn PreviewButton(ToolbarProps { playground, finding, check, wants_preview, .. }: &ToolbarProps) -> Html {
    let has_base = use_selector(playground, Rate::Table, |it| it.read(|bench, _| bench.script().base.is_some()));
    // A sketch has no simulation, so there is nothing to edit by clicking.
    let is_sketch = use_selector(playground, Rate::Table, |it| it.read(|bench, _| bench.script().is_sketch()));
    let (is_editable, wants_preview) = (check.is_none(), wants_preview.clone());
    let label = if is_editable { "Preview" } else { "Edit by clicking" };
    html! {
        if !has_base && finding.is_none() && (is_editable || !is_sketch) {
            <button type="button" class="play-tool play-preview" aria-label={label} title={label} onclick={move |_| wants_preview.set(is_editable)}>
                if is_editable { { icon(EYE) }<span>{ label }</span> } else { { label } }
            </button>
        }
    }
}

/// On a phone the picture needs the room of the site's header, so `play_bar.css` hides that until this is pressed.
#[component]
fn SiteHeaderButton() -> Html {
    let is_open = use_state_eq(|| false);
    let expanded = is_open.to_string();
    html! {
        <button type="button" class="play-tool play-site" aria-label="Site navigation" aria-expanded={expanded}
            onclick={move |_| is_open.set(!*is_open)}>{ Icon::Menu.html() }</button>
    }
}

/// Shows that a comparison or a recording is under way, and opens its dialog.
fn mode_button(icon: Icon, label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="play-tool active" aria-label={label} title={label} {onclick}>{ icon.html() }<span>{ label }</span></button>
    }
}

fn listen_for_undo(playground: Playground) -> Option<EventListener> {
    let document = web_sys::window()?.document()?;
    Some(EventListener::new_with_options(
        &document,
        "keydown",
        EventListenerOptions::enable_prevent_default(),
        move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|event| event.ctrl_key() || event.meta_key())
            else {
                return;
            };
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            // Other fields keep the browser's own undo.
            let target = target.filter(|target| target.matches(focus::SCRIPT) != Ok(true));
            if target.is_some_and(|target| matches!(target.closest("input, textarea, dialog"), Ok(Some(_)))) {
                return;
            }
            match (event.key().to_lowercase().as_str(), event.shift_key()) {
                ("z", false) => playground.update(Workbench::undo),
                ("z", true) | ("y", false) => playground.update(Workbench::redo),
                _ => return,
            }
            event.prevent_default();
        },
    ))
}
