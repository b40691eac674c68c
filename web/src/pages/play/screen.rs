//! Lays the playground out: toolbar, picture or preview, time bar and dock.

use std::rc::Rc;

use course::Severity;
use diagnostics::log_files;
use embedding::draft::editing::needs_preview;
use engine::Scenario;
use picture::Action;
use player::Player;
use playground::Workbench;
use ui::drawer::{DrawerAction, DrawerState, Tab};
use ui::dropped;
use ui::figure::{BarParts, Figure, Legend, Refusal, TimeBar};
use ui::icons::Icon;
use ui::session::{Rate, use_selector};
use views::View;
use yew::{
    Callback, DragEvent, Html, Properties, UseReducerHandle, UseStateHandle, UseStateSetter, classes, component, hook,
    html, use_callback, use_effect_with, use_memo, use_node_ref, use_reducer, use_reducer_eq, use_state_eq,
};

use super::card::Cards;
use super::find::{FaultMarks, Finder, Watched, use_is_open};
use super::gallery::Gallery;
use super::handle::Playground;
use super::hint::HintBubble;
use super::panels::Panels;
use super::preview::{Check, Preview};
use super::progress::ProgressDialog;
use super::script::ScriptPanel;
use super::sheets::{Sheet, SheetAction, SheetState, Sheets};
use super::status::{Problems, StatusLine};
use super::toolbar::Toolbar;
use super::{deciding_config, files, focus};

#[derive(PartialEq, Properties)]
pub struct ScreenProps {
    pub playground: Playground,
    pub opens_script: bool,
}

/// The whole page below the site's header. A file can be dropped anywhere on it.
#[component]
pub fn Screen(ScreenProps { playground, opens_script }: &ScreenProps) -> Html {
    let sheets = use_reducer(SheetState::default);
    let drawer = use_dock(playground, *opens_script, &sheets);
    let (is_dragged_over, ondrag) = use_drop(playground, &sheets);
    let is_finding = use_is_open();
    let needs_run = *is_finding || drawer.open.is_some_and(|tab| tab != Tab::Script) || sheets.needs_run();
    let (previewed, wants_preview) = use_preview(playground, needs_run);
    let check = use_state_eq(Check::default);
    let on_check = use_callback(check.setter(), |next, check| check.set(next));
    let check = previewed.as_ref().map(|_| (*check).clone());
    let pasted = use_state_eq(|| None);
    let (watched, on_show) = use_watched(pasted.setter());
    let (shown, key) = watched.as_ref().map_or((playground, "own"), |watched| (&watched.playground, &watched.id));
    let onsheet = use_callback(
        (sheets.dispatcher(), on_show.clone(), pasted.setter()),
        |sheet: Sheet, (sheets, on_show, pasted)| {
            pasted.set(None);
            // Dialogs work on the user's own run.
            on_show.emit(None);
            sheets.dispatch(SheetAction::Open(sheet));
        },
    );
    let oninspect = use_callback(drawer.dispatcher(), |(), drawer| {
        drawer.dispatch(DrawerAction::Suggest(Some(Tab::Inspector)));
    });
    let on_find = use_callback((is_finding.setter(), pasted.setter()), |scenario, (is_finding, pasted)| {
        is_finding.set(true);
        pasted.set(Some(scenario));
    });
    let onclose = use_callback((is_finding.setter(), on_show.clone()), |(), (is_finding, on_show)| {
        is_finding.set(false);
        on_show.emit(None);
        focus::move_to(focus::MORE_TOOLS);
    });
    let onfind = {
        let (is_finding, onclose) = (is_finding.clone(), onclose.clone());
        move |_| if *is_finding { onclose.emit(()) } else { is_finding.set(true) }
    };
    let finding = watched.as_ref().map(|watched| finding_buttons(watched, &on_show, &onclose));
    let is_editor = playground.draft().is_some();
    html! {
        <>
        <article class={classes!("play", "figure-card", is_editor.then_some("maker"), is_dragged_over.then_some("dragged-over"))}
            ondragover={ondrag.clone()} ondragleave={ondrag.clone()} ondrop={ondrag}>
            <h1 class="hidden-visually">{ if is_editor { "Make a figure" } else { "Playground" } }</h1>
            <button type="button" class="skip" onclick={|_| focus::move_to(focus::PICTURE)}>{ "Skip to the picture" }</button>
            <Toolbar playground={shown.clone()} onsheet={&onsheet} drawer={drawer.clone()} {onfind} {finding} check={check.clone()} wants_preview={wants_preview.setter()} />
            <div class={classes!("play-body", is_finding.then_some("split"))}>
                if let Some(text) = previewed {
                    <div class="play-stage"><Preview {text} {on_check} /></div>
                    <Problems playground={playground.clone()} />
                } else {
                    <Stage {key} playground={shown.clone()} watched={watched.clone()} onsheet={&onsheet} {oninspect} />
                }
                if *is_finding { <Finder playground={playground.clone()} shown={shown.clone()} pasted={(*pasted).clone()} {on_show}
                    on_paste={onsheet.reform(|()| Sheet::Paste)} {onclose} /> }
            </div>
            <Panels {key} playground={shown.clone()} state={drawer}><ScriptPanel playground={shown.clone()} sheets={sheets.clone()} {check} /></Panels>
            <Sheets playground={playground.clone()} state={sheets} {on_find} />
        </article>
        if is_editor { <Gallery playground={playground.clone()} /> }
        </>
    }
}

