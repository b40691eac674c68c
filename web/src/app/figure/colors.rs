//! The colors of pictures as CSS classes, so that they follow the theme without being painted again.

use std::fmt::Write;

use picture::{Color, Shade, Tone};

use super::sheet;

const NAMED_TONES: [Tone; 10] = [
    Tone::Ink,
    Tone::Dim,
    Tone::Faint,
    Tone::Line,
    Tone::Wire,
    Tone::Panel,
    Tone::Accent,
    Tone::Good,
    Tone::Warn,
    Tone::Bad,
];
const SERIES_COUNT: u8 = 12;
const SHADES: [Shade; 8] =
    [Shade::Trace, Shade::Wash, Shade::Tint, Shade::Soft, Shade::Strong, Shade::Vivid, Shade::Solid, Shade::Text];

/// Makes the classes available in the document or shadow root of `node`.
pub fn adopt(node: &web_sys::Node) {
    sheet::adopt(node, "colors", rules);
}

/// The class that sets `--tone` to the readable shade of a tone. It works wherever there is a figure.
pub fn tone_class(tone: Tone) -> String {
    format!("tone-{}", tone_name(tone))
}

/// The class that sets `fill` or `stroke` to a color.
pub fn paint_class(property: &str, Color(tone, shade): Color) -> String {
    format!("{property}-{}-{}", tone_name(tone), shade as u8)
}

fn tone_name(tone: Tone) -> String {
    match tone {
        Tone::Series(number) => format!("k{}", number % SERIES_COUNT),
        named => format!("{named:?}").to_ascii_lowercase(),
    }
}

fn rules() -> String {
    let mut css = String::new();
    for tone in NAMED_TONES.into_iter().chain((0..SERIES_COUNT).map(Tone::Series)) {
        let _ = writeln!(css, ".{}{{--tone:{}}}", tone_class(tone), tone.shade(Shade::Text).css());
        for color in SHADES.map(|shade| tone.shade(shade)) {
            for property in ["fill", "stroke"] {
                let _ = writeln!(css, ".{}{{{property}:{}}}", paint_class(property, color), color.css());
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
        assert!(rules().contains(&format!(".{}{{fill:{}}}", paint_class("fill", color), color.css())));
    }
}
