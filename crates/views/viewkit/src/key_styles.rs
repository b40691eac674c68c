//! Gives each key of a run its color and sign, the same in every view and for every client.

use std::collections::BTreeMap;

use engine::scenario::Workload;
use engine::{Command, Scenario};
use picture::marks::KeyStyle;

/// Keys that are styled by their order. Later ones are styled by a hash of their text.
const LISTED_MAX: usize = 72;

/// The styles of a run's keys, in the order in which its scenario and commands name them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyStyles(BTreeMap<String, usize>);

impl KeyStyles {
    /// Whether the run names no key.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the run names exactly one key.
    pub fn is_single(&self) -> bool {
        self.0.len() == 1
    }

    /// The styles for a scenario and the commands given to it.
    pub fn new<'a>(scenario: &'a Scenario, commands: impl IntoIterator<Item = &'a Command>) -> KeyStyles {
        let mut styles = KeyStyles::default();
        let preloads = scenario.topics.iter().flat_map(|topic| &topic.preloads);
        preloads.flat_map(|preload| &preload.keys).take(LISTED_MAX).for_each(|key| styles.add(key));
        scenario.producers.iter().for_each(|producer| styles.add_workload(producer.workload.as_ref()));
        for command in scenario.script.iter().map(|scripted| &scripted.command).chain(commands) {
            match command {
                Command::Send { key: Some(key), .. } => styles.add(key),
                Command::SetWorkload { workload, .. } => styles.add_workload(workload.as_ref()),
                Command::Producer(spec) => styles.add_workload(spec.workload.as_ref()),
                _ => {}
            }
        }
        styles
    }

    /// Keys that `earlier` has keep their style if it is free, and the others take the first styles that are left.
    pub fn continue_from(&mut self, earlier: &KeyStyles) {
        let mut is_taken = [false; LISTED_MAX];
        let mut others = [const { None }; LISTED_MAX];
        for (key, style) in &mut self.0 {
            if let Some(kept) = earlier.0.get(key).filter(|kept| !is_taken[**kept]) {
                *style = *kept;
                is_taken[*kept] = true;
            } else {
                let place = *style;
                others[place] = Some(style);
            }
        }
        let free = (0..LISTED_MAX).filter(|style| !is_taken[*style]);
        others.into_iter().flatten().zip(free).for_each(|(style, free)| *style = free);
    }

    /// These styles together with those of a run that continues from them.
    pub fn followed_by(mut self, mut next: KeyStyles) -> KeyStyles {
        next.continue_from(&self);
        self.0.extend(next.0);
        self
    }

    /// The style of a key, given as the text that it is shown as.
    pub fn of(&self, key: Option<&str>) -> KeyStyle {
        let Some(key) = key else { return KeyStyle::KEYLESS };
        let hashed = || key.bytes().fold(0, |hash, byte| (hash * 31 + usize::from(byte)) % LISTED_MAX);
        KeyStyle::nth(self.0.get(key).copied().unwrap_or_else(hashed))
    }

    fn add(&mut self, key: &str) {
        let next = self.0.len();
        if next < LISTED_MAX {
            self.0.entry(key.to_owned()).or_insert(next);
        }
    }

    fn add_workload(&mut self, workload: Option<&Workload>) {
        let Some(workload) = workload else { return };
        workload.keys.iter().take(LISTED_MAX).for_each(|key| self.add(key));
        if let Some(pattern) = &workload.key_pattern {
            for number in 0..pattern.count.min(LISTED_MAX as u64) {
                self.add(&format!("{}{}", pattern.prefix, pattern.first.saturating_add(number)));
            }
        }
    }
}
