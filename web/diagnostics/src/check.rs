//! The "Check your setup" page. It reads configs from a form or from files, and shows which problems can occur, such as
//! lost or duplicated records.

mod files;
mod folders;
mod handle;
mod replay;
mod stored;
mod title;

use gloo_events::{EventListener, EventListenerOptions};
use ui::dropped;
use ui::notices::Notices;
use ui::router::Watch;
use ui::unsaved::use_unload_warning;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DragEvent, Element, Event};
use yew::{
    Callback, Html, Properties, classes, component, hook, html, use_callback, use_effect_with, use_force_update,
    use_memo, use_node_ref, use_state_eq,
};

use crate::failure_search::{Answering, Workspace, use_styles};
use folders::Chosen;
use handle::{Page, State};
pub use replay::{Play, Playback};

#[derive(PartialEq, Properties)]
pub struct CheckProps {
    pub play: Play,
}

#[component]
pub fn CheckPage(CheckProps { play }: &CheckProps) -> Html {
    use_styles();
    let (update, node) = (use_force_update(), use_node_ref());
    let page = Page::clone(&use_memo((), |()| Page::open(update)));
    let follower = page.clone();
    use_memo((), |()| Watch::new(move |location| follower.follow(&location)));
    let is_dragged_over = use_drop_and_paste(&page);
    let (replay, on_watch) = replay::use_replay(&page, &node, play);
    let on_edit = use_callback(page.clone(), |edit, page| page.edit(&edit));
    let state = page.state();
    // Files are stored only after they have been read.
    use_unload_warning(!state.draft.trim().is_empty() || state.is_busy());
    html! {
        <>
            <article class={classes!("setup-page", is_dragged_over.then_some("dragged-over"))} hidden={replay.is_some()} ref={node}>
                { title::title(&page, &state) }
                <Notices notices={Vec::from_iter(state.problem.clone().into_iter().chain(state.form.notice()))} />
                { files::logs_offer(&state) }
                if let Some(obstacle) = obstacle(&page, &state) {
                    { obstacle }
                } else {
                    <Workspace setup={state.form.setup()} is_throttled={replay.is_some()} answering={answering(&page, &state)} {on_edit} {on_watch} />
                }
                if state.shows_files { { files::dialog(&page, &state) } }
            </article>
            // Keep the number of children constant. Otherwise, Yew would rebuild the form and restart the search.
            { replay.unwrap_or_default() }
        </>
    }
}

fn answering(page: &Page, state: &State) -> Answering {
    let answered = page.clone();
    let renewed = page.clone();
    let saved = page.clone();
    Answering {
        replies: state.form.replies().to_vec(),
        has_answers: state.form.has_answers(),
        open_button: files::picker(page, "Open logarium.toml", false),
        on_answer: Callback::from(move |reply| answered.answer(reply)),
        on_renew: Callback::from(move |outdated: Vec<_>| renewed.renew_answers(&outdated)),
        on_save: Callback::from(move |open: Vec<_>| saved.save_answers(&open)),
    }
}

/// Returns a progress or error message if the user's files have not been read. It is shown instead of the results.
fn obstacle(page: &Page, state: &State) -> Option<Html> {
    if state.is_busy() {
        return Some(html! {
            <div class="setup-obstacle" role="status"><p>{ "Reading your files…" }</p><progress aria-hidden="true" /></div>
        });
    }
    let error = state.form.refusal()?;
    Some(html! {
        <div class="setup-obstacle" role="alert">
            <h2>{ "Nothing was checked" }</h2>
            <p>{ error.to_string() }</p>
            <p class="button-row">
                <button type="button" class="button" onclick={page.handler(|page| page.show_files(true))}>{ "Add or remove files" }</button>
                <button type="button" class="button" onclick={page.handler(Page::restore)}>{ "Go back to the form" }</button>
            </p>
        </div>
    })
}

/// Accepts files that are dropped on the page or pasted outside a field. Returns whether the user is dragging files
/// over the page.
#[hook]
fn use_drop_and_paste(page: &Page) -> bool {
    let is_dragged_over = use_state_eq(|| false);
    use_effect_with(page.clone(), |page| page.add(Chosen::of_files(dropped::take_early())));
    use_memo((), |()| {
        let document = web_sys::window()?.document()?;
        Some(["dragover", "dragleave", "drop", "paste"].map(|kind| {
            let (page, is_over) = (page.clone(), is_dragged_over.setter());
            let listener = move |event: &Event| match event.dyn_ref::<DragEvent>() {
                Some(event) => is_over.set(drag(&page, event)),
                None => paste(&page, event),
            };
            EventListener::new_with_options(&document, kind, EventListenerOptions::enable_prevent_default(), listener)
        }))
    });
    *is_dragged_over
}

fn drag(page: &Page, event: &DragEvent) -> bool {
    let Some(data) = event.data_transfer().filter(|data| data.types().includes(&"Files".into(), 0)) else {
        return false;
    };
    event.prevent_default();
    if event.type_() == "drop" {
        page.add(Chosen::of_transfer(&data));
    }
    event.type_() == "dragover"
}

fn paste(page: &Page, event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let field = target.and_then(|target| target.closest("input:not([type=radio]), textarea, dialog").ok()?);
    let data = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data);
    let Some(data) = data.filter(|_| field.is_none()) else { return };
    event.prevent_default();
    if data.types().includes(&"Files".into(), 0) {
        page.add(Chosen::of_transfer(&data));
    } else {
        page.paste(&data.get_data("text/plain").unwrap_or_default());
    }
}
