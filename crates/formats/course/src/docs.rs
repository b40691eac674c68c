//! Renders a page of the repository's `docs/` folder for the site.
//!
//! The pages are written for GitHub: links name files, and anchors are made from headings by GitHub's rule.

mod contents;

use std::collections::BTreeMap;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

pub use contents::{GROUPS, Group, Page, Place, locate};

/// A rendered page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DocPage {
    /// The text of its first heading.
    pub title: String,
    /// Raw HTML in the page is escaped, so this is safe to insert.
    pub html: String,
}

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

/// The page with this name. A link to a file that the site does not have keeps only its words.
///
/// ```
/// use course::docs::{Pictures, render};
///
/// let page = render("api", "# API\nSee [limits](limits.md#size) and [the code](../../web).", Pictures::Shown);
/// assert_eq!(page.title, "API");
/// assert!(page.html.ends_with("See <a href=\"#/docs/limits?section=size\">limits</a> and the code.</p>\n"));
/// ```
pub fn render(name: &str, markdown: &str, pictures: Pictures) -> DocPage {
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
        Event::Start(Tag::CodeBlock(_)) => [html("<pre tabindex=\"0\"><code>"), None],
        Event::End(TagEnd::CodeBlock) => {
            [Some(event.clone()), live_figure(&events[..index]).and_then(|tag| html(&tag))]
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

/// The widget for the code block that these events end in, if that is a `logarium` fence.
fn live_figure(events: &[Event<'_>]) -> Option<String> {
    let mut text = String::new();
    for event in events.iter().rev() {
        match event {
            Event::Text(line) => text.insert_str(0, line),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) if &**language == "logarium" => {
                let text = text.replace('&', "&amp;").replace('"', "&quot;");
                return Some(format!("<logarium-widget figure=\"{text}\"></logarium-widget>"));
            }
            _ => break,
        }
    }
    None
}

/// Whether a relative path stays in the folder. Such a path needs no escaping.
fn is_inside_docs(path: &str) -> bool {
    path.split(['/', '.']).all(is_page_name)
}

fn heading_text(events: &[Event]) -> String {
    let inside = events.iter().take_while(|event| !matches!(event, Event::End(TagEnd::Heading(_))));
    inside
        .filter_map(|event| if let Event::Text(text) | Event::Code(text) = event { Some(&**text) } else { None })
        .collect()
}

/// Lower case, with hyphens for spaces and no other punctuation. A repeated anchor gets a number.
fn anchor(heading: &str, used: &mut BTreeMap<String, usize>) -> String {
    let mut anchor = heading.to_lowercase().replace(' ', "-");
    anchor.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    match *used.entry(anchor.clone()).and_modify(|count| *count += 1).or_default() {
        0 => anchor,
        count => format!("{anchor}-{count}"),
    }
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
    let name = if file.is_empty() { page } else { without_folder(file).strip_suffix(".md")? };
    let query = if anchor.is_empty() { String::new() } else { format!("?section={anchor}") };
    is_page_name(name).then(|| format!("#/docs/{name}{query}"))
}

/// The file name in a link to a page of the same or another group.
fn without_folder(link: &str) -> &str {
    match link.strip_prefix("../").and_then(|path| path.split_once('/')) {
        Some((folder, file)) if GROUPS.iter().any(|group| group.folder == folder) => file,
        _ => link.trim_start_matches("./"),
    }
}
