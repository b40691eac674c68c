//! The card of a producer.

use engine::Command;
use engine::client::libraries::{Feature, Library, caveat};
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use moves::actions;
use moves::actions::{State, Verb};
use views::libraries;

use super::{Card, LIBRARY};
use crate::Entity;

/// What the key field proposes for a producer without keys of its own.
const SAMPLE_KEY: &str = "alice";

/// Sends single records from one producer to one topic.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sender {
    producer: String,
    /// Where they go.
    pub topic: String,
    /// The topics to choose from, starting with the producer's usual one.
    pub topics: Vec<String>,
    /// What the field holds at first.
    pub proposed_key: String,
    /// The producer's key serializer, if its workload has one.
    key_encoding: Option<String>,
    /// A transactional producer may only send in a transaction, so this record gets its own.
    needs_transaction: bool,
}

impl Sender {
    /// The commands that send a record with this key.
    pub fn send(&self, key: &str) -> Vec<Command> {
        let producer = || self.producer.clone();
        if !self.needs_transaction {
            return vec![self.record(key)];
        }
        let commit = Command::CommitTransaction { producer: producer(), timeout_ms: None };
        vec![Command::BeginTransaction { producer: producer() }, self.record(key), commit]
    }

    fn record(&self, key: &str) -> Command {
        Command::Send {
            producer: self.producer.clone(),
            topic: self.topic.clone(),
            key: Some(key.to_owned()),
            key_encoding: self.key_encoding.clone(),
            value: Some("order".to_owned()),
            value_encoding: None,
            value_bytes: None,
            partition: None,
            timestamp_ms: None,
            headers: Vec::new(),
        }
    }
}

pub fn card(state: State<'_>, name: &str) -> Option<Card> {
    let producer = state.snapshot.producers.iter().rfind(|producer| &*producer.name == name)?;
    let mut card = Card::new(Entity::Producer(name.to_owned()), name, detail(producer));
    card.caveat =
        caveat(&producer.client).or_else(|| Library::of(&producer.client).require(Feature::Transactions).err());
    let is_call = |offer: &actions::Offer| matches!(offer.verb, Verb::Begin | Verb::Commit | Verb::Abort);
    let offers = actions::producer(state, name, None).into_iter().filter(|offer| offer.verb != Verb::Send);
    let (calls, process): (Vec<_>, Vec<_>) = offers.partition(is_call);
    if let Some(consumer) = engine::pipeline::consumer_of(producer) {
        card.detail = format!("Writes what {consumer} reads");
    } else if producer.process == ClientProcess::Running && producer.state == ProducerState::Ready {
        card.sender = sender(state, producer);
        card = card.with_actions("Transaction", calls).with(LIBRARY, libraries::producer_entries(state, name));
    }
    Some(card.with_actions("", process))
}

fn sender(state: State<'_>, producer: &ProducerSnapshot) -> Option<Sender> {
    let workload = state.starts.last_workload(&producer.name, state.snapshot.moment);
    let known =
        workload.as_ref().map(|workload| workload.topic.as_str()).or(producer.last.as_ref().map(|last| &*last.topic));
    let names = || state.snapshot.topics.iter().filter(|topic| !topic.is_internal).map(|topic| &*topic.name);
    known.or(names().next()).map(|topic| Sender {
        producer: producer.name.to_string(),
        topic: topic.to_owned(),
        topics: [topic].into_iter().chain(names().filter(|name| *name != topic)).map(str::to_owned).collect(),
        proposed_key: workload
            .iter()
            .flat_map(|workload| &workload.keys)
            .next()
            .map_or(SAMPLE_KEY, String::as_str)
            .to_owned(),
        key_encoding: workload.as_ref().and_then(|workload| workload.key_encoding.clone()),
        needs_transaction: producer.client_state == Some(ClientState::Ready),
    })
}

fn detail(producer: &ProducerSnapshot) -> String {
    let library = partitioner::client(&producer.client).map_or(&*producer.client, |client| client.name);
    match (producer.process, producer.client_state) {
        (ClientProcess::Crashed, _) => "Crashed".to_owned(),
        (ClientProcess::Frozen, _) => "Frozen".to_owned(),
        _ if producer.state == ProducerState::Closed => "Closed".to_owned(),
        (_, Some(ClientState::InTransaction)) => "In a transaction".to_owned(),
        (_, Some(ClientState::AbortableError)) => "Must abort".to_owned(),
        (_, Some(ClientState::FatalError)) => "Failed".to_owned(),
        (_, Some(_)) => format!("Transactional {library} producer"),
        (_, None) => format!("{library} producer"),
    }
}
