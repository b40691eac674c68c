//! The dialog for adding pasted text, files or a folder. It shows whether each file was read.

use import::origins::{File, FileStatus};
use setup_presentation::form::Form;
use ui::dialog::Dialog;
use ui::dropped;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast, html};

use super::folders::Chosen;
use super::handle::{Page, State};
use crate::log_files;
use crate::paste;

const ACCEPTED: &str = "Paste client code, a config file or the output of a Kafka tool";

pub fn dialog(page: &Page, state: &State) -> Html {
    let (form, typed_in) = (&state.form, page.clone());
    let oninput = Callback::from(move |text| typed_in.change(|state| state.draft = text));
    html! {
        <Dialog title="Your files" class="wide setup-files" onclose={page.handler(|page| page.show_files(false))}>
            { paste::text_box(ACCEPTED, &state.draft, oninput) }
            <div id="paste-found" role="status">
                { logs_offer(state) }
                if state.is_busy() {
                    <p class="hint">{ "Reading…" }</p>
                } else if let Some(error) = state.reading_error() {
                    <p class="field-error">{ error }</p>
                } else {
                    <p class="hint">
                        { "Nothing is uploaded. This browser stores the extracted values and your answers, but \
                             never your code or config files." }
                        if form.starts_afresh() { <b>{ " Adding a file now starts a new setup, so add all of your files again." }</b> }
                    </p>
                }
            </div>
            <p class="button-row">
                <button type="button" class="button primary" disabled={state.draft.trim().is_empty()}
                    onclick={page.handler(Page::add_draft)}>{ "Add this text" }</button>
                { picker(page, "Choose files", false) }
                { picker(page, "Choose a folder", true) }
                <button type="button" class="button quiet" onclick={page.handler(Page::start_over)}>{ "Start over" }</button>
            </p>
            if !form.files().is_empty() { <ul aria-label="Files">{ for form.files().iter().map(|file| row(page, form, file)) }</ul> }
            if !form.skipped_lines().is_empty() { { paste::skipped(form.skipped_lines()) } }
        </Dialog>
    }
}

pub fn logs_offer(state: &State) -> Html {
    let logs = state.logs.clone();
    if logs.is_empty() { Html::default() } else { log_files::offer(move || logs.clone()) }
}

pub fn picker(page: &Page, label: &'static str, takes_folder: bool) -> Html {
    let page = page.clone();
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        page.add(Chosen::of_files(dropped::all(field.files())));
    };
    html! {
        <label class="button file-button">
            { label }<input type="file" multiple=true webkitdirectory={takes_folder} class="hidden-visually" {onchange} />
        </label>
    }
}

fn row(page: &Page, form: &Form, file: &File) -> Html {
    let name = file.name.clone();
    html! {
        <li class={matches!(file.status, FileStatus::NotRead(_)).then_some("is-unknown")}>
            <p><b>{ &file.name }</b>{ " " }{ describe(&file.status) }</p>
            if form.can_remove(&file.name) {
                <button type="button" class="button" aria-label={format!("Remove {}", file.name)}
                    onclick={page.handler(move |page| page.remove(&name))}>{ "Remove" }</button>
            }
        </li>
    }
}

pub fn describe(status: &FileStatus) -> String {
    match status {
        FileStatus::Read => "Read".to_owned(),
        FileStatus::NotRead(cause) => format!("Not read: {cause}"),
        FileStatus::Skipped(cause) => format!("Skipped: {cause}"),
    }
}
