//! The possible headlines (claims) of the group view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built. Where an
//! explanation covers the same situation, the claim stays and the explanation supplies the text.

use messages::{tr, trn};
use serde::Serialize;

use viewkit::{Claim, Outcome, as_sentence};

use crate::ownership::Cost;

/// A headline of the group view. Consumers are identified by their display labels.
#[derive(PartialEq, Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum GroupClaim<'a> {
    NoTopic,
    AllRead { partitions: usize, remark: Option<Remark> },
    // Used if several groups read different numbers of partitions. Contains each group's title and partition count.
    AllLanesRead { lanes: Vec<(&'a str, usize)> },
    // `consumers` lists the affected consumers.
    NotRead { unread: usize, partitions: usize, cause: Cause, consumers: String },
    MemberOut { consumer: &'a str, error: Option<&'a str> },
    SharedGroupId { application: &'a str, read: usize, partitions: usize },
    Uneven { run: Option<&'a str>, most: usize, fewest: usize, owners: [&'a str; 2] },
    // The partitions whose owner differs from that of the same partition number in the first topic.
    Separated { partitions: usize },
    FallingBehind { consumer: &'a str },
    RecordsWaiting { records: u64, partitions: usize },
    CoordinatorUnknown,
    Coordinator { broker: u32, committed: Vec<u64> },
    NoCoordinator,
}

/// Additional information about a group that is reading all of its partitions.
#[derive(PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Remark {
    Rebalancing,
    Idle { count: usize, consumers: String },
    LastChange(#[serde(skip)] Cost),
}

/// Why partitions are not being read.
#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    OldSession,
    PollTimeout,
    Removed,
    Crashed,
    Frozen,
    Static,
    NotPolling,
    Paused,
    LeaderDown,
    NoneRunning,
    Emptied,
    NoneJoined,
    Barrier,
    InitialDelay,
    Loading,
    Assigning,
    Uncovered,
    Syncing,
    Heartbeat,
}

impl GroupClaim<'_> {
    /// Whether two headlines describe groups in the same state, ignoring the cause.
    pub fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::AllRead { .. }, Self::AllRead { .. }) | (Self::Uneven { .. }, Self::Uneven { .. }) => true,
            (Self::NotRead { unread, partitions, .. }, Self::NotRead { unread: theirs, partitions: all, .. }) => {
                (unread < partitions).then_some(unread) == (theirs < all).then_some(theirs)
            }
            _ => self == other,
        }
    }
}

impl Claim for GroupClaim<'_> {
    fn words(&self) -> Outcome {
        match self {
            Self::NoTopic => {
                Outcome::warning(tr!("There is nothing to read")).because(tr!("The group's topics do not exist."))
            }
            Self::AllRead { partitions, remark } => {
                let detail = remark.iter().flat_map(Remark::wordings).collect();
                Outcome { detail, ..Outcome::good(all_read(*partitions)).or(tr!("All partitions are read")) }
            }
            Self::AllLanesRead { lanes } => {
                let each = messages::list(lanes.iter().map(|(title, total)| format!("{total} ({title})")));
                Outcome::good(tr!("All partitions are read: {counts}", counts = each))
                    .or(tr!("All partitions are read"))
            }
            Self::NotRead { unread, partitions, cause, .. } => {
                Outcome { detail: cause.wordings(), ..not_read(*unread, *partitions) }
            }
            Self::MemberOut { consumer, .. } => {
                Outcome::warning(tr!("{consumer} is no longer in the group")).or(tr!("A consumer left the group"))
            }
            Self::SharedGroupId { application, read, partitions } => Outcome::warning(trn!(
                partitions = *partitions,
                "{application} reads {read} of {partitions} partition",
                "{application} reads {read} of {partitions} partitions"
            ))
            .or(tr!("{application} misses records"))
            .because(tr!("It shares its group.id with another application."))
            .because(tr!("It shares its group.id.")),
            Self::Uneven { run: Some(run), most, fewest, .. } => {
                Outcome::warning(tr!("{run}: consumers have from {fewest} to {most} partitions"))
                    .or(tr!("{run}: an uneven split"))
                    .or(tr!("One assignment is uneven"))
            }
            Self::Uneven { most, fewest, owners: [one, other], .. } => {
                Outcome::warning(tr!("The assignment is uneven"))
                    .or(tr!("Uneven assignment"))
                    .because(tr!("{consumer} has {most} partitions, and {other} has {fewest}.", consumer = one))
            }
            Self::Separated { partitions } => Outcome::warning(trn!(
                partitions = *partitions,
                "{partitions} partition is separated from its match",
                "{partitions} partitions are separated from their matches"
            ))
            .or(tr!("Matching partitions are separated")),
            Self::FallingBehind { consumer } => Outcome::warning(tr!("{consumer} is falling behind")),
            Self::RecordsWaiting { records, partitions } => Outcome::warning(trn!(
                records = *records,
                "{records} record is waiting",
                "{records} records are waiting"
            ))
            .because(as_sentence(&all_read(*partitions))),
            Self::CoordinatorUnknown => {
                Outcome::warning(tr!("The coordinator is not known yet")).or(tr!("No coordinator yet"))
            }
            Self::Coordinator { broker, committed } => Outcome::neutral(tr!("Broker {broker} is the coordinator"))
                .because(match committed[..] {
                    [offset] => tr!("It stores the committed offset {offset}."),
                    _ => trn!(
                        offsets = committed.len(),
                        "It stores {offsets} committed offset for this group.",
                        "It stores {offsets} committed offsets for this group."
                    ),
                }),
            Self::NoCoordinator => Outcome::bad(tr!("The group has no coordinator"))
                .or(tr!("No coordinator"))
                .because(tr!("Its members cannot join or commit offsets.")),
        }
    }
}

