//! An icon that opens a list of buttons. Escape, a choice or leaving it closes it.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::{
    AttrValue, Callback, FocusEvent, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, TargetCast, component, html,
    use_node_ref,
};

#[derive(Clone, PartialEq, Properties)]
pub struct DropdownProps {
    pub label: AttrValue,
    pub icon: Html,
    pub class: &'static str,
    /// For [`set_open`].
    #[prop_or_default]
    pub menu: NodeRef,
    pub children: Html,
}

#[component]
pub fn Dropdown(props: &DropdownProps) -> Html {
    let (menu, summary) = (&props.menu, use_node_ref());
    let close = {
        let (menu, summary) = (menu.clone(), summary.clone());
        Callback::from(move |()| {
            set_open(&menu, false);
            summary.cast::<HtmlElement>().iter().for_each(|summary| drop(summary.focus()));
        })
    };
    let onkeydown = {
        let (close, menu) = (close.clone(), menu.clone());
        move |event: KeyboardEvent| {
            // Space opens the menu here, and must not also start the playback.
            if matches!(event.key().as_str(), "Escape" | " ") {
                event.stop_propagation();
            }
            if event.key() == "Escape" && menu.cast::<Element>().is_some_and(|menu| menu.has_attribute("open")) {
                // A dialog around the menu stays open.
                event.prevent_default();
                close.emit(());
            }
        }
    };
    let onfocusout = {
        let menu = menu.clone();
        move |event: FocusEvent| {
            let next = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
            if !menu.get().is_some_and(|menu| menu.contains(next.as_ref())) {
                set_open(&menu, false);
            }
        }
    };
    let onclick = move |event: MouseEvent| {
        if event.target_dyn_into::<Element>().is_some_and(|target| matches!(target.closest("button"), Ok(Some(_)))) {
            close.emit(());
        }
    };
    html! {
        <details class={yew::classes!("dropdown", props.class)} ref={menu.clone()} {onkeydown} {onfocusout}>
            <summary aria-label={&props.label} title={&props.label} ref={summary}>{ props.icon.clone() }</summary>
            // Safari does not focus a button on a click, so the list takes the focus instead.
            <div class="dropdown-list" tabindex="-1" {onclick}>{ props.children.clone() }</div>
        </details>
    }
}

pub fn set_open(menu: &NodeRef, is_open: bool) {
    if let Some(menu) = menu.cast::<Element>() {
        // It fails only for an invalid name.
        let _ = menu.toggle_attribute_with_force("open", is_open);
    }
}
