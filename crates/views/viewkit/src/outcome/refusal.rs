//! The outcome line of a run in which a consumer cannot join its group.

use audit::Refusal;

use super::{Outcome, Severity};
use crate::{Input, titles};

impl Outcome {
    /// Makes a refused member the headline. The view's own outcome stays in the detail if it is a harm or as bad.
    #[must_use]
    pub(crate) fn with_refused_member(self, input: &Input<'_>) -> Outcome {
        match refused_member(input) {
            Some(refused) if self.severity == Severity::Bad || !self.harms.is_empty() => refused.and(self),
            Some(refused) => refused,
            None => self,
        }
    }
}

/// Describes the first run that has one. That run is named unless the others have the same.
fn refused_member(input: &Input<'_>) -> Option<Outcome> {
    let (index, run) = input.runs.iter().enumerate().find(|(_, run)| !run.audit.refusals().is_empty())?;
    let (refusals, first) = (run.audit.refusals(), run.audit.refusals().first()?);
    let error = first.error_name();
    let who = match refusals.iter().filter(|other| other.error_name() == error).count() {
        1 => input.subject.label(&first.consumer).to_owned(),
        count => units::count(count, "consumer"),
    };
    let is_common = input.runs.iter().all(|other| other.audit.refusals() == refusals);
    let side = if is_common { String::new() } else { format!(" ({})", title(input, index, first)) };
    let brief = format!("{who} cannot join{side}");
    let mut outcome =
        Outcome::bad(format!("{brief}: {error}")).or(brief).or("A consumer cannot join").claiming("join-refused");
    // A narrow picture has room for the error's name only in the detail.
    if !input.size.is_narrow() {
        let message = first.error.message.trim_end_matches('.');
        let first_sentence = message.split(". ").next().unwrap_or(message);
        outcome = outcome.because(format!("{message}.")).because(format!("{first_sentence}."));
    }
    Some(outcome.because(format!("Kafka refuses the join with {error}.")).because(error))
}

fn title(input: &Input<'_>, index: usize, refusal: &Refusal) -> String {
    let member = input.runs[index].snapshot.consumers.iter().find(|consumer| consumer.name == refusal.consumer);
    let group = member.and_then(|member| member.membership.as_ref()).map_or("", |membership| &*membership.group);
    titles::of(input, group).swap_remove(index).name
}
