//! The verb `producer`: a constructor that succeeds, warns or refuses its configs.

use std::collections::BTreeMap;

use engine::client::configs::{ConfigLibrary, check_together};
use engine::scenario::ProducerSpec;
use engine::{Command, KafkaError};
use serde_json::{Value, json};

use super::super::replay::text;
use super::super::sends::java;
use super::super::setup::texts;
use super::{Library, errors, given};

/// The config that the Python binding reads itself, and only as a `bool`.
const ONLY_ERRORS: &str = "delivery.report.only.error";

impl Library {
    pub(super) fn producer(&mut self, step: &Value) -> Result<(), String> {
        let mut configs = BTreeMap::new();
        if self.family == "librdkafka-transactions" {
            configs.insert("linger.ms".to_owned(), "0".to_owned());
        }
        configs.extend(texts(&step["producer_configs"]));
        configs.extend(given(step, "transactional.id").map(|id| ("transactional.id".to_owned(), id)));
        let got = match check_together(ConfigLibrary::Librdkafka, &configs) {
            Ok(warnings) => {
                self.start(text(step, "p")?, configs)?;
                let lines = warnings.iter().map(|warning| &warning.text);
                json!({ "ok": true, "log": lines.collect::<Vec<_>>() })
            }
            Err(refusal) if refusal.name == ONLY_ERRORS => {
                let message = format!("Expected {ONLY_ERRORS} to be bool type, not str");
                json!({ "ok": false, "thrown": { "class": "TypeError", "message": message } })
            }
            Err(refusal) => {
                let error = KafkaError::new("_INVALID_ARG", "", refusal.message);
                json!({ "ok": false, "thrown": errors::raised(&error, "") })
            }
        };
        self.replay.compare("saw", &comparable(&step["saw"]), &got)
    }

    fn start(&mut self, name: &str, configs: BTreeMap<String, String>) -> Result<(), String> {
        let is_cut_off = configs.get("bootstrap.servers").is_some_and(|servers| servers == "<closed port>");
        let spec = ProducerSpec { name: name.to_owned(), client: "librdkafka".to_owned(), ..java(configs) };
        self.replay.timeline.act(Command::Producer(spec)).map_err(|error| error.to_string())?;
        for broker in self.replay.broker_ids().into_iter().filter(|_| is_cut_off) {
            self.at_once(Command::CutLink { from: name.to_owned(), to: format!("broker-{broker}") })?;
        }
        self.at_once(Command::StopPoll { consumer: name.to_owned() })
    }
}

/// Without the level of a log line, and without the line feed that ends the error for a value out of range.
fn comparable(saw: &Value) -> Value {
    let mut saw = saw.clone();
    if let Some(Value::String(text)) = saw.pointer_mut("/thrown/error/text") {
        text.truncate(text.trim_end().len());
    }
    for line in saw.get_mut("log").and_then(Value::as_array_mut).into_iter().flatten() {
        if let Some((_, text)) = line.as_str().and_then(|line| line.split_once("CONFWARN: ")) {
            *line = Value::from(text);
        }
    }
    saw
}
