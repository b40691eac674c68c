//! Finds what makes a picture hard to read. Tests run it on every view; the contact sheet prints what it finds.

use std::collections::BTreeSet;
use std::fmt;

use crate::font::SIZE_MIN;
use crate::geometry::Area;
use crate::item::Item;
use crate::part::{Part, Shape, Text};
use crate::picture::Picture;

/// The rule that a flaw breaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// Text is smaller than 12 px.
    TooSmall,
    /// Something reaches past the picture's edge, or text past the edge of its item's body.
    Clipped,
    /// Two resting texts, or a text and a control, share room.
    Overlap,
    /// A resting shape is painted over resting text.
    Covered,
    /// Two items have one id, or an item's parent does not exist.
    Identity,
    /// Something that a caption names is not in the picture.
    Missing,
}

/// One finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// Which rule is broken.
    pub rule: Rule,
    /// By which items.
    pub detail: String,
}

impl fmt::Display for Flaw {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:?}: {}", self.rule, self.detail)
    }
}

/// A resting line of text, with the place of its item in the painting order.
struct Line<'a> {
    place: usize,
    item: &'a Item,
    text: &'a Text,
    bounds: Area,
}

impl fmt::Display for Line<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:?} of {} at {:.0},{:.0}", self.text.content(), self.item.id, self.bounds.x, self.bounds.y)
    }
}

/// Every flaw of a picture in which the things called `names` must be visible.
pub fn flaws(picture: &Picture, names: &[&str]) -> Vec<Flaw> {
    // Some controls supply their own text.
    let _language = picture.language.enter();
    let mut found = Vec::new();
    let mut report = |rule: Rule, detail: String| found.push(Flaw { rule, detail });
    check_items(picture, &mut report);
    check_controls(picture, &mut report);

    // Moving text may pass over anything, so only resting text is checked.
    let lines = resting_lines(picture);
    for (index, line) in lines.iter().enumerate() {
        // A line must not overlap another line or a control.
        for other in lines[index + 1..].iter().filter(|other| other.bounds.overlaps(line.bounds)) {
            report(Rule::Overlap, format!("{line} and {other}"));
        }
        for control in picture.controls.iter().filter(|control| control.area.overlaps(line.bounds)) {
            report(Rule::Overlap, format!("{line} and the control {}", control.id));
        }

        // A line that is anchored inside its item's box must fit in that box.
        if let Some(Shape::Rect(body, _)) = line.item.parts.first().map(|part| &part.shape)
            && body.contains(line.text.at)
            && !body.holds(line.bounds)
        {
            report(Rule::Clipped, format!("{line} is larger than its box"));
        }

        // Later items are painted on top, so their opaque parts would hide the line.
        let covers = |part: &Part| is_opaque(part) && part.bounds().overlaps(line.bounds.inset(0.0, 2.0));
        for above in picture.items[line.place + 1..].iter().filter(|above| !above.is_moving && above.opacity > 0.5) {
            if above.parts.iter().any(covers) {
                report(Rule::Covered, format!("{line} by {}", above.id));
            }
        }
    }

    // Everything that a caption names must be visible.
    for name in names {
        let is_seen = |item: &Item| item.opacity > 0.0 && !item.parts.is_empty() && item.tone_as(name).is_some();
        if !picture.items.iter().any(|item| is_seen(item)) {
            report(Rule::Missing, (*name).to_owned());
        }
    }
    found
}

fn is_opaque(part: &Part) -> bool {
    part.fill.is_some() && part.opacity > 0.5
}

fn texts(item: &Item) -> impl Iterator<Item = &Text> {
    item.parts.iter().filter_map(|part| match &part.shape {
        Shape::Text(text) if !text.content().trim().is_empty() => Some(text),
        _ => None,
    })
}

fn resting_lines(picture: &Picture) -> Vec<Line<'_>> {
    let resting = picture.items.iter().enumerate().filter(|(_, item)| !item.is_moving && item.opacity > 0.0);
    resting
        .flat_map(|(place, item)| texts(item).map(move |text| Line { place, item, text, bounds: text.bounds() }))
        .collect()
}

