//! The ownership intervals of one group in one run, partition by partition, and the sums over them.

use std::collections::{BTreeMap, BTreeSet};

use engine::event::{Name, NodeId, TopicPartition};
use engine::group::GroupEvent;
use engine::transaction::TransactionEvent;
use engine::{EventKind, Time};
use messages::trn;

use super::{Activity, Cost, Measure, Outlook, Roster, stalls, startups, topics};

/// Partitions that a sentence names one by one.
const LISTED_MAX: usize = 3;

/// An interval in which a partition had the same owners.
#[derive(Clone, Debug)]
pub struct Span {
    /// `None` while the partition waits for one.
    pub owner: Option<usize>,
    /// Further owners, in a share group.
    pub sharers: Vec<usize>,
    pub from: Time,
    /// [`Time::MAX`] if it lasts beyond the look-ahead.
    pub to: Time,
}

/// One partition.
pub struct Row {
    pub partition: TopicPartition,
    /// Oldest first.
    pub spans: Vec<Span>,
    /// When its owner was frozen, did not poll or was no longer a member, or the group was empty.
    pub stalls: Vec<Span>,
    /// The parts of its gaps in which the coordinator kept it for a member whose process had ended.
    pub reserved: Vec<Span>,
    /// When a member was in `onPartitionsAssigned` for it and, without a member, the wait for its first assignment.
    pub startups: Vec<Span>,
    /// Whether the group began to read other partitions while this one had never been assigned.
    pub is_left_out: bool,
    /// False before it is created and after its topic is deleted.
    pub exists: bool,
}

struct Topic {
    name: Name,
    first_row: usize,
    count: usize,
    /// What stands for its name in front of a partition number.
    prefix: String,
}

/// The partitions of every topic that the group subscribes to at some time.
pub struct Ledger {
    pub rows: Vec<Row>,
    /// A share group: a partition can have several owners.
    pub is_shared: bool,
    /// The run has no other topic, so the names of partitions leave it out.
    pub has_short_names: bool,
    topics: Vec<Topic>,
}

impl Span {
    pub fn new(owner: Option<usize>, from: Time, to: Time) -> Span {
        Span { owner, sharers: Vec::new(), from, to }
    }

    pub fn owners(&self) -> impl Iterator<Item = usize> {
        self.owner.into_iter().chain(self.sharers.iter().copied())
    }
}

impl Row {
    fn new(partition: TopicPartition, spans: Vec<Span>, exists: bool) -> Row {
        Row {
            partition,
            spans,
            stalls: Vec::new(),
            reserved: Vec::new(),
            startups: Vec::new(),
            is_left_out: false,
            exists,
        }
    }

    /// Its gaps in ownership, and optionally its stalls.
    pub fn stops(&self, has_stalls: bool) -> impl Iterator<Item = &Span> {
        let stalls = if has_stalls { &self.stalls[..] } else { &[] };
        self.spans.iter().filter(|span| span.owner.is_none()).chain(stalls)
    }

    /// The member for which all of a gap has been reserved, up to `now`.
    pub fn keeper(&self, gap: &Span, now: Time) -> Option<usize> {
        self.reserved.iter().find(|own| own.from == gap.from && own.to >= gap.to.min(now))?.owner
    }

    /// When the coordinator stopped counting a span's owner as the owner. The consumer may find out much later.
    pub fn owned_until(&self, span: &Span) -> Time {
        let is_eviction = |stall: &&Span| stall.owner.is_none() && (span.from..span.to).contains(&stall.from);
        self.stalls.iter().find(is_eviction).map_or(span.to, |stall| stall.from)
    }

    /// The spans that touch an interval.
    pub fn within(&self, from: Time, to: Time) -> &[Span] {
        let spans = &self.spans[self.spans.partition_point(|span| span.to < from)..];
        &spans[..spans.partition_point(|span| span.from <= to)]
    }

