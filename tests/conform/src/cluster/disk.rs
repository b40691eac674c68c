//! Files of partitions: segments, directories, checkpoints, and kafka-dump-log.sh on one of them.
//!
//! The records in them are in `logs.rs`.

use engine::log_view::{BatchInSegment, LogView, SegmentView};
use kafka_tools::{Input, Invocation, Printed, Tool};
use serde_json::{Map, Value, json};

use super::replay::{Replay, partition_name, text};
use super::text::with_placeholders;

/// What precedes producer ids in a decoded record, and the key's size, which is that of an id with a suffix that the
/// recording leaves out.
const UNSTABLE_IN_DUMPS: [&str; 4] = ["\"producerId\":", "\"previousProducerId\":", "\"nextProducerId\":", "keySize: "];

impl Replay {
    pub fn show_disk(&mut self, verb: &str, step: &Value) -> Result<(), String> {
        let name = &step["partition"].as_str().map_or_else(|| self.only_partition(), |name| Ok(name.to_owned()))?;
        let got = match verb {
            "dump_log" => return self.dump_log(name, step),
            "segments" => {
                let directory = self.leader_directory(name)?;
                let segments: Vec<Value> = directory.segments.iter().map(segment).collect();
                with_ends(&directory, json!({ "segments": segments }))
            }
            "list_partition_directory" => {
                let directory = match step["on"].as_u64() {
                    Some(broker) => self.directory(name, broker as u32)?,
                    None => self.leader_directory(name)?,
                };
                let file = |(file, bytes): &(String, u64)| json!({ "name": file, "bytes": bytes });
                let files: Vec<Value> = directory.files.iter().map(file).collect();
                with_ends(&directory, json!({ "files": files }))
            }
            "leader_epoch_checkpoint" => self.on_each_replica(name, |directory| {
                let lines: String =
                    directory.epochs.iter().map(|(epoch, start)| format!("{epoch} {start}\n")).collect();
                Value::from(format!("0\n{}\n{lines}", directory.epochs.len()))
            })?,
            _ => self.replica_offsets(name)?,
        };
        self.compare("saw", &step["saw"], &got)
    }

    /// What a directory shows, by the broker that has it.
    pub fn on_each_replica(&self, name: &str, show: impl Fn(&LogView) -> Value) -> Result<Value, String> {
        let mut shown = Map::new();
        for broker in self.partition(name)?.replicas {
            shown.insert(format!("broker_{broker}"), show(&self.directory(name, broker)?));
        }
        Ok(Value::Object(shown))
    }

    fn replica_offsets(&self, name: &str) -> Result<Value, String> {
        let partition = self.partition(name)?;
        let mut shown = Map::new();
        for log in &partition.logs {
            let ends = json!({ "leo": log.log_end_offset, "checkpointed_hw": log.checkpointed_high_watermark });
            shown.insert(format!("broker_{}", log.broker), ends);
        }
        shown.insert("leader".to_owned(), Value::from(partition.leader));
        Ok(Value::Object(shown))
    }

    fn dump_log(&mut self, name: &str, step: &Value) -> Result<(), String> {
        let mut options: Vec<&str> =
            step["options"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        options.extend((step["print_data_log"] == true).then_some("--print-data-log"));
        let printed = self.run_dump_log(name, text(step, "file")?, &options)?;
        // Some recordings leave the broker out of the directory's name.
        let mut saw = step["saw"].clone();
        if let Some(stdout) = saw["stdout"].as_str() {
            let directory = format!("/<log.dirs>{}/", self.reading_broker(name)?);
            saw["stdout"] = Value::from(stdout.replace("/<log.dirs>/", &directory));
        }
        self.compare_printed(&saw, &printed)
    }

    /// The decoded records of a transactional id, in the partition of `__transaction_state` that holds them.
    pub fn dump_transaction_log(&mut self, step: &Value) -> Result<(), String> {
        self.settle_instant();
        let wanted = text(step, "only_lines_with")?;
        let known = self.snapshot().transactions;
        let found = known.iter().find(|known| known.transactional_id.contains(wanted)).or(known.first());
        let name = format!("__transaction_state-{}", found.ok_or("there is no transactional id")?.partition);
        let printed = self.run_dump_log(&name, text(step, "file")?, &["--transaction-log-decoder"])?;
        let lines: Vec<&str> = printed.stdout.lines().filter(|line| line.contains(wanted)).collect();
        let expected = step["saw"]["payload_lines"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let expected: Vec<String> = expected.map(|line| with_placeholders(line, &UNSTABLE_IN_DUMPS)).collect();
        self.compare("saw.payload_lines", &json!(expected), &json!(lines))
    }

    fn run_dump_log(&mut self, name: &str, file: &str, options: &[&str]) -> Result<Printed, String> {
        let path = format!("{}/{name}/{file}", kafka_tools::place::log_dir(self.reading_broker(name)?));
        let arguments = options.iter().chain(&["--files", &path]).map(|word| (*word).to_owned()).collect();
        Ok(kafka_tools::invoke(
            &mut self.timeline,
            &Invocation { tool: Tool::DumpLog, arguments, input: Input::default() },
        ))
    }

    /// The leader, or the first replica if there is no leader.
    fn reading_broker(&self, name: &str) -> Result<u32, String> {
        let partition = self.partition(name)?;
        partition.leader.or(partition.replicas.first().copied()).ok_or_else(|| format!("{name} has no replica"))
    }

    /// The leader's directory of a partition.
    pub fn leader_directory(&self, name: &str) -> Result<LogView, String> {
        self.directory(name, self.reading_broker(name)?)
    }

    /// A replica's directory.
    pub fn directory(&self, name: &str, broker: u32) -> Result<LogView, String> {
        let (topic, partition) = partition_name(name)?;
        let found = self.timeline.log_view(broker, topic, partition);
        found.ok_or_else(|| format!("broker {broker} has no replica of {name}"))
    }

    /// The segments of the leader, to see whether they change.
    pub fn leader_segments(&self, name: &str) -> Result<Vec<SegmentView>, String> {
        Ok(self.leader_directory(name)?.segments)
    }

    /// All batches of a directory, in order.
    pub fn batches_on(&self, directory: &LogView) -> Vec<BatchInSegment> {
        let LogView { broker, topic, partition, .. } = directory;
        let of = |segment: &SegmentView| self.timeline.batches(*broker, topic, *partition, segment.base_offset);
        directory.segments.iter().flat_map(of).collect()
    }
}

fn segment(segment: &SegmentView) -> Value {
    let or_none = |offset: Option<u64>| offset.map_or(-1, |offset| offset as i64);
    json!({
        "file": format!("{:020}.log", segment.base_offset),
        "bytes": segment.size_bytes,
        "first_batch_base_offset": or_none(segment.first_batch_base_offset),
        "last_offset": or_none(segment.last_offset),
        "batches": segment.batch_count,
    })
}

fn with_ends(directory: &LogView, mut shown: Value) -> Value {
    shown["log_start_offset"] = Value::from(directory.log_start_offset);
    shown["log_end_offset"] = Value::from(directory.log_end_offset);
    shown
}
