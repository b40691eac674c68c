//! Explains a topic whose records are mostly in one partition, by what has put more than half of them there.

use std::rc::Rc;

use analysis::Find;
use analysis::split_keys::{Choice, ChoiceCounts};
use engine::EventKind;
use engine::event::{RecordId, TopicPartition};
use engine::scenario::ProducerPlan;
use engine::snapshot::{PartitionSnapshot, TopicSnapshot};
use messages::{tr, trn};
use partitioner::{KeyRule, KeylessRule, NullRule, Start};

use crate::explanation::{Color, Explanation, RunEntity, as_sentence, joined};
use crate::kind::Kind;
use crate::run::RunFacts;

/// With fewer records, any distribution is chance.
const RECORDS_MIN: u64 = 12;
/// A sticky partitioner has moved on too often to explain a partition with more batches than this from each producer.
const STICKY_BATCHES_MAX: u64 = 8;
const STICKY_LINGER: &str = "sticky.partitioning.linger.ms";
const STICKY_LINGER_DEFAULT_MS: u64 = 10;

/// The records in the fullest partition that got there in the same way.
struct Majority<'a> {
    choice: Choice,
    records: u64,
    /// The producer instance that sent most of them.
    sender: &'a ProducerPlan,
    /// How many instances sent them.
    instances: u64,
}

/// Explains the first such topic.
pub(super) fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let topics = run.snapshot.user_topics().filter(|topic| topic.partitions.len() > 1);
    let mut drawn = topics.filter(|topic| run.scope.draws(&RunEntity::Topic(Rc::clone(&topic.name))));
    if let Some(concentration) = drawn.find_map(|topic| concentrated(run, topic)) {
        blame_backlog_on(run, &concentration, found);
        found.push(concentration);
    }
}

/// Adds the fullest partition to the explanation of a backlog, if most of the backlog is there, and if a more even
/// spread would have given some of it to another consumer.
fn blame_backlog_on(run: &RunFacts<'_>, concentration: &Explanation, found: &mut [Explanation]) {
    let Some(RunEntity::Partition(fullest)) = concentration.subjects.first() else { return };
    let partitions = run.snapshot.topic(&fullest.topic).map_or(0, |topic| topic.partitions.len());
    for reader in &run.snapshot.consumers {
        let Some(position) = reader.position(fullest) else { continue };
        let owned = reader.positions.iter().filter(|at| at.topic == fullest.topic).count();
        if !reader.is_subscribed || owned == partitions {
            continue;
        }
        let polled = reader.unprocessed.iter().find(|(own, _)| own == fullest).map_or(0, |(_, count)| *count);
        let waiting = run.unread(fullest, position) + polled;
        let is_own = |other: &&mut Explanation| {
            other.kind == Kind::Behind
                && other.subjects.contains(&RunEntity::consumer(&reader.name))
                && waiting * 2 > other.count
        };
        if let Some(backlog) = found.iter_mut().find(is_own) {
            let reason = joined(
                &as_sentence(&concentration.headline[0]),
                concentration.detail.last().map_or("", String::as_str),
            );
            let whole = joined(&reason, backlog.detail.last().map_or("", String::as_str));
            backlog.following(concentration).detail.splice(..0, [whole, reason]);
        }
    }
}

/// Says how many of a topic's records a partition has.
fn counted(partition: &str, records: u64, total: u64) -> Explanation {
    let headline = match records == total {
        true => trn!(records, "The only record is in {partition}", "All {records} records are in {partition}"),
        false => {
            trn!(total, "{partition} has {records} of {total} record", "{partition} has {records} of {total} records")
        }
    };
    let mut explanation = Explanation::new(Kind::OnePartition, Color::Neutral, headline);
    // Translators: A short form of "{partition} has {records} of {total} records".
    explanation.or(&tr!("{partition} has {records} of {total}")).counting(records);
    explanation
}

/// Says why the records of a majority were not placed by their keys. It is empty if the run does not show why.
fn why_no_hash(run: &RunFacts<'_>, majority: &Majority<'_>, are_all: bool) -> String {
    match majority.choice {
        Choice::NoKey if are_all => tr!("They have no key.").to_owned(),
        Choice::NoKey => {
            trn!(records = majority.records, "{records} of them has no key.", "{records} of them have no key.")
        }
        _ if matches!(majority.sender.rules.key_rule, KeyRule::Ignored(_)) => {
            tr!("The partitioner of {producer} ignores keys.", producer = run.label(&majority.sender.name))
        }
        _ => String::new(),
    }
}

