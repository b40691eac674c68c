//! Explains consumers that only seem to keep up, and says that all is well if the run proves it.

use audit::Processed;
use engine::event::{LinkState, Name, TopicPartition};
use engine::snapshot::{CommitTiming, ConsumerSnapshot, ConsumerState, ProducerSnapshot};
use engine::{Command, Duration, EventKind, NodeId};
use messages::{tr, trn};

use crate::explanation::{Color, Explanation, RunEntity};
use crate::kind::Kind;
use crate::run::RunFacts;

/// A consumer that takes this long for a record is busy, even if no other record waits.
const SLOW_RECORD: Duration = Duration::from_secs(5);
/// How much later than its auto-commit interval a consumer must be to have stopped committing.
const COMMIT_OVERDUE: Duration = Duration::from_secs(10);
/// A longer auto-commit interval is itself a reason for uncommitted work.
const LONG_INTERVAL: Duration = Duration::from_secs(30);
/// The longest default of `delivery.timeout.ms`, which is that of librdkafka.
const DELIVERY_TIMEOUT_MAX: Duration = Duration::from_secs(300);

/// What is wrong with the consumers in the scope, although no record may be waiting for them.
pub(super) fn troubles(run: &RunFacts<'_>) -> Vec<Explanation> {
    let mut found = Vec::from_iter(compacted_unread(run));
    found.extend(running(run).find_map(|consumer| busy(run, consumer)));
    found.extend(running(run).filter(|consumer| is_overdue(run, consumer)).find_map(|late| uncommitted(run, late)));
    found
}

fn running<'a>(run: &RunFacts<'a>) -> impl Iterator<Item = &'a ConsumerSnapshot> + use<'a> {
    let scope = run.scope;
    let is_drawn = |own: &&ConsumerSnapshot| own.group().is_none_or(|group| scope.draws(&RunEntity::group(group)));
    run.snapshot.consumers.iter().filter(|own| own.state == ConsumerState::Running).filter(is_drawn)
}

fn about_reading(consumer: &ConsumerSnapshot, explanation: &mut Explanation) {
    explanation.subjects.extend(consumer.group().map(RunEntity::group));
    explanation.about(RunEntity::consumer(&consumer.name));
    explanation.subjects.extend(consumer.topics.iter().map(|(topic, _)| RunEntity::Topic(topic.clone())));
}

fn busy(run: &RunFacts<'_>, own: &ConsumerSnapshot) -> Option<Explanation> {
    if own.processing < SLOW_RECORD || !(own.is_share() || own.unprocessed_count() > 0) {
        return None;
    }
    let headline = tr!("{consumer} is still processing a record", consumer = run.title(&own.name));
    let mut explanation = Explanation::new(Kind::Busy, Color::Amber, headline);
    let consumer = run.label(&own.name);
    let duration = messages::short_duration(own.processing.0);
    explanation.or(tr!("A consumer is busy")).because(&tr!("{consumer} takes {duration} for each record."));
    about_reading(own, &mut explanation);
    Some(explanation)
}

/// Whether a consumer should have committed by now. One that commits with each batch is never late.
fn is_overdue(run: &RunFacts<'_>, consumer: &ConsumerSnapshot) -> bool {
    let Some(group) = consumer.group() else { return false };
    let interval = match (consumer.commits, consumer.poll.commit_interval) {
        (CommitTiming::OnCommand, _) => Duration::ZERO,
        (_, Some(interval)) if consumer.unprocessed_count() == 0 => interval.min(LONG_INTERVAL),
        _ => return false,
    };
    let mut waits =
        consumer.known_positions().filter_map(|(partition, _)| run.audit.uncommitted_since(group, &partition));
    waits.any(|since| since + interval + COMMIT_OVERDUE <= run.now)
}

/// Counts records that are processed but not committed, in a long and a short wording.
pub(crate) fn not_committed(records: u64) -> Explanation {
    let headline = trn!(
        records,
        "{records} record is processed, but not committed",
        "{records} records are processed, but not committed"
    );
    let mut explanation = Explanation::new(Kind::Uncommitted, Color::Amber, headline);
    explanation.or(&trn!(records, "{records} record is not committed", "{records} records are not committed"));
    explanation.counting(records);
    explanation
}

