//! What has become of the application's records: the outcome line, the summary and the facts.

use audit::Harm;
use engine::snapshot::{ClientProcess, Fate};
use moves::actions;
use picture::Picture;
use units::{agree, count, plural};
use viewkit::Outcome;

use super::effects::EFFECTS;
use super::instances::has_lost_producer;
use super::model::{Model, fate};

pub fn outcome(model: &Model<'_>) -> Outcome {
    let outcome =
        duplicates(model).or_else(|| offline(model)).or_else(|| interrupted(model)).unwrap_or_else(|| running(model));
    // Java's auto-commit also follows the processing. That of other libraries can run ahead of it and skip records.
    let Some(library) = &model.application.overridden_library else { return outcome };
    outcome.with_caveat(&format!("This application runs {library} with auto-commit off."), "Auto-commit is off here.")
}

/// Duplicates in other topics are left to the header's general wording.
fn duplicates(model: &Model<'_>) -> Option<Outcome> {
    let (audit, (input, output)) = (model.run.audit, model.nouns);
    let is_own = audit.findings(Harm::Duplicated).iter().all(|it| *it.partition.topic == *model.application.output);
    let number = Some(audit.count(Harm::Duplicated)).filter(|number| *number > 0 && is_own)?;
    let (extra, verb) = (count(number, &format!("duplicate {output}")), agree(number, "was", "were"));
    let headline = match model.derived.iter().any(|(source, _)| model.copies(*source) > 2) {
        true => format!("{extra} {verb} written"),
        false => format!("{} {verb} written twice", count(number, output)),
    };
    let mut outcome = Outcome::harm(Harm::Duplicated, headline).or(extra);
    let again = audit.count(Harm::Reprocessed);
    if again > 0 && audit.findings(Harm::Reprocessed).iter().all(|it| model.index_of(&it.partition).is_some()) {
        let again = count(again, input);
        outcome.harms.push(Harm::Reprocessed);
        outcome = outcome
            .because(format!("The offset had not been committed, so the application processed {again} again."))
            .because(format!("With no commit, it processed {again} again."));
    }
    Some(outcome)
}

fn offline(model: &Model<'_>) -> Option<Outcome> {
    let log = model.inputs.iter().chain(&model.outputs).find(|log| log.is_offline())?;
    let outcome = Outcome::warning(format!("{} is offline", log.name)).or("A partition is offline");
    Some(outcome.because("Its records wait until it has a leader."))
}

/// An instance is down, or is back and has no partitions yet, and no other has taken over.
fn interrupted(model: &Model<'_>) -> Option<Outcome> {
    let (instances, (input, output)) = (&model.application.instances, model.nouns);
    let consumers = || instances.iter().filter(|it| !has_lost_producer(model, it)).filter_map(|it| model.consumer(it));
    let running = || consumers().filter(|it| it.process == ClientProcess::Running && !actions::has_ended(it));
    let is_unread = |index: &usize| {
        let log = &model.inputs[*index];
        !running().flat_map(|it| &it.positions).any(|it| &*it.topic == log.topic && it.partition == log.number)
    };
    let stranded: u64 = (0..model.inputs.len()).filter(is_unread).map(|index| model.uncommitted_in(index)).sum();
    let is_down = running().next().is_none() && instances.iter().any(|it| model.consumer(it).is_some());
    let (outputs, verb) = (count(stranded, output), agree(stranded, "is", "are"));
    Some(match stranded {
        0 if !is_down => return None,
        0 => Outcome::warning("The application is not running")
            .or("The app is not running")
            .because(format!("No {output} will be duplicated when it resumes.")),
        _ if model.application.is_transactional => Outcome::warning(format!("{outputs} {verb} in an open transaction"))
            .or(format!("{outputs} on hold"))
            .because("Nothing in it reaches read_committed consumers unless it commits.")
            .because("Hidden from read_committed consumers."),
        _ => {
            let outcome = Outcome::warning(format!("{outputs} {verb} written, but the offset is not committed"))
                .or(format!("{} not committed", count(stranded, input)));
            let forecast = format!("A restart processes {} again.", count(stranded, input));
            if model.input.shows_future { outcome.because(forecast) } else { outcome }
        }
    })
}

fn running(model: &Model<'_>) -> Outcome {
    let (input, output) = model.nouns;
    if model.outputs.iter().all(|log| log.end == 0) {
        return Outcome::neutral(format!("No {} yet", plural(0_u32, output)))
            .because(format!("The application writes one for each {input}."));
    }
    if model.input.subject.names_layer(EFFECTS) && attempts(model, None) > 1 {
        return Outcome::warning("A side effect was repeated").because(format!("No {output} is duplicated."));
    }
    let outcome = Outcome::good(format!("No {output} is duplicated")).or("No duplicates");
    let aborted = model.derived.iter().filter(|(_, entry)| fate(entry) == Some(Fate::Aborted)).count();
    let skipped = count(aborted, &format!("aborted {output}"));
    match (model.application.is_transactional, model.uncommitted()) {
        (true, _) if aborted > 0 => outcome
            .because(format!("read_committed consumers skip the {skipped}."))
            .because(format!("read_committed skips {skipped}.")),
        (true, _) => outcome.because("As seen by read_committed consumers."),
        _ if model.application.group.is_none() => outcome.because("Without a group.id, it commits no offsets."),
        _ if !model.input.shows_future => outcome,
        _ if model.application.commits_first => {
            outcome.because(format!("It commits first, so a crash can skip {}.", plural(2_u32, input)))
        }
        (false, 0) => outcome.because(format!("Every processed {input} is committed.")),
        (false, number) => outcome.because(format!("A crash now would repeat {}.", count(number, input))),
    }
}

/// The most outputs that were written for one input, including aborted ones. With `ending`, only inputs count that have
/// an output of that fate.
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
        outcome.clone().audited(model.run).sentence()
    );
    picture.fact("transactions", application.transactions());
    picture.fact("committed", model.progress.iter().filter_map(|progress| progress.committed).sum::<u64>());
    if model.input.subject.names_layer(EFFECTS) {
        picture.fact("attempts", attempts(model, None));
        picture.fact("attempts_committed", attempts(model, Some(Fate::Committed)));
    }
    picture.fact("uncommitted", model.uncommitted());
    picture.fact("duplicates", model.run.audit.count(Harm::Duplicated));
}
