//! The table of moves. A move is an action that a user can take in a simulation, such as killing a broker.
//!
//! A row of the table has no simulator command if the command depends on arguments or on the current state (see
//! [`Offer`](super::Offer)).

use engine::Command;
use engine::command::ElectionKind;
use messages::{Message, msg};

/// The part of the simulation that an action applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    Cluster,
    Broker(u32),
    Client(String),
    Topic(String),
    Partition(String, u32),
    /// A network link, identified by the names that commands use for its two nodes.
    Link(String, String),
}

// The macro uses each target and command as both a pattern and an expression, so lookups work in both directions.
macro_rules! moves {
    ($(
        $verb:ident = $id:literal, $label:expr, $spellings:literal
        $(, $target:ident $(($($name:ident),*))? => $command:ident $fields:tt)*;
    )*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Verb {
            $($verb),*
        }

        impl Verb {
            pub const ALL: &[Verb] = &[$(Verb::$verb),*];

            /// Returns the action's stable id, which is used in files.
            pub const fn id(self) -> &'static str {
                match self {
                    $(Verb::$verb => $id),*
                }
            }

            fn message(self) -> Message {
                match self {
                    $(Verb::$verb => $label),*
                }
            }

            /// Returns the keywords for this action in the text language for figures, separated by spaces. The
            /// preferred keyword is first. The string is empty if the action has no keyword of its own.
            pub const fn spellings(self) -> &'static str {
                match self {
                    $(Verb::$verb => $spellings),*
                }
            }

            /// Returns the command that applies this action to `target`, if the table defines one.
            pub fn command(self, target: Target) -> Option<Command> {
                match (self, target) {
                    $($((Verb::$verb, Target::$target $(($($name),*))?) => Some(Command::$command $fields),)*)*
                    _ => None,
                }
            }

            /// Returns the action and the target that correspond to a command.
            pub fn of(command: Command) -> Option<(Verb, Target)> {
                match command {
                    $($(Command::$command $fields => Some((Verb::$verb, Target::$target $(($($name),*))?)),)*)*
                    _ => None,
                }
            }
        }
    };
}

