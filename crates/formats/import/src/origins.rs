//! Where each value of an imported setup comes from, and what could not be read. None of it holds a secret.

use std::collections::BTreeMap;
use std::fmt;

pub use config_keys::names::{
    BROKERS, HOST, LIBRARY, LIBRARY_VERSION, PARTITIONS, PRODUCTION, REPLICATION_FACTOR, REPUBLISHES, TOPIC,
};
pub use config_keys::{Owner, Side};
use serde::{Deserialize, Serialize};

/// The cause of an unknown value that Kafka would refuse.
pub(crate) const INVALID: &str = "an invalid value";

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// `None` in a paste without a name.
    pub file: Option<String>,
    /// Counted from 1 in its file. While the text is being read, it is counted in the whole text.
    pub line: usize,
}

impl Place {
    pub(crate) fn at(line: usize) -> Place {
        Place { file: None, line }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.file {
            Some(file) => write!(formatter, "{file}:{}", self.line),
            None => write!(formatter, "line {}", self.line),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Origin {
    /// A scenario that is given as data has no places.
    Read(Option<Place>),
    /// Whose default it is, such as "Spring" or "Amazon MSK".
    Default(String),
    Assumed,
    /// By the user, on the page or with `--set`.
    Set,
    Unknown {
        /// A few words on what stands there, such as `${ACKS}` or "merged with overrides".
        cause: String,
        place: Option<Place>,
    },
}

impl Origin {
    pub(crate) fn read(line: usize) -> Origin {
        Origin::Read(Some(Place::at(line)))
    }

    pub(crate) fn unknown(line: usize, cause: impl Into<String>) -> Origin {
        Origin::Unknown { cause: cause.into(), place: Some(Place::at(line)) }
    }

    pub fn place(&self) -> Option<&Place> {
        match self {
            Origin::Read(place) | Origin::Unknown { place, .. } => place.as_ref(),
            Origin::Default(_) | Origin::Assumed | Origin::Set => None,
        }
    }

    fn place_mut(&mut self) -> Option<&mut Place> {
        match self {
            Origin::Read(place) | Origin::Unknown { place, .. } => place.as_mut(),
            Origin::Default(_) | Origin::Assumed | Origin::Set => None,
        }
    }

    pub fn is_unknown(&self) -> bool {
        matches!(self, Origin::Unknown { .. })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub owner: Owner,
    /// The key in the scenario's configs, or a constant of this module.
    pub name: String,
    pub origin: Origin,
    /// A value that the scenario does not hold: that of [`HOST`] or [`LIBRARY_VERSION`], one with which the client
    /// cannot start, or Kafka's `default.replication.factor` if the text shows that it applies.
    pub value: Option<String>,
}

/// Where a client, a topic or the cluster is configured.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Declaration {
    pub owner: Owner,
    pub place: Place,
    pub syntax: Syntax,
    /// An [`Origin::Unknown`] for every config without an entry, if some come from where we cannot see.
    pub unseen: Option<Origin>,
}

/// How another config is written in a [`Declaration`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Syntax {
    /// Properties, YAML or JSON. The prefix is empty, or such as `spring.kafka.producer.properties.`.
    Keys {
        prefix: String,
    },
    /// Environment variables, with a prefix such as `KAFKA_CFG_`.
    Variables {
        prefix: String,
    },
    Strimzi,
    Terraform,
    /// The output of a tool, or a log.
    Output,
    Code(source_code::Syntax),
}

/// What stands before and after the value of a config in its line, such as `required-acks: "` and `"`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spelling {
    pub place: Place,
    pub name: String,
    pub lead: String,
    pub tail: String,
}

impl Syntax {
    pub(crate) fn keys(prefix: impl Into<String>) -> Syntax {
        Syntax::Keys { prefix: prefix.into() }
    }
}

/// Something that could decide a verdict, and is not one value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gap {
    /// What it may configure.
    pub sides: Vec<Side>,
    /// A sentence that names the file, profile or client.
    pub reason: String,
    /// The client, if the gap is that it cannot start. Its entries hold the values that were left out.
    pub cannot_start: Option<Owner>,
    /// The file or folder that was not read, if the gap lies in one.
    pub file: Option<String>,
}

