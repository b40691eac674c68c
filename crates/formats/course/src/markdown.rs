//! Renders untrusted Markdown as safe HTML, with links to the glossary and to items in the picture.

use pulldown_cmark::{Alignment, Event, LinkType, Options, Parser, Tag, TagEnd};

/// Starts the target of a link to an item in the picture.
const SHOW: &str = "show:";
/// How the address of a link to another site may start.
const SCHEMES: [&str; 3] = ["https://", "http://", "mailto:"];

/// CommonMark with tables as HTML that is safe to insert, whatever the text was.
///
/// `[term](glossary:slug)` becomes `<a class="term" href="#/glossary/slug" data-term="slug">`. Other links may go to
/// pages of this site (`#/...`) or to `https:`, `http:` and `mailto:` addresses; of any other link only the words
/// remain. Raw HTML is shown as text, and an image as its description.
///
/// ```
/// let html = course::html("An [offset](glossary:offset) and <b>text</b>.");
/// assert_eq!(
///     html,
///     "<p>An <a class=\"term\" href=\"#/glossary/offset\" data-term=\"offset\">offset</a> and &lt;b&gt;text&lt;/b&gt;.</p>\n"
/// );
/// ```
pub fn html(markdown: &str) -> String {
    caption_html(markdown, &|_| None)
}

/// Like [`html`], and `[words](show:NAME)` becomes a focusable span with the CSS class that `class_of` returns for the
/// name. Without a class the words stay plain text.
///
/// ```
/// let html = course::markdown::caption_html("[alice](show:key:alice)", &|_| Some("blue".to_owned()));
/// assert_eq!(html, "<p><span class=\"show blue\" data-show=\"key:alice\" tabindex=\"0\">alice</span></p>\n");
/// ```
pub fn caption_html(markdown: &str, class_of: &dyn Fn(&str) -> Option<String>) -> String {
    let mut closing_tags = Vec::new();
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).map(|event| {
        let mut open = |prefix: &str, target: &str| {
            let (opening, closing) = link_tags(target, class_of).unwrap_or_default();
            closing_tags.push(closing);
            Event::InlineHtml(format!("{prefix}{opening}").into())
        };
        match event {
            Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
            Event::Start(Tag::HtmlBlock) => Event::Start(Tag::Paragraph),
            Event::End(TagEnd::HtmlBlock) => Event::End(TagEnd::Paragraph),
            // An alignment would become an inline style, which the content security policy forbids.
            Event::Start(Tag::Table(columns)) => Event::Start(Tag::Table(vec![Alignment::None; columns.len()])),
            Event::Start(Tag::Link { link_type: LinkType::Email, dest_url, .. }) => {
                open("", &format!("mailto:{dest_url}"))
            }
            Event::Start(Tag::Link { dest_url, .. }) => open("", &dest_url),
            // An exclamation mark before colored words or a term is punctuation.
            Event::Start(Tag::Image { dest_url, .. }) if is_annotation(&dest_url) => open("!", &dest_url),
            Event::Start(Tag::Image { .. }) => open("", ""),
            Event::End(TagEnd::Link | TagEnd::Image) => Event::InlineHtml(closing_tags.pop().unwrap_or("").into()),
            other => other,
        }
    });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    html
}

/// The targets of all links in a text.
pub fn link_targets(markdown: &str) -> Vec<String> {
    let target = |event| match event {
        Event::Start(Tag::Link { link_type, dest_url, .. }) if link_type != LinkType::Email => {
            Some(dest_url.into_string())
        }
        _ => None,
    };
    Parser::new_ext(markdown, Options::ENABLE_TABLES).filter_map(target).collect()
}

/// Whether a link with this target is kept.
pub fn is_allowed(target: &str) -> bool {
    link_tags(target, &|_| Some(String::new())).is_some()
}

fn is_annotation(target: &str) -> bool {
    target.starts_with(SHOW) || target.starts_with("glossary:")
}

/// The opening and the closing tag for a link target, if the target is allowed.
fn link_tags(target: &str, class_of: &dyn Fn(&str) -> Option<String>) -> Option<(String, &'static str)> {
    if let Some(name) = target.strip_prefix(SHOW) {
        return Some((show_tag(&class_of(name)?, name), "</span>"));
    }
    let attributes = if let Some(slug) = target.strip_prefix("glossary:") {
        let is_slug = !slug.is_empty() && slug.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
        is_slug.then(|| format!("class=\"term\" href=\"#/glossary/{slug}\" data-term=\"{slug}\""))?
    } else if target.starts_with("#/") {
        format!("href=\"{}\"", attribute(target))
    } else {
        let has_scheme = |scheme: &&str| target.get(..scheme.len()).is_some_and(|it| it.eq_ignore_ascii_case(scheme));
        SCHEMES.iter().any(has_scheme).then(|| format!("href=\"{}\" rel=\"noopener\"", attribute(target)))?
    };
    Some((format!("<a {attributes}>"), "</a>"))
}

/// The opening tag of words that name an item in the picture.
pub(crate) fn show_tag(class: &str, name: &str) -> String {
    format!("<span class=\"show {}\" data-show=\"{}\" tabindex=\"0\">", attribute(class), attribute(name))
}

pub(crate) fn attribute(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
