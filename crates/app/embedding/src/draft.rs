//! The draft in the figure editor, and its conversion to links, Markdown and stored text.
//! Figure text is the small language in which an author describes a simulation and its picture. A script is the
//! playground's figure text. A script may start from a base scenario, which is stored beside the text.

pub mod checking;
pub mod editing;
mod examples;
pub mod stored;

use course::link::{LinkScenario, SavedScript, Shared, encode};
pub use examples::{CHEAT_SHEET, Example, examples};
use figure::script::Script;
pub use figure::script::without_secrets;
use routes::{Location, Route};

use crate::{packing, readers_copy};

/// How packed text starts in an address. People may also write the text plainly.
const PACKED: &str = "zlib.";
const INCOMPLETE: &str = "This link is incomplete. Check that all of it was copied.";
const LINK_VERSION: &str = "2";
/// The version of links whose text relies on the former defaults of figures.
const FORMER_LINK_VERSION: &str = "1";

fn is_example(text: &str) -> bool {
    examples().iter().any(|example| example.text == text)
}

/// Returns a script as text for storage, without secrets. If the script has a base scenario, the text is a script file.
pub fn text_of(script: &Script) -> String {
    if script.base.is_some() { script.to_file().1 } else { without_secrets(&script.text) }
}

/// Converts the result of [`text_of`] back to a script. Invalid text is also accepted.
pub fn script_of(text: &str) -> Script {
    let with_base = Script::from_file(text).filter(|script| script.base.is_some());
    with_base.unwrap_or_else(|| Script { text: text.to_owned(), base: None })
}

/// Reads a script from a file or from pasted text. The output of a Kafka tool can resemble an invalid script, so an
/// invalid script is accepted only if it starts with a view id.
pub fn script_in(file: &str) -> Option<Script> {
    Script::from_file(file).filter(|Script { text, base }| {
        let view = editing::first_word(text);
        base.is_some() || view == editing::SKETCH || views::View::from_id(view).is_some() || figure::parse(text).is_ok()
    })
}

/// Returns the title for the figure's SCORM package, or an empty string if the figure has no title.
pub fn title(text: &str) -> String {
    figure::parse(&without_secrets(text)).ok().and_then(|figure| figure.title()).unwrap_or_default()
}

/// Wraps figure text in a Markdown code fence, without secrets and comments.
pub fn markdown(text: &str) -> String {
    format!("```logarium\n{}\n```\n", readers_copy::of_figure(&without_secrets(text)))
}

/// Returns the address that opens the editor with this text.
pub fn link(text: &str) -> Location {
    let packed = format!("{PACKED}{}", packing::pack(&without_secrets(text)));
    // The version comes last, so a link that was cut off is noticed.
    Location::new(Route::Embed).with("figure", packed).with("v", LINK_VERSION)
}

/// Returns the address that opens the playground with this text.
pub fn playground_link(text: &str) -> Location {
    Location { route: Route::Play, ..link(text.trim()) }
}

/// Returns the address that opens a script in the playground. A script with a base scenario needs a share link.
pub fn script_link(Script { text, base }: &Script) -> Location {
    let Some(base) = base.as_deref() else { return playground_link(text) };
    let script =
        Some(SavedScript { text: without_secrets(text), has_base: true, is_ahead: true, has_former_defaults: false });
    let shared = Shared { script, ..Shared::new(LinkScenario::Full(Box::new(base.clone()))) };
    Location::new(Route::Play).with("link", encode(&shared))
}

/// Extracts the figure text from a [`link`]. Returns `None` if the address contains no figure.
pub fn linked(location: &Location) -> Option<Result<String, &'static str>> {
    let written = location.option("figure")?;
    let unpacked = written.strip_prefix(PACKED).map_or_else(|| Some(written.to_owned()), packing::unpack);
    let Some(text) = unpacked.as_deref() else { return Some(Err(INCOMPLETE)) };
    Some(match location.option("v") {
        Some(LINK_VERSION) => Ok(without_secrets(text)),
        Some(FORMER_LINK_VERSION) => Ok(without_secrets(&figure::script::with_former_defaults(text))),
        None | Some("") => Err(INCOMPLETE),
        Some(_) => Err("This link is from a newer version of Logarium. Open it on the site that made it."),
    })
}

/// Whether an `#/embed` address opens the figure editor instead of the Share dialog.
pub fn opens_editor(location: &Location) -> bool {
    location.query.is_empty() || location.option("figure").is_some()
}
