//! Draws figures that only map keys to partitions. This module must not use the simulation engine, because these
//! widgets do not load the engine. A key map is a picture that shows the partition of each key.

use figure::{Figure, Note, Words};
use keymap::{Baseline, Controls, KeyMap};
use messages::Language;
use picture::{Picture, Size};

use super::lettering::{BasePicture, Headline, KEY_MAP_LINE, Lettering};
use super::notes::target;
use super::report::FigureError;
use super::sketches::COLUMN;

/// Up to this many combinations of a figure's switches are all measured. Beyond that, each switch is varied by itself.
pub(super) const COMBINATIONS_MAX: usize = 12;

/// Builds the key map for the selected option values. If the figure has no `vs` comparison, the map marks the keys that
/// were in another partition in `before`.
///
/// # Errors
///
/// Fails if the switch values are incompatible.
pub fn key_map(figure: &Figure, choices: &[usize], before: Option<&KeyMap>) -> Result<KeyMap, FigureError> {
    let mut map = figure.key_map(choices)?;
    map.controls = Controls { client: false, partitions: false, keys: false };
    map.may_wrap = true;
    map.follows_switch = before.is_some();
    if let Some(before) = before.filter(|before| map.baseline.is_none() && before.mapping != map.mapping) {
        map.baseline = Some(Baseline::Earlier(before.mapping));
    }
    Ok(map)
}

/// Returns the height that a key map needs at the given width.
pub fn key_map_height(map: &KeyMap, words: &Words, width: f32) -> f32 {
    let lettering = Lettering::new(words.clone());
    let bare = Words { notes: Vec::new(), ..words.clone() };
    let height = map.measure(width) + lettering.shift(width, headline(map, words));
    lettering.with_room_for_notes(height, &|height| key_map_picture(map, &bare, Size::new(width, height)))
}

/// Returns the height that the figure's key map needs with any choices, after any one switch.
pub async fn tallest_key_map(figure: &Figure, width: f32, language: Language) -> f32 {
    let words = figure.words(None);
    let all = figure.combinations(COMBINATIONS_MAX).unwrap_or_else(|| figure.samples());
    let mut tallest = 0.0_f32;
    for earlier_choices in &all {
        let Ok(earlier) = key_map(figure, earlier_choices, None) else { continue };
        for choices in all.iter().filter(|choices| differences(choices, earlier_choices) <= 1) {
            slices::pause().await;
            let _language = language.enter();
            let height =
                key_map(figure, choices, Some(&earlier)).map_or(0.0, |map| key_map_height(&map, &words, width));
            tallest = tallest.max(height);
        }
    }
    tallest
}

/// Counts the switches that have different values. A missing index means 0.
pub(super) fn differences(one: &[usize], other: &[usize]) -> usize {
    let indexes = 0..one.len().max(other.len());
    indexes.filter(|index| one.get(*index).unwrap_or(&0) != other.get(*index).unwrap_or(&0)).count()
}

/// Draws a key map in the current language, with the author's heading and notes.
pub fn key_map_picture(map: &KeyMap, words: &Words, size: Size) -> Picture {
    let in_english = |size| Language::ENGLISH.within(|| map.draw(size));
    let ground = BasePicture {
        headline: headline(map, words),
        height_min: views::SIZE_MIN.height,
        measure: &|| map.measure(size.width),
        draw: &|size| target::with_names(map.draw(size), &words.notes, &|| in_english(size)),
    };
    Lettering::new(words.clone()).draw(size, ground)
}

/// Returns the notes whose target a key map does not draw, at the width of an article's column.
pub fn notes_left_out_of_key_map(map: &KeyMap, words: &Words) -> Vec<Note> {
    if words.notes.is_empty() {
        return Vec::new();
    }
    let size = Size::new(COLUMN, key_map_height(map, words, COLUMN));
    target::left_out(&key_map_picture(map, words, size), &words.notes)
}

fn headline(map: &KeyMap, words: &Words) -> Headline {
    if words.shows_headline(map.follows_switch) { Headline::Kept } else { Headline::Removed(KEY_MAP_LINE) }
}
