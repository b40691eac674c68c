//! The partitioner as a dial on a producer's wire, whose needle points at the partition that it has picked.

use picture::marks::KeyStyle;
use picture::{Color, Icon, Part, Point, Shade, Tone};

/// Draws the dial. While it has decided, it has the color of the key, and its needle points toward `target`.
pub fn parts(center: Point, radius: f32, decision: Option<(KeyStyle, Point)>) -> [Part; 3] {
    let (edge, ink): (Color, Color) = match decision {
        Some((style, _)) => (style.tone.shade(Shade::Edge), style.tone.shade(Shade::OnPale)),
        None => (Tone::Ink.into(), Tone::Ink.into()),
    };

    // The needle is a diamond whose inner half the dial covers. At rest, it is drawn in.
    let tip = match decision {
        Some((_, target)) => center.toward(target, radius / center.distance(target).max(1.0)),
        None => center,
    };
    let needle = Part::diamond(tip, radius * 0.42).fill(edge);
    let face = Part::circle(center, radius).fill(Tone::Panel).stroke(edge, 2.5);
    [needle, face, Part::icon(Icon::Hash, center, radius * 1.05, ink)]
}
