//! Lowers a figure to the height that its content takes while it plays.

use picture::Picture;
use views::crop;

use super::height;
use crate::player::Player;
use crate::position::Position;

const MARGIN: f32 = 14.0;
/// A smaller gain is not worth drawing every key moment.
const GAIN_MIN: f32 = 16.0;
/// Rows stay equally high, and so easier to compare, unless that wastes this much.
const WASTE_MIN: f32 = 48.0;

/// Pictures of equal height, one below the other.
#[derive(Clone, Copy)]
pub struct Rows {
    /// Where the first starts.
    pub top: f32,
    pub count: usize,
    /// Of all rows together.
    pub height: f32,
    /// Whether each may be cropped to a height of its own.
    pub may_differ: bool,
}

impl Rows {
    /// Raises the height that each row has `used` to what it needs in a picture.
    fn measure(self, picture: &Picture, used: &mut [f32]) {
        let pitch = self.height / self.count as f32;
        for area in crop::content(picture) {
            let row = ((area.center().y - self.top) / pitch).floor().max(0.0);
            let own = &mut used[(row as usize).min(self.count - 1)];
            *own = (area.bottom() - self.top - row * pitch + MARGIN).ceil().max(*own);
        }
    }

    /// The height that they need, if each is as high as the fullest.
    fn even(self, used: &[f32]) -> f32 {
        used.iter().copied().fold(MARGIN, f32::max) * self.count as f32
    }

    /// The sum and the height of each with a further margin, if that saves enough.
    fn uneven(self, used: &[f32], margin: f32) -> Option<(f32, Vec<f32>)> {
        let heights = Vec::from_iter(used.iter().map(|own| (own + margin).min(self.height / self.count as f32)));
        let sum: f32 = heights.iter().sum();
        (self.may_differ && sum + WASTE_MIN <= self.even(&heights)).then_some((sum, heights))
    }
}

/// The height of the rows without the space that is empty at `result`, at both ends and at each key moment.
/// With it comes the height of each, if they differ.
pub async fn used_height(
    player: &Player,
    result: Position,
    rows: Rows,
    draw: &dyn Fn(Position, f32, &[f32]) -> Picture,
) -> (f32, Vec<f32>) {
    let whole = draw(result, rows.height, &[]);
    let is_gain = |used: f32| used + GAIN_MIN <= rows.height;
    let mut used = vec![0.0; rows.count];
    rows.measure(&whole, &mut used);
    let start = player.subject().options.from;
    let moments = player.prepared().key_moments();
    let times = [start].into_iter().chain(moments.iter().map(|moment| moment.time)).chain([player.runs.horizon()]);
    for time in times.filter(|time| *time >= start) {
        if !is_gain(rows.even(&used)) && rows.uneven(&used, 0.0).is_none() {
            break;
        }
        slices::pause().await;
        rows.measure(&draw(Position::after(time), rows.height, &[]), &mut used);
    }
    // A view may keep a wider margin, and change its layout without that.
    let margins = [0.0, GAIN_MIN].into_iter();
    let uneven = margins.clone().filter_map(|margin| rows.uneven(&used, margin));
    let even = margins.map(|margin| (rows.even(&used) + margin * rows.count as f32, Vec::new()));
    let fits = |(sum, each): &(f32, Vec<f32>)| is_gain(*sum) && height::says_as_much(&draw(result, *sum, each), &whole);
    uneven.chain(even).find(fits).unwrap_or((rows.height, Vec::new()))
}
