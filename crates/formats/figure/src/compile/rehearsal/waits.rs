//! What an action without a time waits for: the groups at the start, and the clients after a topic has grown.

use engine::snapshot::{ConsumerSnapshot, ConsumerState, TimerKind};
use engine::{Scenario, Simulation};
use moves::actions::Verb;
use units::SECOND;

use super::{BEAT, SETTLING};
use crate::compile::{Cursor, check_time};
use crate::story::{Act, Story, When};
use crate::verbs::Role;

/// Whether an action that no time precedes must still wait for the groups that run from the start.
pub fn is_before_groups(story: &Story, act: &Act, scenario: &Scenario, cursor: &Cursor) -> bool {
    let now = cursor.now().0;
    let has_members = scenario.consumers.iter().any(|it| !it.subscribe.is_empty());
    let has_groups = has_members || !scenario.share_consumers.is_empty();
    if !has_groups || act.when != When::NextLine || now >= SETTLING {
        return false;
    }

    // These views show how a group forms, and are clearer if nothing else happens to it meanwhile.
    if matches!(story.defaults(), "group" | "timeline" | "sequence") {
        return act.role != Role::Producer;
    }
    if matches!(act.verb.does, Verb::Seek | Verb::Pause) && now < SECOND {
        return true;
    }

    // Delaying other actions could reorder them with the times that the author has written.
    let may_wait = act.role == Role::Consumer || (story.infers && !has_times(story));
    may_wait && is_established_group_forming(scenario, &cursor.simulation)
}

fn has_times(story: &Story) -> bool {
    let options = story.options.of_figure();
    let has_timed_action = story.acts.iter().any(|act| matches!(act.when, When::At(_)));
    has_timed_action || options.from.or(options.at).or(options.until).is_some()
}

fn is_established_group_forming(scenario: &Scenario, simulation: &Simulation) -> bool {
    let members = scenario.consumers.iter().filter(|it| it.established && !it.subscribe.is_empty());
    let groups = Vec::from_iter(members.filter_map(|member| member.configs.get("group.id")));
    if groups.is_empty() {
        return false;
    }
    let consumers = simulation.snapshot(0).consumers;
    let is_reading = |group: &str| {
        let mut members = consumers.iter().filter(|it| it.group().is_some_and(|own| **own == *group));
        members.any(|member| member.has_position())
    };
    !groups.iter().all(|group| is_reading(group))
}

/// New partitions that the clients may not know yet.
#[derive(Clone, Default)]
pub struct Growth {
    /// The line of the action that added them. `None` once nothing waits for them.
    line: Option<usize>,
    /// When the wait for the consumers' positions in them is given up.
    deadline: Option<u64>,
}

impl Growth {
    /// Notes an action that is being performed.
    pub fn note(&mut self, act: &Act) {
        if act.grows() {
            *self = Growth { line: Some(act.place.line), deadline: None };
        }
    }

    /// Returns when to try `act` again, if it must wait until the clients use the new partitions.
    pub fn holds_up(&mut self, story: &Story, act: &Act, follows_growth: bool, cursor: &Cursor) -> Option<u64> {
        let is_below = act.place.line >= self.line?;
        // With `wait`, the author says how long the clients get.
        if follows_growth && act.is(Verb::Wait) {
            self.line = None;
            return None;
        }
        let has_no_time = act.when == When::NextLine || (act.when == When::Chained && follows_growth);
        if !is_below || !has_no_time {
            return None;
        }
        if let Some(refresh) = last_refresh(story, cursor) {
            return Some(refresh + BEAT);
        }

        // A group still has to rebalance. A record that is sent before that would be skipped.
        let now = cursor.now().0;
        let deadline = *self.deadline.get_or_insert(now + 2 * SETTLING);
        if now < deadline && lacks_positions(&cursor.simulation) {
            return Some(now + BEAT);
        }
        self.line = None;
        None
    }
}

/// Returns when the last client that lacks partitions refreshes its metadata, if a figure can last that long.
pub fn last_refresh(story: &Story, cursor: &Cursor) -> Option<u64> {
    let timers = cursor.simulation.snapshot(0).timers;
    let refreshes = timers.iter().filter(|timer| timer.kind == TimerKind::Metadata).map(|timer| timer.until.0);
    refreshes.filter(|time| check_time(story, time + SETTLING, story.place).is_ok()).max()
}

/// Whether a running consumer that starts at the end of a log still lacks a position in a partition that it reads.
fn lacks_positions(simulation: &Simulation) -> bool {
    let engine::Snapshot { topics, consumers, .. } = simulation.snapshot(0);
    let is_running = |it: &ConsumerSnapshot| matches!(it.state, ConsumerState::Running | ConsumerState::Rebalancing);
    let lacks_position = |consumer: &ConsumerSnapshot| {
        let is_peer = |other: &&ConsumerSnapshot| {
            other.name == consumer.name || (consumer.is_subscribed && other.group() == consumer.group())
        };
        let reads = |topic| {
            let is_known = consumer.topics.iter().any(|(name, _)| name == topic);
            (consumer.is_subscribed && is_known) || consumer.whole_topics.contains(topic)
        };
        topics.iter().filter(|topic| reads(&topic.name)).any(|topic| {
            let positions = consumers.iter().filter(is_peer).flat_map(|peer| peer.known_positions());
            positions.filter(|(partition, _)| partition.topic == topic.name).count() < topic.partitions.len()
        })
    };
    consumers.iter().filter(|it| it.starts_at_end && is_running(it)).any(lacks_position)
}
