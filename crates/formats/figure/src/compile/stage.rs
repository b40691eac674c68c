//! Translates a figure's actions into engine commands, based on the current state of the simulation.

mod arrivals;

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use course::Diagnostic;
use engine::command::Reassignment;
use engine::scenario::{ProducerSpec, Workload};
use engine::snapshot::{BrokerState, ClientProcess};
use engine::{Command, Duration, NodeId, Simulation, Snapshot};
use moves::actions;
use moves::actions::{Offer, Starts, State, Target, Verb, placement, removal};
use units::SECOND;

use super::clients::{self, TRANSACTIONAL_ID};
use super::{Cursor, configs, generic, restarts, sending};
use crate::names;
use crate::options::{Options, Rate};
use crate::problem::Reporter;
use crate::story::{Act, Story};
use crate::verbs::Role;
use crate::vocabulary::DRAIN;

/// The state of the simulated application that uses a client.
#[derive(Clone, Default)]
pub struct Client {
    pub options: Options,
    /// The producer's spec from the running simulation. With `infer=off`, it is used instead of `options`.
    spec: Option<ProducerSpec>,
    /// The producer's latest workload.
    stream: Option<Workload>,
    /// Whether the workload in `stream` is running and has no record limit.
    pub is_streaming: bool,
    is_initialized: bool,
    is_in_transaction: bool,
    is_gone: bool,
}

#[derive(Clone)]
pub struct ActionCompiler {
    pub story: Rc<Story>,
    /// The problems that it has found.
    pub report: Reporter,
    pub clients: BTreeMap<String, Client>,
    pub sent: u64,
}

impl ActionCompiler {
    pub fn new(story: Rc<Story>) -> ActionCompiler {
        let mut clients = BTreeMap::new();
        for thing in story.producers.iter().chain(&story.consumers) {
            clients.insert(thing.name.clone(), Client { options: thing.options.clone(), ..Client::default() });
        }
        ActionCompiler { story, report: Reporter::default(), clients, sent: 0 }
    }

    fn producer(&mut self, name: &str) -> Result<ProducerSpec, Diagnostic> {
        let own = self.clients.entry(name.to_owned()).or_default();
        own.spec.clone().map_or_else(|| clients::producer(&self.story, name, &own.options, &mut self.report), Ok)
    }

    /// Returns the commands that must finish before an action starts, such as the stop before a restart.
    pub fn prelude(&mut self, act: &Act, name: &str, cursor: &Cursor) -> Result<Vec<Command>, Diagnostic> {
        if !self.story.infers && act.role == Role::Producer {
            self.recall(act, name, cursor);
        }
        let arrivals = if self.story.infers { Vec::new() } else { self.arrivals(act, name, cursor)? };
        Ok([arrivals, self.preparations(act, name, &cursor.simulation)?].concat())
    }

    fn preparations(&mut self, act: &Act, name: &str, simulation: &Simulation) -> Result<Vec<Command>, Diagnostic> {
        Ok(match (act.verb.does, act.role) {
            (Verb::Begin | Verb::Send | Verb::Tombstone, _) => {
                let spec = self.producer(name);
                let own = self.clients.entry(name.to_owned()).or_default();
                // A workload calls `initTransactions` automatically, so only individual sends need this command.
                let is_due = !own.is_initialized
                    && spec.is_ok_and(|spec| spec.configs.contains_key(TRANSACTIONAL_ID))
                    && sending::workload(&self.story, act, None) == Ok(None);
                own.is_initialized |= is_due;
                Vec::from_iter(
                    is_due.then(|| Command::InitTransactions { producer: name.to_owned(), timeout_ms: None }),
                )
            }
            (Verb::Restart, Role::Consumer) => {
                let snapshot = simulation.snapshot(0).with_share_members();
                Vec::from_iter(snapshot.consumers.iter().rfind(|it| &*it.name == name).and_then(actions::stop_consumer))
            }
            (Verb::Restart, Role::Broker) => {
                let (snapshot, broker) = (simulation.snapshot(0), names::broker(name).unwrap_or(0));
                match snapshot.brokers.iter().find(|it| it.id == broker).map(|it| it.state) {
                    Some(BrokerState::Running) => vec![Command::StopBroker { broker }],
                    Some(BrokerState::Paused) => vec![Command::KillBroker { broker }],
                    _ => Vec::new(),
                }
            }
            (Verb::Clean, _) if self.story.infers && !self.story.acts.iter().any(|act| act.is(Verb::Roll)) => {
                self.on_log(act, Verb::Roll, name, &simulation.snapshot(0))?
            }
            (Verb::Reassign, _) if act.options.of_action().throttle.is_some() => {
                let mut snapshot = simulation.snapshot(0);
                for moved in self.reassignments(act, name, &snapshot)? {
                    let topic = snapshot.topics.iter_mut().find(|it| *it.name == *moved.topic);
                    let Some(own) = topic.and_then(|it| it.partitions.get_mut(moved.partition as usize)) else {
                        continue;
                    };
                    own.adding = moved.replicas.into_iter().filter(|id| !own.replicas.contains(id)).collect();
                    own.replicas.extend(&own.adding);
                }
                throttle(act, &snapshot)
            }
            _ => Vec::new(),
        })
    }

