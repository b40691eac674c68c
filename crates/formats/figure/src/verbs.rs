//! What each kind of thing can do.

use moves::actions::Verb as Offered;

use crate::names::is_one_of;
use crate::vocabulary::{
    BROKER_IDS, CONSUMER, DRAIN, Kind, MIN_ISR, OFFSET, PARTITIONS, PROCESSING, PRODUCER, SEND, Table,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Producer,
    Consumer,
    Broker,
    Rack,
    Topic,
    Partition,
    Cluster,
}

/// An action that the views offer, or one that only figures have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Does {
    Offer(Offered),
    Init,
    Flush,
    Seek,
    Pause,
    Resume,
    Subscribe,
    Set,
    Delete,
    Reassign,
    Stall,
    Wait,
}

#[derive(Debug, PartialEq)]
pub struct Verb {
    pub spellings: &'static str,
    pub does: Does,
    /// Words without a name fill these in order.
    pub options: Table,
    /// How many such words it takes, at least and at most.
    pub words: (usize, usize),
}

const fn offer(spellings: &'static str, verb: Offered) -> Verb {
    own(spellings, Does::Offer(verb))
}

const fn own(spellings: &'static str, does: Does) -> Verb {
    Verb { spellings, does, options: &[], words: (0, 0) }
}

impl Verb {
    const fn with(self, options: Table, least: usize, most: usize) -> Verb {
        Verb { options, words: (least, most), ..self }
    }
}

const TIME: Table = &[("time by", Kind::Time)];
const WAIT: Verb = own("wait sleep", Does::Wait).with(TIME, 1, 1);
const THAW: Verb = offer("thaw unfreeze wake", Offered::Unfreeze);
const FREEZE: Verb = offer("freeze hang", Offered::Freeze);
const CRASH: Verb = offer("crash kill die fail", Offered::Crash);
const ISOLATE: Verb = offer("isolate disconnect", Offered::Isolate);
const RECONNECT: Verb = offer("reconnect heal", Offered::Reconnect);
const SPEED_UP: Verb = offer("speed-up", Offered::SpeedUp);
const SET: Verb = own("set alter", Does::Set);

const OF_PRODUCER: &[Verb] = &[
    offer("send write produce", Offered::Send).with(SEND, 1, 3),
    offer("tombstone delete", Offered::Tombstone).with(SEND, 2, 2),
    offer("begin begin-transaction", Offered::Begin),
    offer("commit commit-transaction", Offered::Commit),
    offer("abort abort-transaction rollback", Offered::Abort),
    own("init init-transactions", Does::Init),
    own("flush", Does::Flush),
    offer("stop-sending stop pause", Offered::StopSending),
    offer("resume-sending resume", Offered::ResumeSending),
    offer("drop-response lose-response drop-ack lose-ack", Offered::DropResponse),
    offer("close", Offered::Close),
    offer("restart start", Offered::Restart).with(PRODUCER, 0, 0),
    CRASH,
    FREEZE,
    THAW,
    ISOLATE,
    RECONNECT,
    WAIT,
];

const OF_CONSUMER: &[Verb] = &[
    offer("join start rejoin read consume", Offered::AddConsumer).with(CONSUMER, 0, 1),
    offer("leave close stop", Offered::Leave),
    offer("restart", Offered::Restart).with(CONSUMER, 0, 0),
    offer("stop-polling stall pause", Offered::StopPolling),
    offer("resume-polling resume", Offered::ResumePolling),
    offer("slow-down slow", Offered::SlowDown).with(&[PROCESSING], 0, 1),
    offer("rewind seek-to-beginning", Offered::Rewind),
    offer("seek-to-end skip", Offered::SeekToEnd),
    own("seek", Does::Seek).with(&[("topic partition", Kind::Text), ("offset", OFFSET)], 2, 2),
    offer("commit commit-offsets", Offered::CommitOffsets),
    own("subscribe", Does::Subscribe).with(&[("topics topic", Kind::Text)], 1, 1),
    SPEED_UP,
    CRASH,
    FREEZE,
    THAW,
    ISOLATE,
    RECONNECT,
    WAIT,
];

