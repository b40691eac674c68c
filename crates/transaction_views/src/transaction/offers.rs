//! What a user can do in the picture, as commands.

use std::collections::BTreeMap;

use engine::scenario::ProducerSpec;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use engine::{Command, Snapshot};
use picture::Action;
use viewkit::click;

use super::model::Model;

/// The label of [`add_producer`].
pub const ADD_PRODUCER: &str = "Add a transactional producer";

/// Adds a transactional producer that commits one record, and a topic for it if there is none.
pub fn add_producer(model: &Model<'_>) -> Option<Action> {
    if !model.input.subject.may_adjust("commands") {
        return None;
    }
    let snapshot = model.input.run().snapshot;
    let name = unused_name(model, "writer");
    let mut commands = Vec::new();
    let topic = user_topic(snapshot).unwrap_or_else(|| {
        let topic = "orders".to_owned();
        commands.push(Command::CreateTopic {
            topic: topic.clone(),
            partitions: Some(2),
            replication_factor: None,
            assignment: None,
            configs: BTreeMap::new(),
        });
        topic
    });
    commands.extend(start(&name, "java", BTreeMap::from([("transactional.id".to_owned(), name.clone())])));
    commands.push(Command::BeginTransaction { producer: name.clone() });
    commands.push(send(&name, topic, 1, None));
    commands.push(Command::CommitTransaction { producer: name, timeout_ms: None });
    Some(click::run(&commands))
}

/// The menu of a producer: the calls that its state allows, and what can happen to its process.
pub fn menu(model: &Model<'_>, producer: &ProducerSnapshot) -> Vec<(&'static str, Action)> {
    if !model.input.subject.may_adjust("commands") {
        return Vec::new();
    }
    let name = || producer.name.to_string();
    let mut menu = Vec::new();
    match producer.process {
        _ if producer.state != ProducerState::Ready => {}
        ClientProcess::Running => {
            // Only its own application calls the producer of a consume-transform-produce application.
            if engine::pipeline::consumer_of(producer).is_none() {
                menu = calls(model, producer);
            }
            menu.push(("Freeze", vec![Command::Freeze { client: name() }]));
            menu.push(("Crash", vec![Command::Crash { client: name() }]));
        }
        ClientProcess::Frozen => menu.push(("Wake up", vec![Command::Thaw { client: name() }])),
        ClientProcess::Crashed => {}
    }
    if let Some(id) = &producer.transactional_id {
        let configs = BTreeMap::from([("transactional.id".to_owned(), id.to_string())]);
        let commands = start(&unused_name(model, &producer.name), &producer.client, configs);
        menu.push(("Start another producer with this ID", commands.into()));
    }
    menu.into_iter().map(|(label, commands)| (label, click::run(&commands))).collect()
}

fn calls(model: &Model<'_>, producer: &ProducerSnapshot) -> Vec<(&'static str, Vec<Command>)> {
    let name = || producer.name.to_string();
    // Successive records go to the partitions in the picture in turn.
    let targets: Vec<_> =
        model.partitions.iter().filter(|one| one.state.is_some() && !one.at.topic.starts_with("__")).collect();
    let record = targets.get(producer.sent_count as usize % targets.len().max(1)).map(|target| {
        let partition = i32::try_from(target.at.partition).ok();
        ("Send a record", send(&producer.name, target.at.topic.to_string(), producer.sent_count + 1, partition))
    });
    let commit = Some(("Commit", Command::CommitTransaction { producer: name(), timeout_ms: None }));
    let abort = Some(("Abort", Command::AbortTransaction { producer: name(), timeout_ms: None }));
    let calls = match producer.client_state {
        None => vec![record],
        Some(ClientState::Uninitialized) => {
            vec![Some(("Initialize", Command::InitTransactions { producer: name(), timeout_ms: None }))]
        }
        Some(ClientState::Ready) => vec![Some(("Begin a transaction", Command::BeginTransaction { producer: name() }))],
        Some(ClientState::InTransaction) => vec![record, commit, abort],
        Some(ClientState::AbortableError) => vec![abort],
        Some(ClientState::FatalError) => vec![Some(("Close", Command::Close { producer: name(), timeout_ms: None }))],
        Some(_) => Vec::new(),
    };
    calls.into_iter().flatten().map(|(label, command)| (label, vec![command])).collect()
}

fn start(name: &str, client: &str, configs: BTreeMap<String, String>) -> [Command; 2] {
    let spec = ProducerSpec {
        name: name.to_owned(),
        client: client.to_owned(),
        configs,
        workload: None,
        metadata_age: None,
        random_start: None,
        only: Vec::new(),
    };
    [Command::Producer(spec), Command::InitTransactions { producer: name.to_owned(), timeout_ms: None }]
}

fn send(producer: &str, topic: String, number: u64, partition: Option<i32>) -> Command {
    Command::Send {
        producer: producer.to_owned(),
        topic,
        key: Some(format!("key-{number}")),
        key_encoding: None,
        value: Some(format!("value-{number}")),
        value_encoding: None,
        value_bytes: None,
        partition,
        timestamp_ms: None,
        headers: Vec::new(),
    }
}

fn user_topic(snapshot: &Snapshot) -> Option<String> {
    snapshot.topics.iter().find(|topic| !topic.is_internal).map(|topic| topic.name.to_string())
}

fn unused_name(model: &Model<'_>, stem: &str) -> String {
    let last = model.input.run().last;
    let taken = || last.producers.iter().map(|one| &one.name).chain(last.consumers.iter().map(|one| &one.name));
    let mut names = std::iter::once(stem.to_owned()).chain((2..).map(|number: u32| format!("{stem}-{number}")));
    names.find(|name| taken().all(|other| **other != **name)).unwrap_or_default()
}
