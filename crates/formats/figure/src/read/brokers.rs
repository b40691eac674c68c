//! Determines a figure's brokers. Without `brokers=`, it creates enough brokers for everything that the text mentions.

use std::collections::BTreeSet;

use engine::limits::BROKERS_MAX;

use super::Reader;
use crate::names;
use crate::problem::Place;
use crate::story::Story;

const USUAL_COUNT: u64 = 3;
const COUNT_MAX: u64 = BROKERS_MAX as u64;

/// The broker ids and broker counts that the text requires, with their positions.
#[derive(Default)]
struct Needs {
    ids: Vec<(u64, Place)>,
    /// The minimum broker counts that individual lines require.
    counts: Vec<(u64, Place)>,
}

impl Needs {
    fn of(story: &Story) -> Needs {
        let mut needs = Needs::default();
        needs.ids.extend(story.brokers.iter().filter_map(|it| Some((names::broker(&it.name)?.into(), it.place))));
        let things = [&story.partitions, &story.producers, &story.consumers].into_iter().flatten();
        let others = things.map(|it| &it.options).chain(story.acts.iter().map(|it| &it.options));
        for (options, is_topic) in story
            .topics
            .iter()
            .filter(|it| !it.is_late)
            .map(|it| (&it.options, true))
            .chain(others.map(|it| (it, false)))
        {
            for setting in options
                .0
                .iter()
                .filter(|it| matches!(it.name.as_str(), "replicas" | "leader" | "coordinator" | "brokers"))
            {
                let is_factor = is_topic && setting.numbers.len() == 1;
                let list = if is_factor { &mut needs.counts } else { &mut needs.ids };
                list.extend(setting.numbers.iter().map(|number| (*number, setting.value.place)));
            }
        }
        let late =
            Vec::from_iter(story.brokers.iter().filter(|it| it.is_late).filter_map(|it| names::broker(&it.name)));
        needs.ids.retain(|(id, _)| late.iter().all(|late| u64::from(*late) != *id));
        needs.counts.extend(story.cluster.of_cluster().racks.map(|racks| (story.racks().len() as u64, racks.place)));
        needs
    }

    /// Whether all mentioned ids are between 1 and `COUNT_MAX`, so the brokers can be numbered 1, 2, 3 and so on.
    fn start_at_one(&self) -> bool {
        self.ids.iter().all(|(id, _)| (1..=COUNT_MAX).contains(id))
    }

    /// Returns the broker ids in the text. If more brokers are needed, it adds unused ids, counting up from the lowest
    /// id.
    fn ids(&self, given_count: Option<u64>) -> BTreeSet<u64> {
        let least = self.counts.iter().map(|(count, _)| *count).fold(USUAL_COUNT, u64::max);
        let count = |needed: u64| given_count.unwrap_or(least.max(needed)).clamp(1, COUNT_MAX);
        let mentioned = self.ids.iter().map(|(id, _)| *id);
        if self.start_at_one() {
            return BTreeSet::from_iter(1..=count(mentioned.max().unwrap_or(0)));
        }
        let count = count(BTreeSet::from_iter(mentioned.clone()).len() as u64) as usize;
        let mut ids = BTreeSet::new();
        for id in mentioned.clone().chain(mentioned.min().unwrap_or(0)..) {
            ids.insert(id);
            if ids.len() == count {
                break;
            }
        }
        ids
    }
}

impl Reader<'_> {
    pub(super) fn choose_brokers(&mut self) {
        let mut needs = Needs::of(&self.story);
        let given = self.story.cluster.0.iter().rfind(|it| it.name == "brokers");
        let (numbers, place) = given.map_or((Vec::new(), self.story.place), |it| (it.numbers.clone(), it.value.place));
        let ids = match numbers[..] {
            [] => needs.ids(None),
            [count] => {
                needs.counts.push((count, place));
                needs.ids(Some(count))
            }
            _ => BTreeSet::from_iter(numbers.iter().copied().take(COUNT_MAX as usize)),
        };
        if ids.len() < numbers.len() {
            self.error(
                place,
                "This list repeats an id, or is too long.",
                format!("List up to {COUNT_MAX} different ids."),
            );
        }
        let too_few = |needed: u64| format!("This needs {needed} brokers, but the cluster has {}.", ids.len());
        for &(count, place) in &needs.counts {
            if !(1..=COUNT_MAX).contains(&count) {
                let hint = format!("Use a whole number from 1 to {COUNT_MAX}, or list broker ids, as in 101,102.");
                self.error(place, format!("A figure cannot use {count} brokers."), hint);
            } else if count > ids.len() as u64 {
                self.error(place, too_few(count), "Increase brokers=, or remove that option.");
            }
        }
        for &(id, place) in needs.ids.iter().filter(|(id, _)| !ids.contains(id)) {
            if numbers.len() == 1 && needs.start_at_one() {
                self.error(
                    place,
                    too_few(id),
                    "Increase brokers=, remove that option, or list the ids, as in brokers=10,20,30.",
                );
            } else {
                let known = units::list_at_most(&ids, 8);
                self.error(
                    place,
                    format!("There is no broker {id}."),
                    format!("The cluster's broker ids are {known}."),
                );
            }
        }
        self.story.broker_ids = ids.into_iter().map(|id| id as u32).collect();
    }
}
