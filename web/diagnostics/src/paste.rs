//! The dialog for pasted output and configs. It shows what was understood while the text is edited, and builds it.

use std::rc::Rc;

use engine::scenario::Brokers;
use engine::{InputError, Scenario};
use figure::script::Script;
use gloo_timers::callback::Interval;
use import::file;
use import::{Pasted, Report, Skipped};
use ui::dropped;
use ui::frame_loop::time_slice;
use ui::unsaved::use_unload_warning;
use units::count;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{ClipboardEvent, HtmlDialogElement, HtmlInputElement, HtmlTextAreaElement};
use yew::{
    Callback, Event, Html, InputEvent, KeyboardEvent, Properties, TargetCast, UseStateSetter, component, hook, html,
    use_effect_with, use_memo, use_node_ref, use_state, use_state_eq,
};

use crate::log_files::{self, LogFile};
use crate::text_files;

/// Skipped lines that are listed. The others are counted.
const SKIPPED_MAX: usize = 100;
/// A text up to this size is read after every keystroke, and a larger one in slices after a pause.
const INSTANT_BYTES_MAX: usize = 10_000;
const PAUSE_MS: f64 = 300.0;
const SLICE_MS: f64 = 24.0;
/// A browser takes seconds to lay out a text box with megabytes in it, so only this much of a text is shown.
const SHOWN_BYTES_MAX: usize = 100_000;
const ACCEPTED: &str = "Output of kafka-topics.sh or kafka-consumer-groups.sh with --describe, a broker or client config, \
    client code, a Compose, Strimzi or Terraform file, a Spring Boot or Quarkus config, a reassignment plan, a scenario or a script";

/// Takes a scenario and how it was read. An error is shown in the dialog, which then stays open.
pub type Accept = Callback<(Scenario, Report), Result<(), InputError>>;

#[derive(Clone, PartialEq, Properties)]
pub struct PasteDialogProps {
    pub is_open: bool,
    /// The last file that was opened, which replaces the text.
    pub file: Option<Rc<String>>,
    /// Replaces the current scenario.
    pub on_build: Accept,
    /// Replaces it and starts the failure search.
    pub on_search: Accept,
    /// Adds to the current scenario, usually with `import::merge`. Without it there is no such button.
    #[prop_or_default]
    pub on_add: Option<Accept>,
    /// Opens figure text.
    pub on_script: Callback<Script>,
    /// Asks for the dialog to be closed.
    pub onclose: Callback<()>,
}

/// A text box and what was understood of its text. The text stays after it has been used.
#[component]
pub fn PasteDialog(props: &PasteDialogProps) -> Html {
    let PasteDialogProps { is_open, file, on_build, on_search, on_add, onclose, .. } = props;
    let dialog = use_node_ref();
    use_effect_with((dialog.clone(), *is_open), |(dialog, is_open)| show(dialog.cast(), *is_open));
    let input = use_state(Rc::<String>::default);
    let problem = use_state_eq(|| None::<String>);
    let oninput = {
        let (input, problem) = (input.setter(), problem.setter());
        Callback::from(move |next: Rc<String>| {
            input.set(next);
            problem.set(None);
        })
    };
    {
        let (oninput, file) = (oninput.clone(), file.clone());
        // By address, so that the same file can be opened again after its text was edited.
        use_effect_with(file.as_ref().map(Rc::as_ptr), move |_| file.into_iter().for_each(|file| oninput.emit(file)));
    }
    let pasted = use_reading(&input);
    // The text may hold secrets, so only the scenario that is built from it is stored.
    let used = use_state(Rc::<String>::default);
    use_unload_warning(!input.trim().is_empty() && !Rc::ptr_eq(&input, &used));
    let using = |accept: &Accept| {
        let (text, used) = (Rc::clone(&input), used.setter());
        let (accept, pasted, problem, onclose) = (accept.clone(), pasted.clone(), problem.setter(), onclose.clone());
        Callback::from(move |_| {
            let Some(Pasted { scenario, report }) = pasted.as_deref() else { return };
            match scenario.clone().and_then(|scenario| accept.emit((scenario, report.clone()))) {
                Ok(()) => {
                    used.set(Rc::clone(&text));
                    onclose.emit(());
                }
                Err(error) => problem.set(Some(error.to_string())),
            }
        })
    };
    let built = pasted.as_deref().filter(|pasted| pasted.scenario.is_ok());
    let cannot_add = built.is_none_or(|pasted| pasted.report.sources == [file::SCENARIO_FILE]);
    let keep_keys = Callback::from(|event: KeyboardEvent| event.stop_propagation());
    html! {
        <dialog class="help paste" aria-labelledby="paste-title" ref={dialog} onclose={onclose.reform(|_: Event| ())} onkeydown={keep_keys}>
            <h2 id="paste-title">{ "Paste tool output or configs" }</h2>
            { text_box(ACCEPTED, &input, oninput.reform(Rc::new)) }
            <AddFiles input={Rc::clone(&input)} onchange={oninput} />
            <div id="paste-found" role="status">
                { logs_offer(&input) }
                if input.trim().is_empty() {
                    <p>{ "The text stays in this browser. Passwords and keys are removed." }</p>
                } else if let Some(offer) = script_offer(props, &input, used.setter()) {
                    { offer }
                } else if let Some(pasted) = &pasted {
                    { understood(pasted) }
                } else {
                    <label>{ format!("Reading {}… ", count(input.lines().count(), "line")) }<progress /></label>
                }
            </div>
            if let Some(problem) = &*problem { <p class="field-error" role="alert">{ problem }</p> }
            <p class="button-row">
                <button class="button primary" disabled={built.is_none()} onclick={using(on_build)}>{ "Build this cluster" }</button>
                <button class="button" disabled={built.is_none()} onclick={using(on_search)}>{ "Find a failure" }</button>
                if let Some(on_add) = on_add {
                    <button class="button" disabled={cannot_add} onclick={using(on_add)}>{ "Add to the current scenario" }</button>
                }
                <button class="button" onclick={onclose.reform(|_| ())}>{ "Close" }</button>
            </p>
        </dialog>
    }
}

