//! `checkLesson`, `renderLesson` and `renderGif`: a teacher's file, checked or drawn for a script.

use engine::{InputError, Time};
use player::figures::Still;
use player::{Film, Opening};
use slices::at_once;
use ui::text_decoder::in_utf8;
use wasm_bindgen::JsValue;

use super::{catalog, error, figures, language, picture};

/// The report, as JSON. `tag` replaces the language of a figure.
pub fn check_lesson(name: &str, bytes: &[u8], tag: Option<String>) -> String {
    let bytes = &in_utf8(bytes);
    let report = match player::figures::text_of(name, bytes) {
        Some(text) => serde_json::to_string(&language::check_figure(&text, tag.as_deref())),
        None => serde_json::to_string(&player::check_lesson(name, bytes, &catalog::scenario)),
    };
    report.expect("a report is made of text and numbers")
}

/// An SVG document. `options` are those of `Simulation.svg`, as JSON.
pub fn render_lesson(
    name: &str,
    bytes: &[u8],
    step: Option<String>,
    at_ms: Option<f64>,
    options: &str,
) -> Result<String, JsValue> {
    let bytes = &in_utf8(bytes);
    if let Some(text) = figure_text(name, bytes, step.is_some())? {
        return figures::render(&text, at_ms.map(time), options);
    }
    let render = || {
        let options = picture::Options::read(options)?;
        let _language = options.language(None)?.enter();
        picture::draw(opening(name, bytes, step)?.still(at_ms.map(time))?, &options)
    };
    render().map_err(|error| error::to_js(&error))
}

/// A GIF that ends on the picture of [`render_lesson`].
pub fn render_gif(
    name: &str,
    bytes: &[u8],
    step: Option<String>,
    at_ms: Option<f64>,
    options: &str,
    rasterize: &js_sys::Function,
) -> Result<Vec<u8>, JsValue> {
    let (at, refuse) = (at_ms.map(time), |error: InputError| error::to_js(&error));
    let options = picture::Options::read(options).map_err(refuse)?;
    let (width, height) = (options.width().map_err(refuse)?, options.height().map_err(refuse)?);
    let bytes = &in_utf8(bytes);
    let text = figure_text(name, bytes, step.is_some())?;
    let _language = options.language(text.as_deref()).map_err(refuse)?.enter();
    let film = if let Some(text) = text {
        let mut still = Still::new(&text, at, options.view.as_deref()).map_err(figures::to_js)?;
        still.player().map(|player| options.frame(player)).transpose().map_err(refuse)?;
        at_once(still.film(width, height)).map_err(figures::to_js)?
    } else {
        let mut player = opening(name, bytes, step).and_then(|opening| opening.paused(at)).map_err(refuse)?;
        options.frame(&mut player).map_err(refuse)?;
        at_once(Film::leading_to(player, width, height))
    };
    ui::saving::gif_by_script(&film, options.theme().map_err(refuse)?, rasterize)
}

fn time(millis: f64) -> Time {
    Time((millis * 1e3).round() as u64)
}

fn figure_text(name: &str, bytes: &[u8], has_step: bool) -> Result<Option<String>, JsValue> {
    match player::figures::text_of(name, bytes) {
        Some(_) if has_step => {
            Err(error::to_js(&InputError::new("options.step", "A figure has no steps.").at("options.step")))
        }
        text => Ok(text),
    }
}

fn opening(name: &str, bytes: &[u8], step: Option<String>) -> Result<Opening, InputError> {
    Ok(Opening { step, ..Opening::of_own(&player::read_own(name, bytes)?, &catalog::scenario)? })
}
