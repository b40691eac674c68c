//! The table of moves. The commands of each are its [`Offer`](super::Offer) in the state of a run.

macro_rules! moves {
    ($($verb:ident = $id:literal, $label:literal, $spellings:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Verb {
            $($verb),*
        }

        impl Verb {
            pub const ALL: &[Verb] = &[$(Verb::$verb),*];

            /// Its name in files, which never changes.
            pub const fn id(self) -> &'static str {
                match self {
                    $(Verb::$verb => $id),*
                }
            }

            /// The text of its button.
            pub const fn label(self) -> &'static str {
                match self {
                    $(Verb::$verb => $label),*
                }
            }

            /// Its words in figure text, separated by spaces and with the usual one first. A move without any is
            /// written as another move with options, or as a declaration.
            pub const fn spellings(self) -> &'static str {
                match self {
                    $(Verb::$verb => $spellings),*
                }
            }
        }
    };
}

// The id, the label and the spellings of each move.
moves! {
    Kill = "kill", "Kill", "crash kill die fail";
    Stop = "stop", "Stop", "stop shut-down";
    Start = "start", "Start", "start recover";
    Isolate = "isolate", "Isolate", "isolate disconnect";
    Reconnect = "reconnect", "Reconnect", "reconnect heal";
    PauseFetching = "pause-fetching", "Pause fetching", "pause-fetching stop-fetching pause lag";
    FetchOnce = "fetch-once", "Fetch once", "fetch-once fetch";
    ResumeFetching = "resume-fetching", "Resume fetching", "resume-fetching resume";
    FailRack = "fail-rack", "Fail rack", "fail crash kill";
    RestoreRack = "restore-rack", "Restore rack", "restore start restart recover";
    AddPartition = "add-partition", "Add a partition", "grow resize add-partition";
    AddProducer = "add-producer", "Add a producer", "";
    AddConsumer = "add-consumer", "Add a consumer", "join start rejoin read consume";
    KillLeader = "kill-leader", "Kill the leader", "kill-leader crash-leader";
    ElectUnclean = "elect-unclean", "Elect an unclean leader", "elect-unclean";
    ElectPreferred = "elect-preferred", "Elect the preferred leader", "elect-preferred elect";
    Roll = "roll", "Roll a segment", "roll roll-segment";
    Clean = "clean", "Compact the log", "compact clean";
    DeleteRecords = "delete-records", "Delete its records", "delete-records";
    Crash = "crash", "Crash", "crash kill die fail";
    Restart = "restart", "Restart", "restart start";
    Freeze = "freeze", "Freeze", "freeze hang";
    Unfreeze = "unfreeze", "Unfreeze", "thaw unfreeze wake";
    Close = "close", "Close", "close";
    Send = "send", "Send", "send write produce";
    Begin = "begin", "Begin", "begin begin-transaction";
    Commit = "commit", "Commit", "commit commit-transaction";
    Abort = "abort", "Abort", "abort abort-transaction rollback";
    StopSending = "stop-sending", "Stop sending", "stop-sending stop pause";
    ResumeSending = "resume-sending", "Resume sending", "resume-sending resume";
    SecondInstance = "second-instance", "Start a second instance", "";
    DropResponse = "drop-response", "Drop the next response", "drop-response lose-response drop-ack lose-ack";
    Leave = "leave", "Leave", "leave close stop";
    StopPolling = "stop-polling", "Stop polling", "stop-polling stall pause";
    ResumePolling = "resume-polling", "Resume polling", "resume-polling resume";
    SlowDown = "slow-down", "Slow down", "slow-down slow";
    SpeedUp = "speed-up", "Speed up", "speed-up";
    Rewind = "rewind", "Rewind", "rewind seek-to-beginning";
    SeekToEnd = "seek-to-end", "Seek to the end", "seek-to-end skip";
    CommitOffsets = "commit-offsets", "Commit offsets", "commit commit-offsets";
    OwnId = "restart-own-id", "Restart with its own transactional.id", "";
    Tombstone = "tombstone", "Send a tombstone", "tombstone delete";
    RestartEager = "restart-eager", "Restart with Range", "";
    RestartBoth = "restart-both-assignors", "Restart with both assignors", "";
    RestartCooperative = "restart-cooperative", "Restart with CooperativeSticky", "";
    RestartConsumer = "restart-consumer-protocol", "Restart with KIP-848", "";
    GroupFromEarliest = "group-from-earliest", "Start a group at earliest", "";
    GroupFromLatest = "group-from-latest", "Start a group at latest", "";
    Throttle = "throttle", "Set the throttle", "throttle";
    UseEager = "use-eager", "Eager", "";
    UseCooperative = "use-cooperative", "Cooperative", "";
    UseConsumerProtocol = "use-consumer-protocol", "KIP-848", "";
    CutLink = "cut-link", "Cut", "";
    SlowLink = "slow-link", "Slow down", "";
    HealLink = "heal-link", "Heal", "";
    Init = "init", "Initialize transactions", "init init-transactions";
    Flush = "flush", "Flush", "flush";
    Seek = "seek", "Seek", "seek";
    Pause = "pause-partitions", "Pause partitions", "pause pauses";
    Resume = "resume-partitions", "Resume partitions", "resume resumes";
    Subscribe = "subscribe", "Subscribe", "subscribe";
    Set = "set", "Set", "set alter";
    Delete = "delete", "Delete", "delete";
    Reassign = "reassign", "Reassign", "reassign move";
    Stall = "stall", "Block all writes", "stall";
    Unstall = "unstall", "Accept writes again", "resume";
    Wait = "wait", "Wait", "wait sleep";
    Create = "create", "Create", "create";
    Command = "command", "Run a command", "do";
}

impl Verb {
    pub fn from_id(id: &str) -> Option<Verb> {
        Verb::ALL.iter().copied().find(|verb| verb.id() == id)
    }

    /// The label that lesson files may use in place of its id. It never changes, so a move whose button is reworded
    /// must keep its released label here.
    pub fn alias(self) -> &'static str {
        let is_released = self as usize <= Verb::Throttle as usize;
        if is_released { self.label() } else { self.id() }
    }
}
