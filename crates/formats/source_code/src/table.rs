//! The types of the tables that tell the reader about each library.
//!
//! A dotted name in a table matches the end of a name in the code: `WaitForAll` matches `sarama.WaitForAll`.

use crate::language::Language;
use crate::reading::{Client, Framework, Role, Value};

/// One API of one library.
pub(crate) struct Library {
    /// Unique among the tables.
    pub key: &'static str,
    /// Its id in the engine's table of libraries.
    pub id: Option<&'static str>,
    pub languages: &'static [Language],
    /// Modules, each with everything below it.
    pub imports: &'static [&'static str],
    /// Identifiers that point to this library. If several libraries have a constructor, the import decides, then the
    /// number of settings and marks that match, then the order of the tables.
    pub marks: &'static [&'static str],
    pub constructors: &'static [Constructor],
    /// The only options that are read, in groups that libraries can share.
    pub settings: &'static [&'static [Setting]],
    /// The values of its constants, and of its functions without arguments. Java's `A_B_CONFIG` is `a.b` unless listed.
    pub constants: &'static [(&'static str, &'static str)],
    /// Methods of a client whose first argument holds more options. `send({ acks })` sets `send.acks`.
    /// Their topics are read too.
    pub later_calls: &'static [&'static str],
    /// Methods of a client that name topics: in the first argument, or in a field named `topic` or `topics`.
    pub topic_calls: &'static [&'static str],
    /// Adds what follows from how the client is used, such as when it commits.
    pub finish: fn(&mut Client, &Usage),
}

/// A function, a method, the type of a literal, or an annotation with its `@`.
pub(crate) struct Constructor {
    pub name: &'static str,
    pub makes: Makes,
    pub arguments: Arguments,
    pub framework: Option<Framework>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Makes {
    Client(Role),
    /// A producer if the file calls one of `sends`, and a consumer if it calls one of `polls`. Options also count.
    Either {
        sends: &'static [&'static str],
        polls: &'static [&'static str],
    },
    /// A topic, or one for each item of a list (also in a field named `topics`). Chained calls set options.
    Topic,
    /// A config object. A client that a method of it makes inherits its options.
    Config(Option<Role>),
    /// Something whose config affects no verdict, such as an admin client.
    Ignored,
    /// A doubt, with its reason.
    Unreadable(Option<Role>, &'static str),
}

/// Where a constructor's options are. Keyword arguments and the fields of a literal always count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arguments {
    /// Config objects at these positions.
    Configs(&'static [usize]),
    /// Two config objects. The second, whether given or implied, resets these configs of the first.
    Split { resets: &'static [&'static str], is_second_implied: bool },
    /// Every argument is an option function. One without arguments has the value `true`.
    Functions,
    /// Each position is the option of that name. Further arguments take the last name, if it is [`TOPICS`].
    Named(&'static [&'static str]),
}

/// The name of the setting that holds a client's topics, or a topic's name.
pub(crate) const TOPICS: &str = "topics";

#[derive(Clone, Copy)]
pub(crate) struct Setting {
    /// The whole path, with nested objects joined by dots: `Producer.Retry.Max`, `retry.retries`. The objects that only
    /// group configs (`kafkaJS`, `default.topic.config`, a topic's `configs` or `configEntries`) are left out of it.
    pub option: &'static str,
    /// The name of the config.
    pub name: &'static str,
    pub scope: Scope,
    /// Gets a literal: `true`, `false`, `null`, a number, a duration in milliseconds, a constant's value, a string, a
    /// class name, or a list of these joined by commas. `None` makes the value unknown.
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
    /// In order of execution, with the file's own functions inlined. Calls on other clients of its role are left out.
    pub calls: Vec<Call<'a>>,
    /// Whether code outside the file can use the client: it is returned, exported or passed to something unseen.
    pub escapes: bool,
    /// The blocks around its constructor, for each time that the constructor is reached.
    pub made_in: Vec<&'a [(Block, usize)]>,
}

/// A call, an annotation with its `@`, or an assignment to a field of an unseen object, named as the field.
pub(crate) struct Call<'a> {
    /// The last part of the name.
    pub name: &'a str,
    /// The whole name, such as `log.info`.
    pub path: &'a str,
    pub line: usize,
    pub is_on_client: bool,
    /// Whether it is made on any producer of the file.
    pub is_on_producer: bool,
    /// Whether its function is known, so that the calls in it follow.
    pub is_followed: bool,
    /// Keywords and the fields of objects have names, and positional arguments an empty one. A constant that is not in
    /// the table is unknown, with its dotted name as the cause. These values are raw, and may be secrets.
    pub arguments: Vec<(String, Value)>,
    /// The blocks around it, outermost first, each with a number that identifies it. A loop includes its header.
    pub blocks: &'a [(Block, usize)],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Block {
    Function,
    Lambda,
    Loop,
    Branch,
    Catch,
    /// Also Go's `defer`.
    Finally,
    /// Go's `go`.
    Spawn,
}
