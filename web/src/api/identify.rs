//! `identifyClients`.

use engine::InputError;
use keylab::{SampleError, Samples};
use wasm_bindgen::JsValue;

use super::error;

/// The candidates as JSON. `ends` are the ends of the keys inside `bytes`.
pub fn identify_clients(bytes: &[u8], ends: &[u32], partitions: &[u32], count: Option<u32>) -> Result<String, JsValue> {
    let refuse = |error: SampleError, path| error::to_js(&InputError::new(error.code(), error.to_string()).at(path));
    let (mut samples, mut start) = (Samples::default(), 0);
    for (end, partition) in ends.iter().zip(partitions) {
        samples.add(&bytes[start..*end as usize], *partition).map_err(|error| refuse(error, "samples"))?;
        start = *end as usize;
    }
    let candidates = keylab::identify(&samples, count).map_err(|error| refuse(error, "partitions"))?;
    Ok(serde_json::to_string(&candidates).expect("candidates are plain data"))
}
