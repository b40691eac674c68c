//! A lesson's first frame and text, which a page or a widget shows while the simulator loads.

use course::markdown::caption_html;
use course::quantities::keep_together;
use std::collections::BTreeMap;

use picture::{Area, Control, ControlKind, Shade, Size, Theme};
use serde::Serialize;
use views::Stage;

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
    configs: Vec<String>,
    step: usize,
    steps: usize,
    button: Option<String>,
    pictures: Vec<Still>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct Still {
    width: f32,
    height: f32,
    /// The size that it is laid out for. In a large box that is less, because the picture is magnified.
    drawn: [f32; 2],
    light: String,
    dark: String,
    buttons: Vec<Button>,
}

/// A button in a picture, so that a press on the poster can be passed on to the real one.
#[derive(Clone, Debug, PartialEq, Serialize)]
struct Button {
    id: String,
    label: String,
    area: [f32; 4],
}

impl Button {
    fn of(control: &Control) -> Option<Button> {
        let Control { id, label, area: Area { x, y, width, height }, kind, .. } = control.clone();
        matches!(kind, ControlKind::Button(..)).then_some(Button { id, label, area: [x, y, width, height] })
    }
}

impl Poster {
    /// Draws an open lesson for a box of each of these sizes.
    pub fn of(runner: &LessonRunner, player: &Player, sizes: &[Size]) -> Poster {
        // An open goal shows its task in place of the step's text.
        let mut page = runner.page(player);
        if let Some(goal) = page.goal.take().filter(|goal| !goal.is_over()) {
            page.heading = goal.task;
            page.text = goal.text.text;
            page.tones = goal.text.tones;
        }

        // Each size is drawn in both themes, by its own copy of the player.
        let still = |&size: &Size| {
            let mut player = player.clone();
            // The headline must have the wording of the live picture, which leaves room for "Why?".
            player.set_offers_why(true);
            player.set_stage(Stage { size, is_slide: false });
            let drawn = player.room().map_or(size, |room| room.size);
            let light = player.svg(drawn, Theme::Light);
            let dark = player.svg(drawn, Theme::Dark);
            let buttons =
                player.exported_picture(drawn).unwrap_or_default().controls.iter().filter_map(Button::of).collect();
            Still { width: size.width, height: size.height, drawn: [drawn.width, drawn.height], light, dark, buttons }
        };

        Poster {
            title: runner.lesson().title.clone(),
            question: course::html(&runner.lesson().question),
            heading: page.heading,
            text: keep_together(&caption_html(&page.text, &|name| page.tones.contains_key(name).then(String::new))),
            tones: page.tones.iter().map(|(name, tone)| (name.clone(), tone.shade(Shade::Text).css())).collect(),
            configs: page.configs,
            step: page.number,
            steps: page.count,
            button: page.next,
            pictures: sizes.iter().map(still).collect(),
        }
    }
}
