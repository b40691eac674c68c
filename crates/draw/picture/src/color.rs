//! Colors as a tone and a shade. A page gets them as CSS over its tokens, an exported file as plain values.

/// Light or dark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Dark on white.
    #[default]
    Light,
    /// Light on near black.
    Dark,
}

/// What a color means. Each is a token of `tokens.css`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tone {
    /// Ordinary text and strong neutral marks.
    Ink,
    /// Secondary text.
    Dim,
    /// Inactive marks; still readable as text.
    Faint,
    /// Hairlines and the edges of cards.
    Line,
    /// Wires.
    Wire,
    /// The background of the picture, and text on a solid fill.
    Panel,
    /// The warm gray that lanes are washed with.
    Lane,
    /// What this moment is about, and the selection.
    Accent,
    /// Committed, stable.
    Good,
    /// Worth a look.
    Warn,
    /// Aborted, rejected, unowned.
    Bad,
    /// The color of a key or a member, modulo 12.
    Series(u8),
}

/// How strong a tone is, from a trace of it on the panel to the tone itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shade {
    /// 4%: a lane.
    Trace,
    /// 9%: a card.
    Wash,
    /// 19%: a chip.
    Tint,
    /// 40%: a bar, or the edge of a card.
    Soft,
    /// 52%: a tile with ink on it.
    Strong,
    /// The bright edge of a chip.
    Vivid,
    /// The token itself.
    Solid,
    /// Readable on the panel and on washes and tints.
    Text,
    /// The top of a record's tile.
    Face,
    /// The raised edge of a tile, and its outline.
    Edge,
    /// Text on a face.
    OnFace,
    /// A key's glyph on a face.
    Glyph,
    /// A tile that steps back, and the stripes of an open one.
    Pale,
    /// Text on a pale tile.
    OnPale,
}

impl Shade {
    /// The shades of a record's tile, which a page has only for the tones that tiles are drawn in.
    pub const OF_TILES: [Shade; 6] =
        [Shade::Face, Shade::Edge, Shade::OnFace, Shade::Glyph, Shade::Pale, Shade::OnPale];
}

/// A tone in a shade.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Color(pub Tone, pub Shade);

impl From<Tone> for Color {
    fn from(tone: Tone) -> Color {
        Color(tone, Shade::Solid)
    }
}

/// Token, light value and dark value, in the order of [`Tone`].
const TOKENS: [(&str, u32, u32); 23] = [
    ("ink", 0x17191c, 0xe9ebec),
    ("ink-2", 0x4f565e, 0xa9b1b9),
    ("ink-3", 0x646b74, 0x8b949d),
    ("line", 0xdddfd9, 0x2a3035),
    ("line-2", 0xc5c9c2, 0x3b434a),
    ("panel", 0xffffff, 0x171b1e),
    ("accent", 0x0a5fb4, 0x6cb2ff),
    ("good", 0x17693f, 0x5ccf95),
    ("warn", 0x8f5100, 0xf0b35a),
    ("bad", 0xb3261e, 0xff8a80),
    ("k0", 0x2f6fd0, 0x7fb0ff),
    ("k1", 0xc25e00, 0xffb066),
    ("k2", 0x1c8a5a, 0x63d6a0),
    ("k3", 0xa23fb8, 0xe29bf2),
    ("k4", 0xb3263a, 0xff94a3),
    ("k5", 0x5a6b00, 0xc6d75e),
    ("k6", 0x007c91, 0x5fd3e6),
    ("k7", 0x7a4f2a, 0xd9ab7f),
    ("k8", 0x6b4fd8, 0xb9a7ff),
    ("k9", 0x00735f, 0x5fd6bf),
    ("k10", 0xb0126b, 0xff9acb),
    ("k11", 0x56616e, 0xb4bfcb),
    ("lane", 0x6b561a, 0xc4dcf0),
];
const FIRST_HUE: usize = 6;
const FIRST_SERIES: usize = 10;
const LANE: usize = 22;
/// Lightness of a vivid color in OKLCH, and the factor on its chroma.
const VIVID: (f32, f32) = (0.68, 1.25);
/// Percent of the tone in colored text; the rest is ink.
const TEXT_PERCENT: u8 = 76;

impl Tone {
    /// The tone in a shade.
    pub const fn shade(self, shade: Shade) -> Color {
        Color(self, shade)
    }

    /// Its name in CSS classes, such as `good` or `k3`.
    pub fn name(self) -> String {
        match self {
            Tone::Series(_) => TOKENS[self.index()].0.to_owned(),
            named => format!("{named:?}").to_ascii_lowercase(),
        }
    }

