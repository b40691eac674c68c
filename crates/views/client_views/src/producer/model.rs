//! The producer in view, its newest record, and how far that record has come.

use engine::event::{Decision, Record};
use engine::scenario::Workload;
use engine::snapshot::ProducerSnapshot;
use engine::{Event, EventKind, KafkaError, Scenario, Snapshot};
use partitioner::encoding::Encoding;
use partitioner::{Client, Hashed};
use picture::Tone;
use picture::marks::KeyStyle;
use viewkit::logs::{self, Bundle, Topic};
use viewkit::moved::MovedKeys;
use viewkit::{Find, Input, Run, Subject};

use super::accumulator::Batch;

/// The station that a record has reached. It is the phase of a beat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SendPhase {
    Key,
    Bytes,
    Hash,
    Sign,
    Pick,
    Sent,
}

const PHASES: [SendPhase; 6] =
    [SendPhase::Key, SendPhase::Bytes, SendPhase::Hash, SendPhase::Sign, SendPhase::Pick, SendPhase::Sent];

/// Failed sends that are passed over in search of the newest record.
const SENDS_MAX: usize = 256;

/// The producer and the topic that the view is about.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// At the end of the look-ahead.
    pub producer: &'a ProducerSnapshot,
    pub workload: Option<&'a Workload>,
    pub topic: &'a str,
    /// The picture is about all batches, and not about the newest record.
    pub shows_batches: bool,
    has_focus: bool,
}

/// What became of a record.
#[derive(Clone, Copy)]
pub enum SendState<'a> {
    /// `send()` has not been called yet.
    Unsent,
    /// `send()` waits for metadata or memory.
    Blocked,
    Placed {
        partition: u32,
        decision: &'a Decision,
    },
    Failed(&'a KafkaError),
}

/// How the view knows the record's key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum KeySource {
    /// From a record of the run, or from the producer's workload.
    Run,
    /// From an open question, which does not say how the key is serialized.
    Question,
    /// Nothing says what will be sent, which is not the same as a record without a key.
    Unknown,
}

/// Everything that the view draws, without its place.
pub struct Model<'a> {
    pub input: Input<'a>,
    pub run: &'a Run<'a>,
    pub source: Source<'a>,
    /// `None` until the producer has started.
    pub now: Option<&'a ProducerSnapshot>,
    pub batch: Option<Batch>,
    pub client: Option<&'static Client>,
    pub topic: Topic<'a>,
    pub moved: MovedKeys,
    /// `None` before `send()` has returned.
    pub record: Option<&'a Record>,
    pub key: Option<String>,
    pub key_source: KeySource,
    pub style: KeyStyle,
    /// The color of the stations and the pipe that the record passes.
    pub tone: Tone,
    pub state: SendState<'a>,
    pub phase: SendPhase,
    /// This producer's records on their way to the topic.
    pub bundles: Vec<Bundle<'a>>,
}

/// Avro with the schema id that these bytes would have.
pub fn avro(bytes: &[u8]) -> Option<Encoding> {
    Some(Encoding::AvroString { schema_id: u32::from_be_bytes(*bytes.get(1..)?.first_chunk()?) })
}

