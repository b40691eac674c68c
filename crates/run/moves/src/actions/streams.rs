//! Transactions by hand, for a producer that also sends an endless stream of records.
//!
//! A stream either commits its own transactions, or writes into the one that the user has begun. Each call of the user
//! switches it to the form that can go on, because a transactional producer may not send outside a transaction.

use engine::Command;
use engine::scenario::{ProducerSpec, Workload};

use super::{Offer, Verb, restart_producer};
use crate::variation;

/// The count of a stream that never ends.
pub const ENDLESS: u64 = 1_000_000_000;
const TRANSACTIONAL_ID: &str = "transactional.id";
/// The longest timeout that a broker allows by default. It leaves the user time to decide.
const TIMEOUT: (&str, &str) = ("transaction.timeout.ms", "900000");

/// The endless stream that a producer is sending.
pub fn of(spec: &ProducerSpec) -> Option<&Workload> {
    spec.workload.as_ref().filter(|stream| stream.count.is_some_and(|count| count >= ENDLESS))
}

/// Whether its stream writes into a transaction that the user has to end.
pub fn is_in_users_transaction(spec: &ProducerSpec) -> bool {
    spec.configs.contains_key(TRANSACTIONAL_ID)
        && of(spec).is_some_and(|stream| stream.records_per_transaction.is_none())
}

fn replace(spec: &ProducerSpec, stream: &Workload, records_per_transaction: Option<u32>) -> Command {
    let workload = Workload { start: None, records_per_transaction, ..stream.clone() };
    Command::SetWorkload { producer: spec.name.clone(), workload: Some(workload) }
}

/// Follows the call that ends the user's transaction. From then on, each record of the stream is a transaction of its own.
fn release(spec: &ProducerSpec) -> Option<Command> {
    of(spec).filter(|_| is_in_users_transaction(spec)).map(|stream| replace(spec, stream, Some(1)))
}

/// Begins a transaction that the stream then writes into. A producer without a `transactional.id` restarts with one.
pub fn begin(spec: &ProducerSpec) -> Option<Offer> {
    // A stream with longer transactions usually has one open.
    let has_none_open = |stream: &&Workload| stream.records_per_transaction.is_none_or(|count| count == 1);
    let stream = of(spec).filter(has_none_open).filter(|_| !is_in_users_transaction(spec))?;
    let producer = spec.name.clone();
    let mut commands = vec![Command::SetWorkload { producer: producer.clone(), workload: None }];
    if !spec.configs.contains_key(TRANSACTIONAL_ID) {
        variation::has_producer_config(&spec.client, TRANSACTIONAL_ID).then_some(())?;
        let mut spec = ProducerSpec { workload: None, ..spec.clone() };
        variation::set_transactional_id(&mut spec, Some(&producer));
        spec.configs.entry(TIMEOUT.0.to_owned()).or_insert_with(|| TIMEOUT.1.to_owned());
        commands.extend(restart_producer(spec));
    }
    commands.extend([Command::BeginTransaction { producer }, replace(spec, stream, None)]);
    Some(Offer::new(Verb::Begin, commands))
}

/// Makes a producer's calls work beside its stream.
pub(super) fn adapt(calls: &mut Vec<Offer>, spec: &ProducerSpec) {
    let Some(stream) = of(spec) else { return };
    let commit = || Command::CommitTransaction { producer: spec.name.clone(), timeout_ms: None };
    for offer in calls.iter_mut() {
        let Ok(commands) = &mut offer.commands else { continue };
        match offer.verb {
            Verb::Commit | Verb::Abort => commands.extend(release(spec)),
            Verb::Send if stream.records_per_transaction == Some(1) => commands.push(commit()),
            _ => {}
        }
    }
    if let Some(offer) = begin(spec) {
        calls.retain(|call| !matches!(call.verb, Verb::Begin | Verb::Commit | Verb::Abort));
        calls.push(offer);
    }
}
