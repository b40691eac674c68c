//! The actions on a producer.

use engine::scenario::{ProducerSpec, Workload};
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use engine::{Command, Duration, pipeline};
use messages::tr;

use crate::actions::{Offer, State, Target, Verb, faults, streams};

/// The keys that a new producer sends in turn.
const KEYS: [&str; 6] = ["alice", "bob", "carol", "dave", "erin", "frank"];
/// How many records it sends.
const RECORDS: u64 = 600;

/// Starts a Java producer that writes one record a second to a topic.
pub fn add_producer(state: State<'_>, topic: &str) -> Offer {
    let workload = Workload {
        topic: topic.to_owned(),
        keys: KEYS.map(str::to_owned).to_vec(),
        value: Some("order".to_owned()),
        every: Some(Duration::from_millis(1_000)),
        count: Some(RECORDS),
        ..Workload::default()
    };
    Offer::one(Verb::AddProducer, Command::Producer(new_producer(state, Some(workload))))
}

fn new_producer(state: State<'_>, workload: Option<Workload>) -> ProducerSpec {
    let name = state.unused_name((state.last.producers.len() + 1..).map(|number| format!("producer-{number}")));
    ProducerSpec { name, workload, ..ProducerSpec::default() }
}

/// Sends one record, or without a value a tombstone. It starts a producer if none is free to send it.
pub fn write(state: State<'_>, topic: &str, key: Option<&str>, value: Option<&str>, partition: Option<u32>) -> Offer {
    let is_free = |producer: &&ProducerSnapshot| {
        producer.process == ClientProcess::Running
            && producer.state == ProducerState::Ready
            && producer.transactional_id.is_none()
            && pipeline::consumer_of(producer).is_none()
    };
    // The topic's own producer comes first, because another library may hash the key to another partition.
    let is_stranger = |producer: &&ProducerSnapshot| producer.last.as_ref().is_none_or(|last| &*last.topic != topic);
    let send = |producer: &str| record(producer, topic, key, value, partition);
    let commands = match state.snapshot.producers.iter().filter(is_free).min_by_key(is_stranger) {
        Some(producer) => vec![send(&producer.name)],
        None => {
            let spec = new_producer(state, None);
            let send = send(&spec.name);
            vec![Command::Producer(spec), send]
        }
    };
    Offer::new(if value.is_some() { Verb::Send } else { Verb::Tombstone }, commands)
}

/// Replaces the producer of that name. A transactional one is initialized, unless its workload does that.
pub fn restart_producer(spec: ProducerSpec) -> Vec<Command> {
    let runs_transactions = spec.workload.as_ref().is_some_and(|workload| workload.records_per_transaction.is_some());
    let init = (spec.configs.contains_key("transactional.id") && !runs_transactions)
        .then(|| Command::InitTransactions { producer: spec.name.clone(), timeout_ms: None });
    [Command::Producer(spec)].into_iter().chain(init).collect()
}

/// The same for a user. The transaction that a stream was writing into does not survive, so the stream begins its own.
pub fn restart_by_hand(mut spec: ProducerSpec) -> Vec<Command> {
    if streams::is_in_users_transaction(&spec) {
        spec.workload.iter_mut().for_each(|stream| stream.records_per_transaction = Some(1));
    }
    restart_producer(spec)
}

/// The command that sends one record.
pub fn record(producer: &str, topic: &str, key: Option<&str>, value: Option<&str>, partition: Option<u32>) -> Command {
    Command::Send {
        producer: producer.to_owned(),
        topic: topic.to_owned(),
        key: key.map(str::to_owned),
        key_encoding: None,
        value: value.map(str::to_owned),
        value_encoding: None,
        value_bytes: None,
        partition: partition.and_then(|partition| partition.try_into().ok()),
        timestamp_ms: None,
        headers: Vec::new(),
    }
}

/// The calls that must come before a `send()`: a transactional producer may only send in a transaction.
pub fn begin(producer: &ProducerSnapshot) -> Vec<Command> {
    let calls: &[Verb] = match producer.client_state {
        Some(ClientState::Uninitialized) => &[Verb::Init, Verb::Begin],
        Some(ClientState::Ready) => &[Verb::Begin],
        // An earlier send that waits in the same way has already queued the next transaction's start.
        _ if queues_calls(producer) && producer.waiting_count == 0 => &[Verb::Begin],
        _ => &[],
    };
    calls.iter().filter_map(|verb| verb.command(Target::Client(producer.name.to_string()))).collect()
}

/// Whether the application is blocked in a call between two transactions, after which it makes any further calls.
pub fn queues_calls(producer: &ProducerSnapshot) -> bool {
    use ClientState::{AbortingTransaction, CommittingTransaction, Initializing};
    matches!(producer.client_state, Some(Initializing | CommittingTransaction | AbortingTransaction))
        && !producer.calls.is_empty()
}

