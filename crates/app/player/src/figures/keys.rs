//! A figure that is only a key map. Nothing here may reach the engine, which its widget does not download.

use figure::{Figure, Words};
use keymap::{Baseline, Controls, KeyMap};
use picture::{Picture, Size};

use super::lettering::{Ground, KEY_MAP_LINE, Lettering};
use super::report::FigureError;

/// The key map for these choices. Without a `vs`, it shows which keys have moved since the map `before`.
///
/// # Errors
/// If the choices do not fit together.
pub fn key_map(figure: &Figure, choices: &[usize], before: Option<&KeyMap>) -> Result<KeyMap, FigureError> {
    let mut map = figure.key_map(choices)?;
    map.controls = Controls { client: false, partitions: false, keys: false };
    map.may_wrap = true;
    if let Some(before) = before.filter(|before| map.baseline.is_none() && before.mapping != map.mapping) {
        map.baseline = Some(Baseline::Earlier(before.mapping));
    }
    Ok(map)
}

/// The height that a key map needs at a width.
pub fn key_map_height(map: &KeyMap, words: &Words, width: f32) -> f32 {
    let (lettering, bare) = (Lettering::new(words.clone()), Words { notes: Vec::new(), ..words.clone() });
    let height = map.measure(width) + lettering.shift(width, KEY_MAP_LINE);
    lettering.with_room_for_notes(height, &|height| key_map_picture(map, &bare, Size::new(width, height)))
}

/// A key map with the author's words.
pub fn key_map_picture(map: &KeyMap, words: &Words, size: Size) -> Picture {
    let ground = Ground {
        line: KEY_MAP_LINE,
        height_min: views::SIZE_MIN.height,
        measure: &|| map.measure(size.width),
        draw: &|size| map.draw(size),
    };
    Lettering::new(words.clone()).draw(size, ground)
}
