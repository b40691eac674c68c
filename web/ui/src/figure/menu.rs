//! What pops up over a picture: the menu of an item, and the reason why an action was refused.

use picture::{Action, Segment};
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusEvent, HtmlElement, Node};
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, TargetCast, component, html, use_effect_with, use_node_ref,
};

use super::OnAction;
use super::placed::use_popup;
use super::refusal::Refusal;
use super::surface::{OpenMenu, Problem, Surface};
use crate::loading::languages::spoken;

#[derive(Clone, PartialEq, Properties)]
pub struct MenuProps {
    /// What is rendered. Handlers look the item up again in the current frame.
    pub menu: OpenMenu,
    pub surface: Surface,
    pub on_action: OnAction,
    /// Takes the focus when an item's menu closes.
    pub opener: NodeRef,
}

/// The actions that an item offers. It takes the focus when it opens.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let node = use_node_ref();
    use_popup(&node, props.menu.anchor, props.surface.size());
    use_effect_with((node.clone(), props.menu.id.clone()), |(node, _)| {
        focus(node.cast::<Element>().and_then(|menu| menu.first_element_child()));
    });
    let onkeydown = {
        let props = props.clone();
        Callback::from(move |event| props.on_key(&event))
    };
    let onfocusout = {
        let (surface, node) = (props.surface.clone(), node.clone());
        Callback::from(move |event: FocusEvent| {
            // A click in the picture closes the menu by itself.
            let next = event.related_target().and_then(|target| target.dyn_into::<Node>().ok());
            let picture = node.get().and_then(|menu| menu.parent_node());
            if next.zip(picture).is_some_and(|(next, picture)| !picture.contains(Some(&next))) {
                surface.dismiss();
            }
        })
    };
    let language = props.surface.picture().language;
    let entry = |Segment { label, is_on, .. }: &Segment| {
        let (props, chosen) = (props.clone(), label.clone());
        html! { <button type="button" role="menuitem" aria-current={is_on.then_some("true")} tabindex="-1" onclick={move |_| props.choose(&chosen)}>{ spoken(label, language) }</button> }
    };
    html! {
        <div class="placed picture-menu" role="menu" aria-label={props.menu.label.clone()} ref={node} {onkeydown} {onfocusout}>
            { for props.menu.entries.iter().map(entry) }
        </div>
    }
}

impl MenuProps {
    fn return_focus(&self) {
        let tree = self.opener.cast::<Element>();
        let button = tree.as_ref().and_then(|tree| {
            tree.parent_element()?.query_selector("[aria-haspopup][aria-expanded=true].picture-button").ok()?
        });
        focus(button.or(tree));
    }

    fn choose(&self, label: &str) {
        self.return_focus();
        match self.surface.overlay().menu.and_then(|menu| menu.entries.into_iter().find(|entry| entry.label == label)) {
            // Choosing the current library again would restart the client.
            None | Some(Segment { is_on: true, action: Action::Run(_), .. }) => self.surface.dismiss(),
            Some(entry) => _ = self.surface.perform(&self.menu.id, self.menu.anchor, entry.action, &self.on_action),
        }
    }

    fn on_key(&self, event: &KeyboardEvent) {
        let Some(entry) = event.target_dyn_into::<Element>() else { return };
        let first = || entry.parent_element()?.first_element_child();
        let last = || entry.parent_element()?.last_element_child();
        match event.key().as_str() {
            "ArrowDown" => focus(entry.next_element_sibling().or_else(first)),
            "ArrowUp" => focus(entry.previous_element_sibling().or_else(last)),
            "Home" => focus(first()),
            "End" => focus(last()),
            "Escape" | "Tab" | "ArrowLeft" => {
                self.return_focus();
                self.surface.dismiss();
            }
            _ => return,
        }
        event.prevent_default();
    }
}

pub fn focus(element: Option<Element>) {
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        // It fails only for an element that has left the document.
        let _ = element.focus();
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ProblemPopupProps {
    /// What was wrong, and where.
    pub problem: Problem,
    pub surface: Surface,
}

/// The message of a refused action, next to the control that it came from.
#[component]
pub fn ProblemPopup(props: &ProblemPopupProps) -> Html {
    let node = use_node_ref();
    use_popup(&node, props.problem.anchor, props.surface.size());
    let Refusal { message, language } = &props.problem.refusal;
    html! { <p class="placed picture-problem" role="alert" lang={language.tag()} ref={node}>{ spoken(message, *language) }</p> }
}
