//! Lays the playground out: toolbar, picture, time bar and drawer.

use std::rc::Rc;

use engine::Scenario;
use picture::Action;
use ui::drawer::{DrawerAction, DrawerState, Tab};
use ui::figure::{BarParts, Figure, Legend, TimeBar};
use ui::session::{Rate, use_selector};
use yew::{
    Callback, DragEvent, Html, Properties, UseReducerHandle, UseStateSetter, classes, component, hook, html,
    use_callback, use_effect_with, use_node_ref, use_reducer, use_reducer_eq, use_state_eq,
};

use super::card::Cards;
use super::find::{FaultMarks, Finder, Watched, use_is_open};
use super::handle::{Playground, PlaygroundProps};
use super::panels::Panels;
use super::progress::ProgressDialog;
use super::sheets::{Sheet, SheetAction, SheetState, Sheets};
use super::status::{Problems, StatusLine};
use super::toolbar::Toolbar;
use super::{files, focus};
use crate::pages::{dropped, log_files};

/// The whole page below the site's header. A file can be dropped anywhere on it.
#[component]
pub fn Screen(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let (sheets, drawer) = (use_reducer(SheetState::default), use_reducer_eq(DrawerState::default));
    let (is_dragged_over, ondrag) = use_drop(playground, &sheets);
    log_files::use_pasted_logs();
    let is_finding = use_is_open();
    let pasted = use_state_eq(|| None);
    let (watched, on_show) = use_watched(pasted.setter());
    let (shown, key) = watched.as_ref().map_or((playground, "own"), |watched| (&watched.playground, &watched.id));
    let on_branch = use_callback(shown.clone(), |id: u64, playground| {
        playground.report(playground.update(|bench, player| bench.open_branch(player, id)));
    });
    let onsheet = use_callback(
        (sheets.dispatcher(), on_show.clone(), pasted.setter()),
        |sheet: Sheet, (sheets, on_show, pasted)| {
            pasted.set(None);
            // Dialogs work on the user's own run.
            if !matches!(sheet, Sheet::Link(_)) {
                on_show.emit(None);
            }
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
    let onback = watched.is_some().then(|| on_show.reform(|()| None));
    html! {
        <article class={classes!("play", "figure-card", is_dragged_over.then_some("dragged-over"))}
            ondragover={ondrag.clone()} ondragleave={ondrag.clone()} ondrop={ondrag}>
            <h1 class="hidden-visually">{ "Playground" }</h1>
            <button type="button" class="skip" onclick={|_| focus::move_to(focus::PICTURE)}>{ "Skip to the picture" }</button>
            <Toolbar playground={shown.clone()} onsheet={&onsheet} drawer={drawer.clone()} {onfind} {onback} />
            <div class={classes!("play-body", is_finding.then_some("split"))}>
                <Stage {key} playground={shown.clone()} watched={watched.clone()} onsheet={&onsheet} {oninspect} on_branch={&on_branch} />
                if *is_finding { <Finder playground={playground.clone()} shown={shown.clone()} pasted={(*pasted).clone()} {on_show}
                    on_paste={onsheet.reform(|()| Sheet::Paste)} {onclose} /> }
            </div>
            <Panels {key} playground={shown.clone()} state={drawer} {on_branch} />
            <Sheets playground={playground.clone()} state={sheets} {on_find} />
        </article>
    }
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

/// Whether a file is being dragged over the page, and the handler for all drag events.
#[hook]
fn use_drop(playground: &Playground, sheets: &UseReducerHandle<SheetState>) -> (bool, Callback<DragEvent>) {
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
    let playground = watched.playground.clone();
    let on_branch = move |id| playground.report(playground.update(|bench, player| bench.open_branch(player, id)));
    html! {
        <Stage playground={watched.playground.clone()} watched={watched.clone()} onsheet={Callback::noop()}
            oninspect={Callback::noop()} {on_branch} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct StageProps {
    playground: Playground,
    watched: Option<Watched>,
    onsheet: Callback<Sheet>,
    oninspect: Callback<()>,
    on_branch: Callback<u64>,
}

/// The picture and its time bar.
#[component]
fn Stage(StageProps { playground, watched, onsheet, oninspect, on_branch }: &StageProps) -> Html {
    let (session, figure_box) = (playground.session(), use_node_ref());
    let has_details =
        use_selector(&session, Rate::Frame, |session| session.read(|player| player.subject().options.shows_details));
    let on_action = use_callback(playground.clone(), |action: Action, playground| {
        let result = playground.update(|bench, player| {
            player.catch_up();
            bench.perform(player, &action)
        });
        result.map_err(|error| error.to_string())
    });
    // The toolbar's menu has the shortcuts, but a finding is also shown on a page without the toolbar.
    let parts = BarParts { help: watched.is_some(), ..BarParts::ALL };
    let marks = watched.clone().map(|watched| html! { <FaultMarks ..watched /> });
    html! {
        <div class="play-main">
            <div class="play-stage" ref={figure_box.clone()}>
                <Figure session={session.clone()} {on_action} magnifies=false label="The simulation" />
                if watched.is_some() {
                    <ProgressDialog playground={playground.clone()} />
                } else {
                    <Cards playground={playground.clone()} {figure_box} {onsheet} {oninspect} />
                }
                <Problems playground={playground.clone()} />
            </div>
            if has_details { <Legend session={session.clone()} /> }
            <div class="play-time">
                <TimeBar {session} {parts} page_keys=true on_branch={on_branch.clone()} {marks} />
                if watched.is_none() { <StatusLine playground={playground.clone()} /> }
            </div>
        </div>
    }
}
