//! The headline of the sequence view: the result of the transaction or the writes, or the state of the group.
//!
//! The headline is the sentence above the picture.

use audit::{Audit, Harm};
use engine::event::Api;
use engine::group::GroupState;
use engine::snapshot::{ClientProcess, LogRecord};
use engine::transaction::MarkerKind;
use engine::{Event, EventKind, NodeId};
use moves::variation::acks_of;
use serde::Serialize;
use units::{agree, count, grouped};
use viewkit::explain::RunEntity;
use viewkit::sample::error_name;
use viewkit::{Aspects, Claim, Context, Find, Input, Kind, Outcome, harm};

use super::controls::processes;
use super::scope::Scope;
use super::summary::{Ending, name};

/// The diagram notes these on its lanes, and they do not decide how a transaction ends.
const ON_LANES: &[Kind] = &[
    Kind::Action,
    Kind::Refused,
    Kind::ProducerDown,
    Kind::ReadAborted,
    Kind::BrokerDown,
    Kind::UnderReplicated,
    Kind::LeaderElected,
    Kind::IsrChanged,
];

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
enum SequenceClaim<'a> {
    Transaction { result: &'a str, is_over: bool, ending: Context<Ending> },
    RetryAppended { audit: Context<&'a Audit> },
    SendsFailed { records: u64, error: String },
    Unwritable { partitions: usize },
    SendsCompleted { acknowledged: u64, unconfirmed: u64, ignored: usize },
    NoMembers,
    Assigned { unread: usize, is_rebalancing: bool },
}

impl Claim for SequenceClaim<'_> {
    fn words(&self) -> Outcome {
        match *self {
            Self::Transaction { ending, .. } => transaction(ending.0),
            Self::RetryAppended { audit } => harm::stated(audit.0, Harm::Duplicated),
            Self::SendsFailed { records, .. } => Outcome::bad(format!("{} failed", count(records, "send"))).fallback(),
            Self::Unwritable { .. } => Outcome::warning("Writes are blocked").fallback(),
            Self::SendsCompleted { acknowledged, unconfirmed, ignored: 0 } => completed(acknowledged, unconfirmed),
            Self::SendsCompleted { acknowledged, unconfirmed, ignored } => completed(acknowledged, unconfirmed)
                .telling(&[Kind::DuplicateIgnored])
                .because(format!("The broker recognized {} and wrote nothing twice.", count(ignored, "retry")))
                .because(format!("The broker ignored {}.", count(ignored, "duplicate"))),
            Self::NoMembers => Outcome::warning("The group has no members").or("No members").fallback(),
            Self::Assigned { unread, .. } => {
                let number = count(unread, "partition");
                let verb = agree(unread, "is", "are");
                let outcome = match unread {
                    0 => Outcome::good("Every partition has a consumer").or("All partitions owned"),
                    _ => Outcome::warning(format!("{number} {verb} not being read")).or(format!("{number} unread")),
                };
                outcome.fallback()
            }
        }
    }
}

/// What the diagram draws: one group, or the records of every producer or of one transactional ID.
pub fn scope(input: &Input<'_>) -> viewkit::Scope {
    let records = Aspects::PRODUCERS.and(Aspects::TRANSACTIONS).and(Aspects::CONSUMERS);
    let brokers = if super::followers::are_shown(input.subject) { Aspects::BROKERS } else { Aspects::NONE };
    match Scope::new(input.run().scenario, input.run().last, input.subject) {
        Scope::Group(group, _, has_records) => {
            let others = if has_records { records.and(brokers) } else { Aspects::NONE };
            viewkit::Scope::of(Aspects::MEMBERS.and(others)).with([RunEntity::Group(group)])
        }
        Scope::Records(_) => viewkit::Scope::of(records.and(brokers)).with(crate::owner::producers_in_focus(input)),
    }
}

