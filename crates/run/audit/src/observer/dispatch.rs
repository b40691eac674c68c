//! Hands each event and note to the part of the audit that it concerns.

use engine::group::GroupEvent;
use engine::share::{AcknowledgeType, ShareEvent};
use engine::simulation::evidence::{Evidence, Note, heap};
use engine::transaction::{ClientState, TransactionEvent, TransactionState};
use engine::{Event, EventKind, Moment, NodeId, Observer, Simulation};

use super::losses::may_move;
use crate::Audit;
use crate::collections::list_bytes;
use crate::partitions::Partition;

impl Observer for Audit {
    #[inline]
    fn observe(&mut self, _moment: Moment, _events: &[Event]) {}

    fn inspect(&mut self, simulation: &Simulation, events: &[Event]) {
        self.now = simulation.now();
        let evidence = Evidence(simulation);
        if !self.works.is_empty() {
            self.catch_up(evidence);
        }
        for event in events {
            match &event.kind {
                EventKind::RecordPartitioned { record, partition, decision, partitions, moved_from, .. } => {
                    self.sent(record, partition, moved_from.is_some() || may_move(decision, *partitions), evidence);
                }
                EventKind::BatchAppended { broker, batch, base_offset } => {
                    self.appended(*broker, batch, *base_offset, evidence)
                }
                EventKind::BatchAcknowledged { batch, base_offset, .. } => self.acknowledged(batch, *base_offset),
                EventKind::MessageArrived { message } if message.error.is_some() => {
                    self.refusals.note_response(message)
                }
                EventKind::MessageSent { .. }
                | EventKind::MessageArrived { .. }
                | EventKind::BatchReplicated { .. }
                | EventKind::HighWatermarkAdvanced { .. }
                | EventKind::FollowerHighWatermarkAdvanced { .. }
                | EventKind::RecordsRead { .. } => {}
                other => self.take_rare(other, evidence),
            }
        }
        for note in evidence.notes() {
            self.take_note(note, evidence);
        }
    }

    fn bytes_beyond(&self, earlier: &Audit) -> u64 {
        self.found.iter().zip(&earlier.found).map(|(found, before)| found.bytes_beyond(before)).sum::<u64>()
            + self.works.iter().map(|work| work.bytes_beyond(&earlier.works)).sum::<u64>()
            + self.partitions.bytes_beyond(&earlier.partitions)
            + self.producers.bytes_beyond(&earlier.producers)
            + self.outputs.bytes_beyond(&earlier.outputs)
            + self.key_order.0.bytes_beyond(&earlier.key_order.0)
            + self.related.bytes_beyond(&earlier.related)
            + self.sent_offsets.bytes_beyond(&earlier.sent_offsets)
            + heap::list::<(u64, usize)>(self.resets.len())
            + list_bytes(&self.groups, &earlier.groups)
            + list_bytes(&self.producer_ids, &earlier.producer_ids)
            + list_bytes(&self.past_outages, &earlier.past_outages)
            + self.refusals.bytes_beyond(&earlier.refusals)
    }
}

