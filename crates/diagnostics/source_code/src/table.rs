//! The types of the tables that describe each client library.
//!
//! A dotted name in a table matches the end of a name in the code: `WaitForAll` matches `sarama.WaitForAll`.

use crate::language::Language;
use crate::reading::{Client, Framework, Role, Value};

/// The table that describes one API of a client library.
pub(crate) struct Library {
    /// The unique key of this table.
    pub key: &'static str,
    /// The simulator's id for this library. `None` if the library is not supported.
    pub id: Option<&'static str>,
    pub languages: &'static [Language],
    /// The modules that belong to the library. Their submodules match too.
    pub imports: &'static [&'static str],
    /// Identifiers that are typical of this library. If a constructor matches several libraries, the choice is based
    /// first on the import, then on the number of matching settings and identifiers, and finally on the order of the
    /// tables.
    pub marks: &'static [&'static str],
    pub constructors: &'static [Constructor],
    /// The supported options, in groups that several libraries can share. All other options are ignored.
    pub settings: &'static [&'static [Setting]],
    /// The values of the library's constants and parameterless functions. An unlisted Java constant such as
    /// `LINGER_MS_CONFIG` is converted to `linger.ms`.
    pub constants: &'static [(&'static str, &'static str)],
    /// The client methods whose first argument contains more options or topics. `send({ acks })` sets `send.acks`.
    pub later_calls: &'static [&'static str],
    /// The client methods that receive topics, either as the first argument or in a field named `topic` or `topics`.
    pub topic_calls: &'static [&'static str],
    /// Adds the configs that depend on how the client is used, such as when it commits.
    pub finish: fn(&mut Client, &Usage),
}

/// A function, method, typed literal or annotation (`@Name`) that creates a client, a topic or a config.
pub(crate) struct Constructor {
    pub name: &'static str,
    pub makes: Makes,
    pub arguments: Arguments,
    pub framework: Option<Framework>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Makes {
    Client(Role),
    /// A client that supports both roles. Its role depends on its options, and on whether the file calls the methods in
    /// `sends` or `polls`.
    Either {
        sends: &'static [&'static str],
        polls: &'static [&'static str],
    },
    /// A topic, or a list of topics that may be in a field named `topics`. Chained calls set options.
    Topic,
    /// A config object. A client that is created from it, as in `kafka.producer()`, inherits its options.
    Config(Option<Role>),
    /// An object whose configs do not affect delivery, such as an admin client.
    Ignored,
    /// A client that cannot be analyzed, with the reason.
    Unreadable(Option<Role>, &'static str),
}

/// How a constructor receives its options. With every variant, the analysis also reads keyword arguments and the fields
/// of a struct or object literal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arguments {
    /// Config objects at these positions.
    Configs(&'static [usize]),
    /// A global config and a topic config, as in node-rdkafka. If the topic config is passed or implied, the names in
    /// `resets` are ignored in the global config.
    Split { resets: &'static [&'static str], is_second_implied: bool },
    /// Every argument is a call such as `kgo.RequiredAcks(...)`. A call without arguments sets its option to `true`.
    Functions,
    /// The option name for each positional argument. If the last name is [`TOPICS`], it also covers any extra
    /// arguments.
    Named(&'static [&'static str]),
}

/// The name of the setting that holds a client's topics, or a topic's name.
pub(crate) const TOPICS: &str = "topics";

#[derive(Clone, Copy)]
pub(crate) struct Setting {
    /// The option's dotted path in the library, such as `Producer.Retry.Max` or `retry.retries`. The path omits objects
    /// that only group configs: `kafkaJS`, `default.topic.config`, and a topic's `configs` or `configEntries`.
    pub option: &'static str,
    /// The name of the config.
    pub name: &'static str,
    pub scope: Scope,
    /// Converts a literal to the config value, or returns `None` if it is unknown. The input is a boolean, `null`, a
    /// number, a duration in milliseconds, a constant's value, a string, a class name, or a comma-separated list of
    /// these.
    pub convert: fn(&str) -> Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    Producer,
    Consumer,
    Clients,
    Topic,
}

/// How a file uses one client.
pub(crate) struct Usage<'a> {
    /// The calls in execution order, with local functions inlined. Calls on other clients of the same role are omitted.
    pub calls: Vec<Call<'a>>,
    /// Whether code outside the file can use the client, because it is returned, exported or passed to external code.
    pub escapes: bool,
    /// The blocks that enclose the client's constructor call. There is one entry for each time that the call is
    /// reached.
    pub made_in: Vec<&'a [(Block, usize)]>,
}

/// A function call. An annotation is stored as a call to `@Name`. An assignment to an external object's field is stored
/// as a call with the field's name.
pub(crate) struct Call<'a> {
    /// The last part of the name.
    pub name: &'a str,
    /// The whole name, such as `log.info`.
    pub path: &'a str,
    pub line: usize,
    pub is_on_client: bool,
    /// Whether the call is made on any producer in the file.
    pub is_on_producer: bool,
    /// Whether the called function was inlined. If so, the calls inside it follow this call in the list.
    pub is_followed: bool,
    /// The name and value of each argument. Positional arguments have an empty name. An unrecognized constant becomes a
    /// `Value::Unknown` that contains the constant's name. The values may contain secrets.
    pub arguments: Vec<(String, Value)>,
    /// The enclosing blocks, outermost first, each with a unique number. A loop includes its header.
    pub blocks: &'a [(Block, usize)],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Block {
    Function,
    Lambda,
    Loop,
    Branch,
    Catch,
    /// A `finally` block, or Go's `defer`.
    Finally,
    /// A `go` statement in Go.
    Spawn,
}