    fn index(self) -> usize {
        match self {
            Tone::Ink => 0,
            Tone::Dim => 1,
            Tone::Faint => 2,
            Tone::Line => 3,
            Tone::Wire => 4,
            Tone::Panel => 5,
            Tone::Accent => 6,
            Tone::Good => 7,
            Tone::Warn => 8,
            Tone::Bad => 9,
            Tone::Series(number) => FIRST_SERIES + usize::from(number % 12),
            Tone::Lane => LANE,
        }
    }

    fn rgb(self, theme: Theme) -> [f32; 3] {
        let (_, light, dark) = TOKENS[self.index()];
        let [_, red, green, blue] = if theme == Theme::Light { light } else { dark }.to_be_bytes();
        [red, green, blue].map(|byte| f32::from(byte) / 255.0)
    }
}

impl Color {
    /// The CSS class that sets `fill` or `stroke` to it on a page.
    pub fn class(self, property: &str) -> String {
        format!("{property}-{}-{}", self.0.name(), self.1 as u8)
    }

    /// The background of a lane.
    pub const LANE: Color = Color(Tone::Lane, Shade::Wash);

    /// Whether it starts from the vivid tone, and how many percent of it are mixed with which other tone.
    fn recipe(self) -> (bool, u8, Tone) {
        let has_hue = (FIRST_HUE..LANE).contains(&self.0.index());
        match self.1 {
            Shade::Trace => (has_hue, 4, Tone::Panel),
            Shade::Wash => (has_hue, 9, Tone::Panel),
            Shade::Tint => (has_hue, 19, Tone::Panel),
            Shade::Soft => (has_hue, 40, Tone::Panel),
            Shade::Strong => (has_hue, 52, Tone::Panel),
            Shade::Vivid => (has_hue, 100, Tone::Panel),
            Shade::Text if has_hue => (false, TEXT_PERCENT, Tone::Ink),
            _ => (false, 100, Tone::Panel),
        }
    }

    /// The lightness and the chroma in OKLCH of a tile's shade. All tiles have the same, so that no key stands out.
    fn of_tile(self, theme: Theme) -> Option<(f32, f32)> {
        // Yellow looks muddy at the lightness of the other hues, and brown and gray need less chroma.
        let (lift, colorfulness) = match self.0 {
            Tone::Series(hue) if hue % 12 == 5 => (0.05, 1.0),
            Tone::Series(hue) if hue % 12 == 7 => (0.0, 0.5),
            Tone::Series(hue) if hue % 12 == 11 => (0.0, 0.3),
            Tone::Series(_) => (0.0, 1.0),
            _ => (0.0, 0.0),
        };
        let [light, dark] = match self.1 {
            Shade::Face => [(0.84 + lift, 0.105 + lift / 2.0), (0.79 + lift, 0.115)],
            Shade::Edge => [(0.69 + lift, 0.145), (0.6 + lift, 0.125)],
            Shade::OnFace => [(0.29, 0.085); 2],
            Shade::Glyph => [(0.44, 0.15); 2],
            Shade::Pale => [(0.91, 0.052), (0.37, 0.055)],
            Shade::OnPale => [(0.44, 0.12), (0.86, 0.08)],
            _ => return None,
        };
        let (lightness, chroma) = if theme == Theme::Light { light } else { dark };
        Some((lightness, chroma * colorfulness))
    }

    /// As CSS that follows the page's theme and a host's `--logarium-*` properties.
    pub fn css(self) -> String {
        let (is_vivid, percent, other) = self.recipe();
        let mut color = format!("var(--{})", TOKENS[self.0.index()].0);
        if let Some((light, dark)) = self.of_tile(Theme::Light).zip(self.of_tile(Theme::Dark)) {
            let [light, dark] = [light, dark].map(|(lightness, chroma)| {
                format!(
                    "oklch(from {color} {}% {}% h)",
                    (lightness * 100.0).round() as u8,
                    (chroma * 250.0).round() as u8
                )
            });
            return format!("light-dark({light}, {dark})");
        }
        if is_vivid {
            color = format!("oklch(from {color} {} calc(c * {}) h)", VIVID.0, VIVID.1);
        }
        match percent {
            100 => color,
            _ => format!("color-mix(in srgb, {color} {percent}%, var(--{}))", TOKENS[other.index()].0),
        }
    }

    /// As `#rrggbb`.
    pub fn hex(self, theme: Theme) -> String {
        let [red, green, blue] = self.rgb(theme).map(|value| (value * 255.0).round() as u8);
        format!("#{red:02x}{green:02x}{blue:02x}")
    }

