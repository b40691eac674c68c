//! The causes of the harms that happen in a group: records that are skipped, and records that are processed again.

use audit::Finding;
use engine::event::{DeleteReason, Name, TopicPartition};
use engine::group::{GroupEvent, RemovalReason};
use engine::inspection::CommitTiming;
use engine::share::ShareEvent;
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind, NodeId, Time};
use messages::tr;

use crate::explanation::{Cause, Explanation, Subject};
use crate::rebalance;
use crate::run::Run;

/// The latest event that took partitions from a member that had no chance to commit, with that member.
fn interruption<'a>(run: &Run<'a>, group: &Name) -> Option<(&'a Event, &'a Name)> {
    let members = run.consumers_of(group);
    let member = |name: &Name| members.iter().map(|member| &member.name).find(|own| *own == name);
    run.events().find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } })
        | EventKind::Group(GroupEvent::ClientMemberStateChanged { consumer: name, .. }) => Some((event, member(name)?)),
        EventKind::Group(GroupEvent::MemberRemoved { group: own, member, reason, .. })
            if own == group && !matches!(reason, RemovalReason::Left | RemovalReason::Replaced) =>
        {
            // The removal is only the consequence if the member's heartbeats had stopped.
            let name = run.consumer_with_id(member)?;
            let fault = run.before(event).heartbeat_fault(name).filter(|_| *reason == RemovalReason::SessionExpired);
            Some((fault.unwrap_or(event), name))
        }
        _ => None,
    })
}

/// Adds what last made a group go back to its committed offsets, and returns it as a sentence. That is empty if nothing
/// did.
pub fn disruption(run: &Run<'_>, group: &Name, explanation: &mut Explanation) -> String {
    let rebalance = rebalance::latest(run, group);
    let interruption = interruption(run, group);
    // An interruption is the cause unless an unrelated rebalance has completed in between.
    let settled = rebalance.as_ref().filter(|own| !own.is_first).and_then(|own| own.previous_end);
    let is_current = |(event, _): &(&Event, &Name)| settled.is_none_or(|end| event.index > end.index);
    let Some((event, consumer)) = interruption.filter(is_current) else {
        let Some(rebalance) = rebalance.filter(|own| !own.is_first) else { return String::new() };
        return rebalance.add_trigger(run, explanation);
    };

    let owner = Subject::consumer(consumer);
    let cause = run.cause(Some(event));
    let sentence = cause.as_ref().map(Cause::sentence).unwrap_or_default();
    explanation.about(owner.clone()).caused_by(cause);
    if matches!(event.kind, EventKind::Group(GroupEvent::ClientMemberStateChanged { .. })) {
        explanation.caused_by(run.cause(run.before(event).poll_fault(consumer)));
        explanation.decided_by("max.poll.interval.ms", Some(owner.clone())).decided_by("max.poll.records", Some(owner));
    }
    let removal = latest!(
        run,
        EventKind::Group(GroupEvent::MemberRemoved { member, .. })
            if run.consumer_with_id(member) == Some(consumer)
    );
    explanation.caused_by(run.cause(removal.filter(|removal| removal.index > event.index)));
    sentence
}

pub fn reprocessed(run: &Run<'_>, finding: &Finding, explanation: &mut Explanation) {
    let Some(group) = &finding.group else { return };
    let members = run.consumers_of(group);
    let Some(member) = members.first() else { return };
    let owner = Some(Subject::consumer(&member.name));

    if member.is_share {
        let returned = latest!(
            run,
            EventKind::Share(
                ShareEvent::LocksExpired { range, .. }
                    | ShareEvent::LocksReleased { range, .. }
                    | ShareEvent::RecordsAcknowledged { range, .. }
            ) if range.group == *group
        );
        explanation.because_of(
            run.cause(returned),
            tr!("A share group delivers a record again unless it is accepted in time."),
        );
        explanation.decided_by("group.share.record.lock.duration.ms", None);
        return;
    }
    if let Some(reset) = forced_reset(run, group, &finding.partition) {
        explanation.because_of(run.cause(Some(reset)), tr!("auto.offset.reset then sent the group back to the start."));
        explanation.decided_by("auto.offset.reset", owner);
        return;
    }

    let disruption = disruption(run, group, explanation);
    let is_member = |name: &Name| members.iter().any(|member| member.name == *name);
    let failed = latest!(run, EventKind::Group(GroupEvent::CommitReturned { consumer, .. }) if is_member(consumer));
    let first_cause = explanation.causes.first().map(|cause| cause.moment);
    explanation.caused_by(run.cause(failed.filter(|failed| first_cause.is_some_and(|first| first <= failed.moment))));
    explanation.because_both(&disruption, tr!("The work since the last commit was repeated."));
    match member.commits {
        CommitTiming::InPoll | CommitTiming::InBackground => explanation.decided_by("auto.commit.interval.ms", owner),
        CommitTiming::AfterProcessing if !member.is_librdkafka => explanation.decided_by("max.poll.records", owner),
        _ => explanation.decided_by("enable.auto.commit", owner),
    };
}

