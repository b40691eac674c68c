//! Creates topics, brokers and clients in the middle of a simulation run. This happens when a declaration starts with a
//! time. With `infer=off`, it also happens when a name is first mentioned.
//!
//! With `infer=off`, the effect of a line depends only on the simulation state, and not on earlier lines. The
//! playground can therefore record a click as a script line without reading the rest of its script.

use std::rc::Rc;

use course::Diagnostic;
use engine::scenario::{ConsumerSpec, ShareConsumerSpec};
use engine::transaction::ClientState;
use engine::{Command, Snapshot};
use moves::actions::{self, Verb};
use moves::variation;

use super::ActionCompiler;
use crate::compile::{Cursor, clients, configs, restarts, sending};
use crate::names;
use crate::options::{Options, Setting};
use crate::story::{Act, Thing, find, split_partition};
use crate::verbs::Role;

const USUAL_PARTITIONS: u32 = 3;

impl ActionCompiler {
    /// Loads a producer's state from the simulation. A new producer uses the options of the line that mentions it.
    pub(super) fn recall(&mut self, act: &Act, name: &str, cursor: &Cursor) {
        let (own, now) = (self.clients.entry(name.to_owned()).or_default(), cursor.moment());
        let Some(spec) = cursor.starts.producer(name, now) else {
            own.options = act.options.clone();
            let mut of_line = self.story.acts_of(Role::Producer, name).filter(|it| it.place.line == act.place.line);
            if act.options.of_client().transactions.is_none() && of_line.any(Act::needs_transactions) {
                own.options.imply("transactions", "on", act.place);
            }
            return;
        };
        let snapshot = cursor.simulation.snapshot(0);
        let state = snapshot.producers.iter().rfind(|it| &*it.name == name).and_then(|it| it.client_state);
        own.is_initialized = state != Some(ClientState::Uninitialized) && !act.is(Verb::Init);
        own.is_in_transaction = !matches!(state, None | Some(ClientState::Uninitialized | ClientState::Ready));
        own.is_streaming = spec.workload.as_ref().is_some_and(|it| sending::length(it).is_none());
        own.stream = cursor.starts.last_workload(name, now);
        // A transaction that the workload opened does not count as opened by the application.
        own.is_in_transaction &=
            !(act.is_stream() && spec.workload.iter().any(|it| it.records_per_transaction.is_some()));
        own.spec = Some(spec);
        let is_new = find(&self.story.producers, name).is_some_and(|thing| thing.place.line == act.place.line);
        let describes = |it: &&Rc<Setting>| it.is_config || names::is_one_of(&it.name, "client transactions");
        if let Some(option) = act.options.0.iter().find(describes).filter(|_| act.is(Verb::Send) && !is_new) {
            let message = format!("{name} is already running, so {} has no effect here.", option.name);
            self.report.warn(option.place.problem(message, format!("Put it on a line such as: {name} restart")));
        }
    }

    /// Creates the topics and clients that an action mentions for the first time, unless the action itself starts them.
    pub(super) fn arrivals(&mut self, act: &Act, name: &str, cursor: &Cursor) -> Result<Vec<Command>, Diagnostic> {
        let snapshot = cursor.simulation.snapshot(0);
        let mut commands = if name == act.subjects[0] { self.new_topics(act, &snapshot) } else { Vec::new() };
        let starts_it = matches!(act.verb.does, Verb::Create | Verb::Start | Verb::Restart | Verb::AddConsumer)
            || (act.role == Role::Producer && sending::workload(&self.story, act, None)?.is_some());
        if starts_it || exists(&snapshot, name) {
            return Ok(commands);
        }
        match act.role {
            Role::Broker => commands.extend(names::broker(name).map(|broker| Command::StartBroker { broker })),
            Role::Producer => commands.push(Command::Producer(self.producer(name)?)),
            Role::Consumer => {
                commands.push(self.join(&Act { options: Options::default(), ..act.clone() }, name, cursor)?)
            }
            _ => {}
        }
        Ok(commands)
    }

    fn new_topics(&self, act: &Act, snapshot: &Snapshot) -> Vec<Command> {
        let mut of_line = self.story.acts.iter().filter(|it| it.place.line == act.place.line);
        let is_first = of_line.next().is_some_and(|first| first.place == act.place);
        if !is_first || act.is(Verb::Command) || (act.is(Verb::Create) && act.role == Role::Topic) {
            return Vec::new();
        }
        let is_new = |thing: &&Thing| thing.is_late && thing.place.line == act.place.line;
        let partitions = self.story.partitions.iter().filter(is_new).filter_map(|it| split_partition(&it.name));
        let missing = self.story.topics.iter().filter(is_new).filter(|topic| !has_topic(snapshot, &topic.name));
        let create = |name: &str| {
            let needed = partitions.clone().filter(|(topic, _)| *topic == name).map(|(_, number)| number + 1);
            create_topic(name, needed.fold(USUAL_PARTITIONS, u32::max), &Options::default(), snapshot)
        };
        missing.map(|topic| create(&topic.name)).collect()
    }

