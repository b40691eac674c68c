//! Tests a transactional producer against a mock coordinator: request order, blocking, and error messages.
//!
//! The real coordinator and leaders are tested with whole clusters.

mod closing;
mod without_id;

use std::rc::Rc;

use protocol::command::{Status, Surface};
use protocol::error::KafkaError;
use protocol::event::{Event, EventKind};
use protocol::ids::TopicPartition;
use protocol::message::{EndTxn, InitProducerId, Payload, Produce, ProducerIdentity};
use protocol::spec::Workload;
use protocol::time::Duration;
use protocol::transaction::{ClientState, TransactionEvent};

use crate::harness::{Harness, Received, Reply, error, image, producer_plan};
use crate::producer::calls::{Calling, OffsetsToSend};
use crate::producer::plan::WorkloadPlan;
use crate::producer::{Outgoing, Producer};

fn producer(configs: &[(&str, &str)]) -> Harness<Producer> {
    let given: Vec<_> = [("transactional.id", "pay-1"), ("linger.ms", "0")].iter().chain(configs).copied().collect();
    let mut harness = Harness::new(Producer::new(0, producer_plan("java", &given), &crate::harness::bootstrap(), 1));
    harness.act(|producer, outbox| producer.start(outbox));
    harness
}

fn call(harness: &mut Harness<Producer>, command: u64, calling: Calling) {
    harness.act(|producer, outbox| {
        producer.call(calling, Some(command), outbox);
        producer.run(outbox);
    });
}

fn send(harness: &mut Harness<Producer>, command: u64, partition: i32) {
    let outgoing = Outgoing {
        source: None,
        topic: "t".into(),
        key: None,
        classes: [None, None],
        value: Some("v".into()),
        value_size: 1,
        partition: Some(partition),
        timestamp: None,
        headers: None,
        command: Some(command),
    };
    call(harness, command, Calling::Send(outgoing));
}

/// A mock cluster that accepts every request and tracks the producer's latest id and epoch.
struct Cluster {
    identity: ProducerIdentity,
    /// The requests received, in order, except Metadata.
    received: Vec<String>,
    offset: u64,
    is_v2: bool,
}

impl Cluster {
    fn new(is_v2: bool) -> Cluster {
        Cluster { identity: ProducerIdentity { producer_id: 7, epoch: 0 }, received: Vec::new(), offset: 0, is_v2 }
    }

    fn note(&mut self, received: &Received) {
        let text = match received.payload {
            Payload::Metadata { .. } => return,
            Payload::FindCoordinator(received) => format!("find {}", received.key),
            Payload::InitProducerId(InitProducerId { expected: None, .. }) => "init".to_string(),
            Payload::InitProducerId(InitProducerId { expected: Some(own), .. }) => format!("bump {}", own.epoch),
            Payload::AddPartitionsToTxn(received) => {
                let names: Vec<String> = received.partitions.iter().map(TopicPartition::to_string).collect();
                format!("add {}", names.join(" "))
            }
            Payload::AddOffsetsToTxn(received) => format!("add offsets of {}", received.group),
            Payload::TxnOffsetCommit(received) => {
                format!("commit {} offsets v{}", received.offsets.len(), received.version)
            }
            Payload::EndTxn(EndTxn { end, version, .. }) => format!("end {end:?} v{version}"),
            Payload::Produce(Produce { batches, version, .. }) => {
                let stamps = batches.iter().filter_map(|batch| batch.stamp);
                let stamps = stamps.map(|stamp| format!("{}:{}", stamp.epoch, stamp.base_sequence));
                format!("produce {} v{version}", stamps.collect::<Vec<_>>().join(" "))
            }
            other => panic!("{other:?}"),
        };
        self.received.push(text);
    }

