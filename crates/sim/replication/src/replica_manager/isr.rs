//! The leader's high watermark, and expanding and shrinking the ISR.
//!
//! Follows `Partition.maybeIncrementLeaderHW`, `maybeExpandIsr` and `maybeShrinkIsr` of Kafka 4.3.1. The leader
//! proposes a change, and the controller decides.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{Api, EventKind};
use protocol::ids::{NodeId, Target, TopicPartition};
use protocol::message::{AlterPartition, ClusterImage, Payload};
use protocol::time::Duration;
use protocol::transaction::TransactionEvent;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

use super::{PartitionListener, ReplicaManager};
use crate::context::Context;
use crate::replica::{PendingIsr, Remote};

impl ReplicaManager {
    /// Advances a partition's high watermark if possible, and returns true if it moved. The caller must complete
    /// delayed fetches.
    pub(super) fn advance_high_watermark(
        &mut self,
        partition: &TopicPartition,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> bool {
        let (now, lag_max) = (outbox.now(), cx.config.lag_max);
        let Some(replica) = self.replicas.get_mut(partition) else { return false };
        let Some(leadership) = replica.leadership() else { return false };
        let image = &cx.image;
        let may_join = |remote: &Remote| is_eligible(image, remote);
        let offset = leadership.high_watermark(replica.log.log_end_offset, now, lag_max, may_join);
        let Some(offset) = offset.filter(|offset| *offset > replica.log.high_watermark) else { return false };
        let (log, leadership) = Rc::make_mut(replica).leading().expect("it leads");
        let before = log.high_watermark;
        let stable_before = log.last_stable_offset();
        log.set_high_watermark(offset, now);
        let stable = Some(log.last_stable_offset()).filter(|stable| log.has_transactions() && *stable > stable_before);
        let reached_count = leadership.waiting.partition_point(|(end, _, _)| *end <= offset);
        let reached: Vec<_> = leadership.waiting.drain(..reached_count).collect();
        let is_enough = leadership.maximal_isr().len() as u32 >= leadership.min_isr;
        outbox.emit_with(|| EventKind::HighWatermarkAdvanced { partition: partition.clone(), high_watermark: offset });
        if let Some(last_stable_offset) = stable {
            let partition = partition.clone();
            let event = TransactionEvent::LastStableOffsetAdvanced { partition, last_stable_offset };
            outbox.emit(EventKind::Transaction(event));
        }
        self.consumer_fetches.mark_changed(partition);
        self.sessions.mark_changed(partition, false, &self.replicas, cx, outbox);
        self.complete_produces(&reached, is_enough, outbox);
        listener.on_high_watermark(partition, self, cx, outbox);
        self.log_manager.high_watermark_moved(partition, before, &mut self.replicas, cx, outbox);
        true
    }

    /// Proposes adding a follower to the ISR if it has caught up.
    pub(super) fn expand_isr(&mut self, partition: &TopicPartition, follower: u32, cx: &Context, outbox: &mut Outbox) {
        let replica = self.replicas.get(partition).expect("the caller has it");
        let leadership = replica.leadership().expect("the caller has it");
        if leadership.pending.is_some() || leadership.maximal_isr().contains(&follower) {
            return;
        }
        let Some(remote) = leadership.remotes.iter().find(|remote| remote.id == follower) else { return };
        let end = remote.log_end_offset.unwrap_or(0);
        let has_caught_up = end >= replica.log.high_watermark && end >= leadership.epoch_start;
        if has_caught_up && is_eligible(&cx.image, remote) {
            let mut isr = leadership.isr.clone();
            isr.push(follower);
            self.propose_isr(partition, isr, true, cx, outbox);
        }
    }

    /// Schedules the next ISR check, unless every in-sync follower is at the log end offset.
    pub(super) fn arm_isr_check(&mut self, partition: &TopicPartition, cx: &Context, outbox: &mut Outbox) {
        if self.timers.isr.is_some() {
            return;
        }
        let Some(replica) = self.replicas.get(partition) else { return };
        let log_end = replica.log.log_end_offset;
        if replica.leadership().is_some_and(|leadership| leadership.has_laggard(log_end)) {
            let check = Duration(cx.config.lag_max.0 / 2);
            let at = cx.next_on_grid(Duration::ZERO, check, outbox.now());
            self.timers.isr = Some(at);
            outbox.wake(cx.target(), at, Timer::IsrCheck);
        }
    }

    /// Kafka's `isr-expiration` task: proposes removing followers that have lagged for too long.
    pub(super) fn check_isr(&mut self, cx: &Context, outbox: &mut Outbox) {
        self.timers.isr = None;
        let (now, lag_max) = (outbox.now(), cx.config.lag_max);
        for partition in self.replicas.keys() {
            self.arm_isr_check(&partition, cx, outbox);
            let Some(replica) = self.replicas.get(&partition) else { continue };
            let Some(leadership) = replica.leadership().filter(|leadership| leadership.pending.is_none()) else {
                continue;
            };
            let log_end = replica.log.log_end_offset;
            let stays = |id: &&u32| {
                let remote = leadership.remotes.iter().find(|remote| remote.id == **id);
                remote.is_none_or(|remote| remote.is_caught_up(log_end, now, lag_max))
            };
            let isr: Vec<u32> = leadership.isr.iter().filter(stays).copied().collect();
            if isr.len() < leadership.isr.len() {
                self.propose_isr(&partition, isr, false, cx, outbox);
            }
        }
    }

    /// Rechecks whether followers can join the ISR after a change that may have unblocked them. Followers with a parked
    /// fetch are checked now, and the others when their next fetch arrives.
    pub fn reconsider_followers(&mut self, partition: &TopicPartition, cx: &Context, outbox: &mut Outbox) {
        let Some(leadership) = self.replicas.get(partition).and_then(|replica| replica.leadership()) else { return };
        let is_outside = |remote: &&Remote| !leadership.isr.contains(&remote.id);
        let outside: Vec<u32> = leadership.remotes.iter().filter(is_outside).map(|remote| remote.id).collect();
        for follower in outside {
            if self.sessions.is_fetching(follower) {
                self.expand_isr(partition, follower, cx, outbox);
            } else {
                self.sessions.defer_isr_check(follower, partition);
            }
        }
    }

    /// Runs the ISR checks that were deferred until this follower's next fetch. An incremental fetch omits unchanged
    /// partitions but still counts as a fetch for them.
    pub(super) fn run_deferred_isr_checks(&mut self, follower: u32, cx: &Context, outbox: &mut Outbox) {
        while let Some(partition) = self.sessions.next_deferred(follower) {
            let leads = self.replicas.get(&partition).is_some_and(|replica| replica.leadership().is_some());
            if leads && self.sessions.has_partition(follower, &partition) {
                self.expand_isr(&partition, follower, cx, outbox);
            }
        }
    }

    fn propose_isr(
        &mut self,
        partition: &TopicPartition,
        isr: Vec<u32>,
        is_expansion: bool,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let replica = Rc::make_mut(self.replicas.get_mut(partition).expect("the caller has it"));
        let leadership = replica.leadership_mut().expect("the caller has it");
        leadership.pending = Some(PendingIsr { isr, is_expansion, request: 0 });
        self.send_proposal(partition, cx, outbox);
    }

    /// Sends or resends the pending ISR proposal.
    fn send_proposal(&mut self, partition: &TopicPartition, cx: &Context, outbox: &mut Outbox) {
        let Some(replica) = self.replicas.get(partition) else { return };
        let Some(leadership) = replica.leadership() else { return };
        let Some(pending) = &leadership.pending else { return };
        let epoch = |id: &u32| match leadership.remotes.iter().find(|remote| remote.id == *id) {
            Some(remote) if remote.log_end_offset.is_some() => remote.broker_epoch,
            _ => cx.image.brokers.get(id).map_or(0, |broker| broker.epoch),
        };
        let isr = pending.isr.iter().map(|id| (*id, if *id == cx.id { cx.broker_epoch } else { epoch(id) }));
        let payload = Payload::AlterPartition(AlterPartition {
            broker: cx.id,
            broker_epoch: cx.broker_epoch,
            partition: partition.clone(),
            leader_epoch: replica.leader_epoch,
            partition_epoch: replica.partition_epoch,
            isr: isr.collect(),
            is_recovered: true,
        });
        let (from, to) = (cx.node(), NodeId::Controller);
        let id =
            outbox.send(OutgoingMessage::request(Api::AlterPartition, from, to, Target::Controller, payload, true));
        let replica = self.replicas.get_mut(partition).map(Rc::make_mut);
        let leadership = replica.and_then(|replica| replica.leadership_mut());
        if let Some(pending) = leadership.and_then(|leadership| leadership.pending.as_mut()) {
            pending.request = id;
        }
    }

    /// Resends pending proposals once the controller is reachable again, since they may have been lost.
    pub fn resend_proposals(&mut self, cx: &Context, outbox: &mut Outbox) {
        for partition in self.replicas.keys() {
            self.send_proposal(&partition, cx, outbox);
        }
    }

    /// Handles a rejected proposal. After most errors it stays pending until the next metadata image resolves it.
    pub fn proposal_rejected(&mut self, request: u64, partition: &TopicPartition, error: &KafkaError) {
        let is_reset = matches!(error.error.as_str(), "INELIGIBLE_REPLICA" | "OPERATION_NOT_ATTEMPTED");
        let replica = self.replicas.get_mut(partition).map(Rc::make_mut);
        if is_reset && let Some(leadership) = replica.and_then(|replica| replica.leadership_mut()) {
            leadership.pending.take_if(|pending| pending.request == request);
        }
    }
}

/// Whether a replica may join the ISR, according to this broker's metadata image.
fn is_eligible(image: &ClusterImage, remote: &Remote) -> bool {
    let Some(broker) = image.brokers.get(&remote.id) else { return false };
    !broker.is_fenced && !broker.is_shutting_down && broker.epoch == remote.broker_epoch
}
