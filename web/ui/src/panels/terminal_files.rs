//! The editor for the terminal's files, such as a reassignment plan. Nothing is saved.

use std::rc::Rc;

use presentation::panels::terminal_files::{create, plan};
use shell::Files;
use yew::{
    AttrValue, Callback, Html, InputEvent, KeyboardEvent, MouseEvent, Properties, TargetCast, component, html,
    use_state, use_state_eq,
};

use crate::controls::{Choice, Select, TextField};
use crate::session::{Rate, Session, use_selector};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct FilesEditorProps {
    /// The session whose terminal has the files.
    pub session: Session,
}

fn files(session: &Session) -> Files {
    session.read(|player| player.terminal.shell().files().clone())
}

fn change<R>(session: &Session, change: impl FnOnce(&mut Files) -> R) -> R {
    session.apply(|player| change(player.terminal.shell_mut().files_mut()))
}

/// The list of files, and an editor for one of them.
#[component]
pub fn FilesEditor(props: &FilesEditorProps) -> Html {
    let session = &props.session;
    let files = use_selector(session, Rate::Table, files);
    let chosen = use_state(|| None::<String>);
    let problem = use_state_eq(|| None::<String>);
    let name = chosen.as_deref().filter(|name| files.get(name).is_some()).or_else(|| files.names().next());
    let onname = {
        let (chosen, problem) = (chosen.setter(), problem.setter());
        Callback::from(move |name: Option<String>| {
            chosen.set(name);
            problem.set(None);
        })
    };
    let add = {
        let (session, onname, problem) = (session.clone(), onname.clone(), problem.setter());
        Callback::from(move |_: MouseEvent| match change(&session, create) {
            Ok(name) => onname.emit(Some(name)),
            Err(limit) => problem.set(Some(limit)),
        })
    };
    let choices: Rc<[Choice]> = files.names().map(|name| Choice::new(name.to_owned(), name.to_owned())).collect();
    let onselect = onname.reform(|name: AttrValue| Some(name.to_string()));
    html! {
        <div class="console-files" role="group" aria-label="Files">
            if let Some(name) = name { <Select legend="File" {choices} selected={name.to_owned()} {onselect} /> }
            <button class="button" onclick={add}>{ "New file" }</button>
            if let Some(problem) = &*problem { <p class="field-error" role="alert">{ problem }</p> }
            if let Some(name) = name {
                <FileEditor key={name} session={session.clone()} name={name.to_owned()} {onname} />
            } else {
                <p>{ "Commands can read and write these files, as in --reassignment-json-file plan.json or > topics.txt." }</p>
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct FileEditorProps {
    session: Session,
    name: String,
    /// Gets the new name, or none when the file was deleted.
    onname: Callback<Option<String>>,
}

#[component]
fn FileEditor(props: &FileEditorProps) -> Html {
    let FileEditorProps { session, name, onname } = props;
    let files = use_selector(session, Rate::Table, files);
    // Text that is too large to be stored stays in the field, with the reason.
    let refused = use_state(|| None::<(String, String)>);
    let content = refused.as_ref().map(|(text, _)| text.as_str()).or(files.get(name)).unwrap_or_default().to_owned();
    let write = {
        let (session, name, refused) = (session.clone(), name.clone(), refused.setter());
        Callback::from(move |text: String| {
            let written = change(&session, |files| files.write(&name, &text));
            refused.set(written.err().map(|limit| (text, limit)));
        })
    };
    let oninput =
        write.reform(|event: InputEvent| event.target_unchecked_into::<web_sys::HtmlTextAreaElement>().value());
    let accept = {
        let (session, name, onname) = (session.clone(), name.clone(), onname.clone());
        Callback::from(move |text: AttrValue| {
            onname.emit(Some(change(&session, |files| files.rename(&name, text.trim()))?));
            Ok(())
        })
    };
    let fill = {
        let session = session.clone();
        write.reform(move |_: MouseEvent| plan(&session.snapshot(0)))
    };
    let take = last_plan(session).map(|plan| write.reform(move |_: MouseEvent| format!("{plan}\n")));
    let remove = {
        let (session, name, onname) = (session.clone(), name.clone(), onname.clone());
        Callback::from(move |_: MouseEvent| {
            change(&session, |files| files.remove(&name));
            onname.emit(None);
        })
    };
    let keep_keys = Callback::from(|event: KeyboardEvent| {
        if event.key() != "Escape" {
            event.stop_propagation();
        }
    });
    html! {
        <>
            <TextField label="Name" value={name.clone()} size={14} {accept} />
            <button class="button" onclick={fill}>{ "Fill in the current replicas" }</button>
            if let Some(take) = take { <button class="button" onclick={take}>{ "Use the last printed plan" }</button> }
            <button class="button danger" onclick={remove}>{ "Delete this file" }</button>
            <label class="field console-file">
                <span class="hidden-visually">{ format!("Content of {name}") }</span>
                <textarea rows="7" spellcheck="false" autocomplete="off" autocapitalize="off" value={content} {oninput} onkeydown={keep_keys} />
            </label>
            if let Some((_, limit)) = &*refused { <p class="field-error" role="alert">{ limit }</p> }
        </>
    }
}

/// The last line of JSON that a tool printed, such as the plan of `--generate`.
fn last_plan(session: &Session) -> Option<String> {
    session.read(|player| {
        let texts =
            player.terminal.transcript().iter().flat_map(|entry| &*entry.output).filter(|(is_error, _)| !is_error);
        texts.flat_map(|(_, text)| text.lines()).rfind(|line| line.starts_with('{')).map(str::to_owned)
    })
}
