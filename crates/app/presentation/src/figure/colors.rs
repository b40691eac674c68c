//! The colors of pictures as CSS classes, so that they follow the theme without being painted again.

use std::fmt::Write;

use picture::{Color, Shade, Theme, Tone};

const NAMED_TONES: [Tone; 11] = [
    Tone::Ink,
    Tone::Dim,
    Tone::Faint,
    Tone::Line,
    Tone::Wire,
    Tone::Panel,
    Tone::Lane,
    Tone::Accent,
    Tone::Good,
    Tone::Warn,
    Tone::Bad,
];
const SERIES_COUNT: u8 = 12;
const SHADES: [Shade; 8] =
    [Shade::Trace, Shade::Wash, Shade::Tint, Shade::Soft, Shade::Strong, Shade::Vivid, Shade::Solid, Shade::Text];

/// The class that sets `--tone` to the readable shade of a tone. It works wherever there is a figure.
pub fn tone_class(tone: Tone) -> String {
    format!("tone-{}", tone.name())
}

fn tones() -> impl Iterator<Item = Tone> {
    NAMED_TONES.into_iter().chain((0..SERIES_COUNT).map(Tone::Series))
}

fn shades(tone: Tone) -> impl Iterator<Item = Color> {
    // Besides keys, a tile can show no key, a followed record without a key, or the coordinator's decision to commit.
    let has_tiles = matches!(tone, Tone::Series(_) | Tone::Dim | Tone::Accent | Tone::Good);
    let of_tiles: &[Shade] = if has_tiles { &Shade::OF_TILES } else { &[] };
    SHADES.iter().chain(of_tiles).map(move |shade| tone.shade(*shade))
}

/// Only a widget's host can change the tokens. Elsewhere, plain values spare the browser mixing them in every frame.
pub fn plain_rules() -> String {
    let mut css = "@media (forced-colors: none){".to_owned();
    for color in tones().flat_map(shades) {
        let (light, dark) = (color.hex(Theme::Light), color.hex(Theme::Dark));
        for property in ["fill", "stroke"] {
            let _ = writeln!(css, ".{}{{{property}:light-dark({light},{dark})}}", color.class(property));
        }
    }
    css + "}"
}

/// A rule for every class, in terms of the theme's tokens.
pub fn rules() -> String {
    let mut css = String::new();
    for tone in tones() {
        let _ = writeln!(css, ".{}{{--tone:{}}}", tone_class(tone), tone.shade(Shade::Text).css());
        for color in shades(tone) {
            for property in ["fill", "stroke"] {
                let _ = writeln!(css, ".{}{{{property}:{}}}", color.class(property), color.css());
            }
        }
    }
    css
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_series_beyond_the_palette_has_a_rule() {
        let color = Tone::Series(200).shade(Shade::Tint);
        assert!(rules().contains(&format!(".{}{{fill:{}}}", color.class("fill"), color.css())));
    }
}
