//! Short names for the user's files.

use import::origins::{File, Place};

/// Returns the shortest suffix of a path that distinguishes it from the other files. Shared folders become an ellipsis.
pub fn short_name(path: &str, files: &[File]) -> String {
    let parts = Vec::from_iter(path.trim_end_matches('/').rsplit('/'));
    let shared = |other: &File| other.name.rsplit('/').zip(&parts).take_while(|(theirs, own)| theirs == *own).count();
    let differing = Vec::from_iter(files.iter().filter(|other| other.name != path).map(shared));
    let needed = parts.iter().enumerate().take(differing.iter().max().map_or(1, |last| last + 1));
    let shown = needed.map(|(index, part)| if index == 0 || differing.contains(&index) { *part } else { "…" });
    let mut shown = Vec::from_iter(shown.rev());
    shown.dedup_by(|one, other| *one == "…" && *other == "…");
    shown.join("/")
}

pub fn short_place(place: &Place, files: &[File]) -> String {
    Place { file: place.file.as_ref().map(|path| short_name(path, files)), line: place.line }.to_string()
}