const TARGETS: Table = &[("topic partition", Kind::Text)];
/// What these words mean for a consumer if partitions follow. Alone, they stop and resume its polling.
const WITH_PARTITIONS: &[Verb] =
    &[own("pause pauses", Does::Pause).with(TARGETS, 1, 1), own("resume resumes", Does::Resume).with(TARGETS, 1, 1)];

const OF_BROKER: &[Verb] = &[
    offer(CRASH.spellings, Offered::Kill),
    offer("stop shut-down", Offered::Stop),
    offer("start recover", Offered::Start),
    offer("restart", Offered::Restart),
    offer("pause-fetching stop-fetching pause lag", Offered::PauseFetching),
    offer("fetch-once fetch", Offered::FetchOnce),
    offer("resume-fetching resume", Offered::ResumeFetching),
    offer("slow-down slow", Offered::SlowDown).with(TIME, 0, 1),
    SPEED_UP,
    FREEZE,
    THAW,
    ISOLATE,
    RECONNECT,
    WAIT,
];

const OF_RACK: &[Verb] =
    &[offer("fail crash kill", Offered::FailRack), offer("restore start restart recover", Offered::RestoreRack), WAIT];

/// A partition can do all but the first three. A topic does the others to each of its partitions.
const OF_TOPIC: &[Verb] = &[
    offer("grow resize add-partition", Offered::AddPartition).with(&[PARTITIONS], 0, 1),
    SET.with(&[PARTITIONS, MIN_ISR], 0, 0),
    own("delete", Does::Delete),
    offer("kill-leader crash-leader", Offered::KillLeader),
    offer("elect-preferred elect", Offered::ElectPreferred),
    offer("elect-unclean", Offered::ElectUnclean),
    offer("roll roll-segment", Offered::Roll),
    offer("compact clean", Offered::Clean),
    offer("delete-records", Offered::DeleteRecords).with(&[("before offset", OFFSET)], 0, 1),
    own("reassign move", Does::Reassign).with(&[("replicas to", BROKER_IDS), ("throttle", Kind::Rate)], 1, 1),
    WAIT,
];

const OF_CLUSTER: &[Verb] = &[
    SET.with(&[DRAIN, MIN_ISR], 0, 0),
    own("stall", Does::Stall),
    offer("resume", Offered::ResumeSending),
    offer("throttle", Offered::Throttle).with(&[("throttle rate", Kind::Rate)], 1, 1),
    WAIT,
];

impl Role {
    pub const ALL: [Role; 7] =
        [Role::Producer, Role::Consumer, Role::Partition, Role::Topic, Role::Broker, Role::Rack, Role::Cluster];

    pub fn noun(self) -> &'static str {
        ["producer", "consumer", "broker", "rack", "topic", "partition", "cluster"][self as usize]
    }

    pub fn verbs(self) -> &'static [Verb] {
        [OF_PRODUCER, OF_CONSUMER, OF_BROKER, OF_RACK, OF_TOPIC, &OF_TOPIC[3..], OF_CLUSTER][self as usize]
    }

    /// Also takes "joins" and "crashes".
    pub fn verb(self, word: &str) -> Option<&'static Verb> {
        let word = word.to_ascii_lowercase();
        let mut forms = ["", "s", "es"].into_iter().filter_map(|ending| word.strip_suffix(ending));
        forms.find_map(|form| self.verbs().iter().find(|verb| is_one_of(form, verb.spellings)))
    }
}

pub fn with_partitions(word: &str) -> Option<&'static Verb> {
    WITH_PARTITIONS.iter().find(|verb| is_one_of(word, verb.spellings))
}

pub fn is_verb(word: &str) -> bool {
    !word.is_empty() && Role::ALL.iter().any(|role| role.verb(word).is_some())
}

/// Whether keys and values follow this verb.
pub fn is_send(word: &str) -> bool {
    Role::Producer.verb(word).is_some_and(|verb| verb.options == SEND)
}
