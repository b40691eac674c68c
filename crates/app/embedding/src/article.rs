//! The text that a bundled page shows to learners outside its widgets.

use messages::{Language, tr};
use serde::Serialize;

/// A page's own text in one language, as `web/article/page_text.js` reads it.
///
/// It is translated when the bundle is made, so the score bar also works if no widget can load.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PageText {
    /// The language tag.
    pub language: &'static str,
    /// Each English text with its translation. The page fills in the values in braces.
    pub translations: Vec<(String, String)>,
}

impl PageText {
    pub fn new(language: Language) -> PageText {
        let pairs = Language::ENGLISH.within(texts).into_iter().zip(language.within(texts));
        PageText { language: language.tag(), translations: pairs.filter(|(english, own)| english != own).collect() }
    }
}

/// Returns the title of a page whose figure has none.
pub fn untitled(language: Language) -> String {
    language.within(|| tr!("Kafka figure")).to_owned()
}

/// Returns the texts of `web/article` in the current language.
fn texts() -> Vec<String> {
    let (score, max, left, answered, percent) = ("{score}", "{max}", "{left}", "{answered}", "{percent}");
    let with_values = [
        tr!("{score} of {max} right" as "score bar"),
        tr!("{score} of {max} right, {left} to go" as "score bar"),
        tr!("Earlier you got {score} of {answered} right here. That result still counts."),
        tr!("Your earlier score of {percent}% is kept."),
    ];
    let plain = [
        tr!("Score" as "score bar"),
        tr!("Points" as "score bar"),
        tr!("Counting the points …"),
        tr!("Your first answer counts. Skipping or \"Show me\" loses the point."),
        tr!("No learning platform was found, so your score stays on this page."),
        tr!("Your progress could not be saved. Check that you are online."),
        tr!("If this warning stays, sign in and open the activity again in this browser, which has kept your answers."),
        tr!("If this warning stays, sign in, open the activity again, and repeat the answers that are missing there."),
        tr!("Save again"),
        tr!("This is a preview, so your answers are not saved."),
        tr!("The learning platform has not confirmed your latest answers."),
        tr!("This page has stopped saving, because you may have continued on another device."),
        tr!("Open the activity again in this browser, which has kept your answers."),
        tr!("Open the activity again, and repeat the answers that are missing there."),
        tr!("A figure did not open, so there is no total score. Tell the author of this page."),
        tr!("The figures need JavaScript and WebAssembly."),
        tr!("Made with Logarium."),
        tr!(
            "Apache Kafka is a trademark of the Apache Software Foundation (ASF). Logarium is not affiliated with the ASF."
        ),
    ];
    with_values.into_iter().chain(plain.map(str::to_owned)).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_scripts_of_a_page_ask_for_exactly_these_texts() {
        let scripts = [
            include_str!("../../../../web/article/main.js"),
            include_str!("../../../../web/article/page.js"),
            include_str!("../../../../web/article/score_bar.js"),
        ];
        let calls = scripts.iter().flat_map(|script| script.split("translate(").skip(1));
        let asked = calls.filter_map(|call| call[1..].split(call.chars().next()?).next().map(str::to_owned));
        assert_eq!(BTreeSet::from_iter(asked), BTreeSet::from_iter(texts()));
    }
}
