//! The home page's key map, which shows a producer sending the keys.

use picture::{Action, Picture, Size};

use crate::map::{Baseline, KeyMap, Mapping};
use crate::sending::Progress;
use crate::settings::SettingError;

/// A key map whose keys travel from a producer through the hash, at first and after each change of library.
#[derive(Clone, Debug, PartialEq)]
pub struct Demo {
    map: KeyMap,
    /// In how many groups the keys are sent. With `None` they only slide to their new partitions.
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

    /// Like [`KeyMap::perform`], but a series of partition counts is compared with the count that it began at.
    pub fn perform(&mut self, action: &Action) -> Result<(), SettingError> {
        let (previous, baseline) = (self.map.mapping, self.map.before());
        self.map.perform(action)?;
        let now = self.map.mapping;
        let differs_only_in_count = |other: Mapping| Mapping { partitions: now.partitions, ..other } == now;
        if let Some(first) = baseline.filter(|first| differs_only_in_count(*first) && differs_only_in_count(previous)) {
            self.map.baseline = (first != now).then_some(Baseline::Earlier(first));
        }
        self.waves = (now.client.id != previous.client.id).then_some(1);
        Ok(())
    }

    /// The resting picture.
    pub fn draw(&self, size: Size) -> Picture {
        self.map.draw_sending(size, &(), Some(Progress::DONE))
    }

    /// One of the pictures that lead to the resting one, or `None` after the last of them.
    pub fn lead_in(&self, size: Size, step: usize) -> Option<Picture> {
        let progress = Some(Progress { step, waves: self.waves? }).filter(|progress| !progress.is_done())?;
        Some(self.map.draw_sending(size, &(), Some(progress)))
    }
}
