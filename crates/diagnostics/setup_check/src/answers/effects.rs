//! The changes that answers make to a setup. They are stored with the setup, without the file's comments.
//! An answer is a value that the user supplies in `logarium.toml`, because it cannot be read from the files.

use import::origins::{Declaration, Entry, Gap, Origin, Owner, Place, Side, Syntax};
use serde::{Deserialize, Serialize};

use super::subject::{Address, AnswerTarget};
use crate::edit::{self, Edit, Sourced};
use crate::link;
use crate::names::*;

/// A client that is defined only in the answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AddedClient {
    pub owner: Owner,
    pub address: Address,
    pub place: Place,
}

/// A stale answer, which is an answer that no longer matches the user's files.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Stale {
    pub subject: AnswerTarget,
    pub line: usize,
    pub mismatch: Mismatch,
}

/// An answer that applies, but is written as an earlier release wrote it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outdated {
    pub line: usize,
    pub(crate) subject: AnswerTarget,
    /// The subject as it is written today. Only that of a limit differs.
    pub(crate) renewed: AnswerTarget,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Mismatch {
    /// The files have changed. The string is what the answer's `read` line recorded.
    Changed(String),
    /// The answer has no `read` line.
    Unrecorded,
    /// The client, topic or file that the answer refers to does not exist.
    Unmatched,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Effects {
    pub folder: String,
    pub clients: Vec<AddedClient>,
    pub dismissed: Vec<Owner>,
    /// The clients, topics or cluster for which an answer lists all configs. Each entry includes the answer's line
    /// number.
    pub revealed: Vec<(Owner, usize)>,
    pub closed_gaps: Vec<Gap>,
    /// The limitations of the search that the user accepts, each with its line number in `logarium.toml`.
    pub ignored_limits: Vec<(AnswerTarget, usize)>,
    /// The kinds of client (producer or consumer) that do not exist, according to the user.
    pub absent: Vec<Side>,
    /// Whether the user accepts the problems that occur only through the known bug in Kafka.
    #[serde(default)]
    pub accepts_kafka_bug: bool,
    /// The edits in the order in which they are applied, each with its line number in `logarium.toml`.
    pub edits: Vec<(Edit, usize)>,
    pub stale: Vec<Stale>,
    #[serde(default)]
    pub outdated: Vec<Outdated>,
}

impl Effects {
    /// Adds the clients from the answers. Their values are unknown until other answers set them.
    pub fn add_clients(&self, Sourced { scenario, origins }: &mut Sourced) {
        let has_producer =
            !scenario.producers.is_empty() || self.clients.iter().any(|it| it.owner.side() == Side::Producer);
        for AddedClient { owner, place, .. } in &self.clients {
            match owner {
                Owner::Producer(name) => scenario.producers.push(link::producer(name)),
                _ => scenario.consumers.push(link::consumer(owner.name(), &failures::as_searched(scenario))),
            }
            let unknown = |cause: &str| Origin::Unknown { cause: cause.to_owned(), place: Some(place.clone()) };
            origins.record(owner, LIBRARY, unknown("not read"));
            if owner.side() == Side::Producer {
                origins.record(owner, LIBRARY_VERSION, unknown("not read"));
            } else if has_producer {
                origins.record(owner, REPUBLISHES, unknown("not read"));
            }
            let (syntax, unseen) = (Syntax::Keys { prefix: String::new() }, Some(unknown("its code is not read")));
            origins.declarations.push(Declaration { owner: owner.clone(), place: place.clone(), syntax, unseen });
        }
    }

    /// Whether the answers add or remove any client.
    pub fn changes_clients(&self) -> bool {
        !self.clients.is_empty() || !self.dismissed.is_empty()
    }

    /// Applies all effects except `edits`.
    pub fn reshape(&self, setup: &mut Sourced) {
        self.add_clients(setup);
        for (owner, _) in &self.revealed {
            let unseen = setup.unseen(owner).cloned();
            let configs = edit::configs(&setup.scenario, owner);
            let configs = configs.as_ref();
            // Topics inherit unknown values from the brokers. A config that the code sets to an unknown value stays
            // unknown.
            let is_settled = |entry: &Entry| match owner {
                Owner::Cluster => entry.owner.side() == Side::Cluster,
                _ => entry.owner == *owner && configs.is_some_and(|configs| configs.contains_key(&entry.name)),
            };
            setup.origins.entries.retain(|entry| !is_settled(entry) || Some(&entry.origin) != unseen.as_ref());
            setup.origins.declarations.iter_mut().filter(|it| it.owner == *owner).for_each(|it| it.unseen = None);
        }
        let (Sourced { scenario, origins }, stays) = (setup, |owner: &Owner| !self.dismissed.contains(owner));
        scenario.producers.retain(|spec| stays(&Owner::Producer(spec.name.clone())));
        scenario.consumers.retain(|spec| stays(&Owner::Consumer(spec.name.clone())));
        origins.entries.retain(|entry| stays(&entry.owner));
        origins.declarations.retain(|declaration| stays(&declaration.owner));
        origins.gaps.retain(|gap| !self.closed_gaps.contains(gap) && gap.cannot_start.as_ref().is_none_or(stays));
    }
}