fn finding_buttons(watched: &Watched, on_show: &Callback<Option<Watched>>, onclose: &Callback<()>) -> Html {
    html! {
        <div class="play-back">
            <button type="button" class="button primary" onclick={on_show.reform(|_| None)}>{ Icon::Back.html() }{ "Back to your run" }</button>
            { watched.open_button(onclose.clone()) }
        </div>
    }
}

/// The dock's state. The script opens by itself if it has an error, which would otherwise go unseen.
#[hook]
fn use_dock(playground: &Playground, opens_script: bool, sheets: &SheetState) -> UseReducerHandle<DrawerState> {
    let drawer = use_reducer_eq(|| DrawerState::showing(opens_script.then_some(Tab::Script)));
    let has_error = use_selector(playground, Rate::Table, |it| {
        it.read(|bench, _| bench.problems().iter().any(|problem| problem.severity == Severity::Error))
    });
    let state = drawer.clone();
    use_effect_with((has_error, sheets.draft_error.clone()), move |(has_error, base_error)| {
        if (*has_error || base_error.is_some()) && state.open != Some(Tab::Script) {
            state.dispatch(DrawerAction::Toggle(Tab::Script));
        }
    });
    drawer
}

/// The text while its preview is shown, and the switch for that. A tool that needs the live run turns it off.
#[hook]
fn use_preview(playground: &Playground, needs_run: bool) -> (Option<String>, UseStateHandle<bool>) {
    let text = use_selector(playground, Rate::Table, |it| {
        it.read(|bench, _| bench.script().base.is_none().then(|| bench.script().text.clone()))
    });
    let is_needed = *use_memo(text.clone(), |text| text.as_deref().is_some_and(needs_preview));
    let is_editor = playground.draft().is_some();
    let is_wanted = use_state_eq(|| is_editor || is_needed);
    use_effect_with((is_needed, is_wanted.setter()), move |(is_needed, is_wanted)| {
        if *is_needed || !is_editor {
            is_wanted.set(*is_needed);
        }
    });
    use_effect_with((needs_run, is_wanted.setter()), |(needs_run, is_wanted)| {
        if *needs_run {
            is_wanted.set(false);
        }
    });
    let shown = use_memo(text.filter(|_| *is_wanted), |text| {
        let text = text.clone()?;
        Some(if is_editor || is_needed { text } else { playground.read(up_to_playhead).unwrap_or(text) })
    });
    (Option::clone(&shown), is_wanted)
}

/// The script as a figure that ends where the run is. As it is written, it would run on until every timeout has expired.
fn up_to_playhead(bench: &Workbench, player: &Player) -> Option<String> {
    bench.figure_text(player, View::from_id(bench.script().view()?)?).ok()
}

