//! The outcome line, the summary and the facts.

use audit::Harm;
use config_keys::{Configured, Key};
use engine::group::{ClientMemberState, GroupEvent};
use engine::transaction::TransactionEvent;
use engine::{Duration, Event, EventKind, NodeId};
use picture::Picture;
use units::{agree, count};
use viewkit::{Outcome, harm};

use super::log::{Fate, Log};
use super::member::{Condition, Member, Stage};
use super::model::Model;

/// Kafka's default for `max.poll.interval.ms`.
const USUAL_INTERVAL: Duration = Duration::from_secs(300);

pub fn of(model: &Model<'_>) -> Outcome {
    harmed(model, Harm::Skipped, &[Fate::Skipped])
        .or_else(|| harmed(model, Harm::Reprocessed, Fate::REPEATED))
        .or_else(|| stalled(model))
        .or_else(|| rewound(model))
        .or_else(|| running_late(model))
        .or_else(|| paused(model))
        .or_else(|| on_time(model))
        .or_else(|| at_risk(model))
        .unwrap_or_else(|| progress(model))
}

fn harmed(model: &Model<'_>, harm: Harm, fates: &[Fate]) -> Option<Outcome> {
    let (audit, own) = (model.input.run().audit, model.count(fates));
    let mut outcome = harm::outcome(audit, harm).filter(|_| own > 0)?;
    if let Some(keys) = model.keys(fates).filter(|_| own == audit.count(harm)) {
        outcome.headline.insert(0, format!("{}: {keys}", outcome.headline[0]));
    }
    outcome.detail = cause(model, harm).map(str::to_owned).into();
    Some(outcome)
}

/// A long and a short wording.
fn cause(model: &Model<'_>, harm: Harm) -> [&'static str; 2] {
    let run = model.input.run();
    // A crash skips the records in hand at once. Later skips have other causes, such as retention.
    let skipped_at = run.audit.findings(Harm::Skipped).last().map(|finding| finding.time);
    let mut events = run.past.iter().rev().filter(|it| harm != Harm::Skipped || Some(it.moment.time) == skipped_at);
    let crashed = events.find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => {
            model.members.iter().find(|member| member.name == &**name)
        }
        _ => None,
    });
    let poll = crashed.and_then(|member| run.disks.evidence().poll_loop(member.name));
    let in_background = poll.filter(|poll| poll.commit_interval.is_some()).map(|poll| poll.commits_in_background);
    match (harm, in_background) {
        (Harm::Skipped, Some(true)) => {
            ["Auto-commit ran in the background, before the work was done.", "A background commit overtook the work."]
        }
        (Harm::Skipped, _) if crashed.is_some() => {
            ["The crash came after the commit, and before the work was done.", "The commit came before the work."]
        }
        (Harm::Skipped, _) => ["The group resumed at a later offset."; 2],
        (_, Some(false)) => [
            "Auto-commit runs only inside poll(), so it stays behind the work.",
            "Auto-commit waits for the next poll().",
        ],
        _ if poll_timeouts(model) > 0 => [
            "A consumer that exceeds max.poll.interval.ms cannot commit its batch.",
            "A late consumer cannot commit its batch.",
        ],
        _ => {
            ["The group resumed at an offset that it had already processed.", "The group resumed at an earlier offset."]
        }
    }
}

/// "2 records are processed, but not committed".
fn uncommitted(model: &Model<'_>) -> Option<[String; 2]> {
    let number = Some(model.count(&[Fate::Uncommitted])).filter(|number| *number > 0)?;
    let (records, verb) = (count(number, "record"), agree(number, "is", "are"));
    Some([format!("{records} {verb} processed, but not committed"), format!("{records} {verb} not committed")])
}

fn stalled(model: &Model<'_>) -> Option<Outcome> {
    let conditions = [
        (Condition::TimedOut, "exceeded max.poll.interval.ms", "timed out"),
        (Condition::Crashed, "crashed", "crashed"),
        (Condition::Failed, "stopped with an error", "failed"),
        (Condition::Frozen, "froze", "froze"),
        (Condition::NotPolling, "stopped polling", "stopped polling"),
    ];
    let mut outcome = conditions.into_iter().find_map(|(condition, long, short)| {
        let who = match Vec::from_iter(model.members.iter().filter(|member| member.condition == condition))[..] {
            [] => return None,
            [only] => only.title.clone(),
            ref several => count(several.len(), "consumer"),
        };
        Some(Outcome::warning(format!("{who} {long}")).or(format!("{who} {short}")))
    })?;
    outcome.detail.extend(uncommitted(model).into_iter().flatten().map(|words| words + "."));
    Some(outcome)
}

/// Repeats that the audit excuses.
fn rewound(model: &Model<'_>) -> Option<Outcome> {
    let number = Some(model.count(Fate::REPEATED)).filter(|number| *number > 0)?;
    let records = count(number, "record");
    Some(Outcome::warning(format!("The group went back and repeated {records}")).or(format!("{records} repeated")))
}

fn running_late(model: &Model<'_>) -> Option<Outcome> {
    let late = model.members.iter().find(|member| member.missed_deadline().is_some())?;
    let headline = format!("{}'s batch takes longer than max.poll.interval.ms", late.title);
    Some(Outcome::warning(headline).or("A batch outlasts the poll interval").or("A batch takes too long"))
}

