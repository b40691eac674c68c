//! The assigned partitions, and the Fetch requests that follow from their states.
//!
//! A poll must not visit every partition. So each change of a state is noted, and only those partitions are looked at
//! again. The requests are built anew only if a partition's [`Route`] may have changed.

use std::ops::Index;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::heap;
use protocol::ids::TopicPartition;
use protocol::message::{FetchPosition, FetchPositions};
use protocol::time::Time;
use runtime::partition_map::search_partition;

use super::PartitionState;
use crate::alarm::Earliest;
use crate::consumer::network_client::NetworkClient;

/// A map from partitions to their states.
#[derive(Clone, Debug, Default)]
pub(crate) struct Assignment {
    /// Sorted.
    partitions: Vec<TopicPartition>,
    entries: Vec<Entry>,
    /// The indexes of the states that may have changed since the last [`Assignment::plan_fetches`].
    touched: Vec<u32>,
    /// The first deadline of any route, or zero if the routes are out of date.
    valid_until: Time,
    /// The version of the leaders that the routes were made for.
    leaders_version: u64,
    has_unpositioned: bool,
    /// What to ask each broker for, in the order of their ids.
    pub fetches: Vec<NextFetch>,
    /// Partitions that could be fetched if they had a leader.
    pub leaderless: Vec<TopicPartition>,
}

#[derive(Clone, Debug, Default)]
struct Entry {
    state: PartitionState,
    is_touched: bool,
    route: Route,
    /// Its broker and its index in that broker's request.
    slot: Option<(u32, u32)>,
}

/// All that a state says about fetching, except its offset.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Route {
    is_fetchable: bool,
    is_positioned: bool,
    preferred: Option<(u32, Time)>,
    not_before: Time,
}

/// The next request to a broker.
#[derive(Clone, Debug)]
pub(crate) struct NextFetch {
    pub broker: u32,
    pub from: Rc<FetchPositions>,
    /// The id with which `from` was sent, unless it has changed since.
    pub sent: Option<u64>,
}

impl Route {
    #[inline]
    fn of(state: &PartitionState) -> Route {
        Route {
            is_fetchable: state.position.is_some()
                && !state.is_paused
                && !state.is_held
                && !state.is_stopped
                && !state.is_draining,
            is_positioned: state.position.is_some() && state.reset.is_none(),
            preferred: state.preferred,
            not_before: state.not_before,
        }
    }
}

fn fetch_position(state: &PartitionState) -> FetchPosition {
    FetchPosition { offset: state.fetch_offset().unwrap_or(0), last_read: state.last_read() }
}

impl NextFetch {
    fn move_to(&mut self, slot: u32, position: FetchPosition) {
        if self.from.positions[slot as usize] == position {
            return;
        }
        // The last request has usually been answered and dropped, so this copies nothing.
        let from = Rc::make_mut(&mut self.from);
        if self.sent.is_some() {
            from.previous = self.sent.take();
            from.moved.clear();
        }
        from.positions[slot as usize] = position;
        from.moved.push(slot);
    }
}

impl Assignment {
    pub fn get(&self, partition: &TopicPartition) -> Option<&PartitionState> {
        Some(&self.entries[search_partition(&self.partitions, partition).ok()?].state)
    }

    pub fn get_mut(&mut self, partition: &TopicPartition) -> Option<&mut PartitionState> {
        let index = search_partition(&self.partitions, partition).ok()?;
        let entry = &mut self.entries[index];
        if !std::mem::replace(&mut entry.is_touched, true) {
            self.touched.push(index as u32);
        }
        Some(&mut entry.state)
    }

    pub fn contains_key(&self, partition: &TopicPartition) -> bool {
        self.get(partition).is_some()
    }

    /// The state of a partition, which is added if it is missing.
    pub fn or_default(&mut self, partition: &TopicPartition) -> &mut PartitionState {
        self.valid_until = Time::ZERO;
        let index = search_partition(&self.partitions, partition).unwrap_or_else(|index| {
            self.partitions.insert(index, partition.clone());
            self.entries.insert(index, Entry::default());
            index
        });
        &mut self.entries[index].state
    }

    pub fn retain(&mut self, is_kept: impl Fn(&TopicPartition) -> bool) {
        self.valid_until = Time::ZERO;
        let mut partitions = self.partitions.iter();
        self.entries.retain(|_| partitions.next().is_some_and(&is_kept));
        self.partitions.retain(is_kept);
    }

    pub fn is_empty(&self) -> bool {
        self.partitions.is_empty()
    }

    pub fn keys(&self) -> impl Iterator<Item = &TopicPartition> {
        self.partitions.iter()
    }

