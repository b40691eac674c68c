//! Tests the producer against failing mock brokers: broker selection, retries, and reported errors.
//!
//! Partitioning is tested with whole clusters.

use std::rc::Rc;

use protocol::batch::ProducerStamp;
use protocol::message::{Payload, Produce, ProducerIdentity};
use protocol::time::Duration;

use super::calls::Calling;
use super::*;
use crate::harness::{Client, Harness, Received, Reply, error, image, producer_plan};

type Produced = Result<Option<u64>, KafkaError>;

impl Client for Producer {
    fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        if !self.wake_librdkafka(timer, outbox) {
            Producer::wake(self, timer, outbox);
        }
    }

    fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            response if self.answer_librdkafka(response, outbox) => {}
            Payload::MetadataResponse { request, image } => self.metadata_response(*request, image, outbox),
            Payload::InitProducerIdResponse { request, result } => {
                self.producer_id_response(*request, result, outbox);
                self.transaction_response(response, outbox);
            }
            Payload::ProduceResponse { request, results } => self.produce_response(*request, results, outbox),
            other => self.transaction_response(other, outbox),
        }
    }

    fn refused(&mut self, broker: u32, outbox: &mut Outbox) {
        if !self.wake_librdkafka(Timer::Disconnected { broker }, outbox) {
            self.broker_disconnected(broker, outbox);
        }
    }
}

fn producer(client: &str, configs: &[(&str, &str)]) -> Harness<Producer> {
    let mut harness = Harness::new(Producer::new(0, producer_plan(client, configs), &crate::harness::bootstrap(), 1));
    harness.act(|producer, outbox| producer.start(outbox));
    harness.act(|producer, outbox| producer.run(outbox));
    harness
}

/// Sends a value of `value_size` bytes to partition 0.
fn send(harness: &mut Harness<Producer>, command: u64, value_size: u32) {
    let outgoing = Outgoing {
        source: None,
        topic: "t".into(),
        key: Some((Rc::from(&b"k"[..]), "k".into())),
        classes: [None, None],
        value: Some("v".into()),
        value_size,
        partition: Some(0),
        timestamp: None,
        headers: None,
        command: Some(command),
    };
    harness.act(|producer, outbox| {
        producer.call(Calling::Send(outgoing), Some(command), outbox);
        producer.run(outbox);
    });
}

/// Epoch, first sequence and record count of a batch.
type Numbered = (u16, i32, usize);

fn numbered(stamp: Option<ProducerStamp>, records: usize) -> Numbered {
    let stamp = stamp.unwrap();
    (stamp.epoch, stamp.base_sequence, records)
}

/// Responds as a healthy cluster in which broker 1 is the leader. The closure decides each batch's result.
fn healthy(received: &Received, produce: impl FnMut(Numbered, u32) -> Produced) -> Reply {
    with_leader(received, Some(1), 0, produce)
}

fn with_leader(
    received: &Received,
    leader: Option<u32>,
    epoch: u32,
    mut produce: impl FnMut(Numbered, u32) -> Produced,
) -> Reply {
    let request = received.request;
    Reply::Response(match received.payload {
        Payload::Metadata { .. } => Payload::MetadataResponse { request, image: image(&[(leader, epoch)]) },
        Payload::InitProducerId { .. } => {
            Payload::InitProducerIdResponse { request, result: Ok(ProducerIdentity { producer_id: 7, epoch: 0 }) }
        }
        Payload::Produce(Produce { batches, .. }) => {
            let results = batches.iter().map(|batch| {
                let stamp = numbered(batch.stamp, batch.view.records.len());
                produce(stamp, batch.view.size_bytes).map_err(Into::into)
            });
            Payload::ProduceResponse { request, results: results.collect() }
        }
        other => panic!("{other:?}"),
    })
}

fn refusal(harness: &Harness<Producer>, command: u64) -> String {
    harness.outcome(command).unwrap().error.unwrap().to_string()
}

#[test]
fn batches_wait_for_a_producer_id_and_count_their_records() {
    let mut harness = producer("java", &[]);
    send(&mut harness, 0, 10);
    let mut ids = 0;
    let mut batches = Vec::new();
    harness.run(100, |received| {
        if matches!(received.payload, Payload::InitProducerId { .. }) {
            ids += 1;
            return Reply::Silence;
        }
        healthy(&received, |batch, _| {
            batches.push(batch);
            Ok(Some(0))
        })
    });
    assert_eq!((ids, batches.len()), (1, 0), "nothing is sent without an id");
    // The request to the silent broker times out, and the next broker returns an id.
    harness.run(31_000, |received| {
        healthy(&received, |batch, _| {
            batches.push(batch);
            Ok(Some(0))
        })
    });
    send(&mut harness, 1, 10);
    send(&mut harness, 2, 10);
    harness.run(32_000, |received| {
        healthy(&received, |batch, _| {
            batches.push(batch);
            Ok(Some(1))
        })
    });
    assert_eq!(batches, [(0, 0, 1), (0, 1, 2)]);
    assert_eq!(harness.client.reporter.acknowledged_count, 3);
}

