//! What the `topic` view says.

use analysis::followed::{Fault, faults};
use analysis::spans::{self, Span};
use analysis::split_keys::{Cause, SplitKey};
use analysis::terms::Term;
use analysis::{Find, Other, Scene, topics};
use engine::event::TopicPartition;
use engine::snapshot::{ConsumerSnapshot, ConsumerState};
use engine::{Command, Time};
use messages::{tr, trn};
use moves::variation;
use run_stats::Route;

use super::{cluster, offsets};
use crate::aspects::Aspects;
use crate::comparisons;
use crate::explanation::{Color, Explanation, RunEntity};
use crate::facts::order;
use crate::kind::{Kind, Source};
use crate::run::{RECENT, RunFacts};
use crate::scope::Scope;
use crate::story::Story;

pub static STORY: Story = Story { scope, add, ..Story::GENERAL };

/// The topics in view and their clients.
fn scope(scene: &Scene<'_>) -> Scope {
    let run = scene.run();
    let names = scene.topics_in_view();
    let everything = Scope::of(Aspects::ALL);
    // Without a focus, the playground shows whichever topic the user has touched last.
    let may_show_any = scene.viewpoint.is_open_ended && scene.viewpoint.focus.is_none();
    if may_show_any || run.snapshot.user_topics().all(|topic| names.contains(&&*topic.name)) {
        return everything;
    }
    let consumers = run.snapshot.consumers.iter().filter(|it| names.iter().any(|topic| it.reads(topic)));
    let writes_one = |producer: &&_| topics::writes(run.scenario, producer).iter().any(|topic| names.contains(topic));
    let producers = run.snapshot.producers.iter().filter(writes_one);
    everything
        .with(names.iter().map(|topic| RunEntity::Topic((*topic).into())))
        .with(consumers.filter_map(|consumer| consumer.group().map(RunEntity::group)))
        .with(producers.map(|producer| RunEntity::producer(&producer.name)))
}

fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    offsets::add(run, found);
    add_read_order(run, found);
    add_moved_positions(run, found);
    add_key_left_behind(run, found);
    add_plain_words(run, found);
    found.extend(comparisons::keys(run.scene).or_else(|| commit_switched(run)));
    add_hint(run, found);
}

/// Answers the selection of some records, if the first group has read them in another order than they were sent.
fn add_read_order(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let Some(reads) = run.scene.followed_reads() else { return };
    found.retain(|other| other.kind != Kind::ReadOutOfOrder);
    let Some(late) = faults(&reads).iter().rposition(|fault| *fault == Some(Fault::OutOfOrder)) else { return };
    let earlier = &reads[..late];
    let late = &reads[late];
    let mut explanation = order::read_out_of_order(Color::Red);
    explanation.source = Source::Asked;
    explanation.about(RunEntity::consumer(late.consumer));
    // A retry can also change the order within one log.
    if earlier.iter().any(|ahead| ahead.number > late.number && ahead.partition != late.partition) {
        order::add_rule(&mut explanation);
    }
    found.push(explanation);
}

/// Counts the records that a seek or a reset of offsets has repeated, and those that a reset has passed over.
fn add_moved_positions(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let moved = latest_command!(
        run,
        Command::Seek { .. } | Command::SeekToBeginning { .. } | Command::AlterConsumerGroupOffsets { .. }
    );
    if moved.is_none() {
        return;
    }
    let all = spans::find(run.scene.run(), &run.scene.topics_in_view());
    let latest = |kind: spans::Kind| {
        let reader = all.iter().rfind(|span| span.kind == kind)?.reader?;
        let own = all.iter().filter(|span| span.kind == kind && span.reader == Some(reader));
        Some((run.label(reader), own.map(Span::count).sum::<u64>()))
    };

    // Only the application knows whether that is a problem.
    if let Some((reader, records)) = latest(spans::Kind::Replayed) {
        // Translators: The reader is the name of a consumer or a group.
        let headline =
            trn!(records, "{reader} has read {records} record again", "{reader} has read {records} records again");
        let mut explanation = Explanation::new(Kind::ReadAgain, Color::Neutral, headline);
        explanation.or(&trn!(records, "{records} record read again", "{records} records read again"));
        explanation.counting(records).with_field("records", &records).caused_by(run.cause(moved));
        found.push(explanation);
    }

    // What is set at time 0 only prepares the run.
    let reset = latest_command!(run, Command::AlterConsumerGroupOffsets { .. });
    let is_reset = reset.is_some_and(|event| event.moment.time > Time::ZERO);
    let is_missing = is_reset && found.iter().all(|other| other.kind != Kind::StartedLate);
    if is_missing && let Some((reader, records)) = latest(spans::Kind::BeforeStart) {
        let headline =
            trn!(records, "{reader} will not read {records} record", "{reader} will not read {records} records");
        let mut explanation = Explanation::new(Kind::StartedLate, Color::Amber, headline);
        explanation.or(&trn!(records, "{records} record left unread", "{records} records left unread"));
        explanation.because(tr!("Reading started at a later offset.")).counting(records);
        found.push(explanation);
    }
}

