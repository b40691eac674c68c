//! Shared form controls: segmented buttons, a select, and a text field with an inline error.
//!
//! They hold only the typed text. The page interprets it.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, KeyboardEvent, Properties, TargetCast, component, html, use_mut_ref,
    use_state, use_state_eq,
};

/// One option.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// Passed to the callback.
    pub value: AttrValue,
    /// Shown to the user.
    pub label: AttrValue,
}

impl Choice {
    pub fn new(value: impl Into<AttrValue>, label: impl Into<AttrValue>) -> Choice {
        Choice { value: value.into(), label: label.into() }
    }
}

/// A choice of few values, shown side by side.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SegmentsProps {
    /// The label of the whole control.
    pub legend: AttrValue,
    /// A label with markup, which [`Segments`] shows in place of `legend`.
    #[prop_or_default]
    pub rich_legend: Option<Html>,
    pub choices: Rc<[Choice]>,
    pub selected: AttrValue,
    /// Called with the new value.
    pub onselect: Callback<AttrValue>,
    /// Whether the legend is for screen readers only.
    #[prop_or_default]
    pub quiet: bool,
}

/// Radio buttons styled as a segmented control.
#[component]
pub fn Segments(props: &SegmentsProps) -> Html {
    let name = use_state(unique_name);
    let options = props.choices.iter().map(|choice| {
        let onchange = props.onselect.reform({
            let value = choice.value.clone();
            move |_: Event| value.clone()
        });
        html! {
            <label key={choice.value.to_string()}>
                <input type="radio" name={(*name).clone()} value={choice.value.clone()}
                    checked={choice.value == props.selected} {onchange} />
                <span>{ &choice.label }</span>
            </label>
        }
    });
    html! {
        <fieldset class="segments">
            <legend class={props.quiet.then_some("hidden-visually")}>
                { props.rich_legend.clone().unwrap_or_else(|| Html::from(&props.legend)) }
            </legend>
            <div>{ for options }</div>
        </fieldset>
    }
}

/// A drop-down list.
#[component]
pub fn Select(props: &SegmentsProps) -> Html {
    let onchange = props
        .onselect
        .reform(|event: Event| AttrValue::from(event.target_unchecked_into::<web_sys::HtmlSelectElement>().value()));
    // Once the user has chosen an option, its `selected` attribute no longer has any effect.
    let node = yew::use_node_ref();
    let index = props.choices.iter().position(|choice| choice.value == props.selected);
    // A choice that was refused leaves `index` as it is, so this runs after every render.
    let shown = node.clone();
    yew::use_effect(move || {
        if let (Some(select), Some(index)) = (shown.cast::<web_sys::HtmlSelectElement>(), index)
            && select.selected_index() != index as i32
        {
            select.set_selected_index(index as i32);
        }
    });
    html! {
        <label class="field inline">
            <span class={props.quiet.then_some("hidden-visually")}>{ &props.legend }</span>
            <select {onchange} ref={node}>
                { for props.choices.iter().map(|choice| html! {
                    <option key={choice.value.to_string()} value={choice.value.clone()}
                        selected={choice.value == props.selected}>{ &choice.label }</option>
                }) }
            </select>
        </label>
    }
}

/// A text field that commits on Enter or blur.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct TextFieldProps {
    pub label: AttrValue,
    /// The committed value.
    pub value: AttrValue,
    /// Validates and commits the text. On error the text stays, and the message is shown beside it.
    pub accept: Callback<AttrValue, Result<(), String>>,
    /// An example of what is expected.
    #[prop_or_default]
    pub placeholder: AttrValue,
    /// Width in characters.
    #[prop_or(16)]
    pub size: u32,
}

/// A text field. What is typed stays until it is accepted.
#[component]
pub fn TextField(props: &TextFieldProps) -> Html {
    let typed = use_state(|| None::<AttrValue>);
    let error = use_state_eq(|| None::<String>);
    let id = use_state(unique_name);
    // The committed value. It is unknown from an accepted change until the render that follows it.
    let current = use_mut_ref(|| None);
    current.replace(Some(props.value.clone()));
    let commit = {
        let (typed, error, accept) = (typed.clone(), error.clone(), props.accept.clone());
        Callback::from(move |()| {
            // Enter is followed by a change event, which finds nothing left to accept.
            let Some(text) = (*typed).clone() else { return };
            if current.borrow().as_ref() != Some(&text) {
                if let Err(reason) = accept.emit(text) {
                    return error.set(Some(reason));
                }
                current.take();
            }
            typed.set(None);
            error.set(None);
        })
    };
    let oninput = {
        let typed = typed.clone();
        Callback::from(move |event: InputEvent| {
            typed.set(Some(event.target_unchecked_into::<web_sys::HtmlInputElement>().value().into()));
        })
    };
    let onchange = commit.reform(|_: Event| ());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        // Typing must not trigger the time bar's shortcuts. Escape still closes the field's container.
        if event.key() != "Escape" {
            event.stop_propagation();
        }
        if event.key() == "Enter" {
            commit.emit(());
        }
    });
    let error_id = format!("{}-error", *id);
    html! {
        <span class="field inline">
            <label for={(*id).clone()}>{ &props.label }</label>
            <input id={(*id).clone()} class="mono" type="text" size={props.size.to_string()} autocomplete="off" spellcheck="false"
                value={typed.as_ref().unwrap_or(&props.value).clone()} placeholder={props.placeholder.clone()}
                aria-invalid={error.is_some().then_some("true")}
                aria-describedby={error.is_some().then(|| error_id.clone())} {oninput} {onchange} {onkeydown} />
            if let Some(reason) = &*error {
                <p class="field-error" id={error_id} role="alert">{ reason }</p>
            }
        </span>
    }
}

/// A name that no other control of the page has, to connect a label with its field.
pub fn unique_name() -> String {
    use std::cell::Cell;
    thread_local! {
        static NEXT: Cell<u32> = const { Cell::new(0) };
    }
    NEXT.with(|next| format!("control-{}", next.replace(next.get() + 1)))
}

/// Copies a text to the clipboard; `done` receives whether the browser allowed it.
pub fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    let clipboard = web_sys::window().map(|window| window.navigator().clipboard());
    // Insecure pages have no clipboard object at all.
    let Some(clipboard) = clipboard.filter(|clipboard| !clipboard.is_undefined()) else {
        done(false);
        return;
    };
    let promise = clipboard.write_text(text);
    wasm_bindgen_futures::spawn_local(async move {
        done(wasm_bindgen_futures::JsFuture::from(promise).await.is_ok());
    });
}

/// Offers a text as a file to save.
pub fn save_file(name: &str, mime: &str, text: &str) {
    save_blob(name, mime, &js_sys::Array::of1(&text.into()));
}

/// Offers the parts of a file, texts or byte arrays, as a file to save.
pub fn save_blob(name: &str, mime: &str, parts: &js_sys::Array) {
    let options = web_sys::BlobPropertyBag::new();
    options.set_type(mime);
    let blob = web_sys::Blob::new_with_blob_sequence_and_options(parts, &options);
    let document = web_sys::window().and_then(|window| window.document());
    let (Ok(blob), Some(document)) = (blob, document) else { return };
    let Ok(url) = web_sys::Url::create_object_url_with_blob(&blob) else { return };
    if let Ok(link) = document.create_element("a") {
        let link: web_sys::HtmlAnchorElement = link.unchecked_into();
        link.set_href(&url);
        link.set_download(name);
        link.click();
    }
    // The download keeps its own reference to the data.
    let _ = web_sys::Url::revoke_object_url(&url);
}
