//! Describes the partitions of each consumer as tags, which travel from one member to another in a rebalance.

use std::collections::BTreeMap;

use engine::group::{GroupEvent, GroupState};
use engine::{Duration, EventKind, Time};
use messages::tr;
use ordering::Order;
use parts::Status;
use parts::tag::State;
use picture::{Item, ItemId, Tone};
use viewkit::explain::RunEntity;
use viewkit::logs::Log;
use viewkit::{Find, Kind, names};
use world::Tag;

use crate::client_topics::{assigned, is_share};
use crate::model::Model;
use crate::words;

/// The most events that are searched for former owners.
const EVENTS_MAX: usize = 1_000;
/// With more partitions, a consumer's tags are mostly counted, and their history is not worth its cost.
const PARTITIONS_MAX: usize = 64;
/// How long a partition counts as having just moved.
const JUST_MOVED: Duration = Duration::from_secs(5);

type Partition<'a> = (&'a str, u32);

/// The member that has owned a partition last, by its place in the model.
#[derive(Clone, Copy)]
struct Tenure {
    holder: usize,
    since: Time,
    /// The member that it took the partition from.
    giver: Option<usize>,
}

/// Who has owned each partition, for each group.
pub struct Tenures<'a> {
    now: Time,
    latest: BTreeMap<(usize, Partition<'a>), Tenure>,
    /// For each group, the most partitions that one member has at any time.
    counts: Vec<usize>,
}

fn names_of(model: &Model<'_>, reader: usize, (topic, number): Partition<'_>) -> Vec<String> {
    let whole = (!model.readers[reader].has_one_topic()).then(|| format!("{topic}-{number}"));
    vec![whole.unwrap_or_else(|| names::short_partition(number))]
}

/// The longest name on the tags of a group.
pub fn widest(model: &Model<'_>, reader: usize) -> String {
    let read = model.topics.iter().filter(|topic| model.readers[reader].topics().any(|name| name == topic.name));
    let names =
        read.flat_map(|topic| names_of(model, reader, (topic.name, topic.lane_count().saturating_sub(1) as u32)));
    names.max_by_key(String::len).unwrap_or_default()
}

impl<'a> Tenures<'a> {
    pub fn new(model: &Model<'a>) -> Tenures<'a> {
        let mut tenures =
            Tenures { now: model.input.now, latest: BTreeMap::new(), counts: vec![1; model.readers.len()] };
        for consumer in &model.consumers {
            let count = consumer.now.map_or(0, |now| assigned(now).count());
            tenures.counts[consumer.reader] = tenures.counts[consumer.reader].max(count);
        }
        if model.topics.iter().map(|topic| topic.lane_count()).sum::<usize>() > PARTITIONS_MAX
            || model.consumers.len() > PARTITIONS_MAX
        {
            return tenures;
        }

        let past = &model.run.past[model.run.past.len().saturating_sub(EVENTS_MAX)..];
        for (index, event) in past.iter().chain(model.run.future.iter().take(EVENTS_MAX)).enumerate() {
            let EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) = &event.kind else { continue };
            let Some(holder) = model.consumers.iter().position(|own| *own.name == **consumer) else { continue };
            let reader = model.consumers[holder].reader;
            tenures.counts[reader] = tenures.counts[reader].max(owned.len());
            for partition in owned.iter().filter(|_| index < past.len() && !model.is_share_group(reader)) {
                let first = Tenure { holder, since: event.moment.time, giver: None };
                let tenure = tenures.latest.entry((reader, (&*partition.topic, partition.partition))).or_insert(first);
                if tenure.holder != holder {
                    *tenure = Tenure { giver: Some(tenure.holder), ..first };
                }
            }
        }
        tenures
    }

    pub fn tag_count(&self, reader: usize) -> usize {
        self.counts[reader]
    }