/// Explains a key that was preloaded, and that a producer has since hashed to an added partition. The general
/// explanation compares only records that a partitioner has placed.
fn add_key_left_behind(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let left_behind = |split: &SplitKey| {
        let declared = run.scene.run().scenario.topics.iter().find(|spec| *spec.name == *split.topic)?.partitions?;
        let [old, new] = split.places[..] else { return None };
        let is_drawn = run.scope.draws(&RunEntity::Topic(split.topic.clone()));
        if split.cause != Cause::ByHand || !is_drawn || old.partition >= declared || new.partition < declared {
            return None;
        }
        let added = TopicPartition { topic: split.topic.clone(), partition: new.partition };
        let route = run.timeline.observer().routes().of(&split.topic, &*run.record_at(&added, new.first_offset)?);
        if !matches!(route, Route::Hashed { .. }) {
            return None;
        }
        let key = &split.key;
        let [first, second] = [old, new].map(|place| run.scene.run().partition_name(&split.topic, place.partition));
        // Translators: {first} and {second} are the names of partitions.
        let headline = tr!("{key} has records in {first} and {second}");
        let mut explanation = Explanation::new(Kind::KeysSplit, Color::Amber, headline);
        explanation.or(tr!("A key is split")).counting(1).about(RunEntity::Key(key.clone()));
        explanation.because(tr!("Partitions were added, and existing records do not move."));
        explanation.because(tr!("Partitions were added.")).lesson = Some("split-history");
        Some(explanation)
    };
    if found.iter().all(|other| other.kind != Kind::KeysSplit) {
        found.extend(run.split_keys().keys.iter().find_map(left_behind));
    }
}

/// Counts what is stored or unread, for a newcomer who lacks the terms of the general explanations, or for `lead`.
fn add_plain_words(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let viewpoint = &run.scene.viewpoint;
    let is_chosen = |kind: Kind| viewpoint.lead == Some(kind.id());
    if !Term::Record.is_known(viewpoint) {
        // The cards alone show who has not read yet.
        found.retain(|other| other.source == Source::Harm || other.color == Color::Red);
        return found.push(stored(run));
    }
    if is_chosen(Kind::Stored) {
        found.push(stored(run));
    }
    if is_chosen(Kind::OneLeader) {
        found.extend(cluster::one_leader(&Vec::from_iter(run.partitions().map(|(_, state)| state))));
    }

    let knows_partitions = Term::Partition.is_known(viewpoint);
    let replaces_pause = !knows_partitions && found.iter().any(|other| other.kind == Kind::NotPolling);
    if (is_chosen(Kind::Waiting) || replaces_pause)
        && let Some(mut waiting) = waiting(run)
    {
        for paused in found.extract_if(.., |other| !knows_partitions && other.kind == Kind::NotPolling) {
            waiting.following(&paused);
        }
        found.push(waiting);
    }
    // A newcomer learns more from what the consumers have read than from the name of a harmless action.
    found.retain(|other| knows_partitions || other.kind != Kind::Action || other.is_problem());
    for reset in found.iter_mut().filter(|other| !knows_partitions && other.kind == Kind::OffsetReset) {
        reset.headline.drain(..reset.headline.len() - 1);
    }
}

fn drawn_partitions(run: &RunFacts<'_>) -> Vec<TopicPartition> {
    let all = run.partitions().map(|(partition, _)| partition);
    all.filter(|partition| run.scope.draws(&RunEntity::Partition(partition.clone()))).collect()
}

fn stored(run: &RunFacts<'_>) -> Explanation {
    let logs = drawn_partitions(run).into_iter().filter_map(|partition| run.log(&partition));
    let records: u64 = logs.map(|log| log.data_record_count()).sum();
    let headline = match (records, Term::Record.is_known(&run.scene.viewpoint)) {
        (0, true) => tr!("No records are stored").to_owned(),
        (0, false) => tr!("No events are stored").to_owned(),
        (_, true) => trn!(records, "{records} record stored", "{records} records stored"),
        (events, false) => trn!(events, "{events} event stored", "{events} events stored"),
    };
    let mut explanation = Explanation::new(Kind::Stored, Color::Neutral, headline);
    explanation.counting(records).with_field("records", &records);
    explanation
}

