//! Draws pins, which are labels that mark events on a time axis.

use engine::Time;
use picture::{Area, Item, Part, Tone, point};
use viewkit::labels::Space;
use viewkit::shapes::Pill;

use super::Axis;

pub struct Pin {
    /// An id that distinguishes the event from other events at the same time. The id does not depend on the language.
    pub id: String,
    pub time: Time,
    /// Alternative texts for the label, longest first. Screen readers get the second-to-last text.
    pub wordings: Vec<String>,
    pub tone: Tone,
    pub is_solid: bool,
    pub names: Vec<(String, Tone)>,
}

/// Places as many event labels on `line` as fit, in list order. Each label has a vertical line down to the y coordinate
/// `foot`.
pub fn place(pins: &[Pin], axis: Axis, line: Area, foot: f32) -> Vec<Item> {
    let mut space = Space::unbounded().with_gap(2.0);
    let mut items = Vec::<Item>::new();
    for pin in pins.iter().filter(|pin| axis.x(pin.time) >= line.x) {
        let x = axis.x(pin.time);
        let sentence = &pin.wordings[pin.wordings.len().saturating_sub(2)];
        let Pill { area, words } = Pill::near(x, Area { width: line.width * 0.6, ..line }, &pin.wordings);
        // If several simulation runs have the same event, draw only the label of the first run.
        if items
            .iter()
            .any(|item| item.id.ends_with(&format!(":{}", pin.id)) && (item.position().x - x).abs() < area.width)
        {
            continue;
        }
        // A label may shift sideways to leave space for a neighbor.
        let is_close =
            |other: &Pin| other.wordings != pin.wordings && (x..x + area.width * 1.5).contains(&axis.x(other.time));
        let leanings = if pins.iter().any(is_close) { [-1.0, 0.0, 1.0] } else { [0.0, 1.0, -1.0] };
        let places = leanings.map(|side| Pill::near(x + side * (area.width / 2.0 - 10.0), line, &[&words]).area);
        let Some(area) = space.place(places) else { continue };
        let pill = Pill { area, words };
        let item = Item::new(format!("pin:{}:{}", pin.time.0, pin.id))
            .with_all(if pin.is_solid { pill.solid(pin.tone) } else { pill.tinted(pin.tone) })
            .with(Part::line([point(x, area.bottom() - 1.0), point(x, foot)], pin.tone, 1.5))
            .label(format!("{} · {sentence}", messages::duration(pin.time.0)));
        items.push(Item { names: pin.names.clone(), ..item });
    }
    items
}
