//! Relates the view's claims to the shared explanations.
//!
//! The view names a transaction by its key, as in "Trip 3 is committed", so it keeps its own headline for what the
//! list explains. Where something went wrong, the line below it is the list's, because that names the cause.

use engine::snapshot::TransactionSnapshot;
use viewkit::explain::{Color, RunEntity};
use viewkit::{Claim as _, Explanation, Kind, Outcome};

use super::claim::Claim;
use super::model::Model;
use super::participants::id_of;

/// The picture shows these on its cards and lanes. The headline follows one transaction while others end.
const IN_PICTURE: &[Kind] = &[Kind::ReadAborted, Kind::ProducerDown, Kind::Committed, Kind::Aborted];
/// A transaction that begins after one of these is the later news.
const PAST: &[Kind] = &[Kind::TransactionTimedOut, Kind::Fenced, Kind::SendsFailed, Kind::ProducerError];

/// Returns the outcome of a claim. `known` is the transaction that the claim is about.
pub fn explained(model: &Model<'_>, claim: &Claim<'_>, known: Option<&TransactionSnapshot>) -> Outcome {
    // A stuck or timed-out transaction takes its detail from the explanation about that transaction.
    let all = model.input.explanations();
    let mut outcome = claim.outcome().telling(told(claim));
    let is_about = |explanation: &&Explanation| known.is_some_and(|known| is_about(model, explanation, known));
    let own = all.iter().filter(is_about).find(|explanation| outcome.tells.contains(&explanation.kind));
    if let (Claim::Stuck { .. } | Claim::TimedOut { .. }, Some(own)) = (claim, own) {
        outcome.detail.clone_from(&own.detail);
    }

    // List the explanations that must not replace this headline, because they are visible in the picture or outdated.
    let mut passed_over = IN_PICTURE.to_vec();
    for explanation in all.iter() {
        let is_plain_action = explanation.kind == Kind::Action && explanation.color == Color::Neutral;
        if is_plain_action || known.is_some_and(|known| is_outdated(explanation, claim, known)) {
            passed_over.push(explanation.kind);
        }
    }
    // These failures matter more than the next transaction.
    if matches!(claim, Claim::ManyFenced { .. } | Claim::ReceivedTwice { .. }) {
        passed_over.extend([Kind::TransactionOpen, Kind::TransactionBlocks]);
    }
    passed_over.retain(|kind| !outcome.tells.contains(kind));
    let outcome = outcome.despite(&passed_over);
    match claim {
        Claim::FallingBehind { .. } | Claim::Delayed { .. } | Claim::KeepingUp { .. } => outcome.pinned(),
        Claim::Fenced { .. } | Claim::NotBegun { .. } => outcome.fallback(),
        _ => outcome,
    }
}

/// The explanations that a claim puts in the view's words.
fn told(claim: &Claim<'_>) -> &'static [Kind] {
    match claim {
        Claim::ReceivedTwice { .. } => &[Kind::ReadAborted],
        Claim::ManyFenced { .. } => &[Kind::Fenced, Kind::SendsFailed, Kind::ProducerError],
        Claim::Open { .. } => &[Kind::TransactionOpen, Kind::TransactionBlocks],
        // To the list, a producer that is restarting is running.
        Claim::Stuck { .. } => &[Kind::TransactionStuck, Kind::TransactionOpen, Kind::TransactionBlocks],
        Claim::Decided { .. } => &[Kind::Committed, Kind::Aborted],
        Claim::Committed { .. } => &[Kind::Committed],
        Claim::Aborted { .. } => &[Kind::Aborted],
        Claim::TimedOut { .. } => &[Kind::TransactionTimedOut],
        _ => &[],
    }
}

fn is_about(model: &Model<'_>, explanation: &Explanation, known: &TransactionSnapshot) -> bool {
    explanation.subjects.iter().any(|subject| {
        let RunEntity::Producer(name) = subject else { return false };
        model.producer(name).and_then(id_of) == Some(&known.transactional_id)
    })
}

/// Whether an explanation is about something that was over before the transaction of a claim began.
fn is_outdated(explanation: &Explanation, claim: &Claim<'_>, known: &TransactionSnapshot) -> bool {
    let started = known.log.iter().rev().find_map(|entry| entry.started);
    let latest = explanation.causes.last().map(|cause| cause.moment.time);
    claim.is_about_transaction() && PAST.contains(&explanation.kind) && latest <= started
}