impl<'a> Source<'a> {
    /// What the focus names, or else the first producer that sends anything.
    pub fn choose(scenario: &'a Scenario, last: &'a Snapshot, subject: &Subject) -> Option<Source<'a>> {
        let focus = subject.focus.as_deref().unwrap_or_default();
        let focused = logs::focused_topic(last, focus).map(|(topic, _)| topic);
        let rank = |producer: &&ProducerSnapshot| {
            let writes_it = focused.is_some_and(|topic| producer.metadata.contains_key(topic));
            (&*producer.name != focus, !writes_it, producer.sent_count == 0)
        };
        let producer = last.producers.iter().min_by_key(rank)?;
        let spec = scenario.producers.iter().find(|spec| spec.name == *producer.name);
        let workload = spec.and_then(|spec| spec.workload.as_ref());
        let topic = focused
            .or(workload.map(|workload| workload.topic.as_str()))
            .or(producer.last.as_ref().map(|last| &*last.topic))
            .or(last.user_topics().next().map(|topic| &*topic.name))?;
        let shows_batches = subject.names_layer("batches");
        let has_focus = focused.is_some();
        Some(Source { producer, workload: workload.filter(|it| it.topic == topic), topic, shows_batches, has_focus })
    }

    /// Whether a topic is drawn.
    pub fn covers(&self, topic: &str) -> bool {
        topic == self.topic || (self.shows_batches && !self.has_focus && self.producer.metadata.contains_key(topic))
    }

    /// The record of an event, if it is one of this producer's for this topic.
    pub fn sent(&self, event: &'a Event) -> Option<(&'a Record, SendState<'a>)> {
        match &event.kind {
            EventKind::RecordPartitioned { record, producer, partition, decision, .. }
                if *producer == self.producer.name && &*partition.topic == self.topic =>
            {
                Some((record, SendState::Placed { partition: partition.partition, decision }))
            }
            EventKind::SendFailed { producer, records, error } if *producer == self.producer.name => {
                Some((records.last()?, SendState::Failed(error)))
            }
            _ => None,
        }
    }

    /// The key of the record in view, or else of the next record.
    fn key(&self, input: &Input<'a>, record: Option<&'a Record>) -> (Option<String>, KeySource) {
        let run = input.run();
        if let Some(record) = record.or_else(|| run.future.iter().find_map(|event| Some(self.sent(event)?.0))) {
            return (logs::key_of(record).map(str::to_owned), KeySource::Run);
        }
        if self.workload.is_some() {
            let now = run.snapshot.producer(&self.producer.name);
            let number = now.map_or(0, |now| now.sent_count.saturating_sub(now.waiting_count));
            return (self.planned_key(number), KeySource::Run);
        }

        // A question does not say which producer sends its key, or to which topic.
        let has_one_route = run.last.producers.len() == 1 && run.last.user_topics().count() == 1;
        match &input.subject.options.asked_key {
            Some(key) if has_one_route => (Some(key.clone()), KeySource::Question),
            _ => (None, KeySource::Unknown),
        }
    }

    /// The key of the workload's record with this number.
    pub fn planned_key(&self, number: u64) -> Option<String> {
        let workload = self.workload?;
        let numbered = workload.key_pattern.as_ref().filter(|pattern| pattern.count > 0);
        let numbered =
            numbered.map(|keys| format!("{}{}", keys.prefix, keys.first.saturating_add(number % keys.count)));
        numbered.or_else(|| workload.keys.get((number % workload.keys.len().max(1) as u64) as usize).cloned())
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &Input<'a>, source: Source<'a>) -> Model<'a> {
        let run = input.run();
        let now = run.snapshot.producer(&source.producer.name);
        let placed = now.and_then(|now| now.last.as_ref());
        let is_past = |event: &&Event| input.cue.is_none_or(|cue| event.index <= cue.event);
        // A record that fails after it got its partition is not what this view is about.
        let is_news = |(_, (record, state)): &(u64, (&Record, SendState<'_>))| {
            !matches!(state, SendState::Failed(_)) || placed.is_none_or(|placed| record.id > placed.record.id)
        };
        let sends = run.past.iter().rev().filter(is_past).filter_map(|event| Some((event.index, source.sent(event)?)));
        let newest = sends.take(SENDS_MAX).find(is_news);
        let cue = input.cue.filter(|cue| newest.is_some_and(|(index, _)| index == cue.event));
        let remembered = placed.filter(|placed| &*placed.topic == source.topic).map(|placed| {
            (&*placed.record, SendState::Placed { partition: placed.partition, decision: &placed.decision })
        });
        let is_blocked = now.is_some_and(|now| now.waiting_count > 0) && input.cue.is_none();
        let (record, state) = match newest.map(|(_, sent)| sent).or(remembered) {
            Some((record, state)) if !is_blocked || matches!(state, SendState::Failed(_)) => (Some(record), state),
            _ => (None, if is_blocked { SendState::Blocked } else { SendState::Unsent }),
        };
        let (key, key_source) = source.key(input, record);
        let phase = match (state, cue) {
            (SendState::Placed { .. }, Some(cue)) => {
                PHASES.get(usize::from(cue.phase)).copied().unwrap_or(SendPhase::Sent)
            }
            (SendState::Placed { .. }, None) => SendPhase::Sent,
            _ => SendPhase::Key,
        };
        let style = run.keys.of(key.as_deref());
        let is_own = |bundle: &Bundle<'_>| bundle.producer == &*source.producer.name && bundle.topic == source.topic;
        let moved = MovedKeys::new(input, &|topic| topic == source.topic);
        let model = Model {
            now,
            batch: None,
            input: *input,
            run,
            source,
            client: partitioner::client(&now.unwrap_or(source.producer).client),
            topic: moved.topic(run, source.topic),
            moved,
            record,
            style,
            tone: if key.is_some() { style.tone } else { Tone::Accent },
            key,
            key_source,
            state,
            phase,
            bundles: logs::bundles(input).into_iter().filter(is_own).collect(),
        };
        Model { batch: Batch::of(&model), ..model }
    }

    /// What chips say for the key.
    pub fn key_label(&self) -> &str {
        if self.key_source == KeySource::Unknown { "?" } else { logs::key_label(self.key.as_deref()) }
    }

    /// Why the record goes where it goes.
    pub fn decision(&self) -> Option<&'a Decision> {
        match self.state {
            SendState::Placed { decision, .. } => Some(decision),
            _ => None,
        }
    }

    /// The arithmetic, if the key chose the partition.
    pub fn hashed(&self) -> Option<&'a Hashed> {
        let Decision::Hashed { explanation } = self.decision()? else { return None };
        match &explanation.decision {
            partitioner::Decision::Hashed(hashed) => Some(hashed),
            partitioner::Decision::NotHashed(_) => None,
        }
    }

    /// Whether the client's rule for records without a key applies, or is about to.
    pub fn is_keyless(&self) -> bool {
        match (self.state, self.client) {
            (SendState::Placed { decision, .. }, _) => matches!(decision, Decision::Keyless { .. }),
            (SendState::Unsent, Some(client)) if self.key_source != KeySource::Unknown => {
                self.explicit().is_none() && client.partition(self.key.as_deref().map(str::as_bytes), 1).is_none()
            }
            _ => false,
        }
    }

    /// The partition that the application names, or is about to.
    pub fn explicit(&self) -> Option<i64> {
        match self.state {
            SendState::Placed { partition, decision: Decision::Explicit } => Some(i64::from(partition)),
            SendState::Placed { .. } => None,
            _ => self.source.workload.and_then(|workload| workload.partition).map(i64::from),
        }
    }

    /// The record's partition, once the record has reached the last station.
    pub fn partition(&self) -> Option<u32> {
        match self.state {
            SendState::Placed { partition, .. } if self.phase >= SendPhase::Pick => Some(partition),
            _ => None,
        }
    }

    /// The partition count that the producer used, which is not the topic's while its metadata is stale.
    pub fn divisor(&self) -> u32 {
        match self.decision() {
            Some(Decision::Hashed { explanation }) => explanation.partitions,
            _ => self.topic.partition_count() as u32,
        }
    }

    /// The key's bytes.
    pub fn bytes(&self) -> Option<&'a [u8]> {
        self.record?.key.as_deref()
    }

    /// The encoding that makes the record's bytes of its key.
    pub fn encoding(&self) -> Option<Encoding> {
        if self.key_source == KeySource::Question {
            return None;
        }
        let planned = self.source.workload.and_then(|workload| workload.key_encoding.as_deref());
        let planned = planned.and_then(Encoding::from_id).unwrap_or(Encoding::Utf8);
        let (Some(key), Some(bytes)) = (&self.key, self.bytes()) else { return Some(planned) };
        let mut candidates = [planned].into_iter().chain(Encoding::ALL).chain(avro(bytes));
        candidates.find(|encoding| encoding.encode(key).is_ok_and(|encoded| encoded == bytes))
    }
}
