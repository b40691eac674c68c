//! Identifies what a question or an answer is about, independently of line numbers and the working directory.
//! An answer is a value that the user supplies in `logarium.toml`, because it cannot be read from the files. An
//! answer's `read` line records what the files contained when the answer was given.

use std::fmt;

use import::origins::{Owner, Side};
use serde::{Deserialize, Serialize};

pub const PRODUCER: &str = "producer";
pub const CONSUMER: &str = "consumer";
pub const BOTH: &str = "both";
pub const IGNORE: &str = "ignore";
pub const ACCEPT: &str = "accept";
/// The ticket of the bug in Kafka that the search can trigger: a transaction ends without its marker.
pub const KAFKA_BUG: &str = "KAFKA-20734";
pub const DEFAULTS: &str = "defaults";
/// The answer for a consumer that never commits.
pub const NEVER: &str = "never";
pub const YES: &str = "yes";
pub const NO: &str = "no";
/// One of the two choices for a stale answer (one that no longer matches the files): keep it or remove it. These two
/// choices are never written to the file.
pub const KEEP: &str = "keep";
pub const REMOVE: &str = "remove";

/// Identifies a client, topic or cluster in `logarium.toml`. A client is identified by its file path, because generated
/// client names can change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Address(pub Owner);

impl Address {
    pub fn of_client(side: Side, name: String) -> Address {
        Address(if side == Side::Producer { Owner::Producer(name) } else { Owner::Consumer(name) })
    }

    pub fn role(&self) -> &'static str {
        match self.0 {
            Owner::Producer(_) => PRODUCER,
            Owner::Topic(_) => "topic",
            Owner::Cluster => "cluster",
            Owner::Consumer(_) => CONSUMER,
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Owner::Cluster => write!(out, "the cluster"),
            owner => write!(out, "the {} {}", self.role(), owner.name()),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum AnswerTarget {
    /// One named value of a client, a topic or the cluster.
    Value(Address, String),
    /// The configs of a client, topic or cluster whose config source could not be read.
    Configs(Address),
    /// Whether a client should be checked.
    Client(Address),
    /// The contents of a file or folder that was not read.
    Unread(String),
    /// Whether a producer or consumer exists although none was found.
    Missing(Side),
    Profiles,
    /// A limitation of the importer or the search, identified by its id. Older answers have its description instead.
    Limit(String),
    /// Whether problems that only [`KAFKA_BUG`] causes are an accepted risk.
    KafkaBug,
    /// The table `[cluster]`.
    Cluster,
    /// A table `[[producer]]` or `[[consumer]]`.
    Described(Address),
}

impl AnswerTarget {
    /// Returns the value of the key `about` in `logarium.toml`.
    pub fn about(&self) -> &str {
        match self {
            AnswerTarget::Value(_, name) => name,
            AnswerTarget::Configs(_) => "configs",
            AnswerTarget::Client(_) => "client",
            AnswerTarget::Unread(_) => "unread",
            AnswerTarget::Missing(Side::Producer) => "producers",
            AnswerTarget::Missing(_) => "consumers",
            AnswerTarget::Profiles => "profiles",
            AnswerTarget::Limit(_) => "limit",
            AnswerTarget::KafkaBug => KAFKA_BUG,
            AnswerTarget::Cluster | AnswerTarget::Described(_) => "description",
        }
    }

    pub fn address(&self) -> Option<&Address> {
        match self {
            AnswerTarget::Value(it, _)
            | AnswerTarget::Configs(it)
            | AnswerTarget::Client(it)
            | AnswerTarget::Described(it) => Some(it),
            _ => None,
        }
    }

    /// Returns the TOML key and value that identify the client, topic, file or limitation.
    pub fn selector(&self) -> Option<(&'static str, &str)> {
        match self {
            AnswerTarget::Unread(path) => Some(("file", path)),
            AnswerTarget::Limit(reason) => Some(("reason", reason)),
            _ => self.address().filter(|it| it.0 != Owner::Cluster).map(|it| (it.role(), it.0.name())),
        }
    }

    /// Returns the allowed values of an answer. The list is empty if the answer is free text.
    pub fn words(&self) -> &'static [&'static str] {
        match self {
            AnswerTarget::Client(_) | AnswerTarget::Limit(_) => &[IGNORE],
            AnswerTarget::Unread(_) => &[PRODUCER, CONSUMER, BOTH, IGNORE],
            AnswerTarget::Missing(_) => &[NO, YES],
            AnswerTarget::KafkaBug => &[ACCEPT],
            _ => &[],
        }
    }

    /// Whether an answer about this subject has a `read` line.
    pub fn has_reading(&self) -> bool {
        !matches!(
            self,
            AnswerTarget::Missing(_) | AnswerTarget::Limit(_) | AnswerTarget::KafkaBug | AnswerTarget::Described(_)
        )
    }

    pub fn id(&self) -> String {
        self.selector().map_or(self.about().to_owned(), |(key, value)| format!("{key}:{value}:{}", self.about()))
    }
}

impl fmt::Display for AnswerTarget {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            AnswerTarget::Value(address, name) => write!(out, "`{name}` of {address}"),
            AnswerTarget::Configs(address) => write!(out, "the configs of {address}"),
            AnswerTarget::Client(address) | AnswerTarget::Described(address) => write!(out, "{address}"),
            AnswerTarget::Unread(path) => write!(out, "the unread file or folder {path}"),
            AnswerTarget::Missing(_) => write!(out, "missing {}", self.about()),
            AnswerTarget::Profiles => write!(out, "the profiles"),
            AnswerTarget::Limit(_) => write!(out, "a limit"),
            AnswerTarget::KafkaBug => write!(out, "the bug {KAFKA_BUG}"),
            AnswerTarget::Cluster => write!(out, "the cluster"),
        }
    }
}