    /// Returns the commands for an action. The list is empty if the action has no effect in the current state.
    pub fn commands(&mut self, act: &Act, name: &str, cursor: &Cursor) -> Result<Vec<Command>, Diagnostic> {
        let (does, simulation) = (act.verb.does, &cursor.simulation);
        let infers = self.story.infers;
        if !infers && act.role == Role::Producer {
            self.recall(act, name, cursor);
        }
        let links = |ids: Vec<u32>| {
            let brokers = Vec::from_iter(ids.into_iter().map(|id| NodeId::Broker { id }));
            actions::on_links(does, name, &brokers, act.options.of_action().time.map(Duration))
        };
        let is_new = || !infers && !arrivals::exists(&simulation.snapshot(0), name);
        Ok(match (act.role, does) {
            (_, Verb::Command) => vec![generic::read(act)?],
            (_, Verb::Create) => self.create(act, name, cursor)?,
            (Role::Broker, Verb::Start | Verb::Restart) if is_new() => self.create(act, name, cursor)?,
            (Role::Producer, Verb::Send) if is_new() => self.first_send(act, name)?,
            (Role::Consumer, Verb::AddConsumer | Verb::Restart) if !infers => vec![self.join(act, name, cursor)?],
            (Role::Consumer, Verb::SlowDown | Verb::SpeedUp | Verb::Rewind | Verb::SeekToEnd)
                if !infers && act.options.0.is_empty() =>
            {
                let snapshot = &simulation.snapshot(0).with_share_members();
                commands_of(does, actions::consumer(State { snapshot, last: snapshot, starts: &cursor.starts }, name))
            }
            (_, Verb::CutLink | Verb::SlowLink | Verb::HealLink) => links(ids(act.options.of_action().brokers)),
            (Role::Broker, verb) => on_broker(act, verb, names::broker(name).unwrap_or(0), &simulation.snapshot(0)),
            (Role::Rack, verb) => offered(&simulation.snapshot(0), verb, &|state| actions::rack(state, name)),
            (Role::Topic | Role::Partition, _) => self.on_log(act, does, name, &simulation.snapshot(0))?,
            (Role::Cluster, _) => self.on_cluster(act, cursor)?,
            (_, Verb::Freeze | Verb::Unfreeze) => from_table(does, name),
            (_, Verb::ResumeSending | Verb::ResumePolling) if is_frozen(&simulation.snapshot(0), name) => {
                from_table(Verb::Unfreeze, name)
            }
            (_, Verb::ResumeSending) if simulation.records_left(name) == Some(0) => Vec::new(),
            (_, Verb::Isolate | Verb::Reconnect) => {
                links(simulation.snapshot(0).brokers.iter().map(|it| it.id).collect())
            }
            (Role::Producer, _) => self.on_producer(act, name)?,
            (_, Verb::Rewind | Verb::SeekToEnd) => self.seek_all(act, name, &simulation.snapshot(0))?,
            (_, Verb::Pause | Verb::Resume) => Vec::from_iter(self.pause_or_resume(act, name, &simulation.snapshot(0))),
            (_, Verb::ResumePolling) => vec![resume(name, &simulation.snapshot(0))],
            (_, Verb::Assign) => vec![self.assign(act, name, &simulation.snapshot(0))],
            _ => vec![self.on_consumer(act, name)?],
        })
    }

