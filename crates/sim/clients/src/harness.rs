//! A test harness for one client. Each test mocks the brokers and the controller.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::Event;
use protocol::ids::{Moment, NodeId};
use protocol::message::{ClusterImage, PartitionImage, Payload, TopicImage};
use protocol::spec::ProducerSpec;
use protocol::time::Time;
use runtime::outbox::{Outbox, Runtime};
use runtime::queue::{Body, Timer};

use crate::producer::plan::ProducerPlan;

/// A producer plan for a library and configs.
pub(super) fn producer_plan(client: &str, configs: &[(&str, &str)]) -> Rc<ProducerPlan> {
    let spec = ProducerSpec {
        name: "p".to_string(),
        client: client.to_string(),
        configs: configs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        ..Default::default()
    };
    Rc::new(ProducerPlan::new(&spec, "producer").expect("a test gives settings that make sense"))
}

/// Three brokers with the default features.
pub(super) fn bootstrap() -> crate::Bootstrap {
    crate::Bootstrap { brokers: [1, 2, 3].into(), transaction_version: 2, has_consumer_protocol: true }
}

/// A client under test.
pub(super) trait Client {
    fn wake(&mut self, timer: Timer, outbox: &mut Outbox);
    fn receive(&mut self, response: &Payload, outbox: &mut Outbox);
    fn refused(&mut self, broker: u32, outbox: &mut Outbox);
}

/// A request of the client.
pub(super) struct Received<'a> {
    /// The broker; 0 is the controller.
    pub broker: u32,
    pub request: u64,
    pub payload: &'a Payload,
    pub now: Time,
}

/// How the mock handles a request.
pub(super) enum Reply {
    Response(Payload),
    /// No response.
    Silence,
    /// The broker is down.
    Refuse,
}

/// One client, its queue and its trace.
pub(super) struct Harness<C> {
    pub client: C,
    pub trace: Vec<Event>,
    runtime: Runtime,
    pub moment: Moment,
}

impl<C: Client> Harness<C> {
    /// A client in a cluster of the brokers 1, 2 and 3.
    pub fn new(client: C) -> Harness<C> {
        let runtime = Runtime { brokers: vec![1, 2, 3], ..Runtime::default() };
        Harness { client, trace: Vec::new(), runtime, moment: Moment::default() }
    }

    /// Calls the client at the current time.
    pub fn act<T>(&mut self, act: impl FnOnce(&mut C, &mut Outbox) -> T) -> T {
        self.moment.sequence += 1;
        let mut outbox = self.runtime.open(self.moment, &mut self.trace);
        act(&mut self.client, &mut outbox)
    }

    /// Runs up to and including a time in milliseconds.
    pub fn run(&mut self, until: u64, mut reply: impl FnMut(Received) -> Reply) {
        let until = Time::from_millis(until);
        while self.runtime.queue.peek().is_some_and(|entry| entry.time <= until) {
            let entry = self.runtime.queue.pop().unwrap();
            self.moment.time = entry.time.max(self.moment.time);
            match entry.body {
                Body::Timer(timer) => self.act(|client, outbox| client.wake(timer, outbox)),
                Body::Message(view, payload, _) => {
                    let broker = match view.to {
                        NodeId::Broker { id } => id,
                        _ => 0,
                    };
                    let received = Received { broker, request: view.id, payload: &payload, now: self.moment.time };
                    match reply(received) {
                        Reply::Response(response) => self.act(|client, outbox| client.receive(&response, outbox)),
                        Reply::Refuse => self.act(|client, outbox| client.refused(broker, outbox)),
                        Reply::Silence => {}
                    }
                }
            }
        }
        self.moment.time = until;
    }

    /// The number of entries in the event queue.
    pub fn ahead(&self) -> usize {
        self.runtime.queue.len()
    }

    /// The outcome of a command.
    pub fn outcome(&self, command: u64) -> Option<protocol::command::Outcome> {
        self.runtime.outcomes.get(&command).cloned()
    }
}

/// A cluster with the topic `t` whose partitions have these leaders and epochs.
pub(super) fn image(leaders: &[(Option<u32>, u32)]) -> Rc<ClusterImage> {
    let partition = |(leader, leader_epoch): &(Option<u32>, u32)| PartitionImage {
        leader: *leader,
        leader_epoch: *leader_epoch,
        ..PartitionImage::default()
    };
    let topic = TopicImage {
        number: 0,
        topic_id: "id".into(),
        replication_factor: 3,
        configs: BTreeMap::new(),
        partitions: leaders.iter().map(partition).collect(),
    };
    Rc::new(ClusterImage { topics: BTreeMap::from([("t".into(), Rc::new(topic))]), ..ClusterImage::default() })
}

/// An error whose message is its name.
pub fn error(name: &str) -> KafkaError {
    KafkaError::new(name, &format!("{name} exception"), name)
}
