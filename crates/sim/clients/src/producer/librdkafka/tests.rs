//! Tests librdkafka's producer against mock brokers.
//!
//! Whole clusters are tested with recordings.

mod produce_errors;

use std::rc::Rc;

use protocol::batch::ProducerStamp;
use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::message::{Payload, Produce, ProducerIdentity};
use runtime::queue::Timer;

use super::*;
use crate::harness::{Client, Harness, Received, Reply, error, image, producer_plan};
use crate::producer::calls::{Calling, OffsetsToSend};

impl Client for Librdkafka {
    fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        assert_eq!(timer, Timer::Wake);
        self.fired(outbox);
    }

    fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        Librdkafka::receive(self, response, outbox);
    }

    fn refused(&mut self, broker: u32, outbox: &mut Outbox) {
        self.broker_disconnected(broker, outbox);
    }
}

fn producer(configs: &[(&str, &str)]) -> Harness<Librdkafka> {
    let mut harness =
        Harness::new(Librdkafka::new(0, producer_plan("librdkafka", configs), &crate::harness::bootstrap(), 1));
    harness.act(|producer, outbox| producer.start(outbox));
    harness
}

/// Produces a value of `value_size` bytes to a partition.
fn produce(harness: &mut Harness<Librdkafka>, command: u64, value_size: u32, partition: i32) {
    let outgoing = Outgoing {
        source: None,
        topic: "t".into(),
        key: None,
        value: Some("v".into()),
        value_size,
        partition: Some(partition),
        timestamp: None,
        headers: None,
        classes: [None, None],
        command: Some(command),
    };
    harness.act(|producer, outbox| producer.produce(outgoing, outbox));
}

/// A command's outcome: empty while pending, `written`, or the error's name.
fn outcome(harness: &Harness<Librdkafka>, command: u64) -> String {
    match harness.outcome(command) {
        None => String::new(),
        Some(outcome) => outcome.error.map_or_else(|| "written".to_string(), |error| error.error),
    }
}

type Batch = (Option<ProducerStamp>, usize);

/// Responds as a healthy cluster in which broker 1 is the leader. The closure decides each batch's result.
fn healthy(received: &Received, mut take: impl FnMut(Batch) -> Result<Option<u64>, KafkaError>) -> Reply {
    let request = received.request;
    Reply::Response(match received.payload {
        Payload::Metadata { .. } => Payload::MetadataResponse { request, image: image(&[(Some(1), 0)]) },
        Payload::InitProducerId { .. } => {
            Payload::InitProducerIdResponse { request, result: Ok(ProducerIdentity { producer_id: 7, epoch: 0 }) }
        }
        Payload::Produce(Produce { batches, .. }) => {
            let results = batches.iter().map(|batch| take((batch.stamp, batch.view.records.len())).map_err(Into::into));
            Payload::ProduceResponse { request, results: results.collect() }
        }
        other => panic!("{other:?}"),
    })
}

#[test]
fn a_message_takes_its_place_until_its_report_is_served() {
    let mut harness = producer(&[("queue.buffering.max.messages", "2")]);
    harness.act(|producer, outbox| producer.set_polling(false, outbox));
    (0..3).for_each(|command| produce(&mut harness, command, 10, 0));
    assert_eq!(outcome(&harness, 2), "_QUEUE_FULL", "at once, before anything is known of the topic");
    harness.run(100, |received| healthy(&received, |_| Ok(Some(0))));
    produce(&mut harness, 3, 10, 0);
    assert_eq!([0, 3].map(|command| outcome(&harness, command)), ["", "_QUEUE_FULL"], "written, not reported");
    assert_eq!(harness.client.reports.outq_len(), 3, "two messages, and one batch of reports");
    harness.act(|producer, outbox| producer.poll(outbox));
    produce(&mut harness, 4, 10, 0);
    assert_eq!([0, 1, 4].map(|command| outcome(&harness, command)), ["written", "written", ""]);
}

#[test]
fn values_count_for_the_bytes_of_the_queue_and_headers_for_the_largest_message() {
    let check = |configs: &[(&str, &str)], size: u32, expected: &str| {
        let mut harness = producer(configs);
        produce(&mut harness, 0, size, 0);
        assert_eq!(outcome(&harness, 0), expected, "{configs:?} {size}");
    };
    check(&[("queue.buffering.max.kbytes", "1")], 1_024, "");
    check(&[("queue.buffering.max.kbytes", "1")], 1_025, "_QUEUE_FULL");
    check(&[], 999_964, "");
    check(&[], 999_965, "MSG_SIZE_TOO_LARGE");
}

