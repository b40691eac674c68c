//! One application at the moment of the picture: its logs, and how far it has got in each input.

use engine::event::{Record, TopicPartition};
use engine::snapshot::{ConsumerSnapshot, Fate, LogRecord};
use engine::transaction::TransactionEvent::{ClientCrashed, ClientFrozen};
use engine::{Event, EventKind, pipeline};
use viewkit::logs::{Log, Topic, has_own_value};
use viewkit::{Input, Run};

use super::application::{Application, Instance};
pub(super) use crate::transaction::fate;

const CHAIN_MAX: usize = 4;

/// An input record: the index of its log in [`Model::inputs`], and its offset.
pub type Source = (usize, u64);

/// Offsets in one input partition.
#[derive(Clone, Copy, Default)]
pub struct Progress {
    pub committed: Option<u64>,
    /// The first input that was read and is not committed, or else the next one to be read.
    pub pending: u64,
    /// The input after the one whose output was written last.
    pub written: u64,
    /// Where the application last went back to.
    pub resumed: Option<u64>,
}

pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub run: &'a Run<'a>,
    pub application: &'a Application,
    pub inputs: Vec<Log<'a>>,
    /// For each of the inputs.
    pub progress: Vec<Progress>,
    pub outputs: Vec<Log<'a>>,
    /// The newest outputs that name their input.
    pub derived: Vec<(Source, &'a LogRecord)>,
    /// What to call an input record and an output record.
    pub nouns: (&'a str, &'a str),
    /// Whether records have the colors of their keys, because none will be repeated.
    pub colors_keys: bool,
}

/// "order" for the topic `orders`, if its name is such a plain plural.
fn noun(topic: &str) -> Option<&str> {
    let stem = topic.strip_suffix('s').filter(|stem| (3..=8).contains(&stem.len()))?;
    let is_irregular = ["s", "u", "i", "ie", "che", "she", "sse", "use", "xe"].iter().any(|end| stem.ends_with(end));
    (!is_irregular && stem.bytes().all(|letter| letter.is_ascii_lowercase())).then_some(stem)
}