    fn respond(&mut self, received: &Received) -> Reply {
        self.note(received);
        let request = received.request;
        Reply::Response(match received.payload {
            Payload::Metadata { .. } => {
                Payload::MetadataResponse { request, image: image(&[(Some(1), 0), (Some(1), 0), (Some(1), 0)]) }
            }
            Payload::FindCoordinator(_) => Payload::FindCoordinatorResponse { request, result: Ok(2) },
            Payload::InitProducerId(received) => {
                if received.expected.is_some() {
                    self.identity.epoch += 1;
                }
                Payload::InitProducerIdResponse { request, result: Ok(self.identity) }
            }
            Payload::AddPartitionsToTxn(received) => {
                let results = received.partitions.iter().map(|partition| (partition.clone(), Ok(())));
                Payload::AddPartitionsToTxnResponse { request, results: results.collect() }
            }
            Payload::AddOffsetsToTxn(_) => Payload::AddOffsetsToTxnResponse { request, result: Ok(()) },
            Payload::TxnOffsetCommit(received) => {
                let results = received.offsets.iter().map(|(partition, _)| (partition.clone(), Ok(())));
                Payload::TxnOffsetCommitResponse { request, results: results.collect() }
            }
            Payload::EndTxn(_) => {
                if self.is_v2 {
                    self.identity.epoch += 1;
                }
                Payload::EndTxnResponse { request, result: Ok(self.identity) }
            }
            Payload::Produce(Produce { batches, .. }) => {
                let results = batches.iter().map(|batch| {
                    let base = self.offset;
                    self.offset += batch.view.records.len() as u64;
                    Ok(Some(base))
                });
                Payload::ProduceResponse { request, results: results.collect() }
            }
            other => panic!("{other:?}"),
        })
    }
}

fn reported(harness: &Harness<Producer>, command: u64) -> String {
    let Some(outcome) = harness.outcome(command) else { return "waits".to_string() };
    match (outcome.status, outcome.error, outcome.surfaced) {
        (Status::Done, ..) => "done".to_string(),
        (_, Some(error), Some(Surface::Thrown)) => format!("throws {}", with_causes(&error)),
        (_, Some(error), Some(Surface::Future)) => format!("fails {}", with_causes(&error)),
        other => format!("{other:?}"),
    }
}

fn with_causes(error: &KafkaError) -> String {
    match &error.cause {
        Some(cause) => format!("{error} <- {}", with_causes(cause)),
        None => error.to_string(),
    }
}

fn state(harness: &Harness<Producer>) -> ClientState {
    harness.client.sender.manager.transactions.as_ref().unwrap().state
}

/// A producer after `initTransactions` and `beginTransaction`, and its mock cluster.
fn begun(configs: &[(&str, &str)]) -> (Harness<Producer>, Cluster) {
    let mut harness = producer(configs);
    let mut cluster = Cluster::new(true);
    call(&mut harness, 0, Calling::InitTransactions);
    harness.run(10, |received| cluster.respond(&received));
    call(&mut harness, 1, Calling::BeginTransaction);
    assert_eq!((reported(&harness, 0), reported(&harness, 1)), ("done".to_string(), "done".to_string()));
    cluster.received.clear();
    (harness, cluster)
}

#[test]
fn in_version_2_leaders_add_partitions_and_every_end_raises_the_epoch() {
    let (mut harness, mut cluster) = begun(&[]);
    send(&mut harness, 2, 0);
    harness.run(20, |received| cluster.respond(&received));
    let offsets = vec![(TopicPartition { topic: "in".into(), partition: 0 }, 5)];
    call(&mut harness, 3, Calling::SendOffsets(OffsetsToSend { group: "g".into(), offsets, member: None }));
    harness.run(30, |received| cluster.respond(&received));
    call(&mut harness, 4, Calling::CommitTransaction);
    harness.run(40, |received| cluster.respond(&received));
    call(&mut harness, 5, Calling::BeginTransaction);
    send(&mut harness, 6, 0);
    call(&mut harness, 7, Calling::AbortTransaction);
    harness.run(50, |received| cluster.respond(&received));
    let expected =
        ["produce 0:0 v13", "find g", "commit 1 offsets v5", "end Commit v5", "produce 1:0 v13", "end Abort v5"];
    assert_eq!(cluster.received, expected);
    assert!((2..8).all(|command| reported(&harness, command) == "done"));
    assert_eq!(harness.client.identity().unwrap().epoch, 2);
    assert_eq!(state(&harness), ClientState::Ready);
}

