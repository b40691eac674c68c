//! The members of a group over a whole run, each with one color and one name in every picture.

use std::collections::BTreeMap;

use engine::{Scenario, Snapshot};
use messages::{tr, trn};
use picture::{ItemId, Tone};
use viewkit::Subject;
use viewkit::names::ConsumerTones;

use super::choice::memberships;

/// Members that a sentence names one by one.
const LISTED_MAX: usize = 3;

/// Every consumer that is a member of one group at some time. Members are referred to by their place in it.
pub struct Roster<'a> {
    pub group: &'a str,
    pub names: Vec<&'a str>,
    tones: ConsumerTones<'a>,
    places: BTreeMap<&'a str, usize>,
    subject: &'a Subject,
}

impl<'a> Roster<'a> {
    /// The members of `group` in any of these runs, each given by its scenario and its last state.
    pub fn new(
        group: &'a str,
        runs: impl IntoIterator<Item = (&'a Scenario, &'a Snapshot)> + Clone,
        subject: &'a Subject,
    ) -> Roster<'a> {
        let tones = ConsumerTones::new(runs.clone(), subject);
        let mut roster = Roster { group, names: Vec::new(), tones, places: BTreeMap::new(), subject };
        let all = runs.into_iter().flat_map(|(scenario, last)| memberships(scenario, last));
        for (name, _) in all.filter(|(_, own)| *own == group) {
            roster.places.entry(name).or_insert_with(|| {
                roster.names.push(name);
                roster.names.len() - 1
            });
        }
        // Labels keep their order, whichever member a scenario lists first.
        if roster.names.iter().all(|name| subject.labels.contains_key(*name)) {
            roster.names.sort_by_cached_key(|name| subject.label(name));
            roster.places = roster.names.iter().copied().zip(0..).collect();
        }
        roster
    }

    /// Members that were observed outside a run, in this order.
    pub fn observed(group: &'a str, names: Vec<&'a str>, subject: &'a Subject) -> Roster<'a> {
        let mut places = BTreeMap::new();
        places.extend(names.iter().copied().zip(0..));
        Roster { group, tones: ConsumerTones::in_order(names.clone()), names, places, subject }
    }

    pub fn place(&self, name: &str) -> Option<usize> {
        self.places.get(name).copied()
    }

    pub fn tone(&self, member: usize) -> Tone {
        self.tones.of(self.names[member])
    }

    /// Its item's id, and its name for captions.
    pub fn id(&self, member: usize) -> String {
        ItemId::consumer(self.names[member]).to_string()
    }

    /// "A", "worker-1".
    pub fn label(&self, member: usize) -> &'a str {
        self.subject.label(self.names[member])
    }

    /// "Consumer A", "worker-1".
    pub fn title(&self, member: usize) -> String {
        Roster::title_of(self.label(member))
    }

    /// The title of a member with this label.
    pub fn title_of(label: &str) -> String {
        if label.chars().count() <= 2 { tr!("Consumer {name}", name = label) } else { label.to_owned() }
    }

    /// The initial of the member at this place.
    pub fn initial(&self, member: usize) -> String {
        Roster::initial_of(self.label(member))
    }

    /// "A", "1": what tells a member from the others where its label does not fit.
    pub fn initial_of(label: &str) -> String {
        let number = &label[label.trim_end_matches(|sign: char| sign.is_ascii_digit()).len()..];
        let suffix = label.rsplit(['-', '_', ' ']).next().unwrap_or(label);
        match (suffix.chars().count(), number.len()) {
            (1..=2, _) => suffix.to_owned(),
            (_, 1..=3) => number.to_owned(),
            _ => label.chars().take(1).flat_map(char::to_uppercase).collect(),
        }
    }

    /// "A and B", "12 consumers".
    pub fn list(&self, members: &[usize]) -> String {
        if members.len() > LISTED_MAX {
            return trn!(consumers = members.len(), "{consumers} consumer", "{consumers} consumers");
        }
        messages::list(members.iter().map(|&member| self.label(member)))
    }
}
