//! Finds a place for a hint beside its control.

use picture::{Area, Picture, Size};

/// The size of a hint, in the picture's units.
pub const SIZE: Size = Size::new(244.0, 50.0);
/// The room for its tip.
const GAP: f32 = 12.0;

/// The side of a hint on which its control lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Top,
    Bottom,
    Left,
    Right,
    /// Other buttons lie in between, so it has no tip.
    Apart,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bubble {
    pub area: Area,
    pub side: Side,
    /// How far along that side its tip is.
    pub tip: f32,
}

/// Returns the first place around a control that covers no lane, client, text or other control.
pub fn place(picture: &Picture, control: &str) -> Option<Bubble> {
    let target = picture.controls.iter().find(|own| own.id == control)?.area;

    // Records and bookmarks come and go, so the whole lane is kept clear.
    let is_thing = |id: &str| {
        ["partition:", "producer:", "consumer:", "broker:", "outcome", "subline"]
            .iter()
            .any(|start| id.starts_with(start))
    };
    let things = picture.items.iter().filter(|item| is_thing(&item.id)).map(|item| item.bounds());
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let texts = parts.filter(|part| matches!(part.shape, picture::Shape::Text(_))).map(picture::Part::bounds);
    let taken = Vec::from_iter(things.chain(texts).chain(picture.controls.iter().map(|own| own.area)));

    // A control in a column of buttons has its hint below all of them, if there is no place beside it.
    let owner = control.split('/').next().unwrap_or(control);
    let is_sibling = |id: &str| id.strip_prefix(owner).is_some_and(|rest| rest.starts_with('/'));
    let column =
        picture.controls.iter().filter(|own| is_sibling(&own.id)).map(|own| own.area).fold(target, Area::union);
    let around = |x: f32, y: f32| Area::new(x, y, SIZE.width, SIZE.height);
    let left = (target.center().x - SIZE.width / 2.0).min(picture.size.width - SIZE.width - 4.0).max(4.0);
    let level = [target.center().y - SIZE.height / 2.0, target.y - 4.0, target.bottom() + 4.0 - SIZE.height];
    let mut candidates = vec![(around(left, target.bottom() + GAP), Side::Top)];
    candidates.extend(level.map(|y| (around(target.right() + GAP, y), Side::Left)));
    candidates.extend(level.map(|y| (around(target.x - GAP - SIZE.width, y), Side::Right)));
    candidates.push((around(left, target.y - GAP - SIZE.height), Side::Bottom));
    candidates.push((around(left, column.bottom() + 4.0), Side::Apart));

    let is_free = |area: Area| picture.size.area().holds(area) && taken.iter().all(|other| !other.overlaps(area));
    let (area, side) = candidates.into_iter().find(|(area, _)| is_free(*area))?;
    let tip = match side {
        Side::Top | Side::Bottom | Side::Apart => target.center().x - area.x,
        Side::Left | Side::Right => target.center().y - area.y,
    };
    Some(Bubble { area, side, tip })
}
