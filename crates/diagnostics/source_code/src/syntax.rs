//! How a client's configs are written, so that a fix can be written the same way.

use serde::{Deserialize, Serialize};

use crate::language::Language;

/// The coding style of a client's configs. It stores identifiers, but no other source text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Syntax {
    pub(crate) language: Language,
    /// The client library, identified by `Library::key`.
    pub(crate) library: String,
    /// The name of the client's constructor. Empty if the config is not passed to a constructor.
    pub(crate) constructor: String,
    pub(crate) form: Form,
    /// The variable that holds the config, such as `props` or `self.conf`.
    pub(crate) variable: Option<String>,
    /// The variable that holds the client.
    pub(crate) client: Option<String>,
    pub(crate) quote: char,
    /// Whether keys are the library's constants, such as `ProducerConfig.ACKS_CONFIG`.
    pub(crate) has_constant_keys: bool,
    /// The line of the last config, if the configs are listed ahead of the constructor.
    pub config_line: Option<usize>,
    /// The line of the call that polls or sends.
    pub(crate) use_line: Option<usize>,
    /// The line of the call that subscribes.
    pub(crate) subscribe_line: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Form {
    /// `props.put("a", b)`, with the name of the method. There is no variable inside Kotlin's `apply`.
    Put(String),
    /// `conf["a"] = b`
    Index,
    /// `"a": b` or `a: b` in a literal.
    Entry,
    /// `"a" to b` in Kotlin, `"a", b` in Java's `Map.of`, and `{ "a", b }` in C#.
    Pair,
    /// `a=b` in a call, or in a C# initializer.
    Keyword,
    /// `config.A = b`
    Field,
    /// `kgo.A(b)`, or `.a(b)` on a builder.
    Function,
}