    /// The WCAG contrast ratio against another color.
    pub fn contrast(self, other: Color, theme: Theme) -> f32 {
        let [one, two] = [self, other].map(|color| dot([0.2126, 0.7152, 0.0722], color.rgb(theme).map(linear)) + 0.05);
        one.max(two) / one.min(two)
    }

    fn rgb(self, theme: Theme) -> [f32; 3] {
        let token = self.0.rgb(theme);
        if let Some((lightness, chroma)) = self.of_tile(theme) {
            return with_same_hue(token, lightness, &|_| chroma).map(|value| value.min(1.0));
        }
        let (is_vivid, percent, other) = self.recipe();
        let own = if is_vivid { with_same_hue(token, VIVID.0, &|chroma| chroma * VIVID.1) } else { token };
        let other = other.rgb(theme);
        let share = f32::from(percent) / 100.0;
        [0, 1, 2].map(|channel| (own[channel] * share + other[channel] * (1.0 - share)).clamp(0.0, 1.0))
    }
}

fn dot(row: [f32; 3], vector: [f32; 3]) -> f32 {
    row[0] * vector[0] + row[1] * vector[1] + row[2] * vector[2]
}

fn linear(value: f32) -> f32 {
    if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) }
}

/// The same hue at another lightness, by way of Oklab. `chroma` makes the new chroma from the present one.
fn with_same_hue(rgb: [f32; 3], lightness: f32, chroma: &dyn Fn(f32) -> f32) -> [f32; 3] {
    let times = |matrix: [[f32; 3]; 3], vector: [f32; 3]| matrix.map(|row| dot(row, vector));
    let to_cones = [[0.41222, 0.53633, 0.05145], [0.2119, 0.6807, 0.1074], [0.0883, 0.28172, 0.62998]];
    let cones = times(to_cones, rgb.map(linear)).map(f32::cbrt);
    let a = dot([1.978, -2.42859, 0.45059], cones);
    let b = dot([0.0259, 0.78277, -0.80868], cones);
    let from_lab = [[1.0, 0.39634, 0.2158], [1.0, -0.10556, -0.06385], [1.0, -0.08948, -1.29149]];
    let present = (a * a + b * b).sqrt().max(f32::EPSILON);
    let factor = chroma(present) / present;
    let cones = times(from_lab, [lightness, a * factor, b * factor]).map(|cone| cone.powi(3));
    let to_rgb = [[4.07674, -3.30771, 0.23097], [-1.26844, 2.60976, -0.34132], [-0.0042, -0.70342, 1.70761]];
    let gamma = |value: f32| if value <= 0.003_130_8 { value * 12.92 } else { 1.055 * value.powf(1.0 / 2.4) - 0.055 };
    times(to_rgb, cones).map(|value| gamma(value.max(0.0)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_are_those_of_the_stylesheet() {
        let css = include_str!("../../../../web/styles/tokens.css");
        for (name, light, dark) in TOKENS {
            assert!(css.contains(&format!("--{name}: light-dark(#{light:06x}, #{dark:06x});")), "{name}");
        }
    }

    #[test]
    fn text_is_readable_on_every_tile() {
        let tones = (0..12).map(Tone::Series).chain([Tone::Dim]);
        for (tone, theme) in tones.flat_map(|tone| [(tone, Theme::Light), (tone, Theme::Dark)]) {
            let contrast = |ink: Shade, fill: Color| tone.shade(ink).contrast(fill, theme);
            assert!(contrast(Shade::OnFace, tone.shade(Shade::Face)) >= 4.5, "{tone:?} {theme:?}");
            assert!(contrast(Shade::Glyph, tone.shade(Shade::Face)) >= 3.0, "{tone:?} {theme:?}");
            assert!(contrast(Shade::OnPale, tone.shade(Shade::Pale)) >= 4.5, "{tone:?} {theme:?}");
            assert!(contrast(Shade::OnPale, Tone::Panel.into()) >= 4.5, "{tone:?} {theme:?}");
        }
    }

    #[test]
    fn colored_text_is_readable_on_its_own_tint() {
        let tones = (0..12).map(Tone::Series).chain([Tone::Accent, Tone::Good, Tone::Warn, Tone::Bad]);
        for (tone, theme) in tones.flat_map(|tone| [(tone, Theme::Light), (tone, Theme::Dark)]) {
            let text = tone.shade(Shade::Text);
            assert!(text.contrast(tone.shade(Shade::Tint), theme) >= 4.5, "{tone:?} {theme:?}");
            assert!(text.contrast(Tone::Panel.into(), theme) >= 4.5, "{tone:?} {theme:?}");
            assert!(Color::from(Tone::Ink).contrast(tone.shade(Shade::Strong), theme) >= 4.5, "{tone:?} {theme:?}");
        }
    }
}
