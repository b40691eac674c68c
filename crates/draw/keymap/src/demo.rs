//! The home page's key map (a picture of each key in its partition), which shows a producer sending the keys.

use picture::{Action, Picture, Size};

use crate::map::{Baseline, KeyMap, Mapping};
use crate::sending::Progress;
use crate::settings::SettingError;

/// A key map with an animation in which keys move from a producer to their partitions. The animation plays at the start
/// and whenever the client library changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Demo {
    map: KeyMap,
    /// The animation sends the keys in this many groups. With `None`, the keys just slide to their new partitions.
    waves: Option<usize>,
}

impl Default for Demo {
    fn default() -> Demo {
        let map = KeyMap { mapping: Mapping { partitions: 6, ..Mapping::default() }, ..KeyMap::default() };
        Demo { map, waves: Some(3) }
    }
}

impl Demo {
    pub fn map(&self) -> &KeyMap {
        &self.map
    }

    /// Performs an action in the same way as [`KeyMap::perform`]. If the partition count changes several times in a
    /// row, the map keeps comparing with the original count.
    pub fn perform(&mut self, action: &Action) -> Result<(), SettingError> {
        let previous = self.map.mapping;
        let baseline = self.map.before();
        self.map.perform(action)?;
        let now = self.map.mapping;
        let differs_only_in_count = |other: Mapping| Mapping { partitions: now.partitions, ..other } == now;
        if let Some(first) = baseline.filter(|first| differs_only_in_count(*first) && differs_only_in_count(previous)) {
            self.map.baseline = (first != now).then_some(Baseline::Earlier(first));
        }
        self.waves = (now.client.id != previous.client.id).then_some(1);
        Ok(())
    }

    /// Draws the final frame of the animation.
    pub fn draw(&self, size: Size) -> Picture {
        self.map.draw_sending(size, &(), Some(Progress::DONE))
    }

    /// Draws frame `step` of the animation. Returns `None` once the animation has finished.
    pub fn lead_in(&self, size: Size, step: usize) -> Option<Picture> {
        let progress = Some(Progress { step, waves: self.waves? }).filter(|progress| !progress.is_done())?;
        Some(self.map.draw_sending(size, &(), Some(progress)))
    }
}
