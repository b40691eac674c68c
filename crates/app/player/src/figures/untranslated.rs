//! Warns if a figure is meant to be in another language, but its view is not translated.

use course::Diagnostic;
use figure::Figure;
use messages::Language;
use views::View;

use super::left_out;

/// The figure's first line takes precedence over the current language, which is that of the page.
pub fn warning(figure: &Figure) -> Option<Diagnostic> {
    let view = figure.views().filter_map(View::from_id).find(|view| !view.is_translated())?;
    let tag = figure.language().unwrap_or(Language::current().tag());
    let is_english = tag.split('-').next().is_some_and(|language| language.eq_ignore_ascii_case("en"));
    if is_english {
        return None;
    }
    let message = format!("The {} view is not translated, so its picture is in English instead of {tag}.", view.id());
    Some(left_out::warning(message, "Use a translated view, or add language=en to the first line to accept English."))
}
