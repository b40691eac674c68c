//! Loads `<logarium-widget>` for a page of the site that shows one.

/// The element is loaded when a page asks for it; `main.js` listens.
pub fn want_widget() {
    let root =
        web_sys::window().and_then(|window| window.document()).and_then(|document| document.get_element_by_id("app"));
    if let (Some(root), Ok(event)) = (root, web_sys::Event::new("logarium-define-widget")) {
        // The result only says whether the event was canceled.
        let _ = root.dispatch_event(&event);
    }
}
