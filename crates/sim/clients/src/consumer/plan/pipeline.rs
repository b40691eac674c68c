//! A validated consume-transform-produce application.

use std::collections::BTreeMap;
use std::rc::Rc;

use config::input::NAME_CHARS_MAX;
use config::pipeline::{PRODUCER_SUFFIX, producer_name};
use protocol::error::InputError;
use protocol::ids::Name;
use protocol::snapshot::Pipeline;
use protocol::spec::{ConsumerSpec, ProducerSpec};
use protocol::topic_names::check_name;

use crate::consumer::settings::MemberConfig;
use crate::producer::plan::ProducerPlan;

const AUTO_COMMIT: &str = "enable.auto.commit";
const TRANSACTIONAL_ID: &str = "transactional.id";
const PREFIX: &str = "transactional_id_prefix";

/// Where an application writes, and with which producer.
#[derive(Clone, Debug)]
pub struct PipelinePlan {
    pub topic: Name,
    pub producer: Rc<ProducerPlan>,
}

/// The configs for the client library. An application that commits disables auto-commit by default.
pub(super) fn library_configs(spec: &ConsumerSpec) -> BTreeMap<String, String> {
    let mut configs = spec.configs.clone();
    if spec.application.is_pipeline() || spec.application.commit.is_some() {
        configs.entry(AUTO_COMMIT.to_string()).or_insert_with(|| "false".to_string());
    }
    configs
}

/// An error in a field of the application of the consumer at `path`.
pub(super) fn invalid(path: &str, field: &str, text: impl Into<String>) -> InputError {
    InputError::new("scenario.config", text).at(format!("{path}.application.{field}"))
}

/// The field of an application that holds a config of its producer.
fn producer_field(config: &str) -> String {
    format!("producer_configs.\"{config}\"")
}

impl PipelinePlan {
    /// The application of a consumer, if it has one; `path` is the consumer's place in the input.
    pub fn new(spec: &ConsumerSpec, member: &MemberConfig, path: &str) -> Result<Option<PipelinePlan>, InputError> {
        let application = &spec.application;
        let Some(topic) = application.output_topic.as_deref() else {
            let (field, subject) = match application.producer_configs.keys().next() {
                Some(config) => (producer_field(config), format!("The producer config {config}")),
                None if application.is_transactional() => (PREFIX.to_owned(), "A transactional.id prefix".to_owned()),
                None => return Ok(None),
            };
            let text = format!("{subject} has no effect without an output topic.");
            return Err(invalid(path, &field, text).hint("Set the output topic, or remove this value."));
        };
        check_name(topic).map_err(|error| invalid(path, "output_topic", format!("{}.", error.message)))?;
        if member.group.is_none() {
            let text = "The application commits offsets, so its consumer needs a group.id.";
            return Err(invalid(path, "output_topic", text));
        }
        if spec.copy_to.is_some() {
            let text = "A consumer takes only one of copy_to and an output topic. Remove the other.";
            return Err(invalid(path, "output_topic", text));
        }
        let mut producer = producer(spec, path)?;
        producer.pipeline = Some(Pipeline { consumer: spec.name.as_str().into(), output_topic: topic.into() });
        let plan = PipelinePlan { topic: topic.into(), producer: Rc::new(producer) };
        if plan.is_transactional() && member.auto_commit.is_some() {
            let text = "Auto-commit would commit offsets outside the transaction.";
            let error = InputError::new("scenario.config", text).at(format!("{path}.configs.\"{AUTO_COMMIT}\""));
            return Err(error.hint("Set enable.auto.commit to false."));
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
        let text = format!("The name of a consumer with an output topic is limited to {longest} characters.");
        return Err(InputError::new("scenario.name", text).at(format!("{path}.name")));
    }
    let mut configs = spec.application.producer_configs.clone();
    if configs.contains_key(TRANSACTIONAL_ID) {
        let text = "Members with the same transactional.id would fence each other.";
        let hint = "Set the transactional.id prefix instead: each member appends its name to it.";
        return Err(invalid(path, &producer_field(TRANSACTIONAL_ID), text).hint(hint));
    }
    if let Some(prefix) = spec.application.transactional_id_prefix.as_deref().map(str::trim) {
        if prefix.is_empty() {
            let hint = "Remove the prefix to turn transactions off.";
            return Err(invalid(path, PREFIX, "The prefix must not be empty.").hint(hint));
        }
        configs.insert(TRANSACTIONAL_ID.to_string(), format!("{prefix}{}", spec.name));
    }
    let producer = ProducerSpec {
        name: producer_name(&spec.name),
        client: spec.client.clone().unwrap_or_else(|| "java".to_string()),
        configs,
        ..Default::default()
    };
    // Report an error at the field of the consumer that it comes from.
    ProducerPlan::new(&producer, "").map_err(|error| {
        let name = error.path.strip_prefix(".configs.\"").and_then(|rest| rest.strip_suffix('"'));
        let at = match name {
            Some(TRANSACTIONAL_ID) => format!("{path}.application.{PREFIX}"),
            Some(name) => format!("{path}.application.{}", producer_field(name)),
            None => format!("{path}{}", error.path),
        };
        error.at(at)
    })
}