impl<'a> Model<'a> {
    /// An application, followed by those that are drawn with it because each reads the output of the one before.
    pub fn chain(input: &'a Input<'a>, first: &'a Application, all: &'a [Application]) -> Vec<Model<'a>> {
        let mut chain = vec![Model::new(input, first)];
        let mut output = &first.output;
        while chain.len() < CHAIN_MAX
            && chain.iter().all(|model| !model.application.inputs.contains(output))
            && let Some(next) = all.iter().find(|it| it.inputs == [&**output])
        {
            chain.push(Model::new(input, next));
            output = &next.output;
        }
        chain
    }

    fn new(input: &'a Input<'a>, application: &'a Application) -> Model<'a> {
        let run = input.run();
        let logs = |name: &'a String| {
            let topic = Topic::new(run, name);
            (0..topic.lane_count().max(1) as u32).map(move |number| topic.log(number))
        };

        // Input records are named after their topic only if there is a single input topic.
        let only_input = if application.inputs.len() == 1 { application.inputs.first() } else { None };
        let input_noun = only_input.and_then(|topic| noun(topic)).unwrap_or("input");
        let is_fault =
            |it: &Event| matches!(it.kind, EventKind::Transaction(ClientCrashed { .. } | ClientFrozen { .. }));
        let mut model = Model {
            input,
            run,
            application,
            inputs: application.inputs.iter().flat_map(logs).collect(),
            progress: Vec::new(),
            outputs: logs(&application.output).collect(),
            derived: Vec::new(),
            colors_keys: !input.subject.may_adjust("commands") && !run.events().any(is_fault),
            nouns: (input_noun, noun(&application.output).unwrap_or("output")),
        };

        // Match the outputs to their inputs first, because the progress is computed from them.
        let entries = model.outputs.iter().flat_map(|log| log.records);
        model.derived = entries.filter_map(|entry| Some((model.source(&entry.record)?, entry))).collect();
        model.progress = model.measure();
        model
    }

    fn measure(&self) -> Vec<Progress> {
        let mut all = vec![Progress::default(); self.inputs.len()];
        // The first offset and the end of what was read since the application last went back.
        let mut read: Vec<Option<(u64, u64)>> = vec![None; all.len()];
        for event in self.run.past {
            if let EventKind::RecordsRead { consumer, partition, first_offset, records } = &event.kind
                && self.application.instances.iter().any(|instance| *instance.name == **consumer)
                && let Some(index) = self.index_of(partition)
            {
                if read[index].take_if(|(_, end)| *first_offset < *end).is_some() {
                    all[index].resumed = Some(*first_offset);
                }
                read[index].get_or_insert((*first_offset, 0)).1 = first_offset + records.len() as u64;
            }
        }

        // Look up the group's committed offsets.
        let groups = self.run.snapshot.group_offsets.iter();
        let own = groups.filter(|offsets| Some(&*offsets.group) == self.application.group.as_deref());
        for (partition, offset) in own.flat_map(|offsets| &offsets.committed) {
            if let Some(index) = self.index_of(partition) {
                all[index].committed = Some(*offset);
            }
        }

        // Find the uncommitted inputs. A copier's outputs do not name their inputs, so its reads count instead.
        for (index, progress) in all.iter_mut().enumerate() {
            let (first, end) = read[index].unwrap_or((self.inputs[index].start, 0));
            let own = self.derived.iter().filter(|(it, entry)| it.0 == index && fate(entry) != Some(Fate::Aborted));
            let latest = own.max_by_key(|(source, entry)| (entry.appended, source.1));
            let written = if self.application.is_copier { end } else { latest.map_or(0, |(source, _)| source.1 + 1) };
            progress.pending = progress.committed.unwrap_or(if self.application.group.is_some() { first } else { end });
            progress.written = if self.application.commits_first { written } else { written.max(progress.pending) };
        }
        all
    }

    pub fn index_of(&self, partition: &TopicPartition) -> Option<usize> {
        self.inputs.iter().position(|log| log.is(partition))
    }

    /// The input that this application made an output from.
    pub fn source(&self, record: &Record) -> Option<Source> {
        let header = pipeline::source(record)?.strip_prefix(self.application.group.as_deref()?)?;
        let (partition, offset) = header.strip_prefix(':')?.rsplit_once('@')?;
        Some((self.inputs.iter().position(|log| log.name == partition)?, offset.parse().ok()?))
    }

    /// Whether an input has several outputs, counting aborted ones.
    pub fn is_repeated(&self, source: Source) -> bool {
        self.derived.iter().filter(|(other, _)| *other == source).count() > 1
    }

    /// How many outputs of an input count: those that are neither aborted nor open.
    pub fn copies(&self, source: Source) -> usize {
        let counts = |entry: &LogRecord| fate(entry).is_none_or(|fate| fate == Fate::Committed);
        self.derived.iter().filter(|(other, entry)| *other == source && counts(entry)).count()
    }

    /// How many inputs have an output and no committed offset.
    pub fn uncommitted(&self) -> u64 {
        (0..self.inputs.len()).map(|index| self.uncommitted_in(index)).sum()
    }

    pub fn uncommitted_in(&self, index: usize) -> u64 {
        let offsets = self.progress[index].pending..self.progress[index].written;
        let entries = self.inputs[index].records.iter().filter(|entry| offsets.contains(&entry.offset));
        let markers = entries.filter(|entry| entry.origin.is_some_and(|origin| origin.marker.is_some()));
        offsets.end.saturating_sub(offsets.start) - markers.count() as u64
    }

    /// `None` until it starts.
    pub fn consumer(&self, instance: &Instance) -> Option<&'a ConsumerSnapshot> {
        self.run.snapshot.consumers.iter().rfind(|consumer| *consumer.name == *instance.name)
    }

    /// The key and the value of a record, if values tell records apart. Those of a workload do not.
    pub fn contents(&self, record: &Record) -> Option<String> {
        let value = record.value.as_deref()?;
        (self.run.scenario.producers.iter().all(|it| it.workload.is_none()) && has_own_value(record))
            .then(|| record.key_text.as_deref().map_or_else(|| value.to_owned(), |key| format!("{key}: {value}")))
    }

    /// What identifies an input and its outputs: the key, or else the input's offset.
    pub fn tag(&self, record: Option<&Record>, source: Option<Source>) -> String {
        match (record.and_then(|record| record.key_text.as_deref()), source) {
            (Some(key), _) => key.to_owned(),
            (None, Some((_, offset))) if self.inputs.len() == 1 => offset.to_string(),
            (None, Some((index, offset))) => format!("{}@{offset}", self.inputs[index].number),
            (None, None) => record.and_then(|record| record.value.as_deref()).unwrap_or_default().to_owned(),
        }
    }
}
