//! Pre-rendered HTML for the texts of prepared lessons, so that they need no Markdown parser.

use std::cell::RefCell;
use std::collections::BTreeMap;

use course::Template;

thread_local! {
    static RENDERED: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

/// Keeps the rendered texts of a prepared lesson, by their Markdown.
pub fn remember(html: BTreeMap<String, String>) {
    RENDERED.with_borrow_mut(|known| known.extend(html));
}

/// The HTML of a text with its values, if a prepared lesson included it.
pub fn fill(template: &Template, classes: &[(&str, String)]) -> Option<String> {
    RENDERED.with_borrow(|known| Some(template.fill(known.get(&template.markdown)?, classes)))
}
