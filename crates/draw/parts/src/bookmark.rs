//! A consumer's place in a lane: a flag with the consumer's face, just before the record that it reads next.

use picture::{Area, Outline, Part, Point, Size, Tone, point};

use crate::Face;
use crate::client::{self, State};

/// The flag of a lane with large records, which hangs below it, and the one that overlaps its lane.
pub const LARGE: Size = Size::new(26.0, 34.0);
pub const SMALL: Size = Size::new(18.0, 22.0);
const GAP: f32 = 2.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Bookmark {
    pub face: Face,
    /// It marks a committed offset, and not a position.
    pub is_hollow: bool,
    pub tone: Tone,
}

impl Bookmark {
    /// The width of its flag, which grows for two letters.
    pub fn width(&self, flag: Size) -> f32 {
        flag.width.max(self.face.width(12.0) + 3.0)
    }

    /// Draws the flag, and the stem that leads to it from `top` across a lane that ends at `bottom`. The flag of a
    /// consumer that has stopped looks like its avatar.
    pub fn parts(&self, flag: Area, top: Point, bottom: f32, consumer: State) -> [Part; 3] {
        let is_large = flag.height >= LARGE.height;
        let has_stopped = !matches!(consumer, State::Running | State::New);
        let tone = if has_stopped { Tone::Dim } else { self.tone };
        let weight = match (self.is_hollow, is_large) {
            (true, _) => 1.5,
            (false, true) => 2.5,
            (false, false) => 2.0,
        };

        // A flag that has been pushed aside is tied to its stem along its top edge.
        let turn = point(top.x, if is_large { bottom.max(flag.y) } else { flag.y });
        let knot = point(top.x.clamp(flag.x + 2.0, flag.right() - 2.0), flag.y);
        let stem = Part::line([top, turn, turn, knot], tone, weight);
        let cloth = Part::outline(flag, Outline::Flag).stroke(tone, 1.5);
        let (cloth, ink) = match (has_stopped, self.is_hollow) {
            (true, _) => client::paint(cloth, consumer),
            (false, true) => (cloth.fill(Tone::Panel), tone),
            (false, false) => (cloth.fill(tone), Tone::Panel),
        };
        [cloth, stem, self.face.part(flag.at(0.5, 0.42), flag.height * 0.56, ink)]
    }
}

/// Pushes flags apart until none overlaps, within `left` and `right`. They must be in order.
pub fn spread(flags: &mut [Area], left: f32, right: f32) {
    let mut edge = left;
    for flag in flags.iter_mut() {
        flag.x = flag.x.max(edge);
        edge = flag.right() + GAP;
    }
    edge = right;
    for flag in flags.iter_mut().rev() {
        flag.x = flag.x.min(edge - flag.width);
        edge = flag.x - GAP;
    }
}

/// The bracket under some records, such as those that a consumer is behind. Its ends point up.
pub fn bracket(left: f32, right: f32, y: f32, tone: Tone) -> Part {
    Part::line([point(left, y - 6.0), point(left, y), point(right, y), point(right, y - 6.0)], tone, 1.5)
}
