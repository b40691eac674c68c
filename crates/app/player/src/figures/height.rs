//! How high a figure has to be. A view fills any size, and leaves out words when it is cramped.

use picture::{Picture, Shape, check};

/// The heights that are tried for one row of pictures.
pub const HEIGHTS: [f32; 6] = [280.0, 310.0, 340.0, 400.0, 460.0, 520.0];
/// The index of the height at which widgets show lessons.
pub const ROOMY: usize = 3;

/// The lowest of the heights at which the picture is as legible, and says as much, as at any other.
pub fn lowest(heights: &[f32], draw: &mut dyn FnMut(f32) -> Picture) -> f32 {
    let mut best = (HEIGHTS[0], (isize::MIN, 0));
    for &height in heights {
        let picture = draw(height);
        let merit = (-check::flaws(&picture, &[]).len().cast_signed(), texts(&picture));
        if merit > best.1 {
            best = (height, merit);
        }
    }
    best.0
}

fn texts(picture: &Picture) -> usize {
    let parts = picture.items.iter().filter(|item| item.opacity > 0.0).flat_map(|item| &item.parts);
    parts.filter(|part| matches!(part.shape, Shape::Text(_))).count()
}
