//! Reconciles a member's current assignment with its target, one step at a time.
//!
//! Follows `CurrentAssignmentBuilder` of Kafka 4.3.1, as a pure function.

use std::rc::Rc;

use ordering::Order;
use protocol::group::MemberState;
use protocol::ids::{Name, TopicPartition};
use protocol::record::internal::CurrentValue;

use super::checks::epoch_of;

/// Sorted partitions, each with the epoch in which it was assigned.
type Epochs = Vec<(TopicPartition, i32)>;

/// The inputs of a reconciliation step.
pub struct Step<'a> {
    pub target_epoch: i32,
    /// The member's target assignment.
    pub target: &'a [TopicPartition],
    /// Whether the topic exists and the member subscribes to it.
    pub is_subscribed: &'a dyn Fn(&Name) -> bool,
    /// Whether another member still owns a partition.
    pub is_taken: &'a dyn Fn(&TopicPartition) -> bool,
    /// The owned partitions in the heartbeat, if it lists them.
    pub owned: Option<&'a [TopicPartition]>,
    pub is_subscription_changed: bool,
}

/// Computes the member's next current assignment.
pub(super) fn step(current: &CurrentValue, step: &Step<'_>) -> CurrentValue {
    let is_at_target = current.epoch == step.target_epoch;
    match current.state {
        MemberState::Stable if is_at_target && step.is_subscription_changed => drop_unsubscribed(current, step),
        MemberState::Stable if is_at_target => current.clone(),
        MemberState::UnrevokedPartitions if step.owns_any(&current.revoking) => {
            if step.is_subscription_changed {
                drop_unsubscribed(current, step)
            } else {
                current.clone()
            }
        }
        _ => next_assignment(current, step),
    }
}

/// `updateCurrentAssignment`: revokes unsubscribed topics immediately.
fn drop_unsubscribed(current: &CurrentValue, step: &Step<'_>) -> CurrentValue {
    let mut is_subscribed = by_topic(step.is_subscribed);
    let (assigned, dropped): (Epochs, Epochs) =
        current.assigned.iter().cloned().partition(|(partition, _)| is_subscribed(&partition.topic));
    if dropped.is_empty() {
        return current.clone();
    }
    let mut revoking = [current.revoking.clone(), dropped].concat();
    revoking.order_by(|one, other| one.0.cmp(&other.0));
    if step.owns_any(&revoking) {
        moved(current, current.epoch, MemberState::UnrevokedPartitions, assigned, revoking)
    } else {
        moved(current, current.epoch, current.state, assigned, current.revoking.clone())
    }
}

/// `computeNextAssignment`.
fn next_assignment(current: &CurrentValue, step: &Step<'_>) -> CurrentValue {
    let mut is_subscribed = by_topic(step.is_subscribed);
    let mut wanted: Vec<&TopicPartition> =
        step.target.iter().filter(|partition| is_subscribed(&partition.topic)).collect();
    wanted.order();
    let is_wanted = |partition: &TopicPartition| wanted.binary_search(&partition).is_ok();
    let (mut assigned, revoking): (Epochs, Epochs) =
        current.assigned.iter().cloned().partition(|(partition, _)| is_wanted(partition));
    if step.owns_any(&revoking) {
        return moved(current, current.epoch, MemberState::UnrevokedPartitions, assigned, revoking);
    }
    let missing: Vec<&TopicPartition> =
        wanted.into_iter().filter(|partition| epoch_of(&assigned, partition).is_none()).collect();
    let (taken, free): (Vec<_>, Vec<_>) = missing.into_iter().partition(|partition| (step.is_taken)(partition));
    assigned.extend(free.into_iter().map(|partition| (partition.clone(), step.target_epoch)));
    assigned.order_by(|one, other| one.0.cmp(&other.0));
    let state = if taken.is_empty() { MemberState::Stable } else { MemberState::UnreleasedPartitions };
    moved(current, step.target_epoch, state, assigned, Vec::new())
}

fn moved(current: &CurrentValue, epoch: i32, state: MemberState, assigned: Epochs, revoking: Epochs) -> CurrentValue {
    CurrentValue { epoch, previous_epoch: current.epoch, state, assigned, revoking }
}

/// Caches the result for consecutive partitions of one topic.
fn by_topic(is_subscribed: &dyn Fn(&Name) -> bool) -> impl FnMut(&Name) -> bool {
    let mut last: Option<(Name, bool)> = None;
    move |topic| match &last {
        Some((same, response)) if same == topic => *response,
        _ => {
            let response = is_subscribed(topic);
            last = Some((Rc::clone(topic), response));
            response
        }
    }
}

impl Step<'_> {
    /// `ownsRevokedPartitions`: a member that omits its owned partitions is assumed to still own them.
    fn owns_any(&self, revoking: &Epochs) -> bool {
        let owns = |owned: &[TopicPartition]| owned.iter().any(|partition| epoch_of(revoking, partition).is_some());
        !revoking.is_empty() && self.owned.is_none_or(owns)
    }
}
