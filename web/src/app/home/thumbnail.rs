//! Draws a lesson's thumbnail from three rows of seven signs.
//!
//! `a` to `f` are colored tiles, `-` a gray tile, `x` a red one and `o` an outline. `0` to `3` and `!` are gray, colored
//! and red bars, which join their neighbors. `C` and `A` are commit and abort markers, `^` is a position, `|` a
//! boundary, and anything else is empty.

use std::collections::BTreeMap;

use yew::{Html, html};

const CELL: usize = 22;
const ROW: usize = 17;

/// A decorative SVG with one path for each paint.
pub fn thumbnail(rows: &[String]) -> Html {
    let mut paths: BTreeMap<&str, String> = BTreeMap::new();
    let mut lanes = String::new();
    for (row, signs) in rows.iter().enumerate() {
        let y = row * ROW;
        lanes += &format!("M5 {y}h147q5 0 5 5v5q0 5-5 5h-147q-5 0-5-5v-5q0-5 5-5z");
        for (column, sign) in signs.chars().enumerate() {
            if let Some((paint, shape)) = mark(sign) {
                *paths.entry(paint).or_default() += &format!("M{} {}{shape}", 3 + column * CELL, y + 2);
            }
        }
    }
    html! {
        <svg class="thumbnail" viewBox="0 0 157 49" aria-hidden="true">
            <path class="paint-lane" d={lanes} />
            for (class, d) in paths { <path {class} {d} /> }
        </svg>
    }
}

/// The class and the path of a sign, from the top left corner of its cell.
fn mark(sign: char) -> Option<(&'static str, &'static str)> {
    let paint = match sign {
        'a' | '1' => "paint-a",
        'b' | '2' => "paint-b",
        'c' | '3' => "paint-c",
        'd' => "paint-d",
        'e' => "paint-e",
        'f' => "paint-f",
        '-' | '0' => "paint-gray",
        'x' | '!' | 'A' => "paint-bad",
        'C' => "paint-good",
        'o' => "paint-outline",
        '^' | '|' => "paint-ink",
        _ => return None,
    };
    let shape = match sign {
        '0'..='3' | '!' => "m-1.5 1h22v9h-22z",
        'C' | 'A' => "m9.5-1.5l7 7-7 7-7-7z",
        '^' => "m9.5 1l6 9h-12z",
        '|' => "m8.5-3h2v17h-2z",
        _ => "m3.5 0h12q3.5 0 3.5 3.5v4q0 3.5-3.5 3.5h-12q-3.5 0-3.5-3.5v-4q0-3.5 3.5-3.5z",
    };
    Some((paint, shape))
}