#[test]
fn in_version_1_the_client_adds_partitions_first_and_keeps_its_epoch() {
    let mut harness = producer(&[]);
    harness.client.sender.manager.version = 1;
    let mut cluster = Cluster::new(false);
    call(&mut harness, 0, Calling::InitTransactions);
    harness.run(10, |received| cluster.respond(&received));
    call(&mut harness, 1, Calling::BeginTransaction);
    send(&mut harness, 2, 0);
    send(&mut harness, 3, 1);
    harness.run(20, |received| cluster.respond(&received));
    let offsets = vec![(TopicPartition { topic: "in".into(), partition: 0 }, 5)];
    call(&mut harness, 4, Calling::SendOffsets(OffsetsToSend { group: "g".into(), offsets, member: None }));
    harness.run(30, |received| cluster.respond(&received));
    call(&mut harness, 5, Calling::CommitTransaction);
    harness.run(40, |received| cluster.respond(&received));
    call(&mut harness, 6, Calling::BeginTransaction);
    send(&mut harness, 7, 0);
    harness.run(50, |received| cluster.respond(&received));
    let expected = [
        "find pay-1",
        "init",
        "add t-0 t-1",
        "produce 0:0 0:0 v11",
        "add offsets of g",
        "find g",
        "commit 1 offsets v4",
        "end Commit v4",
        "add t-0",
        "produce 0:1 v11",
    ];
    assert_eq!(cluster.received, expected);
    assert!((0..8).all(|command| reported(&harness, command) == "done"));
}

#[test]
fn a_transaction_without_records_sends_nothing() {
    let (mut harness, mut cluster) = begun(&[]);
    call(&mut harness, 2, Calling::CommitTransaction);
    call(&mut harness, 3, Calling::BeginTransaction);
    call(&mut harness, 4, Calling::AbortTransaction);
    harness.run(20, |received| cluster.respond(&received));
    assert!(cluster.received.is_empty() && (2..5).all(|command| reported(&harness, command) == "done"));
    assert_eq!(harness.client.identity().unwrap().epoch, 0);
}

#[test]
fn a_commit_sends_what_lingers_and_an_abort_gives_it_up() {
    let (mut harness, mut cluster) = begun(&[("linger.ms", "60000")]);
    send(&mut harness, 2, 0);
    harness.run(1_000, |received| cluster.respond(&received));
    assert!(cluster.received.is_empty());
    call(&mut harness, 3, Calling::CommitTransaction);
    harness.run(1_010, |received| cluster.respond(&received));
    assert_eq!(cluster.received, ["produce 0:0 v13", "end Commit v5"]);
    call(&mut harness, 4, Calling::BeginTransaction);
    send(&mut harness, 5, 0);
    call(&mut harness, 6, Calling::AbortTransaction);
    harness.run(2_000, |received| cluster.respond(&received));
    assert_eq!(reported(&harness, 5), "fails TransactionAbortedException: Failing batch since transaction was aborted");
    assert_eq!(reported(&harness, 6), "done");
    // In version 2, `send` starts the transaction, so EndTxn is needed even if nothing was written.
    assert_eq!(cluster.received[2..], ["end Abort v5"]);
}