    pub fn iter(&self) -> impl Iterator<Item = (&TopicPartition, &PartitionState)> {
        self.partitions.iter().zip(self.entries.iter().map(|entry| &entry.state))
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&TopicPartition, &mut PartitionState)> {
        self.valid_until = Time::ZERO;
        self.partitions.iter().zip(self.entries.iter_mut().map(|entry| &mut entry.state))
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut PartitionState> {
        self.iter_mut().map(|(_, state)| state)
    }

    /// The heap bytes of a clone. A partition is also in a fetch, and in the member's assignment.
    pub fn own_bytes(&self) -> u64 {
        heap::list::<(Entry, FetchPosition, [TopicPartition; 2])>(self.entries.len())
    }

    fn are_routes_valid(&self, now: Time) -> bool {
        let is_same = |entry: &Entry| entry.route == Route::of(&entry.state);
        now < self.valid_until && self.touched.iter().all(|index| is_same(&self.entries[*index as usize]))
    }

    /// False only if every partition has a position and none awaits a reset.
    pub fn may_lack_positions(&self) -> bool {
        self.has_unpositioned || !self.are_routes_valid(Time::ZERO)
    }

    /// When the next backoff or preference for a follower ends; [`Time::MAX`] if there is none.
    pub fn next_deadline(&self, now: Time) -> Time {
        if self.are_routes_valid(now) { self.valid_until } else { self.find_deadline(now) }
    }

    fn find_deadline(&self, now: Time) -> Time {
        let mut next = Earliest::after(now);
        for Entry { state, .. } in &self.entries {
            next.add(Some(state.not_before));
            next.add(state.preferred.map(|(_, until)| until));
        }
        next.get().unwrap_or(Time::MAX)
    }

    /// Brings `fetches` and `leaderless` up to date.
    pub fn plan_fetches(&mut self, now: Time, client: &NetworkClient, is_buffered: &dyn Fn(&TopicPartition) -> bool) {
        if self.leaders_version != client.metadata.leaders_version || !self.are_routes_valid(now) {
            return self.route_all(now, client, is_buffered);
        }
        while let Some(index) = self.touched.pop() {
            let entry = &mut self.entries[index as usize];
            entry.is_touched = false;
            if let Some((broker, slot)) = entry.slot
                && let Some(fetch) = self.fetches.iter_mut().find(|fetch| fetch.broker == broker)
            {
                fetch.move_to(slot, fetch_position(&entry.state));
            }
        }
    }

    #[cold]
    fn route_all(&mut self, now: Time, client: &NetworkClient, is_buffered: &dyn Fn(&TopicPartition) -> bool) {
        let mut lists: LiteMap<u32, (Vec<TopicPartition>, Vec<FetchPosition>)> = LiteMap::default();
        (self.valid_until, self.leaders_version) = (self.find_deadline(now), client.metadata.leaders_version);
        self.has_unpositioned = false;
        self.touched.clear();
        self.leaderless.clear();
        for (partition, entry) in self.partitions.iter_mut().zip(&mut self.entries) {
            // With the brokers' own copy of the name, both sides compare topics by address.
            if let Some((name, _)) = client.image.topics.get_key_value(&partition.topic) {
                partition.topic = Rc::clone(name);
            }
            let state = &mut entry.state;
            let is_fetched = Route::of(state).is_fetchable && state.not_before <= now;
            if is_fetched && state.preferred.is_some_and(|(_, until)| until <= now) {
                // A preference only ends once the follower's records have been polled.
                if is_buffered(partition) { self.valid_until = Time::ZERO } else { state.preferred = None }
            }
            (entry.is_touched, entry.route, entry.slot) = (false, Route::of(state), None);
            self.has_unpositioned |= !entry.route.is_positioned;
            match state.host(partition, client) {
                _ if !is_fetched => {}
                None => self.leaderless.push(partition.clone()),
                Some(broker) => {
                    let (partitions, positions) = lists.entry(broker).or_default();
                    entry.slot = Some((broker, partitions.len() as u32));
                    partitions.push(partition.clone());
                    positions.push(fetch_position(state));
                }
            }
        }
        self.fetches.clear();
        for (broker, (partitions, positions)) in lists {
            let from = FetchPositions { partitions: partitions.into(), positions, previous: None, moved: Vec::new() };
            self.fetches.push(NextFetch { broker, from: Rc::new(from), sent: None });
        }
    }
}

impl Index<&TopicPartition> for Assignment {
    type Output = PartitionState;

    fn index(&self, partition: &TopicPartition) -> &PartitionState {
        self.get(partition).expect("the partition is assigned")
    }
}
