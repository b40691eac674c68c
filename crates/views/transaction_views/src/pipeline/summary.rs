//! The headline, summary and reported values of the pipeline view.
//!
//! The headline is the sentence above the picture. Reported values are named values that lessons can check.

use audit::Harm;
use engine::snapshot::{ConsumerSnapshot, ConsumerState, Fate};
use picture::Picture;
use viewkit::Find;
use viewkit::explain::{Color, Source};
use viewkit::{Claim, Context, Explanation, Kind, Outcome, header};

use super::claim::{Commits, PipelineClaim};
use super::effects::EFFECTS;
use super::instances::has_lost_producer;
use super::model::{Model, fate};

/// What every working application does, and the picture animates.
const ROUTINE: &[Kind] = &[Kind::Committed, Kind::Aborted, Kind::Rebalanced, Kind::ReadAborted];
/// What follows when an instance stops. Its card shows that, so the headline says what becomes of the records.
const OUTAGE: &[Kind] =
    &[Kind::Action, Kind::MemberSilent, Kind::NoConsumer, Kind::Rebalancing, Kind::TransactionStuck];
/// Up to this many waiting inputs are the ones that the picture is about to process, and not a backlog.
const QUEUE_MAX: u64 = 10;

pub fn outcome(model: &Model<'_>) -> Outcome {
    let offline = model.inputs.iter().chain(&model.outputs).find(|log| log.is_offline());
    let trouble = duplicates(model).or(offline.map(|log| PipelineClaim::Offline { partition: &log.name }));
    let claim = trouble.or_else(|| interrupted(model)).unwrap_or_else(|| running(model));
    let outcome = explained(model, &claim);
    // Java auto-commits only after processing. Other libraries can commit earlier and skip records, so add a caveat.
    let Some(library) = &model.application.overridden_library else { return outcome };
    outcome.with_caveat(&format!("This application runs {library} with auto-commit off."), "Auto-commit is off here.")
}

/// Says how a claim relates to the shared explanations.
fn explained(model: &Model<'_>, claim: &PipelineClaim<'_>) -> Outcome {
    let is_plain = |explanation: &&Explanation| match explanation.kind {
        Kind::Behind => explanation.count <= QUEUE_MAX,
        Kind::TransactionTimedOut => explanation.source == Source::Fact,
        Kind::Action | Kind::TransactionOpen | Kind::TransactionBlocks => explanation.color == Color::Neutral,
        _ => false,
    };
    let plain: Vec<Kind> = model.input.explanations().iter().filter(is_plain).map(|it| it.kind).collect();
    let outcome = claim.outcome().despite(ROUTINE).despite(&plain);
    match claim {
        PipelineClaim::Duplicated { reprocessed: 1.., .. } => outcome.telling(&[Kind::Duplicated, Kind::Reprocessed]),
        PipelineClaim::Offline { .. } | PipelineClaim::NotRunning { .. } => outcome.fallback().despite(&[Kind::Action]),
        PipelineClaim::OpenTransaction { .. } | PipelineClaim::Uncommitted { .. } => outcome.despite(OUTAGE),
        _ => outcome,
    }
}

/// Returns a headline for duplicates in the output topic. The shared header reports duplicates in other topics.
fn duplicates<'a>(model: &Model<'a>) -> Option<PipelineClaim<'a>> {
    let audit = model.run.audit;
    let is_own = audit.findings(Harm::Duplicated).iter().all(|it| *it.partition.topic == *model.application.output);
    let records = Some(audit.count(Harm::Duplicated)).filter(|number| *number > 0 && is_own)?;
    let most_copies = model.derived.iter().map(|(source, _)| model.copies(*source)).fold(2, usize::max);
    let is_cause = audit.findings(Harm::Reprocessed).iter().all(|it| model.index_of(&it.partition).is_some());
    let reprocessed = if is_cause { audit.count(Harm::Reprocessed) } else { 0 };
    Some(PipelineClaim::Duplicated { records, most_copies, reprocessed, nouns: Context(model.nouns) })
}

/// Returns a headline if an instance is down or has no partitions yet, and no other instance has taken over.
fn interrupted<'a>(model: &Model<'a>) -> Option<PipelineClaim<'a>> {
    let instances = &model.application.instances;
    let nouns = Context(model.nouns);
    let consumers = || instances.iter().filter(|it| !has_lost_producer(model, it)).filter_map(|it| model.consumer(it));
    let is_running = |it: &&ConsumerSnapshot| {
        let state = model.run.snapshot.consumer(&it.name).map(|consumer| consumer.state);
        state.is_some_and(|state| state.is_alive() && state != ConsumerState::Frozen)
    };
    let running = || consumers().filter(is_running);
    let is_unread = |index: &usize| {
        let log = &model.inputs[*index];
        !running().flat_map(|it| &it.positions).any(|it| &*it.topic == log.topic && it.partition == log.number)
    };
    let stranded: u64 = (0..model.inputs.len()).filter(is_unread).map(|index| model.uncommitted_in(index)).sum();
    let is_down = running().next().is_none() && instances.iter().any(|it| model.consumer(it).is_some());
    match stranded {
        0 => is_down.then_some(PipelineClaim::NotRunning { nouns }),
        records if model.application.is_transactional => Some(PipelineClaim::OpenTransaction { records, nouns }),
        records => Some(PipelineClaim::Uncommitted { records, forecasts: Context(model.input.shows_future), nouns }),
    }
}

fn running<'a>(model: &Model<'a>) -> PipelineClaim<'a> {
    let nouns = Context(model.nouns);
    if model.outputs.iter().all(|log| log.end == 0) {
        return PipelineClaim::NoOutput { nouns };
    }
    if model.input.subject.names_layer(EFFECTS) && attempts(model, None) > 1 {
        return PipelineClaim::EffectRepeated { nouns };
    }
    let commits = match model.application {
        it if it.is_transactional => Some(Commits::InTransaction),
        it if it.group.is_none() => Some(Commits::Never),
        // Hide the effect of a crash while the learner is making a prediction, because it could reveal the answer.
        it => model.input.shows_future.then_some(if it.commits_first { Commits::Before } else { Commits::After }),
    };
    let aborted = model.derived.iter().filter(|(_, entry)| fate(entry) == Some(Fate::Aborted)).count();
    PipelineClaim::NoDuplicates { commits, aborted, uncommitted: model.uncommitted(), nouns }
}

/// Returns the largest number of outputs for a single input, including aborted outputs. If `ending` is set, an input
/// counts only if one of its outputs is in that transaction state.
fn attempts(model: &Model<'_>, ending: Option<Fate>) -> usize {
    let outputs = model.derived.iter().filter(|(_, entry)| ending.is_none() || fate(entry) == ending);
    outputs.map(|(source, _)| model.derived.iter().filter(|(other, _)| other == source).count()).max().unwrap_or(0)
}

pub fn describe(picture: &mut Picture, model: &Model<'_>, outcome: &Outcome) {
    let application = model.application;
    picture.summary = format!(
        "An application reads {} and writes to {}, with transactions {}. {}",
        units::list(&application.inputs),
        application.output,
        application.transactions(),
        header::shown_outcome(model.input, outcome.clone()).sentence()
    );
    picture.fact("transactions", application.transactions());
    picture.fact("committed", model.progress.iter().filter_map(|progress| progress.committed).sum::<u64>());
    if model.input.subject.names_layer(EFFECTS) {
        picture.fact("attempts", attempts(model, None));
        picture.fact("attempts_committed", attempts(model, Some(Fate::Committed)));
    }
    picture.fact("uncommitted", model.uncommitted());
}
