//! What is known about the options of one config object, and how two such objects combine.

use std::collections::BTreeSet;

use crate::graph::Id;
use crate::reading::{Config, Framework, Unseen, Value};
use crate::syntax::Form;
use crate::table::Scope;

const CONDITIONAL: &str = "a conditional assignment";

#[derive(Clone, Default)]
pub(super) struct Options {
    pub configs: Vec<Config>,
    pub topics: Vec<String>,
    pub unseen: Option<Unseen>,
    pub framework: Option<Framework>,
    /// The syntax that the source code uses to set the last option.
    pub style: Option<Style>,
    /// Every key that was found, including unsupported keys.
    pub keys: Vec<Key>,
    pub objects: BTreeSet<Id>,
}

#[derive(Clone)]
pub(super) struct Style {
    pub form: Form,
    pub variable: Option<String>,
    pub has_constant_key: bool,
}

#[derive(Clone)]
pub(super) struct Key {
    pub line: usize,
    pub name: String,
    /// Whether the key contains dots, as in `linger.ms` or `Producer.Timeout`.
    pub is_dotted: bool,
    /// Whether the key applies to producers, consumers or topics. `None` if the key is not supported.
    pub scope: Option<Scope>,
}

impl Options {
    pub fn value(&self, name: &str) -> Option<&Value> {
        self.configs.iter().find(|config| config.name == name).map(|config| &config.value)
    }

    pub fn set(&mut self, config: Config) {
        match self.configs.iter_mut().find(|own| own.name == config.name) {
            Some(own) => *own = config,
            None => self.configs.push(config),
        }
    }

    /// Returns a copy with only the values. The keys, topics and objects are left out, because they need to be
    /// collected only once.
    pub fn values_only(&self) -> Options {
        Options {
            configs: self.configs.clone(),
            unseen: self.unseen.clone(),
            framework: self.framework,
            ..Options::default()
        }
    }

    pub fn has_same_values(&self, other: &Options) -> bool {
        self.configs.len() == other.configs.len()
            && self.unseen.is_some() == other.unseen.is_some()
            && self.configs.iter().all(|config| other.value(&config.name) == Some(&config.value))
    }

    /// Overrides these options with `other`. If `is_certain` is false, every value that would change becomes unknown.
    pub fn overlay(&mut self, mut other: Options, is_certain: bool) {
        if let Some(unseen) = &other.unseen {
            self.configs.iter_mut().for_each(|config| forget(config, &unseen.cause));
        }
        for mut config in std::mem::take(&mut other.configs) {
            if !is_certain && self.value(&config.name) != Some(&config.value) {
                forget(&mut config, CONDITIONAL);
            }
            self.set(config);
        }
        other.style = other.style.filter(|_| is_certain || self.style.is_none());
        self.absorb(other);
    }

    /// Merges the options of two code branches. Values that differ between the branches become unknown.
    pub fn or(mut self, mut other: Options) -> Options {
        let cause = self.unseen.as_ref().or(other.unseen.as_ref()).map_or(CONDITIONAL, |it| &it.cause).to_owned();
        for config in self.configs.iter_mut().filter(|it| other.value(&it.name) != Some(&it.value)) {
            forget(config, &cause);
        }
        for mut config in std::mem::take(&mut other.configs) {
            if self.value(&config.name).is_none() {
                forget(&mut config, &cause);
                self.set(config);
            }
        }
        self.absorb(other);
        self
    }

    /// Merges all fields of `other` except its configs.
    fn absorb(&mut self, other: Options) {
        self.unseen = other.unseen.or(self.unseen.take());
        self.framework = other.framework.or(self.framework);
        self.style = other.style.or(self.style.take());
        self.topics.extend(other.topics);
        self.keys.extend(other.keys);
        self.objects.extend(other.objects);
    }
}

fn forget(config: &mut Config, cause: &str) {
    if !matches!(config.value, Value::Unknown(_)) {
        config.value = Value::Unknown(cause.to_owned());
    }
}