#[test]
fn calls_in_the_wrong_order_throw() {
    let check = |before: &[Calling], calling: Calling, expected: &str| {
        let mut harness = producer(&[]);
        let mut cluster = Cluster::new(true);
        for (command, calling) in (0..).zip(before) {
            call(&mut harness, command, calling.clone());
            harness.run(10 * (command + 1), |received| cluster.respond(&received));
        }
        call(&mut harness, 99, calling);
        assert_eq!(reported(&harness, 99), format!("throws IllegalStateException: {expected}"));
    };
    let transition = "TransactionalId pay-1: Invalid transition attempted from state";
    let (init, begin) = (Calling::InitTransactions, Calling::BeginTransaction);
    check(&[], begin.clone(), &format!("{transition} UNINITIALIZED to state IN_TRANSACTION"));
    check(&[], Calling::AbortTransaction, &format!("{transition} UNINITIALIZED to state ABORTING_TRANSACTION"));
    check(std::slice::from_ref(&init), init.clone(), &format!("{transition} READY to state INITIALIZING"));
    check(
        std::slice::from_ref(&init),
        Calling::CommitTransaction,
        &format!("{transition} READY to state COMMITTING_TRANSACTION"),
    );
    let two = [init.clone(), begin.clone()];
    check(&two, begin, &format!("{transition} IN_TRANSACTION to state IN_TRANSACTION"));
    let offsets = vec![(TopicPartition { topic: "in".into(), partition: 0 }, 5)];
    let offsets = Calling::SendOffsets(OffsetsToSend { group: "g".into(), offsets, member: None });
    let text = "Cannot send offsets if a transaction is not in progress (currentState= READY)";
    check(std::slice::from_ref(&init), offsets, text);
    check(&[Calling::Close(None)], init, "Cannot perform operation after producer has been closed");
}

#[test]
fn a_send_that_throws_leaves_its_record_behind() {
    let mut harness = producer(&[]);
    let mut cluster = Cluster::new(true);
    send(&mut harness, 0, 0);
    harness.run(10, |received| cluster.respond(&received));
    let text = "throws IllegalStateException: Cannot add partition t-0 to transaction";
    assert_eq!(reported(&harness, 0), format!("{text} before completing a call to initTransactions"));
    call(&mut harness, 1, Calling::InitTransactions);
    harness.run(20, |received| cluster.respond(&received));
    send(&mut harness, 2, 0);
    assert_eq!(reported(&harness, 2), format!("{text} while in state  READY"));
    call(&mut harness, 3, Calling::BeginTransaction);
    send(&mut harness, 4, 0);
    harness.run(30, |received| cluster.respond(&received));
    assert_eq!(harness.outcome(4).unwrap().record.unwrap().offset, Some(2), "behind the two that were refused");
    assert_eq!(cluster.received.last().unwrap(), "produce 0:0 v13");
}

#[test]
fn only_a_call_that_timed_out_may_be_made_again() {
    let mut harness = producer(&[("max.block.ms", "2500")]);
    let mut cluster = Cluster::new(true);
    call(&mut harness, 0, Calling::InitTransactions);
    harness.run(3_000, |received| match received.payload {
        Payload::InitProducerId(_) => {
            let result = Err(error("CONCURRENT_TRANSACTIONS"));
            cluster.note(&received);
            Reply::Response(Payload::InitProducerIdResponse { request: received.request, result })
        }
        _ => cluster.respond(&received),
    });
    let tries = cluster.received.iter().filter(|received| *received == "init").count();
    assert_eq!(tries, 31, "one at once, then every 100 ms, and the client goes on after the call");
    let text = "throws TimeoutException: Timeout expired after 2500ms while awaiting InitProducerId. InitTransactions \
                timed out - did not complete coordinator discovery or receive the InitProducerId response within \
                max.block.ms.";
    assert_eq!(reported(&harness, 0), text);
    call(&mut harness, 1, Calling::BeginTransaction);
    let text = "throws IllegalStateException: Cannot attempt operation `beginTransaction` because the previous call to \
                `initTransactions` timed out and must be retried";
    assert_eq!(reported(&harness, 1), text);
    assert_eq!(state(&harness), ClientState::Initializing);
    call(&mut harness, 2, Calling::InitTransactions);
    harness.run(4_000, |received| cluster.respond(&received));
    assert_eq!((reported(&harness, 2).as_str(), state(&harness)), ("done", ClientState::Ready));
}

