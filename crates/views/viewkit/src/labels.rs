//! Tracks the free space in a picture, and finds the best position for a label or a note.

use picture::{Area, Item, Part, Picture, Point, Shade, Shape, Size, Text, Tone, point};

use crate::layout::UNLIMITED;

/// The distance between candidate positions.
const GRID: f32 = 4.0;
/// Pale rectangles of at least this many square pixels count as backgrounds, which labels may cover.
const MARK_AREA_MAX: f32 = 7_000.0;
/// A shape of this many square pixels has room for a label beside its contents.
const SURFACE_AREA_MIN: f32 = 8_000.0;
/// A shape that is no higher than a line of text is never a background.
const LINE_HEIGHT_MAX: f32 = 26.0;
/// The length of a note's pointer tip.
pub const TIP: f32 = 8.0;
/// The cost of a note that crosses an edge or a thin line. It is added to the note's distance from its target.
const CROSSING_COST: f32 = 40.0;
/// The cost of a note that makes the picture taller. It is added to the note's distance from its target.
const GROWTH_COST: f32 = 16.0;

/// An area, and the parts of it that are already occupied.
#[derive(Clone, Debug, Default)]
pub struct Space {
    room: Area,
    /// The minimum free space to the left and right of a label.
    gap: f32,
    /// Whether a note may extend below the room, which then has to grow.
    may_grow: bool,
    /// Text, controls and small shapes. Neither a note nor its pointer may touch them.
    marks: Vec<Area>,
    /// Short pieces of arrows and thick lines. A note must not cover them, but its pointer may cross them.
    wires: Vec<Area>,
    /// Backgrounds and thin lines.
    backdrops: Vec<Area>,
}

impl Space {
    /// Creates a `Space` in which nothing is occupied. Labels must stay inside `room`.
    pub fn new(room: Area) -> Space {
        Space { room, ..Space::default() }
    }

    /// Creates a `Space` without bounds, in which nothing is occupied.
    pub fn unbounded() -> Space {
        Space::new(Area::default().inset(-UNLIMITED, -UNLIMITED))
    }

    /// Marks these areas as occupied.
    #[must_use]
    pub fn avoiding(mut self, areas: impl IntoIterator<Item = Area>) -> Space {
        self.marks.extend(areas);
        self
    }

    /// Sets the minimum horizontal gap around labels.
    #[must_use]
    pub fn with_gap(self, gap: f32) -> Space {
        Space { gap, ..self }
    }

    /// Lets notes extend below the room.
    #[must_use]
    pub fn growing(self) -> Space {
        Space { may_grow: true, ..self }
    }

    /// Frees the large shapes, such as lanes and cards, but not what is drawn on them.
    #[must_use]
    pub fn over_surfaces(mut self) -> Space {
        self.marks.retain(|mark| mark.height <= LINE_HEIGHT_MAX || mark.width * mark.height < SURFACE_AREA_MIN);
        self
    }

    /// Returns a picture's free space. Everything except backgrounds counts as occupied.
    pub fn of(picture: &Picture) -> Space {
        let controls = picture.controls.iter().map(|control| control.area);
        let mut space = Space::new(picture.size.area().inset(4.0, 2.0)).avoiding(controls);
        for item in picture.items.iter().filter(|item| item.opacity > 0.0) {
            if item.id.starts_with("figure-note") {
                space.marks.push(item.parts[0].bounds());
            }
            item.parts.iter().filter(|part| part.opacity > 0.0).for_each(|part| space.add(part));
        }
        space
    }

    /// Returns the space in `room` that is outside the bounding boxes of `items`.
    pub fn between(room: Area, items: &[Item]) -> Space {
        Space::new(room).avoiding(items.iter().map(|item| item.bounds().inset(-2.0, 0.0)))
    }

    /// Returns the space outside a picture's text and controls, for opaque labels that may cover other shapes.
    pub fn between_words(picture: &Picture) -> Space {
        let texts =
            picture.items.iter().flat_map(|item| &item.parts).filter(|part| matches!(part.shape, Shape::Text(_)));
        let controls = picture.controls.iter().map(|control| control.area);
        Space::new(picture.size.area()).avoiding(texts.map(Part::bounds)).avoiding(controls)
    }

    /// Marks an area as occupied.
    pub fn reserve(&mut self, area: Area) {
        self.marks.push(area);
    }

    /// Reserves and returns the first candidate area that is free.
    pub fn place(&mut self, places: impl IntoIterator<Item = Area>) -> Option<Area> {
        let area = places.into_iter().find(|area| self.is_free(*area))?;
        self.reserve(area);
        Some(area)
    }

    /// Reserves and returns the first non-empty text whose area is free.
    pub fn place_text(&mut self, texts: impl IntoIterator<Item = Text>) -> Option<Text> {
        texts.into_iter().find(|text| text.width() > 0.0 && self.place([text.bounds()]).is_some())
    }

    /// Whether a label can be placed in this area.
    pub fn is_free(&self, area: Area) -> bool {
        let padded = area.inset(-self.gap, 0.0);
        // Search backward, because the most recently placed label is the most likely to overlap.
        self.room.holds(area) && !self.marks.iter().rev().chain(&self.wires).any(|taken| taken.overlaps(padded))
    }

