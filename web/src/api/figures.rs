//! `compileFigure`, and `renderLesson` with figure text.

use engine::{InputError, Time};
use js_sys::Reflect;
use player::figures::{FigureError, Still};
use serde_json::json;
use wasm_bindgen::JsValue;

use super::{error, picture, value};

/// The compiled figure, as JSON.
pub fn compile_figure(text: &str, choices: &[u32]) -> Result<String, JsValue> {
    let figure = figure::parse_with_configs(text).map_err(to_js)?;
    if figure.sketch().is_some() {
        let error = InputError::new("figure.sketch", "A sketch is not simulated, so it has no scenario.");
        return Err(error::to_js(&error.hint("Draw it with renderLesson.")));
    }
    let (switches, choices) = (figure.switches(), Vec::from_iter(choices.iter().map(|choice| *choice as usize)));
    for (index, choice) in choices.iter().enumerate() {
        let message = match switches.get(index) {
            Some(switch) if *choice < switch.values.len() => continue,
            Some(switch) => {
                format!("The index for the switch \"{}\" must be below {}.", switch.label, switch.values.len())
            }
            None => "Too many choices were given. Pass at most one choice for each switch of the figure.".to_owned(),
        };
        return Err(error::to_js(&InputError::new("options.choices", message).at("options.choices")));
    }
    let compiled = figure.compile(&choices).map_err(to_js)?;
    // As text, because the module has the code to write a scenario that way already.
    let scenarios = compiled.runs.iter().map(|run| engine::spelling::spelled_scenario(run.scenario.clone()));
    let runs = scenarios.map(|scenario| serde_json::to_string(&scenario).expect("a scenario is plain data"));
    let result = json!({
        "view": figure.view(),
        "runs": Vec::from_iter(runs),
        "at": compiled.at.0 as f64 / 1e3,
        "switches": Vec::from_iter(switches.iter().map(|it| json!({ "label": it.label, "values": it.values }))),
    });
    Ok(result.to_string())
}

/// What the figure editor's worker calls.
pub fn check_draft(request: &str) -> Result<String, JsValue> {
    embedding::draft::checking::respond(request).map_err(|error| error.to_string().into())
}

/// An SVG document. `options` are those of `Simulation.svg`, as JSON.
pub fn render(text: &str, at: Option<Time>, options: &str) -> Result<String, JsValue> {
    let options = picture::Options::read(options).map_err(|error| error::to_js(&error))?;
    let _language = options.language(Some(text)).map_err(|error| error::to_js(&error))?.enter();
    let mut still = Still::new(text, at, options.view.as_deref()).map_err(to_js)?;
    let mut draw = || {
        still.player().map(|player| options.frame(player)).transpose()?;
        Ok(::picture::svg(&still.picture(options.width()?, options.height()?), options.theme()?))
    };
    draw().map_err(|error| error::to_js(&error))
}

pub(super) fn to_js(error: impl Into<FigureError>) -> JsValue {
    let FigureError { code, message, problems } = error.into();
    let object = error::to_js(&InputError::new(code, message));
    Reflect::set(&object, &"problems".into(), &value::to_js(&problems)).expect("an error object takes properties");
    object
}