    /// Returns the commands for a new producer's first send. A stream becomes the producer's initial workload.
    fn first_send(&mut self, act: &Act, name: &str) -> Result<Vec<Command>, Diagnostic> {
        let mut commands = self.on_producer(act, name)?;
        if let [Command::SetWorkload { workload, .. }] = &mut commands[..] {
            return Ok(vec![Command::Producer(ProducerSpec { workload: workload.take(), ..self.producer(name)? })]);
        }
        Ok(commands)
    }

    /// Returns how long a producer needs to send its remaining records, or `None` if its stream never ends.
    pub fn time_left(&self, name: &str, simulation: &Simulation) -> Option<u64> {
        let stream = self.clients.get(name)?.stream.as_ref().filter(|it| sending::length(it).is_some())?;
        sending::length(&Workload { count: simulation.records_left(name), ..stream.clone() })
    }

    pub fn on_producer(&mut self, act: &Act, name: &str) -> Result<Vec<Command>, Diagnostic> {
        if act.is(Verb::Restart) {
            self.clients.entry(name.to_owned()).or_default().options.extend(&act.options);
        }
        let mut spec = self.producer(name)?;
        let (own, producer) = (self.clients.entry(name.to_owned()).or_default(), name.to_owned());
        let is_transactional = spec.configs.contains_key(TRANSACTIONAL_ID);
        let encoding = act.options.of_producer().encoding.or(own.options.of_producer().encoding);
        let encoding = encoding.map(|encoding| encoding.value.to_owned());
        own.is_gone |= act.is(Verb::Crash) || act.is(Verb::Close);
        own.is_in_transaction &= !(act.is(Verb::Commit) || act.is(Verb::Abort));
        Ok(vec![match act.verb.does {
            Verb::Send | Verb::Tombstone => {
                let Some(mut workload) = sending::workload(&self.story, act, encoding.as_deref())? else {
                    let begin = if is_transactional && !own.is_in_transaction { own.begin(name) } else { Vec::new() };
                    return Ok(
                        [begin, sending::records(&self.story, act, name, encoding.as_deref(), &mut self.sent)].concat()
                    );
                };
                if let Some(warning) = sending::mixed_nulls(act) {
                    self.report.warn(warning);
                }
                if is_transactional && !own.is_in_transaction {
                    workload.records_per_transaction.get_or_insert(1);
                    own.is_initialized = true;
                }
                if let Some(old) = own.stream.as_ref().filter(|old| {
                    self.story.infers
                        && own.is_streaming
                        && (&old.topic, old.partition) != (&workload.topic, workload.partition)
                }) {
                    let message = format!(
                        "This action stops the stream of records that {name} is already sending to {}.",
                        old.topic
                    );
                    self.report.warn(act.place.problem(
                        message,
                        "Use one producer for each stream, or add a stop-sending action before this line.",
                    ));
                }
                (own.is_streaming, own.stream) = (sending::length(&workload).is_none(), Some(workload));
                Command::SetWorkload { producer, workload: own.stream.clone() }
            }
            Verb::StopSending | Verb::ResumeSending if own.stream.is_none() => return Ok(Vec::new()),
            Verb::StopSending => {
                own.is_streaming = false;
                return Ok(from_table(Verb::StopSending, name));
            }
            Verb::ResumeSending => {
                own.is_streaming = own.stream.as_ref().is_some_and(|it| sending::length(it).is_none());
                Command::ResumeWorkload { producer }
            }
            Verb::Restart => {
                (own.is_initialized, own.is_in_transaction, own.is_gone) = (is_transactional, false, false);
                match own.spec {
                    Some(_) => spec = restarts::producer(spec, &act.options)?,
                    None => spec.workload = own.stream.clone().filter(|_| own.is_streaming),
                }
                return Ok(actions::restart_producer(spec));
            }
            Verb::Begin => return Ok(own.begin(name)),
            Verb::Init if std::mem::replace(&mut own.is_initialized, true) => return Ok(Vec::new()),
            verb => return Ok(from_table(verb, name)),
        }])
    }

