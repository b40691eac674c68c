//! "More": finds any client library of the catalogue by its language or name.

use keymap::libraries::{Match, search};
use messages::{Language, tr};
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::{
    Callback, Html, InputEvent, KeyboardEvent, MouseEvent, Properties, TargetCast, component, html, use_effect_with,
    use_node_ref, use_state_eq,
};

use crate::icons::Icon;
use crate::language::use_language;

#[derive(Clone, PartialEq, Properties)]
pub struct LibraryPickerProps {
    /// Receives the library's id.
    pub onpick: Callback<&'static str>,
}

/// A button, and the dialog that it opens.
#[component]
pub fn LibraryPicker(props: &LibraryPickerProps) -> Html {
    let _language = use_language();
    let is_open = use_state_eq(|| false);
    let setter = is_open.setter();
    let set_open = Callback::from(move |is_open| setter.set(is_open));
    html! {
        <>
            <button type="button" class="picture-button more-libraries" aria-label={tr!("More client libraries")} aria-haspopup="dialog"
                lang={Language::current().tag()} onclick={set_open.reform(|_| true)}>{ tr!("More" as "client libraries") }</button>
            if *is_open { <LibrarySearch onpick={props.onpick.clone()} onclose={set_open.reform(|()| false)} /> }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LibrarySearchProps {
    /// Receives the library's id.
    pub onpick: Callback<&'static str>,
    /// Called when the dialog has closed, with or without a choice.
    pub onclose: Callback<()>,
}

/// The dialog, which opens as soon as it is rendered. Enter picks the first match.
#[component]
pub fn LibrarySearch(props: &LibrarySearchProps) -> Html {
    let _language = use_language();
    let query = use_state_eq(String::new);
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        // It fails only for a dialog that has left the document.
        let _ = dialog.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
    });
    let (node, onpick) = (dialog.clone(), props.onpick.clone());
    let close = Callback::from(move |picked: Option<&'static str>| {
        node.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
        picked.into_iter().for_each(|id| onpick.emit(id));
    });
    let setter = query.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        setter.set(event.target_dyn_into().map(|field: HtmlInputElement| field.value()).unwrap_or_default());
    });
    let onkeydown = close.filter_reform(|event: KeyboardEvent| {
        event.stop_propagation();
        let field: HtmlInputElement = event.target_dyn_into().filter(|_| event.key() == "Enter")?;
        event.prevent_default();
        Some(Some(search(&field.value()).first()?.id))
    });
    let on_backdrop =
        close.filter_reform(|event: MouseEvent| event.target_dyn_into::<HtmlDialogElement>().map(|_| None));
    let lang = Language::current().tag();
    let matches = search(&query);
    // Translators: The search field for client libraries. It means a programming language.
    let search_label = tr!("Language or library");
    let entry = |&Match { id, ref name, language }: &Match| {
        html! { <button type="button" onclick={close.reform(move |_| Some(id))}>{ name }{ " " }<span>{ language }</span></button> }
    };
    html! {
        <dialog class="libraries" {lang} aria-label={tr!("Client libraries")} ref={dialog} onclose={props.onclose.reform(|_| ())}
            onkeydown={move |event| _ = onkeydown.emit(event)} onclick={move |event| _ = on_backdrop.emit(event)}>
            <div class="libraries-search">
                <input class="picture-field" type="text" aria-label={search_label} placeholder="Python, Node, kafka-go …"
                    autocomplete="off" autocapitalize="off" spellcheck="false" {oninput} />
                <button type="button" class="picture-button" aria-label={tr!("Close" as "button")} onclick={close.reform(|_| None)}>{ Icon::Close.html() }</button>
            </div>
            <p role="status">{ if matches.is_empty() { tr!("No library matches. Try the name of a language.") } else { "" } }</p>
            <div class="libraries-list" lang="en">{ for matches.iter().map(entry) }</div>
        </dialog>
    }
}