#[test]
fn the_first_partition_is_added_again_after_20_ms() {
    let mut harness = producer(&[]);
    harness.client.sender.manager.version = 0;
    let mut cluster = Cluster::new(false);
    call(&mut harness, 0, Calling::InitTransactions);
    call(&mut harness, 1, Calling::BeginTransaction);
    harness.run(10, |received| cluster.respond(&received));
    let refuse = |harness: &mut Harness<Producer>, cluster: &mut Cluster, until: u64| {
        let mut times = Vec::new();
        harness.run(until, |received| match received.payload {
            Payload::AddPartitionsToTxn(add) if times.len() < 3 => {
                times.push(received.now.millis());
                let results = add.partitions.iter();
                let results = results.map(|at| (at.clone(), Err(error("CONCURRENT_TRANSACTIONS")))).collect();
                Reply::Response(Payload::AddPartitionsToTxnResponse { request: received.request, results })
            }
            _ => cluster.respond(&received),
        });
        times
    };
    send(&mut harness, 2, 0);
    assert_eq!(refuse(&mut harness, &mut cluster, 1_000), [10, 30, 50]);
    send(&mut harness, 3, 1);
    assert_eq!(refuse(&mut harness, &mut cluster, 2_000), [1_000, 1_100, 1_200], "later ones wait retry.backoff.ms");
}

/// Runs until `until`, responding to Produce with the given error.
fn produced(harness: &mut Harness<Producer>, cluster: &mut Cluster, result: &KafkaError, until: u64) {
    harness.run(until, |received| match received.payload {
        Payload::Produce(Produce { batches, .. }) => {
            let results = batches.iter().map(|_| Err(result.clone().into())).collect();
            Reply::Response(Payload::ProduceResponse { request: received.request, results })
        }
        _ => cluster.respond(&received),
    });
}

#[test]
fn a_fenced_producer_learns_it_step_by_step() {
    let (mut harness, mut cluster) = begun(&[]);
    let text = "Producer attempted to produce with an old epoch.";
    let old = KafkaError::new("INVALID_PRODUCER_EPOCH", "InvalidProducerEpochException", text);
    send(&mut harness, 2, 0);
    produced(&mut harness, &mut cluster, &old, 20);
    assert_eq!(reported(&harness, 2), format!("fails InvalidProducerEpochException: {text}"));
    assert_eq!(state(&harness), ClientState::AbortableError);
    let who = "Producer with transactionalId 'pay-1' and (producerId=7, epoch=0)";
    let long = format!("InvalidProducerEpochException: {who} attempted to produce with an old epoch");
    send(&mut harness, 3, 0);
    harness.run(30, |received| cluster.respond(&received));
    assert_eq!(reported(&harness, 3), format!("fails {long}"));
    call(&mut harness, 4, Calling::CommitTransaction);
    assert_eq!(reported(&harness, 4), format!("throws {long}"));
    call(&mut harness, 5, Calling::AbortTransaction);
    harness.run(40, |received| match received.payload {
        Payload::EndTxn(_) => Reply::Response(Payload::EndTxnResponse {
            request: received.request,
            result: Err(error("PRODUCER_FENCED")),
        }),
        _ => cluster.respond(&received),
    });
    let text = "There is a newer producer with the same transactionalId which fences the current one.";
    assert_eq!(reported(&harness, 5), format!("throws ProducerFencedException: {text}"));
    assert_eq!(state(&harness), ClientState::FatalError);
    call(&mut harness, 6, Calling::BeginTransaction);
    let text = "has been fenced by another producer with the same transactionalId";
    assert_eq!(reported(&harness, 6), format!("throws ProducerFencedException: {who} {text}"));
    call(&mut harness, 7, Calling::Close(None));
    assert_eq!(reported(&harness, 7), "done");
    let failed = harness.trace.iter().filter(|event| matches!(&event.kind, EventKind::SendFailed { .. })).count();
    assert_eq!(failed, 2, "each record fails once");
}

#[test]
fn a_blocked_commit_throws_the_original_error() {
    let (mut harness, mut cluster) = begun(&[("linger.ms", "1000"), ("delivery.timeout.ms", "31000")]);
    let text = "Producer attempted to produce with an old epoch.";
    let old = KafkaError::new("INVALID_PRODUCER_EPOCH", "InvalidProducerEpochException", text);
    send(&mut harness, 2, 0);
    call(&mut harness, 3, Calling::CommitTransaction);
    produced(&mut harness, &mut cluster, &old, 20);
    assert_eq!(reported(&harness, 3), format!("throws InvalidProducerEpochException: {text}"));
}