    /// Returns the commands for a declaration that starts with a time, such as `5s topic orders`.
    pub(super) fn create(&mut self, act: &Act, name: &str, cursor: &Cursor) -> Result<Vec<Command>, Diagnostic> {
        let (snapshot, topic) = (cursor.simulation.snapshot(0), act.options.of_topic());
        Ok(match act.role {
            Role::Topic if has_topic(&snapshot, name) && !act.options.0.is_empty() && topic.replicas.is_empty() => {
                self.on_log(act, Verb::Set, name, &snapshot)?
            }
            Role::Topic => {
                vec![create_topic(name, topic.partitions.unwrap_or(USUAL_PARTITIONS), &act.options, &snapshot)]
            }
            Role::Producer => {
                let own = self.clients.entry(name.to_owned()).or_default();
                let options = if own.spec.is_some() { act.options.clone() } else { own.options.clone() };
                *own = super::Client { options, ..Default::default() };
                vec![Command::Producer(self.producer(name)?)]
            }
            Role::Consumer => {
                let of_group = clients::group_configs(&act.options, false).filter(|_| name == act.subjects[0]);
                of_group.into_iter().chain([self.new_consumer(act, name, act.options.clone(), &snapshot)?]).collect()
            }
            _ => Vec::from_iter(names::broker(name).map(|broker| Command::StartBroker { broker })),
        })
    }

    /// Starts a consumer with its previous configs. A new consumer copies the configs of its group's newest member.
    pub(super) fn join(&mut self, act: &Act, name: &str, cursor: &Cursor) -> Result<Command, Diagnostic> {
        let (starts, now) = (&cursor.starts, cursor.moment());
        let declared = find(&self.story.consumers, name).filter(|thing| !thing.is_late);
        let group = act.options.of_consumer().group.or(starts.groups(now).last()).unwrap_or("group-1");
        let peer = starts.latest_member(group, now).filter(|_| declared.is_none());
        for model in [name].into_iter().chain(peer) {
            if let Some(mut spec) = starts.consumer(model, now) {
                if model != name {
                    spec = ConsumerSpec { copy_to: None, ..variation::copy_member(spec, name.to_owned()) };
                }
                return restarts::consumer(&self.story, spec, &act.options, &mut self.report).map(Command::Consumer);
            }
            if let Some(spec) = starts.share_consumer(model, now) {
                let spec = ShareConsumerSpec { name: name.to_owned(), ..spec };
                return Ok(Command::ShareConsumer(restarts::share_consumer(spec, &act.options)));
            }
        }
        let mut options = act.options.clone();
        options.imply("group", group, act.place);
        let options = declared.map_or(options, |thing| thing.options.clone());
        self.new_consumer(act, name, options, &cursor.simulation.snapshot(0))
    }

    /// Starts a new consumer. By default, it reads all topics that exist at that time.
    fn new_consumer(
        &mut self,
        act: &Act,
        name: &str,
        mut options: Options,
        snapshot: &Snapshot,
    ) -> Result<Command, Diagnostic> {
        let own = options.of_consumer();
        if own.topics.is_empty() && own.assign.is_empty() {
            let topics = snapshot.topics.iter().filter(|it| !it.is_internal && own.output != Some(&it.name));
            options.imply_list("topics", topics.map(|topic| topic.name.to_string()).collect(), act.place);
            if options.of_consumer().topics.is_empty() {
                return Err(act.place.problem(format!("{name} has no topic to read."), "Add topics=NAME."));
            }
        }
        let command = clients::consumer(&self.story, name, &options, false, &mut self.report);
        self.clients.entry(name.to_owned()).or_default().options = options;
        command
    }
}

/// Whether a client or a broker has this name.
pub fn exists(snapshot: &Snapshot, name: &str) -> bool {
    snapshot.producers.iter().any(|producer| &*producer.name == name)
        || snapshot.consumers.iter().any(|consumer| &*consumer.name == name)
        || snapshot.share_consumers.iter().any(|consumer| &*consumer.name == name)
        || snapshot.brokers.iter().any(|broker| Some(broker.id) == names::broker(name))
}

fn has_topic(snapshot: &Snapshot, name: &str) -> bool {
    snapshot.topics.iter().any(|topic| &*topic.name == name)
}

fn create_topic(name: &str, count: u32, options: &Options, snapshot: &Snapshot) -> Command {
    let mut configs = configs::map(options);
    if options.of_topic().compact == Some(true) {
        configs.entry("cleanup.policy".to_owned()).or_insert("compact".to_owned());
    }
    let (replication_factor, assignment) = match options.of_topic().replicas {
        [] => (Some(actions::usual_replication_factor(snapshot)), None),
        [factor] => (Some(*factor as i32), None),
        ids => (None, Some(vec![ids.iter().map(|id| *id as u32).collect(); count as usize])),
    };
    let partitions = assignment.is_none().then_some(count as i32);
    Command::CreateTopic { topic: name.to_owned(), partitions, replication_factor, assignment, configs }
}
