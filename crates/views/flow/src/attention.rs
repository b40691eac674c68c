//! Assigns priorities that decide which logs and clients are hidden first when there is not enough space.
//!
//! Priorities do not change as records arrive. A log counts as idle only if it is still empty at the latest simulated
//! time.

use moves::actions;
use ordering::Order;
use picture::ItemId;
use viewkit::layout::{self, Priority};
use viewkit::logs::{self, Log, Topic};
use world::Rank;

use crate::model::{Consumer, Model, Producer};

pub struct Attention<'a> {
    shared: layout::Attention,
    /// The name of the focused topic, and the number of the first partition to show.
    focus: Option<(&'a str, Option<u32>)>,
}

impl<'a> Attention<'a> {
    pub fn new(model: &Model<'a>) -> Attention<'a> {
        let subject = model.input.subject;
        let shared =
            layout::Attention::new(&model.input).with_partitions(model.moved.partitions().chain(model.attended));
        let focus = subject.focus.as_deref().map(|focus| focus.trim_end_matches(analysis::topics::WHOLE));
        let focus = focus.and_then(|focus| logs::focused_topic(model.run.last, focus));
        Attention { shared, focus }
    }

    /// See [`layout::Attention::rank`].
    pub fn rank(&self, id: &ItemId) -> Option<u8> {
        self.shared.rank(id)
    }

    fn topic(&self, topic: &Topic<'_>, logs: &[Log<'_>]) -> Priority {
        match self.rank(&ItemId::topic(topic.name)) {
            _ if self.focus.is_some_and(|(name, _)| name == topic.name) => Priority::Touched { rank: 0 },
            Some(rank) => Priority::Touched { rank },
            None => idle_if(logs.iter().all(|log| log.final_end == 0)),
        }
    }

    /// Returns the priority of each of a topic's logs. A topic that the user interacted with shows at least one log.
    pub fn lanes(&self, topic: &Topic<'_>, logs: &[Log<'_>]) -> Vec<Priority> {
        let topic = self.topic(topic, logs);
        let first_used = logs.iter().find(|log| log.final_end > 0).map(|log| log.number);
        let of_log = |log: &Log<'_>| {
            let page = self.focus.filter(|(name, _)| *name == log.topic).and_then(|(_, first)| first);
            let is_wanted = page.map_or(log.final_end > 0 || first_used.is_none(), |first| log.number >= first);
            match (self.rank(&ItemId::partition(&log.name)), topic) {
                (Some(rank), _) => Priority::Touched { rank },
                (None, Priority::Touched { rank }) if is_wanted => Priority::Preferred { rank },
                (None, _) => idle_if(log.final_end == 0),
            }
        };
        let mut lanes = Vec::from_iter(logs.iter().map(of_log));
        if !lanes.iter().any(|lane| lane.is_touched())
            && let Some(first) = lanes.iter_mut().find(|lane| matches!(lane, Priority::Preferred { .. }))
        {
            // Any partition that has attention itself is more important than a topic's stand-in.
            let is_focused = topic == Priority::Touched { rank: 0 };
            *first = if is_focused { topic } else { Priority::Touched { rank: u8::MAX } };
        }
        lanes
    }

    pub fn producer(&self, model: &Model<'_>, producer: &Producer<'_>) -> Priority {
        match self.rank(&ItemId::producer(producer.name)) {
            _ if model.is_focused(producer.name) => Priority::Touched { rank: 0 },
            Some(rank) => Priority::Touched { rank },
            None => idle_if(producer.now.is_some_and(crate::process::has_ended)),
        }
    }

    /// Returns a group's priority. Interacting with a member counts as interacting with its group.
    pub fn group(&self, model: &Model<'_>, reader: usize) -> Priority {
        let name = model.readers[reader].name;
        let ids = model.members(reader).map(|member| ItemId::consumer(&member.name)).chain([ItemId::group(name)]);
        match ids.filter_map(|id| self.rank(&id)).min() {
            _ if model.is_focused(name) || model.members(reader).any(|it| model.is_focused(&it.name)) => {
                Priority::Preferred { rank: 0 }
            }
            Some(rank) => Priority::Preferred { rank },
            None => idle_if(model.members(reader).all(|member| model.is_gone(member))),
        }
    }

    pub fn consumer(&self, model: &Model<'_>, consumer: &Consumer<'_>, group: Priority, has_given: bool) -> Priority {
        match self.rank(&ItemId::consumer(consumer.name)) {
            _ if model.is_focused(consumer.name) => Priority::Touched { rank: 0 },
            Some(rank) => Priority::Touched { rank },
            None if self.stands_for_group(model, consumer) => Priority::Touched { rank: 0 },
            // The member that has given up a partition is the other half of a rebalance.
            None if matches!(group, Priority::Preferred { .. }) && has_given => Priority::Touched { rank: u8::MAX },
            // A crashed member stays relevant, because it blocks its partitions until its session expires.
            None if consumer.wait.is_some() => group,
            None if consumer.now.is_some_and(actions::has_ended) => Priority::Idle,
            None => group,
        }
    }

    /// Whether a consumer is the one member that a focused group shows if no member has attention.
    fn stands_for_group(&self, model: &Model<'_>, consumer: &Consumer<'_>) -> bool {
        let mut members = model.consumers.iter().filter(|other| other.reader == consumer.reader);
        consumer.group.is_some_and(|group| model.is_focused(group))
            && members.clone().next().is_some_and(|first| first.name == consumer.name)
            && members.all(|member| self.rank(&ItemId::consumer(member.name)).is_none())
    }
}

fn idle_if(is_idle: bool) -> Priority {
    if is_idle { Priority::Idle } else { Priority::Normal }
}

/// Turns priorities into ranks. Only the first `count_max` things get one, so that the others need no description.
pub fn ranks(priorities: &[Priority], count_max: usize) -> Vec<Rank> {
    let rank = |priority: &Priority| match *priority {
        Priority::Touched { rank } => Some(u16::from(rank)),
        Priority::Preferred { rank } => Some(256 + u16::from(rank)),
        Priority::Normal => Some(512),
        Priority::Idle => Some(513),
        Priority::Folded => None,
    };
    let mut ranks = Vec::from_iter(priorities.iter().map(rank));
    let mut places = Vec::from_iter((0..ranks.len()).filter(|place| ranks[*place].is_some()));
    places.order_by_key(|place| ranks[*place].unwrap_or(u16::MAX));
    places.into_iter().skip(count_max).for_each(|place| ranks[place] = None);
    ranks
}