pub fn of(input: &Input<'_>, scope: &Scope) -> Outcome {
    let claim = match (scope, Ending::of(input, scope)) {
        (Scope::Group(name, ..), _) => group(input, name),
        (_, Some(ending)) => {
            let is_over = matches!(ending, Ending::Ends(_, true));
            SequenceClaim::Transaction { result: ending.words().0, is_over, ending: Context(ending) }
        }
        _ => writes(input),
    };
    let mut outcome = claim.outcome();
    if let SequenceClaim::SendsCompleted { .. } = claim
        && let Some(key) = stored_again(input)
    {
        outcome = Outcome { claim: outcome.claim, ..repeated(key) };
    }
    let down: Vec<String> = processes(input).iter().filter(|it| it.1).map(|(node, _)| name(input, node)).collect();
    if !down.is_empty() {
        let who = [units::list_at_most(&down, 3), count(down.len(), "participant")];
        let who = who.map(|who| format!("{who} {} down.", agree(down.len(), "is", "are")));
        let both: Vec<String> = outcome.detail.iter().map(|cause| format!("{} {cause}", who[0])).collect();
        outcome.detail = both.into_iter().chain(who).collect();
    }
    outcome.with_brokers_down(processes(input).into_iter().filter_map(|process| match process {
        (NodeId::Broker { id }, true) => Some(id),
        _ => None,
    }))
}

fn transaction(ending: Ending) -> Outcome {
    let (_, short, predicate) = ending.words();
    let headline = format!("The transaction {predicate}");
    let outcome = match ending {
        Ending::Nothing => Outcome::neutral(headline),
        Ending::Open => Outcome::warning(headline).because("read_committed consumers wait until it ends."),
        Ending::Ends(MarkerKind::Commit, true) => Outcome::good(headline)
            .because("PrepareCommit was in the log, so a marker was written to every partition.")
            .because("Every partition has its marker."),
        Ending::Ends(MarkerKind::Commit, false) => Outcome::good(headline).because("EndTxn reaches the coordinator."),
        Ending::Ends(MarkerKind::Abort, _) => Outcome::warning(headline)
            .because("The transaction is never committed, so read_committed consumers skip its records.")
            .because("The transaction is never committed."),
    };

    // Declare the explanations that this headline already covers.
    let told: &[Kind] = match ending {
        Ending::Nothing => &[],
        Ending::Open => &[Kind::TransactionOpen, Kind::TransactionBlocks],
        Ending::Ends(MarkerKind::Commit, true) => &[Kind::Committed],
        Ending::Ends(MarkerKind::Commit, false) => &[Kind::TransactionOpen, Kind::TransactionBlocks, Kind::Committed],
        Ending::Ends(MarkerKind::Abort, true) => &[Kind::Aborted],
        Ending::Ends(MarkerKind::Abort, false) => {
            &[Kind::TransactionOpen, Kind::TransactionBlocks, Kind::TransactionStuck, Kind::Aborted]
        }
    };
    let outcome = outcome.or(short).telling(told).despite(ON_LANES);
    // A producer that crashes after it has sent EndTxn leaves nothing stuck.
    if ending == Ending::Ends(MarkerKind::Commit, false) { outcome.despite(&[Kind::TransactionStuck]) } else { outcome }
}

