//! Appends the records of groups, and sends the responses that wait for them.
//!
//! Follows `CoordinatorRuntime` of Kafka 4.3.1.

use std::rc::Rc;

use coordinator::groups::effects::{Effects, LeaderAssignment, Reply};
use coordinator::groups::responses::{failed, refused};
use coordinator::groups::{classic, records};
use coordinator::requester::Requester;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::group::GroupEvent;
use protocol::message::{OffsetFetch, Payload, TxnOffsetCommit};
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use replication::responses::{client_error, send_reply, send_response};
use runtime::outbox::Outbox;

use super::transactional_offsets::offsets_settled;
use super::{GroupCoordinator, Place, offsets_partition};
use crate::persister::Persister;

/// Records that are not replicated yet.
#[derive(Clone, Debug)]
pub(super) struct Append {
    /// The partition of `__consumer_offsets`.
    pub partition: u32,
    pub what: Appending,
}

/// What was appended.
#[derive(Clone, Debug)]
pub(super) enum Appending {
    /// Offsets in a transaction.
    Offsets { requester: Requester, request: TxnOffsetCommit },
    /// Records of groups, with the responses, OffsetFetch requests and assignment that wait for them.
    Group { replies: Vec<Reply>, fetches: Vec<(Requester, OffsetFetch)>, assignment: Option<LeaderAssignment> },
}

impl GroupCoordinator {
    /// Writes the records, emits the events, and responds when everything written so far is committed. False if the
    /// records could not be written and the change has to be taken back.
    pub(super) fn apply_effects(
        &mut self,
        partition: u32,
        effects: Effects,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> bool {
        let Effects { records, events, replies, at_once, assignment, .. } = effects;
        if records.is_empty() {
            emit_all(events, outbox);
            at_once.into_iter().for_each(|reply| send_reply(reply, outbox));
            match self.last_group_append(partition) {
                Some(waiting) => waiting.extend(replies),
                None => self.respond_after_earlier_records(partition, replies, replicas, cx, outbox),
            }
            return true;
        }
        let now = outbox.now();
        let mut written = Vec::with_capacity(records.len());
        for record in records {
            written.push(records::record(record, replicas.next_writer(now, cx)));
        }
        let ticket = replicas.next_ticket();
        let log = offsets_partition(partition);
        let appended = replicas.append_internal(&log, written, None, ticket, self, cx, outbox);
        match appended {
            Ok(_) => {
                emit_all(events, outbox);
                at_once.into_iter().for_each(|reply| send_reply(reply, outbox));
                self.respond_once_replicated((partition, ticket), replies, assignment, replicas, cx, outbox);
                true
            }
            Err(error) => {
                replies
                    .into_iter()
                    .chain(at_once)
                    .for_each(|reply| send_reply(failed(reply, &client_error(&error)), outbox));
                let Some(assignment) = assignment else { return false };
                self.assignment_settled((partition, &assignment), Some(&error), replicas, persister, cx, outbox);
                true
            }
        }
    }

    /// Sends responses that write nothing. They depend on earlier records, so they wait until those are replicated.
    fn respond_after_earlier_records(
        &mut self,
        partition: u32,
        replies: Vec<Reply>,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let (refused, replies): (Vec<Reply>, Vec<Reply>) = replies.into_iter().partition(|reply| reply.error.is_some());
        refused.into_iter().for_each(|reply| send_reply(reply, outbox));
        if replies.is_empty() {
            return;
        }
        let ticket = replicas.next_ticket();
        if replicas.wait_for_appended(&offsets_partition(partition), ticket) {
            self.respond_once_replicated((partition, ticket), replies, None, replicas, cx, outbox);
        } else {
            replies.into_iter().for_each(|reply| send_reply(reply, outbox));
        }
    }

    /// Sends the responses once the append is replicated, or fails them after `offsets.commit.timeout.ms`.
    fn respond_once_replicated(
        &mut self,
        (partition, ticket): (u32, u64),
        replies: Vec<Reply>,
        assignment: Option<LeaderAssignment>,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let deadline = outbox.now() + cx.config.offsets_commit_timeout;
        let what = Appending::Group { replies, fetches: Vec::new(), assignment };
        self.appends.insert(ticket, Append { partition, what });
        replicas.track_append(ticket, offsets_partition(partition), deadline, None, cx, outbox);
    }

    /// The responses that wait for a partition's latest pending append, if there is one.
    fn last_group_append(&mut self, partition: u32) -> Option<&mut Vec<Reply>> {
        let appends =
            self.appends.iter_mut().map(|(_, value)| value).rev().filter(|append| append.partition == partition);
        appends.into_iter().find_map(|append| match &mut append.what {
            Appending::Group { replies, .. } => Some(replies),
            _ => None,
        })
    }

    /// An OffsetFetch waits until everything written so far is committed; false if nothing waits.
    pub(super) fn wait_to_fetch(&mut self, partition: u32, requester: &Requester, request: &OffsetFetch) -> bool {
        let appends =
            self.appends.iter_mut().map(|(_, value)| value).rev().filter(|append| append.partition == partition);
        let waiting = appends.into_iter().find_map(|append| match &mut append.what {
            Appending::Group { fetches, .. } => Some(fetches),
            _ => None,
        });
        let is_waiting = waiting.is_some();
        waiting.into_iter().for_each(|fetches| fetches.push((requester.clone(), request.clone())));
        is_waiting
    }

    /// Called when a classic group's assignment is replicated or its write has failed.
    fn assignment_settled(
        &mut self,
        (partition, assignment): (u32, &LeaderAssignment),
        error: Option<&KafkaError>,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let (place, error) = (Place { partition, group: Rc::clone(&assignment.group) }, error.map(client_error));
        self.change_group(&place, replicas, persister, cx, outbox, |slot, _, context, effects| {
            classic::assignment_settled(slot, assignment, error.as_ref(), context, effects);
        });
    }

    /// Called when group records are replicated or their write has failed.
    fn groups_settled(
        &mut self,
        partition: u32,
        replies: Vec<Reply>,
        fetches: Vec<(Requester, OffsetFetch)>,
        error: Option<&KafkaError>,
        outbox: &mut Outbox,
    ) {
        let error = error.map(client_error);
        for reply in replies {
            send_reply(error.as_ref().map_or_else(|| reply.clone(), |error| failed(reply.clone(), error)), outbox);
        }
        for (requester, request) in fetches {
            match &error {
                None => self.fetch_offsets(partition, requester, &request, outbox),
                Some(error) => {
                    let payload = refused(&Payload::OffsetFetch(request), requester.message.id, error);
                    send_response(&requester, payload, Some(error.clone()), outbox);
                }
            }
        }
    }

    /// An append is replicated or has failed.
    pub fn append_completed(
        &mut self,
        ticket: u64,
        error: Option<KafkaError>,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(Append { partition, what }) = self.appends.remove(&ticket) else { return };
        match what {
            Appending::Offsets { requester, request } => {
                offsets_settled(&requester, &request, error.as_ref(), cx, outbox)
            }
            Appending::Group { replies, fetches, assignment } => {
                if let Some(assignment) = assignment {
                    self.assignment_settled((partition, &assignment), error.as_ref(), replicas, persister, cx, outbox);
                }
                self.groups_settled(partition, replies, fetches, error.as_ref(), outbox);
            }
        }
    }
}

fn emit_all(events: Vec<GroupEvent>, outbox: &mut Outbox) {
    for event in events {
        outbox.emit(EventKind::Group(event));
    }
}
