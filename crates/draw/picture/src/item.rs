//! An item: one object of a picture, which keeps its identity from one picture to the next.

use std::rc::Rc;

use crate::action::{Action, ViewChange};
use crate::color::Tone;
use crate::geometry::{Area, Point};
use crate::part::{Part, Shape};
use crate::record_place::RecordPlace;
use crate::segment::Segment;

/// An object made of parts. The first part is its body: the item travels by that part's center, and text that starts on
/// the body must stay inside it.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// Unique in its picture. An item with the same id in the next picture is the same object.
    pub id: String,
    /// Painted in this order.
    pub parts: Vec<Part>,
    /// Names by which a caption can point at it, each with the color of the words.
    pub names: Vec<(String, Tone)>,
    /// What a screen reader says. Items without a label are decoration.
    pub label: Option<String>,
    /// The id of its parent in the accessibility tree.
    pub parent: Option<String>,
    /// What a click does.
    pub click: Option<Action>,
    /// The stored record or marker that it stands for. A click opens that record's card, where a page offers one.
    pub record: Option<Rc<RecordPlace>>,
    /// Labelled actions that are offered when it is selected.
    pub menu: Vec<Segment>,
    /// What it counts because there is no room to draw it.
    pub omissions: Vec<Omission>,
    /// The time in microseconds that the width of its body stands for.
    pub duration_micros: Option<u64>,
    /// Whether it is painted above the items that do not float.
    pub floats: bool,
    /// Clockwise, in degrees.
    pub tilt: f32,
    /// From 0 to 1.
    pub opacity: f32,
    /// How it gets here and how it leaves.
    pub motion: Motion,
    /// Set by the tween: how far it is from where its parts say.
    pub shift: Point,
    /// Set by the tween: it is travelling, growing or fading.
    pub is_moving: bool,
}

/// Things of one kind that a picture has no room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Omission {
    /// At least 1.
    pub count: u64,
    /// In the singular, such as "partition".
    pub noun: &'static str,
}

/// Hints for the tween. Without any, an item travels in a straight line, or fades in or out where it is.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Motion {
    /// Where it starts if the picture before did not have it.
    pub from: Option<Point>,
    /// Points that it passes on its way here.
    pub via: Vec<Point>,
    /// The route on which it leaves if the next picture does not have it.
    pub exit: Vec<Point>,
    /// It appears or changes as the motion starts. Other items do when the motion ends, as its effect.
    pub is_cause: bool,
    /// Even as a cause, it leaves only when the motion ends.
    pub lingers: bool,
    /// Numbers in its text, such as "1.6 s" or "31 s", count from one picture to the next.
    pub counts: bool,
    /// So do whole numbers, as in "120 of 1,000".
    pub tallies: bool,
    /// The id of an item that must land first, if it arrives in the same motion. Scrolling sideways is no arrival. The
    /// id of a parent stands for everything that is delivered to that parent.
    pub awaits: Option<String>,
    /// It never travels. It fades out where it was, and then fades in where it is.
    pub is_anchored: bool,
    /// It is seen only on its way here, like a copy that a consumer takes in.
    pub is_absorbed: bool,
    /// It dims with its children while something travels that does not concern it.
    pub recedes: bool,
}

impl Item {
    /// An item without parts.
    pub fn new(id: impl Into<String>) -> Item {
        Item {
            id: id.into(),
            parts: Vec::new(),
            names: Vec::new(),
            label: None,
            parent: None,
            click: None,
            record: None,
            menu: Vec::new(),
            omissions: Vec::new(),
            duration_micros: None,
            floats: false,
            tilt: 0.0,
            opacity: 1.0,
            motion: Motion::default(),
            shift: Point::default(),
            is_moving: false,
        }
    }

    /// With one more part.
    #[must_use]
    pub fn with(mut self, part: impl Into<Part>) -> Item {
        self.parts.push(part.into());
        self
    }

    /// With more parts.
    #[must_use]
    pub fn with_all<P: Into<Part>>(mut self, parts: impl IntoIterator<Item = P>) -> Item {
        self.parts.extend(parts.into_iter().map(Into::into));
        self
    }

    /// With a name for captions, such as `key:alice`. Several items may share one.
    #[must_use]
    pub fn named(mut self, name: impl Into<String>, tone: Tone) -> Item {
        self.names.push((name.into(), tone));
        self
    }

    /// With words for a screen reader.
    #[must_use]
    pub fn label(self, label: impl Into<String>) -> Item {
        Item { label: Some(label.into()), ..self }
    }

    /// As a child of another labelled item in the accessibility tree.
    #[must_use]
    pub fn inside(self, parent: impl Into<String>) -> Item {
        Item { parent: Some(parent.into()), ..self }
    }

    /// As the note on things that are not drawn, if there are any.
    #[must_use]
    pub fn omitting(mut self, count: u64, noun: &'static str) -> Item {
        self.omissions.extend((count > 0).then_some(Omission { count, noun }));
        self
    }

    /// As a bar whose body is as wide as a time is long.
    #[must_use]
    pub fn lasting(self, micros: u64) -> Item {
        Item { duration_micros: Some(micros), ..self }
    }

    /// Selected by a click.
    #[must_use]
    pub fn selectable(self) -> Item {
        Item { click: Some(Action::View(ViewChange::Select(self.id.clone()))), ..self }
    }

    /// With an action for a click.
    #[must_use]
    pub fn on_click(self, action: Action) -> Item {
        Item { click: Some(action), ..self }
    }

    /// As the drawing of a stored record or marker.
    #[must_use]
    pub fn of_record(mut self, place: RecordPlace) -> Item {
        self.record = Some(Rc::new(place));
        self
    }

