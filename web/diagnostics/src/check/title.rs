//! Renders the title bar of "Check your setup", with the list of files, the profile menu and the Share button.

use std::rc::Rc;

use import::origins::{File, FileStatus};
use setup_check::Setup;
use setup_presentation::form::Form;
use setup_presentation::paths::short_name;
use ui::controls::{Choice, Select, copy};
use ui::dialog::Dialog;
use ui::icons::{Icon, icon};
use ui::router::{Location, Route};
use yew::{AttrValue, Html, Properties, classes, component, html, use_state_eq};

use super::files::describe;
use super::handle::{Page, State};

/// The maximum number of file names to show for each status. Above this limit, only a count is shown.
const CHIPS_MAX: usize = 3;

pub fn title(page: &Page, state: &State) -> Html {
    let (form, files) = (&state.form, state.form.files());
    let hint = match (form.starts_afresh(), files.is_empty()) {
        (true, false) => "Setup restored. New files replace this setup.",
        (true, true) => "Files that you add replace these values.",
        (false, _) => "Set the values, or drop your files.",
    };
    let having = |test: fn(&FileStatus) -> bool| Vec::from_iter(files.iter().filter(|file| test(&file.status)));
    let skipped = having(|status| matches!(status, FileStatus::Skipped(_))).len();
    let show_files = page.handler(|page| page.show_files(true));
    html! {
        <div class="setup-title">
            <h1>{ "Check your setup" }</h1>
            <p>{ hint }</p>
            { chips(page, &files, &having(|status| *status == FileStatus::Read), true) }
            { chips(page, &files, &having(|status| matches!(status, FileStatus::NotRead(_))), false) }
            if skipped > 0 { <button type="button" class="setup-chip" onclick={&show_files}>{ format!("{skipped} skipped") }</button> }
            if !form.profiles().is_empty() { { profile_picker(page, form) } }
            if state.can_restore_earlier() {
                <button type="button" class="button" onclick={page.handler(Page::restore_earlier)}>{ "Restore your earlier setup" }</button>
            }
            <button type="button" class="button setup-drop" onclick={show_files}>{ icon("M8 3.5v9M3.5 8h9") }{ "Drop or paste files" }</button>
            <Share setup={form.setup()} is_current={!state.is_busy() && form.refusal().is_none()} />
        </div>
    }
}

fn chips(page: &Page, all: &[File], files: &[&File], is_read: bool) -> Html {
    let (label, sign) = if is_read { ("Read", Icon::Done) } else { ("Not read", Icon::Close) };
    let chip = |text: &str, title: Option<String>| {
        html! {
            <button type="button" class={classes!("setup-chip", (!is_read).then_some("is-unknown"))} {title} aria-haspopup="dialog"
                onclick={page.handler(|page| page.show_files(true))}>{ sign.html() }<span>{ text }</span></button>
        }
    };
    let named =
        |file: &&File| chip(&short_name(&file.name, all), Some(format!("{}. {}", file.name, describe(&file.status))));
    html! {
        if !files.is_empty() {
            <div class="setup-chips" role="group" aria-label={label}>
                <span aria-hidden="true">{ label }</span>
                if files.len() > CHIPS_MAX { { chip(&units::count(files.len(), "file"), None) } } else { { for files.iter().map(named) } }
            </div>
        }
    }
}

fn profile_picker(page: &Page, form: &Form) -> Html {
    let profiles = form.profiles().iter().map(|profile| Choice::new(profile.clone(), profile.clone()));
    let choices: Rc<[Choice]> = [Choice::new("", "As in the files")].into_iter().chain(profiles).collect();
    let page = page.clone();
    let onselect = move |profile: AttrValue| {
        page.change(|state| state.form.choose_profile((!profile.is_empty()).then(|| profile.to_string())));
    };
    html! { <Select legend="Profile" {choices} selected={form.profile().unwrap_or_default().to_owned()} {onselect} /> }
}

#[derive(PartialEq, Properties)]
struct ShareProps {
    setup: Rc<Setup>,
    is_current: bool,
}

#[component]
fn Share(ShareProps { setup, is_current }: &ShareProps) -> Html {
    let (address, is_copied) = (use_state_eq(|| None::<Result<String, String>>), use_state_eq(|| false));
    let (setup, show, hide, copied) = (Rc::clone(setup), address.setter(), address.setter(), is_copied.setter());
    let onclick = move |_| {
        let (address, copied) = (setup.link().map(absolute).map_err(|error| error.to_string()), copied.clone());
        if let Ok(address) = &address {
            copy(address, move |is_done| copied.set(is_done));
        }
        show.set(Some(address));
    };
    let content = address.as_ref().map(|address| match address {
        Ok(address) => html! {
            <>
                <label class="field area">
                    <span>{ "The link contains the table's values, but not your files." }</span>
                    <input class="mono" type="text" readonly=true value={address.clone()} />
                </label>
                <p class="hint" role="status">{ if *is_copied { "Link copied." } else { "Copy the link from this field." } }</p>
            </>
        },
        Err(reason) => html! { <p class="field-error" role="alert">{ reason }</p> },
    });
    html! {
        <>
            <button type="button" class="button" disabled={!is_current} {onclick}>{ Icon::Link.html() }{ "Share" }</button>
            if let Some(content) = content { <Dialog title="Share" onclose={move |()| hide.set(None)}>{ content }</Dialog> }
        </>
    }
}

fn absolute(link: String) -> String {
    format!("{}{}", ui::share::href().split('#').next().unwrap_or_default(), Location::new(Route::Check(link)))
}
