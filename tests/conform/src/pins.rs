//! `draws.json`: the winning draw of each recording that does not match on the first try.
//!
//! A recording's key is its path relative to the file's folder.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::draw::Draw;
use super::report::Report;

pub(super) const FILE: &str = "draws.json";

/// The pins of one folder.
#[derive(Debug, Default)]
pub(super) struct Pins {
    folder: PathBuf,
    draws: BTreeMap<String, Draw>,
}

impl Pins {
    /// The draw that the nearest `draws.json` above a recording pins for it.
    ///
    /// # Errors
    /// If that file cannot be read.
    pub(super) fn draw_of(&mut self, recording: &Path) -> Result<Option<&Draw>, String> {
        let recording = absolute(recording)?;
        let Some(folder) = pinned_folder(&recording) else { return Ok(None) };
        if self.folder != folder {
            *self = Pins::read(folder)?;
        }
        Ok(self.draws.get(&key(folder, &recording)))
    }

    fn read(folder: &Path) -> Result<Pins, String> {
        let file = folder.join(FILE);
        let broken = |reason: String| format!("{} is broken: {reason}", file.display());
        let text = std::fs::read_to_string(&file).map_err(|error| broken(error.to_string()))?;
        let draws = serde_json::from_str(&text).map_err(|error| broken(error.to_string()))?;
        Ok(Pins { folder: folder.to_path_buf(), draws })
    }
}

/// Replaces the pins of the recordings under `path` with the draws in `report`, and returns the file that it wrote: the
/// nearest `draws.json` at or above `path`, or else a new one there.
///
/// # Errors
/// If that file cannot be read or written.
pub fn write_pins(path: &Path, report: &Report) -> Result<PathBuf, String> {
    let path = absolute(path)?;
    let own_folder = if path.is_dir() { &path } else { path.parent().unwrap_or(&path) };
    let folder = pinned_folder(&path).unwrap_or(own_folder);
    let file = folder.join(FILE);
    let mut draws = if file.is_file() { Pins::read(folder)?.draws } else { BTreeMap::new() };
    draws.retain(|key, _| !folder.join(key).starts_with(&path));
    for case in report.cases() {
        let recording = absolute(&case.path)?;
        if let Some(found) = case.searched.as_ref().filter(|_| recording.starts_with(&path)) {
            draws.insert(key(folder, &recording), found.draw.clone());
        }
    }
    // One line for each recording keeps diffs readable.
    let line = |(key, draw): (&String, &Draw)| {
        Ok(format!("\n {}: {}", serde_json::to_string(key)?, serde_json::to_string(draw)?))
    };
    let lines: Vec<String> =
        draws.iter().map(line).collect::<serde_json::Result<_>>().map_err(|error| error.to_string())?;
    std::fs::write(&file, format!("{{{}\n}}\n", lines.join(",")))
        .map_err(|error| format!("{} cannot be written: {error}", file.display()))?;
    Ok(file)
}

fn pinned_folder(path: &Path) -> Option<&Path> {
    path.ancestors().find(|folder| folder.join(FILE).is_file())
}

fn absolute(path: &Path) -> Result<PathBuf, String> {
    std::path::absolute(path).map_err(|error| format!("the folder of {} is unknown: {error}", path.display()))
}

fn key(folder: &Path, recording: &Path) -> String {
    let parts = recording.strip_prefix(folder).unwrap_or(recording).iter();
    parts.map(|part| part.to_string_lossy()).collect::<Vec<_>>().join("/")
}