    /// Handles a seek without a partition, which applies to all partitions that the consumer currently owns.
    fn seek_all(&mut self, act: &Act, name: &str, snapshot: &Snapshot) -> Result<Vec<Command>, Diagnostic> {
        let seek = self.on_consumer(act, name)?;
        let options = &self.clients.entry(name.to_owned()).or_default().options;
        let has_none = |name: &str| {
            let consumer = snapshot.consumers.iter().rfind(|it| &*it.name == name);
            consumer.is_some_and(|it| it.positions.is_empty() && !actions::has_ended(it))
        };
        let own = options.of_consumer();
        if own.is_share_consumer || !own.assign.is_empty() || !has_none(name) {
            return Ok(vec![seek]);
        }
        // A member without partitions is not an error if another consumer in the same action has partitions.
        Ok(if act.subjects.iter().all(|name| has_none(name)) { Vec::new() } else { vec![seek] })
    }

    /// Builds a pause or resume command. A topic name selects the partitions of that topic that the consumer owns.
    fn pause_or_resume(&self, act: &Act, name: &str, snapshot: &Snapshot) -> Option<Command> {
        let positions = &snapshot.consumers.iter().rfind(|it| &*it.name == name)?.positions;
        let (consumer, mut partitions) = (name.to_owned(), Vec::new());
        for target in act.options.of_send().topics {
            if self.story.target(target).1.is_some() {
                partitions.push(target.clone());
            }
            let owned = positions.iter().filter(|it| *it.topic == **target);
            partitions.extend(owned.map(|it| format!("{target}-{}", it.partition)));
        }
        match act.verb.does {
            _ if partitions.is_empty() => None,
            Verb::Pause => Some(Command::Pause { consumer, partitions }),
            _ => Some(Command::Resume { consumer, partitions }),
        }
    }

    fn assign(&self, act: &Act, name: &str, snapshot: &Snapshot) -> Command {
        let partitions = act.options.of_send().topics.iter().flat_map(|target| {
            let (topic, numbers) = self.partitions(target, snapshot);
            numbers.map(move |number| format!("{topic}-{number}"))
        });
        Command::Assign { consumer: name.to_owned(), partitions: partitions.collect() }
    }

    fn on_consumer(&mut self, act: &Act, name: &str) -> Result<Command, Diagnostic> {
        let given = act.options.of_action();
        if act.verb.does == Verb::CommitOffsets && (given.topic.is_some() || given.offset.is_some()) {
            let Some((target, offset)) = given.topic.zip(given.offset) else {
                let hint = format!("Write both, as in \"{name} commit orders-0 40\", or neither.");
                return Err(act.place.problem("This commit needs a partition and an offset.", hint));
            };
            let (topic, partition) = self.story.target(target);
            let offsets = BTreeMap::from([(format!("{topic}-{}", partition.unwrap_or(0)), offset)]);
            return Ok(Command::CommitSync { consumer: name.to_owned(), offsets: Some(offsets) });
        }
        if let Some(command) = from_table(act.verb.does, name).pop() {
            return Ok(command);
        }
        let (own, consumer, options) =
            (self.clients.entry(name.to_owned()).or_default(), name.to_owned(), &act.options);
        let usual = clients::processing(&own.options).unwrap_or_default();
        Ok(match act.verb.does {
            Verb::LeaveGroup => removal::leave_group(consumer),
            Verb::SlowDown => Command::SetProcessing {
                consumer,
                time: Duration(options.of_consumer().processing.unwrap_or(usual.0 + 3 * SECOND)),
            },
            Verb::SpeedUp => Command::SetProcessing { consumer, time: usual },
            Verb::Rewind => Command::SeekToBeginning { consumer, partitions: Vec::new() },
            Verb::SeekToEnd => Command::SeekToEnd { consumer, partitions: Vec::new() },
            Verb::Subscribe => actions::subscribe(consumer, options.of_consumer().topics.to_vec()),
            Verb::Seek => {
                let (topic, partition) = self.story.target(options.of_action().topic.unwrap_or_default());
                Command::Seek {
                    consumer,
                    topic: topic.to_owned(),
                    partition: partition.unwrap_or(0),
                    offset: options.of_action().offset.unwrap_or(0),
                }
            }
            _ => {
                own.options.extend(options);
                clients::consumer(&self.story, name, &own.options, false, &mut self.report)?
            }
        })
    }

