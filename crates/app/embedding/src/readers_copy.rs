//! Removes the author's comments from whatever readers get. Share, `logarium bundle` and a widget's link to the
//! playground all come through here.

use course::link::{Shared, decode, encode};

/// Returns the value of a widget's attribute without the author's comments.
pub fn of_attribute(name: &str, value: &str) -> String {
    match name {
        "figure" => of_figure(value),
        "lesson-text" if figure::is_figure(value) => of_figure(value),
        "lesson-text" => course::own::without_comments(value, of_figure),
        "link" => of_link(value),
        _ => value.to_owned(),
    }
}

/// Returns a figure, a sketch or a script without comments.
pub fn of_figure(text: &str) -> String {
    figure::without_comments(text)
}

/// Returns a share link without its script. A widget replays only the link's scenario and commands.
fn of_link(link: &str) -> String {
    match decode(link.trim()) {
        Ok(shared) if shared.script.is_some() => encode(&Shared { script: None, ..shared }),
        // A widget reports a damaged link itself.
        Ok(_) | Err(_) => link.to_owned(),
    }
}
