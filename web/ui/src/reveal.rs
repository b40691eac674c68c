//! Scrolls an element into view.

use web_sys::{Element, ScrollBehavior, ScrollToOptions};

use super::theme;

/// Scrolls the top of an element into the lower half of the window, so that the text above it stays visible.
pub fn reveal(element: &Element) {
    let Some(window) = web_sys::window() else { return };
    let Some(height) = window.inner_height().ok().and_then(|height| height.as_f64()) else { return };
    let options = ScrollToOptions::new();
    options.set_top(element.get_bounding_client_rect().top() - height * 0.45);
    options.set_behavior(if theme::reduced_motion() { ScrollBehavior::Instant } else { ScrollBehavior::Smooth });
    window.scroll_by_with_scroll_to_options(&options);
}