#[test]
fn full_batches_leave_at_once_and_the_last_one_lingers() {
    let check = |configs: &[(&str, &str)], count: u64, size: u32, expected: &[(u64, usize)]| {
        let mut harness = producer(configs);
        produce(&mut harness, 999, 10, 0);
        harness.run(1_000, |received| healthy(&received, |_| Ok(Some(0))));
        (0..count).for_each(|command| produce(&mut harness, command, size, 0));
        let mut batches = Vec::new();
        harness.run(2_000, |received| {
            let now = received.now.millis() - 1_000;
            healthy(&received, |(_, count)| {
                batches.push((now, count));
                Ok(Some(0))
            })
        });
        assert_eq!(batches, expected, "{configs:?}");
    };
    // The batches that librdkafka 2.16.0 built from the same messages.
    let by_size = [("linger.ms", "200"), ("batch.size", "16384")];
    check(&by_size, 60, 1_000, &[(0, 16), (0, 16), (0, 16), (200, 12)]);
    check(&[("linger.ms", "50"), ("batch.size", "1000")], 35, 100, &[(0, 7), (0, 7), (0, 7), (0, 7), (50, 7)]);
    check(&[("linger.ms", "50"), ("batch.num.messages", "1")], 2, 100, &[(0, 1), (0, 1)]);
    check(&[("linger.ms", "0")], 100, 100, &[(0, 100)]);
}

#[test]
fn partitions_take_turns_when_the_limit_of_requests_in_flight_stops_a_pass() {
    let mut harness = producer(&[("max.in.flight", "1"), ("batch.num.messages", "1")]);
    (0..6).for_each(|command| produce(&mut harness, command, 10, command as i32 % 3));
    let mut order = Vec::new();
    harness.run(5_000, |received| match received.payload {
        Payload::Metadata { .. } => {
            let partitions = [(Some(1), 0), (Some(1), 0), (Some(1), 0)];
            Reply::Response(Payload::MetadataResponse { request: received.request, image: image(&partitions) })
        }
        Payload::Produce(Produce { batches, .. }) => {
            order.extend(batches.iter().map(|batch| batch.view.partition.partition));
            healthy(&received, |_| Ok(Some(0)))
        }
        _ => healthy(&received, |_| Ok(Some(0))),
    });
    assert_eq!(order, [0, 1, 2, 0, 1, 2]);
}

#[test]
fn unknown_partitions_fail_at_once_when_the_topic_is_known_and_by_report_before() {
    let mut harness = producer(&[]);
    produce(&mut harness, 0, 10, 2);
    assert_eq!(outcome(&harness, 0), "", "nothing is known yet");
    harness.run(100, |received| healthy(&received, |_| Ok(Some(0))));
    produce(&mut harness, 1, 10, 2);
    produce(&mut harness, 2, 10, -5);
    assert_eq!([0, 1, 2].map(|command| outcome(&harness, command)), ["_UNKNOWN_PARTITION"; 3]);
}

#[test]
fn a_topic_that_does_not_appear_is_given_up_after_the_propagation_time() {
    let mut harness = producer(&[("topic.metadata.propagation.max.ms", "2000")]);
    produce(&mut harness, 0, 10, 0);
    let nothing = |received: Received| match received.payload {
        Payload::Metadata { .. } => {
            Reply::Response(Payload::MetadataResponse { request: received.request, image: Rc::default() })
        }
        other => panic!("{other:?}"),
    };
    harness.run(1_900, nothing);
    assert_eq!(outcome(&harness, 0), "");
    harness.run(3_000, nothing);
    produce(&mut harness, 1, 10, 0);
    assert_eq!([0, 1].map(|command| outcome(&harness, command)), ["UNKNOWN_TOPIC_OR_PART", "_UNKNOWN_TOPIC"]);
}

#[test]
fn timeouts_are_scanned_once_a_second() {
    let mut harness = producer(&[("message.timeout.ms", "1500")]);
    let silent = |received: Received| match received.payload {
        Payload::Produce { .. } => Reply::Silence,
        _ => healthy(&received, |_| Ok(None)),
    };
    produce(&mut harness, 0, 10, 0);
    harness.run(1_899, silent);
    assert_eq!(outcome(&harness, 0), "");
    harness.run(1_900, silent);
    assert_eq!(outcome(&harness, 0), "_MSG_TIMED_OUT");
}

