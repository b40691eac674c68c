//! The keys that walk through the accessibility tree of the cluster view.

use wasm_bindgen::JsCast;
use yew::KeyboardEvent;

use crate::ui::session::{Selection, Session};

/// Arrow keys inside the tree: up and down walk in reading order, left and right leave and enter.
pub fn on_tree_key(session: &Session, side: usize, event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let Some(node) = target.and_then(|target| target.closest("[role=treeitem]").ok().flatten()) else { return };
    let key = event.key();
    let next = match key.as_str() {
        "ArrowDown" => neighbor(&node, 1),
        "ArrowUp" => neighbor(&node, -1),
        "ArrowRight" => node.query_selector("[role=treeitem]").ok().flatten(),
        "ArrowLeft" => node.parent_element().and_then(|parent| parent.closest("[role=treeitem]").ok().flatten()),
        "Enter" | " " => {
            let id = node.get_attribute("data-node");
            session.select(id.map(|id| Selection { side, id: id.into() }));
            Some(node.clone())
        }
        "Escape" => {
            session.select(None);
            Some(node.clone())
        }
        _ => return,
    };
    if event.shift_key() {
        return;
    }
    event.prevent_default();
    event.stop_propagation();
    if let Some(next) = next {
        focus(&next);
    }
}

/// The id of the tree's node that an event was for.
pub fn node_id(target: &web_sys::EventTarget) -> Option<yew::AttrValue> {
    let element: &web_sys::Element = target.dyn_ref()?;
    let node = element.closest("[data-node]").ok().flatten()?;
    node.get_attribute("data-node").map(yew::AttrValue::from)
}

/// The node so many places further in reading order.
fn neighbor(node: &web_sys::Element, step: i32) -> Option<web_sys::Element> {
    let tree = node.closest("[role=tree]").ok().flatten()?;
    let nodes = tree.query_selector_all("[role=treeitem]").ok()?;
    let place =
        (0..nodes.length()).find(|index| nodes.get(*index).is_some_and(|other| other.is_same_node(Some(node))))?;
    let next = place.checked_add_signed(step)?;
    nodes.get(next)?.dyn_into().ok()
}

fn focus(node: &web_sys::Element) {
    if let Some(node) = node.dyn_ref::<web_sys::HtmlElement>() {
        // Focus fails only for a node that has left the document.
        let _ = node.focus();
    }
}