    /// The latest owner among the spans that begin before `time`.
    pub fn owner_before(&self, time: Time) -> Option<usize> {
        self.spans[..self.spans.partition_point(|span| span.from < time)].iter().rev().find_map(|span| span.owner)
    }

    /// How often it changed owner from `from` until just before `to`. A move counts when the new owner takes over.
    /// In a share group, it counts when the partition goes on without one of its owners.
    fn moves(&self, from: Time, to: Time) -> usize {
        let (earlier, later) = self.spans.split_at(self.spans.partition_point(|span| span.from < from));
        if later.first().is_none_or(|span| span.from >= to) {
            return 0;
        }
        let is_owned = |span: &&Span| span.owner.is_some();
        let later = later.iter().take_while(|span| span.from < to).filter(is_owned);
        let owned = earlier.iter().rfind(is_owned).into_iter().chain(later);
        let has_moved = |(old, new): &(&Span, &Span)| old.owners().any(|owner| new.owners().all(|next| next != owner));
        owned.clone().zip(owned.skip(1)).filter(has_moved).count()
    }
}

impl Ledger {
    pub fn new(run: &Outlook<'_>, roster: &Roster<'_>, activities: &[Activity<'_>]) -> Ledger {
        let is_shared = run.last.share_consumers.iter().any(|consumer| &*consumer.group == roster.group);
        let mut ledger = Ledger { rows: Vec::new(), is_shared, has_short_names: true, topics: Vec::new() };

        // Add a row for each partition that exists at some time in the run.
        let counts = partition_counts(run, roster);
        let prefixes = topics::prefixes(&counts.keys().map(|name| &**name).collect::<Vec<_>>());
        for ((name, &count), prefix) in counts.iter().zip(prefixes) {
            ledger.topics.push(Topic { name: name.clone(), first_row: ledger.rows.len(), count, prefix });
            ledger.has_short_names &= run.present.has_one_topic && !name.starts_with("__");
            let now = run.present.snapshot.topics.iter().find(|topic| topic.name == *name);
            for index in 0..count {
                let partition = TopicPartition { topic: name.clone(), partition: index as u32 };
                let exists = now.is_some_and(|topic| index < topic.partitions.len());
                ledger.rows.push(Row::new(partition, Vec::new(), exists));
            }
        }

        // Fill the rows with their ownership intervals.
        if is_shared {
            ledger.add_shared(run, roster);
        } else {
            for span in run.ownership.spans(roster.group) {
                let owner = span.owner.as_deref().map(|name| roster.place(name));
                let has_unknown_owner = owner == Some(None);
                if !has_unknown_owner && let Some(row) = ledger.place(&span.partition) {
                    let from = span.from;
                    let to = span.to.unwrap_or(Time::MAX);
                    ledger.rows[row].spans.push(Span::new(owner.flatten(), from, to));
                }
            }
        }

        // Add the other intervals in which a partition is not read.
        stalls::add(&mut ledger, activities, roster.names.len());
        startups::add(&mut ledger, activities);
        ledger
    }

    /// Ownership that was observed outside a run, ordered by partition. Spans may leave holes where nothing is known.
    /// [`Ledger::find`] works only if no partition is missing.
    pub fn observed(partitions: Vec<(TopicPartition, Vec<Span>)>) -> Ledger {
        let mut ledger = Ledger { rows: Vec::new(), is_shared: false, has_short_names: true, topics: Vec::new() };
        for (first_row, (partition, spans)) in partitions.into_iter().enumerate() {
            let name = partition.topic.clone();
            match ledger.topics.last_mut() {
                Some(topic) if topic.name == name => topic.count += 1,
                _ => ledger.topics.push(Topic { name, first_row, count: 1, prefix: String::new() }),
            }
            ledger.rows.push(Row::new(partition, spans, true));
        }
        ledger.has_short_names = ledger.has_one_topic();
        let prefixes = topics::prefixes(&ledger.topic_names());
        ledger.topics.iter_mut().zip(prefixes).for_each(|(topic, prefix)| topic.prefix = prefix);
        ledger
    }

    /// The engine's intervals have one owner each, so those of a share group come from its members' assignments.
    fn add_shared(&mut self, run: &Outlook<'_>, roster: &Roster<'_>) {
        // Collect the changes of assignment. A consumer that closes or crashes is left with no partitions.
        let mut updates: Vec<(Time, &str, &[TopicPartition])> = Vec::new();
        for event in run.events() {
            let (name, owned) = match &event.kind {
                EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) => (consumer, &owned[..]),
                EventKind::Group(GroupEvent::ConsumerClosed { consumer }) => (consumer, &[][..]),
                EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => {
                    (name, &[][..])
                }
                _ => continue,
            };
            updates.push((event.moment.time, name, owned));
        }

        // The start of a long run is missing: a member without a change since then has had what it has now.
        let now = run.present.snapshot.moment.time;
        let changed: BTreeSet<&str> =
            ordering::set(updates.iter().filter(|update| update.0 <= now).map(|update| update.1));
        let steady = run.present.snapshot.share_consumers.iter().filter(|consumer| !changed.contains(&*consumer.name));
        let steady = steady.map(|consumer| (Time::ZERO, &*consumer.name, &consumer.assigned[..]));

        // Start a new span whenever a partition gains or loses an owner.
        let mut held = vec![BTreeSet::new(); roster.names.len()];
        for (time, name, owned) in steady.chain(updates) {
            let Some(member) = roster.place(name) else { continue };
            let rows: BTreeSet<usize> = ordering::set(owned.iter().filter_map(|partition| self.place(partition)));
            for &row in rows.symmetric_difference(&held[member]) {
                let spans = &mut self.rows[row].spans;
                let mut owners: Vec<usize> = spans.last().into_iter().flat_map(Span::owners).collect();
                owners.retain(|&other| other != member);
                owners.extend(rows.contains(&row).then_some(member));
                spans.last_mut().into_iter().for_each(|span| span.to = time);
                let owner = (!owners.is_empty()).then(|| owners.remove(0));
                spans.push(Span { owner, sharers: owners, from: time, to: Time::MAX });
            }
            held[member] = rows;
        }
    }

