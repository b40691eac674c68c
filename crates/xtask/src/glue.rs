//! The one change to the script that wasm-bindgen writes: the module's wall clock stands still.
//!
//! Yew 0.23 reads that clock to pause after 16 ms of work, and has no setting against it. An event that falls into the
//! pause meets the callbacks of the render before, so that a button sends what its field held earlier. Nothing else in
//! the module reads this clock, and the page's own `Date` is not touched.

use std::path::Path;

use anyhow::Result;

use crate::site;

/// Changes the script of the site in `folder`. The browser suite `slow_machine` fails if that has no effect.
pub fn stop_clock(folder: &Path) -> Result<()> {
    let path = folder.join("logarium_wasm.js");
    let script = site::read_text(&path)?;
    site::write(&path, script.replace("Date.now()", "0").as_bytes())
}
