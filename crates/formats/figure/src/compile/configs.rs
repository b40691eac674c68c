//! Checks Kafka configs. A client would ignore a misspelled one, and the figure would then show the wrong thing.

use std::collections::BTreeMap;

use course::Diagnostic;
use engine::client::configs::{self, ConfigLibrary, Definition};
use engine::ignored;
use moves::variation::KafkaVersion;
use suggest::did_you_mean;

use crate::options::{Options, Setting};
use crate::problem::Reporter;
use crate::story::Story;
use crate::verbs::Role;

const LIBRARIES: [ConfigLibrary; 2] = [ConfigLibrary::Java, ConfigLibrary::Librdkafka];

pub fn map(options: &Options) -> BTreeMap<String, String> {
    let mut map = BTreeMap::new();
    map.extend(options.configs().map(|config| (config.name.clone(), config.value.text.clone())));
    options.restore_defaults(&mut map);
    map
}

/// Whether the coordinator keeps this config for a group, rather than each member for itself.
pub fn is_of_group(name: &str) -> bool {
    configs::group_definitions().iter().any(|known| known.name == name)
}

pub fn check_configs(story: &Story, report: &mut Reporter) {
    let lists = [
        (Role::Topic, &story.topics),
        (Role::Producer, &story.producers),
        (Role::Consumer, &story.consumers),
        (Role::Cluster, &story.brokers),
    ];
    let declared = lists.into_iter().flat_map(|(role, things)| things.iter().map(move |it| (role, &it.options)));
    let acted = story.acts.iter().map(|act| (act.role, &act.options));
    let is_kafka_3 = story.cluster.of_cluster().version == Some(KafkaVersion::V3_9);
    let mut seen = Vec::new();
    for (role, options) in declared.chain(acted).chain([(Role::Cluster, &story.cluster)]) {
        let is_pipeline = options.of_consumer().output.is_some();
        let library = options.of_client().library.map(|library| library.value);
        for config in options.configs() {
            if !seen.contains(&config.place) {
                seen.push(config.place);
                let checked = report.take(check(
                    if is_pipeline && is_of_output(&config.name) { Role::Producer } else { role },
                    config,
                    library,
                    is_kafka_3,
                ));
                if checked.is_some()
                    && matches!(role, Role::Cluster | Role::Broker)
                    && let Some(text) = ignored::broker_config(&config.name, &config.value.text)
                {
                    report.warn(config.place.problem(text, ignored::HINT));
                }
            }
        }
    }
}

/// Whether a config on a pipeline's line is meant for its producer.
pub fn is_of_output(name: &str) -> bool {
    configs::consumer_definition(name).is_none() && configs::definition(ConfigLibrary::Java, name).is_some()
}

fn names(role: Role) -> Vec<&'static str> {
    let definitions: Vec<&Definition> = match role {
        Role::Producer => LIBRARIES.into_iter().flat_map(configs::definitions).collect(),
        Role::Consumer => configs::consumer_definitions()
            .iter()
            .chain(configs::librdkafka_consumer_definitions())
            .chain(configs::group_definitions())
            .collect(),
        Role::Topic => configs::topic_definitions().iter().collect(),
        _ => configs::broker_definitions()
            .iter()
            .chain(engine::spelling::BROKER_SPELLINGS)
            .chain(configs::dynamic_only_definitions())
            .collect(),
    };
    definitions.into_iter().map(|definition| definition.name).collect()
}

fn check(role: Role, config: &Setting, client: Option<&str>, is_kafka_3: bool) -> Result<(), Diagnostic> {
    let (name, value, known) = (config.name.as_str(), &config.value.text, names(role));
    if !known.contains(&name) {
        let owner = [Role::Topic, Role::Producer, Role::Consumer, Role::Cluster]
            .into_iter()
            .find(|it| names(*it).contains(&name));
        let hint = match owner {
            Some(owner) => format!("Put it on a {} line.", owner.noun()),
            None if secrets::is_known(name) => return Ok(()),
            None => did_you_mean(name, &known)
                .unwrap_or("Check the config's name in Kafka's documentation, or remove the config.".to_owned()),
        };
        return Err(config.place.problem(format!("\"{name}\" is not a {} config.", role.noun()), hint));
    }
    let library = client.and_then(partitioner::client).map_or(ConfigLibrary::Java, ConfigLibrary::of);
    let checked = match role {
        _ if is_kafka_3 && configs::is_valid_only_in_kafka_3(name, value) => return Ok(()),
        Role::Producer if configs::definition(library, name).is_some() => configs::validate(library, name, value),
        Role::Consumer if library != ConfigLibrary::Librdkafka && configs::consumer_definition(name).is_some() => {
            configs::validate_consumer(name, value)
        }
        Role::Topic => configs::validate_topic(name, value),
        Role::Cluster | Role::Broker
            if configs::broker_definitions()
                .iter()
                .chain(engine::spelling::BROKER_SPELLINGS)
                .any(|known| known.name == name) =>
        {
            configs::validate_broker(name, value)
        }
        // The engine checks the others when their owner starts.
        _ => return Ok(()),
    };
    checked
        .map(drop)
        .map_err(|it| config.value.place.problem(it.kafka_error().message, "Use a value that Kafka accepts."))
}