    fn add(&mut self, part: &Part) {
        match &part.shape {
            Shape::Line(points, has_head) if *has_head || part.stroke.is_some_and(|stroke| stroke.width > 1.5) => {
                self.wires.extend(points.windows(2).flat_map(|leg| pieces(leg[0], leg[1], 8.0)));
            }
            Shape::Line(..) => self.backdrops.push(part.bounds().inset(-1.0, -1.0)),
            Shape::Rect(..) if part.fill.is_none() && part.stroke.is_none() => {}
            Shape::Rect(area, _) if is_background(part, *area) => {
                self.backdrops.push(*area);
            }
            _ => self.marks.push(part.bounds()),
        }
    }

    /// Returns the cost and area of the best free position within `reach` of a target. The area is either inside the
    /// target or at least `gap` away from it.
    pub fn near(&self, target: Area, size: Size, gap: f32, reach: f32) -> Option<(f32, Area)> {
        let around = target.inset(-reach - size.width, -reach - size.height);
        let taken: Vec<&Area> = self.marks.iter().chain(&self.wires).filter(|area| area.overlaps(around)).collect();
        let room = Area { height: self.room.height + if self.may_grow { size.height + gap } else { 0.0 }, ..self.room };
        let mut best: Option<(f32, Area)> = None;
        // Remember the last obstacle, because it is likely to block the next candidate too.
        let mut obstacle: Option<&Area> = None;
        for y in starts(target.y, target.height, size.height, gap, reach) {
            for x in starts(target.x, target.width, size.width, gap, reach) {
                let area = Area::new(x, y, size.width, size.height);
                if obstacle.is_some_and(|it| it.overlaps(area)) {
                    continue;
                }
                let [from, to] = pointer(area, target);
                let length = from.distance(to);
                let is_inside = target.holds(area);
                let offset =
                    (area.center().x - target.center().x).abs().min((area.center().y - target.center().y).abs());
                let growth = if area.bottom() > self.room.bottom() { GROWTH_COST } else { 0.0 };
                let cost = if is_inside { TIP } else { length } + offset / 4.0 + growth;
                let is_better = |cost: f32| best.is_none_or(|(least, _)| cost < least);
                let is_apart = gap == 0.0 || is_inside || !area.inset(-gap, -gap).overlaps(target);
                // With a slanted pointer, a note would seem to belong to the target's neighbor.
                let slant = if is_beside(area, target) { from.y - to.y } else { from.x - to.x };
                let is_straight = slant.abs() <= TIP.min(length / 2.0);
                let is_tied = is_inside || (length <= reach && is_straight);
                if !is_better(cost) || !is_apart || !is_tied || !room.holds(area) {
                    continue;
                }
                let padded = area.inset(-2.0, -2.0);
                // A number badge may overlap the shape that it refers to.
                let is_own = |other: &Area| gap == 0.0 && other.holds(target) && other.height > size.height;
                obstacle = taken.iter().copied().find(|other| other.overlaps(padded) && !is_own(other));
                if obstacle.is_some() || !self.is_clear([from, to], target) {
                    continue;
                }
                let is_foreign =
                    |other: &&Area| other.overlaps(padded) && !(other.holds(padded) && other.holds(target));
                let crossings = self.backdrops.iter().filter(is_foreign).count();
                let cost = cost + if gap == 0.0 { 0.0 } else { crossings as f32 * CROSSING_COST };
                if is_better(cost) {
                    best = Some((cost, area));
                }
            }
        }
        best
    }

    /// Whether a note's pointer line reaches its target without touching any other text, control or small shape.
    pub fn is_clear(&self, [from, to]: [Point; 2], target: Area) -> bool {
        let span = Area::around(from, 4.0, 4.0).union(Area::around(to, 4.0, 4.0));
        let mut others = self.marks.iter().filter(|it| it.overlaps(span) && !it.holds(target) && !target.holds(**it));
        !others.any(|mark| pieces(from, to, 3.0).any(|piece| piece.overlaps(*mark)))
    }
}

fn is_background(part: &Part, area: Area) -> bool {
    let is_pale = part.fill.is_none_or(|fill| fill.0 == Tone::Panel || matches!(fill.1, Shade::Trace | Shade::Wash));
    is_pale && area.width * area.height >= MARK_AREA_MAX && area.height > LINE_HEIGHT_MAX
}

/// Returns candidate positions along one axis: centered on the target, next to either end, and on the grid.
fn starts(target: f32, extent: f32, length: f32, gap: f32, reach: f32) -> impl Iterator<Item = f32> {
    let count = ((extent + length + 2.0 * reach) / GRID) as usize;
    let exact = [target + (extent - length) / 2.0, target - gap - length, target + extent + gap];
    exact.into_iter().chain((0..=count).map(move |line| target - reach - length + line as f32 * GRID))
}

/// Returns squares of the given size that together cover a line.
fn pieces(from: Point, to: Point, size: f32) -> impl Iterator<Item = Area> {
    let count = (from.distance(to) / size).ceil().max(1.0);
    (0..=count as usize).map(move |index| Area::around(from.toward(to, index as f32 / count), size, size))
}

fn is_beside(note: Area, target: Area) -> bool {
    note.y < target.bottom() && target.y < note.bottom()
}

/// Returns the line from a note's edge to its target's edge, avoiding their rounded corners.
pub fn pointer(note: Area, target: Area) -> [Point; 2] {
    let nearest =
        |area: Area, to: Point| point(to.x.max(area.x).min(area.right()), to.y.max(area.y).min(area.bottom()));
    let straight = |area: Area| if is_beside(note, target) { area.inset(0.0, 13.0) } else { area.inset(14.0, 0.0) };
    let to = nearest(straight(target), note.center());
    [nearest(straight(note), to), to]
}
