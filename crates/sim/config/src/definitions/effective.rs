//! Separates the configs that a client uses from those that it ignores.
//!
//! The Java clients accept any name, because serializers, interceptors and frameworks read their own configs from the
//! same map. librdkafka rejects an unknown name, except those that its bindings remove first.

use std::collections::BTreeMap;

use protocol::limits::IGNORED_CONFIGS_MAX;

use super::{ConfigLibrary, ConfigRefusal, Definition, Warning, consumer_definitions, definitions, suggest};

/// Prefixes of the configs of librdkafka's bindings.
const BINDING_PREFIXES: [&str; 2] = ["go.", "dotnet."];
/// Characters of an ignored name that its warning shows.
const SHOWN_CHARS_MAX: usize = 100;

/// A client's configs, split into those that it uses and those that it ignores.
pub struct Effective {
    /// The configs that its library validates and uses.
    pub configs: BTreeMap<String, String>,
    /// One warning per ignored config.
    pub ignored: Vec<Warning>,
}

impl Effective {
    /// For a producer.
    pub fn producer(library: ConfigLibrary, given: &BTreeMap<String, String>) -> Result<Effective, ConfigRefusal> {
        Effective::new(library, "producer", definitions(library), given)
    }

    /// For a consumer or a share consumer.
    pub fn consumer(library: ConfigLibrary, given: &BTreeMap<String, String>) -> Result<Effective, ConfigRefusal> {
        Effective::new(library, "consumer", consumer_definitions(), given)
    }

    fn new(
        library: ConfigLibrary,
        role: &str,
        table: &[Definition],
        given: &BTreeMap<String, String>,
    ) -> Result<Effective, ConfigRefusal> {
        let mut effective = Effective { configs: BTreeMap::new(), ignored: Vec::new() };
        for (name, value) in given {
            let used = match library {
                ConfigLibrary::Librdkafka if BINDING_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) => None,
                ConfigLibrary::Librdkafka => Some(super::librdkafka_more::without_topic_prefix(name)),
                _ => table.iter().find(|known| known.name == name).map(|known| known.name),
            };
            if let Some(used) = used {
                effective.configs.insert(used.to_string(), value.clone());
                continue;
            }
            if effective.ignored.len() == IGNORED_CONFIGS_MAX {
                let text = format!("A client is limited to {IGNORED_CONFIGS_MAX} configs that it does not use.");
                return Err(ConfigRefusal::of_ours(name, text));
            }
            let text = warning(library, role, table, name);
            effective.ignored.push(Warning { name: name.clone(), value: value.clone(), text });
        }
        Ok(effective)
    }
}

fn warning(library: ConfigLibrary, role: &str, table: &[Definition], name: &str) -> String {
    let shown: String = name.chars().take(SHOWN_CHARS_MAX).collect();
    let text = match library {
        ConfigLibrary::Java => format!("\"{shown}\" is not a config of the Java {role} and is ignored."),
        ConfigLibrary::Librdkafka => return format!("\"{shown}\" is a config of a language binding and is ignored."),
        ConfigLibrary::Other => format!("\"{shown}\" is not simulated for this client library and is ignored."),
    };
    match suggest::likely_typo(name, table) {
        Some(hint) => format!("{text} {hint}"),
        None => text,
    }
}
