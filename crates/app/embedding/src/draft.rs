//! The text in the figure editor: checking it, and the forms in which it leaves the page.

pub mod checking;
pub mod editing;
mod examples;

use course::link::{LinkScenario, SavedScript, Shared, encode};
pub use examples::{CHEAT_SHEET, Example, examples};
use figure::script::Script;
pub use figure::script::without_secrets;
use routes::{Location, Route};

const LINK_VERSION: &str = "1";

/// The text, and the author's own text that an example or a link has replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    pub text: String,
    pub earlier: Option<String>,
}

impl Draft {
    /// What was stored, or else the first example.
    pub fn new(text: Option<String>, earlier: Option<String>) -> Draft {
        Draft { text: text.unwrap_or_else(|| examples()[0].text.to_owned()), earlier }
    }

    /// Shows other text, and sets aside what the author has typed.
    pub fn replace(&mut self, text: &str) {
        let before = std::mem::replace(&mut self.text, text.replace("\r\n", "\n").replace('\r', "\n"));
        if before != self.text && !before.trim().is_empty() && !is_example(&before) {
            self.earlier = Some(before);
        }
        self.earlier.take_if(|earlier| *earlier == self.text);
    }

    /// Applies one tab's change to the draft that all tabs share. Text that another tab has written since is set
    /// aside, because that tab may have been closed.
    pub fn follow(&mut self, before: &Draft, after: &Draft) {
        if after.earlier != before.earlier {
            self.earlier.clone_from(&after.earlier);
        }
        if self.text == before.text {
            self.text.clone_from(&after.text);
        } else {
            self.replace(&after.text);
        }
    }
}

fn is_example(text: &str) -> bool {
    examples().iter().any(|example| example.text == text)
}

/// A script as a draft stores it: without secrets, and as a file if it has a base.
pub fn text_of(script: &Script) -> String {
    if script.base.is_some() { script.to_file().1 } else { without_secrets(&script.text) }
}

/// The reverse of [`text_of`]. Any text is a script here, however broken.
pub fn script_of(text: &str) -> Script {
    let with_base = Script::from_file(text).filter(|script| script.base.is_some());
    with_base.unwrap_or_else(|| Script { text: text.to_owned(), base: None })
}

/// The script in a file or a paste. Tool output can resemble a broken script, so that must start with a view's id.
pub fn script_in(file: &str) -> Option<Script> {
    Script::from_file(file).filter(|Script { text, base }| {
        let view = editing::first_word(text);
        base.is_some() || view == editing::SKETCH || views::View::from_id(view).is_some() || figure::parse(text).is_ok()
    })
}

/// The text for a page: without secrets, and without a fence that was pasted along with it.
pub fn published(text: &str) -> String {
    let text = without_secrets(text);
    Vec::from_iter(text.lines().filter(|line| !line.trim_start().starts_with("```"))).join("\n").trim().to_owned()
}

/// The title of its package. It is empty if the figure has no words of its own.
pub fn title(text: &str) -> String {
    figure::parse(&published(text)).ok().and_then(|figure| figure.title()).unwrap_or_default()
}

/// A Markdown fence.
pub fn markdown(text: &str) -> String {
    format!("```logarium\n{}\n```\n", published(text))
}

/// The address that opens the editor with this text.
pub fn link(text: &str) -> Location {
    // The version comes last, so a link that was cut off is noticed.
    Location::new(Route::Embed).with("figure", without_secrets(text)).with("v", LINK_VERSION)
}

/// The same for the playground.
pub fn playground_link(text: &str) -> Location {
    Location { route: Route::Play, ..link(text.trim()) }
}

/// The same for a script that may have a base, which only a share link can hold.
pub fn script_link(Script { text, base }: &Script) -> Location {
    let Some(base) = base.as_deref() else { return playground_link(text) };
    let script = Some(SavedScript { text: without_secrets(text), has_base: true, is_ahead: true });
    let shared = Shared { script, ..Shared::new(LinkScenario::Full(Box::new(base.clone()))) };
    Location::new(Route::Play).with("link", encode(&shared))
}

/// The text in a [`link`], or why it cannot be read. `None` if the address has no figure.
pub fn linked(location: &Location) -> Option<Result<String, &'static str>> {
    let text = location.option("figure")?;
    Some(match location.option("v") {
        Some(LINK_VERSION) => Ok(without_secrets(text)),
        None | Some("") => Err("This link is incomplete. Check that all of it was copied."),
        Some(_) => Err("This link is from a newer version of Logarium. Open it on the site that made it."),
    })
}

/// Whether an address of `#/embed` opens the editor. Any other has the attributes of a widget for Share.
pub fn opens_editor(location: &Location) -> bool {
    location.query.is_empty() || location.option("figure").is_some()
}
