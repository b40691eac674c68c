//! The producer in view, its newest record, and how far that record has come.

use analysis::newest_send::NewestSend;
pub use analysis::newest_send::{SendState, Source};
use engine::event::{Decision, Record};
use engine::snapshot::ProducerSnapshot;
use partitioner::encoding::Encoding;
use partitioner::{Client, Hashed};
use picture::Tone;
use picture::marks::KeyStyle;
use viewkit::logs::{self, Bundle, Topic};
use viewkit::moved::MovedKeys;
use viewkit::{Find, Input, Run};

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

/// The key of the record in view, or else of the next record.
fn key_in_view<'a>(input: &Input<'a>, source: Source<'a>, record: Option<&'a Record>) -> (Option<String>, KeySource) {
    let run = input.run();
    let record = record.or_else(|| run.future.iter().find_map(|event| Some(source.sent(event)?.0)));
    if let Some(key) = source.key(run.snapshot, record) {
        return (key, KeySource::Run);
    }

    // A question does not say which producer sends its key, or to which topic.
    let has_one_route = run.last.producers.len() == 1 && run.last.user_topics().count() == 1;
    match &input.subject.options.asked_key {
        Some(key) if has_one_route => (Some(key.clone()), KeySource::Question),
        _ => (None, KeySource::Unknown),
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &Input<'a>, source: Source<'a>) -> Model<'a> {
        let run = input.run();
        let now = run.snapshot.producer(&source.producer.name);
        let until = input.cue.map(|cue| cue.event);
        let NewestSend { record, state, event } = source.newest(run.present(), until);
        let cue = input.cue.filter(|cue| event == Some(cue.event));
        let (key, key_source) = key_in_view(input, source, record);
        let phase = match (state, cue) {
            (SendState::Placed { .. }, Some(cue)) => {
                PHASES.get(usize::from(cue.phase)).copied().unwrap_or(SendPhase::Sent)
            }
            (SendState::Placed { .. }, None) => SendPhase::Sent,
            _ => SendPhase::Key,
        };
        let style = run.keys.of(key.as_deref());
        let moved = MovedKeys::new(input, &|topic| topic == source.topic);
        let model = Model {
            now,
            batch: None,
            input: *input,
            run,
            source,
            client: partitioner::client(&now.unwrap_or(source.producer).client),
            topic: moved.topic(run, source.topic),
            record,
            style,
            tone: if key.is_some() { style.tone } else { Tone::Accent },
            key,
            key_source,
            state,
            phase,
            bundles: source.bundles(run.present(), until),
        };
        Model { batch: Batch::of(&model), ..model }
    }

    /// What chips say for the key.
    pub fn key_label(&self) -> &str {
        if self.key_source == KeySource::Unknown { "?" } else { logs::key_label(self.key.as_deref()) }
    }

    /// Why the record goes where it goes.
    pub fn decision(&self) -> Option<&'a Decision> {
        self.state.decision()
    }

    /// The arithmetic, if the key chose the partition.
    pub fn hashed(&self) -> Option<&'a Hashed> {
        self.state.hashed()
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