    fn recent(&self) -> impl Iterator<Item = (&(usize, Partition<'a>), &Tenure)> {
        self.latest.iter().filter(|(_, tenure)| tenure.giver.is_some() && self.now < tenure.since + JUST_MOVED)
    }

    /// Whether a log has just moved from one member of a group to another.
    pub fn is_new(&self, reader: usize, log: &Log<'_>) -> bool {
        self.recent().any(|(key, _)| *key == (reader, (log.topic, log.number)))
    }

    /// Whether a consumer has just given up a partition, which may have no new owner yet.
    pub fn has_given(&self, model: &Model<'_>, place: usize) -> bool {
        let mut own = self.latest.iter().filter(|(_, tenure)| tenure.holder == place);
        self.recent().any(|(_, tenure)| tenure.giver == Some(place))
            || own.any(|((reader, partition), _)| is_unowned(model, *reader, *partition))
    }

    /// Whether another run has other owners in a group.
    pub fn is_compared(&self, model: &Model<'_>, reader: usize) -> bool {
        model.owners.moved.iter().any(|moved| *moved.group == *model.readers[reader].name)
    }

    /// Says which partitions a consumer has just taken over from other members.
    pub fn takeover(&self, model: &Model<'_>, place: usize) -> Option<Status> {
        let taken = Vec::from_iter(self.recent().filter(|(_, tenure)| tenure.holder == place));
        let (&(_, (topic, number)), first) = *taken.first()?;
        let partitions =
            if taken.len() == 1 { model.run.partition_name(topic, number) } else { words::partitions(taken.len()) };
        // Translators: A consumer's status. The value is the name of a partition, or a label such as "2 partitions".
        let brief = tr!("Took {partitions}");
        let giver = first.giver.filter(|_| taken.iter().all(|(_, other)| other.giver == first.giver));
        let whole = giver.map(|giver| {
            tr!("Took {partitions} from {member}", member = model.input.subject.label(model.consumers[giver].name))
        });
        Some(Status {
            wordings: whole.into_iter().chain([brief, String::new()]).collect(),
            tone: Tone::Accent,
            icon: None,
        })
    }

    /// How the tag on a lane looks. It shows ownership only if a single group reads the log.
    pub fn lane_state<'b>(&self, model: &Model<'b>, log: &Log<'b>) -> State {
        let mut readers = model.readers_of(log);
        let (Some(reader), None) = (readers.next(), readers.next()) else { return State::Plain };
        if is_unowned(model, reader, (log.topic, log.number)) {
            State::Unowned
        } else if self.is_new(reader, log) {
            State::Moved
        } else {
            State::Plain
        }
    }

    /// A consumer's partitions, followed by those that it has let go and those that it waits for.
    pub fn tags(&self, model: &Model<'_>, place: usize) -> Vec<Tag> {
        let consumer = &model.consumers[place];
        let reader = consumer.reader;
        let group = model.readers[reader].name;
        let name = model.input.subject.label(consumer.name);
        let parent = ItemId::consumer(consumer.name).to_string();
        let tag = |holder: &str, partition: Partition<'_>, state: State| {
            let item = Item::new(format!("{holder}:{}-{}", partition.0, partition.1)).inside(&parent).floating();
            Tag::new(item, names_of(model, reader, partition), state)
        };
        let of_group = format!("tile:{group}");

        // A partition without an owner stays where it was until its new owner has it.
        let left = self.latest.iter().filter(|(key, tenure)| {
            tenure.holder == place && model.place_of_topic(key.1.0).is_some() && is_unowned(model, reader, key.1)
        });
        let mut all = Vec::from_iter(left.map(|((_, partition), _)| (*partition, true)));
        let now = consumer.now.filter(|now| !model.is_gone(now));
        let has_lost = now.is_some_and(|now| model.has_lost_partitions(now));
        all.retain(|_| !has_lost);
        all.extend(now.into_iter().flat_map(assigned).map(|(topic, number, _)| ((topic, number), false)));
        all.order_by_key(|(partition, _)| *partition);

