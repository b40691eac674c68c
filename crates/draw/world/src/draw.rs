//! Draws a plan.

mod brokers;
mod clients;
mod marks;
mod notes;
mod records;
mod topics;
mod wires;

use picture::{Area, Picture};

use crate::{PlacedLane, Plan};
pub use clients::draw_wait;
pub use records::{Content, Entry, Origin};

impl Plan<'_> {
    /// Draws everything but the contents of the lanes, in the order of the keyboard: producers, topics, consumers,
    /// brokers.
    pub fn draw_ground(&self, picture: &mut Picture) {
        let first_frame = self.stack.topics.first().map_or(Area::default(), |topic| topic.frame);
        let (before, after): (Vec<_>, Vec<_>) = self
            .crowds
            .iter()
            .partition(|crowd| crowd.area.right() <= first_frame.x || crowd.area.bottom() <= first_frame.y);
        before.into_iter().for_each(|crowd| clients::draw(picture, self, crowd));
        topics::draw(picture, self);
        after.into_iter().for_each(|crowd| clients::draw(picture, self, crowd));
        brokers::draw(picture, self);
        wires::draw(picture, self);
    }

    /// Draws the records and the bookmarks. `entry` says what is stored at an offset, and is asked only for those that
    /// are in sight.
    pub fn draw_records(&self, picture: &mut Picture, entry: &mut dyn FnMut(&PlacedLane<'_>, u64) -> Entry) {
        for lane in self.lanes().iter().filter(|lane| lane.lane.exists) {
            records::draw(picture, self, lane, entry);
        }
        marks::draw(picture, self);
        self.clients().for_each(|placed| records::draw_traffic(picture, self, placed));
    }
}
