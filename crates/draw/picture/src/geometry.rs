//! Points, rectangles and routes in CSS pixels, with y pointing down.

/// A position.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// From the left edge.
    pub x: f32,
    /// From the top edge.
    pub y: f32,
}

/// Shorthand for a [`Point`].
pub const fn point(x: f32, y: f32) -> Point {
    Point { x, y }
}

/// The room that a view is given.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    /// In CSS pixels.
    pub width: f32,
    /// In CSS pixels.
    pub height: f32,
}

/// A rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    /// The left edge.
    pub x: f32,
    /// The top edge.
    pub y: f32,
    /// Never negative.
    pub width: f32,
    /// Never negative.
    pub height: f32,
}

pub(crate) fn mix(from: f32, to: f32, share: f32) -> f32 {
    from + (to - from) * share
}

impl Point {
    /// The point `share` of the way to `other`.
    #[must_use]
    pub fn toward(self, other: Point, share: f32) -> Point {
        point(mix(self.x, other.x, share), mix(self.y, other.y, share))
    }

    /// The point moved right by `x` and down by `y`.
    #[must_use]
    pub fn offset(self, x: f32, y: f32) -> Point {
        point(self.x + x, self.y + y)
    }

    /// The straight distance to `other`.
    pub fn distance(self, other: Point) -> f32 {
        let x = self.x - other.x;
        let y = self.y - other.y;
        (x * x + y * y).sqrt()
    }
}

impl Size {
    /// A size of `width` by `height`.
    pub const fn new(width: f32, height: f32) -> Size {
        Size { width, height }
    }

    /// All of it, as a rectangle at the origin.
    pub fn area(self) -> Area {
        Area::new(0.0, 0.0, self.width, self.height)
    }

    /// Whether a view should use its phone layout.
    pub fn is_narrow(self) -> bool {
        self.width < 560.0
    }

    /// How much a picture is magnified in a box of this size, so that its text grows on a large screen.
    pub fn zoom(self) -> f32 {
        let zoom = (self.width / 1_100.0).min(self.height / 540.0);
        if zoom < 1.2 { 1.0 } else { zoom }
    }
}

impl Area {
    /// A rectangle from its top left corner. Negative sizes become zero.
    pub fn new(x: f32, y: f32, width: f32, height: f32) -> Area {
        Area { x, y, width: width.max(0.0), height: height.max(0.0) }
    }

    /// A rectangle from its center.
    pub fn around(center: Point, width: f32, height: f32) -> Area {
        Area::new(center.x - width / 2.0, center.y - height / 2.0, width, height)
    }

    /// Its width and its height.
    pub fn size(self) -> Size {
        Size::new(self.width, self.height)
    }

    /// The x of the right edge.
    pub fn right(self) -> f32 {
        self.x + self.width
    }

    /// The y of the bottom edge.
    pub fn bottom(self) -> f32 {
        self.y + self.height
    }

    /// The middle.
    pub fn center(self) -> Point {
        self.at(0.5, 0.5)
    }

    /// The point at a share of the width and of the height: `at(1.0, 0.5)` is the middle of the right edge.
    pub fn at(self, x: f32, y: f32) -> Point {
        point(self.x + self.width * x, self.y + self.height * y)
    }

    /// Smaller by `x` on the left and right, and by `y` at the top and bottom. Negative values grow it.
    #[must_use]
    pub fn inset(self, x: f32, y: f32) -> Area {
        Area::around(self.center(), (self.width - 2.0 * x).max(0.0), (self.height - 2.0 * y).max(0.0))
    }

    /// Moved right by `x` and down by `y`.
    #[must_use]
    pub fn moved(self, x: f32, y: f32) -> Area {
        Area { x: self.x + x, y: self.y + y, ..self }
    }

    /// The top `height` pixels, and what is left below a gap.
    pub fn split_top(self, height: f32, gap: f32) -> (Area, Area) {
        let rest = Area::new(self.x, self.y + height + gap, self.width, self.height - height - gap);
        (Area::new(self.x, self.y, self.width, height), rest)
    }

    /// The bottom `height` pixels, and what is left above a gap.
    pub fn split_bottom(self, height: f32, gap: f32) -> (Area, Area) {
        let (rest, bottom) = self.split_top(self.height - height - gap, gap);
        (bottom, rest)
    }

    /// The left `width` pixels, and what is left beyond a gap.
    pub fn split_left(self, width: f32, gap: f32) -> (Area, Area) {
        let rest = Area::new(self.x + width + gap, self.y, self.width - width - gap, self.height);
        (Area::new(self.x, self.y, width, self.height), rest)
    }

    /// The right `width` pixels, and what is left before a gap.
    pub fn split_right(self, width: f32, gap: f32) -> (Area, Area) {
        let (rest, right) = self.split_left(self.width - width - gap, gap);
        (right, rest)
    }

    /// Row `index` of `count` equal rows.
    #[must_use]
    pub fn row(self, index: usize, count: usize, gap: f32) -> Area {
        let pitch = (self.height + gap) / count.max(1) as f32;
        Area::new(self.x, self.y + pitch * index as f32, self.width, pitch - gap)
    }

    /// Column `index` of `count` equal columns.
    #[must_use]
    pub fn column(self, index: usize, count: usize, gap: f32) -> Area {
        let pitch = (self.width + gap) / count.max(1) as f32;
        Area::new(self.x + pitch * index as f32, self.y, pitch - gap, self.height)
    }

    /// The smallest rectangle around both.
    #[must_use]
    pub fn union(self, other: Area) -> Area {
        let x = self.x.min(other.x);
        let y = self.y.min(other.y);
        Area::new(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    /// Whether they share more than half a pixel in both directions.
    pub fn overlaps(self, other: Area) -> bool {
        self.right().min(other.right()) - self.x.max(other.x) > 0.5
            && self.bottom().min(other.bottom()) - self.y.max(other.y) > 0.5
    }

    /// Whether `other` lies inside, give or take half a pixel.
    pub fn holds(self, other: Area) -> bool {
        other.x >= self.x - 0.5
            && other.y >= self.y - 0.5
            && other.right() <= self.right() + 0.5
            && other.bottom() <= self.bottom() + 0.5
    }

    /// Whether the point lies inside.
    pub fn contains(self, at: Point) -> bool {
        (self.x..=self.right()).contains(&at.x) && (self.y..=self.bottom()).contains(&at.y)
    }
}

/// The point `share` of the way along a polyline, by length.
pub fn along(route: &[Point], share: f32) -> Point {
    let length: f32 = route.windows(2).map(|leg| leg[0].distance(leg[1])).sum();
    let mut left = length * share.clamp(0.0, 1.0);
    for leg in route.windows(2) {
        let distance = leg[0].distance(leg[1]);
        if left < distance {
            return leg[0].toward(leg[1], left / distance);
        }
        left -= distance;
    }
    route.last().copied().unwrap_or_default()
}

/// A cubic curve (start, two control points, end) as a polyline, to draw it or to travel along it.
pub fn curve([start, first, second, end]: [Point; 4]) -> Vec<Point> {
    const LEGS: u8 = 12;
    let at = |share: f32| {
        let middle = first.toward(second, share);
        let left = start.toward(first, share);
        let right = second.toward(end, share);
        left.toward(middle, share).toward(middle.toward(right, share), share)
    };
    (0..=LEGS).map(|leg| at(f32::from(leg) / f32::from(LEGS))).collect()
}