fn script_offer(props: &PasteDialogProps, input: &Rc<String>, used: UseStateSetter<Rc<String>>) -> Option<Html> {
    let (script, props, input) = (embedding::draft::script_in(input)?, props.clone(), Rc::clone(input));
    let onclick = move |_| {
        used.set(Rc::clone(&input));
        props.onclose.emit(());
        props.on_script.emit(script.clone());
    };
    Some(html! { <p><button type="button" class="button primary" {onclick}>{ "Open this script" }</button></p> })
}

fn logs_offer(input: &Rc<String>) -> Html {
    if !client_logs::looks_like_logs(input) {
        return Html::default();
    }
    let input = Rc::clone(input);
    log_files::offer(move || LogFile::of_paste(&input))
}

#[derive(PartialEq, Properties)]
struct AddFilesProps {
    input: Rc<String>,
    onchange: Callback<Rc<String>>,
}

/// Appends files to the text, as it is when they have been read.
#[component]
fn AddFiles(props: &AddFilesProps) -> Html {
    let current = yew::use_mut_ref(Rc::<String>::default);
    current.replace(Rc::clone(&props.input));
    let problem = use_state_eq(|| None::<String>);
    let handles = (current, props.onchange.clone(), problem.setter());
    let onchange = move |event: Event| {
        let (current, onchange, problem) = handles.clone();
        let field: HtmlInputElement = event.target_unchecked_into();
        let chosen = dropped::all(field.files());
        field.set_value("");
        spawn_local(async move {
            let added = text_files::read_all(&chosen).await;
            problem.set(added.as_ref().err().map(ToString::to_string));
            if let Ok(text) = added {
                let before = Rc::clone(&current.borrow());
                let text = if before.is_empty() { text } else { format!("{before}\n{text}") };
                onchange.emit(Rc::new(text));
            }
        });
    };
    html! {
        <p class="button-row">
            <label class="button file-button">{ "Add files" }<input type="file" multiple=true class="hidden-visually" {onchange} /></label>
            if let Some(problem) = &*problem {
                <span class="field-error" role="alert">{ problem }</span>
            } else {
                <span class="hint">{ "Multiple files are combined into one setup." }</span>
            }
        </p>
    }
}

fn show(dialog: Option<HtmlDialogElement>, is_open: bool) {
    match dialog {
        // It fails only for a dialog that has left the document.
        Some(dialog) if is_open && !dialog.open() => drop(dialog.show_modal()),
        Some(dialog) if !is_open => dialog.close(),
        _ => {}
    }
}

/// What was understood of the text; `None` while a large text is being read.
#[hook]
fn use_reading(input: &Rc<String>) -> Option<Rc<Pasted>> {
    let is_small = input.len() <= INSTANT_BYTES_MAX;
    let instant =
        use_memo(is_small.then(|| Rc::clone(input)), |input| input.as_ref().map(|text| Rc::new(file::read(text))));
    let delayed = use_state(|| None::<(Rc<String>, Rc<Pasted>)>);
    let current = delayed.as_ref().filter(|(read, _)| read == input).map(|(_, pasted)| Rc::clone(pasted));
    let setter = delayed.setter();
    use_effect_with((!is_small && current.is_none()).then(|| Rc::clone(input)), move |unread| {
        let timer = unread.clone().map(|input| {
            let (is_pausing, mut advance) = (time_slice(PAUSE_MS), None);
            Interval::new(0, move || {
                if !is_pausing()
                    && let advance = advance.get_or_insert_with(|| file::read_in_slices(Rc::clone(&input)))
                    && let Some(pasted) = advance(&time_slice(SLICE_MS))
                {
                    setter.set(Some((Rc::clone(&input), Rc::new(pasted))));
                }
            })
        });
        move || drop(timer)
    });
    (*instant).clone().or(current)
}