#[test]
fn retried_batches_stay_in_the_order_of_their_sequences() {
    let mut harness = producer("java", &[("linger.ms", "0")]);
    send(&mut harness, 0, 10);
    harness.run(10, |received| healthy(&received, |_, _| Ok(Some(0))));
    for command in 1..4 {
        send(&mut harness, command, 10);
    }
    // The log accepts only the next sequence, and rejects the first attempt for lack of replicas.
    let (mut log, mut tries): (Vec<i32>, Vec<i32>) = (vec![0], Vec::new());
    harness.run(5_000, |received| {
        healthy(&received, |(_, sequence, _), _| {
            tries.push(sequence);
            if tries.len() == 1 {
                return Err(error("NOT_ENOUGH_REPLICAS"));
            }
            if sequence != log.len() as i32 {
                return Err(error("OUT_OF_ORDER_SEQUENCE_NUMBER"));
            }
            log.push(sequence);
            Ok(Some(sequence as u64))
        })
    });
    assert_eq!(log, [0, 1, 2, 3], "{tries:?}");
    let sent_alone = &tries[3..];
    assert_eq!(sent_alone, [1, 2, 3], "after a failure one batch at a time, the lowest first");
    assert_eq!(harness.client.identity().unwrap().epoch, 0);
}

#[test]
fn a_batch_that_expires_after_retries_raises_the_epoch() {
    let mut harness = producer("java", &[("delivery.timeout.ms", "3000"), ("request.timeout.ms", "1500")]);
    send(&mut harness, 0, 10);
    let mut tries = Vec::new();
    harness.run(4_000, |received| {
        let now = received.now;
        healthy(&received, |batch, _| {
            tries.push((now, batch));
            Err(error("NOT_ENOUGH_REPLICAS"))
        })
    });
    let text = "TimeoutException: Expiring 1 record(s) for t-0:3000 ms has passed since batch creation. The request \
                has not been sent, or no server response has been received yet.";
    assert_eq!(refusal(&harness, 0), text);
    let pauses: Vec<u64> = tries.windows(2).map(|pair| pair[1].0.since(pair[0].0).millis()).collect();
    let expected = [100, 200, 400, 800];
    let is_near = |(pause, middle): (&u64, &u64)| *pause >= middle * 8 / 10 && *pause <= middle * 12 / 10;
    assert!(pauses.iter().zip(&expected).all(is_near) && pauses.len() >= 4, "{pauses:?}");
    send(&mut harness, 1, 10);
    let mut next = Vec::new();
    harness.run(5_000, |received| {
        healthy(&received, |batch, _| {
            next.push(batch);
            Ok(Some(0))
        })
    });
    assert_eq!(next, [(1, 0, 1)], "the same producer id goes on with the next epoch at sequence 0");
    assert_eq!((harness.client.reporter.failed_count, harness.client.reporter.acknowledged_count), (1, 1));
}

#[test]
fn a_send_fails_with_the_last_error_or_a_timeout() {
    let check = |client: &str, configs: &[(&str, &str)], name: &str, reported: &str| {
        let mut harness = producer(client, configs);
        send(&mut harness, 0, 10);
        harness.run(10_000, |received| match received.payload {
            Payload::Produce(Produce { batches, .. }) => Reply::Response(Payload::ProduceResponse {
                request: received.request,
                results: batches.iter().map(|_| Err(error(name).into())).collect(),
            }),
            _ => healthy(&received, |_, _| Ok(None)),
        });
        assert!(refusal(&harness, 0).starts_with(reported), "{client}, {name}: {}", refusal(&harness, 0));
    };
    let once = [("retries", "0"), ("enable.idempotence", "false")];
    check("java", &once, "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS exception: NOT_ENOUGH_REPLICAS");
    check("java", &[], "INVALID_RECORD", "INVALID_RECORD exception: INVALID_RECORD");
    check("java", &[], "MESSAGE_TOO_LARGE", "MESSAGE_TOO_LARGE exception");
    let short = [("message.timeout.ms", "3000")];
    check("librdkafka", &short, "NOT_ENOUGH_REPLICAS", "_MSG_TIMED_OUT: Local: Message timed out");
    check("librdkafka", &short, "MESSAGE_TOO_LARGE", "MSG_SIZE_TOO_LARGE: Broker: Message size too large");
}

