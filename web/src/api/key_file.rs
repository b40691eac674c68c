//! `readKeys`: the key lab's reader for scripts.

use engine::InputError;
use keylab::{Charset, ParseOptions, Parsed, Parser};
use serde::Serialize;
use wasm_bindgen::JsValue;

use super::error;
use crate::key_charset;

/// The file is copied in pieces of this size, because the module's memory never shrinks.
const PIECE_BYTES: usize = 64 << 10;
const ENCODING_PATH: &str = "options.encoding";
const ENCODING_HINT: &str =
    "Name it with the option `encoding`, such as \"windows-1251\", \"windows-1252\", \"shift_jis\" or \"gbk\".";

#[derive(Serialize)]
struct KeyFile<'a> {
    keys: Vec<KeyCount<'a>>,
    notes: Vec<String>,
}

#[derive(Serialize)]
struct KeyCount<'a> {
    key: Option<&'a str>,
    count: u64,
}

/// The keys of a file and the notes on it, as JSON: parsing that is faster than making a million objects from here.
pub fn read_keys(file: &js_sys::Uint8Array, encoding: Option<String>) -> Result<String, JsValue> {
    let charset = encoding.as_deref().map(charset).transpose().map_err(|error| error::to_js(&error))?;
    let parsed = parse(file, charset).map_err(|error| error::to_js(&refusal(&error)))?;
    if let Some(why) = parsed.why_empty() {
        return Err(error::to_js(&InputError::new("keys.empty", format!("No keys were found. {why}"))));
    }
    let text = |index| std::str::from_utf8(parsed.keys.key(index)).expect("text keys come from decoded text");
    let keyed =
        (0..parsed.keys.len()).map(|index| KeyCount { key: Some(text(index)), count: parsed.keys.weight(index) });
    let keyless = (parsed.keyless_records > 0).then_some(KeyCount { key: None, count: parsed.keyless_records });
    let result = KeyFile { keys: keyed.chain(keyless).collect(), notes: parsed.all_notes() };
    Ok(serde_json::to_string(&result).expect("keys and notes are plain data"))
}

fn charset(label: &str) -> Result<Box<dyn Charset>, InputError> {
    key_charset::named(label).ok_or_else(|| {
        InputError::new(ENCODING_PATH, format!("There is no encoding \"{label}\"."))
            .at(ENCODING_PATH)
            .hint("Use a label that `TextDecoder` accepts, such as \"windows-1251\" or \"shift_jis\".")
    })
}

fn refusal(error: &keylab::InputError) -> InputError {
    let refusal = InputError::new(error.code(), error.sentence());
    match error {
        keylab::InputError::NotUtf8(_) => refusal.at(ENCODING_PATH).hint(ENCODING_HINT),
        keylab::InputError::NotInCharset(_) => refusal.at(ENCODING_PATH),
        _ => refusal,
    }
}

fn parse(file: &js_sys::Uint8Array, charset: Option<Box<dyn Charset>>) -> Result<Parsed, keylab::InputError> {
    let mut parser = Parser::new(ParseOptions::default()).in_charset(key_charset::marked_or(charset));
    for start in (0..file.length()).step_by(PIECE_BYTES) {
        parser.feed(&file.subarray(start, start.saturating_add(PIECE_BYTES as u32)).to_vec())?;
    }
    parser.finish()
}