fn paused(model: &Model<'_>) -> Option<Outcome> {
    let logs = model.logs.iter().filter(|log| model.members.iter().any(|it| it.has_paused(&log.partition)));
    let number = Some(logs.count()).filter(|number| *number > 0)?;
    Some(Outcome::warning(format!("{} {} paused", count(number, "partition"), agree(number, "is", "are"))))
}

/// Where the picture is about the poll interval, a batch in progress is no news.
fn on_time(model: &Model<'_>) -> Option<Outcome> {
    let names = |layer: &str| model.input.subject.names_layer(layer);
    let is_tuned = model.members.iter().any(|it| it.poll.interval_max.is_some_and(|limit| limit != USUAL_INTERVAL));
    // A figure names all layers by default, which says nothing about its subject.
    let is_subject = names(super::timers::DEADLINE) && (is_tuned || !names(super::calls::CALLBACKS));
    let is_calm = poll_timeouts(model) == 0 && model.count(&[Fate::Unprocessed]) == 0;
    let [long, short] = uncommitted(model).filter(|_| is_subject && is_calm)?;
    Some(Outcome::neutral("Every poll() has been in time").because(long + ".").because(short + "."))
}

fn at_risk(model: &Model<'_>) -> Option<Outcome> {
    let would = |verb: &str, fate: Fate| {
        let records = count(Some(model.count(&[fate])).filter(|number| *number > 0)?, "record");
        let named = model.keys(&[fate]).unwrap_or_else(|| records.clone());
        Some(
            Outcome::warning(format!("A crash now would {verb} {named}")).or(format!("A crash would {verb} {records}")),
        )
    };
    // Without a committed offset, `auto.offset.reset` decides what a crash does.
    let resumes = model.stretches().all(|(log, it)| it.fate != Fate::Uncommitted || log.committed.is_some());
    let can_crash = model.input.shows_future && model.members.iter().any(|member| !member.poll.positions.is_empty());
    (would("skip", Fate::Unprocessed).or_else(|| would("repeat", Fate::Uncommitted).filter(|_| resumes)))
        .filter(|_| can_crash)
        .or_else(|| uncommitted(model).map(|[long, short]| Outcome::warning(long).or(short)))
}

fn progress(model: &Model<'_>) -> Outcome {
    let (done, total) = (model.processed_count(), model.record_count());
    let records = count(total, "record");
    let is_busy = |member: &Member<'_>| member.batch.iter().any(|held| held.stage != Stage::Done);
    match done {
        0 => Outcome::neutral("No record has been processed").or("Nothing is processed yet"),
        _ if done == total && model.members.iter().any(is_busy) => Outcome::warning("The group is repeating records"),
        _ if done == total => {
            Outcome::good(format!("{records} {} processed once and committed", agree(total, "was", "were")))
                .or(format!("{records} processed once"))
        }
        _ => Outcome::neutral(format!("{} of {records} processed", units::grouped(done))),
    }
}

fn poll_timeouts(model: &Model<'_>) -> usize {
    let is_timeout = |event: &&Event| match &event.kind {
        EventKind::Group(GroupEvent::ClientMemberStateChanged {
            consumer, state: ClientMemberState::Stale, ..
        }) => model.members.iter().any(|member| member.name == &**consumer),
        _ => false,
    };
    model.input.run().past.iter().filter(viewkit::poll_timeouts::without_repeats()).filter(is_timeout).count()
}

pub fn describe(picture: &mut Picture, model: &Model<'_>, outcome: &Outcome) {
    let (done, total) = (model.processed_count(), model.record_count());
    let share = format!("{} of {}", units::grouped(done), count(total, "record"));
    picture.summary = format!("Group {} has processed {share}. {}", model.group, outcome.sentence());
    let reads = |member: &Member<'_>, log: &Log| {
        member.condition == Condition::Running && member.position(&log.partition).is_some()
    };
    let unread = model.logs.iter().filter(|log| log.exists && !model.members.iter().any(|member| reads(member, log)));
    picture.fact("group", model.group);
    picture.fact("members", model.coordinated().map_or(0, |group| group.members.len()));
    picture.fact("poll_timeouts", poll_timeouts(model));
    picture.fact("unread", unread.count());
    picture.fact("records", total);
    picture.fact("processed", done);
    picture.fact("backlog", model.count(Fate::PENDING));
    picture.fact("uncommitted", model.count(&[Fate::Uncommitted]));
    picture.fact("duplicates", model.count(Fate::REPEATED));
    picture.fact("skipped", model.count(&[Fate::Skipped]));
    for member in &model.members {
        picture.fact(format!("position.{}", member.name), member.poll.positions.iter().map(|it| it.1).sum::<u64>());
        picture.fact(format!("read.{}", member.name), member.client.map_or(0, |client| client.read_count));
        picture.fact(format!("batch.{}", member.name), member.batch_size());
        describe_full_batch(picture, model, member);
    }
}

/// The two costs that `max.poll.records` trades against each other.
fn describe_full_batch(picture: &mut Picture, model: &Model<'_>, member: &Member<'_>) {
    let limit = member.spec.as_ref().and_then(|spec| spec.number(Key::PollRecords));
    let Some(size) = limit.filter(|size| *size > 0) else { return };
    let run = model.input.run();
    let (_, per_record) = run.starts.processing(member.name, run.snapshot.moment);
    picture.fact(format!("batch_time.{}", member.name), units::duration(per_record.0.saturating_mul(size)));
    picture.fact(format!("polls_per_thousand.{}", member.name), 1_000_u64.div_ceil(size));
}