#[test]
fn a_batch_without_a_leader_waits_and_leaves_when_there_is_one() {
    let mut harness = producer("java", &[]);
    harness.run(10, |received| healthy(&received, |_, _| Ok(None)));
    send(&mut harness, 0, 10);
    let mut refreshes = 0;
    harness.run(20_000, |received| {
        refreshes += u32::from(matches!(received.payload, Payload::Metadata { .. }));
        with_leader(&received, None, 1, |batch, _| panic!("{batch:?} was sent to nobody"))
    });
    assert!((20..=30).contains(&refreshes), "about one a second: {refreshes}");
    assert_eq!(harness.outcome(0), None, "waiting is not a failure");
    let mut sent_to = Vec::new();
    harness.run(22_000, |received| {
        if matches!(received.payload, Payload::Produce { .. }) {
            sent_to.push(received.broker);
        }
        with_leader(&received, Some(3), 2, |_, _| Ok(Some(5)))
    });
    assert_eq!(sent_to, [3]);
    assert_eq!(harness.outcome(0).unwrap().record.unwrap().offset, Some(5));
}

#[test]
fn a_new_leader_is_tried_without_waiting_for_the_backoff() {
    let mut harness = producer("java", &[("retry.backoff.ms", "5000"), ("retry.backoff.max.ms", "5000")]);
    send(&mut harness, 1, 10);
    // Metadata uses the same backoff, so let it pass first.
    harness.run(6_000, |received| healthy(&received, |_, _| Ok(None)));
    send(&mut harness, 0, 10);
    let mut tries = Vec::new();
    harness.run(20_000, |received| {
        let (broker, now) = (received.broker, received.now);
        if matches!(received.payload, Payload::Produce { .. }) {
            tries.push((broker, now.millis()));
        }
        let is_stale = tries.is_empty();
        let leader = if is_stale { 1 } else { 2 };
        with_leader(&received, Some(leader), leader, |_, _| match broker {
            1 => Err(error("NOT_LEADER_OR_FOLLOWER")),
            _ => Ok(Some(0)),
        })
    });
    assert_eq!(tries.len(), 2, "{tries:?}");
    assert!(tries[1].0 == 2 && tries[1].1 < tries[0].1 + 4_000, "{tries:?}");
}

#[test]
fn brokers_that_are_down_are_passed_over() {
    let mut harness = producer("java", &[]);
    send(&mut harness, 0, 10);
    let mut failed_requests = Vec::new();
    harness.run(3_000, |received| match received.broker {
        1 => {
            failed_requests.push(received.now.millis());
            Reply::Refuse
        }
        _ => with_leader(&received, Some(2), 0, |_, _| Ok(Some(0))),
    });
    assert_eq!(harness.outcome(0).unwrap().status, protocol::command::Status::Done);
    assert_eq!(failed_requests.first(), Some(&0));
    assert!(failed_requests.len() <= 2, "a client stays with a broker that answers: {failed_requests:?}");
}

#[test]
fn a_silent_broker_counts_as_lost_after_the_request_timeout() {
    let configs = [("retries", "0"), ("enable.idempotence", "false"), ("request.timeout.ms", "1500")];
    let mut harness = producer("java", &configs);
    send(&mut harness, 0, 10);
    harness.run(1_499, |received| match received.payload {
        Payload::Produce { .. } => Reply::Silence,
        _ => healthy(&received, |_, _| Ok(None)),
    });
    assert_eq!(harness.outcome(0), None);
    harness.run(2_000, |received| healthy(&received, |_, _| Ok(None)));
    assert_eq!(refusal(&harness, 0), "TimeoutException: Disconnected from node 1 due to timeout");
}

#[test]
fn a_first_attempt_that_expires_keeps_the_epoch() {
    let configs = [("delivery.timeout.ms", "1500"), ("request.timeout.ms", "1500"), ("linger.ms", "0")];
    let mut harness = producer("java", &configs);
    harness.run(10, |received| healthy(&received, |_, _| Ok(Some(0))));
    send(&mut harness, 0, 10);
    harness.run(2_000, |received| match received.payload {
        Payload::Produce { .. } => Reply::Silence,
        _ => healthy(&received, |_, _| Ok(None)),
    });
    assert!(refusal(&harness, 0).starts_with("TimeoutException: Expiring 1 record(s) for t-0:1500 ms"));
    send(&mut harness, 1, 10);
    let mut next = Vec::new();
    harness.run(4_000, |received| {
        healthy(&received, |batch, _| {
            next.push(batch);
            Ok(Some(1))
        })
    });
    assert_eq!(next, [(0, 1, 1)], "the record may be in the log, so its sequence is used up");
}

