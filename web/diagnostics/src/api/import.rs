//! `importScenario`: what the playground builds from a paste or a file, for scripts.

use engine::InputError;
use import::file;
use ui::js_error;
use wasm_bindgen::JsValue;

/// JavaScript's `Number.MAX_SAFE_INTEGER`.
const SAFE_INTEGER_MAX: u64 = (1 << 53) - 1;

/// The scenario and the notes, as JSON.
pub fn import_scenario(bytes: &[u8]) -> Result<String, JsValue> {
    import_json(bytes).map_err(|error| js_error::to_js(&error))
}

fn import_json(bytes: &[u8]) -> Result<String, InputError> {
    let pasted = file::read(&file::decode(&ui::text_decoder::in_utf8(bytes))?);
    let (scenario, notes) = (pasted.scenario?, pasted.report.all_notes());
    if scenario.seed.max(scenario.cluster.placement.unwrap_or(0)) > SAFE_INTEGER_MAX {
        let message = format!(
            "JavaScript cannot represent numbers above {SAFE_INTEGER_MAX} exactly, so seed and cluster.placement \
             must not exceed that value."
        );
        return Err(InputError::new("scenario.invalid", message).hint("Use a smaller number."));
    }
    let notes = serde_json::Value::from(notes);
    let scenario = engine::spelling::spelled_scenario(scenario);
    Ok(format!(r#"{{"scenario":{},"notes":{notes}}}"#, course::scenario_to_json(&scenario)))
}
