//! The commands that the topic view offers.

use std::collections::BTreeMap;

use engine::event::LinkState;
use engine::scenario::{ConsumerSpec, ProducerSpec, ShareConsumerSpec, Workload};
use engine::snapshot::{BrokerSnapshot, BrokerState, ClientProcess, ConsumerSnapshot, ProducerSnapshot, ProducerState};
use engine::{Command, Duration, NodeId, Snapshot, pipeline};
use picture::Action;

use super::consumers::is_closed;
use super::model::Model;
use crate::click;

/// The keys that a new producer sends in turn.
const KEYS: [&str; 6] = ["alice", "bob", "carol", "dave", "erin", "frank"];
/// How many records it sends.
const RECORDS: u64 = 600;

/// Entries of an item's menu.
pub type Menu = Vec<(String, Action)>;

fn entry(label: &str, command: Command) -> (String, Action) {
    (label.to_owned(), click::run(&[command]))
}

fn unused_name(snapshot: &Snapshot, prefix: &str, from: usize) -> String {
    let is_free = |name: &String| {
        snapshot.producers.iter().all(|producer| *producer.name != **name)
            && snapshot.consumers.iter().all(|consumer| *consumer.name != **name)
    };
    (from + 1..).map(|number| format!("{prefix}-{number}")).find(is_free).unwrap_or_default()
}

/// Starts a Java producer that writes one record a second to a topic.
pub fn add_producer(last: &Snapshot, topic: &str) -> Action {
    let workload = Workload {
        topic: topic.to_owned(),
        keys: KEYS.map(str::to_owned).to_vec(),
        value: Some("order".to_owned()),
        every: Some(Duration::from_millis(1_000)),
        count: Some(RECORDS),
        ..Workload::default()
    };
    click::run(&[Command::Producer(ProducerSpec {
        name: unused_name(last, "producer", last.producers.len()),
        client: "java".to_owned(),
        configs: BTreeMap::new(),
        workload: Some(workload),
        metadata_age: None,
        random_start: None,
        only: Vec::new(),
    })])
}

/// Adds a member to the group in focus, else to the first group, else to a new one.
pub fn add_consumer(model: &Model<'_>) -> Action {
    let (last, scenario) = (model.run.last, model.run.scenario);
    let (name, subscribe) = (unused_name(last, "consumer", last.consumers.len()), vec![model.topic().name.to_owned()]);
    let groups = model.readers.iter().filter(|reader| reader.is_group).map(|reader| reader.name);
    let group = groups.min_by_key(|group| !model.is_focused(group)).unwrap_or("my-group");
    let mut configs = BTreeMap::from([("group.id".to_owned(), group.to_owned())]);
    if last.share_consumers.iter().any(|member| &*member.group == group) {
        let spec = ShareConsumerSpec { name, subscribe, configs, ..ShareConsumerSpec::default() };
        return click::run(&[Command::ShareConsumer(spec)]);
    }
    configs.insert("auto.offset.reset".to_owned(), "earliest".to_owned());
    let peer = scenario.consumers.iter().find(|spec| spec.configs.get("group.id").is_some_and(|own| own == group));
    // A member must agree with its group on the protocol and the assignor, but not share an identity.
    let inherited = peer.iter().flat_map(|spec| spec.configs.clone());
    configs.extend(inherited.filter(|(config, _)| !matches!(config.as_str(), "group.instance.id" | "client.id")));
    let client = peer.and_then(|spec| spec.client.clone());
    // An application that writes keeps its input: the topic in view may be its output.
    let writer = peer.filter(|spec| spec.configs.contains_key(pipeline::OUTPUT_TOPIC) && !spec.subscribe.is_empty());
    let (subscribe, processing) = writer.map_or((subscribe, None), |spec| (spec.subscribe.clone(), spec.processing));
    let spec = ConsumerSpec { name, client, subscribe, configs, processing, ..ConsumerSpec::default() };
    click::run(&[Command::Consumer(spec)])
}

/// Adds one partition to the first topic.
pub fn add_partition(model: &Model<'_>) -> Action {
    let (topic, partitions) = (model.topic().name.to_owned(), model.topic().partition_count() as i32 + 1);
    click::run(&[Command::CreatePartitions { topic, partitions, assignment: None }])
}