/// Where a consumer will read next. One that has yet to start reads from the beginning, unless it starts at the end.
fn next_offset(run: &RunFacts<'_>, consumer: &ConsumerSnapshot, partition: &TopicPartition) -> Option<u64> {
    if consumer.state != ConsumerState::NotStarted {
        return if consumer.state.is_alive() { consumer.position(partition) } else { None };
    }
    let spec = run.scene.run().scenario.consumers.iter().find(|spec| *spec.name == *consumer.name)?;
    let is_subscribed = spec.subscribe.iter().any(|topic| **topic == *partition.topic);
    let is_first = consumer.group().is_some_and(|group| run.snapshot.group(group).is_none());
    (is_subscribed && is_first && !consumer.starts_at_end).then_some(0)
}

/// Counts the records between the positions and the ends of the logs. One that several consumers need counts once.
fn waiting(run: &RunFacts<'_>) -> Option<Explanation> {
    let mut records = 0;
    let mut slowest: Option<(u64, &ConsumerSnapshot)> = None;
    for partition in drawn_partitions(run) {
        let lag = |own| Some((run.unread(&partition, next_offset(run, own, &partition)?), own));
        let lags = run.snapshot.consumers.iter().filter_map(lag);
        let Some((lag, consumer)) = lags.max_by_key(|(lag, _)| *lag) else { continue };
        records += lag;
        if lag > slowest.map_or(0, |(most, _)| most) {
            slowest = Some((lag, consumer));
        }
    }
    let (_, slowest) = slowest?;
    let headline = trn!(records, "{records} record is waiting to be read", "{records} records are waiting to be read");
    let mut explanation = Explanation::new(Kind::Waiting, Color::Amber, headline);
    explanation.or(&trn!(records, "{records} record unread", "{records} records unread"));
    explanation.counting(records).with_field("records", &records).about(RunEntity::consumer(&slowest.name));
    let reader = run.label(&slowest.name);
    let partitions = drawn_partitions(run);
    let is_behind = |own: &ConsumerSnapshot| {
        partitions.iter().any(|at| next_offset(run, own, at).is_some_and(|offset| run.unread(at, offset) > 0))
    };
    let is_alone = !run.snapshot.consumers.iter().any(|own| own.name != slowest.name && is_behind(own));
    explanation.because(&match slowest.is_paused {
        _ if slowest.state == ConsumerState::NotStarted => String::new(),
        true => tr!("{consumer} is not polling.", consumer = reader),
        false if is_alone => tr!("{reader} has not caught up."),
        false => tr!("{reader} has the highest lag."),
    });
    Some(explanation)
}

/// Confirms a switch of the commit mode, which has no visible effect until a consumer crashes.
fn commit_switched(run: &RunFacts<'_>) -> Option<Explanation> {
    let Some(Other::Earlier(baseline)) = run.scene.other else { return None };
    if baseline.snapshot.moment.time.0.abs_diff(run.now.0) >= RECENT.0 {
        return None;
    }
    let before = variation::current(&baseline.scenario, "commit")?;
    let headline = match variation::current(run.scene.run().scenario, "commit")?.as_str() {
        now if now == before => return None,
        "auto" => tr!("Consumers now commit on a timer"),
        "before" => tr!("Consumers now commit before processing"),
        "after" => tr!("Consumers now commit after processing"),
        _ => return None,
    };
    Some(Explanation::new(Kind::CommitSwitched, Color::Neutral, headline))
}

/// Says what to try in a playground where nothing is going on.
pub(super) fn add_hint(run: &RunFacts<'_>, found: &mut [Explanation]) {
    if !run.scene.viewpoint.is_open_ended {
        return;
    }
    if run.snapshot.user_topics().next().is_none() {
        for healthy in found.iter_mut().filter(|other| other.kind == Kind::Healthy) {
            healthy.headline = vec![tr!("Your cluster is empty").to_owned()];
            healthy.detail = vec![tr!("Add a topic to begin, or open an example.").to_owned()];
        }
    } else if run.snapshot.consumers.iter().any(ConsumerSnapshot::has_position) {
        let long = tr!("Try crashing a consumer, killing a broker or adding a partition.");
        suggest(found, [long, tr!("Try crashing a consumer.")]);
    }
}

/// Puts a hint below the headline of a healthy run.
pub(super) fn suggest(found: &mut [Explanation], wordings: [&str; 2]) {
    for healthy in found.iter_mut().filter(|other| other.kind == Kind::Healthy) {
        healthy.detail = wordings.map(str::to_owned).into();
    }
}