fn writes<'a>(input: &Input<'a>) -> SequenceClaim<'a> {
    let run = input.run();
    let is_lost = |event: &Event| matches!(&event.kind, EventKind::MessageLost { message } if message.is_response && message.api == Api::Produce);
    if run.audit.count(Harm::Duplicated) > 0 && run.past.iter().any(is_lost) {
        return SequenceClaim::RetryAppended { audit: Context(run.audit) };
    }
    if let failed @ [.., last] = &run.audit.failed_sends()[..] {
        let records = failed.iter().map(|it| it.count).sum();
        return SequenceClaim::SendsFailed { records, error: error_name(&last.last_error).to_owned() };
    }
    if let partitions @ 1.. = audit::Availability::of(run.snapshot).unwritable.len() {
        return SequenceClaim::Unwritable { partitions };
    }
    // A send with `acks=0` completes without a response, so its result is unknown.
    let producers = |confirms| run.snapshot.producers.iter().filter(move |it| (acks_of(it) != "0") == confirms);
    let [acknowledged, unconfirmed] = [true, false].map(|it| producers(it).map(|it| it.acknowledged_count).sum());
    let ignored = run.past.iter().filter(|event| matches!(event.kind, EventKind::DuplicateIgnored { .. })).count();
    SequenceClaim::SendsCompleted { acknowledged, unconfirmed, ignored }
}

/// Returns the key of a record that a restarted producer has written again, if the diagram is about sequence numbers.
/// The audit does not count that as a duplicate, because the application called `send()` twice.
fn stored_again<'a>(input: &Input<'a>) -> Option<&'a str> {
    if !input.subject.names_layer("sequence-numbers") {
        return None;
    }
    let is_repeat = |earlier: &LogRecord, later: &LogRecord| {
        let Some((first, second)) = earlier.origin.zip(later.origin) else { return false };
        let has_restarted = earlier.record.producer == later.record.producer && first.producer_id != second.producer_id;
        let has_same_sequence = first.sequence.is_some() && first.sequence == second.sequence;
        let has_same_content = earlier.record.key == later.record.key && earlier.record.value == later.record.value;
        has_restarted && has_same_sequence && has_same_content && !first.is_transactional
    };
    let mut partitions = input.run().snapshot.user_topics().flat_map(|topic| &topic.partitions);
    partitions.find_map(|partition| {
        let log = &partition.records;
        let repeated = log.iter().find(|earlier| log.iter().any(|later| is_repeat(earlier, later)))?;
        repeated.record.key_text.as_deref()
    })
}

fn repeated(key: &str) -> Outcome {
    let outcome = Outcome::warning(format!("{key} was stored again after a restart"))
        .or(format!("{key} was stored again"))
        .or("A record was stored again")
        .because("The new process has a new producer ID, so the broker did not recognize the record.")
        .because("The new process has a new producer ID.");
    Outcome { is_lasting: true, ..outcome.pinned() }
}

fn completed(acknowledged: u64, unconfirmed: u64) -> Outcome {
    let records = |number: u64| count(number, "record");
    match (acknowledged, unconfirmed) {
        (0, 0) => Outcome::neutral("No send has completed yet"),
        (0, sent) => Outcome::neutral(format!("{} sent", records(sent))).because("With acks=0 there is no response."),
        (acked, 0) => Outcome::good(format!("{} acknowledged", records(acked))).or(format!("{} acked", records(acked))),
        (acked, sent) => {
            Outcome::neutral(format!("{} acknowledged, {} sent with acks=0", records(acked), grouped(sent)))
                .or(format!("{} acked, {} sent", grouped(acked), grouped(sent)))
        }
    }
}

fn group(input: &Input<'_>, name: &str) -> SequenceClaim<'static> {
    let state = input.run().snapshot;
    let Some(group) = state.groups.iter().find(|it| *it.group == *name && !it.members.is_empty()) else {
        return SequenceClaim::NoMembers;
    };
    let running = state.consumers.iter().filter(|it| it.process == ClientProcess::Running);
    let members = running.filter_map(|it| it.membership.as_ref()).filter(|it| *it.group == *name && !it.is_closed);
    let owned: usize = members.map(|member| member.owned.len()).sum();
    let topics = state.topics.iter().filter(|topic| group.members.iter().any(|it| it.topics.contains(&topic.name)));
    let unread = topics.map(|topic| topic.partitions.len()).sum::<usize>().saturating_sub(owned);
    SequenceClaim::Assigned { unread, is_rebalancing: group.state != GroupState::Stable }
}