    fn topic(&self, name: &str) -> Option<&Topic> {
        self.topics.binary_search_by(|topic| (*topic.name).cmp(name)).ok().map(|place| &self.topics[place])
    }

    /// The row of a partition.
    pub fn place(&self, partition: &TopicPartition) -> Option<usize> {
        self.find(&partition.topic, partition.partition)
    }

    pub fn find(&self, topic: &str, number: u32) -> Option<usize> {
        let topic = self.topic(topic)?;
        let number = number as usize;
        (number < topic.count).then_some(topic.first_row + number)
    }

    /// The place of a row's topic, in alphabetical order.
    pub fn topic_place(&self, row: usize) -> usize {
        self.topics.partition_point(|topic| topic.first_row + topic.count <= row)
    }

    pub fn has_one_topic(&self) -> bool {
        self.topics.len() == 1
    }

    /// In alphabetical order.
    pub fn topic_names(&self) -> Vec<&str> {
        self.topics.iter().map(|topic| &*topic.name).collect()
    }

    /// Partitions that exist now.
    pub fn count(&self) -> usize {
        self.rows.iter().filter(|row| row.exists).count()
    }

    /// The row of the partition with this number in the first topic that has one.
    pub fn first_row_numbered(&self, number: u32) -> Option<usize> {
        let number = number as usize;
        let topic = self.topics.iter().find(|topic| number < topic.count)?;
        Some(topic.first_row + number)
    }

    /// "P3"; with several topics "o-3" for `orders-3`.
    pub fn short(&self, row: usize) -> String {
        let partition = &self.rows[row].partition;
        format!("{}{}", self.topic(&partition.topic).map_or("", |topic| &topic.prefix), partition.partition)
    }

