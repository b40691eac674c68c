//! Describes what the user's files contain before the answers in `logarium.toml` are applied. It computes an address (a
//! stable name) for each client. Users store these addresses, so they must not change.

use std::collections::BTreeSet;

use import::origins::{Gap, Origin, Owner, Place, Side, TOO_MANY_CONFIGS};

use super::earlier;
use super::effects::Effects;
use super::subject::{Address, AnswerTarget};
use crate::edit::Sourced;
use crate::names::*;
use crate::table::{self, Value};

/// The maximum number of files that the id of a limit names.
const CUT_FILES_MAX: usize = 5;

pub struct Inventory {
    folder: String,
    /// The setup as it was read from the files, plus the clients that the answers add.
    pub setup: Sourced,
    pub(super) values: Vec<Value>,
    pub(super) added: Vec<Owner>,
    /// The name of each client in `logarium.toml`. All consumers of one concurrent listener share a name.
    pub clients: Vec<(Owner, Address)>,
}

impl Inventory {
    pub fn new(given: &Sourced, effects: &Effects) -> Inventory {
        let mut setup = Sourced { scenario: failures::declared(&given.scenario), origins: given.origins.clone() };
        let producers = setup.scenario.producers.iter().map(|it| Owner::Producer(it.name.clone()));
        let read =
            Vec::from_iter(producers.chain(setup.scenario.consumers.iter().map(|it| Owner::Consumer(it.name.clone()))));
        effects.add_clients(&mut setup);
        let values = table::values(&setup).unwrap_or_default();
        let added = effects.clients.iter().map(|client| client.owner.clone()).collect();
        let mut inventory = Inventory { folder: effects.folder.clone(), setup, values, added, clients: Vec::new() };
        let added = effects.clients.iter().map(|client| (client.owner.clone(), client.address.clone()));
        inventory.clients = read.iter().map(|it| (it.clone(), inventory.locate(it, &read))).chain(added).collect();
        inventory
    }

    /// Returns a client's name in `logarium.toml`, which is its file path. If the file contains several producers or
    /// consumers, the topic or a number is appended, as in `app.py#orders`.
    fn locate(&self, owner: &Owner, all: &[Owner]) -> Address {
        let site = |owner: &Owner| {
            let Place { file, line } = self.place(owner)?;
            let topic = self.value(owner, TOPIC).filter(|it| matches!(it.origin, Origin::Read(_)));
            Some((without_profile(file.as_deref()?), *line, topic.and_then(|it| it.value.as_deref())))
        };
        let Some(own) = site(owner) else { return Address(owner.clone()) };
        let (file, topic) = (&own.0, own.2);
        let sites = all.iter().filter(|other| other.side() == owner.side()).filter_map(site);
        let false_clients = self.setup.origins.false_clients.iter().filter(|other| other.side == owner.side());
        let false_sites = false_clients.map(|other| (other.file.clone(), other.line, other.topic.as_deref()));
        let in_file = BTreeSet::from_iter(sites.chain(false_sites).filter(|(other, ..)| other == file));
        let suffix = match topic {
            _ if in_file.len() == 1 => String::new(),
            Some(name) if in_file.iter().filter(|(.., other)| *other == topic).count() == 1 => format!("#{name}"),
            _ => format!("#{}", in_file.range(..=&own).count()),
        };
        Address::of_client(owner.side(), format!("{}{suffix}", self.relative(file)))
    }

