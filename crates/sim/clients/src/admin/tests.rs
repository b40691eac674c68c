//! Tests the Admin client's timeouts and leader lookups.
//!
//! Request validation is tested in the controller.

use protocol::command::{PartitionName, Status};

use super::*;
use crate::harness::{Client, Harness, Reply, error, image};

impl Client for Admin {
    fn wake(&mut self, _: Timer, outbox: &mut Outbox) {
        Admin::wake(self, outbox);
    }

    fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            Payload::MetadataResponse { request, image } => self.metadata_response(*request, image, outbox),
            Payload::AdminResponse { request, result, partitions } => self.answer(*request, result, partitions, outbox),
            other => panic!("{other:?}"),
        }
    }

    fn refused(&mut self, broker: u32, outbox: &mut Outbox) {
        self.broker_disconnected(broker, outbox);
    }
}

fn delete_records() -> AdminRequest {
    let partition = TopicPartition { topic: "t".into(), partition: 0 };
    AdminRequest::DeleteRecords { partition, before_offset: 3 }
}

fn outcome_of(name: Option<&str>) -> PartitionOutcome {
    PartitionOutcome {
        partition: PartitionName { topic: "t".to_string(), partition: 0 },
        error: name.map(error),
        low_watermark: name.is_none().then_some(3),
    }
}

#[test]
fn a_call_without_a_controller_times_out_after_a_minute() {
    let mut harness = Harness::new(Admin::new(&crate::harness::bootstrap()));
    let request = AdminRequest::DeleteTopic { topic: "t".into() };
    harness.act(|admin, outbox| admin.request(request, 0, outbox));
    harness.run(59_999, |_| Reply::Silence);
    assert_eq!(harness.outcome(0), None);
    harness.run(60_000, |_| Reply::Silence);
    let text = "TimeoutException: Timed out waiting for a node assignment. Call: deleteTopics";
    assert_eq!(harness.outcome(0).unwrap().error.unwrap().to_string(), text);
}

#[test]
fn records_are_deleted_by_the_leader_once_there_is_one() {
    let mut harness = Harness::new(Admin::new(&crate::harness::bootstrap()));
    harness.act(|admin, outbox| admin.request(delete_records(), 0, outbox));
    let mut leaders = vec![None, Some(2), Some(3)].into_iter();
    let mut contacted_leaders = Vec::new();
    harness.run(5_000, |received| match received.payload {
        Payload::Metadata { .. } if received.broker == 1 => Reply::Refuse,
        Payload::Metadata { .. } => {
            let leader = leaders.next().flatten();
            Reply::Response(Payload::MetadataResponse { request: received.request, image: image(&[(leader, 0)]) })
        }
        _ => {
            contacted_leaders.push(received.broker);
            let stale = (received.broker == 2).then_some("NOT_LEADER_OR_FOLLOWER");
            let partitions = vec![outcome_of(stale)];
            Reply::Response(Payload::AdminResponse { request: received.request, result: Ok(()), partitions })
        }
    });
    assert_eq!(contacted_leaders, [2, 3]);
    let outcome = harness.outcome(0).unwrap();
    assert_eq!((outcome.status, outcome.partitions[0].low_watermark), (Status::Done, Some(3)));
}

#[test]
fn a_request_fails_if_all_its_partitions_do() {
    let check = |refused: &[Option<&str>], status: Status| {
        let mut harness = Harness::new(Admin::new(&crate::harness::bootstrap()));
        let request =
            AdminRequest::ElectLeaders { election: protocol::command::ElectionKind::Preferred, partitions: None };
        harness.act(|admin, outbox| admin.request(request, 0, outbox));
        let partitions: Vec<_> = refused.iter().map(|name| outcome_of(*name)).collect();
        harness.run(10, |received| {
            let partitions = partitions.clone();
            Reply::Response(Payload::AdminResponse { request: received.request, result: Ok(()), partitions })
        });
        let outcome = harness.outcome(0).unwrap();
        assert_eq!((outcome.status, outcome.partitions.len()), (status, refused.len()));
    };
    check(&[Some("ELECTION_NOT_NEEDED"), None], Status::Done);
    check(&[Some("ELECTION_NOT_NEEDED")], Status::Failed);
    check(&[], Status::Done);
}