        let mut tags = Vec::new();
        for (own, is_left) in all {
            let partition = || model.run.partition_name(own.0, own.1);
            let is_owner = now.is_some_and(|now| !is_share(now)) && owner(model, reader, own) == Some(place);
            let mut described = match (is_left, has_lost) {
                (true, _) => tag(&of_group, own, State::Unowned),
                (false, true) => tag(&format!("lost:{}", consumer.name), own, State::Harmed),
                (false, false) if !is_owner => tag(&format!("tile:{parent}"), own, State::Plain),
                _ if self.recent().any(|(key, _)| *key == (reader, own)) => tag(&of_group, own, State::Moved),
                _ => tag(&of_group, own, State::Plain),
            };
            if is_left {
                described.item.label = Some(tr!("{partition} has no owner in group {group}", partition = partition()));
            } else if has_lost {
                described.item.label =
                    Some(tr!("{consumer} has lost {partition}", consumer = name, partition = partition()));
            }
            mark_compared(model, group, own, &mut described);
            tags.push(described);
        }

        for own in awaited(model, place) {
            let mut slot = tag(&format!("awaited:{}", consumer.name), own, State::Outline);
            let partition = model.run.partition_name(own.0, own.1);
            slot.item = slot.item.label(tr!("{consumer} is waiting for {partition}", consumer = name)).guiding();
            slot.source = Some(format!("{of_group}:{}-{}", own.0, own.1));
            tags.push(slot);
        }
        tags
    }
}

/// The member of a group that reads a partition.
fn owner<'a>(model: &Model<'a>, reader: usize, partition: Partition<'a>) -> Option<usize> {
    let (place, _) = model.owner_of(partition, reader)?;
    model.consumers[place]
        .now
        .is_some_and(|now| !model.is_gone(now) && !model.has_lost_partitions(now))
        .then_some(place)
}

/// Whether a group that assigns partitions has no owner for one.
fn is_unowned<'a>(model: &Model<'a>, reader: usize, partition: Partition<'a>) -> bool {
    let state = model.run.snapshot.group(model.readers[reader].name).map(|group| group.state);
    let assigns = !matches!(state, None | Some(GroupState::Empty | GroupState::Dead)) && !model.is_share_group(reader);
    let mut subscribed = model.members(reader).flat_map(|member| &member.membership).flat_map(|own| &own.topics);
    assigns && subscribed.any(|topic| **topic == *partition.0) && owner(model, reader, partition).is_none()
}

/// The partitions that a consumer gets once the member that blocks the rebalance has revoked them. A classic group has
/// none, because it has no new assignment yet.
fn awaited<'a>(model: &Model<'a>, place: usize) -> Vec<Partition<'a>> {
    let consumer = &model.consumers[place];
    let all = model.input.explanations();
    let is_waiting = |stuck: &&viewkit::Explanation| {
        stuck.kind == Kind::RebalanceStuck && stuck.waiters.contains(&RunEntity::Consumer(consumer.name.into()))
    };
    let Some(stuck) = all.first().filter(is_waiting).filter(|_| model.input.subject.symptom.is_none()) else {
        return Vec::new();
    };
    let group = consumer.group.and_then(|group| model.run.snapshot.group(group));
    let own = group
        .into_iter()
        .flat_map(|group| &group.members)
        .filter(|member| member.consumer.as_deref() == Some(consumer.name));
    let held = own
        .flat_map(|member| &member.target)
        .filter(|it| stuck.subjects.contains(&RunEntity::Partition((*it).clone())));
    held.map(|partition| (&*partition.topic, partition.partition)).collect()
}

/// A partition that has another owner in the compared run says who.
fn mark_compared(model: &Model<'_>, group: &str, (topic, number): Partition<'_>, tag: &mut Tag) {
    let mut moved = model.owners.moved.iter();
    let Some(other) =
        moved.find(|it| it.partition.partition == number && *it.partition.topic == *topic && *it.group == *group)
    else {
        return;
    };
    let former = model.input.subject.label(&other.before);
    // Translators: The partition has this consumer as its owner in another run.
    tag.wordings.insert(0, tr!("{partition} from {consumer}", partition = tag.wordings[0], consumer = former));
    tag.state = State::Moved;
    tag.item.names.push(("reassigned".to_owned(), Tone::Accent));
    tag.item.label =
        Some(tr!("In the other run, {former} owns {partition}", partition = model.run.partition_name(topic, number)));
}
