//! Lays the playground out: toolbar, picture, time bar and drawer.

use picture::Action;
use yew::{
    Callback, DragEvent, Html, classes, component, html, use_callback, use_effect_with, use_node_ref, use_reducer,
    use_reducer_eq, use_state_eq,
};

use super::card::Cards;
use super::files;
use super::handle::PlaygroundProps;
use super::panels::Panels;
use super::sheets::{Sheet, SheetAction, SheetState, Sheets};
use super::status::Problems;
use super::toolbar::Toolbar;
use crate::pages::dropped;
use crate::ui::drawer::{DrawerAction, DrawerState, Tab};
use crate::ui::figure::{Figure, Legend, TimeBar};
use crate::ui::session::{Rate, use_selector};

/// The whole page below the site's header. A file can be dropped anywhere on it.
#[component]
pub fn Screen(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let session = playground.session();
    let (sheets, drawer) = (use_reducer(SheetState::default), use_reducer_eq(DrawerState::default));
    let (is_dragged_over, figure_box) = (use_state_eq(|| false), use_node_ref());
    let has_details = use_selector(&session, Rate::Frame, |session| {
        session.read(|player| player.subject().option(views::DETAILS) == Some("on"))
    });
    let on_action = use_callback(playground.clone(), |action: Action, playground| {
        let result = playground.update(|bench, player| {
            player.catch_up();
            bench.perform(player, &action)
        });
        result.map_err(|error| error.to_string())
    });
    let on_branch = use_callback(playground.clone(), |id: u64, playground| {
        playground.report(playground.update(|bench, player| bench.open_branch(player, id)));
    });
    let onsheet = use_callback(sheets.dispatcher(), |sheet: Sheet, sheets| sheets.dispatch(SheetAction::Open(sheet)));
    let oninspect = use_callback(drawer.dispatcher(), |(), drawer| {
        drawer.dispatch(DrawerAction::Suggest(Some(Tab::Inspector)));
    });
    use_effect_with((playground.clone(), sheets.dispatcher()), |(playground, sheets)| {
        if let Some(file) = dropped::take_early() {
            files::open(playground, sheets, file);
        }
    });
    let ondrag = {
        let (playground, sheets, is_over) = (playground.clone(), sheets.dispatcher(), is_dragged_over.setter());
        Callback::from(move |event: DragEvent| {
            let Some(data) = event.data_transfer().filter(|data| data.types().includes(&"Files".into(), 0)) else {
                return;
            };
            event.prevent_default();
            is_over.set(event.type_() == "dragover");
            if let Some(file) = data.files().and_then(|files| files.get(0)).filter(|_| event.type_() == "drop") {
                files::open(&playground, &sheets, file);
            }
        })
    };
    html! {
        <article class={classes!("play", "figure-card", is_dragged_over.then_some("dragged-over"))}
            ondragover={ondrag.clone()} ondragleave={ondrag.clone()} ondrop={ondrag}>
            <h1 class="hidden-visually">{ "Playground" }</h1>
            <Toolbar playground={playground.clone()} onsheet={onsheet.clone()} />
            <div class="play-stage" ref={figure_box.clone()}>
                <Figure session={session.clone()} {on_action} label="The simulation" />
                <Cards playground={playground.clone()} {figure_box} {onsheet} {oninspect} />
                <Problems playground={playground.clone()} />
            </div>
            if has_details { <Legend session={session.clone()} /> }
            <TimeBar {session} page_keys=true on_branch={on_branch.clone()} />
            <Panels playground={playground.clone()} state={drawer} {on_branch} />
            <Sheets playground={playground.clone()} state={sheets} />
        </article>
    }
}
