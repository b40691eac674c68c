//! The terminal of lessons, widgets, challenges and the playground. Its tabs, shells and screens belong to the player.

use kafka_tools::Activity;
use player::{Player, TerminalScreen, TerminalTab};
use wasm_bindgen::JsCast;
use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, classes, component, html, use_force_update,
    use_node_ref, use_state_eq,
};

use super::prompt_line::PromptLine;
use super::terminal_files::FilesEditor;
use super::transcript::Transcript;
use crate::figure::icon;
use crate::icons::Icon;
use crate::session::{Rate, Session, use_selector};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct TerminalProps {
    /// The session whose terminal is shown.
    pub session: Session,
    /// Whether it offers an editor for its files.
    #[prop_or_default]
    pub has_files: bool,
}

/// The screen of the active tab, and below it the command line and the tabs.
#[component]
pub fn Terminal(props: &TerminalProps) -> Html {
    let session = &props.session;
    let (screen, is_paused) = use_selector(session, Rate::Table, |session| session.read(shown));
    let (field, shows_files, redraw) = (use_node_ref(), use_state_eq(|| false), use_force_update());
    let onchange = {
        let shows_files = shows_files.setter();
        Callback::from(move |()| {
            shows_files.set(false);
            redraw.force_update();
        })
    };
    let controls = Controls { session: session.clone(), field: field.clone(), onchange: onchange.clone() };
    let onkeydown = {
        let controls = controls.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "c" && event.ctrl_key() && !has_selection() {
                controls.apply(|player| player.attach_terminal().interrupt());
            }
        })
    };
    let toggle_files = {
        let (setter, is_shown) = (shows_files.setter(), *shows_files);
        Callback::from(move |_| setter.set(!is_shown))
    };
    let TerminalTab { number, activity, .. } = screen.active;
    html! {
        <section class="panel terminal console" aria-label="Terminal" {onkeydown}>
            if *shows_files {
                <FilesEditor session={session.clone()} />
            } else {
                <Transcript key={number} entries={screen.entries.clone()} is_streaming={activity == Activity::Waiting} />
            }
            <PromptLine session={session.clone()} tab={screen.active.clone()} {is_paused} {field} {onchange}>
                if activity != Activity::Done { { running(&screen, &controls) } }
                <div class="console-tabs" role="group" aria-label="Terminal tabs">
                    { tabs(&screen, &controls) }
                    if props.has_files {
                        <button type="button" aria-pressed={shows_files.to_string()} onclick={toggle_files}>{ "Files" }</button>
                    }
                </div>
            </PromptLine>
        </section>
    }
}

/// The screen, and whether its consumer waits for a paused simulation.
fn shown(player: &Player) -> (TerminalScreen, bool) {
    let screen = player.terminal.screen();
    let is_paused = screen.active.activity == Activity::Waiting && !player.is_playing() && !player.terminal.is_busy();
    (screen, is_paused)
}

#[derive(Clone)]
struct Controls {
    session: Session,
    field: NodeRef,
    onchange: Callback<()>,
}

impl Controls {
    /// Changes the terminal and returns to the command line, because the pressed button may disappear.
    fn apply(&self, change: impl FnOnce(&mut Player)) {
        self.session.apply(change);
        self.onchange.emit(());
        if let Some(field) = self.field.cast::<web_sys::HtmlElement>() {
            // Focus fails only for an element that has left the document.
            let _ = field.focus();
        }
    }

    fn on(&self, change: impl Fn(&mut Player) + 'static) -> Callback<MouseEvent> {
        let controls = self.clone();
        Callback::from(move |_| controls.apply(&change))
    }
}

/// The progress of the running command, and its Stop button.
fn running(screen: &TerminalScreen, controls: &Controls) -> Html {
    html! {
        <div class="console-running">
            if let Some(progress) = &screen.progress {
                <label>
                    { &progress.label }
                    if let Some(percent) = progress.percent { <progress max="100" value={percent.to_string()} /> } else { <progress /> }
                </label>
            }
            <button type="button" title="Ctrl+C" onclick={controls.on(|player| player.attach_terminal().interrupt())}>{ icon("M4 4h8v8H4z") }{ "Stop" }</button>
        </div>
    }
}

fn tabs(screen: &TerminalScreen, controls: &Controls) -> Html {
    let button = |tab: &TerminalTab| {
        let (number, is_running) = (tab.number, tab.activity != Activity::Done);
        let name = match is_running {
            true => format!("Tab {number}, running {}", tab.client.as_deref().unwrap_or("a command")),
            false => format!("Tab {number}"),
        };
        html! {
            <button key={number} type="button" class={classes!(is_running.then_some("running"))} aria-label={name.clone()} title={name}
                aria-pressed={(number == screen.active.number).to_string()} onclick={controls.on(move |player| player.terminal.select_tab(number))}>
                { number }
            </button>
        }
    };
    let close = format!("Close tab {}", screen.active.number);
    html! {
        <>
            if screen.tabs.len() > 1 {
                <>{ for screen.tabs.iter().map(button) }</>
                <button type="button" aria-label={close.clone()} title={close} onclick={controls.on(|player| player.attach_terminal().close_tab())}>{ Icon::Close.html() }</button>
            }
            <button type="button" aria-label="New tab" title="New tab" disabled={!screen.can_add} onclick={controls.on(|player| player.terminal.add_tab())}>
                { icon("M8 3v10M3 8h10") }
                if screen.tabs.len() == 1 { { "New tab" } }
            </button>
        </>
    }
}

/// Whether text on the page is selected, so that Ctrl+C has to copy it.
fn has_selection() -> bool {
    let selection = web_sys::window().and_then(|window| {
        let get: js_sys::Function = js_sys::Reflect::get(&window, &"getSelection".into()).ok()?.dyn_into().ok()?;
        get.call0(&window).ok()?.dyn_into::<js_sys::Object>().ok()
    });
    selection.is_some_and(|selection| selection.to_string().length() > 0)
}