    /// Resolves a topic or partition name to the topic and a range of partition numbers.
    fn partitions<'n>(&self, name: &'n str, snapshot: &Snapshot) -> (&'n str, Range<u32>) {
        let (topic, number) = self.story.target(name);
        let count = snapshot.topics.iter().find(|it| &*it.name == topic).map_or(0, |it| it.partitions.len() as u32);
        (topic, number.map_or(0..count, |number| number..number + 1))
    }

    fn on_log(&self, act: &Act, does: Verb, subject: &str, snapshot: &Snapshot) -> Result<Vec<Command>, Diagnostic> {
        let ((name, numbers), own) = (self.partitions(subject, snapshot), act.options.of_action());
        let topic = || name.to_owned();
        let reassign = || {
            let moved = self.reassignments(act, subject, snapshot);
            moved.map(|partitions| Command::Reassign { partitions, allow_replication_factor_change: None })
        };
        Ok(match does {
            Verb::Set | Verb::AddPartition => {
                let count = own.partitions.or(act.grows().then_some(numbers.end + 1));
                let moved = own.replication_factor.map(|_| reassign()).transpose()?;
                let grow = count.map(|count| actions::grow(name, count));
                [moved, grow, alter(Some(topic()), None, &act.options)].into_iter().flatten().collect()
            }
            Verb::Reassign => vec![reassign()?],
            Verb::DeleteRecords => {
                let before_offset = own.before.map_or(-1, |offset| offset as i64);
                numbers.map(|partition| Command::DeleteRecords { topic: topic(), partition, before_offset }).collect()
            }
            Verb::Delete => Vec::from_iter(does.command(Target::Topic(topic()))),
            verb => numbers
                .flat_map(|number| offered(snapshot, verb, &|state| actions::partition(state, name, number)))
                .collect(),
        })
    }

    /// Returns the new replicas of each partition. All listed brokers are used unless a replication factor is set.
    fn reassignments(&self, act: &Act, subject: &str, snapshot: &Snapshot) -> Result<Vec<Reassignment>, Diagnostic> {
        let ((name, numbers), own) = (self.partitions(subject, snapshot), act.options.of_action());
        let Some((factor, topic)) = own.replication_factor.zip(snapshot.topics.iter().find(|it| &*it.name == name))
        else {
            let moved = |partition| Reassignment { topic: name.to_owned(), partition, replicas: ids(own.replicas) };
            return Ok(numbers.map(moved).collect());
        };
        let all = placement::spread(snapshot, topic, &ids(own.replicas), factor.value).map_err(|message| {
            factor.value_place.problem(message, "Use more brokers, or a lower replication factor.")
        })?;
        Ok(all.into_iter().filter(|moved| numbers.contains(&moved.partition)).collect())
    }

    fn on_cluster(&self, act: &Act, cursor: &Cursor) -> Result<Vec<Command>, Diagnostic> {
        let limit = |time| Command::SetBatchTime { time, is_stalled: act.is(Verb::Stall) };
        Ok(match act.verb.does {
            Verb::Throttle => throttle(act, &cursor.simulation.snapshot(0)),
            Verb::Set => {
                let time = self.batch_time(&act.options, cursor)?;
                let changes_limit = time.is_some() || act.options.unset().any(|name| name == DRAIN.0);
                alter(None, None, &act.options).into_iter().chain(changes_limit.then(|| limit(time))).collect()
            }
            _ => vec![limit(self.batch_time(&self.story.cluster, cursor)?)],
        })
    }

    /// Returns the time per batch at the `drain` rate. With `producer=`, it uses that producer's current batch size.
    fn batch_time(&self, options: &Options, cursor: &Cursor) -> Result<Option<Duration>, Diagnostic> {
        let own = options.of_cluster();
        let Some(producer) = own.producer else { return Ok(sending::batch_time(&self.story.opening(), options)) };
        let Some(batch) = cursor.full_batch(producer.value) else {
            let message =
                format!("No producer named {} has sent a stream of records before this action.", producer.value);
            return Err(producer
                .value_place
                .problem(message, "Use the name of a producer that sends with rate= or every=."));
        };
        Ok(own.drain.map(|drain| batch.time_at(drain)))
    }

    /// Whether any running producer is sending an endless stream.
    pub fn is_streaming(&self) -> bool {
        self.clients.values().any(|client| client.is_streaming && !client.is_gone)
    }
}

