//! Chooses the consumer view's headline. Also adds a text summary and the values that lessons can check.
//!
//! The headline is the sentence above the picture.

use audit::Harm;
use config_keys::{Configured, Key};
use engine::group::{ClientMemberState, GroupEvent};
use engine::snapshot::ConsumerState;
use engine::{Duration, Event, EventKind};
use messages::{sentences, trn};
use picture::Picture;
use viewkit::{Claim, Context, Kind, Outcome, Severity};

use super::claim::{Condition, ConsumerClaim};
use super::log::{Fate, Log};
use super::member::{Member, ProcessingState};
use super::model::Model;
use crate::situation;

/// Kafka's default for `max.poll.interval.ms`.
const USUAL_INTERVAL: Duration = Duration::from_secs(300);

pub fn of(model: &Model<'_>) -> Outcome {
    let input = &model.input;

    // Choose the most serious claim.
    let claim = harmed(model, Harm::Skipped, &[Fate::Skipped])
        .or_else(|| harmed(model, Harm::Reprocessed, Fate::REPEATED))
        .or_else(|| disturbed(model))
        .unwrap_or_else(|| progress(model));
    let own = claim.outcome();

    // Combine the claim with the explanation of the group's problem, if it has one.
    match (claim, situation::problem(input, model.group)) {
        (ConsumerClaim::Harmed { finding: Context((_, harm)), .. }, _) => {
            let kinds: &[Kind] = if harm == Harm::Skipped { &[Kind::Skipped] } else { &[Kind::Reprocessed] };
            Outcome { detail: situation::cause_of(input, harm), ..own }.telling(kinds)
        }
        // What a stopped consumer has left uncommitted is this view's subject.
        (ConsumerClaim::Stalled { uncommitted: 1.., .. }, _) => {
            own.telling(&[Kind::MemberSilent, Kind::NotPolling, Kind::PollTimeout, Kind::NoConsumer])
        }
        // The other members have taken over, or nothing is left to read.
        (ConsumerClaim::Stalled { .. }, None) => Outcome { severity: Severity::Neutral, ..own },
        (
            ConsumerClaim::Stalled { .. } | ConsumerClaim::BatchTooLong { .. } | ConsumerClaim::Paused { .. },
            Some(problem),
        ) => own.retold(&problem, input),
        (ConsumerClaim::PollsInTime { .. }, _) => own.pinned(),
        _ => situation::above_routine(own, input),
    }
}

fn harmed<'a>(model: &Model<'a>, harm: Harm, fates: &[Fate]) -> Option<ConsumerClaim<'a>> {
    let audit = model.input.run().audit;
    let own = model.count(fates);
    if own == 0 || audit.count(harm) == 0 {
        return None;
    }
    let keys = if own == audit.count(harm) { model.keys(fates) } else { None };
    Some(ConsumerClaim::Harmed { finding: Context((audit, harm)), keys })
}

/// Returns a headline for the most serious problem that interrupts the group's reading, if any.
fn disturbed<'a>(model: &Model<'a>) -> Option<ConsumerClaim<'a>> {
    let label = |member: &Member<'a>| model.input.subject.label(member.name);
    let uncommitted = model.count(&[Fate::Uncommitted]);
    let conditions = [
        (ConsumerState::TimedOut, Condition::TimedOut),
        (ConsumerState::Crashed, Condition::Crashed),
        (ConsumerState::Failed, Condition::Failed),
        (ConsumerState::Frozen, Condition::Frozen),
        (ConsumerState::NotPolling, Condition::NotPolling),
    ];
    let stalled = conditions.into_iter().find_map(|(state, condition)| {
        let alike = Vec::from_iter(model.members.iter().filter(|member| member.state == state && !member.is_resting));
        Some(ConsumerClaim::Stalled { consumer: label(alike.first()?), consumers: alike.len(), condition, uncommitted })
    });
    let records = model.count(Fate::REPEATED);
    let late = model.members.iter().find(|member| member.is_late);
    let partitions =
        model.logs.iter().filter(|log| model.members.iter().any(|it| it.has_paused(&log.partition))).count();
    stalled
        .or((records > 0).then_some(ConsumerClaim::Rewound { records }))
        .or(late.map(|member| ConsumerClaim::BatchTooLong { consumer: label(member) }))
        .or((partitions > 0).then_some(ConsumerClaim::Paused { partitions }))
}

