//! Describes what the user's files contain before the answers in `logarium.toml` are applied. It computes an address (a
//! stable name) for each client, and the text of each answer's `read` line.
//!
//! These texts are stored in users' `logarium.toml` files. Changing their wording makes existing answers stale.
//! An answer's `read` line records what the files contained when the answer was given.

use std::collections::BTreeSet;

use import::origins::{Gap, Origin, Owner, Place, Side};

use super::effects::Effects;
use super::subject::{Address, Subject};
use crate::distinct::distinct;
use crate::edit::Sourced;
use crate::names::*;
use crate::table::{self, Value};

/// Separates the description from the checksum in an answer's `read` line.
const CHECKSUM: &str = " with checksum ";

pub struct Inventory {
    folder: String,
    /// The setup as it was read from the files, plus the clients that the answers add.
    pub setup: Sourced,
    values: Vec<Value>,
    added: Vec<Owner>,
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
        let in_file = BTreeSet::from_iter(sites.filter(|(other, ..)| other == file));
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
            return vec![address.0.clone()];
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

    pub fn subject_of(&self, gap: &Gap) -> Subject {
        match (&gap.cannot_start, &gap.file) {
            (Some(owner), _) => Subject::Configs(self.address(owner)),
            (None, Some(file)) => Subject::Unread(self.relative(file).to_owned()),
            (None, None) => self.limit(&gap.reason),
        }
    }

    /// Identifies a search limitation by its `reason`, with client names replaced by their `logarium.toml` names.
    pub fn limit(&self, reason: &str) -> Subject {
        let reason = self.portable(reason);
        let address =
            |word| self.clients.iter().find(|(owner, _)| owner.name() == word).map_or(word, |(_, it)| it.0.name());
        Subject::Limit(Vec::from_iter(reason.split(' ').map(address)).join(" "))
    }

    pub fn gaps(&self, subject: &Subject) -> Vec<&Gap> {
        self.setup.origins.gaps.iter().filter(|gap| self.subject_of(gap) == *subject).collect()
    }

    /// Whether a topic sets a value itself, instead of inheriting the value from the brokers.
    pub fn is_topics_own(&self, owner: &Owner, name: &str) -> bool {
        let origin = |owner, name| self.setup.origins.entry(owner, name).map(|entry| &entry.origin);
        let inherited = origin(&Owner::Cluster, DEFAULT_FACTOR).or(self.setup.unseen(&Owner::Cluster));
        let own = origin(owner, name).or(self.setup.unseen(owner)).filter(|own| Some(*own) != inherited);
        *owner != Owner::Cluster && matches!(own, Some(Origin::Read(_) | Origin::Unknown { .. }))
    }

    /// Returns the text for the `read` line of an answer, or `None` if its subject does not exist.
    pub fn reading(&self, subject: &Subject) -> Option<String> {
        let checksum = self.checksum(subject).map(|sum| format!("{CHECKSUM}{sum:08x}"));
        Some(self.in_words(subject)? + &checksum.unwrap_or_default())
    }

    /// Returns a checksum of the source lines that an answer describes, so that changes to them can be detected.
    fn checksum(&self, subject: &Subject) -> Option<u32> {
        let origins = &self.setup.origins;
        let of_file = |file: &Option<String>| Some(origins.fingerprints.get(file.as_ref()?)?.checksum);
        let (owner, name) = match subject {
            Subject::Unread(_) => return of_file(&self.gaps(subject).first()?.file),
            Subject::Value(address, name) => (self.owners(address).pop()?, Some(name)),
            Subject::Configs(address) => (self.owners(address).pop()?, None),
            _ => return None,
        };
        if self.added.contains(&owner) {
            return of_file(&self.place(&owner)?.file);
        }
        let values = self.values.iter().filter(|it| it.owner == owner && name.is_none_or(|name| it.name == *name));
        let unseen = self.setup.unseen(&owner).filter(|_| name.is_none());
        let own = Vec::from_iter(values.map(|it| &it.origin).chain(unseen));
        let sums = origins.checksums.iter().filter(|(origin, _)| own.contains(&origin)).map(|(_, sum)| *sum);
        BTreeSet::from_iter(sums).into_iter().reduce(u32::wrapping_add)
    }

    fn in_words(&self, subject: &Subject) -> Option<String> {
        Some(match subject {
            Subject::Value(address, name) => self.read_value(self.owners(address).first()?, name),
            Subject::Configs(address) | Subject::Client(address) => self.read_owner(self.owners(address).first()?),
            Subject::Unread(_) => {
                let file = self.gaps(subject).first()?.file.as_ref()?;
                if self.setup.origins.fingerprints.contains_key(file) { "Kafka lines" } else { "not read" }.to_owned()
            }
            Subject::Profiles => self.setup.origins.profiles.join(", "),
            Subject::Cluster => {
                let of_brokers =
                    |it: &&Value| it.owner.side() == Side::Cluster && !self.is_topics_own(&it.owner, &it.name);
                let read = self.values.iter().filter(of_brokers).filter(|it| matches!(it.origin, Origin::Read(_)));
                distinct(read.map(|it| format!("{}={}", it.name, self.read_value(&it.owner, &it.name)))).join(", ")
            }
            Subject::Missing(_) | Subject::Limit(_) | Subject::Described(_) => String::new(),
        })
    }

    fn value(&self, owner: &Owner, name: &str) -> Option<&Value> {
        self.values.iter().find(|it| it.owner == *owner && it.name == name)
    }

    fn read_value(&self, owner: &Owner, name: &str) -> String {
        let row = self.value(owner, name);
        let value = self.setup.noted(owner, name).or(row.and_then(|it| it.value.as_deref())).unwrap_or_default();
        match row.map(|it| &it.origin) {
            Some(Origin::Read(_) | Origin::Set) => value.to_owned(),
            Some(Origin::Default(_)) => format!("{value} by default"),
            Some(Origin::Unknown { cause, .. }) => format!("unknown ({})", self.portable(cause)),
            Some(Origin::Assumed) | None => "not set".to_owned(),
        }
    }

    /// Describes the explicit values of a client or topic. A routine library upgrade does not change the result.
    fn read_owner(&self, owner: &Owner) -> String {
        let unseen = self.setup.unseen(owner);
        let is_stated = |it: &&Value| {
            let is_only_hidden = Some(&it.origin) == unseen && self.setup.origins.entry(owner, &it.name).is_none();
            matches!(it.origin, Origin::Read(_) | Origin::Unknown { .. }) && !is_only_hidden
        };
        let names = self.values.iter().filter(|it| it.owner == *owner).filter(is_stated).map(|it| it.name.as_str());
        let names = names.filter(|name| ![LIBRARY_VERSION, COMMIT_STYLE, PRODUCTION, REPUBLISHES].contains(name));
        let mut parts = Vec::from_iter(names.map(|name| format!("{name}={}", self.read_value(owner, name))));
        if let Some(Origin::Unknown { cause, .. }) = unseen {
            parts.push(format!("others unknown ({})", self.portable(cause)));
        }
        parts.join(", ")
    }

    fn portable(&self, text: &str) -> String {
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

pub fn without_checksum(reading: &str) -> &str {
    reading.rsplit_once(CHECKSUM).map_or(reading, |(words, _)| words)
}
