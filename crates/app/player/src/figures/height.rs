//! How high a figure has to be. A view fills any size, and leaves out words when it is cramped.

use std::cmp::Reverse;

use super::left_out::omissions;
use picture::{Picture, Shape, Text, check};

/// The heights that are tried for one row of pictures.
pub const HEIGHTS: [f32; 6] = [280.0, 310.0, 340.0, 400.0, 460.0, 520.0];
/// The heights that a figure grows to, if that shows all things of a kind that it would otherwise only count.
pub const TALL_HEIGHTS: [f32; 11] =
    [600.0, 680.0, 760.0, 860.0, 960.0, 1_080.0, 1_200.0, 1_360.0, 1_540.0, 1_760.0, 2_000.0];
/// What is wrong with a picture, the worst first. Less is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Shortfall {
    flaws: usize,
    omitted_kinds: usize,
    texts: Reverse<usize>,
}

/// The lowest of the `usual` heights at which the picture is as legible, and says as much, as at any other. If it omits
/// things there, the lowest of the `tall` heights that omits as few kinds as the tallest.
pub async fn lowest(usual: &[f32], tall: &[f32], draw: &dyn Fn(f32) -> Picture) -> f32 {
    let judge = async |height: f32| {
        slices::pause().await;
        let picture = draw(height);
        let (flaws, omitted_kinds) = (check::flaws(&picture, &[]).len(), omissions(&picture).len());
        Shortfall { flaws, omitted_kinds, texts: Reverse(texts(&picture).count()) }
    };
    let mut judged = Vec::new();
    for &height in usual {
        judged.push((height, judge(height).await));
    }
    let Some((height, best)) = judged.into_iter().min_by_key(|(_, shortfall)| *shortfall) else { return HEIGHTS[0] };
    let fewest = tall.last().filter(|_| best.omitted_kinds > 0).map(|tallest| omissions(&draw(*tallest)).len());
    let Some(fewest) = fewest.filter(|fewest| *fewest < best.omitted_kinds) else { return height };
    for &grown in tall {
        let shortfall = judge(grown).await;
        if shortfall.omitted_kinds <= fewest && shortfall.flaws <= best.flaws {
            return grown;
        }
    }
    height
}

fn texts(picture: &Picture) -> impl Iterator<Item = &Text> {
    let parts = picture.items.iter().filter(|item| item.opacity > 0.0).flat_map(|item| &item.parts);
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text) } else { None })
}