    pub fn relative<'a>(&self, path: &'a str) -> &'a str {
        path.strip_prefix(&self.folder).unwrap_or(path)
    }

    pub fn address(&self, owner: &Owner) -> Address {
        self.clients.iter().find(|(own, _)| own == owner).map_or(Address(owner.clone()), |(_, it)| it.clone())
    }

    pub fn owners(&self, address: &Address) -> Vec<Owner> {
        if address.0.side() == Side::Cluster {
            return vec![earlier::renamed_topic(self, &address.0).unwrap_or_else(|| address.0.clone())];
        }
        self.clients.iter().filter(|(_, own)| own == address).map(|(owner, _)| owner.clone()).collect()
    }

    pub fn place(&self, owner: &Owner) -> Option<&Place> {
        self.setup.origins.declaration(owner).map(|declaration| &declaration.place)
    }

    /// Returns the location of the first Kafka-related line in a file that the importer could not read.
    pub fn place_of_unread(&self, file: &str) -> Place {
        Place { file: Some(file.to_owned()), line: self.setup.origins.fingerprints.get(file).map_or(1, |it| it.line) }
    }

    pub fn subject_of(&self, gap: &Gap) -> AnswerTarget {
        match (&gap.cannot_start, &gap.file) {
            (Some(owner), _) => AnswerTarget::Configs(self.address(owner)),
            (None, Some(file)) => AnswerTarget::Unread(self.relative(file).to_owned()),
            // A setup that an earlier release has stored has no ids.
            (None, None) if gap.id.is_empty() => earlier::limit(self, &gap.reason),
            (None, None) => self.limit(&gap.id),
        }
    }

    /// Identifies a limitation by its id, with client names replaced by their `logarium.toml` names.
    pub fn limit(&self, id: &str) -> AnswerTarget {
        let mut parts = id.split(':');
        let mut words = Vec::from_iter(parts.next());
        words.extend(parts.map(|name| self.name_in_answers(name)));
        // Another file that is cut off needs another answer.
        if id == TOO_MANY_CONFIGS {
            words.extend(self.setup.origins.cut_files.iter().take(CUT_FILES_MAX).map(|file| self.relative(file)));
        }
        AnswerTarget::Limit(words.join(":"))
    }

    /// Returns the address of the client with this name. Any other word is returned as it is.
    pub(super) fn name_in_answers<'a>(&'a self, word: &'a str) -> &'a str {
        let client = self.clients.iter().find(|(owner, _)| owner.name() == word);
        client.map_or(word, |(_, address)| address.0.name())
    }

    pub fn gaps(&self, subject: &AnswerTarget) -> Vec<&Gap> {
        let is_named = |gap: &&Gap| match (self.subject_of(gap), subject) {
            (own @ AnswerTarget::Limit(_), AnswerTarget::Limit(_)) => {
                own == *subject || earlier::limit(self, &gap.reason) == *subject
            }
            (own, _) => own == *subject,
        };
        self.setup.origins.gaps.iter().filter(is_named).collect()
    }

    /// Whether a topic sets a value itself, instead of inheriting the value from the brokers.
    pub fn is_topics_own(&self, owner: &Owner, name: &str) -> bool {
        let origin = |owner, name| self.setup.origins.entry(owner, name).map(|entry| &entry.origin);
        let inherited = origin(&Owner::Cluster, DEFAULT_FACTOR).or(self.setup.unseen(&Owner::Cluster));
        let own = origin(owner, name).or(self.setup.unseen(owner)).filter(|own| Some(*own) != inherited);
        *owner != Owner::Cluster && matches!(own, Some(Origin::Read(_) | Origin::Unknown { .. }))
    }

    pub(super) fn value(&self, owner: &Owner, name: &str) -> Option<&Value> {
        self.values.iter().find(|it| it.owner == *owner && it.name == name)
    }

    pub(super) fn portable(&self, text: &str) -> String {
        without_folder(text, &self.folder).trim().to_owned()
    }
}

/// Turns `application-prod.yml` into `application.yml`, so that a client's address does not depend on the profile.
fn without_profile(path: &str) -> String {
    let name = path.rsplit('/').next().unwrap_or(path);
    match (path.strip_suffix(name), name.strip_prefix("application-").and_then(|rest| rest.rsplit_once('.'))) {
        (Some(folder), Some((_, extension @ ("properties" | "yml" | "yaml")))) => {
            format!("{folder}application.{extension}")
        }
        _ => path.to_owned(),
    }
}

/// Makes the paths in a sentence relative to a folder.
pub fn without_folder(text: &str, folder: &str) -> String {
    text.strip_prefix(folder).unwrap_or(text).replace(&format!(" {folder}"), " ").replace(&format!("({folder}"), "(")
}