/// The event that left a group without a valid offset in a partition, if nothing has disrupted the group since.
fn forced_reset<'a>(run: &Run<'a>, group: &Name, wanted: &TopicPartition) -> Option<&'a Event> {
    let members = run.consumers_of(group);
    let reset = run.latest(&|kind| match kind {
        EventKind::Group(GroupEvent::OffsetsRemoved { group: own, partitions, .. }) => {
            own == group && partitions.contains(wanted)
        }
        EventKind::PositionReset { consumer, partition, error: Some(_), .. } => {
            partition == wanted && members.iter().any(|member| member.name == *consumer)
        }
        _ => false,
    })?;
    interruption(run, group).is_none_or(|(event, _)| event.index < reset.index).then_some(reset)
}

/// Adds what deleted the start of a partition, and returns it as a sentence.
pub(crate) fn deletion(run: &Run<'_>, wanted: &TopicPartition, explanation: &mut Explanation) -> String {
    let deleted = run.latest(&|kind| match kind {
        EventKind::SegmentDeleted { partition, reason: DeleteReason::Time | DeleteReason::Size, .. } => {
            partition == wanted
        }
        EventKind::CommandApplied { command, .. } => {
            matches!(
                &**command,
                Command::DeleteRecords { topic, partition, .. }
                    if **topic == *wanted.topic && *partition == wanted.partition
            )
        }
        _ => false,
    });
    let topic = Some(Subject::Topic(wanted.topic.clone()));
    match deleted.map(|event| &event.kind) {
        Some(EventKind::SegmentDeleted { reason: DeleteReason::Time, .. }) => {
            explanation.decided_by("retention.ms", topic)
        }
        Some(EventKind::SegmentDeleted { .. }) => explanation.decided_by("retention.bytes", topic),
        _ => explanation,
    };
    let cause = run.cause(deleted);
    let sentence = cause.as_ref().map(Cause::sentence).unwrap_or_default();
    explanation.caused_by(cause);
    sentence
}

pub fn skipped(run: &Run<'_>, finding: &Finding, since: Time, explanation: &mut Explanation) {
    let Some(group) = &finding.group else { return };
    let members = run.consumers_of(group);
    let Some(member) = members.first() else { return };
    let owner = Some(Subject::consumer(&member.name));
    let reset = forced_reset(run, group, &finding.partition);

    let moved = latest!(
        run,
        EventKind::LogStartMoved { partition, log_start_offset, .. }
            if *partition == finding.partition && finding.offset < Some(*log_start_offset)
    );
    if moved.is_some() {
        let deletion = deletion(run, &finding.partition, explanation);
        explanation.because_both(&deletion, &tr!("{group} had not read those records yet."));
        explanation.caused_by(run.cause(reset)).decided_by("auto.offset.reset", owner);
        return;
    }

    // A record that was committed but not processed is skipped as soon as its consumer is gone.
    let interrupted = interruption(run, group).and_then(|(event, name)| Some((event, run.inspection.consumer(name)?)));
    let commits_early = |commits| matches!(commits, CommitTiming::BeforeProcessing | CommitTiming::InBackground);
    if let Some((event, consumer)) = interrupted
        && (event.moment.time == since || (commits_early(consumer.commits) && !member.starts_at_end))
    {
        let owner = Subject::consumer(&consumer.name);
        let (rule, config) = match consumer.commits {
            CommitTiming::InBackground if consumer.is_librdkafka => (
                tr!("Auto-commit had committed the offsets in the background, before the work was done."),
                "enable.auto.offset.store",
            ),
            _ => (tr!("It had committed the offsets before it processed the records."), "enable.auto.commit"),
        };
        explanation.because_of(run.cause(Some(event)), rule).about(owner.clone());
        explanation.decided_by(config, Some(owner.clone())).decided_by("enable.auto.commit", Some(owner));
        return;
    }

    if member.starts_at_end {
        let grown = latest!(
            run,
            EventKind::PartitionsCreated { topic, before, .. }
                if *topic == finding.partition.topic && *before <= finding.partition.partition
        );
        let origin = run.cause(reset.or(grown).or(interrupted.map(|(event, _)| event)));
        let partition = run.partition_name(&finding.partition);
        explanation.because(&tr!("{group} had no valid offset for {partition}, and auto.offset.reset is latest."));
        explanation.because("auto.offset.reset=latest").caused_by(origin).decided_by("auto.offset.reset", owner);
        return;
    }
    explanation.because(tr!("The group's offset moved past records that were not processed."));
    explanation.because(tr!("The offset moved past unprocessed data.")).caused_by(run.cause(reset));
}