fn check_items(picture: &Picture, report: &mut impl FnMut(Rule, String)) {
    let mut ids = BTreeSet::new();
    for item in &picture.items {
        if !ids.insert(item.id.as_str()) {
            report(Rule::Identity, format!("{} is there twice", item.id));
        }
        if !item.is_moving && !picture.size.area().holds(item.bounds()) {
            report(Rule::Clipped, format!("{} at {:?} leaves the picture", item.id, item.bounds()));
        }
        for span in texts(item).flat_map(|text| &text.spans).filter(|span| span.size < SIZE_MIN) {
            report(Rule::TooSmall, format!("{:?} of {} is {} px", span.content, item.id, span.size));
        }
    }

    // During a motion, a parent may enter later or leave earlier than its children.
    if picture.items.iter().any(|item| item.is_moving) {
        return;
    }
    for item in &picture.items {
        if let Some(parent) = item.parent.as_deref().filter(|parent| !ids.contains(parent)) {
            report(Rule::Identity, format!("{} is inside {parent}, which is not there", item.id));
        }
    }
}

fn check_controls(picture: &Picture, report: &mut impl FnMut(Rule, String)) {
    for (index, control) in picture.controls.iter().enumerate() {
        if !picture.size.area().holds(control.area) || control.area.width + 0.5 < control.natural_width() {
            report(Rule::Clipped, format!("the control {} at {:?}", control.id, control.area));
        }
        for other in picture.controls[index + 1..].iter().filter(|other| other.area.overlaps(control.area)) {
            report(Rule::Overlap, format!("the controls {} and {}", control.id, other.id));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Control, ControlKind, Size, Tone, ViewChange, point, text};

    fn chip(id: &str, x: f32, label: &str) -> Item {
        let body = Area::new(x, 10.0, 60.0, 24.0);
        Item::new(id).with(Part::rect(body, 4.0)).with(text(body.center(), label).middle()).named(id, Tone::Ink)
    }

    fn broken(more: Vec<Item>, controls: Vec<Control>, name: &str) -> Vec<Rule> {
        let mut picture = Picture { controls, ..Picture::new(Size::new(200.0, 100.0)) };
        picture.add(chip("alice", 10.0, "alice"));
        more.into_iter().for_each(|item| picture.add(item));
        flaws(&picture, &[name]).iter().map(|flaw| flaw.rule).collect()
    }

    #[test]
    fn every_check_can_fail() {
        let with = |item: Item| broken(vec![item], Vec::new(), "alice");
        assert_eq!(with(chip("bob", 80.0, "bob")), []);
        assert_eq!(with(chip("bob", 20.0, "bob")), [Rule::Overlap]);
        assert_eq!(with(chip("bob", 150.0, "bob")), [Rule::Clipped]);
        assert_eq!(with(chip("bob", 100.0, "bartholomew")), [Rule::Clipped]);
        assert_eq!(with(chip("alice", 80.0, "bob")), [Rule::Identity]);
        assert_eq!(with(Item::new("note").with(text(point(10.0, 60.0), "small").size(11.0))), [Rule::TooSmall]);
        let lid = Part::rect(Area::new(0.0, 0.0, 50.0, 50.0), 0.0).fill(Tone::Panel);
        assert_eq!(with(Item::new("lid").with(lid)), [Rule::Covered]);
        assert_eq!(broken(Vec::new(), Vec::new(), "carol"), [Rule::Missing]);
        let kind = ControlKind::button(Action::View(ViewChange::Select("alice".to_owned())));
        let button = Control::new("go", "Go", kind).at(Area::new(0.0, 0.0, 60.0, 30.0));
        assert_eq!(broken(Vec::new(), vec![button], "alice"), [Rule::Overlap]);
    }

    #[test]
    fn text_may_pass_over_other_text() {
        assert_eq!(broken(vec![Item { is_moving: true, ..chip("bob", 20.0, "bob") }], Vec::new(), "bob"), []);
    }
}
