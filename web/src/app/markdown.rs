//! Markdown as nodes. A prepared lesson brings its texts rendered, and any other text waits for the parser.

use std::cell::RefCell;
use std::collections::BTreeMap;

use course::Template;
use yew::Html;

use super::tables;
use crate::parts::{Part, lazy};

thread_local! {
    static RENDERED: RefCell<BTreeMap<String, String>> = const { RefCell::new(BTreeMap::new()) };
}

/// Keeps the rendered texts of a prepared lesson.
pub fn remember(html: BTreeMap<String, String>) {
    RENDERED.with_borrow_mut(|known| known.extend(html));
}

/// The text may be untrusted: the converter escapes raw HTML and drops unsafe links.
pub fn prose(markdown: &str) -> Html {
    caption(markdown, &Template::fixed(markdown), &[])
}

/// Like [`prose`], given the same text as a template, and the CSS class of each name that the picture shows.
pub fn caption(markdown: &str, template: &Template, classes: &[(&str, String)]) -> Html {
    if let Some(html) = RENDERED.with_borrow(|known| Some(template.fill(known.get(&template.markdown)?, classes))) {
        return Html::from_html_unchecked(html.into());
    }
    let markdown = markdown.to_owned();
    let classes: Vec<(String, String)> = classes.iter().map(|(name, class)| ((*name).into(), class.clone())).collect();
    let render = move || {
        let class_of = |wanted: &str| classes.iter().find(|(name, _)| name == wanted).map(|(_, class)| class.clone());
        Html::from_html_unchecked((tables::parsers().markdown)(&markdown, &class_of).into())
    };
    if Part::Parsers.is_loaded() { render() } else { lazy(Part::Parsers, render) }
}
