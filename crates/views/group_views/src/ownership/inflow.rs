//! The records of one partition on their way to its consumer. Unconsumed records pile up.
//!
//! A record's place follows from the time since it was appended, so it moves whenever the clock does.

use engine::Time;
use engine::snapshot::LogRecord;
use picture::{Area, Item, Part, Picture, Shade, Size, Tone};
use viewkit::{Font, harm};

use super::Backlog;

/// Microseconds that a record takes to cross the lane.
const CROSSING: u64 = 2_000_000;
/// Of the records that are appended in one such period, only the first is drawn on its way.
const PERIOD: u64 = 500_000;
const PILED_MAX: usize = 60;
const GAP: f32 = 3.0;

pub struct Inflow<'a> {
    /// Its item's id and name.
    pub id: String,
    pub backlog: Backlog<'a>,
    pub area: Area,

    pub is_read: bool,
    /// The number to write at its far end.
    pub count: Option<u64>,
}

impl Inflow<'_> {
    pub fn draw(&self, picture: &mut Picture, now: Time) {
        let inner = self.area.inset(GAP, (self.area.height / 8.0).min(GAP));
        let (label, room) = self.label(inner);
        let chip = Size::new(if inner.width < 110.0 { 6.0 } else { 9.0 }, inner.height.min(14.0));

        // Color means the member here, so the records are gray.
        let record = |area: Area| Part::rect(area, 2.5).fill(Tone::Dim.shade(Shade::Edge));
        let path = room.inset(chip.width / 2.0, chip.height / 2.0);
        let ends = |area: Area| [area.at(1.0, 0.5), area.at(0.0, 0.5)];

        // Draw the lane with its pile of unread records. Records that are still arriving leave their cells empty.
        let cells = self.cells(room, chip);
        let arriving = self.arriving(now);
        let place = |own: &LogRecord| own.offset.checked_sub(self.backlog.next).map(|place| place as usize);
        let has_landed = |index: &usize| arriving.iter().all(|own| place(own) != Some(*index));
        let piled = (0..self.backlog.unread().min(cells.len() as u64) as usize).filter(has_landed);
        let arrow = Part::arrow(ends(room), Tone::Wire, 1.2);
        let lane = Item::new(&self.id).with(Part::rect(self.area, 7.0).fill(Tone::Panel).opacity(0.75));
        let lane = lane.with(arrow.opacity(if self.is_read { 1.0 } else { 0.0 }));
        let lane = lane.with_all(piled.map(|index| record(cells[index]))).with_all(label);
        picture.add(lane.named(&self.id, Tone::Ink).named("records", Tone::Ink));

        // An arriving record travels to its cell in the pile, or to the end of the lane if it is read at once.
        for own in &arriving {
            let [start, end] = ends(path);
            let cell = place(own).filter(|place| !self.is_read || *place > 0).map(|place| cells.get(place));
            let (start, end) = match cell {
                None => (start, end),
                Some(None) => continue,

                Some(Some(cell)) => (picture::point(start.x, cell.center().y), cell.center()),
            };
            let at = start.toward(end, now.since(own.appended.time).0 as f32 / CROSSING as f32);
            let item = Item::new(format!("{}:{}", self.id, own.appended.time.0 / PERIOD));
            picture.add(
                item.with(record(Area::around(at, chip.width, chip.height))).enters_from(start).exits_along([end]),
            );
        }
    }

    /// The count or the badge of a harm, if it fits, and the room that is left for records.
    fn label(&self, inner: Area) -> (Vec<Part>, Area) {
        let end = inner.at(1.0, 0.5);
        let parts = match (self.count, self.backlog.harm) {
            (Some(count), _) => vec![Font::SMALL_BOLD.text(end, messages::grouped(count)).end().into()],
            (_, Some(harm)) => harm::badge(harm, end),
            _ => return (Vec::new(), inner),
        };
        let bounds = parts[0].bounds();
        let room = inner.split_right(bounds.width, 1.0).1;
        let fits = self.area.holds(bounds) && room.width.min(room.height) >= 7.0;
        if fits { (parts, room) } else { (Vec::new(), inner) }
    }

    /// The places of a pile, from the consumer's end.
    fn cells(&self, room: Area, chip: Size) -> Vec<Area> {
        let columns = (((room.width + GAP) / (chip.width + GAP)) as usize).max(1);
        let rows = (((room.height + GAP) / (chip.height + GAP)) as usize).max(1);
        let cell = |index: usize| {
            let column = index / rows;
            let row = index % rows;
            let center = room.row(rows - 1 - row, rows, GAP).column(column, columns, GAP).center();
            Area::around(center, chip.width, chip.height)
        };
        (0..(columns * rows).min(PILED_MAX)).map(cell).collect()
    }

    fn arriving(&self, now: Time) -> Vec<&LogRecord> {
        let is_data = |own: &&LogRecord| own.origin.is_none_or(|origin| origin.marker.is_none());
        let mut records: Vec<_> = self.backlog.records.iter().filter(is_data).collect();
        records.dedup_by(|later, first| later.appended.time.0 / PERIOD <= first.appended.time.0 / PERIOD);
        records.retain(|own| own.offset < self.backlog.end && now.since(own.appended.time).0 < CROSSING);
        records
    }
}
