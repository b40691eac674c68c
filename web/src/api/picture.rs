//! The list of views, and the picture of a script's simulation as an SVG document.

use std::rc::Rc;

use course::suggest;
use engine::{InputError, Timeline};
use messages::Language;
use picture::{Size, Theme};
use player::Player;
use player::RunStats;
use serde::{Deserialize, Serialize};
use views::{Subject, View};
use wasm_bindgen::JsValue;

use super::{language, value};

/// The size of a document unless the options give one.
const SIZE: Size = Size::new(1_012.0, 480.0);
/// Widths and heights that can be asked for, in pixels.
const LENGTHS: std::ops::RangeInclusive<f32> = 100.0..=8_000.0;

/// The options of `Simulation.svg`, whose shapes `logarium.js` has checked.
#[derive(Deserialize)]
pub struct Options {
    pub view: Option<String>,
    width: Option<u32>,
    height: Option<u32>,
    theme: Option<String>,
    focus: Option<String>,
    language: Option<String>,
}

#[derive(Serialize)]
struct ViewInfo {
    id: &'static str,
    title: &'static str,
}

/// Id and title of every view.
pub fn views() -> JsValue {
    value::to_js(&View::ALL.map(|view| ViewInfo { id: view.id(), title: view.title() })[..])
}

/// Draws the current moment. The simulation does not advance, because views look ahead on a copy.
pub fn svg(timeline: &Timeline<RunStats>, options: &str) -> Result<String, InputError> {
    let options = Options::read(options)?;
    let _language = options.language(None)?.enter();
    let mut player = Player::of_timelines(vec![timeline.clone()]);
    player.set_view(View::Cluster);
    draw(player, &options)
}

/// Reads the options of a picture that has only a width and a theme.
pub fn width_and_theme(json: &str) -> Result<(f32, Theme), InputError> {
    let options = Options::read(json)?;
    Ok((options.width()?, options.theme()?))
}

/// A player's picture, with its own view and focus unless the options name others.
pub fn draw(mut player: Player, options: &Options) -> Result<String, InputError> {
    options.frame(&mut player)?;
    let (theme, size) = (options.theme()?, Size::new(options.width()?, options.height()?.unwrap_or(SIZE.height)));
    let drawn = Rc::unwrap_or_clone(player.exported_picture(size).unwrap_or_default());
    Ok(picture::svg(&player::without_controls(drawn), theme))
}

impl Options {
    pub fn read(json: &str) -> Result<Options, InputError> {
        course::read::json(json).map_err(|refused| refused.input_error("options.invalid"))
    }

    pub fn theme(&self) -> Result<Theme, InputError> {
        match self.theme.as_deref() {
            None | Some("light") => Ok(Theme::Light),
            Some("dark") => Ok(Theme::Dark),
            Some(other) => Err(unknown("options.theme", "theme", other, ["light", "dark"])),
        }
    }

    /// Returns the language of the option, or else that of the figure with this text.
    pub fn language(&self, figure: Option<&str>) -> Result<Language, InputError> {
        language::find(self.language.clone().or_else(|| embedding::language::of_figure(figure?)).as_deref())
    }

    pub fn width(&self) -> Result<f32, InputError> {
        Ok(length(self.width, "options.width")?.unwrap_or(SIZE.width))
    }

    pub fn height(&self) -> Result<Option<f32>, InputError> {
        length(self.height, "options.height")
    }

    /// Gives a player the view and the focus, and keeps no room for switches.
    pub fn frame(&self, player: &mut Player) -> Result<(), InputError> {
        let view = self.view.as_deref().map_or(Ok(player.view()), |id| {
            View::from_id(id).ok_or_else(|| unknown("options.view", "view", id, View::ALL.map(View::id)))
        })?;
        if let Some(focus) = &self.focus {
            let names = player::focus_names(player.timeline(0));
            if !names.contains(focus) {
                let what = "topic, partition, group or producer";
                return Err(unknown("options.focus", what, focus, names.iter().map(String::as_str)));
            }
        }
        player.set_view(view);
        let subject = player.subject().clone();
        let focus = self.focus.clone().or(subject.focus);
        player.set_subject(Subject { focus, adjustable: Some(Vec::new()), ..subject });
        Ok(())
    }
}

fn unknown<'a>(path: &'static str, what: &str, given: &str, known: impl IntoIterator<Item = &'a str>) -> InputError {
    InputError::new(path, format!("There is no {what} \"{given}\".")).at(path).hint(suggest::hint(given, known))
}

fn length(pixels: Option<u32>, path: &'static str) -> Result<Option<f32>, InputError> {
    match pixels.map(|pixels| pixels as f32) {
        Some(pixels) if !LENGTHS.contains(&pixels) => {
            let message = format!("The width and height must be {} to {} pixels.", LENGTHS.start(), LENGTHS.end());
            Err(InputError::new(path, message).at(path))
        }
        pixels => Ok(pixels),
    }
}
