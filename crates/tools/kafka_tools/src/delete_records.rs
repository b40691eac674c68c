//! kafka-delete-records.sh: moves the log start offsets of the partitions in a JSON file.
//!
//! Follows `DeleteRecordsCommand` of 4.3.1. A partition that fails gets a line of its own, and the tool still exits
//! with 0.

use engine::command::{Outcome, PartitionName};
use engine::topic_names::check_name;
use engine::{Command, Observer, Status, Timeline};

use crate::client::{API_TIMEOUT, act};
use crate::describe::partition_name;
use crate::exception::Exception;
use crate::java_order::{duplicates, hash_order, partition_hash};
use crate::options::{OptionSpec, Options, option};
use crate::stop::{Stop, help_or_version, rejected};
use crate::{Input, Printed, json};

const PURPOSE: &str = "This tool helps to delete records of the given partitions down to the specified offset.";
/// Entries of one file: each becomes a command, and a share link holds them all.
const PARTITIONS_MAX: usize = 1_000;

/// Every option, in name order.
pub(crate) const OPTIONS: &[OptionSpec] = &[
    option("bootstrap-server", "host:port", "A broker to connect to."),
    option("command-config", "file", "Admin client configs; ignored by this console."),
    option("help", "", "Show this list."),
    option(
        "offset-json-file",
        "file",
        "JSON such as {\"partitions\":[{\"topic\":\"a\",\"partition\":0,\"offset\":5}]}.",
    ),
    option("version", "", "Show Kafka's version."),
];

/// Runs the tool.
pub(crate) fn run<O: Observer>(timeline: &mut Timeline<O>, words: &[String], input: &Input) -> Printed {
    let mut printed = Printed::default();
    let stopped = read(words, input).and_then(|offsets| delete(timeline, &offsets, &mut printed));
    if let Some(exception) = stopped.err().and_then(|stop| stop.print(OPTIONS, &mut printed)) {
        printed.err(&format!("{}\n{}\n", exception.text(), exception.trace()));
    }
    printed
}

/// The partitions and their new log start offsets, in the order in which the tool prints them.
fn read(words: &[String], input: &Input) -> Result<Vec<(PartitionName, i64)>, Stop> {
    let options = Options::read(OPTIONS, words).map_err(rejected)?;
    help_or_version(words, |name| options.has(name), PURPOSE)?;
    options.require(&["bootstrap-server", "offset-json-file"]).map_err(Stop::Usage)?;
    options.text("bootstrap-server").map_err(rejected)?;
    let file = options.text("offset-json-file").map_err(rejected)?.unwrap_or_default();
    let offsets = entries(input.json(file)?)?;
    let partitions: Vec<PartitionName> = offsets.iter().map(|(partition, _)| partition.clone()).collect();
    let repeated: Vec<String> = duplicates(&partitions, partition_hash).iter().map(partition_name).collect();
    if !repeated.is_empty() {
        let text = format!("Offset json file contains duplicate topic partitions: {}", repeated.join(","));
        return Err(Stop::of_tools("AdminCommandFailedException", text));
    }
    Ok(hash_order(offsets, |(partition, _)| partition_hash(partition)))
}

fn entries(text: &str) -> Result<Vec<(PartitionName, i64)>, Stop> {
    let root = json::parse_tersely(text)?;
    json::check_version(&root)?;
    let missing = || Stop::of_tools("AdminOperationException", "Missing partitions field");
    let listed = json::entries(json::optional(&root, "partitions")?.ok_or_else(missing)?)?;
    if listed.len() > PARTITIONS_MAX {
        return Err(Stop::Terse(format!(
            "This console deletes records of at most {PARTITIONS_MAX} partitions at once."
        )));
    }
    listed.iter().map(|entry| Ok((json::partition(entry)?, json::long(json::field(entry, "offset")?)?))).collect()
}

