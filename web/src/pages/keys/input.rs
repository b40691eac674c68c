//! The key lab's input: typed, pasted, dropped or opened from a file. It is handed to the lab unchanged.

use ui::dropped;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DragEvent, HtmlInputElement, HtmlTextAreaElement};
use yew::{
    AttrValue, Callback, Event, FocusEvent, Html, InputEvent, KeyboardEvent, NodeRef, Properties, TargetCast, classes,
    component, html, use_node_ref, use_state_eq,
};

use super::lab::{Lab, TYPED_BYTES_MAX, sample};

#[derive(Clone, PartialEq, Properties)]
pub struct InputProps {
    pub lab: Lab,
    /// The content of the text field.
    pub text: AttrValue,
    /// The name and size of an input that is not in the text field.
    pub input_name: Option<AttrValue>,
}

#[component]
pub fn InputPanel(props: &InputProps) -> Html {
    let is_over = use_state_eq(|| false);
    let chooser = use_node_ref();
    let ondragover = {
        let is_over = is_over.clone();
        Callback::from(move |event: DragEvent| {
            event.prevent_default();
            is_over.set(true);
        })
    };
    let ondragleave = {
        let is_over = is_over.clone();
        Callback::from(move |_: DragEvent| is_over.set(false))
    };
    let ondrop = {
        let (is_over, lab) = (is_over.clone(), props.lab.clone());
        Callback::from(move |event: DragEvent| {
            event.prevent_default();
            is_over.set(false);
            drop_in(&lab, &event);
        })
    };
    html! {
        <section class={classes!("keys-input", is_over.then_some("over"))} aria-label="Your keys"
            {ondragover} {ondragleave} {ondrop}>
            { text(props) }
            { buttons(props, &chooser) }
        </section>
    }
}

fn drop_in(lab: &Lab, event: &DragEvent) {
    let Some(data) = event.data_transfer() else { return };
    match data.files().and_then(|files| files.get(0)) {
        Some(file) if dropped::is_toml(&file) => dropped::open(file),
        Some(file) => lab.put_file(file),
        None => {
            if let Ok(text) = data.get_data("text/plain") {
                lab.put_text(&text);
            }
        }
    }
}

fn text(props: &InputProps) -> Html {
    let lab = props.lab.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        lab.put_text(&event.target_unchecked_into::<HtmlTextAreaElement>().value());
    });
    let lab = props.lab.clone();
    let onpaste = Callback::from(move |event: Event| {
        let event: ClipboardEvent = event.unchecked_into();
        let text = event.clipboard_data().and_then(|data| data.get_data("text/plain").ok()).unwrap_or_default();
        // A browser takes seconds to lay out a text of megabytes, so such a text never enters the field.
        if text.len() > TYPED_BYTES_MAX {
            event.prevent_default();
            lab.put_text(&text);
        }
    });
    let onkeydown = Callback::from(|event: KeyboardEvent| event.stop_propagation());
    // Typing or pasting replaces the sample rather than adding to it.
    let onfocus = Callback::from(|event: FocusEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        if field.value() == *sample() {
            field.select();
        }
    });
    if let Some(name) = &props.input_name {
        return html! { <p class="keys-source"><span class="mono">{ name }</span></p> };
    }
    html! {
        <label class="field keys-text">
            <span>{ "Your keys: one per line, or CSV" }</span>
            <textarea rows="6" spellcheck="false" autocomplete="off" autocapitalize="off" placeholder={"user-1\nuser-2\nuser-3"}
                value={props.text.clone()} {oninput} {onpaste} {onkeydown} {onfocus} />
        </label>
    }
}

fn buttons(props: &InputProps, chooser: &NodeRef) -> Html {
    let choose = {
        let chooser = chooser.clone();
        Callback::from(move |_| {
            if let Some(chooser) = chooser.cast::<HtmlInputElement>() {
                chooser.click();
            }
        })
    };
    let lab = props.lab.clone();
    let onchange = Callback::from(move |event: Event| {
        let chooser: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = chooser.files().and_then(|files| files.get(0)) {
            lab.put_file(file);
        }
        // The same file can be chosen again after it was changed.
        chooser.set_value("");
    });
    let lab = props.lab.clone();
    let put_sample = Callback::from(move |_| lab.put_text(&sample()));
    let lab = props.lab.clone();
    let clear = Callback::from(move |_| lab.clear());
    html! {
        <div class="lab-row">
            <button class="button" title="You can also drop a file here" onclick={choose}>{ "Open a file" }</button>
            <input ref={chooser} class="hidden-visually" type="file" tabindex="-1" aria-label="A file with keys" {onchange} />
            <button class="button" onclick={put_sample}>{ "Sample keys" }</button>
            if !props.text.is_empty() || props.input_name.is_some() {
                <button class="button quiet" onclick={clear}>{ "Clear" }</button>
            }
        </div>
    }
}
