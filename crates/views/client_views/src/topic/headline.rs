//! Decides whose words the headline has: those of an explanation, or those of the view's own claim.

use messages::tr;
use moves::variation;
use viewkit::explain::Color;
use viewkit::{Input, Kind, Outcome, moved};

use super::client_topics::assigned;
use super::model::Model;
use super::outcome;

/// How long the explanation of a changed setting is shown, in microseconds.
const SWITCH_SHOWN: u64 = 3_000_000;

pub fn of(model: &Model<'_>) -> Outcome {
    // If both keys and owners differ from the other run, the keys lead.
    let input = &model.input;
    let keys = moved::keys_outcome(input, &model.moved.keys);
    let comparison = match (keys, moved::owners_outcome(input, &model.owners)) {
        (Some(keys), _) if model.moved.has_any() => Some(keys),
        (keys, owners) => owners.or(keys),
    };
    moved::lead(input, of_one_run(model), comparison)
}

fn of_one_run(model: &Model<'_>) -> Outcome {
    let mut outcome = outcome::of(model);
    if !is_about_claim(model) {
        outcome.tells = &[];
    }
    if !has_own_words(model, &outcome) {
        let Outcome { claim, severity, harms, clients, tells, .. } = outcome;
        outcome = Outcome { claim, harms, clients, tells, detail: hints(model), ..Outcome::unworded(severity) };
    } else if is_about_claim(model) && model.input.leading().is_some_and(|leading| leading.color < Color::Amber) {
        outcome = outcome.pinned();
    }
    match switched_commit(&model.input) {
        Some(sentence) => Outcome { detail: vec![sentence.to_owned()], ..outcome }.pinned(),
        None => outcome,
    }
}

/// Whether this is a lesson's picture. A step ends soon after its action, and its text is about the result, so harmless
/// news such as a finished rebalance does not lead there.
fn is_about_claim(model: &Model<'_>) -> bool {
    model.input.subject.options.is_narrated && !model.layers.whole_system
}

/// Whether a claim's own words compete with the leading explanation.
fn has_own_words(model: &Model<'_>, outcome: &Outcome) -> bool {
    if outcome.is_unworded || !outcome.harms.is_empty() {
        return false;
    }
    let chosen = model.input.subject.options.explanation.as_ref();
    if outcome.is_pinned || outcome.claim.as_ref().is_some_and(|claim| chosen == Some(&claim.id)) {
        return true;
    }
    let Some(leading) = model.input.leading() else { return true };
    match leading.kind {
        // A count of records would hide that the topic is not there.
        Kind::Healthy => !model.layers.whole_system || model.logs().is_empty(),
        Kind::HotKey | Kind::OnePartition | Kind::IdleMembers | Kind::UnevenAssignment => !model.layers.whole_system,
        kind => is_about_claim(model) && (leading.color < Color::Amber || outcome.tells.contains(&kind)),
    }
}

/// Returns what to try while nothing is going on, longest wording first.
fn hints(model: &Model<'_>) -> Vec<String> {
    let is_read = model.consumers.iter().filter_map(|it| it.now).any(|now| assigned(now).next().is_some());
    let hints = if model.layers.whole_system && model.may_command() && !model.producers.is_empty() {
        [
            tr!("Try another library for a producer, or add a partition or a consumer."),
            tr!("Try another library for a producer."),
        ]
    } else if model.input.subject.adjustable.is_none() && is_read {
        [tr!("Try crashing a consumer, killing a broker or adding a partition."), tr!("Try crashing a consumer.")]
    } else {
        return Vec::new();
    };
    hints.map(str::to_owned).into()
}

/// Returns an explanation if the user has just changed how consumers commit. This is needed because the change has no
/// visible effect until a consumer crashes.
pub fn switched_commit(input: &Input<'_>) -> Option<&'static str> {
    let baseline = input.baseline.filter(|it| it.snapshot.moment.time.0.abs_diff(input.now.0) < SWITCH_SHOWN)?;
    let [before, now] = [&baseline.scenario, input.run().scenario].map(|it| variation::current(it, "commit"));
    if before.is_none() || now == before {
        return None;
    }
    match now.as_deref()? {
        "auto" => Some(tr!("Consumers now commit on a timer.")),
        "before" => Some(tr!("Consumers now commit before processing.")),
        "after" => Some(tr!("Consumers now commit after processing.")),
        _ => None,
    }
}