/// Whether a partition has twice its fair share among so many, and at least 40%. Of two, it needs three quarters.
fn is_outlier(topic: &TopicSnapshot, state: &PartitionSnapshot, partitions: u64) -> bool {
    let share_min = (200 / partitions).clamp(40, 75);
    let stored: u64 = topic.partitions.iter().map(|state| state.record_count).sum();
    partitions > 1 && stored >= RECORDS_MIN && state.record_count * 100 >= stored * share_min
}

fn concentrated(run: &RunFacts<'_>, topic: &TopicSnapshot) -> Option<Explanation> {
    let name = |state: &PartitionSnapshot| TopicPartition { topic: Rc::clone(&topic.name), partition: state.partition };
    let count = |state: &PartitionSnapshot| crate::record_count(run.timeline.evidence(), &name(state), state);
    let fullest = topic.partitions.iter().max_by_key(|state| state.record_count)?;
    if !is_outlier(topic, fullest, topic.partitions.len() as u64) {
        return None;
    }
    let at = name(fullest);
    let records = count(fullest);
    let total: u64 = topic.partitions.iter().map(count).sum();
    let keys = run.split_keys();
    let majority = majority(run, &run.keys.choices(&at)).filter(|majority| majority.records * 2 > records)?;

    let mut explanation = counted(&run.partition_name(&at), records, total);
    explanation.about(RunEntity::Partition(at.clone())).about(RunEntity::producer(&majority.sender.name));

    let are_all = majority.records == records;
    let busiest = keys.busiest.iter().find(|key| key.partition == at && key.records * 2 > records);
    match (majority.choice, busiest) {
        (Choice::Application, _) => {
            let named = match are_all {
                true => tr!("The application specified the partition.").to_owned(),
                false => trn!(
                    records = majority.records,
                    "The application specified the partition for {records} of them.",
                    "The application specified the partition for {records} of them."
                ),
            };
            explanation.because(&named).lesson = Some("key-to-partition");
        }
        (Choice::KeyHash, Some(busiest)) => {
            let key = &busiest.key;
            let share = match busiest.records == records {
                true => tr!("They all have the key {key}."),
                false => trn!(
                    records = busiest.records,
                    "{records} of them has the key {key}.",
                    "{records} of them have the key {key}."
                ),
            };
            explanation.kind = Kind::HotKey;
            explanation.because_both(&share, tr!("One key always goes to the same partition."));
            explanation.about(RunEntity::Key(Rc::clone(key))).lesson = Kind::HotKey.lesson();
        }
        _ if add_growth(run, topic, fullest, majority.choice, &mut explanation)? => {}
        (Choice::KeyHash, None) => {
            let hashed = match are_all {
                true => tr!("Their keys hash to that partition.").to_owned(),
                false => trn!(
                    records = majority.records,
                    "{records} of them has a key that hashes there.",
                    "{records} of them have keys that hash there."
                ),
            };
            explanation.kind = Kind::HotKey;
            explanation.because(&hashed).lesson = Kind::HotKey.lesson();
        }
        (Choice::NoKey | Choice::IgnoredKey, _) => {
            let why_no_hash = why_no_hash(run, &majority, are_all);
            let rule = add_keyless_rule(run, &majority, &at, fullest, &mut explanation)?;
            explanation.because(&joined(&why_no_hash, &rule)).because(&rule);
            // Only a sticky partitioner has a config that decides how long it stays.
            if majority.choice == Choice::NoKey && !explanation.configs.is_empty() {
                explanation.because(tr!("Keyless records stick to one partition."));
            }
            explanation.because(&why_no_hash);
        }
    }
    Some(explanation)
}

/// Finds the choice that has placed the most records. Without a hash, records count together only if their libraries
/// have the same rule.
fn majority<'a>(run: &RunFacts<'a>, by_instance: &[ChoiceCounts]) -> Option<Majority<'a>> {
    let sender = |instance: usize| run.timeline.evidence().sender(RecordId { producer: instance as u32, number: 0 });
    let counts = |choice: Choice| by_instance.iter().map(move |counts| u64::from(counts[choice as usize])).enumerate();
    let choice = Choice::ALL.into_iter().max_by_key(|choice| counts(*choice).map(|(_, count)| count).sum::<u64>())?;
    let top = sender(counts(choice).max_by_key(|(_, count)| *count)?.0)?;

    let is_by_rule = matches!(choice, Choice::NoKey | Choice::IgnoredKey);
    let mut majority = Majority { choice, records: 0, sender: top, instances: 0 };
    for (instance, count) in counts(choice).filter(|(_, count)| *count > 0) {
        if !is_by_rule || sender(instance)?.rules.id == top.rules.id {
            majority.records += count;
            majority.instances += 1;
        }
    }
    Some(majority)
}

