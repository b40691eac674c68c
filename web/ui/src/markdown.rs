//! Markdown as nodes. A prepared lesson brings its texts rendered, and any other text waits for the parser.

use course::Template;
use yew::Html;

use crate::loading::parsers::parsers;
use crate::loading::parts::{Part, lazy};
use crate::loading::rendered;

/// The text may be untrusted: the converter escapes raw HTML and drops unsafe links.
pub fn prose(markdown: &str) -> Html {
    caption(markdown, &Template::fixed(markdown), &[])
}

/// Like [`prose`], given the same text as a template, and the CSS class of each name that the picture shows.
pub fn caption(markdown: &str, template: &Template, classes: &[(&str, String)]) -> Html {
    if let Some(html) = rendered::fill(template, classes) {
        return nodes(&html);
    }
    let markdown = markdown.to_owned();
    let classes: Vec<(String, String)> = classes.iter().map(|(name, class)| ((*name).into(), class.clone())).collect();
    let render = move || {
        let class_of = |wanted: &str| classes.iter().find(|(name, _)| name == wanted).map(|(_, class)| class.clone());
        nodes(&(parsers().markdown)(&markdown, &class_of))
    };
    if Part::Parsers.is_loaded() { render() } else { lazy(Part::Parsers, render) }
}

fn nodes(html: &str) -> Html {
    Html::from_html_unchecked(course::quantities::keep_together(html).into())
}