impl Audit {
    #[inline(never)]
    fn take_rare(&mut self, event: &EventKind, evidence: Evidence) {
        self.refusals.update(event);
        match event {
            EventKind::TopicCreated { topic, partitions: count, .. }
            | EventKind::PartitionsCreated { topic, after: count, .. } => self.partitions.create(topic, *count),
            EventKind::TopicDeleted { topic } => {
                for index in self.partitions.delete(topic).iter() {
                    self.end_waits_for(*index);
                    self.partitions[*index] = Partition::default();
                }
            }
            EventKind::LeaderElected { partition, .. } | EventKind::LeaderLost { partition } => {
                self.leader_changing(partition, evidence);
            }
            EventKind::LogCleaned { broker, partition, before, kept, .. } if kept < before => {
                self.cleaned(*broker, partition, evidence);
            }
            EventKind::MessageLost { message } => self.discarded(message),
            EventKind::SendFailed { producer, records, error } => {
                self.producers.count_failures(producer, records.len() as u64, error);
                self.give_up(records);
            }
            EventKind::ProducerClosed { producer } => {
                self.related.producer_ended(producer);
                self.update_connections(evidence);
            }
            EventKind::BrokerStopped { broker, .. } if evidence.is_ephemeral(*broker) => {
                self.disk_lost(*broker, evidence);
                self.update_connections(evidence);
            }
            EventKind::BrokerStarted { .. }
            | EventKind::BrokerStopped { .. }
            | EventKind::BrokerPaused { .. }
            | EventKind::BrokerResumed { .. }
            | EventKind::LinkChanged { .. } => self.update_connections(evidence),
            EventKind::CommandApplied { number, command } => self.command_applied(*number, command),
            EventKind::CommandFinished { outcome } => self.command_finished(outcome, evidence),
            EventKind::Group(GroupEvent::AssignmentMade { group, .. }) => _ = self.group(group),
            EventKind::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) => {
                self.committed(group, offsets, evidence)
            }
            EventKind::Transaction(event) => self.take_transaction_event(event, evidence),
            EventKind::Share(event) => self.take_share_event(event, evidence),
            _ => {}
        }
    }

    fn take_transaction_event(&mut self, event: &TransactionEvent, evidence: Evidence) {
        match event {
            TransactionEvent::ProducerIdAssigned { producer, producer_id, .. }
            | TransactionEvent::ProducerEpochRaised { producer, producer_id, .. } => {
                self.set_producer_id(producer, *producer_id)
            }
            TransactionEvent::TransactionStateLogged { .. } => self.has_transactions = true,
            TransactionEvent::ClientStateChanged { producer, state: ClientState::CommittingTransaction, .. } => {
                self.committing(producer, evidence);
            }
            TransactionEvent::TransactionStateChanged { producer_id, state, .. } => {
                // A coordinator that takes over a prepared transaction only reports its completion.
                let is_committed = match state {
                    TransactionState::PrepareCommit | TransactionState::CompleteCommit => true,
                    TransactionState::PrepareAbort | TransactionState::CompleteAbort => false,
                    _ => return,
                };
                self.decide_work(*producer_id, is_committed, evidence);
                self.decide_sent_offsets(*producer_id, is_committed);
            }
            TransactionEvent::MarkerAppended { broker, partition, offset, .. } => {
                self.marker_appended(*broker, partition, *offset, evidence);
            }
            TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } } => {
                self.work_ended(name, false, evidence)
            }
            TransactionEvent::ClientFrozen { client: NodeId::Consumer { name } } => self.set_frozen(name, true),
            TransactionEvent::ClientThawed { client: NodeId::Consumer { name } } => self.set_frozen(name, false),
            TransactionEvent::ClientCrashed { client: NodeId::Producer { name } } => {
                self.related.producer_ended(name);
                self.update_connections(evidence);
            }
            TransactionEvent::ClientFrozen { .. } | TransactionEvent::ClientThawed { .. } => {
                self.update_connections(evidence)
            }
            _ => {}
        }
    }

    fn take_share_event(&mut self, event: &ShareEvent, evidence: Evidence) {
        match event {
            ShareEvent::SharePartitionOpened { group, partition, start_offset, .. }
            | ShareEvent::ShareStartOffsetMoved { group, partition, start_offset, .. } => {
                let Some((index, group)) = self.locate(partition, group) else { return };
                self.positioned(index, group, *start_offset, false, evidence);
            }
            ShareEvent::RecordsAcknowledged {
                range,
                acknowledgement: AcknowledgeType::Accept | AcknowledgeType::Reject,
                ..
            } => {
                let Some((index, group)) = self.locate(&range.partition, &range.group) else { return };
                self.reader(index, group).excused.insert((range.first_offset, range.last_offset + 1));
            }
            _ => {}
        }
    }

    fn take_note(&mut self, note: &Note, evidence: Evidence) {
        match note {
            Note::Leading { broker, partition } => self.leading(*broker, partition, evidence),
            Note::Discarded(message) => self.discarded(message),
            Note::Derived { output, topic, source } => self.outputs.add(*output, topic, source),
            Note::Positioned { group, partition, offset, is_deliberate } => {
                let Some((index, group)) = self.locate(partition, group) else { return };
                self.positioned(index, group, *offset, *is_deliberate, evidence);
            }
            Note::Polled { consumer, group, part } => self.polled(consumer, group, part, evidence),
            Note::WorkStarted { consumer, each, producer } => {
                self.work_started(consumer, *each, producer.as_ref(), evidence)
            }
            Note::WorkEnded { consumer, is_complete } => self.work_ended(consumer, *is_complete, evidence),
            Note::ShareProcessed { group, partition, offset } => {
                let Some((index, group)) = self.locate(partition, group) else { return };
                self.process_shared(index, group, *offset, evidence);
            }
        }
    }
}
