//! Tests the fetcher: initial positions, replica selection and errors.
//!
//! The tests mock the brokers.

use protocol::batch::Batch;
use protocol::event::EventKind;
use protocol::ids::{Moment, TopicPartition};
use protocol::message::{FetchedPartition, OffsetSpec, Payload};
use protocol::record::Record;
use protocol::scenario::Scenario;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::*;
use crate::consumer::Consumer;
use crate::consumer::plan::ConsumerPlan;
use crate::harness::{Client, Harness, Received, Reply, error, image};

impl Client for Consumer {
    fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        Consumer::wake(self, timer, outbox);
    }

    fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            Payload::MetadataResponse { request, image } => self.metadata_response(*request, image, outbox),
            Payload::ListOffsetsResponse { request, offsets } => self.offsets_response(*request, offsets, outbox),
            Payload::FetchResponse { request, partitions } => self.fetch_response(*request, partitions, outbox),
            other => panic!("{other:?}"),
        }
    }

    fn refused(&mut self, broker: u32, outbox: &mut Outbox) {
        self.broker_disconnected(broker, outbox);
    }
}

fn consumer(more: &str) -> Harness<Consumer> {
    let text = format!("name = \"r\"\n[[consumer]]\nname = \"r\"\nassign = [\"t\"]\n{more}");
    let scenario: Scenario = inputs::scenario_from_toml(&text).unwrap();
    let plan = ConsumerPlan::new(&scenario.consumers[0], "consumer", scenario.seed).unwrap();
    let mut harness = Harness::new(Consumer::new(0, plan, &crate::harness::bootstrap()));
    harness.act(|consumer, outbox| consumer.wake(Timer::Start, outbox));
    harness
}

fn partition() -> TopicPartition {
    TopicPartition { topic: "t".into(), partition: 0 }
}

/// A batch of `count` records without content.
fn batch(base_offset: u64, count: u32) -> Rc<Batch> {
    let records: Vec<Rc<Record>> = Vec::new();
    Rc::new(Batch {
        is_transactional: false,
        control: None,
        base_offset,
        last_offset: base_offset + u64::from(count) - 1,
        leader_epoch: 4,
        stamp: None,
        size_bytes: 100,
        codec: protocol::event::Codec::None,
        count,
        records: records.into_iter().collect(),
        compacted: None,
        base_timestamp: 0,
        max_timestamp: 0,
        is_log_append_time: false,
        appended: Moment::default(),
    })
}

fn fetched(high_watermark: u64, batches: Vec<Rc<Batch>>) -> FetchedPartition {
    FetchedPartition {
        partition: partition(),
        high_watermark,
        last_stable_offset: high_watermark,
        aborted: Vec::new(),
        batches,
        error: None,
        preferred_read_replica: None,
        diverging: None,
    }
}

fn failed(name: &str) -> FetchedPartition {
    FetchedPartition { error: Some(error(name)), ..fetched(0, Vec::new()) }
}

/// Responds as a cluster in which broker 1 leads a log with offsets 5 to 8. `fetch` gets each fetch's offset and
/// broker.
fn healthy(received: &Received, fetch: impl FnOnce(u64, u32) -> Option<FetchedPartition>) -> Reply {
    let request = received.request;
    match received.payload {
        Payload::Metadata { .. } => {
            Reply::Response(Payload::MetadataResponse { request, image: image(&[(Some(1), 4)]) })
        }
        Payload::ListOffsets { at, .. } => {
            let offset = if *at == OffsetSpec::Earliest { 5 } else { 8 };
            Reply::Response(Payload::ListOffsetsResponse { request, offsets: vec![(partition(), Ok(offset))] })
        }
        Payload::Fetch { from, .. } => match fetch(from.positions[0].offset, received.broker) {
            Some(fetched) => Reply::Response(Payload::FetchResponse { request, partitions: vec![fetched] }),
            None => Reply::Silence,
        },
        other => panic!("{other:?}"),
    }
}

fn position(harness: &Harness<Consumer>) -> u64 {
    harness.client.snapshot(harness.moment.time).positions[0].position
}

#[test]
fn a_consumer_begins_where_its_policy_says() {
    let check = |configs: &str, begins: u64| {
        let mut harness = consumer(configs);
        harness.run(100, |received| healthy(&received, |_, _| None));
        assert_eq!(position(&harness), begins, "{configs}");
    };
    check("", 5);
    check("configs = { \"auto.offset.reset\" = \"earliest\" }", 5);
    check("configs = { \"auto.offset.reset\" = \"latest\" }", 8);
}

#[test]
fn without_a_policy_a_consumer_fails_until_the_application_seeks() {
    let mut harness = consumer("configs = { \"auto.offset.reset\" = \"none\" }");
    harness.run(100, |received| healthy(&received, |_, _| None));
    let text = "NoOffsetForPartitionException: Undefined offset with no reset policy for partitions: [t-0]";
    assert_eq!(harness.client.snapshot(harness.moment.time).error.unwrap().to_string(), text);
    harness.act(|consumer, outbox| consumer.seek(&partition(), 2, outbox));
    assert_eq!(harness.client.snapshot(harness.moment.time).error, None);
    harness.run(200, |received| healthy(&received, |_, _| Some(failed("OFFSET_OUT_OF_RANGE"))));
    let text = "OffsetOutOfRangeException: Fetch position FetchPosition{offset=2, offsetEpoch=Optional.empty, \
                currentLeader=LeaderAndEpoch{leader=Optional[broker1:9092 (id: 1 rack: null isFenced: false)], \
                epoch=4}} is out of range for partition t-0";
    assert_eq!(harness.client.snapshot(harness.moment.time).error.unwrap().to_string(), text);
}