// Each line lists an action's id, button label and keywords, followed by its command for each kind of target.
moves! {
    Kill = "kill", msg!("Kill" as "action"), "crash kill die fail", Broker(broker) => KillBroker { broker };
    Stop = "stop", msg!("Stop" as "action"), "stop shut-down", Broker(broker) => StopBroker { broker };
    Start = "start", msg!("Start" as "action"), "start recover", Broker(broker) => StartBroker { broker };
    Isolate = "isolate", msg!("Isolate" as "action"), "isolate disconnect";
    Reconnect = "reconnect", msg!("Reconnect" as "action"), "reconnect heal";
    PauseFetching = "pause-fetching", msg!("Pause fetching"), "pause-fetching stop-fetching pause lag",
        Broker(broker) => HoldFetches { broker };
    FetchOnce = "fetch-once", msg!("Fetch once"), "fetch-once fetch", Broker(broker) => FetchOnce { broker };
    ResumeFetching = "resume-fetching", msg!("Resume fetching"), "resume-fetching resume",
        Broker(broker) => ReleaseFetches { broker };
    FailRack = "fail-rack", msg!("Fail rack"), "fail crash kill";
    RestoreRack = "restore-rack", msg!("Restore rack"), "restore start restart recover";
    AddPartition = "add-partition", msg!("Add a partition"), "grow resize add-partition";
    AddProducer = "add-producer", msg!("Add a producer"), "";
    AddConsumer = "add-consumer", msg!("Add a consumer"), "join start rejoin read consume";
    KillLeader = "kill-leader", msg!("Kill the leader"), "kill-leader crash-leader";
    ElectUnclean = "elect-unclean", msg!("Elect an unclean leader"), "elect-unclean";
    ElectPreferred = "elect-preferred", msg!("Elect the preferred leader"), "elect-preferred elect",
        Cluster => ElectLeaders { election: ElectionKind::Preferred, partitions: None };
    Roll = "roll", msg!("Roll a segment"), "roll roll-segment",
        Partition(topic, partition) => RollSegment { topic, partition };
    Clean = "clean", msg!("Compact the log"), "compact clean",
        Partition(topic, partition) => CleanLog { topic, partition };
    DeleteRecords = "delete-records", msg!("Delete its records"), "delete-records",
        Partition(topic, partition) => DeleteRecords { topic, partition, before_offset: -1 };
    Crash = "crash", msg!("Crash" as "action"), "crash kill die fail", Client(client) => Crash { client };
    Restart = "restart", msg!("Restart" as "action"), "restart start";
    Freeze = "freeze", msg!("Freeze" as "action"), "freeze hang",
        Broker(broker) => PauseBroker { broker }, Client(client) => Freeze { client };
    Unfreeze = "unfreeze", msg!("Unfreeze" as "action"), "thaw unfreeze wake",
        Broker(broker) => ResumeBroker { broker }, Client(client) => Thaw { client };
    Close = "close", msg!("Close" as "action"), "close", Client(producer) => Close { producer, timeout_ms: None };
    Send = "send", msg!("Send" as "action"), "send write produce";
    Begin = "begin", msg!("Begin" as "action"), "begin begin-transaction",
        Client(producer) => BeginTransaction { producer };
    Commit = "commit", msg!("Commit" as "action"), "commit commit-transaction",
        Client(producer) => CommitTransaction { producer, timeout_ms: None };
    Abort = "abort", msg!("Abort" as "action"), "abort abort-transaction rollback",
        Client(producer) => AbortTransaction { producer, timeout_ms: None };
    StopSending = "stop-sending", msg!("Stop sending"), "stop-sending stop pause",
        Client(producer) => SetWorkload { producer, workload: None };
    ResumeSending = "resume-sending", msg!("Resume sending"), "resume-sending resume",
        Client(producer) => ResumeWorkload { producer };
    SecondInstance = "second-instance", msg!("Start a second instance"), "";
    DropResponse = "drop-response", msg!("Drop the next response"), "drop-response lose-response drop-ack lose-ack",
        Client(producer) => DropResponse { producer };
    Leave = "leave", msg!("Leave" as "action"), "leave close stop",
        Client(consumer) => CloseConsumer { consumer, operation: None };
    StopPolling = "stop-polling", msg!("Stop polling"), "stop-polling stall pause",
        Client(consumer) => StopPoll { consumer };
    ResumePolling = "resume-polling", msg!("Resume polling"), "resume-polling resume",
        Client(consumer) => ResumePoll { consumer };
    SlowDown = "slow-down", msg!("Slow down"), "slow-down slow";
    SpeedUp = "speed-up", msg!("Speed up"), "speed-up";
    Rewind = "rewind", msg!("Rewind" as "action"), "rewind seek-to-beginning";
    SeekToEnd = "seek-to-end", msg!("Seek to the end"), "seek-to-end skip";
    CommitOffsets = "commit-offsets", msg!("Commit offsets"), "commit commit-offsets",
        Client(consumer) => CommitSync { consumer, offsets: None };
    OwnId = "restart-own-id", msg!("Restart with its own transactional.id"), "";
    Tombstone = "tombstone", msg!("Send a tombstone"), "tombstone delete";
    RestartEager = "restart-eager", msg!("Restart with Range"), "";
    RestartBoth = "restart-both-assignors", msg!("Restart with both assignors"), "";
    RestartCooperative = "restart-cooperative", msg!("Restart with CooperativeSticky"), "";
    RestartConsumer = "restart-consumer-protocol", msg!("Restart with KIP-848"), "";
    GroupFromEarliest = "group-from-earliest", msg!("Start a group at earliest"), "";
    GroupFromLatest = "group-from-latest", msg!("Start a group at latest"), "";
    Throttle = "throttle", msg!("Set the throttle"), "throttle";
    UseEager = "use-eager", msg!("Eager"), "";
    UseCooperative = "use-cooperative", msg!("Cooperative"), "";
    UseConsumerProtocol = "use-consumer-protocol", msg!("KIP-848"), "";
    CutLink = "cut-link", msg!("Cut" as "action"), "cut-link", Link(from, to) => CutLink { from, to };
    SlowLink = "slow-link", msg!("Slow down"), "slow-link";
    HealLink = "heal-link", msg!("Heal" as "action"), "heal-link", Link(from, to) => HealLink { from, to };
    Init = "init", msg!("Initialize transactions"), "init init-transactions",
        Client(producer) => InitTransactions { producer, timeout_ms: None };
    Flush = "flush", msg!("Flush" as "action"), "flush", Client(producer) => Flush { producer, timeout_ms: None };
    Seek = "seek", msg!("Seek" as "action"), "seek";
    Pause = "pause-partitions", msg!("Pause partitions"), "pause pauses";
    Resume = "resume-partitions", msg!("Resume partitions"), "resume resumes";
    Subscribe = "subscribe", msg!("Subscribe" as "action"), "subscribe";
    Unsubscribe = "unsubscribe", msg!("Unsubscribe" as "action"), "unsubscribe",
        Client(consumer) => Unsubscribe { consumer };
    Assign = "assign", msg!("Assign" as "action"), "assign";
    LeaveGroup = "leave-group", msg!("Leave the group"), "leave-group";
    Set = "set", msg!("Set" as "action"), "set alter";
    Delete = "delete", msg!("Delete" as "action"), "delete", Topic(topic) => DeleteTopic { topic };
    Reassign = "reassign", msg!("Reassign" as "action"), "reassign move";
    Stall = "stall", msg!("Block all writes"), "stall";
    Unstall = "unstall", msg!("Accept writes again"), "resume";
    Wait = "wait", msg!("Wait" as "action"), "wait sleep";
    Create = "create", msg!("Create" as "action"), "create";
    Command = "command", msg!("Run a command"), "do";
}

impl Verb {
    pub fn from_id(id: &str) -> Option<Verb> {
        Verb::ALL.iter().copied().find(|verb| verb.id() == id)
    }

    /// Returns the text of the action's button.
    pub fn label(self) -> &'static str {
        self.message().text()
    }
}
