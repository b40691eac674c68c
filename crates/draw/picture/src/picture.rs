//! What a view returns: a display list, an accessibility tree, and the places of controls.

use std::rc::Rc;

use messages::Language;

use crate::color::Tone;
use crate::control::Control;
use crate::geometry::{Area, Point, Size};
use crate::item::Item;
use crate::part::{Dash, Part};
use crate::segment::Segment;

/// One frame of a view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// Nothing is drawn outside it.
    pub size: Size,
    /// In painting order. Labelled items form the accessibility tree.
    pub items: Vec<Rc<Item>>,
    /// Laid over the items.
    pub controls: Vec<Control>,
    /// Where items can be dragged.
    pub drops: Vec<DropZone>,
    /// Shown beside the picture where there is room. The picture must be understood without it.
    pub legend: Vec<LegendEntry>,
    /// One or two plain sentences on what the picture shows. It names the picture for screen readers, and replaces a
    /// caption that a changed setting has made untrue.
    pub summary: String,
    /// The language of its text. It is English for a view that is not translated.
    pub language: Language,
    /// What the line above it says, even if that line is cut, held back or replaced by an author's heading.
    pub headline: Option<Narration>,
}

/// A picture's headline, apart from how it is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    /// The id of the leading explanation's kind. It is empty if the text is given.
    pub kind: &'static str,
    /// The same for the other explanations that the detail line mentions.
    pub mentions: Vec<&'static str>,
    pub severity: crate::Severity,
    /// The longest wording, in the picture's language.
    pub text: String,
}

/// A place on which an item can be dropped.
#[derive(Clone, Debug, PartialEq)]
pub struct DropZone {
    /// The item's id.
    pub item: String,
    pub area: Area,
    /// What dropping it there does.
    pub entry: Segment,
}

/// One line of a legend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    /// The form of the sample.
    pub swatch: Swatch,
    /// The color of the sample.
    pub tone: Tone,
    /// What it stands for.
    pub label: String,
}

/// The sample in a legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Swatch {
    /// A filled box.
    Filled,
    /// A striped box.
    Hatched,
    /// A dashed outline.
    Outline,
    /// A diamond.
    Marker,
    /// A dot.
    Dot,
    /// A short vertical bar.
    Tick,
    /// An arrow with this pattern.
    Arrow(Dash),
}

impl Picture {
    /// Creates an empty picture in the current language.
    pub fn new(size: Size) -> Picture {
        Picture { size, language: Language::current(), ..Picture::default() }
    }

    /// Returns the whole headline in the picture's language.
    pub fn headline(&self) -> Option<&str> {
        self.headline.as_ref().map(|headline| headline.text.as_str())
    }

    /// The areas of the visible items and the controls.
    pub fn content(&self) -> impl Iterator<Item = Area> {
        let items = self.items.iter().filter(|item| item.opacity > 0.0).map(|item| item.bounds());
        items.chain(self.controls.iter().map(|control| control.area))
    }

    /// Where its content ends.
    pub fn bottom(&self) -> f32 {
        self.content().map(|area| area.bottom()).fold(0.0, f32::max)
    }

    /// Adds an item above the others, but below those that float unless it floats too.
    pub fn add(&mut self, item: Item) {
        let place = if item.floats { self.items.len() } else { self.items.partition_point(|other| !other.floats) };
        self.items.insert(place, Rc::new(item));
    }

    /// Adds the items and the controls of another picture, whose top left corner goes to `corner`.
    pub fn insert(&mut self, other: Picture, corner: Point) {
        for item in other.items {
            self.add(Rc::unwrap_or_clone(item).moved(corner.x, corner.y));
        }
        self.controls.extend(other.controls.into_iter().map(|control| control.moved(corner.x, corner.y)));
    }

    /// Adds a line to the legend.
    pub fn explain(&mut self, swatch: Swatch, tone: Tone, label: impl Into<String>) {
        self.legend.push(LegendEntry { swatch, tone, label: label.into() });
    }

    /// The item with this id.
    pub fn item(&self, id: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.id == id).map(Rc::as_ref)
    }

    /// The color for words that point at this name; `None` if nothing has it.
    pub fn tone_of(&self, name: &str) -> Option<Tone> {
        self.items.iter().find_map(|item| item.tone_as(name))
    }

    /// The topmost item at a point that does something when clicked.
    pub fn hit(&self, at: Point) -> Option<&Item> {
        self.items.iter().rev().find(|item| item.click.is_some() && item.is_at(at)).map(Rc::as_ref)
    }

    /// The same on a page that offers the cards of records.
    pub fn hit_with_records(&self, at: Point) -> Option<&Item> {
        let responds = |item: &Item| item.click.is_some() || item.record.is_some();
        self.items.iter().rev().find(|item| responds(item) && item.is_at(at)).map(Rc::as_ref)
    }

    /// Draws a ring around every item with this name or id.
    pub fn highlight(&mut self, name: &str) {
        let ring = |item: &Rc<Item>| {
            let tone = item.tone_as(name).or((item.id == name).then_some(Tone::Accent))?;
            let outline = Part::rect(item.bounds().inset(-3.0, -3.0), 10.0).stroke(tone, 2.5);
            Some(Item::new(format!("ring:{}", item.id)).with(outline).floating())
        };
        let rings: Vec<Item> = self.items.iter().filter_map(ring).collect();
        rings.into_iter().for_each(|ring| self.add(ring));
    }
}
