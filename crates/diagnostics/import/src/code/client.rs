//! Converts a client that was found in source code into configs, and records where each value comes from.

use source_code::{Framework, Value};

use crate::clients::{self, Application};
use crate::draft::Draft;
use crate::names::{Config, Role};
use crate::origins::{Origin, Syntax};
use crate::placeholders::{self, Variables};
use crate::report::Report;
use crate::sections::{Arrival, Section};
use crate::settings::Setting;
use crate::{paths, spring};

/// The merged config files of a Spring application. `section` is the first of these files.
pub(crate) struct SpringFile<'a> {
    pub section: &'a Section,
    pub boot: spring::Boot,
}

/// The Spring properties that are visible to a source file.
pub(super) struct Scope<'a> {
    /// The index of the application that the source file belongs to.
    pub home: Option<usize>,
    /// The Spring config files that the source file can read from. Its own application's files come first.
    files: Vec<&'a SpringFile<'a>>,
    /// Whether the code may also run with config files that are not in `files`.
    pub is_incomplete: bool,
}

impl<'a> Scope<'a> {
    /// Finds the config files for a source file. If there is only one application, every module is assumed to belong to
    /// it.
    pub fn of(section: &Section, all: &'a [SpringFile<'a>]) -> Scope<'a> {
        let path = |index: &usize| all[*index].section.name.as_str();
        let is_seen = |index: &usize| all.len() == 1 || paths::may_share_module(path(index), &section.name);
        let mut seen: Vec<usize> = (0..all.len()).filter(is_seen).collect();
        seen.sort_by_key(|it| {
            (std::cmp::Reverse(paths::closeness(path(it), &section.name)), all[*it].boot.clients.is_none())
        });
        let home = seen.first().copied();
        seen.retain(|index| Some(*index) == home || !paths::is_application(path(index)));
        let is_whole = all.is_empty() && section.arrival == Arrival::Found && paths::module(&section.name).is_some();
        Scope {
            home,
            files: seen.into_iter().map(|index| &all[index]).collect(),
            is_incomplete: home.is_none() && !is_whole,
        }
    }

    pub fn boot(&self) -> Option<&spring::Boot> {
        self.files.first().map(|file| &file.boot)
    }

    fn file_with(&self, placeholder: &str) -> Option<&SpringFile<'a>> {
        self.files.iter().find(|file| file.boot.variables.is_certain(placeholder)).or(self.files.first()).copied()
    }

    /// Expands the placeholders in a topic name. Returns `None` if the name depends on an unknown value.
    pub fn topic(&self, written: &str) -> Option<String> {
        let variables = self.file_with(written).map(|file| &file.boot.variables).filter(|it| it.is_complete(written));
        Some(variables.map_or(written.to_string(), |it| it.expand(written))).filter(|name| !name.contains('{'))
    }

    pub fn configs(&self, section: &Section, found: &[source_code::Config], report: &mut Report) -> Vec<Config> {
        let convert = |source_code::Config { line, name, value }: &source_code::Config| {
            let line = section.lines.start + line;
            match value {
                Value::Known(value) => Config::new(line, name.clone(), Some(value.clone()), report),
                Value::Unknown(cause) => Config::unknown(line, name, cause),
                Value::Property(value) => {
                    self.resolve(&Setting { line, name: name.clone(), value: value.clone() }, report)
                }
            }
        };
        found.iter().map(convert).collect()
    }

    fn resolve(&self, setting: &Setting, report: &mut Report) -> Config {
        let Some(SpringFile { section, boot }) = self.file_with(&setting.value) else {
            let mut variables = Variables::new(placeholders::Syntax::Spring, &[]);
            variables.unread = self.is_incomplete.then(|| "the application's properties".to_string());
            return variables.config(setting, &setting.name, report);
        };
        // We now know which client uses this property, so it cannot affect the other clients.
        report.mentions.retain(|it| it.overrides || it.name != setting.name || !section.has_line(it.line));
        boot.variables.config(setting, &setting.name, report)
    }
}

