//! The columns of the table.

use crate::harm::HarmKind;
use crate::owner::Side;

type Words = &'static [&'static str];

/// The kind of owner that has a config.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Producer,
    Topic,
    Cluster,
    Consumer,
}

/// When the setup check lists a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listed {
    Always,
    IfSet,
    Never,
}

/// What is known about one config, or about another value of a setup such as a client's library.
#[derive(Debug, PartialEq)]
pub struct Row {
    /// The name, which for one of Kafka's configs is that of the Java client.
    pub name: &'static str,
    pub scope: Scope,
    pub listed: Listed,
    pub decides: &'static [HarmKind],
    /// The values that are tried if it is unknown, the safest first. Those of one owner that have the same index must
    /// work together.
    pub samples: Words,
    /// Whether every value behaves like one of the samples.
    pub is_exhaustive: bool,
    /// Values with which records are lost, duplicated or skipped, so that assuming one reassures nobody.
    pub harmful: Words,
    /// Whether a line of a config file that names it leaves a doubt if the line cannot be applied.
    pub is_watched: bool,
    /// What frameworks call it in config files.
    pub aliases: Words,
    /// The options in source code that leave a doubt if they are not traced to a client, without case or separators.
    pub options: Words,
    /// The config that has its role in librdkafka, unless the engine's definitions list that as an alias.
    pub librdkafka_name: Option<&'static str>,
}

impl Row {
    pub(crate) const fn new(name: &'static str, scope: Scope) -> Row {
        Row {
            name,
            scope,
            listed: Listed::Never,
            decides: &[],
            samples: &[],
            is_exhaustive: false,
            harmful: &[],
            is_watched: false,
            aliases: &[],
            options: &[],
            librdkafka_name: None,
        }
    }

    pub(crate) const fn listed(self, decides: &'static [HarmKind]) -> Row {
        Row { listed: Listed::Always, decides, ..self }
    }

    pub(crate) const fn optional(self, decides: &'static [HarmKind]) -> Row {
        Row { listed: Listed::IfSet, decides, ..self }
    }

    pub(crate) const fn one_of(self, samples: Words) -> Row {
        Row { samples, is_exhaustive: true, ..self }
    }

    pub(crate) const fn such_as(self, samples: Words) -> Row {
        Row { samples, ..self }
    }

    pub(crate) const fn harmful(self, harmful: Words) -> Row {
        Row { harmful, ..self }
    }

    pub(crate) const fn watched(self) -> Row {
        Row { is_watched: true, ..self }
    }

    pub(crate) const fn aliases(self, aliases: Words) -> Row {
        Row { aliases, ..self }
    }

    pub(crate) const fn in_code(self, options: Words) -> Row {
        Row { options, ..self }
    }

    pub(crate) const fn in_librdkafka(self, name: &'static str) -> Row {
        Row { librdkafka_name: Some(name), ..self }
    }

    pub fn side(&self) -> Side {
        match self.scope {
            Scope::Producer => Side::Producer,
            Scope::Topic | Scope::Cluster => Side::Cluster,
            Scope::Consumer => Side::Consumer,
        }
    }

    pub fn is_optional(&self) -> bool {
        self.listed == Listed::IfSet
    }

    pub fn is_harmful(&self, value: &str) -> bool {
        self.harmful.iter().any(|harmful| harmful.eq_ignore_ascii_case(value))
    }
}