fn delete<O: Observer>(
    timeline: &mut Timeline<O>,
    offsets: &[(PartitionName, i64)],
    printed: &mut Printed,
) -> Result<(), Stop> {
    printed.out("Executing records delete operation\nRecords delete operation completed:\n");
    let deadline = timeline.now() + API_TIMEOUT;
    let mut commands = Vec::new();
    for (PartitionName { topic, partition }, before_offset) in offsets.iter().cloned() {
        commands.push(match act(timeline, Command::DeleteRecords { topic, partition, before_offset }) {
            Ok(outcome) => Some(outcome.command),
            // The Admin client keeps looking for the leader of a partition that does not exist.
            Err(error) if matches!(error.code, "command.unknown_topic" | "command.unknown_partition") => None,
            Err(error) => return Err(Stop::Refused(error)),
        });
    }
    for ((partition, _), command) in offsets.iter().zip(commands) {
        let name = partition_name(partition);
        if check_name(&partition.topic).is_err() {
            let text =
                format!("Failed to fetch metadata for partition {name} due to invalid topic `{}`", partition.topic);
            printed.out(&format!(
                "partition: {name}\terror: org.apache.kafka.common.errors.InvalidTopicException: {text}\n"
            ));
            continue;
        }
        let finished = |timeline: &Timeline<O>| timeline.outcome(command?).filter(|it| it.status != Status::Pending);
        while finished(timeline).is_none() {
            if timeline.peek().is_none_or(|next| next.time > deadline) || !timeline.step_entry() {
                timeline.advance_to(deadline);
                break;
            }
        }
        printed.out(&format!("partition: {name}\t{}\n", result(finished(timeline))));
    }
    Ok(())
}

fn result(outcome: Option<Outcome>) -> String {
    let low_watermark = outcome.as_ref().and_then(|outcome| outcome.partitions.first()?.low_watermark);
    match (outcome.and_then(|outcome| outcome.error), low_watermark) {
        (Some(error), _) => format!("error: {}", Exception::of_kafka(&error).line()),
        (None, Some(offset)) => format!("low_watermark: {offset}"),
        (None, None) => format!("error: {}", Exception::timeout("deleteRecords").line()),
    }
}

#[cfg(test)]
mod tests {
    use engine::{Scenario, Timeline};

    use crate::Printed;

    /// A cluster whose partition `dr-0` has ten records.
    fn cluster() -> Timeline {
        let json = r#"{ "name": "t", "topic": [{ "name": "dr", "preload": [{ "partition": 0, "records": 10 }] }] }"#;
        let scenario: Scenario = inputs::scenario_from_json(json).expect("a valid scenario");
        let mut timeline = Timeline::new(scenario, ()).expect("a valid scenario");
        timeline.advance_to(engine::Time::from_millis(100));
        timeline
    }

    fn run(timeline: &mut Timeline, file: &str) -> Printed {
        crate::harness::run(
            timeline,
            &format!("kafka-delete-records.sh --bootstrap-server b --offset-json-file '{file}'"),
        )
    }

    fn entry(topic: &str, offset: i64) -> String {
        format!(r#"{{"topic":"{topic}","partition":0,"offset":{offset}}}"#)
    }

    #[test]
    fn the_log_start_offset_moves_as_recorded() {
        let mut timeline = cluster();
        let out_of_range = "error: org.apache.kafka.common.errors.OffsetOutOfRangeException: The requested offset is \
                            not within the range of offsets maintained by the server.";
        let steps = [(3, "low_watermark: 3"), (2, "low_watermark: 3"), (11, out_of_range), (-1, "low_watermark: 10")];
        for (offset, result) in steps {
            let printed = run(&mut timeline, &format!(r#"{{"partitions":[{}],"version":1}}"#, entry("dr", offset)));
            let expected = format!(
                "Executing records delete operation\nRecords delete operation completed:\npartition: dr-0\t{result}\n"
            );
            assert_eq!((printed.exit, printed.stdout), (0, expected));
        }
    }

    #[test]
    fn a_missing_topic_times_out_and_the_others_are_deleted() {
        let file = format!(r#"{{"partitions":[{},{}]}}"#, entry("gone", 1), entry("dr", 4));
        let stdout = run(&mut cluster(), &file).stdout;
        assert!(stdout.contains("dr-0\tlow_watermark: 4\n"), "{stdout}");
        assert!(stdout.contains("gone-0\terror: org.apache.kafka.common.errors.TimeoutException"), "{stdout}");
    }

    #[test]
    fn a_bad_file_is_rejected_with_its_cause() {
        let twice = format!(r#"{{"partitions":[{},{}]}}"#, entry("dr", 1), entry("dr", 2));
        for (file, message) in [
            (r#"{"version":1}"#, "Missing partitions field"),
            (r#"{"version":2}"#, "Not supported version field value 2"),
            ("{", "The input string is not a valid JSON"),
            (r#"{"partitions":[{}]}"#, "No such field exists: `topic`"),
            (&twice, "Offset json file contains duplicate topic partitions: dr-0"),
            ("none.json", "Unable to read file none.json"),
        ] {
            let printed = run(&mut cluster(), file);
            assert_eq!((printed.exit, printed.stderr.lines().next()), (1, Some(message)));
        }
    }
}