/// The finding on screen, and the callback that replaces it. Once one is shown, a paste no longer starts another.
#[hook]
fn use_watched(pasted: UseStateSetter<Option<Rc<Scenario>>>) -> (Option<Watched>, Callback<Option<Watched>>) {
    let watched = use_state_eq(|| None::<Watched>);
    let on_show = use_callback((watched.setter(), pasted), |next: Option<Watched>, (watched, pasted)| {
        if next.is_some() {
            pasted.set(None);
        }
        watched.set(next);
    });
    let watched = (*watched).clone();
    use_effect_with(watched.clone(), |watched| {
        let watched = watched.clone();
        move || watched.iter().for_each(|watched| watched.playground.close())
    });
    (watched, on_show)
}

/// Whether a file is being dragged over the page, and the handler for all drag events. It takes pastes too.
#[hook]
fn use_drop(playground: &Playground, sheets: &UseReducerHandle<SheetState>) -> (bool, Callback<DragEvent>) {
    log_files::use_pasted_logs();
    files::use_pasted_script(playground);
    let is_dragged_over = use_state_eq(|| false);
    use_effect_with((playground.clone(), sheets.dispatcher()), |(playground, sheets)| {
        files::open(playground, sheets, dropped::take_early());
    });
    let ondrag = {
        let (playground, sheets, is_over) = (playground.clone(), sheets.dispatcher(), is_dragged_over.setter());
        Callback::from(move |event: DragEvent| {
            let Some(data) = event.data_transfer().filter(|data| data.types().includes(&"Files".into(), 0)) else {
                return;
            };
            event.prevent_default();
            is_over.set(event.type_() == "dragover");
            if event.type_() == "drop" {
                files::open(&playground, &sheets, dropped::all(data.files()));
            }
        })
    };
    (*is_dragged_over, ondrag)
}

/// The picture and the time bar of a finding, for another page.
pub fn replay_stage(watched: &Watched) -> Html {
    html! {
        <Stage playground={watched.playground.clone()} watched={watched.clone()} onsheet={Callback::noop()}
            oninspect={Callback::noop()} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct StageProps {
    playground: Playground,
    watched: Option<Watched>,
    onsheet: Callback<Sheet>,
    oninspect: Callback<()>,
}

/// The picture and its time bar.
#[component]
fn Stage(StageProps { playground, watched, onsheet, oninspect }: &StageProps) -> Html {
    let (session, figure_box) = (playground.session(), use_node_ref());
    let has_details =
        use_selector(&session, Rate::Frame, |session| session.read(|player| player.subject().options.shows_details));
    let on_action = use_callback(playground.clone(), |action: Action, playground| {
        let result = playground.update(|bench, player| {
            player.catch_up_before(&action);
            bench.perform(player, &action)
        });
        result.map_err(Refusal::from)
    });
    let editor = use_memo(playground.clone(), deciding_config::editor);
    let config_editor = watched.is_none().then(|| Callback::clone(&editor));
    // The toolbar's menu has the shortcuts and the pace, but a finding is also shown on a page without the toolbar.
    let parts = BarParts {
        help: watched.is_some(),
        branches: false,
        pace: false,
        is_folded: watched.is_none(),
        ..BarParts::ALL
    };
    let marks = watched.clone().map(|watched| html! { <FaultMarks ..watched /> });
    html! {
        <div class="play-main">
            <div class="play-stage" ref={figure_box.clone()}>
                <Figure session={session.clone()} {on_action} {config_editor} label="The simulation" />
                if watched.is_some() {
                    <ProgressDialog playground={playground.clone()} />
                } else {
                    <HintBubble playground={playground.clone()} />
                    <Cards playground={playground.clone()} {figure_box} {onsheet} {oninspect} />
                }
            </div>
            if has_details { <Legend session={session.clone()} /> }
            <Problems playground={playground.clone()} />
            <div class="play-time">
                <TimeBar {session} {parts} page_keys=true {marks} />
                if watched.is_none() { <StatusLine playground={playground.clone()} /> }
            </div>
        </div>
    }
}
