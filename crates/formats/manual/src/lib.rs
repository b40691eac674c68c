//! Renders a page of the repository's `docs/` folder for the site.
//!
//! The pages are written for GitHub: links name files, and anchors are made from headings by GitHub's rule.

mod contents;
mod sections;

use std::collections::BTreeMap;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};

use contents::{CHANGELOG, CHANGELOG_FILE};
pub use contents::{GROUPS, Group, Page, page, pages};
pub use sections::{Section, sections};
use sections::{anchor, heading_text};

/// A rendered page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DocPage {
    /// The text of its first heading.
    pub title: String,
    /// Raw HTML in the page is escaped, so this is safe to insert.
    pub html: String,
}

/// A page gets a table of contents if it has at least this many headings below its title.
const CONTENTS_HEADINGS_MIN: usize = 4;

/// How a page shows its pictures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pictures {
    /// As images, each with a link to its full size.
    Shown,
    /// As their alt text, for a page that cannot request files.
    Described,
}

/// Whether this could be the name of a page or a picture.
fn is_page_name(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

/// The element id of the heading with this anchor. The prefix keeps it apart from the ids of the site.
pub fn heading_id(anchor: &str) -> String {
    format!("section-{anchor}")
}

/// Renders the page with this name. A link to a file that the site does not have becomes plain text.
///
/// `playground_link` returns the address that opens a figure's text in the playground.
///
/// ```
/// use manual::{Pictures, render};
///
/// let text = "# API\nSee [limits](limits.md#size) and [the code](../../web).";
/// let page = render("api", text, Pictures::Shown, |_| "#/play".to_owned());
/// assert_eq!(page.title, "API");
/// assert!(page.html.ends_with("See <a href=\"#/docs/limits?section=size\">limits</a> and the code.</p>\n"));
/// ```
pub fn render(name: &str, markdown: &str, pictures: Pictures, playground_link: fn(&str) -> String) -> DocPage {
    let events: Vec<Event> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
    let (mut page, mut anchors, mut is_linked) = (DocPage::default(), BTreeMap::new(), false);
    let mut is_image = false;
    let html = |text: &str| Some(Event::InlineHtml(text.to_owned().into()));
    let shown = events.iter().enumerate().flat_map(|(index, event)| match event.clone() {
        Event::Start(Tag::Heading { level, .. }) => {
            let words = heading_text(&events[index..]);
            let id = heading_id(&anchor(&words, &mut anchors));
            if page.title.is_empty() {
                page.title = words;
            }
            [html(&format!("<{level} id=\"{id}\" tabindex=\"-1\">")), None]
        }
        Event::End(TagEnd::Heading(HeadingLevel::H1)) => {
            [Some(event.clone()), table_of_contents(name, &sections(markdown)).and_then(|list| html(&list))]
        }
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            let address = address(name, &dest_url);
            is_linked = address.is_some();
            [address.map(|url| Event::Start(Tag::Link { link_type, dest_url: url.into(), title, id })), None]
        }
        Event::End(TagEnd::Link) => [is_linked.then(|| event.clone()), None],
        Event::Start(Tag::Image { link_type, dest_url, title, id }) => {
            let path = dest_url.strip_prefix("../").unwrap_or_default();
            is_image = pictures == Pictures::Shown && is_inside_docs(path);
            let link = html(&format!("<a class=\"docs-picture\" href=\"docs/{path}\">"));
            let image = Tag::Image { link_type, dest_url: format!("docs/{path}").into(), title, id };
            if is_image { [link, Some(Event::Start(image))] } else { [None, None] }
        }
        Event::End(TagEnd::Image) if is_image => [Some(event.clone()), html("</a>")],
        Event::End(TagEnd::Image) => [None, None],
        // What may scroll sideways must be reachable by keyboard.
        Event::Start(Tag::CodeBlock(kind)) => {
            let example = html("<div class=\"docs-example\">").filter(|_| is_figure(&kind));
            [example, html("<pre tabindex=\"0\"><code>")]
        }
        Event::End(TagEnd::CodeBlock) => {
            let figure = figure_text(&events[..index]).map(|text| live_figure(&text, &playground_link(&text)));
            [Some(event.clone()), figure.and_then(|figure| html(&format!("{figure}</div>")))]
        }
        // Alignment would need inline styles, which the site's policy forbids.
        Event::Start(Tag::Table(_)) => {
            [html("<div class=\"table-frame\" tabindex=\"0\">"), Some(Event::Start(Tag::Table(Vec::new())))]
        }
        Event::End(TagEnd::Table) => [Some(event.clone()), html("</div>")],
        Event::Html(raw) | Event::InlineHtml(raw) => [(!raw.starts_with("<!--")).then_some(Event::Text(raw)), None],
        other => [Some(other), None],
    });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, shown.flatten());
    DocPage { html, ..page }
}

