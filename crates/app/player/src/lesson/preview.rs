//! What the course index shows of a lesson: how long it takes, and a thumbnail of one step.

use std::fmt::Write;

use engine::InputError;
use picture::markup::{self, number};
use picture::{Picture, Shape, Size};
use serde::{Deserialize, Serialize};

use super::opening::Opening;
use super::review::review;
use crate::callout::CALLOUT;

const SIZE: Size = Size::new(560.0, 300.0);
/// A learner's pace in technical text, and the time to take in a picture, meet a goal or answer a prediction.
const WORDS_PER_MINUTE: u64 = 130;
const SECONDS_PER_STEP: u64 = 12;
const SECONDS_PER_GOAL: u64 = 30;
const SECONDS_PER_PREDICTION: u64 = 30;

/// An entry of `lessons/previews.json`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preview {
    /// About how long the main path takes.
    pub minutes: u64,
    /// An `<svg>` without text, colored by the classes of [`picture::Color::class`].
    pub thumbnail: String,
}

impl Preview {
    /// Plays a lesson. The thumbnail shows the end of the step `frame`, or else of the main path.
    ///
    /// # Errors
    /// If the lesson cannot be opened.
    pub fn of(opening: &Opening, frame: Option<&str>) -> Result<Preview, InputError> {
        let main: Vec<_> = opening.lesson.main_path().collect();
        let steps = review(opening, SIZE, &[])?;
        let played = steps.iter().take(main.len());
        let words: usize = played.clone().map(|step| step.page.text.split_whitespace().count()).sum();
        let seconds = words as u64 * 60 / WORDS_PER_MINUTE
            + played.clone().map(|step| SECONDS_PER_STEP + step.micros / 1_000_000).sum::<u64>()
            + main.iter().filter(|step| step.goal.is_some()).count() as u64 * SECONDS_PER_GOAL
            + main.iter().filter(|step| step.ask.is_some()).count() as u64 * SECONDS_PER_PREDICTION;
        let shown = steps.iter().find(|step| step.page.step.as_deref() == frame).or(played.last());
        let picture = shown.and_then(|step| step.player.clone().picture(SIZE));
        Ok(Preview { minutes: seconds.div_ceil(60), thumbnail: picture.as_deref().map(thumbnail).unwrap_or_default() })
    }
}

fn thumbnail(picture: &Picture) -> String {
    let width = number(picture.size.width);
    let height = number(picture.size.height);
    let mut svg = format!("<svg class='thumbnail' viewBox='0 0 {width} {height}' aria-hidden='true'>");
    // Without its words, a callout would be a black bar.
    let parts =
        picture.items.iter().filter(|item| item.opacity > 0.0 && item.id != CALLOUT).flat_map(|item| &item.parts);
    for element in parts.filter(|part| !matches!(part.shape, Shape::Text(_))).map(markup::element) {
        let paints = [("fill", element.fill), ("stroke", element.stroke)];
        let classes: Vec<String> = paints.iter().filter_map(|(name, color)| Some((*color)?.class(name))).collect();
        let _ = write!(svg, "<{} class='{}'", element.tag, classes.join(" "));
        for (name, value) in &element.attributes {
            let _ = write!(svg, " {name}='{value}'");
        }
        svg += "/>";
    }
    svg + "</svg>"
}