/// Sums up the lines of an unread file that may configure Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fingerprint {
    /// The first such line, counted from 1.
    pub line: usize,
    pub checksum: u32,
}

/// A file that has to do with Kafka.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    pub name: String,
    pub status: FileStatus,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FileStatus {
    Read,
    /// With the cause. It may configure Kafka, so it leaves a [`Gap`].
    NotRead(String),
    /// With the cause, such as "a test file". It blocks no verdict.
    Skipped(String),
}

/// A config of the scenario without an entry counts as assumed. For an unknown one, it holds at most a stand-in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origins {
    /// Of two for the same value, the later one applies.
    pub entries: Vec<Entry>,
    pub declarations: Vec<Declaration>,
    pub spellings: Vec<Spelling>,
    pub gaps: Vec<Gap>,
    pub files: Vec<File>,
    /// The fingerprints of the files that leave a gap, by name.
    #[serde(default)]
    pub fingerprints: BTreeMap<String, Fingerprint>,
    /// Checksums of the lines from which unknown values may come. An origin has one for each of its configs.
    #[serde(default)]
    pub checksums: Vec<(Origin, u32)>,
    /// The Spring and Quarkus profiles that could be chosen.
    pub profiles: Vec<String>,
    /// The causes of the unknown values on which profiles disagree.
    #[serde(default)]
    pub profile_disputes: Vec<String>,
}

impl Origins {
    pub fn entry(&self, owner: &Owner, name: &str) -> Option<&Entry> {
        self.entries.iter().rfind(|entry| entry.owner == *owner && entry.name == name)
    }

    pub fn declaration(&self, owner: &Owner) -> Option<&Declaration> {
        self.declarations.iter().rfind(|declaration| declaration.owner == *owner)
    }

    /// Whether a value is unknown only until a profile is chosen.
    pub fn depends_on_profile(&self, origin: &Origin) -> bool {
        matches!(origin, Origin::Unknown { cause, .. } if self.profile_disputes.contains(cause))
    }

    pub fn record(&mut self, owner: &Owner, name: &str, origin: Origin) {
        self.entries.push(Entry { owner: owner.clone(), name: name.to_owned(), origin, value: None });
    }

    pub(crate) fn record_value(&mut self, owner: &Owner, name: &str, value: &str, origin: Origin) {
        self.entries.push(Entry { owner: owner.clone(), name: name.to_owned(), origin, value: Some(value.to_owned()) });
    }

    pub(crate) fn origin(&self, owner: &Owner, name: &str) -> Option<&Origin> {
        self.entry(owner, name).map(|entry| &entry.origin)
    }

    pub(crate) fn unseen(&self, owner: &Owner) -> Option<&Origin> {
        self.declaration(owner)?.unseen.as_ref()
    }

    /// An owner has one declaration: the last one that can be edited. What was unseen stays so.
    pub(crate) fn declare(&mut self, owner: &Owner, line: usize, syntax: Syntax, unseen: Option<Origin>) {
        let place = Place::at(line);
        let Some(known) = self.declarations.iter_mut().rfind(|known| known.owner == *owner) else {
            return self.declarations.push(Declaration { owner: owner.clone(), place, syntax, unseen });
        };
        known.unseen = known.unseen.take().or(unseen);
        if syntax != Syntax::Output {
            (known.place, known.syntax) = (place, syntax);
        }
    }

    pub(crate) fn add_profile(&mut self, name: &str) {
        if let Err(at) = self.profiles.binary_search_by(|known| known.as_str().cmp(name)) {
            self.profiles.insert(at, name.to_owned());
        }
    }

    pub(crate) fn places_mut(&mut self) -> impl Iterator<Item = &mut Place> {
        let declared = self.declarations.iter_mut().flat_map(|Declaration { place, unseen, .. }| {
            unseen.as_mut().and_then(Origin::place_mut).into_iter().chain([place])
        });
        self.entries.iter_mut().filter_map(|entry| entry.origin.place_mut()).chain(declared)
    }
}