#[test]
fn an_error_is_wrapped_when_retries_are_exhausted() {
    let (mut harness, mut cluster) = begun(&[("request.timeout.ms", "1000"), ("delivery.timeout.ms", "2500")]);
    send(&mut harness, 2, 0);
    produced(&mut harness, &mut cluster, &error("NOT_ENOUGH_REPLICAS"), 3_000);
    let expiry = "TimeoutException: Expiring 1 record(s) for t-0:2500 ms has passed since batch creation. The request \
                  has not been sent, or no server response has been received yet.";
    assert!(reported(&harness, 2).starts_with("fails TimeoutException: Expiring 1 record(s) for t-0:25"));
    call(&mut harness, 3, Calling::CommitTransaction);
    let state_text = "throws KafkaException: Cannot execute transactional method because we are in an error state";
    let wrapped = "TransactionAbortableException: Transaction Request was aborted after exhausting retries.";
    assert!(
        reported(&harness, 3).starts_with(&format!("{state_text} <- {wrapped} <- TimeoutException: Expiring 1 record"))
    );
    // The batch was retried before it expired, so it is unresolved. The sender notices in its next iteration.
    harness.act(|producer, outbox| producer.run(outbox));
    call(&mut harness, 4, Calling::CommitTransaction);
    let text = "KafkaException: The client hasn't received acknowledgment for some previously sent messages and can no \
                longer retry them. It is safe to abort the transaction and continue.";
    assert_eq!(reported(&harness, 4), format!("{state_text} <- {text}"));

    let (mut harness, mut cluster) = begun(&[("request.timeout.ms", "2500"), ("delivery.timeout.ms", "2500")]);
    send(&mut harness, 2, 0);
    harness.run(3_000, |received| match received.payload {
        Payload::Produce(_) => Reply::Silence,
        _ => cluster.respond(&received),
    });
    send(&mut harness, 3, 0);
    assert_eq!(reported(&harness, 3), format!("{state_text} <- {wrapped} <- {expiry}"));
}

#[test]
fn a_coordinator_that_moved_is_looked_up_again() {
    let (mut harness, mut cluster) = begun(&[]);
    send(&mut harness, 2, 0);
    harness.run(20, |received| cluster.respond(&received));
    call(&mut harness, 3, Calling::CommitTransaction);
    let mut times = Vec::new();
    harness.run(500, |received| match received.payload {
        Payload::EndTxn(_) => {
            times.push(received.now.millis());
            if times.len() > 1 {
                return cluster.respond(&received);
            }
            cluster.note(&received);
            Reply::Response(Payload::EndTxnResponse {
                request: received.request,
                result: Err(error("NOT_COORDINATOR")),
            })
        }
        _ => cluster.respond(&received),
    });
    assert_eq!(cluster.received[1..], ["end Commit v5", "find pay-1", "end Commit v5"]);
    assert_eq!(times, [20, 120]);
    assert_eq!(reported(&harness, 3), "done");
}

#[test]
fn a_coordinator_that_is_lost_is_looked_up_again() {
    let (mut harness, mut cluster) = begun(&[]);
    send(&mut harness, 2, 0);
    harness.run(20, |received| cluster.respond(&received));
    call(&mut harness, 3, Calling::CommitTransaction);
    let mut tries = 0;
    harness.run(1_000, |received| match received.payload {
        Payload::EndTxn(_) if tries == 0 => {
            tries += 1;
            Reply::Refuse
        }
        _ => cluster.respond(&received),
    });
    assert_eq!(cluster.received[1..], ["find pay-1", "end Commit v5"]);
    assert_eq!(reported(&harness, 3), "done");
}