/// Explains the uncommitted work of a group, one of whose members has stopped committing.
fn uncommitted(run: &RunFacts<'_>, late: &ConsumerSnapshot) -> Option<Explanation> {
    let group = late.group()?;
    let offsets = run.snapshot.group_offsets.iter().find(|offsets| offsets.group == *group);
    let is_processed = |state| matches!(state, Processed::Once | Processed::Twice | Processed::MoreOften);
    let mut records = 0;
    let mut has_lag = true;
    for (partition, state) in
        run.partitions().filter(|(partition, _)| run.audit.uncommitted_since(group, partition).is_some())
    {
        let committed = offsets.and_then(|all| all.committed.iter().find(|own| own.0 == partition)).map(|own| own.1);
        records += run.count_for(late, &partition, (committed.unwrap_or(0), state.high_watermark), is_processed);
        has_lag &= committed.is_some();
    }
    if records == 0 {
        return None;
    }

    let mut explanation = not_committed(records);
    let lag = if has_lag { tr!("Kafka's tools count uncommitted records as lag.") } else { "" };
    let consumer = run.label(&late.name);
    let owner = Some(RunEntity::consumer(&late.name));
    if late.commits == CommitTiming::OnCommand {
        explanation.because_both(&tr!("{consumer} does not use auto-commit."), lag);
        explanation.decided_by("enable.auto.commit", owner);
    } else if late.is_librdkafka && stores_nothing(run, late) {
        explanation.because_both(&tr!("{consumer} stores no offsets, so auto-commit has nothing to commit."), lag);
        explanation.decided_by("enable.auto.offset.store", owner);
    } else if let Some(interval) = late.poll.commit_interval.filter(|interval| *interval > LONG_INTERVAL) {
        let duration = messages::short_duration(interval.0);
        explanation.because_both(&tr!("{consumer} commits only every {duration}."), lag);
        explanation.decided_by("auto.commit.interval.ms", owner);
    } else {
        explanation.because(lag);
    }
    about_reading(late, &mut explanation);
    Some(explanation)
}

/// Whether neither librdkafka nor the application stores offsets.
fn stores_nothing(run: &RunFacts<'_>, consumer: &ConsumerSnapshot) -> bool {
    let Some(spec) = run.consumer_spec(&consumer.name) else { return false };
    let is_off = spec.configs.get("enable.auto.offset.store").is_some_and(|value| value == "false");
    is_off && !spec.application.stores_offsets()
}

fn compacted_unread(run: &RunFacts<'_>) -> Option<Explanation> {
    let mut missed = run.audit.compacted_unread();
    missed.retain(|(group, partition, _)| {
        run.scope.draws(&RunEntity::group(group)) && run.scope.draws(&RunEntity::Partition((*partition).clone()))
    });
    let (group, first, _) = *missed.first()?;
    missed.retain(|(other, ..)| *other == group);
    let records: u64 = missed.iter().map(|(.., records)| records).sum();

    let headline = trn!(
        records,
        "Compaction removed {records} record before {group} read it",
        "Compaction removed {records} records before {group} read them"
    );
    let mut explanation = Explanation::new(Kind::CompactedUnread, Color::Amber, headline);
    explanation.or(&trn!(records, "{records} record deleted unread", "{records} records deleted unread"));
    // The latest record of a key can be gone too, once a tombstone has had time to expire.
    let rule = match run.topic_number(&first.topic, "delete.retention.ms") {
        Some(millis) if millis <= run.now.millis() => {
            tr!("Only the latest record of a key is kept, and a tombstone only for delete.retention.ms.")
        }
        _ => tr!("Only the latest record of a key is kept."),
    };
    explanation.because(rule).counting(records).about(RunEntity::group(group));
    explanation.subjects.extend(missed.iter().map(|(_, partition, _)| RunEntity::Partition((*partition).clone())));
    explanation.decided_by("cleanup.policy", Some(RunEntity::Topic(first.topic.clone())));

    // A later pass of the cleaner is not the one that removed them.
    let mut passes = run.events().filter(|event| {
        matches!(&event.kind, EventKind::LogCleaned { partition, before, kept, .. } if partition == first && kept < before)
    });
    let pass = passes.next();
    if passes.all(|other| pass.is_some_and(|pass| pass.moment.time == other.moment.time)) {
        explanation.caused_by(run.cause(pass));
    }
    Some(explanation)
}

