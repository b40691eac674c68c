//! Implements `LogReader` in the JavaScript API. `explainLogs` and the `logarium logs` command both use it.

use std::cell::RefCell;

use client_logs::Reader;
use client_logs::incident::Explanation;
use client_logs::limits::{TooLarge, check_size};
use engine::InputError;
use picture::Theme;
use ui::js_error;
use wasm_bindgen::JsValue;

/// Reads the width and the theme from the JSON of a picture's options.
pub type ReadOptions = fn(&str) -> Result<(f32, Theme), InputError>;

thread_local! {
    /// The open readers. JavaScript refers to each reader by its index.
    static SESSIONS: RefCell<Vec<Option<Session>>> = const { RefCell::new(Vec::new()) };
}

enum Session {
    Reading(Box<Reader>),
    Finished(Explanation),
}

/// Calls a method of the `LogReader` that has this `index`. All methods share one wasm export, to keep the initial
/// download small.
pub fn call(method: &str, index: usize, bytes: &[u8], read_options: ReadOptions) -> Result<String, JsValue> {
    let result = SESSIONS.with_borrow_mut(|sessions| match (method, sessions.get_mut(index)) {
        ("start", _) => start(sessions, &String::from_utf8_lossy(bytes)).map(|index| index.to_string()),
        ("free", Some(place)) => {
            *place = None;
            Ok(String::new())
        }
        (_, Some(Some(session))) => session.call(method, bytes, read_options),
        _ => Err(InputError::new("logs.freed", "This reader has been freed.")),
    });
    result.map_err(|error| js_error::to_js(&error))
}

/// Creates a reader and returns its index. `request` contains the expected number of files and bytes.
fn start(sessions: &mut Vec<Option<Session>>, request: &str) -> Result<usize, InputError> {
    let (files, bytes) = request.split_once(' ').unwrap_or_default();
    check_size(files.parse().unwrap_or(usize::MAX), bytes.parse().unwrap_or(u64::MAX)).map_err(too_large)?;
    let index = sessions.iter().position(Option::is_none).unwrap_or_else(|| {
        sessions.push(None);
        sessions.len() - 1
    });
    sessions[index] = Some(Session::Reading(Box::new(Reader::new(crate::log_files::utf16_decoder))));
    Ok(index)
}

impl Session {
    fn call(&mut self, method: &str, bytes: &[u8], read_options: ReadOptions) -> Result<String, InputError> {
        let text = || String::from_utf8_lossy(bytes);
        match (method, &mut *self) {
            ("beginFile", Session::Reading(reader)) => reader.begin_file(&text()).map_err(too_large)?,
            ("push", Session::Reading(reader)) => reader.push(bytes).map_err(too_large)?,
            ("finish", Session::Reading(reader)) => {
                let explanation = client_logs::explain(&std::mem::take(&mut **reader).finish().map_err(too_large)?);
                let json = serde_json::to_string(&explanation).expect("an explanation is plain data");
                *self = Session::Finished(explanation);
                return Ok(json);
            }
            ("svg", Session::Finished(explanation)) => return svg(explanation, &text(), read_options),
            (_, Session::Reading(_)) => return Err(InputError::new("logs.order", "Call finish() first.")),
            (_, Session::Finished(_)) => {
                return Err(InputError::new("logs.order", "finish() has already been called on this reader."));
            }
        }
        Ok(String::new())
    }
}

/// Draws an incident as SVG. `request` contains the incident's index and the options.
fn svg(explanation: &Explanation, request: &str, read_options: ReadOptions) -> Result<String, InputError> {
    let (index, options) = request.split_once(' ').unwrap_or_default();
    let incident = index.parse().ok().and_then(|index: usize| explanation.incidents.get(index)).ok_or_else(|| {
        InputError::new("options.incident", format!("There is no incident {index}.")).at("options.incident")
    })?;
    let (width, theme) = read_options(options)?;
    Ok(picture::svg(&log_report::poster(incident, width), theme))
}

fn too_large(limit: TooLarge) -> InputError {
    InputError::new("logs.too_large", limit.to_string())
}