fn all_read(partitions: usize) -> String {
    match partitions {
        1 => tr!("The partition is being read").to_owned(),
        2 => tr!("Both partitions are being read").to_owned(),
        _ => trn!(partitions, "{partitions} partition is being read", "All {partitions} partitions are being read"),
    }
}

fn not_read(partitions: usize, total: usize) -> Outcome {
    if partitions == total {
        return Outcome::warning(tr!("No partition is being read"));
    }
    Outcome::warning(trn!(
        partitions,
        "{partitions} partition is not being read",
        "{partitions} partitions are not being read"
    ))
    .or(trn!(partitions, "{partitions} partition not read", "{partitions} partitions not read"))
}

impl Remark {
    fn wordings(&self) -> Vec<String> {
        match self {
            Self::Rebalancing => vec![tr!("A rebalance is in progress.").to_owned()],
            Self::Idle { count: idle, consumers } => vec![
                tr!("No partition is left for {consumers}."),
                trn!(consumers = *idle, "{consumers} consumer is idle.", "{consumers} consumers are idle."),
            ],
            Self::LastChange(cost) => last_change(cost),
        }
    }
}

/// Leads with the longest pause, because no partition has waited for as long as the sum of all pauses.
fn last_change(cost: &Cost) -> Vec<String> {
    let paused = cost.stopped;
    let moved = cost.moved;
    let total = cost.total();
    let longest = messages::duration(cost.longest);
    // Translators: This becomes {duration} in "The last change paused 3 partitions for {duration}."
    let duration = cost.each().unwrap_or_else(|| tr!("up to {longest}"));
    let pause = match paused {
        0 => tr!("The last change paused no partition.").to_owned(),
        _ => trn!(
            paused,
            "The last change paused {paused} partition for {duration}.",
            "The last change paused {paused} partitions for {duration}."
        ),
    };
    let moves = trn!(moved, "{moved} partition moved.", "{moved} partitions moved.");
    let with_total = (paused > 1)
        .then(|| messages::sentences(&messages::sentences(&pause, &tr!("That is {total} in total.")), &moves));
    let brief = (paused > 0).then(|| tr!("The last change paused reading for {duration}."));
    with_total.into_iter().chain([messages::sentences(&pause, &moves), pause]).chain(brief).collect()
}

impl Cause {
    /// Returns alternative detail lines, longest first, for the causes that the list of explanations does not cover.
    fn wordings(self) -> Vec<String> {
        let wordings: &[&str] = match self {
            Self::NoneRunning => &[tr!("No consumer is running.")],
            Self::Emptied => &[tr!("The group has no members.")],
            Self::NoneJoined => &[tr!("No consumer has joined the group yet.")],
            Self::Assigning => &[tr!("Partitions are being assigned.")],
            Self::Syncing => {
                &[tr!("The members are waiting for the new assignment."), tr!("Waiting for the assignment.")]
            }
            Self::Heartbeat => {
                &[tr!("The new owner receives its assignment at its next heartbeat."), tr!("Waiting for a heartbeat.")]
            }
            _ => &[],
        };
        wordings.iter().map(|&wording| wording.to_owned()).collect()
    }
}
