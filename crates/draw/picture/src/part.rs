//! The shapes that items are drawn from, and their paint.

use crate::color::{Color, Shade, Tone};
use crate::font::{self, Face};
use crate::geometry::{Area, Point, point};
use crate::icon::Icon;

/// One painted shape.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// Its geometry.
    pub shape: Shape,
    /// Text carries its own colors.
    pub fill: Option<Color>,
    /// Its edge, or the line itself.
    pub stroke: Option<Stroke>,
    /// From 0 to 1.
    pub opacity: f32,
}

/// The geometry of a part.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A rectangle and its corner radius.
    Rect(Area, f32),
    /// Diagonal stripes over a rectangle with this corner radius.
    Hatch(Area, f32),
    /// An outline that is stretched to fill a rectangle.
    Outline(Area, Outline),
    /// A center and a radius.
    Circle(Point, f32),
    /// A transaction marker: a center and half its width.
    Diamond(Point, f32),
    /// A polyline with rounded corners, and whether it ends in an arrowhead.
    Line(Vec<Point>, bool),
    /// A pictogram, its center and its width.
    Icon(Icon, Point, f32),
    /// One line of text.
    Text(Text),
}

/// The form of a [`Shape::Outline`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outline {
    /// It points to the right.
    Signpost,
    /// It hangs down, with a notch at the bottom.
    Flag,
}

/// How an edge is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    /// Its color.
    pub color: Color,
    /// In pixels.
    pub width: f32,
    /// Its pattern.
    pub dash: Dash,
}

/// The pattern of an edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dash {
    /// Unbroken.
    Solid,
    /// An outline of what was or will be there.
    Dashed,
    /// A way still to go.
    Dotted,
}

/// Which end of a text stands at its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    /// The left end.
    Start,
    /// The middle.
    Middle,
    /// The right end.
    End,
}

/// One line of text, in one or more styles.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// `y` is the middle of the line, not its baseline.
    pub at: Point,
    /// What `at.x` refers to.
    pub align: Align,
    /// Never empty.
    pub spans: Vec<Span>,
}

/// A run of text in one style.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    /// Has no control characters.
    pub content: String,
    /// In pixels.
    pub size: f32,
    /// Its typeface.
    pub face: Face,
    /// Its color.
    pub color: Color,
}

/// A line in 13 px regular ink that starts at `at`. Style methods apply to the span that was added last:
///
/// ```
/// use picture::{point, text};
/// let title = text(point(20.0, 16.0), "Topic ").dim().then("orders").bold().fit(200.0);
/// assert_eq!(title.content(), "Topic orders");
/// ```
pub fn text(at: Point, content: impl AsRef<str>) -> Text {
    Text { at, align: Align::Start, spans: vec![Span::new(content.as_ref(), 13.0)] }
}

impl Span {
    fn new(content: &str, size: f32) -> Span {
        let printable =
            |sign: char| if sign.is_control() || matches!(sign, '\u{fffe}' | '\u{ffff}') { '\u{fffd}' } else { sign };
        Span { content: content.chars().map(printable).collect(), size, face: Face::Sans, color: Tone::Ink.into() }
    }

    fn width(&self) -> f32 {
        font::width(&self.content, self.size, self.face)
    }
}

impl Text {
    fn styled(mut self, style: impl FnOnce(&mut Span)) -> Text {
        self.spans.last_mut().map(style);
        self
    }

    /// Appends a span in regular ink, at the size of the one before.
    #[must_use]
    pub fn then(mut self, content: impl AsRef<str>) -> Text {
        let size = self.spans.last().map_or(13.0, |span| span.size);
        self.spans.push(Span::new(content.as_ref(), size));
        self
    }

    /// In another size.
    #[must_use]
    pub fn size(self, size: f32) -> Text {
        self.styled(|span| span.size = size)
    }

    /// In semibold.
    #[must_use]
    pub fn bold(self) -> Text {
        self.styled(|span| span.face = if span.face.is_mono() { Face::MonoBold } else { Face::Bold })
    }

    /// In the monospaced face.
    #[must_use]
    pub fn mono(self) -> Text {
        self.styled(|span| span.face = if span.face.is_bold() { Face::MonoBold } else { Face::Mono })
    }

