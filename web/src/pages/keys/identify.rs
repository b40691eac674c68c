//! "Which client wrote this?": the input of the key lab's second screen, and the job that reads it.

use std::cell::Cell;
use std::rc::Rc;

use keylab::{Diagnosis, Example, limits::SAMPLE_FILE_BYTES_MAX};
use slices::Slices;
use ui::frame_loop::time_slice;
use ui::store;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{ClipboardEvent, DragEvent, HtmlInputElement, HtmlTextAreaElement};
use yew::{
    AttrValue, Callback, Event, FocusEvent, Html, InputEvent, NodeRef, Properties, TargetCast, component, hook, html,
    use_effect_with, use_memo, use_node_ref, use_state,
};

use super::charsets::{EncodingChooser, chosen_encoding};
use super::diagnosis::{DiagnosisFigure, Fix, details};
use super::job::{Refusal, TYPING_MS, next_task, sleep, slice_ms, unreadable};
use super::lab::{Lab, Shared, Source, TYPED_BYTES_MAX};
use super::stored::{Field, use_stored_input};

/// The names of the inputs in the tab's storage.
const RECORDS: &str = "records";
const PARTITION_COUNT: &str = "partition-count";

const EXAMPLES: [(Example, &str); 2] = [(Example::TwoWriters, "Two producers"), (Example::Grown, "Grown topic")];

/// The records, and the partition count as it was typed.
type Input = (Shared<Source>, AttrValue);
type Answer = Result<Shared<Diagnosis>, Refusal>;

#[derive(Clone, PartialEq, Properties)]
pub struct IdentifyProps {
    pub lab: Lab,
    /// While the lab's other screen is shown, this one only keeps its input.
    pub is_shown: bool,
}

#[component]
pub fn Identify(props: &IdentifyProps) -> Html {
    // Until this screen has input of its own, it reads what was pasted into the other one.
    let inherited = use_memo(props.is_shown, |_| {
        Shared::new(props.lab.own_input().unwrap_or_else(|| text_source(Example::TwoWriters.text())))
    });
    let own = use_state(|| store::get_in_tab(RECORDS).map(|text| Shared::new(text_source(text))));
    let on_reload = use_stored_input(RECORDS, Field::Own(own.as_deref().cloned()));
    let source = own.as_ref().unwrap_or(&inherited);
    let count = use_state(|| AttrValue::from(store::get_in_tab(PARTITION_COUNT).unwrap_or_default()));
    use_stored_input(PARTITION_COUNT, Field::Own((!count.is_empty()).then(|| Source::Typed((*count).clone()))));
    let chooser = use_node_ref();
    let is_empty = matches!(&**source, Source::Typed(text) if text.trim().is_empty());
    let (answer, is_busy) = use_answer((props.is_shown && !is_empty).then(|| (source.clone(), (*count).clone())));
    if !props.is_shown {
        return Html::default();
    }
    let (set_source, set_count) = (own.setter(), count.setter());
    let put = Callback::from(move |source| set_source.set(Some(Shared::new(source))));
    let oninput =
        move |event: InputEvent| set_count.set(event.target_unchecked_into::<HtmlInputElement>().value().into());
    let ondrop = put.filter_reform(|event: DragEvent| {
        let file = event.data_transfer()?.files()?.get(0).filter(|file| !ui::dropped::is_toml(file))?;
        event.prevent_default();
        Some(Source::File(file, None))
    });
    let diagnosis = answer.clone().and_then(Result::ok);
    let status = diagnosis.as_ref().map(|it| format!("{}. {}", it.title, it.summary));
    let picture = match (&answer, &**source) {
        (Some(Ok(diagnosis)), _) => html! { <DiagnosisFigure diagnosis={diagnosis.clone()} /> },
        _ if is_busy => Html::default(),
        (Some(Err(Refusal::NeedsEncoding(line))), Source::File(file, _)) => {
            html! { <EncodingChooser file={file.clone()} line={line.clone()} put={&put} /> }
        }
        _ => instructions(),
    };
    html! {
        <div class="lab keys" ondrop={move |event| { ondrop.emit(event); }}>
            <div class="lab-first">
                <header class="lab-head">
                    <a class="keys-switch" href="#/keys">{ "Key lab" }</a>
                    <h1 class="keys-question">{ "Which client wrote this?" }</h1>
                    <p>{ "Paste console consumer or kcat output, or a table. It never leaves this page." }</p>
                </header>
                <section class="lab-figure figure-card" aria-label="Where your records are">
                    { picture }
                </section>
                <div class="lab-inputs">
                    { records_field(source, &put) }
                    { chosen_encoding(Some(source), &put) }
                    { on_reload.notice() }
                    if let Some(Err(Refusal::Invalid(error))) = answer { <p class="lab-error" role="alert">{ error }</p> }
                    { buttons(&put, &chooser) }
                    <label class="field keys-count">
                        <span>{ "Partition count" }</span>
                        <input type="text" inputmode="numeric" size="9" placeholder="unknown" value={(*count).clone()} {oninput} />
                    </label>
                    <p class="keys-summary" role="status">{ if is_busy { "Trying every client…".to_owned() } else { status.unwrap_or_default() } }</p>
                    if let Some(diagnosis) = diagnosis.clone() { <Fix {diagnosis} /> }
                </div>
            </div>
            if let Some(diagnosis) = diagnosis { { details(&diagnosis) } }
        </div>
    }
}