#[test]
fn messages_that_wait_for_metadata_keep_their_order_when_one_times_out() {
    let mut harness = producer(&[("message.timeout.ms", "30000")]);
    produce(&mut harness, 0, 10, 0);
    harness.run(29_000, |_| Reply::Refuse);
    (1..4).for_each(|command| produce(&mut harness, command, 10, 0));
    harness.run(31_000, |_| Reply::Refuse);
    assert_eq!(outcome(&harness, 0), "_MSG_TIMED_OUT");
    harness.run(55_000, |received| healthy(&received, |_| Ok(Some(0))));
    let offsets = [1, 2, 3].map(|command| harness.outcome(command).and_then(|outcome| outcome.record?.offset));
    assert_eq!(offsets, [Some(0), Some(1), Some(2)]);
}

#[test]
fn a_permanent_error_leads_to_the_next_epoch() {
    let mut harness = producer(&[("enable.idempotence", "true"), ("linger.ms", "0")]);
    let mut stamps = Vec::new();
    for command in 0..3 {
        produce(&mut harness, command, 10, 0);
        harness.run(1_000 * (command + 1), |received| {
            healthy(&received, |(stamp, _)| {
                stamps.extend(stamp.map(|stamp| (stamp.epoch, stamp.base_sequence)));
                if command == 1 { Err(error("MESSAGE_TOO_LARGE")) } else { Ok(Some(command)) }
            })
        });
    }
    assert_eq!(stamps, [(0, 0), (0, 1), (1, 0)]);
    assert_eq!([0, 1, 2].map(|command| outcome(&harness, command)), ["written", "MSG_SIZE_TOO_LARGE", "written"]);
}

#[test]
fn a_gap_is_fatal_where_none_is_allowed() {
    let configs = [("enable.idempotence", "true"), ("enable.gapless.guarantee", "true")];
    let mut harness = producer(&configs);
    produce(&mut harness, 0, 10, 0);
    harness.run(2_000, |received| healthy(&received, |_| Err(error("MESSAGE_TOO_LARGE"))));
    produce(&mut harness, 1, 10, 0);
    assert_eq!([0, 1].map(|command| outcome(&harness, command)), ["MSG_SIZE_TOO_LARGE", "_FATAL"]);
    assert_eq!(harness.client.eos.errors.fatal().map(|error| error.error.as_str()), Some("_GAPLESS_GUARANTEE"));
}

#[test]
fn batches_are_sent_again_as_they_were() {
    let mut harness = producer(&[("enable.idempotence", "true"), ("linger.ms", "0")]);
    (0..3).for_each(|command| produce(&mut harness, command, 10, 0));
    let mut tries = Vec::new();
    harness.run(600, |received| {
        healthy(&received, |batch| {
            tries.push(batch.1);
            Err(error("NOT_ENOUGH_REPLICAS"))
        })
    });
    (3..5).for_each(|command| produce(&mut harness, command, 10, 0));
    harness.run(5_000, |received| {
        healthy(&received, |batch| {
            tries.push(batch.1);
            Ok(Some(0))
        })
    });
    assert_eq!(tries.last(), Some(&2), "{tries:?}");
    assert!(tries[..tries.len() - 1].iter().all(|count| *count == 3), "{tries:?}");
    let retried = harness.trace.iter().filter(|event| matches!(event.kind, EventKind::BatchRetried { .. })).count();
    assert!(retried > 0);
}

#[test]
fn transactional_calls_are_refused_in_the_wrong_order() {
    let mut harness = producer(&[("transactional.id", "tx")]);
    let call = |harness: &mut Harness<Librdkafka>, command: u64, call: protocol::transaction::Call| {
        harness.act(|producer, outbox| producer.call(call, Some(command), None, None, outbox));
        harness.outcome(command).and_then(|outcome| outcome.error).map_or_else(String::new, |error| error.message)
    };
    use protocol::transaction::Call;
    assert_eq!(call(&mut harness, 0, Call::BeginTransaction), "Operation not valid in state Init");
    assert_eq!(call(&mut harness, 1, Call::InitTransactions), "");
    let conflict = "Conflicting init_transactions API call is already in progress";
    assert_eq!(call(&mut harness, 2, Call::BeginTransaction), conflict);
    let mut plain = producer(&[]);
    let text = "The Transactional API requires transactional.id to be configured";
    assert_eq!(call(&mut plain, 0, Call::InitTransactions), text);
    produce(&mut harness, 3, 10, 0);
    assert_eq!(outcome(&harness, 3), "_STATE");
}

