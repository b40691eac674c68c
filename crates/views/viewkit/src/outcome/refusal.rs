//! The claim `join-refused`, which every view makes when a consumer cannot join its group in one of its runs.

use audit::Refusal;
use explain::{Aspects, Kind, Scope};
use serde::Serialize;

use super::{Claim, Outcome, Severity};
use crate::{Find, Input, titles};

impl Outcome {
    /// Replaces the headline if a consumer cannot join its group. If the old headline reported an error or a delivery
    /// problem, it moves to the detail line.
    #[must_use]
    pub(crate) fn with_refused_member(self, input: &Input<'_>) -> Outcome {
        match refused_member(input) {
            Some(refused) if self.severity == Severity::Bad || !self.harms.is_empty() => refused.and(self),
            Some(refused) => refused,
            None => self,
        }
    }
}

/// Describes the first simulation run in which a consumer cannot join. If the compared runs differ, the text includes
/// that run's name.
fn refused_member(input: &Input<'_>) -> Option<Outcome> {
    // The claim names the first refused consumer, and counts all consumers with the same error.
    let (index, run) = input.runs.iter().enumerate().find(|(_, run)| !run.audit.refusals().is_empty())?;
    let refusals = run.audit.refusals();
    let first = refusals.first()?;
    let error = first.error_name();
    let is_common = input.runs.iter().all(|other| other.audit.refusals() == refusals);
    let claim = JoinRefused {
        consumer: input.subject.label(&first.consumer),
        consumers: refusals.iter().filter(|other| other.error_name() == error).count(),
        error,
        run: (!is_common).then(|| title(input, index, first)),
    };

    // The sentences come from the run's explanation of the refusal.
    let mut outcome = claim.outcome();
    let explanations = run.explain(input.subject, Scope::of(Aspects::MEMBERS));
    if let Some(explanation) = explanations.iter().find(|explanation| explanation.kind == Kind::JoinRefused) {
        outcome = outcome.retold(explanation, input);
    }
    if input.size.is_narrow() {
        // The headline has no room for the error's name, so the detail line must give it.
        outcome.detail.retain(|detail| detail.contains(error));
    }
    if !is_common {
        outcome = outcome.in_run(&title(input, index, first));
    }

    // If the refusal is also the leading explanation, keep this headline, which may name the run.
    Some(match input.leading().map(|leading| leading.kind) {
        Some(Kind::JoinRefused) => outcome.telling(&[Kind::JoinRefused]),
        _ => outcome,
    })
}

#[derive(Serialize)]
#[serde(tag = "claim", rename = "join-refused")]
struct JoinRefused<'a> {
    consumer: &'a str,
    consumers: usize,
    error: &'a str,
    run: Option<String>,
}

impl Claim for JoinRefused<'_> {
    /// The explanation of the refusal supplies the sentences.
    fn words(&self) -> Outcome {
        Outcome::bad(self.error)
    }
}

fn title(input: &Input<'_>, index: usize, refusal: &Refusal) -> String {
    let member = input.runs[index].snapshot.consumer(&refusal.consumer);
    let group = member.and_then(|member| member.membership.as_ref()).map_or("", |membership| &*membership.group);
    titles::of(input, group).swap_remove(index).name
}