#[test]
fn in_version_1_an_error_costs_an_epoch() {
    let mut harness = producer(&[]);
    harness.client.sender.manager.version = 1;
    let mut cluster = Cluster::new(false);
    call(&mut harness, 0, Calling::InitTransactions);
    call(&mut harness, 1, Calling::BeginTransaction);
    send(&mut harness, 2, 0);
    harness.run(10, |received| cluster.respond(&received));
    send(&mut harness, 3, 0);
    produced(&mut harness, &mut cluster, &error("INVALID_RECORD"), 20);
    cluster.received.clear();
    call(&mut harness, 4, Calling::AbortTransaction);
    harness.run(30, |received| cluster.respond(&received));
    assert_eq!(cluster.received, ["end Abort v4", "bump 0"]);
    assert_eq!((reported(&harness, 4).as_str(), state(&harness)), ("done", ClientState::Ready));
    assert_eq!(harness.client.identity().unwrap().epoch, 1);
    call(&mut harness, 5, Calling::BeginTransaction);
    send(&mut harness, 6, 0);
    harness.run(40, |received| cluster.respond(&received));
    assert_eq!(cluster.received[2..], ["add t-0", "produce 1:0 v11"]);
}

#[test]
fn state_changes_and_blocked_calls_emit_events() {
    let (mut harness, mut cluster) = begun(&[]);
    send(&mut harness, 2, 0);
    call(&mut harness, 3, Calling::CommitTransaction);
    harness.run(20, |received| cluster.respond(&received));
    let reported = |event: &Event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientStateChanged { state, .. }) => Some(state.name().to_string()),
        EventKind::Transaction(TransactionEvent::CallBlocked { call, reason, .. }) => {
            Some(format!("{} waits for {reason:?}", call.method()))
        }
        EventKind::Transaction(TransactionEvent::CallReturned { call, .. }) => Some(format!("{} ends", call.method())),
        _ => None,
    };
    let expected = [
        "INITIALIZING",
        "initTransactions waits for Coordinator",
        "READY",
        "initTransactions ends",
        "IN_TRANSACTION",
        "send waits for Metadata",
        "send ends",
        "COMMITTING_TRANSACTION",
        "commitTransaction waits for Batches",
        "commitTransaction waits for Coordinator",
        "READY",
        "commitTransaction ends",
    ];
    assert_eq!(harness.trace.iter().filter_map(reported).collect::<Vec<_>>(), expected);
}

#[test]
fn an_application_writes_in_transactions_and_begins_anew_when_it_is_fenced() {
    let workload = Workload {
        topic: "t".to_string(),
        keys: vec!["k".to_string()],
        skew_percent: Some(100),
        value: Some("v".to_string()),
        partition: Some(0),
        every: Some(Duration::from_secs(1)),
        burst: Some(2),
        count: Some(7),
        records_per_transaction: Some(2),
        init_on_fence: true,
        ..Workload::default()
    };
    let plan = Rc::new(WorkloadPlan::new(&workload, "workload").unwrap());
    let mut harness = producer(&[]);
    let mut cluster = Cluster::new(true);
    harness.act(|producer, outbox| producer.set_workload(Some(plan), outbox));
    harness.run(1_500, |received| cluster.respond(&received));
    let expected = [
        "find pay-1",
        "init",
        "produce 0:0 v13",
        "produce 0:1 v13",
        "end Commit v5",
        "produce 1:0 v13",
        "end Commit v5",
    ];
    assert_eq!(cluster.received, expected);
    cluster.received.clear();
    // Another producer takes the transactional id. The third transaction fails, and a new instance takes the id back.
    let mut has_failed = false;
    harness.run(10_000, |received| match received.payload {
        Payload::EndTxn(_) if !has_failed => {
            has_failed = true;
            cluster.note(&received);
            Reply::Response(Payload::EndTxnResponse {
                request: received.request,
                result: Err(error("PRODUCER_FENCED")),
            })
        }
        _ => cluster.respond(&received),
    });
    let expected = ["produce 2:0 v13", "end Commit v5", "find pay-1", "init", "produce 2:0 v13", "end Commit v5"];
    assert_eq!(cluster.received, expected, "the seventh record has a transaction of its own");
    let is_start = |event: &&Event| matches!(&event.kind, EventKind::ProducerStarted { .. });
    assert_eq!(harness.trace.iter().filter(is_start).count(), 2);
}
