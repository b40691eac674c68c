//! Hooks that watch an element: its size, and whether it is on screen.

use picture::Size;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, ResizeObserver};
use yew::{Callback, NodeRef, hook, use_callback, use_effect_with, use_state_eq};

use crate::session::Session;

/// Reports the size of an element in whole pixels: once it is mounted, and whenever it changes.
#[hook]
pub fn use_resize(node: &NodeRef, on_size: &Callback<Size>) {
    use_effect_with((node.clone(), on_size.clone()), |(node, on_size)| {
        let watch = node.cast::<Element>().and_then(|element| {
            let (target, on_size) = (element.clone(), on_size.clone());
            let measure = move || on_size.emit(Size::new(target.client_width() as f32, target.client_height() as f32));
            measure();
            let callback = Closure::<dyn FnMut()>::new(measure);
            let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
            observer.observe(&element);
            Some((observer, callback))
        });
        move || watch.iter().for_each(|(observer, _)| observer.disconnect())
    });
}

/// The width of an element in whole pixels; 0 until it is mounted.
#[hook]
pub fn use_width(node: &NodeRef) -> yew::UseStateHandle<u32> {
    let width = use_state_eq(|| 0);
    let on_size = use_callback(width.setter(), |size: Size, width| width.set(size.width as u32));
    use_resize(node, &on_size);
    width
}

/// Lets a session play only while this element is on screen.
#[hook]
pub fn use_seen(session: &Session, node: &NodeRef) {
    use_effect_with((session.clone(), node.clone()), |(session, node)| {
        let view = session.view(node.cast());
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            if let Some(entry) = entries.pop().dyn_ref::<IntersectionObserverEntry>() {
                view.set_seen(entry.is_intersecting());
            }
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, node.cast::<Element>()) {
            observer.observe(&element);
        }
        move || {
            observer.iter().for_each(IntersectionObserver::disconnect);
            drop(callback);
        }
    });
}
