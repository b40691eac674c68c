//! The address of a page with only one widget, and the code that puts that page into a frame.

use percent_encoding::{AsciiSet, utf8_percent_encode};

use crate::reader_link;

/// The characters that are escaped in a query. A space becomes `+` instead, which is shorter.
const ESCAPED: &AsciiSet = &routes::ESCAPED.remove(b' ');
/// The width of a frame in pixels. It suits the text column of a course page.
pub const WIDTH: u32 = 640;
/// Without its own origin, a frame cannot store a learner's answers.
const SANDBOX: &str = "allow-scripts allow-same-origin allow-downloads allow-popups allow-popups-to-escape-sandbox";

/// Whether the widget can take the height of its container. Panels need room below the picture, so with them the
/// container scrolls instead.
pub fn can_fill(attributes: &[(&str, String)]) -> bool {
    attributes.iter().all(|(name, value)| match *name {
        "panels" => false,
        "figure" => !figure::parse(value).is_ok_and(|figure| figure.has_panels()),
        _ => true,
    })
}

/// Returns the address of the page. `site` is the URL of the site's folder, with a slash at its end.
///
/// Figure text may contain answers, so it is packed. Other attributes stay readable.
pub fn address(site: &str, title: &str, attributes: &[(&str, String)]) -> String {
    let query = if attributes.iter().any(|(name, _)| *name == "figure") {
        format!("read={}", reader_link::payload(title, attributes))
    } else {
        Vec::from_iter(attributes.iter().map(|(name, value)| format!("{name}={}", percent(value)))).join("&")
    };
    let height = if can_fill(attributes) { "&height=fill" } else { "" };
    format!("{site}frame.html?{query}{height}")
}

/// Returns a sandboxed frame, for hosts that allow no scripts. `title` is what a screen reader calls it.
pub fn iframe(address: &str, title: &str, height: u32) -> String {
    let [address, title] =
        [address, title].map(|text| text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;"));
    format!(
        "<iframe title=\"{title}\" width=\"{WIDTH}\" height=\"{height}\" loading=\"lazy\" allowfullscreen style=\"max-width: 100%; border: 0\"\n  \
         sandbox=\"{SANDBOX}\"\n  src=\"{address}\"></iframe>",
    )
}

/// Returns a cell of a Jupyter notebook.
pub fn jupyter(address: &str, height: u32) -> String {
    format!("from IPython.display import IFrame\n\nIFrame(\"{address}\", width=\"100%\", height={height})")
}

fn percent(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED).to_string().replace(' ', "+")
}
