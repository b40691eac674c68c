//! Draws a plan.

mod brokers;
pub(crate) mod clients;
mod marks;
mod notes;
mod records;
pub(crate) mod tags;
mod topics;
mod wires;

use picture::{Area, Picture};

use crate::plan::crowd;
use crate::{PlacedLane, Plan, World};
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
        before.into_iter().for_each(|crowd| clients::draw(picture, self.world, crowd));
        topics::draw(picture, self);
        after.into_iter().for_each(|crowd| clients::draw(picture, self.world, crowd));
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

impl World {
    /// The height that only the clients need side by side.
    pub fn clients_height(&self, width: f32) -> f32 {
        crowd::strip(self, width, f32::MAX).area.height
    }

    /// Draws only the clients, side by side in the middle of an area.
    pub fn draw_clients(&self, picture: &mut Picture, area: Area) {
        let mut strip = crowd::strip(self, area.width, area.height);
        strip.shift(area.x, area.y + ((area.height - strip.area.height) / 2.0).max(0.0));
        clients::draw(picture, self, &strip);
    }
}
