//! Predictions: questions that the learner answers before a run, and that the simulation then answers too.
//!
//! A computed answer depends on the settings that its question follows.

mod answer;

use std::collections::BTreeSet;

use engine::{Duration, InputError, Scenario};
use serde::{Deserialize, Serialize};

use crate::query::{Planned, Reading, keys};
use crate::settings::{Protocol, Settings};

/// The largest number of records or batches that the learner can enter.
const RECORDS_GUESS_MAX: u64 = 1_000_000;

/// A question for the learner, whose answer the simulation computes.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Prediction {
    /// An id that is unique in the lesson. A step's `ask` refers to it.
    pub id: String,
    /// The question, in Markdown.
    pub question: String,
    /// The id of the act whose scenario gives the answer. The default is the current act.
    #[serde(default)]
    pub act: Option<String>,
    /// How the answer is computed, which also decides how it is asked.
    pub compute: Question,
    /// Commands to run when computing the answer, such as adding partitions.
    #[serde(default)]
    pub commands: Vec<Planned>,
    /// An explanation in Markdown, shown after the answer. Leave out the result, which can change with the settings.
    #[serde(default)]
    pub after: String,
    /// The settings under which the question and its explanation stay true. It is left out if the embedding page
    /// changes another one. The default is every setting.
    #[serde(default)]
    pub follows: Option<Vec<String>>,
}

