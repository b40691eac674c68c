//! The brokers grouped by rack, each rack a column.

use engine::snapshot::BrokerSnapshot;
use litemap::LiteMap;
use messages::tr;
use picture::{Area, Item, ItemId, Part, Picture, Shade, Tone};
use viewkit::{Font, Input, gap};

const TITLE: f32 = 22.0;
const CARD: f32 = 34.0;
const GAP: f32 = gap::SMALL;
const RACK_MIN: f32 = 104.0;
/// Cards stand beside each other if each gets this width, and otherwise up to so many above each other.
const BESIDE_MIN: f32 = 150.0;
const ROWS_MAX: usize = 2;

/// The racks of a cluster and how their cards are arranged.
pub struct Racks<'a> {
    brokers: LiteMap<&'a str, Vec<&'a BrokerSnapshot>>,
    rows: usize,
}

impl<'a> Racks<'a> {
    /// `None` unless every broker has a rack, there are several, and they fit.
    pub fn new(input: &Input<'a>) -> Option<Racks<'a>> {
        let mut brokers = LiteMap::<_, Vec<_>>::new();
        for broker in &input.run().snapshot.brokers {
            brokers.entry(broker.rack.as_deref()?).or_default().push(broker);
        }
        let most = brokers.values().map(Vec::len).max()?;
        let width = (input.size.width - 16.0) / brokers.len() as f32;
        let rows = if width >= BESIDE_MIN * most as f32 { 1 } else { most };
        let fits = width >= RACK_MIN && rows <= ROWS_MAX;
        (brokers.len() > 1 && fits).then_some(Racks { brokers, rows })
    }

    pub fn height(&self) -> f32 {
        TITLE + (CARD + GAP) * self.rows as f32
    }

    /// Draws the racks, and returns the place of each broker's card.
    pub fn draw(&self, picture: &mut Picture, area: Area) -> Vec<(&'a BrokerSnapshot, Area)> {
        let mut places = Vec::new();
        for (index, (name, brokers)) in self.brokers.iter().enumerate() {
            let frame = area.column(index, self.brokers.len(), gap::MEDIUM);
            let id = ItemId::rack(name).to_string();
            let (head, body) = frame.inset(GAP, 0.0).split_top(TITLE, 0.0);
            let body = body.split_bottom(GAP, 0.0).1;
            let title = tr!("Rack {rack}", rack = name);
            let words = Font::SMALL_BOLD.text(head.at(0.0, 0.52).offset(6.0, 0.0), &title).fit(head.width - 6.0);
            let shape = Part::rect(frame, 12.0).fill(Tone::Ink.shade(Shade::Wash));
            picture.add(Item::new(&id).with(shape).with(words).named(id, Tone::Ink).label(title));
            let place = |index| match self.rows {
                1 => body.column(index, brokers.len(), GAP),
                rows => body.row(index, rows, GAP),
            };
            places.extend(brokers.iter().enumerate().map(|(index, broker)| (*broker, place(index))));
        }
        places
    }
}
