//! A draw: the random ids and the timing of a run, which a recording does not capture.
//!
//! A draw holds inputs of the simulation only. It never changes what is compared.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// One way in which a recorded run may have gone. The default is the first try: seed 0, steps at their planned times,
/// and no latency. All times are in milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Draw {
    /// The seed of member ids and other random choices.
    #[serde(skip_serializing_if = "is_zero")]
    pub seed: u64,
    /// How much later than planned a step starts, by step number.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub delays: BTreeMap<usize, u64>,
    /// When an unrelated topic is created. Other groups were recorded on the same cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_topic: Option<u64>,
    /// How long `onPartitionsAssigned` takes for each partition.
    #[serde(skip_serializing_if = "is_zero")]
    pub callback: u64,
    /// How late each heartbeat of a classic member is. An automatic commit that is due at the same time may overtake it.
    #[serde(skip_serializing_if = "is_zero")]
    pub drift: u64,
    /// The one-way latency of the whole network.
    #[serde(skip_serializing_if = "is_zero")]
    pub latency: u64,
    /// Extra latency between the brokers and the controller, which makes topic creation slow.
    #[serde(skip_serializing_if = "is_zero")]
    pub controller_latency: u64,
    /// By step number: a member whose requests are slow until the next step, and its extra one-way latency.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub slow: BTreeMap<usize, (String, u64)>,
    /// How late each periodic metadata refresh is, by member. A real one waits behind a pending Fetch request.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub refresh: BTreeMap<String, u64>,
    /// The time from `subscribe` to the first `poll` of a librdkafka member, whose main thread joins meanwhile.
    #[serde(skip_serializing_if = "is_zero")]
    pub first_poll: u64,
    /// The races of a producer or cluster recording that do not end as they usually do, each with its outcome.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub races: BTreeMap<Race, usize>,
}

impl Draw {
    /// How much later than planned a step starts.
    pub(crate) fn delay(&self, step: usize) -> u64 {
        self.delays.get(&step).copied().unwrap_or(0)
    }

    /// The same draw with another delay for one step.
    pub(crate) fn with_delay(mut self, step: usize, delay: u64) -> Draw {
        if delay == 0 {
            self.delays.remove(&step);
        } else {
            self.delays.insert(step, delay);
        }
        self
    }
}

/// Something that differs between two runs of the same script against Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Race {
    /// How many records the application appends before the Java producer's sender thread wakes up.
    SenderWakes,
    /// Followers have not fetched writes with acks 0 or 1 when the log is read.
    FollowersLag,
    /// librdkafka's abort purges the queue before the broker thread has seen the last message.
    AbortOvertakes,
    /// The script does the opposite of what it usually does before it resumes a broker: wait for reports, or not.
    UnusualWait,
    /// librdkafka's scan for timeouts comes up to a second later, so that the broker stays paused for longer.
    ScanIsLate,
    /// The script goes on before a resumed broker has been unfenced.
    ResumeIsQuick,
    /// The seed of librdkafka's backoffs, which decide the order of retries.
    Jitter,
    /// The phase of librdkafka's one-second timers, in fifths. It depends on how long the producer took to connect.
    TimerPhase,
    /// The id of the leader that a released follower reaches last. It has a fetcher thread for each.
    LastLeader,
}

/// A draw under which a replay matched its recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Match {
    /// The winning draw.
    pub draw: Draw,
    /// How many replays it took to find. A pinned draw takes one.
    pub replays: usize,
}

/// When to search for a draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    /// Replay the pinned draw, if there is one, and search unless it matches.
    AsNeeded,
    /// Replay only the pinned draw, or the first try if there is no pin.
    Never,
    /// Ignore the pins.
    Afresh,
}

fn is_zero(number: &u64) -> bool {
    *number == 0
}
