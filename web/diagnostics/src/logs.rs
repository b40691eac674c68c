//! The "Explain a rebalance" page. It shows a diagnosis and a timeline for the user's logs, and never stores the logs.

mod events;
mod files;
mod handle;
mod next_steps;
mod reading;
mod report;

use gloo_events::{EventListener, EventListenerOptions};
use ui::dropped;
use ui::notices::Notices;
use ui::unsaved::use_unload_warning;
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, Event};
use yew::{Html, classes, component, hook, html, use_effect_with, use_force_update, use_memo, use_state_eq};

use crate::log_files::{self, LogFile};
use handle::Page;
use report::Report;

#[component]
pub fn LogsPage() -> Html {
    let update = use_force_update();
    let page = Page::clone(&use_memo((), |()| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            ui::figure::sheet::adopt(&document, "logs", || include_str!("logs/logs.css").to_owned());
        }
        Page::open(update)
    }));
    use_effect_with(page.clone(), |page| {
        page.replace([log_files::take(), LogFile::of_files(&dropped::take_early())].concat());
        let page = page.clone();
        move || page.close()
    });
    let is_dragged_over = use_drop_and_paste(&page);
    let state = page.state();
    // Logs may contain secrets, so they are never stored.
    use_unload_warning(state.has_own_input());
    let content = match &state.job {
        Some(job) => files::progress(&page, job),
        None if state.reading.incidents.is_empty() => files::invitation(&page, &state),
        None => html! { <Report key={state.job_number} incidents={state.reading.incidents.clone()} /> },
    };
    html! {
        <article class={classes!("logs-page", is_dragged_over.then_some("dragged-over"))}>
            { files::title(&page, &state) }
            <Notices notices={Vec::from_iter(state.problem.iter().chain(&state.reading.notices).cloned())} />
            <div class="logs-content">{ content }</div>
            { if state.shows_files { files::dialog(&page, &state) } else { Html::default() } }
        </article>
    }
}

/// Accepts files that are dropped on the page or pasted outside a field. Returns whether the user is dragging files
/// over the page.
#[hook]
fn use_drop_and_paste(page: &Page) -> bool {
    let is_dragged_over = use_state_eq(|| false);
    use_memo((), |()| {
        let document = web_sys::window()?.document()?;
        Some(["dragover", "dragleave", "drop", "paste"].map(|kind| {
            let (page, is_over) = (page.clone(), is_dragged_over.setter());
            let listener = move |event: &Event| match event.dyn_ref::<DragEvent>() {
                Some(event) => is_over.set(drag(&page, event)),
                None => page.add(LogFile::of_paste(&log_files::pasted_on_page(event).unwrap_or_default())),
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
        page.add(LogFile::of_files(&dropped::all(data.files())));
    }
    event.type_() == "dragover"
}
