//! A tool's producer: a client of the simulation that is started, given records and closed by commands.

use std::collections::BTreeMap;

use engine::scenario::ProducerSpec;
use engine::{Command, Duration, InputError, Observer, Outcome, Timeline};

use crate::Printed;
use crate::client::{act, ask, free_name, reserve_commands};
use crate::client_options::remove_overridden;
use crate::exception::Exception;
use crate::stop::Stop;

/// How long a tool waits for records to be delivered: longer than the default timeout of both clients.
pub(crate) const DELIVERY_MAX: Duration = Duration::from_secs(330);
/// Commands that a tool needs besides its records: start, close, and the calls of a transaction.
const COMMANDS: usize = 5;

/// A line of input as a record.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Line {
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) key: Option<String>,
    pub(crate) value: Option<String>,
}

/// A producer that has started.
pub(crate) struct Producer {
    /// Its name in commands and views.
    pub(crate) name: String,
    /// The number of the command that started it.
    start: u64,
}

impl Producer {
    /// Starts a producer of a client in the catalogue, if the run has room for `record_count` calls of `send`.
    pub(crate) fn start<O: Observer>(
        timeline: &mut Timeline<O>,
        name: &str,
        client: &str,
        mut configs: BTreeMap<String, String>,
        record_count: usize,
    ) -> Result<Producer, Stop> {
        reserve_commands(timeline, record_count + COMMANDS)?;
        remove_overridden(&mut configs);
        let name = free_name(timeline, name);
        let spec = ProducerSpec { name: name.clone(), client: client.to_string(), configs, ..Default::default() };
        let start = act(timeline, Command::Producer(spec)).map_err(refused)?.command;
        Ok(Producer { name, start })
    }

    /// False if the timeline has gone back to before its start.
    pub(crate) fn has_started<O: Observer>(&self, timeline: &Timeline<O>) -> bool {
        timeline.commands().get(self.start as usize).is_some_and(|start| start.moment <= timeline.moment())
    }

    /// Calls `send`. The outcome is pending until the record is acknowledged.
    pub(crate) fn send<O: Observer>(
        &self,
        timeline: &mut Timeline<O>,
        topic: &str,
        partition: Option<i32>,
        line: &Line,
    ) -> Result<Outcome, Stop> {
        let command = Command::Send {
            producer: self.name.clone(),
            topic: topic.to_string(),
            key: line.key.clone(),
            key_encoding: None,
            value_encoding: None,
            value: line.value.clone(),
            value_bytes: None,
            partition,
            timestamp_ms: None,
            headers: line.headers.clone(),
        };
        act(timeline, command).map_err(Stop::Refused)
    }

    /// Closes it, which waits for in-flight records.
    pub(crate) fn close<O: Observer>(&self, timeline: &mut Timeline<O>, printed: &mut Printed) -> Result<(), Stop> {
        if ask(timeline, Command::Close { producer: self.name.clone(), timeout_ms: None }, DELIVERY_MAX)?.is_none() {
            printed.err(&format!("Note: the producer still has records to deliver after {DELIVERY_MAX}.\n"));
        }
        Ok(())
    }
}

/// An invalid config ends the tool as in Kafka; any other refusal is the simulator's.
fn refused(error: InputError) -> Stop {
    match error.message.strip_prefix("ConfigException: ") {
        Some(text) => Stop::Failed(Exception::new("org.apache.kafka.common.config.ConfigException", text)),
        None => Stop::Refused(error),
    }
}
