//! Shorthand constructors for the entries of the library tables.

use crate::language::Language;
use crate::reading::{Framework, Role};
use crate::table::{Arguments, Constructor, Library, Makes};

pub(super) const JVM_LANGUAGES: &[Language] = &[Language::Java, Language::Kotlin];
pub(super) const NODE_LANGUAGES: &[Language] = &[Language::JavaScript, Language::TypeScript];

/// Returns an empty description of a library, which supplies the defaults for unset fields.
pub(super) const fn library(id: &'static str, languages: &'static [Language]) -> Library {
    Library {
        key: id,
        id: Some(id),
        languages,
        imports: &[],
        marks: &[],
        constructors: &[],
        settings: &[],
        constants: &[],
        later_calls: &[],
        topic_calls: &[],
        finish: |_, _| {},
    }
}

/// Describes a constructor. `configs` lists the positions of the arguments that are config objects.
pub(super) const fn constructor(name: &'static str, makes: Makes, configs: &'static [usize]) -> Constructor {
    Constructor { name, makes, arguments: Arguments::Configs(configs), framework: None }
}

pub(super) const fn producer(name: &'static str, configs: &'static [usize]) -> Constructor {
    constructor(name, Makes::Client(Role::Producer), configs)
}

pub(super) const fn consumer(name: &'static str, configs: &'static [usize]) -> Constructor {
    constructor(name, Makes::Client(Role::Consumer), configs)
}

pub(super) const fn config(name: &'static str, role: Option<Role>, configs: &'static [usize]) -> Constructor {
    constructor(name, Makes::Config(role), configs)
}

pub(super) const fn topic(name: &'static str, arguments: &'static [&'static str]) -> Constructor {
    constructor(name, Makes::Topic, &[]).taking(Arguments::Named(arguments))
}

pub(super) const fn ignored(name: &'static str) -> Constructor {
    constructor(name, Makes::Ignored, &[0, 1])
}

pub(super) const fn unreadable(name: &'static str, role: Option<Role>, reason: &'static str) -> Constructor {
    constructor(name, Makes::Unreadable(role, reason), &[0, 1, 2])
}

impl Constructor {
    pub(super) const fn taking(self, arguments: Arguments) -> Constructor {
        Constructor { arguments, ..self }
    }

    pub(super) const fn of(self, framework: Framework) -> Constructor {
        Constructor { framework: Some(framework), ..self }
    }
}
