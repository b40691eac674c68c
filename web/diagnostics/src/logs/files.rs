//! Renders the controls that add and remove logs, and shows the progress while logs are read.

use client_logs::limits::{FILES_MAX, INPUT_BYTES_MAX};
use ui::dialog::Dialog;
use ui::dropped;
use ui::icons::{Icon, icon};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast, html};

use super::handle::{Job, Page, State};
use crate::log_files::LogFile;
use crate::paste;

/// The maximum number of file names to show. Above this limit, only a count is shown.
const CHIPS_MAX: usize = 4;
const LOCK: &str = "M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2";
const PLUS: &str = "M8 3.5v9M3.5 8h9";

pub fn title(page: &Page, state: &State) -> Html {
    let (files, show_files) = (&state.reading.files, page.handler(|page| page.show_files(true)));
    let names = match files.len() {
        ..=CHIPS_MAX => files.iter().map(|file| file.name.clone()).collect(),
        count => vec![units::count(count, "file")],
    };
    let chip = |name: String| {
        html! { <button type="button" class="logs-chip" aria-haspopup="dialog" onclick={&show_files}>{ Icon::Done.html() }<span>{ name }</span></button> }
    };
    html! {
        <div class="logs-title">
            <h1>{ "Explain a rebalance" }</h1>
            <p>{ icon(LOCK) }{ "Your logs never leave this page." }</p>
            if !files.is_empty() {
                <div class="logs-chips" role="group" aria-label="Read">
                    <span aria-hidden="true">{ "Read" }</span>{ for names.into_iter().map(chip) }
                </div>
                <button type="button" class="button logs-drop" onclick={&show_files}>{ icon(PLUS) }{ "Drop or paste logs" }</button>
            }
        </div>
    }
}

/// Renders the start screen, which is shown until an incident has been found in the logs.
pub fn invitation(page: &Page, state: &State) -> Html {
    html! {
        <section class="logs-card logs-start">
            <h2>{ "Drop your consumer logs here" }</h2>
            <p>
                { "See who owned each partition, why the group rebalanced, and what would help. " }
                { "Add the log of every group member, and the broker's log if you have it. Logs of transactional \
                     producers work too." }
            </p>
            if !state.shows_files { { form(page, state, "Try an example", Page::open_example) } }
        </section>
    }
}

pub fn dialog(page: &Page, state: &State) -> Html {
    html! {
        <Dialog title="Your logs" class="wide logs-files" onclose={page.handler(|page| page.show_files(false))}>
            { form(page, state, "Start over", Page::start_over) }
            <ul aria-label="Files">{ for state.files().iter().map(|file| row(page, file)) }</ul>
        </Dialog>
    }
}

/// Renders the paste box and its buttons. `label` and `action` define the last button.
fn form(page: &Page, state: &State, label: &'static str, action: fn(&Page)) -> Html {
    let (typed_in, chosen_in) = (page.clone(), page.clone());
    let oninput = Callback::from(move |text| typed_in.change(|state| state.draft = text));
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let files = LogFile::of_files(&dropped::all(field.files()));
        field.set_value("");
        chosen_in.add(files);
    };
    let limits = format!("{} in {}", units::bytes(INPUT_BYTES_MAX), units::count(FILES_MAX, "file"));
    html! {
        <>
            { paste::text_box("Paste log lines", &state.draft, oninput) }
            <p id="paste-found" class="hint">
                { format!("Use INFO logs from Java clients, or debug=cgrp logs from librdkafka. Files can be text, JSON \
                     lines or gzip. The limit is {limits}.") }
            </p>
            <p class="button-row">
                <button type="button" class="button primary" disabled={state.draft.trim().is_empty()}
                    onclick={page.handler(Page::add_draft)}>{ "Read this text" }</button>
                <label class="button file-button">{ "Choose files" }<input type="file" multiple=true class="hidden-visually" {onchange} /></label>
                <button type="button" class="button" onclick={page.handler(action)}>{ label }</button>
            </p>
        </>
    }
}

fn row(page: &Page, file: &LogFile) -> Html {
    let name = file.name.clone();
    html! {
        <li>
            <span><b>{ &file.name }</b>{ " " }{ units::bytes(file.content.size() as u64) }</span>
            <button type="button" class="button" aria-label={format!("Remove {}", file.name)}
                onclick={page.handler(move |page| page.remove(&name))}>{ "Remove" }</button>
        </li>
    }
}

pub fn progress(page: &Page, job: &Job) -> Html {
    html! {
        <div class="logs-card logs-start">
            <p role="status">{ format!("Reading {}…", units::count(job.files.len(), "file")) }</p>
            <progress aria-label="Reading" max={job.total_bytes.max(1).to_string()} value={job.done_bytes.to_string()} />
            <p class="button-row">
                <button type="button" class="button" onclick={page.handler(Page::cancel)}>{ "Cancel" }</button>
                { format!("{} of {}", units::bytes(job.done_bytes), units::bytes(job.total_bytes)) }
            </p>
        </div>
    }
}
