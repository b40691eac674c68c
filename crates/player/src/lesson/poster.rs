//! A lesson's first frame and text, which a page or a widget shows while the simulator loads.

use std::collections::BTreeMap;

use picture::{Shade, Size, Theme};
use serde::Serialize;

use super::runner::LessonRunner;
use crate::Player;

/// What the build makes a lesson's poster files from.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Poster {
    title: String,
    /// The lesson's question as HTML, shown if the lesson opens elsewhere than on the first frame.
    question: String,
    heading: String,
    /// HTML.
    text: String,
    /// The CSS color of each name in the text's `data-show` attributes.
    tones: BTreeMap<String, String>,
    step: usize,
    steps: usize,
    button: Option<String>,
    pictures: Vec<Still>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct Still {
    width: f32,
    height: f32,
    light: String,
    dark: String,
}

impl Poster {
    /// Draws an open lesson in each of these sizes.
    pub fn of(runner: &LessonRunner, player: &Player, sizes: &[Size]) -> Poster {
        let page = runner.page(player);
        let still = |&size: &Size| {
            let mut player = player.clone();
            let (light, dark) = (player.svg(size, Theme::Light), player.svg(size, Theme::Dark));
            Still { width: size.width, height: size.height, light, dark }
        };
        Poster {
            title: runner.lesson().title.clone(),
            question: course::html(&runner.lesson().question),
            heading: page.heading,
            text: course::markdown::caption_html(&page.text, &|name| page.tones.contains_key(name).then(String::new)),
            tones: page.tones.iter().map(|(name, tone)| (name.clone(), tone.shade(Shade::Text).css())).collect(),
            step: page.number,
            steps: page.count,
            button: page.next,
            pictures: sizes.iter().map(still).collect(),
        }
    }
}