fn middle_offset(state: &PartitionSnapshot) -> u64 {
    state.log_start_offset.midpoint(state.log_end_offset)
}

/// Explains a partition that has only its share of the topic's former partitions, and returns whether that is so.
///
/// Returns `None` if the growth may have had a part, but the run does not prove it.
fn add_growth(
    run: &RunFacts<'_>,
    topic: &TopicSnapshot,
    state: &PartitionSnapshot,
    choice: Choice,
    explanation: &mut Explanation,
) -> Option<bool> {
    let grown = latest!(run, EventKind::PartitionsCreated { topic: name, .. } if *name == topic.name);
    let Some((event, EventKind::PartitionsCreated { before, after, .. })) = grown.map(|event| (event, &event.kind))
    else {
        return Some(false);
    };
    let at = TopicPartition { topic: Rc::clone(&topic.name), partition: state.partition };
    let was_usual = !is_outlier(topic, state, u64::from(*before));

    // Later records may come from a producer that knew only the former partitions.
    if run.appended(&at, middle_offset(state))? > event.moment {
        let are_new_unused = topic.partitions.iter().skip(*before as usize).all(|new| new.log_end_offset == 0);
        let may_be_stale = *before == 1 || (was_usual && are_new_unused);
        return if may_be_stale { None } else { Some(false) };
    }

    // The partition was too full before, for another reason. Keys that hashed there then may no longer do so.
    if !was_usual {
        return if choice == Choice::KeyHash { None } else { Some(false) };
    }
    let growth = tr!("The partition count went from {before} to {after}.");
    explanation.because_both(&growth, tr!("Stored records never change partition."));
    explanation.caused_by(run.cause(grown)).lesson = Some("grow-the-topic");
    // The growth is the news of other explanations.
    explanation.causes.iter_mut().for_each(|cause| cause.is_news = false);
    Some(true)
}

/// Says why the library keeps records in one partition. Returns `None` if its rule does not explain that.
fn add_keyless_rule(
    run: &RunFacts<'_>,
    majority: &Majority<'_>,
    at: &TopicPartition,
    state: &PartitionSnapshot,
    explanation: &mut Explanation,
) -> Option<String> {
    let Majority { choice, records, sender, instances } = *majority;
    let owner = Some(RunEntity::producer(&sender.name));
    let fits_in = |bytes: u32| state.size_bytes <= u64::from(bytes) * STICKY_BATCHES_MAX * instances;
    let are_first_sends = instances * 2 > records;
    let for_a_while = tr!("The sticky partitioner stays in one partition for a while.");
    let rule = match sender.rules.keyless {
        _ if choice == Choice::NoKey && sender.rules.null_rule == NullRule::HashedAsEmpty => {
            tr!("This library hashes a missing key like an empty one.")
        }
        KeylessRule::First => tr!("This library sends such records to the first partition."),
        KeylessRule::RoundRobin { start: Start::Zero, .. } | KeylessRule::LeastBytes if are_first_sends => {
            return Some(tr!("Each new producer starts again at {partition}.", partition = run.partition_name(at)));
        }
        _ if are_first_sends => return None,
        KeylessRule::StickyBytes if fits_in(sender.settings.batch_size) => {
            explanation.decided_by("batch.size", owner);
            tr!("The sticky partitioner stays in one partition for batch.size bytes.")
        }
        KeylessRule::StickyTime if is_within_sticky_linger(run, sender, at, middle_offset(state))? => {
            explanation.decided_by(STICKY_LINGER, owner);
            for_a_while
        }
        KeylessRule::UniformBytes { threshold_bytes } if fits_in(threshold_bytes) => for_a_while,
        KeylessRule::StickyBatch | KeylessRule::StickyBatchOrNext
            if run.log(at)?.batch_at(middle_offset(state))?.count > 1 =>
        {
            for_a_while
        }
        KeylessRule::StickyMetadata => for_a_while,
        _ => return None,
    };
    Some(rule.to_owned())
}

/// Whether a record was sent so soon after the one before it that librdkafka kept the partition.
fn is_within_sticky_linger(
    run: &RunFacts<'_>,
    sender: &ProducerPlan,
    at: &TopicPartition,
    offset: u64,
) -> Option<bool> {
    let linger = sender.configs.get(STICKY_LINGER).map_or(Some(STICKY_LINGER_DEFAULT_MS), |text| text.parse().ok())?;
    let earlier = run.record_at(at, offset.checked_sub(1)?)?;
    Some(run.record_at(at, offset)?.timestamp.since(earlier.timestamp).millis() < linger)
}