    /// Selectable, with one more entry in its menu.
    #[must_use]
    pub fn offers(mut self, entry: Segment) -> Item {
        self.menu.push(entry);
        self.selectable()
    }

    /// Painted above the rest, as everything that travels should be.
    #[must_use]
    pub fn floating(self) -> Item {
        Item { floats: true, ..self }
    }

    /// Tilted clockwise by some degrees.
    #[must_use]
    pub fn tilted(self, tilt: f32) -> Item {
        Item { tilt, ..self }
    }

    /// Partly transparent.
    #[must_use]
    pub fn opacity(self, opacity: f32) -> Item {
        Item { opacity, ..self }
    }

    /// See [`Motion::from`].
    #[must_use]
    pub fn enters_from(mut self, origin: Point) -> Item {
        self.motion.from = Some(origin);
        self
    }

    /// See [`Motion::via`].
    #[must_use]
    pub fn via(mut self, points: impl Into<Vec<Point>>) -> Item {
        self.motion.via = points.into();
        self
    }

    /// See [`Motion::exit`].
    #[must_use]
    pub fn exits_along(mut self, points: impl Into<Vec<Point>>) -> Item {
        self.motion.exit = points.into();
        self
    }

    /// See [`Motion::is_cause`].
    #[must_use]
    pub fn cause(mut self) -> Item {
        self.motion.is_cause = true;
        self
    }

    /// As something that shows others the way. It is there before they set out, and until they have landed.
    #[must_use]
    pub fn guiding(mut self) -> Item {
        self.motion.lingers = true;
        self.cause()
    }

    /// See [`Motion::awaits`].
    #[must_use]
    pub fn awaiting(mut self, id: Option<String>) -> Item {
        self.motion.awaits = id;
        self
    }

    /// See [`Motion::is_anchored`].
    #[must_use]
    pub fn anchored(mut self) -> Item {
        self.motion.is_anchored = true;
        self
    }

    /// See [`Motion::is_absorbed`].
    #[must_use]
    pub fn absorbed(mut self) -> Item {
        self.motion.is_absorbed = true;
        self.opacity(0.0)
    }

    /// See [`Motion::recedes`].
    #[must_use]
    pub fn receding(mut self) -> Item {
        self.motion.recedes = true;
        self
    }

    /// See [`Motion::counts`].
    #[must_use]
    pub fn counting(mut self) -> Item {
        self.motion.counts = true;
        self
    }

    /// See [`Motion::tallies`].
    #[must_use]
    pub fn tallying(mut self) -> Item {
        self.motion.tallies = true;
        self
    }

    /// Where it is now: the center of its body, or the position of its text.
    pub fn position(&self) -> Point {
        let anchor = self.parts.first().map(|body| match &body.shape {
            Shape::Text(text) => text.at,
            _ => body.bounds().center(),
        });
        anchor.unwrap_or_default().offset(self.shift.x, self.shift.y)
    }

    /// Its body where it is now, if that is a rectangle or fills one.
    pub fn body(&self) -> Option<Area> {
        let (Shape::Rect(area, _) | Shape::Outline(area, _)) = self.parts.first()?.shape else { return None };
        Some(Area { x: area.x + self.shift.x, y: area.y + self.shift.y, ..area })
    }

    /// The rectangle around its parts, where it is now.
    pub fn bounds(&self) -> Area {
        let area = self.parts.iter().map(Part::bounds).reduce(Area::union).unwrap_or_default();
        Area { x: area.x + self.shift.x, y: area.y + self.shift.y, ..area }
    }

    /// Whether the two are painted alike.
    pub fn looks_like(&self, other: &Item) -> bool {
        (self.shift, self.tilt, self.opacity) == (other.shift, other.tilt, other.opacity) && self.parts == other.parts
    }

    /// Whether a pointer is on it. An item whose body is a line is hit near that line, not in its bounds.
    pub fn is_at(&self, at: Point) -> bool {
        const REACH: f32 = 7.0;
        let Some(Shape::Line(points, _)) = self.parts.first().map(|body| &body.shape) else {
            return self.bounds().contains(at);
        };
        let at = at.offset(-self.shift.x, -self.shift.y);
        points.iter().zip(points.iter().skip(1)).any(|(&from, &to)| {
            let x = to.x - from.x;
            let y = to.y - from.y;
            let share = ((at.x - from.x) * x + (at.y - from.y) * y) / (x * x + y * y).max(1.0);
            from.toward(to, share.clamp(0.0, 1.0)).distance(at) <= REACH
        })
    }

    /// At another place, with its route.
    #[must_use]
    pub fn moved(mut self, x: f32, y: f32) -> Item {
        let shift = |at: &mut Point| *at = at.offset(x, y);
        for part in &mut self.parts {
            match &mut part.shape {
                Shape::Rect(area, _) | Shape::Hatch(area, _) | Shape::Outline(area, _) => *area = area.moved(x, y),
                Shape::Circle(at, _) | Shape::Diamond(at, _) | Shape::Icon(_, at, _) => shift(at),
                Shape::Line(points, _) => points.iter_mut().for_each(shift),
                Shape::Text(text) => shift(&mut text.at),
            }
        }
        let Motion { from, via, exit, .. } = &mut self.motion;
        from.iter_mut().chain(via).chain(exit).for_each(shift);
        self
    }

    /// The color of the words that point at it by this name, if it has the name.
    pub fn tone_as(&self, name: &str) -> Option<Tone> {
        self.names.iter().find(|(own, _)| own == name).map(|(_, tone)| *tone)
    }
}