#[derive(Clone)]
pub(super) struct Client<'a> {
    pub section: &'a Section,
    pub found: source_code::Client,
    /// Whether this is a Spring producer or consumer factory, as opposed to a listener or a `KafkaTemplate`.
    pub is_factory: bool,
    /// Whether this factory replaces the default factory that Spring Boot would create.
    pub is_default_factory: bool,
    pub republishes: Option<Origin>,
    /// The config object that the client receives from another file.
    pub supplier: Option<(&'a Section, Vec<source_code::Config>)>,
}

impl<'a> Client<'a> {
    pub fn new(section: &'a Section, found: source_code::Client, text: &str) -> Client<'a> {
        let (builder, beans) = match found.role {
            source_code::Role::Producer => ("buildProducerProperties", [" ProducerFactory<", "KafkaTemplate"]),
            source_code::Role::Consumer => {
                ("buildConsumerProperties", [" ConsumerFactory<", "kafkaListenerContainerFactory"])
            }
        };
        let is_factory = found.framework.is_some_and(|it| it == Framework::SpringFactory || text.contains(builder));
        let is_default_factory = is_factory && text.contains("@Bean") && beans.iter().any(|bean| text.contains(bean));
        Client { section, found, is_factory, is_default_factory, republishes: None, supplier: None }
    }

    pub fn role(&self) -> Role {
        if self.found.role == source_code::Role::Producer { Role::Producer } else { Role::Consumer }
    }

    pub fn add(&self, scope: &Scope, draft: &mut Draft) {
        clients::add(self.configs(scope, &mut draft.report), self.application(scope), draft);
    }

    pub fn configs(&self, scope: &Scope, report: &mut Report) -> Vec<Config> {
        let mut configs = Vec::new();
        for own in &self.found.configs {
            let is_same = |it: &&source_code::Config| (&it.name, &it.value) == (&own.name, &own.value);
            let supplied =
                self.supplier.as_ref().and_then(|(section, all)| Some((*section, all.iter().find(is_same)?)));
            let (section, config) = supplied.unwrap_or((self.section, own));
            configs.extend(scope.configs(section, std::slice::from_ref(config), report));
        }
        configs.retain(|config| clients::role(config).is_none_or(|role| role == self.role()));
        configs.into_iter().map(|config| Config { role: Some(self.role()), ..config }).collect()
    }

    pub fn line(&self) -> usize {
        self.section.lines.start + self.found.line
    }

    pub fn application(&self, scope: &Scope) -> Application {
        let (found, start) = (&self.found, self.section.lines.start);
        let library = match found.library {
            Some(id) => (id, found.library_line.map_or(Origin::Assumed, |line| Origin::read(start + line))),
            None => ("java", Origin::unknown(self.line(), "code whose client library is unknown")),
        };
        Application {
            library: Some(library),
            role: Some(self.role()),
            line: Some(self.line()),
            syntax: Some(Syntax::Code(found.syntax.clone())),
            unseen: found.unseen.as_ref().map(|unseen| Origin::unknown(start + unseen.line, &unseen.cause)),
            topics: found.topics.iter().filter_map(|name| scope.topic(name)).collect(),
            channel: Some(self.name().to_string()),
            is_standalone: found.is_standalone,
            republishes: self.republishes.clone(),
            ..Application::default()
        }
    }

    /// Returns a name for the client: the file name, or the folder name for a generic file such as `main.go`.
    fn name(&self) -> &str {
        let folder = paths::split(self.section.folder().trim_end_matches("/src")).1;
        match self.section.file_name().rsplit_once('.').filter(|_| paths::is_code(&self.section.name)) {
            Some(("main" | "index" | "Program" | "__init__", _)) if !["", ".", "..", "src"].contains(&folder) => folder,
            Some((stem, _)) => stem,
            None => self.role().noun(),
        }
    }
}