/// How the answer is computed. The field `what` names the method.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "what", rename_all = "snake_case", deny_unknown_fields)]
pub enum Question {
    /// A step's multiple-choice question, whose author gives the answer.
    #[serde(skip)]
    Given {
        /// The answers to choose from.
        choices: Vec<String>,
        /// The right one.
        answer: String,
        /// None, or one for each choice.
        replies: Vec<String>,
    },
    /// Asks which keys stay in their partition when the partition count changes.
    KeysThatStay {
        /// The new number of partitions.
        partitions: u32,
    },
    /// Asks which keys move to another partition when the partition count changes.
    KeysThatMove {
        /// The new number of partitions.
        partitions: u32,
    },
    /// Asks how many keys move to another partition when the partition count changes.
    CountThatMove {
        /// The new number of partitions.
        partitions: u32,
    },
    /// Asks which keys another client library sends to a different partition.
    KeysThatDisagree {
        /// The other client.
        client: String,
    },
    /// Asks how many partitions hold a record at a given time.
    PartitionsUsed {
        /// When to count.
        at: Duration,
    },
    /// Asks how many records without a key go to one partition before the producer switches to another.
    FirstRun {
        /// The longest time to simulate.
        within: Duration,
    },
    /// Asks whether two encodings of a key go to the same partition.
    SameForEncodings {
        /// The key's text.
        key: String,
        /// The first encoding.
        first: String,
        /// The second encoding.
        second: String,
    },
    /// Asks for a number in the simulation.
    Value {
        /// The path, such as `partition/orders-0/leader`.
        path: String,
        /// When to read the value.
        at: Duration,
        /// The largest answer that the learner can enter.
        most: u64,
    },
    /// Asks how many records with a given key a partition holds.
    RecordsOfKey {
        /// The partition, such as `balances-0`.
        partition: String,
        /// The key.
        key: String,
        /// When to count.
        at: Duration,
        /// The largest answer that the learner can enter.
        most: u64,
    },
    /// Asks for the last value of a key that a consumer sees if it reads the topic's partitions in order. The value
    /// must be a whole number, and is 0 if the key was deleted.
    LatestValue {
        /// The topic.
        topic: String,
        /// The key.
        key: String,
        /// When to read.
        at: Duration,
        /// The largest answer that the learner can enter.
        most: u64,
    },
    /// Asks whether a value in the simulation equals `is`.
    Holds {
        /// The path of the value, such as `partition/orders-0/high_watermark`.
        path: String,
        /// When to read the value.
        at: Duration,
        /// The value.
        is: Reading,
    },
    /// Asks whether any of a producer's records are acknowledged in a period.
    Acknowledges {
        /// The producer.
        producer: String,
        /// The start of the period.
        from: Duration,
        /// The end of the period.
        to: Duration,
    },
    /// Asks when the first matching event happens, in whole seconds.
    When {
        /// The event kind, such as `isr_changed`.
        kind: String,
        /// Text that the event's `sentence` must contain.
        #[serde(default)]
        contains: String,
        /// The longest time to simulate.
        within: Duration,
    },
    /// Asks whether a matching event happens by a given time.
    Happens {
        /// The event kind, such as `isr_changed`.
        kind: String,
        /// Text that the event's `sentence` must contain.
        #[serde(default)]
        contains: String,
        /// The end of the period.
        by: Duration,
    },
    /// Asks how many matching events happen by a given time.
    Count {
        /// The event kind, such as `isr_changed`.
        kind: String,
        /// Text that the event's `sentence` must contain.
        #[serde(default)]
        contains: String,
        /// The end of the period.
        by: Duration,
        /// Stops counting at the first event of this kind.
        #[serde(default)]
        before: Option<String>,
        /// Text that the `sentence` of the `before` event must contain.
        #[serde(default)]
        before_contains: String,
        /// The largest answer that the learner can enter.
        most: u64,
    },
    /// Asks whether a number in the simulation grows by more than `than` in a period.
    Faster {
        /// The path of the value, such as `partition/orders-0/high_watermark`.
        path: String,
        /// The start of the period.
        from: Duration,
        /// The end of the period.
        to: Duration,
        /// The increase to exceed.
        than: u64,
    },
    /// Asks which topics hold records, not counting transaction markers.
    TopicsWithRecords {
        /// When to read the value.
        at: Duration,
    },
    /// Asks which partitions of the first topic get a different leader between two times.
    LeadersThatMove {
        /// The earlier time.
        from: Duration,
        /// The later time.
        to: Duration,
    },
    /// Asks how many batches the leader scans to find an offset, at time 0.
    Scanned {
        /// The partition, such as `orders-7`.
        partition: String,
        /// The offset.
        offset: u64,
    },
    /// Asks whether consumer throughput calls for more partitions than producer throughput does.
    ConsumersBind {
        /// Megabytes a second that one producer writes.
        produce: u64,
        /// Megabytes a second that one consumer processes.
        consume: u64,
    },
    /// Asks what percentage of keys move when the partition count changes.
    PercentThatMoves {
        /// The old number of partitions.
        from: u64,
        /// The new number of partitions.
        to: u64,
    },
    /// Asks how many of a group's partitions get a different owner between two times.
    PartitionsThatMove {
        /// The group.
        group: String,
        /// The earlier time.
        from: Duration,
        /// The later time.
        to: Duration,
        /// The largest answer that the learner can enter.
        most: u64,
    },
    /// Asks which rebalance protocol (`eager`, `cooperative` or `consumer`) leaves a group's partitions unowned for the
    /// least total time in a period.
    StandsStillLeast {
        /// The group.
        group: String,
        /// The start of the period.
        from: Duration,
        /// The end of the period.
        to: Duration,
    },
    /// Asks how many partitions receive records with a given key in a period.
    PartitionsOfKey {
        /// The key.
        key: String,
        /// The start of the period.
        from: Duration,
        /// The end of the period.
        to: Duration,
    },
}

/// An answer, given or computed. Serialized as a list of keys, a number or a truth value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Answer {
    YesNo(bool),
    Number(u64),
    Keys(BTreeSet<String>),
}

/// The input with which the learner answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Form {
    /// Tick any of these keys.
    Keys(Vec<String>),
    /// Pick one of these. The answer is [`Answer::Keys`] with that one.
    Choice(Vec<String>),
    /// Type a number from 0 to this.
    Number(u64),
    YesNo,
}

impl Answer {
    /// One of the choices of a [`Form::Choice`].
    pub fn choice(text: &str) -> Answer {
        let mut chosen = BTreeSet::new();
        chosen.insert(text.to_owned());
        Answer::Keys(chosen)
    }
}

impl From<Answer> for Reading {
    fn from(answer: Answer) -> Reading {
        match answer {
            Answer::YesNo(is_so) => is_so.into(),
            Answer::Number(number) => number.into(),
            Answer::Keys(keys) => keys.into_iter().collect(),
        }
    }
}

