//! Places the brokers in a strip, inside their racks if those fit.

use ordering::Order;
use picture::Area;

use super::block::Density;
use crate::{Broker, World};

const GAP: f32 = 6.0;
const WIDTH_MIN: f32 = 84.0;
const WIDTH_MAX: f32 = 460.0;
/// The heights of a broker with its tags beside its title, and below it.
const ONE_LINE: f32 = 32.0;
pub const TWO_LINES: f32 = 54.0;
pub const RACK_TITLE: f32 = 22.0;
const RACK_MIN: f32 = 100.0;
/// The brokers of a rack stand side by side if each gets this width. Otherwise two can stand one above the other.
const BESIDE_MIN: f32 = 140.0;

#[derive(Default)]
pub struct Strip<'a> {
    /// The first broker of each rack, with the place of that rack.
    pub racks: Vec<(&'a Broker, Area)>,
    pub brokers: Vec<(&'a Broker, Area)>,
    /// The note on those that do not fit.
    pub hidden: Option<(Vec<&'a Broker>, Area)>,
}

/// The brokers by rack, and the rows that a rack needs. `None` unless there are several racks, and they fit.
fn racks(world: &World, width: f32) -> Option<(Vec<Vec<&Broker>>, usize)> {
    let mut racks: Vec<(&str, Vec<&Broker>)> = Vec::new();
    for broker in &world.brokers {
        let (_, name) = broker.rack.as_ref()?;
        match racks.iter_mut().find(|(own, _)| own == name) {
            Some((_, brokers)) => brokers.push(broker),
            None => racks.insert(racks.partition_point(|(own, _)| *own < name.as_str()), (name, vec![broker])),
        }
    }
    let most = racks.iter().map(|(_, brokers)| brokers.len()).max()?;
    let each = width / racks.len() as f32;
    let rows = if each >= BESIDE_MIN * most as f32 { 1 } else { most };
    let fits = racks.len() > 1 && each >= RACK_MIN && rows <= 2;
    fits.then(|| (racks.into_iter().map(|(_, brokers)| brokers).collect(), rows))
}

pub fn height(world: &World, width: f32, density: Density) -> f32 {
    match racks(world, width) {
        _ if world.brokers.is_empty() => 0.0,
        Some((_, rows)) => RACK_TITLE + (ONE_LINE + 4.0) * rows as f32,
        None if density <= Density::Compact && width / (world.brokers.len() as f32) < 400.0 => TWO_LINES,
        None => ONE_LINE,
    }
}

pub fn place(world: &World, area: Area) -> Strip<'_> {
    let mut strip = Strip::default();
    if let Some((racks, rows)) = racks(world, area.width) {
        for (index, brokers) in racks.iter().enumerate() {
            let frame = area.column(index, racks.len(), GAP);
            let inner =
                Area::new(frame.x + 4.0, frame.y + RACK_TITLE, frame.width - 8.0, frame.height - RACK_TITLE - 4.0);
            let cell =
                |place| if rows == 1 { inner.column(place, brokers.len(), 4.0) } else { inner.row(place, rows, 4.0) };
            strip.racks.push((brokers[0], frame));
            strip.brokers.extend(brokers.iter().enumerate().map(|(place, broker)| (*broker, cell(place))));
        }
        return strip;
    }

    // If not all fit, the last place counts those of the lowest rank.
    let count = (((area.width + GAP) / (WIDTH_MIN + GAP)) as usize).min(world.brokers.len());
    let line = Area::around(area.center(), area.width.min(WIDTH_MAX * count as f32), area.height);
    let mut places = Vec::from_iter(0..world.brokers.len());
    if count < places.len() {
        places.order_by_key(|place| world.brokers[*place].rank);
        let hidden = places.split_off(count - 1).into_iter().map(|place| &world.brokers[place]);
        strip.hidden = Some((hidden.collect(), line.column(count - 1, count, GAP)));
        places.order_by_key(|place| *place as u64);
    }
    let cells = places.into_iter().enumerate();
    strip.brokers.extend(cells.map(|(index, place)| (&world.brokers[place], line.column(index, count, GAP))));
    strip
}