#[test]
fn an_out_of_range_position_is_reset_and_reported() {
    let mut harness = consumer("");
    harness.run(10, |received| healthy(&received, |_, _| None));
    harness.act(|consumer, outbox| consumer.seek(&partition(), 2, outbox));
    harness.run(100, |received| healthy(&received, |offset, _| (offset < 5).then(|| failed("OFFSET_OUT_OF_RANGE"))));
    let resets: Vec<_> = harness
        .trace
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::PositionReset { before, position, error, .. } => Some((*before, *position, error.is_some())),
            _ => None,
        })
        .collect();
    assert_eq!(resets, [(5, 2, false), (2, 5, true)]);
}

#[test]
fn batches_without_content_move_the_position_and_count() {
    let mut harness = consumer("");
    harness.run(100, |received| {
        healthy(&received, |offset, _| (offset == 5).then(|| fetched(8, vec![batch(4, 3), batch(7, 1)])))
    });
    let snapshot = harness.client.snapshot(harness.moment.time);
    assert_eq!((position(&harness), snapshot.read_count, snapshot.read_bytes), (8, 3, (0, 200)));
}

#[test]
fn an_idle_consumer_leaves_its_fetch_where_it_is() {
    let mut harness = consumer("");
    let mut fetches = 0;
    harness.run(8 * 86_400_000, |received| {
        healthy(&received, |_, _| {
            fetches += 1;
            None
        })
    });
    assert_eq!(fetches, 1);
    assert!(harness.ahead() <= 2, "only the next metadata refresh lies ahead: {}", harness.ahead());
}

#[test]
fn a_consumer_that_stays_behind_asks_again_when_there_is_more() {
    let mut harness = consumer("behind = 1");
    let mut requested_for = Vec::new();
    harness.run(60_000, |received| {
        healthy(&received, |offset, _| {
            requested_for.push(offset);
            (offset < 8).then(|| fetched(8, vec![batch(5, 3)]))
        })
    });
    assert_eq!(requested_for, [5, 8], "at 7, one behind the high watermark, it waits for what comes after 8");
    assert_eq!(position(&harness), 7);
}

#[test]
fn a_preferred_replica_is_kept_until_it_fails_or_its_time_is_over() {
    let mut harness = consumer("configs = { \"client.rack\" = \"a\", \"metadata.max.age.ms\" = \"10000\" }");
    let mut brokers = Vec::new();
    let mut fetch = |from_follower: Option<FetchedPartition>, until: u64, harness: &mut Harness<Consumer>| {
        harness.run(until, |received| {
            healthy(&received, |_, broker| {
                brokers.push(broker);
                let redirect = FetchedPartition { preferred_read_replica: Some(3), ..fetched(5, Vec::new()) };
                if broker == 1 { Some(redirect) } else { from_follower.clone() }
            })
        });
        std::mem::take(&mut brokers)
    };
    assert_eq!(fetch(None, 9_000, &mut harness), [1, 3]);
    assert_eq!(harness.client.snapshot(harness.moment.time).positions[0].read_from, Some(3));
    assert_eq!(fetch(None, 12_000, &mut harness), [1, 3], "the leader is asked again");
    harness.act(|consumer, outbox| consumer.broker_disconnected(3, outbox));
    assert_eq!(fetch(None, 12_001, &mut harness), [1], "back to the leader");
}

#[test]
fn a_fetch_to_an_unresponsive_broker_times_out() {
    let mut harness = consumer("");
    harness.run(1_000, |received| healthy(&received, |_, _| None));
    harness.act(|consumer, outbox| consumer.responses_stopped(1, outbox));
    let mut fetches = Vec::new();
    harness.run(40_000, |received| {
        let now = received.now.millis();
        match (received.payload, received.broker) {
            (Payload::Metadata { .. }, 1) => Reply::Silence,
            (Payload::Metadata { .. }, _) => {
                Reply::Response(Payload::MetadataResponse { request: received.request, image: image(&[(Some(2), 5)]) })
            }
            _ => healthy(&received, |_, broker| {
                fetches.push((now, broker));
                None
            }),
        }
    });
    assert_eq!(fetches.last(), Some(&(31_000, 2)), "the new leader is asked: {fetches:?}");
}

#[test]
fn a_consumer_that_does_not_poll_reads_nothing() {
    let mut harness = consumer("");
    harness.run(10, |received| healthy(&received, |_, _| None));
    harness.act(|consumer, outbox| consumer.stop_poll(outbox));
    let request = harness.client.fetcher.fetching.get(&1).unwrap().request;
    let late = Payload::FetchResponse { request, partitions: vec![fetched(8, vec![batch(5, 3)])] };
    harness.act(|consumer, outbox| consumer.receive(&late, outbox));
    assert_eq!((position(&harness), harness.client.snapshot(harness.moment.time).is_paused), (5, true));
    harness.act(Consumer::resume_poll);
    harness.run(20, |received| healthy(&received, |offset, _| (offset < 8).then(|| fetched(8, vec![batch(5, 3)]))));
    assert_eq!(position(&harness), 8);
}