impl Client {
    fn begin(&mut self, name: &str) -> Vec<Command> {
        self.is_in_transaction = true;
        from_table(Verb::Begin, name)
    }
}

/// Returns the standard command that applies `verb` to a client.
fn from_table(verb: Verb, client: &str) -> Vec<Command> {
    Vec::from_iter(verb.command(Target::Client(client.to_owned())))
}

/// Builds the command for `resume`. If the consumer is already polling, this resumes all of its paused partitions.
fn resume(name: &str, snapshot: &Snapshot) -> Command {
    let polling = snapshot.consumers.iter().rfind(|it| &*it.name == name).filter(|it| !it.is_paused);
    let paused = polling.and_then(|it| it.membership.as_ref()).map_or(&[][..], |it| &it.paused);
    let (consumer, partitions) = (name.to_owned(), Vec::from_iter(paused.iter().map(ToString::to_string)));
    if partitions.is_empty() { Command::ResumePoll { consumer } } else { Command::Resume { consumer, partitions } }
}

fn on_broker(act: &Act, verb: Verb, broker: u32, snapshot: &Snapshot) -> Vec<Command> {
    let is_frozen = snapshot.brokers.iter().any(|it| it.id == broker && it.state == BrokerState::Paused);
    let verb = match verb {
        Verb::SlowDown => {
            return vec![Command::SlowDisk { broker, time: Duration(act.options.of_action().time.unwrap_or(SECOND)) }];
        }
        Verb::SpeedUp => return vec![Command::SlowDisk { broker, time: Duration::ZERO }],
        Verb::Set => return Vec::from_iter(alter(None, Some(broker), &act.options)),
        Verb::Restart => Verb::Start,
        Verb::ResumeFetching if is_frozen => Verb::Unfreeze,
        verb => verb,
    };
    offered(snapshot, verb, &|state| actions::broker(state, broker))
}

fn offered(snapshot: &Snapshot, verb: Verb, offers: &dyn Fn(State<'_>) -> Vec<Offer>) -> Vec<Command> {
    commands_of(verb, offers(State { snapshot, last: snapshot, starts: &Starts::default() }))
}

fn commands_of(verb: Verb, offers: Vec<Offer>) -> Vec<Command> {
    offers.into_iter().find(|offer| offer.verb == verb).and_then(|offer| offer.commands.ok()).unwrap_or_default()
}

fn throttle(act: &Act, snapshot: &Snapshot) -> Vec<Command> {
    let rate = act.options.of_action().throttle.map_or(0, Rate::per_second);
    offered(snapshot, Verb::Throttle, &|state| vec![actions::throttle(state, rate)])
}

fn ids(numbers: &[u64]) -> Vec<u32> {
    numbers.iter().map(|id| *id as u32).collect()
}

fn alter(topic: Option<String>, broker: Option<u32>, options: &Options) -> Option<Command> {
    let set = configs::map(options);
    let delete = Vec::from_iter(options.unset().filter(|name| *name != DRAIN.0).map(str::to_owned));
    if set.is_empty() && delete.is_empty() {
        return None;
    }
    let mut command = Command::AlterConfigs { topic, broker, set, delete };
    engine::spelling::read_command(&mut command);
    Some(command)
}

fn is_frozen(snapshot: &Snapshot, name: &str) -> bool {
    let producers = snapshot.producers.iter().map(|it| (&it.name, it.process));
    let mut all = producers.chain(snapshot.consumers.iter().map(|it| (&it.name, it.process)));
    all.any(|(own, process)| &**own == name && process == ClientProcess::Frozen)
}
