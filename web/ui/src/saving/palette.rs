//! The colors of one GIF frame. Flat colors stay exact, so that a repainted area matches what lies around it.

use std::collections::{BTreeMap, BinaryHeap};

pub type Rgb = [u8; 3];

pub const TRANSPARENT: u8 = 0;
/// This many of the most frequent colors are kept as they are.
const EXACT: usize = 40;
/// A rarer color, as on the edge of a letter, is replaced by one within this squared distance.
const CLOSE: u32 = 200;

/// The palette, and each pixel's index in it. `None` is transparent.
pub fn index(pixels: &[Option<Rgb>]) -> (Vec<u8>, Vec<u8>) {
    let runs = || pixels.chunk_by(|one, other| one == other).map(|run| (run[0].map(number), run.len()));
    let mut counts = BTreeMap::new();
    for (color, length) in runs().filter_map(|(color, length)| Some((color?, length))) {
        *counts.entry(color).or_insert(0) += length;
    }
    let mut frequent: BinaryHeap<(usize, u32)> = counts.into_iter().map(|(color, count)| (count, color)).collect();
    let (mut palette, mut places) = (vec![Rgb::default()], BTreeMap::new());
    while let Some((_, color)) = frequent.pop() {
        let [_, rgb @ ..] = color.to_be_bytes();
        let nearest = palette.iter().enumerate().skip(1).map(|(place, other)| (distance(rgb, *other), place)).min();
        let reused = nearest.filter(|(gap, _)| palette.len() == 256 || (palette.len() > EXACT && *gap <= CLOSE));
        places.insert(color, reused.map_or(palette.len(), |(_, place)| place));
        palette.extend(reused.is_none().then_some(rgb));
    }
    let mut indexes = Vec::with_capacity(pixels.len());
    for (color, length) in runs() {
        indexes.resize(indexes.len() + length, color.map_or(TRANSPARENT, |color| places[&color] as u8));
    }
    (palette.into_flattened(), indexes)
}

fn number([red, green, blue]: Rgb) -> u32 {
    u32::from_be_bytes([0, red, green, blue])
}

fn distance(one: Rgb, other: Rgb) -> u32 {
    let square = |channel: usize| u32::from(one[channel].abs_diff(other[channel])).pow(2);
    square(0) + square(1) + square(2)
}