    /// In the readable shade of a tone. [`Tone::Panel`] is for text on a solid fill.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Text {
        self.styled(|span| span.color = tone.shade(Shade::Text))
    }

    /// In exactly this color.
    #[must_use]
    pub fn color(self, color: Color) -> Text {
        self.styled(|span| span.color = color)
    }

    /// As secondary text.
    #[must_use]
    pub fn dim(self) -> Text {
        self.tone(Tone::Dim)
    }

    /// Centered on its position.
    #[must_use]
    pub fn middle(self) -> Text {
        Text { align: Align::Middle, ..self }
    }

    /// Ending at its position.
    #[must_use]
    pub fn end(self) -> Text {
        Text { align: Align::End, ..self }
    }

    /// Shortened to `room`. Earlier spans keep their text first. Call it after the style methods.
    #[must_use]
    pub fn fit(mut self, mut room: f32) -> Text {
        for span in &mut self.spans {
            span.content = font::fit(&span.content, span.size, span.face, room);
            room -= span.width();
        }
        self
    }

    /// The width that it reserves.
    pub fn width(&self) -> f32 {
        self.spans.iter().map(Span::width).sum()
    }

    /// The size of its largest span.
    pub fn height(&self) -> f32 {
        self.spans.iter().map(|span| span.size).fold(0.0, f32::max)
    }

    /// All of its characters.
    pub fn content(&self) -> String {
        self.spans.iter().map(|span| span.content.as_str()).collect()
    }

    /// The rectangle that it reserves. Lines need a pitch of 1.2 times their size.
    pub fn bounds(&self) -> Area {
        let width = self.width();
        let height = self.height() * 1.2;
        let before = match self.align {
            Align::Start => 0.0,
            Align::Middle => width / 2.0,
            Align::End => width,
        };
        Area::new(self.at.x - before, self.at.y - height / 2.0, width, height)
    }
}

impl From<Text> for Part {
    fn from(text: Text) -> Part {
        Part::new(Shape::Text(text))
    }
}

impl Part {
    fn new(shape: Shape) -> Part {
        Part { shape, fill: None, stroke: None, opacity: 1.0 }
    }

    /// A rectangle, not painted yet.
    pub fn rect(area: Area, radius: f32) -> Part {
        Part::new(Shape::Rect(area, radius))
    }

    /// A signpost or a flag, not painted yet.
    pub fn outline(area: Area, outline: Outline) -> Part {
        Part::new(Shape::Outline(area, outline))
    }

    /// A circle, not painted yet.
    pub fn circle(center: Point, radius: f32) -> Part {
        Part::new(Shape::Circle(center, radius))
    }

    /// A diamond, not painted yet.
    pub fn diamond(center: Point, radius: f32) -> Part {
        Part::new(Shape::Diamond(center, radius))
    }

    /// Stripes to lay over a rectangle.
    pub fn hatch(area: Area, radius: f32, color: impl Into<Color>) -> Part {
        Part::new(Shape::Hatch(area, radius)).stroke(color, 2.0)
    }

    /// A line through the points, with rounded corners.
    pub fn line(points: impl Into<Vec<Point>>, color: impl Into<Color>, width: f32) -> Part {
        Part::new(Shape::Line(points.into(), false)).stroke(color, width)
    }

    /// A line with an arrowhead at its last point.
    pub fn arrow(points: impl Into<Vec<Point>>, color: impl Into<Color>, width: f32) -> Part {
        Part::new(Shape::Line(points.into(), true)).stroke(color, width)
    }

    /// A pictogram `size` pixels wide.
    pub fn icon(icon: Icon, center: Point, size: f32, color: impl Into<Color>) -> Part {
        let part = Part::new(Shape::Icon(icon, center, size));
        if icon.is_filled() { part.fill(color) } else { part.stroke(color, 1.6) }
    }

    /// Filled.
    #[must_use]
    pub fn fill(self, color: impl Into<Color>) -> Part {
        Part { fill: Some(color.into()), ..self }
    }

    /// With an edge.
    #[must_use]
    pub fn stroke(self, color: impl Into<Color>, width: f32) -> Part {
        Part { stroke: Some(Stroke { color: color.into(), width, dash: Dash::Solid }), ..self }
    }

    /// With its edge in a pattern.
    #[must_use]
    pub fn dash(self, dash: Dash) -> Part {
        Part { stroke: self.stroke.map(|stroke| Stroke { dash, ..stroke }), ..self }
    }

    /// Partly transparent.
    #[must_use]
    pub fn opacity(self, opacity: f32) -> Part {
        Part { opacity, ..self }
    }

    /// The rectangle around its geometry.
    pub fn bounds(&self) -> Area {
        match &self.shape {
            Shape::Rect(area, _) | Shape::Hatch(area, _) | Shape::Outline(area, _) => *area,
            Shape::Circle(center, radius) | Shape::Diamond(center, radius) => {
                Area::around(*center, radius * 2.0, radius * 2.0)
            }
            Shape::Icon(_, center, size) => Area::around(*center, *size, *size),
            Shape::Line(points, _) => {
                let dots = points.iter().map(|at| Area::around(*at, 0.0, 0.0));
                dots.reduce(Area::union).unwrap_or(Area::around(point(0.0, 0.0), 0.0, 0.0))
            }
            Shape::Text(text) => text.bounds(),
        }
    }
}