fn faults(name: &str, process: ClientProcess) -> Menu {
    let client = || name.to_owned();
    let crash = entry("Crash", Command::Crash { client: client() });
    match process {
        ClientProcess::Running => vec![entry("Freeze", Command::Freeze { client: client() }), crash],
        ClientProcess::Frozen => vec![entry("Unfreeze", Command::Thaw { client: client() }), crash],
        ClientProcess::Crashed => Vec::new(),
    }
}

/// What can be done to a producer that writes to `topic`.
pub fn of_producer(producer: &ProducerSnapshot, topic: &str) -> Menu {
    let mut menu = Menu::new();
    if producer.state != ProducerState::Ready {
        return menu;
    }
    let name = || producer.name.to_string();
    if producer.process == ClientProcess::Running && pipeline::consumer_of(producer).is_none() {
        let send = Command::Send {
            producer: name(),
            topic: topic.to_owned(),
            key: Some(KEYS[producer.sent_count as usize % KEYS.len()].to_owned()),
            key_encoding: None,
            value: Some("order".to_owned()),
            value_encoding: None,
            value_bytes: None,
            partition: None,
            timestamp_ms: None,
            headers: Vec::new(),
        };
        menu.push(entry("Send a record", send));
        menu.push(entry("Close", Command::Close { producer: name(), timeout_ms: None }));
    }
    [menu, faults(&producer.name, producer.process)].concat()
}

/// What can be done to a consumer. A member of a share group has no position to move.
pub fn of_consumer(consumer: &ConsumerSnapshot, is_share: bool) -> Menu {
    let mut menu = Menu::new();
    if is_closed(consumer) || consumer.error.is_some() {
        return menu;
    }
    let name = || consumer.name.to_string();
    if consumer.process == ClientProcess::Running {
        menu.push(match consumer.is_paused {
            true => entry("Resume polling", Command::ResumePoll { consumer: name() }),
            false => entry("Stop polling", Command::StopPoll { consumer: name() }),
        });
        if consumer.membership.is_some() && !is_share && !consumer.positions.is_empty() {
            menu.push(entry("Rewind", Command::SeekToBeginning { consumer: name(), partitions: Vec::new() }));
            menu.push(entry("Commit", Command::CommitSync { consumer: name(), offsets: None }));
        }
        if consumer.membership.is_some() {
            menu.push(entry("Close", Command::CloseConsumer { consumer: name(), operation: None }));
        }
    }
    [menu, faults(&consumer.name, consumer.process)].concat()
}

/// Whether the links of this broker to all other brokers and the controller are cut.
pub fn is_cut_off(snapshot: &Snapshot, id: u32) -> bool {
    let (own, is_server) =
        (NodeId::Broker { id }, |node: &NodeId| matches!(node, NodeId::Broker { .. } | NodeId::Controller));
    let cut = snapshot.links.iter().filter(|link| link.link == LinkState::Cut);
    let count =
        cut.filter(|link| (link.from == own && is_server(&link.to)) || (link.to == own && is_server(&link.from)));
    count.count() >= snapshot.brokers.len().max(1)
}

/// What can be done to a broker. Isolating it cuts its links to the other brokers and the controller.
pub fn of_broker(snapshot: &Snapshot, state: &BrokerSnapshot) -> Menu {
    let broker = state.id;
    let links = |command: fn(String, String) -> Command| {
        let others = snapshot.brokers.iter().filter(|other| other.id != broker).map(|other| other.id);
        let others = others.map(|id| NodeId::Broker { id }).chain([NodeId::Controller]);
        let own = NodeId::Broker { id: broker };
        click::run(&others.map(|other| command(own.in_commands(), other.in_commands())).collect::<Vec<_>>())
    };
    let kill = entry("Kill", Command::KillBroker { broker });
    let mut menu = match state.state {
        BrokerState::Running => vec![kill, entry("Stop", Command::StopBroker { broker })],
        BrokerState::ShuttingDown => vec![kill],
        BrokerState::Paused => vec![kill, entry("Resume", Command::ResumeBroker { broker })],
        BrokerState::Stopped => vec![entry("Start", Command::StartBroker { broker })],
    };
    if is_cut_off(snapshot, broker) {
        menu.push(("Reconnect".to_owned(), links(|from, to| Command::HealLink { from, to })));
    } else if state.state == BrokerState::Running {
        menu.push(("Isolate".to_owned(), links(|from, to| Command::CutLink { from, to })));
    }
    menu
}
