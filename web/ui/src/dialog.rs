//! A modal dialog that is open for as long as it is mounted.

use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::{AttrValue, Callback, Html, MouseEvent, Properties, classes, component, html, use_effect_with, use_node_ref};

#[derive(Clone, PartialEq, Properties)]
pub struct DialogProps {
    pub title: AttrValue,
    /// A class for its size and place.
    #[prop_or_default]
    pub class: &'static str,
    /// Asks for it to be unmounted.
    pub onclose: Callback<()>,
    /// The label of the close button.
    #[prop_or("Close")]
    pub close_label: &'static str,
    pub children: Html,
}

/// Its search field, or the first field of a command's form, takes the focus. Escape closes it, and the focus returns
/// to where it was.
#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let dialog = node.cast::<HtmlDialogElement>();
        // It fails only for a dialog that has left the document.
        dialog.iter().for_each(|dialog| drop(dialog.show_modal()));
        let search = dialog.as_ref().and_then(|dialog| {
            dialog.query_selector("[type=search], .editor-fields input").ok()??.dyn_into::<HtmlElement>().ok()
        });
        search.iter().for_each(|search| drop(search.focus()));
        move || dialog.iter().for_each(HtmlDialogElement::close)
    });
    html! {
        <dialog class={classes!("play-dialog", props.class)} aria-label={props.title.clone()} ref={node} onclose={props.onclose.reform(|_| ())}>
            <div class="play-dialog-head">
                <h2>{ props.title.clone() }</h2>
                <button type="button" class="button" onclick={props.onclose.reform(|_: MouseEvent| ())}>{ props.close_label }</button>
            </div>
            <div class="play-dialog-body">{ props.children.clone() }</div>
        </dialog>
    }
}