/// Returns the links to a page's sections, and a folded list of their subsections. A short page needs neither.
fn table_of_contents(page: &str, sections: &[Section]) -> Option<String> {
    let listed = Vec::from_iter(sections.iter().filter(|section| matches!(section.level, 2 | 3)));
    if listed.len() < CONTENTS_HEADINGS_MIN {
        return None;
    }
    let link = |section: &&Section| {
        format!("<a href=\"#/docs/{page}?section={}\">{}</a>", section.anchor, escaped(&section.heading))
    };
    let main_links = String::from_iter(listed.iter().filter(|section| section.level == 2).map(link));
    let mut contents = format!("<p>{main_links}</p>");
    let with_subsections = listed.chunk_by(|_, next| next.level == 3).filter(|row| row.len() > 1);
    let rows =
        String::from_iter(with_subsections.map(|row| format!("<p>{}</p>", String::from_iter(row.iter().map(link)))));
    if !rows.is_empty() {
        contents += &format!("<details><summary>Subsections</summary>{rows}</details>");
    }
    Some(format!("<nav class=\"docs-contents\" aria-label=\"On this page\"><b>On this page</b>{contents}</nav>"))
}

/// Returns the HTML that follows a figure's text: its link to the playground, and its widget.
fn live_figure(text: &str, link: &str) -> String {
    let (text, link) = (escaped(text), escaped(link));
    format!("<a href=\"{link}\">Open in playground</a><logarium-widget figure=\"{text}\"></logarium-widget>")
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}

fn is_figure(block: &CodeBlockKind<'_>) -> bool {
    matches!(block, CodeBlockKind::Fenced(language) if &**language == "logarium")
}

/// Returns the text of the code block that these events end in, if that is a `logarium` fence.
fn figure_text(events: &[Event<'_>]) -> Option<String> {
    let mut text = String::new();
    for event in events.iter().rev() {
        match event {
            Event::Text(line) => text.insert_str(0, line),
            Event::Start(Tag::CodeBlock(kind)) if is_figure(kind) => return Some(text),
            _ => break,
        }
    }
    None
}

/// Whether a relative path stays in the folder. Such a path needs no escaping.
fn is_inside_docs(path: &str) -> bool {
    path.split(['/', '.']).all(is_page_name)
}

/// Where a link on a page leads on the site. A link to a lesson's file opens the lesson.
fn address(page: &str, target: &str) -> Option<String> {
    if target.starts_with("https://") || target.starts_with("#/") {
        return Some(target.to_owned());
    }
    if let Some(slug) = target.strip_prefix("../../static/lessons/").and_then(|file| file.strip_suffix(".toml")) {
        return Some(format!("#/learn/{slug}"));
    }
    let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
    let name = match file {
        "" => page,
        _ if file.strip_prefix("../../") == Some(CHANGELOG_FILE) => CHANGELOG.name,
        _ => without_folder(file).strip_suffix(".md")?,
    };
    let query = if anchor.is_empty() { String::new() } else { format!("?section={anchor}") };
    is_page_name(name).then(|| format!("#/docs/{name}{query}"))
}

/// The file name in a link to a page of the same or another group, or in a link from the changelog.
fn without_folder(link: &str) -> &str {
    let path = link.strip_prefix("../").or(link.strip_prefix("docs/"));
    match path.and_then(|path| path.split_once('/')) {
        Some((folder, file)) if pages().any(|page| page.folder == folder) => file,
        _ => link.trim_start_matches("./"),
    }
}
