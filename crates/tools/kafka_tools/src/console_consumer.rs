//! kafka-console-consumer.sh: a Java consumer that prints each record through a formatter.
//!
//! Follows `ConsoleConsumer` of 4.3.1.

mod arguments;
mod coordinator_json;
mod deserializer;
mod formatter;

#[cfg(test)]
mod tests;

use config_keys::names::AUTO_COMMIT;
use engine::scenario::ConsumerSpec;
use engine::{Observer, Timeline};

use crate::client::group_number;
use crate::exception::Exception;
use crate::process::{Application, Consumer, Ending, Item, JVM_INTERRUPTED, Limits, PRINTED_RECORDS_MAX, Process};
use crate::stop::Stop;
use crate::{Input, Printed};
use arguments::Arguments;
pub(crate) use arguments::OPTIONS;
pub(crate) use coordinator_json::transaction_fields;
use formatter::Formatter;

/// The consumer's name in the views, its default client id, and the prefix of a generated group id.
const NAME: &str = "console-consumer";

struct ConsoleConsumer {
    formatter: Formatter,
    messages_max: Option<u64>,
    skips_errors: bool,
    count: u64,
    /// What the formatter threw.
    failure: Option<Exception>,
}

/// Starts the tool.
pub(crate) fn start<O: Observer>(timeline: &mut Timeline<O>, words: &[String], input: &Input) -> Process {
    let mut printed = Printed::default();
    let started = Arguments::read(words, input, &mut printed).and_then(|arguments| {
        // The tool closes its consumer before the first poll, so nothing reaches the cluster.
        let consumer = (arguments.messages_max != Some(0)).then(|| consumer(timeline, &arguments)).transpose()?;
        Ok((arguments, consumer))
    });
    let (Arguments { formatter, messages_max, skips_errors, timeout, .. }, consumer) = match started {
        Ok(started) => started,
        Err(stop) => return Process::failed(stop, OPTIONS, printed),
    };
    let mut application = ConsoleConsumer { formatter, messages_max, skips_errors, count: 0, failure: None };
    let Some(consumer) = consumer else {
        application.finish(Ending::Done, &mut printed);
        return Process::exited(printed);
    };
    let limits = Limits { timeout, has_goal: messages_max.is_some(), records_max: PRINTED_RECORDS_MAX };
    Process::consuming(consumer, Box::new(application), limits, printed)
}

fn consumer<O: Observer>(timeline: &mut Timeline<O>, arguments: &Arguments) -> Result<Consumer, Stop> {
    let mut configs = arguments.configs.clone();
    if !configs.contains_key("group.id") {
        configs.insert("group.id".to_string(), format!("{NAME}-{}", group_number(timeline)));
        configs.entry(AUTO_COMMIT.to_string()).or_insert_with(|| "false".to_string());
    }
    let spec = ConsumerSpec { name: NAME.to_string(), configs, ..ConsumerSpec::default() };
    let consumer = Consumer::start(timeline, spec, &arguments.source, arguments.start)?;
    Ok(consumer.with_timestamps(arguments.formatter.prints_timestamp()))
}

impl Application for ConsoleConsumer {
    fn handle(&mut self, item: &Item, printed: &mut Printed) -> bool {
        match item {
            Item::Record(message) => {
                self.count += 1;
                match self.formatter.write(message, &mut printed.stdout) {
                    Ok(()) => {}
                    Err(exception) if self.skips_errors => {
                        log_error("Error processing message, skipping this message", &exception, printed);
                    }
                    Err(exception) => self.failure = Some(exception),
                }
                self.failure.is_none() && self.messages_max != Some(self.count)
            }
            Item::Error(error) => {
                let text = "Error processing message, terminating consumer process";
                log_error(text, &Exception::of_client(error), printed);
                false
            }
            Item::Warning(text) => {
                printed.err(&format!("WARN {text}\n"));
                true
            }
            _ => true,
        }
    }

    fn finish(&mut self, ending: Ending, printed: &mut Printed) -> i32 {
        printed.err(&format!("Processed a total of {} messages\n", self.count));
        if let Some(exception) = &self.failure {
            log_error("Unknown error when running consumer", exception, printed);
            return 1;
        }
        if ending == Ending::Interrupted { JVM_INTERRUPTED } else { 0 }
    }
}

fn log_error(text: &str, exception: &Exception, printed: &mut Printed) {
    printed.err(&format!("ERROR {text}:  (org.apache.kafka.tools.consumer.ConsoleConsumer)\n{}", exception.trace()));
}