/// It is described by the element with the id `paste-found`.
pub fn text_box(label: &'static str, text: &str, onchange: Callback<String>) -> Html {
    let shown = &text[..text.floor_char_boundary(SHOWN_BYTES_MAX)];
    let is_cut = shown.len() < text.len();
    let oninput = onchange.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let onclear = onchange.reform(|_| String::new());
    let onpaste = Callback::from(move |event: Event| {
        let data = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data);
        let added = data.and_then(|data| data.get_data("text/plain").ok()).unwrap_or_default();
        if is_cut {
            onchange.emit(added);
        } else if added.len() > SHOWN_BYTES_MAX {
            event.prevent_default();
            onchange.emit(with_pasted(&event.target_unchecked_into(), &added));
        }
    });
    html! {
        <>
            <label class="field">
                <span>{ label }</span>
                <textarea rows="8" spellcheck="false" autocomplete="off" autocapitalize="off" wrap="off" readonly={is_cut}
                    value={shown.to_owned()} aria-describedby="paste-found" {oninput} {onpaste} />
            </label>
            if is_cut {
                <p class="button-row">
                    { "The text is too long to edit here. Only its beginning is shown, but all of it is read." }
                    <button class="button" onclick={onclear}>{ "Clear" }</button>
                </p>
            }
        </>
    }
}

/// The text of a box after `added` has replaced its selection.
fn with_pasted(area: &HtmlTextAreaElement, added: &str) -> String {
    let value = js_sys::JsString::from(area.value());
    let [start, end] = [area.selection_start(), area.selection_end()].map(|at| at.ok().flatten().unwrap_or(0));
    format!("{}{added}{}", value.slice(0, start), value.slice(end, value.length()))
}

fn understood(Pasted { scenario, report }: &Pasted) -> Html {
    html! {
        <>
            { match scenario {
                Ok(scenario) => html! { <p><strong>{ summary(&report.sources, scenario) }</strong></p> },
                Err(error) => html! { <p class="field-error">{ error.to_string() }</p> },
            } }
            if !report.notes.is_empty() {
                <ul class="paste-notes">{ for report.notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul>
            }
            if !report.skipped.is_empty() { { skipped(&report.skipped) } }
        </>
    }
}

/// For example, "kafka-topics.sh --describe: 2 topics, 12 partitions, brokers 1, 2, 3."
fn summary(sources: &[&str], scenario: &Scenario) -> String {
    let partitions = scenario.topics.iter().map(|topic| match &topic.assignment {
        Some(lists) => lists.len(),
        None => topic.partitions.unwrap_or(1) as usize,
    });
    let counts = [
        (scenario.producers.len(), "producer"),
        (scenario.consumers.len() + scenario.share_consumers.len(), "consumer"),
        (scenario.topics.len(), "topic"),
        (partitions.sum(), "partition"),
        (scenario.cluster.configs.len(), "broker config"),
    ];
    let mut parts: Vec<String> = counts.iter().filter(|(n, _)| *n > 0).map(|(n, noun)| count(*n, noun)).collect();
    parts.push(match &scenario.cluster.brokers {
        Brokers::Count(brokers) => count(*brokers as usize, "broker"),
        Brokers::List(brokers) => {
            let ids: Vec<String> = brokers.iter().map(|broker| broker.id.to_string()).collect();
            format!("{} {}", units::plural(ids.len(), "broker"), ids.join(", "))
        }
    });
    format!("{}: {}.", sources.join(" and ").replace(" and A ", " and a "), parts.join(", "))
}

pub fn skipped(lines: &[Skipped]) -> Html {
    let has_files = lines.iter().any(|line| line.file.is_some());
    let row = |line: &Skipped| {
        html! { <tr><td class="number">{ line.number }</td><td class="mono">{ &line.text }</td><td>{ &line.reason }</td> if has_files { <td>{ line.file.clone().unwrap_or_default() }</td> } </tr> }
    };
    html! {
        <>
            <div class="table-frame paste-skipped" tabindex="0" role="region" aria-label="Skipped lines">
                <table class="table">
                    <thead><tr><th scope="col" class="number">{ "Line" }</th><th scope="col">{ "Skipped text" }</th><th scope="col">{ "Reason" }</th> if has_files { <th scope="col">{ "File" }</th> } </tr></thead>
                    <tbody>{ for lines.iter().take(SKIPPED_MAX).map(row) }</tbody>
                </table>
            </div>
            if lines.len() > SKIPPED_MAX { <p>{ format!("… and {} more", lines.len() - SKIPPED_MAX) }</p> }
        </>
    }
}
