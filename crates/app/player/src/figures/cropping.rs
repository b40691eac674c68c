//! Lowers a figure to the height that its content takes while it plays.

use engine::Time;
use picture::Picture;
use views::crop;

use super::height;
use crate::player::Player;
use crate::position::Position;

const MARGIN: f32 = 14.0;
/// A smaller gain is not worth drawing every key moment.
const GAIN_MIN: f32 = 16.0;

/// Pictures of equal height, one below the other.
#[derive(Clone, Copy)]
pub struct Rows {
    /// Where the first starts.
    pub top: f32,
    pub count: usize,
    /// Of all rows together.
    pub height: f32,
}

impl Rows {
    /// The height that they need, if each is as high as the fullest.
    fn used_by(self, picture: &Picture) -> f32 {
        let pitch = self.height / self.count as f32;
        let depths = crop::content(picture).map(|area| {
            let row = ((area.center().y - self.top) / pitch).floor().max(0.0);
            area.bottom() - self.top - row * pitch
        });
        (depths.fold(0.0, f32::max) + MARGIN).ceil() * self.count as f32
    }
}

/// The height of the rows without the space that is empty at `result`, at both ends and at each key moment.
pub async fn used_height(
    player: &Player,
    result: Position,
    rows: Rows,
    draw: &dyn Fn(Position, f32) -> Picture,
) -> f32 {
    let whole = draw(result, rows.height);
    let is_gain = |used: f32| used + GAIN_MIN <= rows.height;
    let mut used = rows.used_by(&whole);
    let start = Time(player.subject().option(views::FROM).and_then(|from| from.parse().ok()).unwrap_or(0));
    let moments = player.prepared().key_moments();
    let times = [start].into_iter().chain(moments.iter().map(|moment| moment.time)).chain([player.runs.horizon()]);
    for time in times.filter(|time| *time >= start) {
        if !is_gain(used) {
            break;
        }
        slices::pause().await;
        used = rows.used_by(&draw(Position::after(time), rows.height)).max(used);
    }
    // A view may keep a wider margin, and change its layout without that.
    let roomier = used + GAIN_MIN * rows.count as f32;
    let fits = |height: &f32| is_gain(*height) && height::says_as_much(&draw(result, *height), &whole);
    [used, roomier].into_iter().find(fits).unwrap_or(rows.height)
}