    /// "P3"; with several topics "orders-3".
    pub fn label(&self, row: usize) -> String {
        if self.has_one_topic() { self.short(row) } else { self.rows[row].partition.to_string() }
    }

    /// "P2 and P5", "12 partitions".
    pub fn list(&self, rows: &[usize]) -> String {
        if rows.len() > LISTED_MAX {
            return trn!(partitions = rows.len(), "{partitions} partition", "{partitions} partitions");
        }
        messages::list(rows.iter().map(|&row| self.label(row)))
    }

    /// When the outage that is going on at `time` began, or else `time`. A cost that counts from there cuts no stop.
    pub fn outage_start(&self, time: Time) -> Time {
        let stops = || self.rows.iter().flat_map(|row| row.stops(true));
        let earlier = |&at: &Time| stops().filter(|stop| stop.from < at && at <= stop.to).map(|stop| stop.from).min();
        std::iter::successors(Some(time), earlier).last().unwrap_or(time)
    }

    /// The cost from `from` until just before `to`, as far as it has happened by `now`.
    pub fn cost(&self, from: Time, to: Time, now: Time) -> Cost {
        self.measured(Measure::Unowned, from, to, now)
    }

    /// The same, with stalls if the measure counts them.
    pub fn measured(&self, measure: Measure, from: Time, to: Time, now: Time) -> Cost {
        let mut cost = Cost::default();
        if from > now {
            return cost;
        }
        let end = to.min(now);
        for row in &self.rows {
            let is_inside = |span: &&Span| span.from < to && (span.to > from || span.from == from);
            let gaps = row.stops(measure != Measure::Unowned).filter(|span| span.from <= end).filter(is_inside);
            let lengths = gaps.map(|span| span.to.min(end).since(span.from.max(from)).0);
            if let Some(length) = lengths.reduce(|sum, length| sum + length) {
                cost.add_stop(length);
            }
            cost.moved += row.moves(from, to.min(Time(now.0.saturating_add(1))));
        }
        cost
    }
}

/// The group's topics, each with the most partitions that it has during the run.
fn partition_counts(run: &Outlook<'_>, roster: &Roster<'_>) -> BTreeMap<Name, usize> {
    let states = [run.present.snapshot, run.last];

    // Collect the topics that the members subscribe to in the scenario, now or at the end of the run.
    let planned = run.present.scenario.consumers.iter().map(|spec| (&spec.name, &spec.subscribe));
    let planned = planned.chain(run.present.scenario.share_consumers.iter().map(|spec| (&spec.name, &spec.subscribe)));
    let planned = planned.filter(|(name, _)| roster.place(name).is_some());
    let mut subscribed: BTreeSet<&str> = ordering::set(planned.flat_map(|(_, topics)| topics).map(String::as_str));
    for state in states {
        let own = state.consumers.iter().filter_map(|consumer| consumer.membership.as_ref());
        let own = own.map(|membership| (&membership.group, &membership.topics));
        let sharing = state.share_consumers.iter().map(|consumer| (&consumer.group, &consumer.topics));
        let lists = own.chain(sharing).filter(|(group, _)| &***group == roster.group);
        subscribed.extend(lists.flat_map(|(_, topics)| topics).map(|topic| &**topic));
    }

    // Take the largest size of each topic. The ownership intervals also cover topics that neither snapshot has.
    let mut counts = BTreeMap::new();
    let mut raise = |name: &Name, count: usize| {
        let known = counts.entry(name.clone()).or_insert(0);
        *known = count.max(*known);
    };
    for topic in states.iter().flat_map(|state| &state.topics).filter(|topic| subscribed.contains(&*topic.name)) {
        raise(&topic.name, topic.partitions.len());
    }
    for span in run.ownership.spans(roster.group) {
        raise(&span.partition.topic, span.partition.partition as usize + 1);
    }
    counts
}