#[test]
fn no_call_outlives_the_producer() {
    let mut harness = producer(&[("transactional.id", "x")]);
    let call = |harness: &mut Harness<Librdkafka>, calling: Calling, command| {
        harness.act(|producer, outbox| producer.dispatch(calling, Some(command), Some(9_000), outbox));
        harness.run(command * 10, |_| Reply::Silence);
    };
    call(&mut harness, Calling::InitTransactions, 1);
    assert_eq!(outcome(&harness, 1), "", "nobody has given it an id yet");
    call(&mut harness, Calling::Close(None), 2);
    call(&mut harness, Calling::InitTransactions, 3);
    let outcomes = [1, 2, 3].map(|command| outcome(&harness, command));
    assert_eq!(outcomes, ["_DESTROY", "written", "_STATE"]);
}

#[test]
fn lookups_of_an_unreachable_group_coordinator_back_off() {
    let mut harness = producer(&[("transactional.id", "x")]);
    let mut lookups = 0;
    let mut respond = |received: Received| {
        let request = received.request;
        Reply::Response(match received.payload {
            Payload::InitProducerId(_) => {
                let identity = ProducerIdentity { producer_id: 1, epoch: 0 };
                Payload::InitProducerIdResponse { request, result: Ok(identity) }
            }
            Payload::FindCoordinator(received) if &*received.key == "g" => {
                lookups += 1;
                Payload::FindCoordinatorResponse { request, result: Ok(3) }
            }
            Payload::FindCoordinator(_) => Payload::FindCoordinatorResponse { request, result: Ok(2) },
            Payload::AddOffsetsToTxn(_) => Payload::AddOffsetsToTxnResponse { request, result: Ok(()) },
            Payload::TxnOffsetCommit(_) => return Reply::Refuse,
            _ => return Reply::Silence,
        })
    };
    let mut call = |harness: &mut Harness<Librdkafka>, calling: Calling, command: u64, until: u64| {
        harness.act(|producer, outbox| producer.dispatch(calling, Some(command), Some(60_000), outbox));
        harness.run(until, &mut respond);
    };
    call(&mut harness, Calling::InitTransactions, 1, 2_000);
    call(&mut harness, Calling::BeginTransaction, 2, 2_100);
    let offsets = vec![(TopicPartition { topic: "t".into(), partition: 0 }, 7)];
    let given = OffsetsToSend { group: "g".into(), offsets, member: None };
    call(&mut harness, Calling::SendOffsets(given), 3, 3_100);
    assert_eq!([1, 2, 3].map(|command| outcome(&harness, command)), ["written", "written", ""]);
    assert!((2..9).contains(&lookups), "{lookups} in a second");
}

#[test]
fn flush_returns_after_its_timeout_and_destroy_loses_what_is_left() {
    let mut harness = producer(&[]);
    produce(&mut harness, 0, 10, 0);
    let silent = |received: Received| match received.payload {
        Payload::Produce(_) => Reply::Silence,
        _ => healthy(&received, |_| Ok(Some(0))),
    };
    harness.act(|producer, outbox| producer.dispatch(Calling::Flush, Some(1), Some(400), outbox));
    harness.run(399, silent);
    assert_eq!(outcome(&harness, 1), "");
    harness.run(400, silent);
    assert_eq!((outcome(&harness, 0).as_str(), outcome(&harness, 1).as_str()), ("", "_TIMED_OUT"));
    assert_eq!(harness.client.reports.outq_len(), 1, "the message is still on its way");
    harness.act(|producer, outbox| {
        let timeout = protocol::time::Duration::from_millis(600);
        producer.dispatch(Calling::Close(Some(timeout)), Some(2), None, outbox);
    });
    harness.run(999, silent);
    assert_eq!(outcome(&harness, 2), "");
    harness.run(1_000, silent);
    assert_eq!((outcome(&harness, 0).as_str(), outcome(&harness, 2).as_str()), ("_DESTROY", "written"));
    let is_report = |event: &&protocol::event::Event| matches!(event.kind, EventKind::SendFailed { .. });
    assert_eq!(harness.trace.iter().filter(is_report).count(), 0, "nobody is told");
}
