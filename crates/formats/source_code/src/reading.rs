//! What is read from a source file.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::syntax::Syntax;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    pub clients: Vec<Client>,
    pub topics: Vec<Topic>,
    pub doubts: Vec<Doubt>,
}

/// A place where the file creates or configures a client in a way that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Doubt {
    pub line: usize,
    /// `None` if it may concern either.
    pub role: Option<Role>,
    /// A clause without a full stop.
    pub reason: String,
    /// The configs that it sets, if the doubt is only about which client takes them.
    pub configs: Vec<&'static str>,
}

impl Doubt {
    pub(crate) fn new(line: usize, role: Option<Role>, reason: &str) -> Doubt {
        Doubt { line, role, reason: reason.to_owned(), configs: Vec::new() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Role {
    Producer,
    Consumer,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub role: Role,
    pub line: usize,
    /// Its id in the engine's table of libraries, if the code shows which it is.
    pub library: Option<&'static str>,
    /// The line of the import. `None` if the library is inferred from the style.
    pub library_line: Option<usize>,
    pub framework: Option<Framework>,
    /// Each name appears once.
    pub configs: Vec<Config>,
    /// Names, or Spring's placeholders for them.
    pub topics: Vec<String>,
    /// If set, the configs that are not listed are unknown. Listed ones that it may override are unknown already.
    pub unseen: Option<Unseen>,
    pub syntax: Syntax,
    /// Whether it is a consumer that certainly runs without a group.
    pub is_standalone: bool,
    pub handling: Handling,
    /// The functions that may get a consumer's records, and that its own file does not show.
    pub handlers: BTreeSet<String>,
    /// Whether it is only a config object, which no constructor in its file takes.
    pub is_bare: bool,
    pub factory: Option<Factory>,
}

/// A function without parameters that always returns a new object with these configs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Factory {
    pub name: String,
    pub configs: Vec<Config>,
}

/// Whether a consumer sends records for those that it reads, as far as its own file shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Handling {
    /// It sends nothing, or commits its offsets in the same transaction.
    #[default]
    Contained,
    Sends {
        line: usize,
    },
    /// Its records reach code that was not followed, through the functions with these names if there are any.
    Delegates(Vec<String>),
}

/// The cause of what is unseen in a file that only uses a client.
pub(crate) const MADE_ELSEWHERE: &str = "a client that is made in another file";

impl Client {
    /// Whether the file only calls a KafkaJS client, which another file makes.
    pub fn is_made_elsewhere(&self) -> bool {
        self.unseen.as_ref().is_some_and(|unseen| unseen.cause == MADE_ELSEWHERE)
    }

    pub fn is_constructed(&self) -> bool {
        !self.syntax.constructor.is_empty()
    }

    /// Whether the file sends or polls with a KafkaJS client.
    pub fn is_used(&self) -> bool {
        self.syntax.use_line.is_some()
    }

    pub fn subscribes(&self) -> bool {
        self.syntax.subscribe_line.is_some()
    }

    pub fn is_unknown(&self, name: &str) -> bool {
        let config = self.configs.iter().find(|config| config.name == name);
        config.map_or(self.unseen.is_some(), |config| matches!(config.value, Value::Unknown(_)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Framework {
    /// A Spring factory with a map of its own.
    SpringFactory,
    /// The configs lie on top of `spring.kafka.*`.
    SpringBoot,
}

/// Something outside the file that may set any config.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unseen {
    pub line: usize,
    pub cause: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    pub line: usize,
    /// It may be one of Spring's placeholders.
    pub name: Option<String>,
    /// Includes `replication.factor` and `partitions`.
    pub configs: Vec<Config>,
    pub syntax: Syntax,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Config {
    pub line: usize,
    /// As the engine takes it for this library.
    pub name: String,
    pub value: Value,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    Known(String),
    /// Spring's `${a.b:default}`.
    Property(String),
    /// The cause, a noun phrase. It holds no string from the code, except the name of an environment variable.
    Unknown(String),
}