/// The latest answer, and whether it is about an earlier input. Each input cancels the work on the one before.
#[hook]
fn use_answer(input: Option<Input>) -> (Option<Answer>, bool) {
    let latest = use_state(|| None::<(Input, Answer)>);
    let setter = latest.setter();
    use_effect_with(input.clone(), |input| {
        let is_cancelled = Rc::new(Cell::new(false));
        if let Some(input) = input.clone() {
            let is_cancelled = is_cancelled.clone();
            spawn_local(async move {
                if let Some(answer) = diagnose(&input, &is_cancelled).await.transpose() {
                    setter.set(Some((input, answer)));
                }
            });
        }
        move || is_cancelled.set(true)
    });
    let (answered, answer) = (*latest).clone().filter(|_| input.is_some()).unzip();
    (answer, answered != input)
}

async fn diagnose((source, count): &Input, is_cancelled: &Cell<bool>) -> Result<Option<Shared<Diagnosis>>, Refusal> {
    sleep(TYPING_MS).await;
    let bytes = bytes(source).await;
    let mut work = Slices::new(async {
        let records = Diagnosis::read(&bytes?, source.charset()).await?;
        Diagnosis::of(&records, count).await.map_err(Refusal::Invalid)
    });
    while !is_cancelled.get() {
        if let Some(result) = work.work(&time_slice(slice_ms())) {
            return Ok(Some(Shared::new(result?)));
        }
        next_task().await;
    }
    Ok(None)
}

async fn bytes(source: &Source) -> Result<Rc<[u8]>, Refusal> {
    match source {
        Source::Typed(text) => Ok(text.as_bytes().into()),
        Source::Pasted(text) => Ok(text.as_bytes().into()),
        Source::File(file, _) if file.size() as u64 > SAMPLE_FILE_BYTES_MAX => Err(Refusal::Invalid(format!(
            "The file is larger than {}. A few hundred records are enough.",
            units::bytes(SAMPLE_FILE_BYTES_MAX)
        ))),
        Source::File(file, _) => {
            let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| unreadable())?;
            Ok(js_sys::Uint8Array::new(&buffer).to_vec().into())
        }
    }
}

fn text_source(text: String) -> Source {
    if text.len() > TYPED_BYTES_MAX { Source::Pasted(Shared::new(text)) } else { Source::Typed(text.into()) }
}

fn records_field(source: &Source, put: &Callback<Source>) -> Html {
    let (value, placeholder) = match source {
        Source::Typed(text) => (text.clone(), "key,partition\nalice,3\nbob,0".to_owned()),
        Source::Pasted(text) => {
            (AttrValue::default(), format!("Using {} of pasted text", units::bytes(text.len() as u64)))
        }
        Source::File(file, _) => (AttrValue::default(), format!("Using {}", file.name())),
    };
    let oninput =
        put.reform(|event: InputEvent| text_source(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
    let put = put.clone();
    // A browser takes seconds to lay out a text of megabytes, so such a text never enters the field.
    let onpaste = move |event: Event| {
        let text =
            event.unchecked_ref::<ClipboardEvent>().clipboard_data().and_then(|data| data.get_data("text/plain").ok());
        if let Some(long @ Source::Pasted(_)) = text.map(text_source) {
            event.prevent_default();
            put.emit(long);
        }
    };
    // Typing or pasting replaces an example rather than adding to it.
    let onfocus = |event: FocusEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        if EXAMPLES.iter().any(|(example, _)| example.text() == field.value()) {
            field.select();
        }
    };
    html! {
        <label class="field keys-text">
            <span>{ "Keys with their partitions" }</span>
            <textarea rows="5" wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off"
                {value} {placeholder} {oninput} {onpaste} {onfocus} />
        </label>
    }
}

fn buttons(put: &Callback<Source>, chooser: &NodeRef) -> Html {
    let (input, put_file) = (chooser.clone(), put.clone());
    let choose = move |_| input.cast::<HtmlInputElement>().iter().for_each(|input| input.click());
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            put_file.emit(Source::File(file, None));
        }
        // The same file can be chosen again after it was changed.
        input.set_value("");
    };
    let example = |(example, name): (Example, &'static str)| {
        html! { <button class="button" onclick={put.reform(move |_| text_source(example.text()))}>{ name }</button> }
    };
    html! {
        <>
            <div class="lab-row">
                <button class="button" title="You can also drop a file here" onclick={choose}>{ "Open a file" }</button>
                <input ref={chooser} class="hidden-visually" type="file" tabindex="-1" aria-label="A file with records" {onchange} />
                <button class="button quiet" onclick={put.reform(|_| text_source(String::new()))}>{ "Clear" }</button>
            </div>
            <div class="lab-row keys-summary">{ "Try:" }{ for EXAMPLES.map(example) }</div>
        </>
    }
}

fn instructions() -> Html {
    html! {
        <div class="keys-empty">
            <h2>{ "Add records from one topic" }</h2>
            <p>{ "Each record needs a key and a partition. Use one of these commands to print them:" }</p>
            <pre>{ "kafka-console-consumer.sh ... \\\n  --property print.key=true \\\n  --property print.partition=true\n\nkcat -C -b BROKER -t TOPIC -e -J" }</pre>
        </div>
    }
}
