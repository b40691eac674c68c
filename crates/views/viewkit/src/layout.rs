//! Rows and columns that shrink and then fold. Everything here is a length along one axis, so it serves for both.
//!
//! With [`UNLIMITED`] room everything has its preferred size, which is how a view measures itself.

mod stack;

use std::iter::Sum;
use std::ops::{Add, Mul};

use picture::Area;
pub use stack::{Fitted, FittedSection, Priority, Row, Section, Stack};

/// More room than any picture needs. It is finite, so that arithmetic on areas stays exact.
pub const UNLIMITED: f32 = 16_384.0;

/// The least length at which something is legible, and the length that it takes if there is room.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Extent {
    pub min: f32,
    pub preferred: f32,
}

/// A stretch of an axis, measured from the start of the area that is being divided.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Span {
    pub start: f32,
    pub length: f32,
}

impl Extent {
    pub const ZERO: Extent = Extent::fixed(0.0);

    pub const fn new(min: f32, preferred: f32) -> Extent {
        Extent { min, preferred: preferred.max(min) }
    }

    pub const fn fixed(length: f32) -> Extent {
        Extent::new(length, length)
    }

    /// This extent, or no room at all for something that is not drawn.
    #[must_use]
    pub fn only_if(self, is_drawn: bool) -> Extent {
        if is_drawn { self } else { Extent::ZERO }
    }

    /// How far it can grow in some room: 0 at its minimum, and 1 at its preferred length.
    pub fn growth_in(self, room: f32) -> f32 {
        if room >= self.preferred { 1.0 } else { (room - self.min).max(0.0) / (self.preferred - self.min).max(0.01) }
    }

    /// Its length at a [growth](Extent::growth_in).
    pub fn at(self, growth: f32) -> f32 {
        self.min + (self.preferred - self.min) * growth
    }
}

impl Add for Extent {
    type Output = Extent;

    fn add(self, other: Extent) -> Extent {
        Extent { min: self.min + other.min, preferred: self.preferred + other.preferred }
    }
}

impl Mul<usize> for Extent {
    type Output = Extent;

    fn mul(self, count: usize) -> Extent {
        Extent { min: self.min * count as f32, preferred: self.preferred * count as f32 }
    }
}

impl Sum for Extent {
    fn sum<I: Iterator<Item = Extent>>(extents: I) -> Extent {
        extents.fold(Extent::ZERO, Add::add)
    }
}

impl Span {
    pub fn end(self) -> f32 {
        self.start + self.length
    }

    /// This stretch of an area's height.
    pub fn row_of(self, area: Area) -> Area {
        Area { y: area.y + self.start, height: self.length, ..area }
    }

    /// This stretch of an area's width.
    pub fn column_of(self, area: Area) -> Area {
        Area { x: area.x + self.start, width: self.length, ..area }
    }
}

/// The lengths of neighbors that share some room. All of them give up the same part of what they can spare.
pub fn share<const N: usize>(extents: [Extent; N], room: f32) -> [f32; N] {
    let growth = extents.into_iter().sum::<Extent>().growth_in(room);
    extents.map(|extent| extent.at(growth))
}

/// Rows of these heights, from the top of an area.
pub fn rows_of<const N: usize>(mut area: Area, heights: [f32; N]) -> [Area; N] {
    heights.map(|height| {
        let row = Area { height, ..area };
        area.y += height;
        row
    })
}

/// Moves spans from where they want to be until they are `gap` apart and start at 0 or later. If they can, they also
/// end within `room`. They keep their order.
pub fn spread(spans: &mut [Span], gap: f32, room: f32) {
    // Spans that want the same place end up on both sides of it.
    let pushed = push_apart(spans, gap);
    let mut end = spans.last().map_or(0.0, |last| last.end() - pushed / 2.0).min(room);
    for span in spans.iter_mut().rev() {
        span.start = span.start.min(end - span.length);
        end = span.start - gap;
    }
    push_apart(spans, gap);
}

/// Returns how far the last span had to move.
fn push_apart(spans: &mut [Span], gap: f32) -> f32 {
    let (mut free, mut pushed) = (0.0, 0.0);
    for span in spans {
        pushed = (free - span.start).max(0.0);
        span.start += pushed;
        free = span.end() + gap;
    }
    pushed
}