/// Send writes the record that `send` holds, or else one with the next sample key to the producer's usual topic. The
/// calls are listed in every state, with a reason where they cannot be made, so that their buttons stay in place.
pub fn producer(state: State<'_>, name: &str, send: Option<Command>) -> Vec<Offer> {
    let Some(producer) = state.snapshot.producers.iter().rfind(|producer| &*producer.name == name) else {
        return Vec::new();
    };
    if let Some(consumer) = pipeline::consumer_of(producer) {
        // Its application makes all calls, and starts it together with the consumer.
        let mut offers = crate::actions::consumer(state, consumer);
        offers.retain(|offer| matches!(offer.verb, Verb::Crash | Verb::Restart | Verb::Freeze | Verb::Unfreeze));
        return offers;
    }
    let now = state.snapshot.moment;
    let (spec, workload) = (state.starts.producer(name, now), state.starts.last_workload(name, now));
    let has_ended = producer.process == ClientProcess::Crashed || producer.state != ProducerState::Ready;
    let has_failed = producer.client_state == Some(ClientState::FatalError);
    let obstacle = match () {
        () if has_ended => Some(tr!("The producer is not running. Restart it first.")),
        () if producer.process == ClientProcess::Frozen => Some(tr!("The producer is frozen. Unfreeze it first.")),
        () => has_failed.then_some(tr!("The producer has had a fatal error. Restart it first.")),
    };
    let send = send.or_else(|| sample_record(state, producer, workload.as_ref()));
    let mut calls = calls(producer, send);
    spec.iter().for_each(|spec| streams::adapt(&mut calls, spec));
    let mut offers: Vec<Offer> = calls.into_iter().map(|offer| offer.unless(obstacle)).collect();
    if has_ended || has_failed {
        offers.extend(spec.clone().map(|spec| Offer::new(Verb::Restart, restart_by_hand(spec))));
    } else {
        offers.extend(faults(name, producer.process));
    }
    if obstacle.is_none() {
        let target = Target::Client(name.to_owned());
        let has_no_acks = crate::variation::acks_of(producer) == "0";
        let reason = has_no_acks.then_some(tr!("With acks=0 the broker sends no response."));
        offers
            .push(Offer::one(Verb::DropResponse, Command::DropResponse { producer: name.to_string() }).unless(reason));
        offers.push(Offer::on(&target, Verb::Close));
        offers.extend(match spec.as_ref().and_then(|spec| spec.workload.as_ref()) {
            Some(_) => Some(Offer::on(&target, Verb::StopSending)),
            None => workload
                .map(|_| Offer::one(Verb::ResumeSending, Command::ResumeWorkload { producer: name.to_string() })),
        });
    }
    offers.extend(spec.clone().and_then(|spec| own_id(state, spec)));
    offers.extend(spec.filter(|_| producer.transactional_id.is_some()).map(|spec| {
        let name = state.unused_name((2..).map(|number| format!("{name}-{number}")));
        Offer::new(Verb::SecondInstance, restart_producer(ProducerSpec { name, ..spec }))
    }));
    offers
}

/// Restarts a producer that shares its `transactional.id` with another, so that they stop fencing each other.
fn own_id(state: State<'_>, mut spec: ProducerSpec) -> Option<Offer> {
    let id = spec.configs.get_mut("transactional.id")?;
    state
        .snapshot
        .producers
        .iter()
        .find(|other| *other.name != *spec.name && other.transactional_id.as_deref() == Some(id.as_str()))?;
    *id = format!("{id}-{}", spec.name);
    Some(Offer::new(Verb::OwnId, restart_producer(spec)))
}

fn sample_record(state: State<'_>, producer: &ProducerSnapshot, workload: Option<&Workload>) -> Option<Command> {
    let first = state.snapshot.topics.iter().find(|topic| !topic.is_internal).map(|topic| &*topic.name);
    let usual = workload.map(|workload| &*workload.topic).or(producer.last.as_ref().map(|last| &*last.topic));
    let key = KEYS[producer.sent_count as usize % KEYS.len()];
    Some(record(&producer.name, usual.or(first)?, Some(key), Some("order"), None))
}

fn calls(producer: &ProducerSnapshot, send: Option<Command>) -> Vec<Offer> {
    let send = send.map(|send| Offer::new(Verb::Send, [begin(producer), vec![send]].concat()));
    let Some(state) = producer.client_state else { return Vec::from_iter(send) };
    let target = Target::Client(producer.name.to_string());
    let is_idle = matches!(state, ClientState::Uninitialized | ClientState::Ready);
    let must_abort =
        (state == ClientState::AbortableError).then_some(tr!("The transaction has failed. Abort it first."));
    let is_open = (state == ClientState::InTransaction).then_some(tr!("A transaction is already open."));
    let is_busy = (!is_idle && must_abort.or(is_open).is_none())
        .then_some(tr!("The producer is waiting for its last call to return."));
    let has_none = is_idle.then_some(tr!("No transaction is open. Send a record first."));
    let calls = [
        Offer::new(Verb::Begin, begin(producer)).unless(is_open.or(must_abort)),
        Offer::on(&target, Verb::Commit).unless(has_none.or(must_abort)),
        Offer::on(&target, Verb::Abort).unless(has_none),
    ];

    // A commit takes only milliseconds, so Send stays usable and waits its turn.
    let send = send.map(|send| send.unless(must_abort).unless(is_busy.filter(|_| !queues_calls(producer))));
    send.into_iter().chain(calls.map(|call| call.unless(is_busy))).collect()
}