impl Prediction {
    /// The author's replies, in the order of the choices.
    pub fn replies(&self) -> &[String] {
        if let Question::Given { replies, .. } = &self.compute { replies } else { &[] }
    }

    /// The author's reply to an answer, in Markdown.
    pub fn reply(&self, given: &Answer) -> Option<&String> {
        let Question::Given { choices, replies, .. } = &self.compute else { return None };
        replies.get(choices.iter().position(|choice| Answer::choice(choice) == *given)?)
    }

    /// The input to offer, for a scenario that has its settings applied.
    pub fn form(&self, scenario: &Scenario) -> Form {
        match &self.compute {
            Question::Given { choices, .. } => Form::Choice(choices.clone()),
            Question::KeysThatStay { .. } | Question::KeysThatMove { .. } | Question::KeysThatDisagree { .. } => {
                Form::Keys(keys::workload_keys(scenario))
            }
            Question::CountThatMove { .. } => Form::Number(keys::workload_keys(scenario).len() as u64),
            Question::PartitionsUsed { .. } | Question::PartitionsOfKey { .. } => {
                Form::Number(u64::from(engine::limits::PARTITIONS_MAX))
            }
            Question::FirstRun { .. } | Question::Scanned { .. } => Form::Number(RECORDS_GUESS_MAX),
            Question::TopicsWithRecords { .. } => {
                Form::Keys(scenario.topics.iter().map(|topic| topic.name.clone()).collect())
            }
            Question::StandsStillLeast { .. } => {
                Form::Keys(Protocol::ALL.map(|protocol| protocol.text().to_string()).to_vec())
            }
            Question::Count { most, .. }
            | Question::PartitionsThatMove { most, .. }
            | Question::Value { most, .. }
            | Question::RecordsOfKey { most, .. }
            | Question::LatestValue { most, .. } => Form::Number(*most),
            Question::When { within, .. } => Form::Number(within.millis() / 1_000),
            Question::PercentThatMoves { .. } => Form::Number(100),
            Question::LeadersThatMove { .. } => Form::Keys(partition_names(scenario)),
            Question::SameForEncodings { .. }
            | Question::Holds { .. }
            | Question::Acknowledges { .. }
            | Question::Happens { .. }
            | Question::Faster { .. }
            | Question::ConsumersBind { .. } => Form::YesNo,
        }
    }

    /// Computes the answer. The settings `grow` and `compare` override the question's partition count and client.
    pub fn answer(&self, scenario: &Scenario, settings: &Settings) -> Result<Answer, InputError> {
        slices::at_once(self.answer_in_slices(scenario, settings))
    }

    /// A text that the question looks for in vain, and the sentence of an event that has the wanted kind.
    ///
    /// Such a question still has an answer, such as no or 0, but the text is probably a mistake.
    pub fn unmatched_text(&self, scenario: &Scenario, settings: &Settings) -> Option<(String, String)> {
        answer::unmatched_text(self, &settings.apply(scenario).ok()?)
    }

    /// Like [`Prediction::answer`], with [pauses](slices).
    pub async fn answer_in_slices(&self, scenario: &Scenario, settings: &Settings) -> Result<Answer, InputError> {
        Ok(match answer::read(self, scenario, settings).await? {
            Reading::YesNo(is_so) => Answer::YesNo(is_so),
            Reading::Number(number) => Answer::Number(number),
            Reading::Text(text) => Answer::choice(&text),
            Reading::Numbers(numbers) => Answer::Keys(BTreeSet::from_iter(numbers.iter().map(u64::to_string))),
            Reading::List(names) => Answer::Keys(BTreeSet::from_iter(names.iter().map(Reading::to_string))),
        })
    }
}

/// The names of the first topic's partitions.
fn partition_names(scenario: &Scenario) -> Vec<String> {
    let Some(topic) = scenario.topics.first() else { return Vec::new() };
    (0..keys::partition_count(scenario)).map(|number| format!("{}-{number}", topic.name)).collect()
}
