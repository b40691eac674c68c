//! Shows at the end of each lane which keys the compared run has in that partition.

use picture::Picture;
use viewkit::moved::{self, Margin};

use super::lane::Track;
use super::model::Model;

pub fn draw(picture: &mut Picture, model: &Model<'_>, tracks: &[Track<'_>]) {
    let Some(selected) = model.moved.selected() else { return };
    let margins = tracks.iter().map(|track| {
        let at = &track.partition.at;
        let area = track.lane.margin;
        let spare = if track.partition.is_idle() { area.x - track.lane.cells.x } else { 0.0 };
        Margin { topic: &at.topic, partition: at.partition, area, spare }
    });
    let is_home = |track: &&Track<'_>| {
        let at = &track.partition.at;
        at.partition == selected.now && at.topic == selected.topic
    };
    let target = tracks.iter().find(is_home).and_then(|track| track.slots.get(selected.offsets.1));
    let caption = tracks.first().map(|track| track.lane.header);
    moved::draw_margins(picture, model.input, &model.moved, &Vec::from_iter(margins), caption, target);
}
