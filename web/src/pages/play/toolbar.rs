//! The bar above the picture: the views, the scenario, undo and redo, and the buttons that open dialogs.

use gloo_events::{EventListener, EventListenerOptions};
use playground::Workbench;
use ui::controls::copy;
use ui::dropdown::Dropdown;
use ui::figure::observe::use_width;
use ui::figure::{Offered, ViewTabs, icon};
use ui::icons::Icon;
use ui::session::{Rate, use_selector};
use ui::share;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::{Callback, Html, MouseEvent, Properties, component, html, use_effect_with, use_node_ref};

use super::handle::Playground;
use super::sheets::Sheet;
use super::status::FocusPicker;
use super::version::{VersionPicker, with_version};

/// Below this width the view tabs become a drop-down list.
const TABS_WIDTH_MIN: u32 = 1_080;

#[derive(Clone, PartialEq, Properties)]
pub struct ToolbarProps {
    pub playground: Playground,
    /// Opens a dialog.
    pub onsheet: Callback<Sheet>,
    /// The button "Find a failure".
    pub find: Html,
    /// While a finding is shown, returns to the user's run.
    pub onback: Option<Callback<()>>,
}

/// The bar. Ctrl+Z and Ctrl+Shift+Z work on the whole page.
#[component]
pub fn Toolbar(ToolbarProps { playground, onsheet, find, onback }: &ToolbarProps) -> Html {
    let (title, (can_undo, can_redo), compares) = use_selector(playground, Rate::Table, |playground| {
        playground.read(|bench, player| {
            (with_version(bench.title(), player), bench.can_undo_and_redo(), bench.comparison().is_some())
        })
    });
    let bar = use_node_ref();
    let compact = *use_width(&bar) < TABS_WIDTH_MIN;
    use_effect_with(playground.clone(), |playground| {
        let listener = listen_for_undo(playground.clone());
        move || drop(listener)
    });
    let step = |icon: Icon, label: &'static str, is_possible: bool, job: fn(&mut Workbench, &mut player::Player)| {
        let playground = playground.clone();
        html! {
            <button type="button" class="button play-step" aria-label={label} title={label} aria-disabled={(!is_possible).to_string()}
                onclick={move |_| playground.update(job)}>{ icon.html() }</button>
        }
    };
    let opens = |sheet: Sheet| onsheet.reform(move |_| sheet.clone());
    let is_recording = use_selector(playground, Rate::Frame, |it| it.read(|bench, _| bench.recording.has_begun()));
    let recorded = playground.clone();
    let record = onsheet.reform(move |_| {
        // The caption is about the moment at which the button was pressed.
        recorded.record(|_, player| player.pause());
        Sheet::Record
    });
    html! {
        <div class="play-bar" ref={bar}>
            <ViewTabs session={playground.session()} offered={Offered::All} {compact} />
            if let Some(onback) = onback {
                <button type="button" class="button primary play-scenario" onclick={onback.reform(|_| ())}>{ Icon::Back.html() }<span>{ "Back to your run" }</span></button>
            } else {
                <button type="button" class="button play-scenario" aria-haspopup="dialog" aria-label={format!("Scenario: {title}")}
                    onclick={opens(Sheet::Scenarios)}><span><small>{ "Scenario " }</small>{ title }</span>{ Icon::Down.html() }</button>
            }
            <div class="play-tools">
                { step(Icon::Undo, "Undo", can_undo, Workbench::undo) }
                { step(Icon::Redo, "Redo", can_redo, Workbench::redo) }
                if compares { { tool(Icon::Compare, "Comparing", true, opens(Sheet::Compare)) } }
                if is_recording { { tool(Icon::Record, "Caption", true, record.clone()) } }
                { find.clone() }
                { tool(Icon::Settings, "Settings", false, opens(Sheet::Settings(None))) }
                <Dropdown label="More tools" class="play-more" icon={icon(picture::Icon::More.path())}>
                    <button type="button" onclick={opens(Sheet::Compare)}>{ Icon::Compare.html() }{ "Compare" }</button>
                    <button type="button" onclick={opens(Sheet::Commands(None))}>{ Icon::Command.html() }{ "Commands" }</button>
                    if !is_recording { <button type="button" onclick={record}>{ Icon::Record.html() }{ "Record a lesson" }</button> }
                    <VersionPicker playground={playground.clone()} />
                    <FocusPicker playground={playground.clone()} />
                </Dropdown>
                { tool(Icon::Link, "Share", false, on_share(playground.clone(), onsheet.clone())) }
            </div>
        </div>
    }
}

fn tool(icon: Icon, label: &'static str, is_active: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class={yew::classes!("button", "play-tool", is_active.then_some("active"))} aria-label={label} title={label} {onclick}>
            { icon.html() }<span>{ label }</span>
        </button>
    }
}

fn on_share(playground: Playground, onsheet: Callback<Sheet>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let (playground, onsheet) = (playground.clone(), onsheet.clone());
        let link = playground.link();
        if !::playground::can_reopen(&link) {
            return playground.say(Err("This run is too large for a link. Save its scenario as a file.".to_owned()));
        }
        let address = share::absolute(&link);
        copy(&address.clone(), move |is_copied| match is_copied {
            true => playground.say(Ok("Link copied. It opens this run at this moment.".to_owned())),
            false => onsheet.emit(Sheet::Link(address)),
        });
    })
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