/// Whether the picture is about `max.poll.interval.ms`. If so, it does not warn about uncommitted records.
fn is_about_deadline(model: &Model<'_>) -> bool {
    let names = |layer: &str| model.input.subject.names_layer(layer);
    let is_tuned = model.members.iter().any(|it| it.poll.interval_max.is_some_and(|limit| limit != USUAL_INTERVAL));
    // If `callbacks` is requested too, all layers are probably on. Then require a non-default poll interval.
    names(super::timers::DEADLINE) && (is_tuned || !names(super::calls::CALLBACKS))
}

fn progress<'a>(model: &Model<'a>) -> ConsumerClaim<'a> {
    let processed = model.processed_count();
    let records = model.record_count();
    // Without a committed offset, `auto.offset.reset` decides where the group resumes after a crash.
    let resumes = model.stretches().all(|(log, it)| it.fate != Fate::Uncommitted || log.committed.is_some());
    let can_crash = model.input.shows_future && model.members.iter().any(|member| !member.positions.is_empty());
    let is_on_time = is_about_deadline(model) && poll_timeouts(model) == 0;
    let is_busy = model.members.iter().flat_map(|member| &member.batch).any(|held| held.stage != ProcessingState::Done);
    let keys = |fate: Fate| model.keys(&[fate]);
    match (model.count(&[Fate::Unprocessed]), model.count(&[Fate::Uncommitted])) {
        (0, uncommitted @ 1..) if is_on_time => ConsumerClaim::PollsInTime { uncommitted },
        (records @ 1.., _) if can_crash => ConsumerClaim::CrashWouldSkip { records, keys: keys(Fate::Unprocessed) },
        (_, records @ 1..) if can_crash && resumes => {
            ConsumerClaim::CrashWouldRepeat { records, keys: keys(Fate::Uncommitted) }
        }
        (_, records @ 1..) => ConsumerClaim::Uncommitted { records },
        _ if processed == 0 || processed < records => ConsumerClaim::Progress { processed, records },
        _ if is_busy => ConsumerClaim::Repeating,
        _ => ConsumerClaim::AllCommitted { records },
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
    // The summary describes the picture in words.
    let done = model.processed_count();
    let total = model.record_count();
    let progress = trn!(
        total,
        "Group {group} has processed {done} of {total} record.",
        "Group {group} has processed {done} of {total} records.",
        group = model.group,
        done = messages::grouped(done)
    );
    picture.summary = sentences(&progress, &outcome.sentence());

    // Report the values of the whole group. A partition is unread if no running member has a position in it.
    let reads = |member: &Member<'_>, log: &Log| {
        member.state == ConsumerState::Running && member.position(&log.partition).is_some()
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

    // Report the values of each member.
    for member in &model.members {
        picture.fact(format!("position.{}", member.name), member.positions.iter().map(|it| it.1).sum::<u64>());
        picture.fact(format!("read.{}", member.name), member.client.map_or(0, |client| client.read_count));
        picture.fact(format!("batch.{}", member.name), member.batch_size());
        describe_full_batch(picture, model, member);
    }
}

/// Reports the trade-off of `max.poll.records`: the time per batch and the number of polls.
fn describe_full_batch(picture: &mut Picture, model: &Model<'_>, member: &Member<'_>) {
    let limit = member.spec.as_ref().and_then(|spec| spec.number(Key::PollRecords));
    let Some(size) = limit.filter(|size| *size > 0) else { return };
    let run = model.input.run();
    let (_, per_record) = run.starts.processing(member.name, run.snapshot.moment);
    picture.fact(format!("batch_time.{}", member.name), units::duration(per_record.0.saturating_mul(size)));
    picture.fact(format!("polls_per_thousand.{}", member.name), 1_000_u64.div_ceil(size));
}