#[test]
fn a_batch_that_is_too_large_is_sent_in_parts_with_the_same_sequences() {
    let mut harness = producer("java", &[("linger.ms", "100")]);
    harness.run(10, |received| healthy(&received, |_, _| Ok(None)));
    for command in 0..20 {
        send(&mut harness, command, 100);
    }
    let mut taken = Vec::new();
    harness.run(5_000, |received| {
        healthy(&received, |(_, sequence, records), size| {
            if size > 1_000 {
                return Err(error("MESSAGE_TOO_LARGE"));
            }
            taken.push((sequence, records, size));
            Ok(Some(sequence as u64))
        })
    });
    taken.sort_unstable();
    // The batches that Kafka 4.3.1 builds from the same records.
    let expected = [(0, 4, 501), (4, 4, 501), (8, 1, 171), (9, 4, 501), (13, 4, 501), (17, 1, 171), (18, 2, 281)];
    assert_eq!(taken, expected);
    assert_eq!(harness.client.reporter.acknowledged_count, 20);
}

#[test]
fn a_record_that_waited_for_memory_goes_on_although_its_topic_was_forgotten() {
    let configs = [("buffer.memory", "200"), ("batch.size", "200"), ("linger.ms", "0"), ("max.block.ms", "5000")];
    let more = [("delivery.timeout.ms", "3000"), ("request.timeout.ms", "1000"), ("metadata.max.age.ms", "500")];
    let mut harness = producer("java", &[&configs[..], &more[..]].concat());
    send(&mut harness, 0, 10);
    let mut is_known = true;
    let respond = |received: &Received, is_known: bool| match (received.payload, is_known) {
        (Payload::Metadata { .. }, false) => {
            let image = Rc::new(protocol::message::ClusterImage::default());
            Reply::Response(Payload::MetadataResponse { request: received.request, image })
        }
        (Payload::Produce(_), _) => Reply::Silence,
        _ => healthy(received, |_, _| Ok(Some(0))),
    };
    harness.run(100, |received| respond(&received, is_known));
    send(&mut harness, 1, 10);
    let waits = |harness: &Harness<Producer>| harness.client.appender.send_waits().map(|(reason, _)| reason);
    assert_eq!(waits(&harness), Some(protocol::transaction::WaitReason::Buffer));
    is_known = false;
    harness.run(2_900, |received| respond(&received, is_known));
    assert_eq!(waits(&harness), Some(protocol::transaction::WaitReason::Buffer));
    // The first batch expires and frees its buffer. The second record keeps its partition.
    harness.run(3_500, |received| respond(&received, is_known));
    assert!(refusal(&harness, 0).contains("Expiring 1 record(s) for t-0"), "{}", refusal(&harness, 0));
    assert_eq!((waits(&harness), harness.client.accumulator.record_count()), (None, 1));
    harness.run(20_000, |received| respond(&received, is_known));
    assert!(refusal(&harness, 1).contains("Expiring 1 record(s) for t-0"), "{}", refusal(&harness, 1));
}

#[test]
fn close_waits_as_long_as_it_may_and_then_gives_up() {
    let mut harness = producer("java", &[("linger.ms", "0")]);
    send(&mut harness, 0, 10);
    let mut appended = 0;
    harness.run(10, |received| match received.payload {
        Payload::Produce(_) => Reply::Silence,
        _ => healthy(&received, |_, _| Ok(Some(0))),
    });
    send(&mut harness, 1, 10);
    harness.act(|producer, outbox| {
        producer.call(Calling::Close(Some(Duration::from_millis(300))), Some(2), outbox);
        producer.run(outbox);
    });
    harness.run(309, |_| Reply::Silence);
    assert!([0, 1, 2].iter().all(|command| harness.outcome(*command).is_none()));
    harness.run(311, |_| Reply::Silence);
    let pool = harness.client.accumulator.pool.as_ref().unwrap();
    assert_eq!(pool.available(), pool.total(), "the memory of what was sent comes back too");
    for record in [0, 1] {
        let error = harness.outcome(record).unwrap().error.unwrap();
        assert_eq!(error.to_string(), "KafkaException: Producer is closed forcefully.");
    }
    assert_eq!(harness.outcome(2).unwrap().error, None, "the call itself returns");
    assert_eq!(harness.client.reporter.failed_count, 2);
    harness.run(200_000, |_| {
        appended += 1;
        Reply::Silence
    });
    assert_eq!((appended, harness.ahead()), (0, 0), "a closed producer asks for nothing");
}
