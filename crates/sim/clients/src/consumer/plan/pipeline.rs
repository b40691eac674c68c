//! A validated consume-transform-produce application, read from the `app.` configs of a consumer.

use std::collections::BTreeMap;
use std::rc::Rc;

use config::application::{self, COMMIT};
use config::input::NAME_CHARS_MAX;
use config::pipeline::{
    OUTPUT_TOPIC, PRODUCER_PREFIX, PRODUCER_SUFFIX, TRANSACTIONAL_ID_PREFIX, is_config, producer_name,
};
use protocol::error::InputError;
use protocol::ids::Name;
use protocol::spec::{ConsumerSpec, ProducerSpec};
use protocol::topic_names::check_name;

use crate::consumer::settings::MemberConfig;
use crate::producer::plan::ProducerPlan;

const AUTO_COMMIT: &str = "enable.auto.commit";
const TRANSACTIONAL_ID: &str = "transactional.id";

/// Where an application writes, and with which producer.
#[derive(Clone, Debug)]
pub struct PipelinePlan {
    pub topic: Name,
    pub producer: Rc<ProducerPlan>,
}

/// The configs for the client library. An application that commits disables auto-commit by default.
pub(super) fn library_configs(spec: &ConsumerSpec) -> BTreeMap<String, String> {
    let mut configs = application::enabled(&spec.configs);
    configs.retain(|name, _| !is_config(name) && application::DEFINITIONS.iter().all(|own| own.name != name.as_str()));
    if spec.configs.contains_key(OUTPUT_TOPIC) || spec.configs.contains_key(COMMIT) {
        configs.entry(AUTO_COMMIT.to_string()).or_insert_with(|| "false".to_string());
    }
    configs
}

/// An error in the config `name` of the consumer at `path`.
pub(crate) fn invalid(path: &str, name: &str, text: impl Into<String>) -> InputError {
    InputError::new("scenario.config", text).at(format!("{path}.configs.\"{name}\""))
}

impl PipelinePlan {
    /// The application of a consumer, if it has one; `path` is the consumer's place in the input.
    pub fn new(spec: &ConsumerSpec, member: &MemberConfig, path: &str) -> Result<Option<PipelinePlan>, InputError> {
        let Some(topic) = spec.configs.get(OUTPUT_TOPIC).map(|topic| topic.trim()) else {
            let Some(name) = spec.configs.keys().find(|name| is_config(name)) else { return Ok(None) };
            let text = format!("{name} has no effect without {OUTPUT_TOPIC}.");
            return Err(invalid(path, name, text).hint("Set the output topic, or remove this config."));
        };
        check_name(topic).map_err(|error| invalid(path, OUTPUT_TOPIC, format!("{}.", error.message)))?;
        if member.group.is_none() {
            let text = "The application commits offsets, so its consumer needs a group.id.";
            return Err(invalid(path, OUTPUT_TOPIC, text));
        }
        if spec.copy_to.is_some() {
            let text = format!("A consumer takes only one of copy_to and {OUTPUT_TOPIC}. Remove the other.");
            return Err(invalid(path, OUTPUT_TOPIC, text));
        }
        let mut producer = producer(spec, path)?;
        producer.configs.insert(OUTPUT_TOPIC.into(), topic.into());
        let plan = PipelinePlan { topic: topic.into(), producer: Rc::new(producer) };
        if plan.is_transactional() && member.auto_commit.is_some() {
            let text = "Auto-commit would commit offsets outside the transaction.";
            return Err(invalid(path, AUTO_COMMIT, text).hint("Set enable.auto.commit to false."));
        }
        Ok(Some(plan))
    }

    /// Whether it writes in transactions.
    pub fn is_transactional(&self) -> bool {
        self.producer.settings.transactional_id.is_some()
    }

    /// The error for an application whose producer cannot have its name.
    pub fn name_taken(&self, path: &str) -> InputError {
        let text = format!("This consumer's producer is named \"{}\", and that name is taken.", self.producer.name);
        InputError::new("scenario.name", text).at(format!("{path}.name")).hint("Rename the consumer.")
    }
}

/// The application's producer, of the same library as its consumer.
fn producer(spec: &ConsumerSpec, path: &str) -> Result<ProducerPlan, InputError> {
    let longest = NAME_CHARS_MAX - PRODUCER_SUFFIX.len();
    if spec.name.chars().count() > longest {
        let text = format!("The name of a consumer with {OUTPUT_TOPIC} is limited to {longest} characters.");
        return Err(InputError::new("scenario.name", text).at(format!("{path}.name")));
    }
    let own =
        |(name, value): (&String, &String)| Some((name.strip_prefix(PRODUCER_PREFIX)?.to_string(), value.clone()));
    let mut configs = BTreeMap::from_iter(spec.configs.iter().filter_map(own));
    if configs.contains_key(TRANSACTIONAL_ID) {
        let text = "Members with the same transactional.id would fence each other.";
        let hint = format!("Set {TRANSACTIONAL_ID_PREFIX} instead: each member appends its name to it.");
        return Err(invalid(path, &format!("{PRODUCER_PREFIX}{TRANSACTIONAL_ID}"), text).hint(hint));
    }
    if let Some(prefix) = spec.configs.get(TRANSACTIONAL_ID_PREFIX).map(|prefix| prefix.trim()) {
        if prefix.is_empty() {
            let hint = "Remove the config to turn transactions off.";
            return Err(invalid(path, TRANSACTIONAL_ID_PREFIX, "The prefix must not be empty.").hint(hint));
        }
        configs.insert(TRANSACTIONAL_ID.to_string(), format!("{prefix}{}", spec.name));
    }
    let producer = ProducerSpec {
        name: producer_name(&spec.name),
        client: spec.client.clone().unwrap_or_else(|| "java".to_string()),
        configs,
        workload: None,
        metadata_age: None,
        random_start: None,
        only: Vec::new(),
    };
    // Report an error under the config's name in the consumer's configs.
    ProducerPlan::new(&producer, "").map_err(|error| {
        let name = error.path.strip_prefix(".configs.\"").and_then(|rest| rest.strip_suffix('"'));
        let at = match name {
            Some(TRANSACTIONAL_ID) => format!("{path}.configs.\"{TRANSACTIONAL_ID_PREFIX}\""),
            Some(name) => format!("{path}.configs.\"{PRODUCER_PREFIX}{name}\""),
            None => format!("{path}{}", error.path),
        };
        error.at(at)
    })
}