/// Whether records in the scope may be waiting for a reader in the scope, or were deleted ahead of it.
fn has_backlog(run: &RunFacts<'_>, reader: &Name) -> bool {
    let members = run.consumers_of(reader);
    if members[0].group().is_some() && !run.scope.draws(&RunEntity::group(reader)) {
        return false;
    }
    // Nothing shows what a consumer without a group has missed between two of its instances.
    let restart = latest_command!(run, Command::Consumer(spec) if *spec.name == **reader);
    if restart.is_some() && members[0].group().is_none() && members[0].starts_at_end {
        return true;
    }
    let mut backlogs = run.backlogs(reader, &members);
    backlogs
        .retain(|own| own.has_waited || run.state_of(&own.partition).is_some_and(|it| own.next < it.log_start_offset));
    members.iter().any(|member| member.unprocessed_count() > 1)
        || backlogs.into_iter().any(|own| run.scope.draws(&RunEntity::Partition(own.partition)))
}

/// Whether a producer may have old requests pending although others succeed: behind a queue, or lost on a cut link.
fn has_old_requests(run: &RunFacts<'_>, producer: &ProducerSnapshot) -> bool {
    if producer.batches.is_empty() {
        return false;
    }
    if producer.last.as_ref().is_some_and(|last| run.is_long_ago(last.record.timestamp)) {
        return true;
    }
    let node = NodeId::Producer { name: producer.name.clone() };
    let cut = latest!(run, EventKind::LinkChanged { from, to, link: LinkState::Cut } if *from == node || *to == node);
    cut.is_some_and(|cut| run.now < cut.moment.time + DELIVERY_TIMEOUT_MAX)
}

/// Whether a consumer subscribes to a partition's topic, or has assigned itself the partition.
fn covers(consumer: &ConsumerSnapshot, partition: &TopicPartition) -> bool {
    let mut positions = consumer.positions.iter();
    let is_assigned = positions.any(|own| own.partition == partition.partition && own.topic == partition.topic);
    is_assigned || (consumer.is_subscribed && consumer.reads(&partition.topic))
}

/// Counts the stored records. It is green only if consumers are reading them and nothing is left over.
pub(super) fn healthy(run: &RunFacts<'_>) -> Explanation {
    let drawn = run.partitions().filter(|(partition, _)| run.scope.draws(&RunEntity::Partition(partition.clone())));
    let records: u64 =
        drawn.map(|(partition, state)| crate::record_count(run.timeline.evidence(), &partition, state)).sum();
    let stored = match records {
        0 => tr!("No records are stored").to_owned(),
        _ => trn!(records, "{records} record stored", "{records} records stored"),
    };
    let mut explanation = Explanation::new(Kind::Healthy, Color::Neutral, stored);
    explanation.counting(records);
    let has_unread = run.readers().into_iter().any(|reader| has_backlog(run, reader));
    let has_unsent = run.snapshot.producers.iter().any(|producer| has_old_requests(run, producer));
    // Nothing shows yet what a joining consumer will read, or what becomes of the work of one that is leaving.
    let is_changing = |own: &ConsumerSnapshot| match own.state {
        ConsumerState::Rebalancing => records > 0,
        ConsumerState::Leaving => own.unprocessed_count() > 0,
        _ => false,
    };
    let is_drawn =
        |own: &&ConsumerSnapshot| own.group().is_none_or(|group| run.scope.draws(&RunEntity::Group(group.clone())));
    let has_changes = run.snapshot.consumers.iter().filter(is_drawn).any(is_changing);
    if has_unread || has_unsent || has_changes || !troubles(run).is_empty() {
        explanation.is_provisional = true;
        return explanation;
    }

    // Consumers can read the wrong topic, or assign themselves only some partitions of the right one.
    let mut unread = Vec::new();
    let mut is_read = false;
    let mut is_left_out = false;
    for (partition, state) in run.partitions() {
        if state.record_count == 0 || !run.scope.draws(&RunEntity::Partition(partition.clone())) {
            continue;
        }
        if run.snapshot.consumers.iter().any(|own| covers(own, &partition)) {
            is_read |= running(run).any(|own| own.reads(&partition.topic) && (own.is_share() || own.has_position()));
        } else {
            is_left_out |= running(run).any(|own| own.reads(&partition.topic));
            unread.push(partition);
        }
    }
    if (is_left_out || !is_read) && !unread.is_empty() && running(run).next().is_some() {
        explanation.because(&tr!("No consumer reads {partitions}.", partitions = run.partition_names(&unread)));
        return explanation;
    }

    explanation.because(tr!("Nothing is stuck, and no record has been harmed."));
    if records > 0 && is_read {
        let headline = trn!(
            records,
            "{records} record stored, and consumers are keeping up",
            "{records} records stored, and consumers are keeping up"
        );
        explanation.color = Color::Green;
        explanation.headline.insert(0, headline);
    }
    explanation
}
