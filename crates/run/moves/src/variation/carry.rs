//! Adapts the commands of a run to a variation of its scenario.
//!
//! A client that a command starts has a model in the scenario: the client of the same name, or else a similar one.
//! Whatever it has in common with its model changes as the model does, and what sets it apart stays.

use std::rc::Rc;

use engine::scenario::{ConsumerApplication, ConsumerSpec, ProducerSpec, Scripted, Workload};
use engine::timeline::TimedCommand;
use engine::{Command, Moment, Scenario, Time};
use ordering::Order;

use crate::variation::calls::{Program, producer_of};
use crate::variation::clients::{consumer_mut, consumers, has_client, is_member, producers, script};
use crate::variation::configs::{self, Configs, INSTANCE_ID, TRANSACTIONAL_ID};
use crate::variation::current::{partition_count, racks, topic};
use crate::variation::{SWITCHES, current, members, set_consumer_library, transactions};

/// The commands of a run of `from`, for a run of `to`. Each keeps its time, and comes after everything else at it.
pub fn carry(from: &Scenario, to: &Scenario, commands: &[TimedCommand]) -> Vec<TimedCommand> {
    let mut carrier = Carrier::new(from, to, commands);
    let mut carried = Vec::new();
    for timed in commands {
        let moment = Moment { sequence: 0, ..timed.moment };
        let adapted = carrier.adapt(moment.time, &timed.command);
        carried.extend(adapted.into_iter().map(|command| TimedCommand { moment, command: Rc::new(command) }));
    }
    carried
}

/// Whether a command starts a client that is configured like its model in this scenario.
pub fn is_written_for(scenario: &Scenario, command: &Command) -> bool {
    let are_alike = |own: &Configs, other: &Configs| {
        own.keys().eq(other.keys()) && own.iter().all(|(name, value)| is_identity(name) || other[name] == *value)
    };
    match command {
        Command::Producer(spec) => producer_model(scenario, spec).is_some_and(|model| {
            model.client == spec.client
                && are_alike(&spec.configs, &model.configs)
                && are_alike(&spec.disabled_configs, &model.disabled_configs)
                && spec.application == model.application
                && spec.disabled_application == model.disabled_application
        }),
        Command::Consumer(spec) => consumer_model(scenario, spec).is_some_and(|model| {
            configs::consumer_library(model).id == configs::consumer_library(spec).id
                && are_alike(&spec.configs, &model.configs)
                && are_alike(&spec.disabled_configs, &model.disabled_configs)
                && spec.application == model.application
                && spec.disabled_application == model.disabled_application
        }),
        _ => false,
    }
}

/// Adapts commands one by one, in order of time.
pub struct Carrier<'a> {
    from: &'a Scenario,
    to: &'a Scenario,
    commands: &'a [TimedCommand],
    /// The switches that differ, with their values in `to`.
    switched: Vec<(&'static str, String)>,
    /// The producers whose transactions are switched.
    programs: Vec<Program>,
    /// The scripted commands that those have not followed yet, latest first.
    script: Vec<&'a Scripted>,
    /// Added consumers whose names are taken in `to`, with their new names.
    renamed: Vec<(String, String)>,
}

impl<'a> Carrier<'a> {
    fn new(from: &'a Scenario, to: &'a Scenario, commands: &'a [TimedCommand]) -> Carrier<'a> {
        let changed = |name: &'static str| {
            let value = current(to, name).filter(|value| value != "manual")?;
            (current(from, name)? != value).then_some((name, value))
        };
        let switched = SWITCHES.iter().filter_map(|switch| changed(switch.name)).collect();
        let mut script: Vec<&Scripted> = to.script.iter().filter(|entry| to.includes(&entry.only)).collect();
        script.order_by_key(|entry| entry.at);
        script.reverse();
        let mut carrier = Carrier { from, to, commands, switched, programs: Vec::new(), script, renamed: Vec::new() };
        if changed("transactions").is_some() {
            transactions::concerned(to).for_each(|spec| carrier.add_program(spec));
        }
        carrier
    }

    /// For the commands that follow `now` in a run that has these.
    pub fn after(from: &'a Scenario, to: &'a Scenario, commands: &'a [TimedCommand], now: Moment) -> Carrier<'a> {
        let mut carrier = Carrier::new(from, to, commands);
        for timed in commands.iter().take_while(|timed| timed.moment <= now) {
            carrier.adapt(timed.moment.time, &timed.command);
        }
        carrier
    }

    /// What takes the place of a command: nothing if it no longer applies, or several if it needs a transaction.
    pub fn adapt(&mut self, time: Time, command: &Command) -> Vec<Command> {
        while let Some(entry) = self.script.pop_if(|entry| entry.at.0 <= time.0) {
            self.programs.iter_mut().for_each(|program| program.follow(&entry.command));
        }
        let mut command = command.clone();
        crate::variation::added::follow_topic(&mut command, self.from, self.to);
        match &mut command {
            Command::Producer(spec) => self.producer(spec),
            Command::Consumer(spec) => self.consumer(spec),
            Command::SetWorkload { producer, workload: Some(workload) } => {
                follow_workload(workload, producer, self.from, self.to)
            }
            Command::Send { topic: name, partition, .. } => {
                let count = |scenario| topic(scenario, name).map_or(0, partition_count) as i32;
                // A send to a missing partition would block the producer.
                partition.take_if(|partition| (count(self.to)..count(self.from)).contains(partition));
            }
            Command::CreatePartitions { topic: name, partitions, .. } => {
                let count = |scenario| topic(scenario, name).map_or(0, partition_count) as i32;
                // The topic already has that many partitions in `to`, so Kafka would refuse the request.
                if count(self.from) < *partitions && *partitions <= count(self.to) {
                    return Vec::new();
                }
            }
            _ => {}
        }
        let is_start = matches!(command, Command::Consumer(_));
        if let Some(name) = consumer_mut(&mut command) {
            if has_client(self.from, name) && !has_client(self.to, name) {
                return Vec::new();
            }
            if let Some((_, new)) = self.renamed.iter().find(|(old, _)| old == name && !is_start) {
                name.clone_from(new);
            }
        }
        match self.programs.iter_mut().find(|program| Some(&program.name) == producer_of(&command)) {
            Some(program) => program.complete(command),
            None => vec![command],
        }
    }

    fn add_program(&mut self, spec: &ProducerSpec) {
        if self.programs.iter().all(|program| program.name != spec.name) {
            let mut all = script(self.to).chain(self.commands.iter().map(|timed| &*timed.command));
            let mut program = Program::new(&spec.name, &mut all);
            program.follow(&Command::Producer(spec.clone()));
            self.programs.push(program);
        }
    }

    fn producer(&mut self, spec: &mut ProducerSpec) {
        let Some(old) = producer_model(self.from, spec) else { return };
        let Some(new) = producers(self.to).find(|new| new.name == old.name) else { return };
        let is_instance = spec.name == old.name || configs::has_id(spec);
        let (old_id, new_id) = (old.configs.get(TRANSACTIONAL_ID), new.configs.get(TRANSACTIONAL_ID));
        if is_instance && spec.client == old.client {
            configs::set_library(spec, &new.client);
        }
        if let Some(workload) = &mut spec.workload {
            follow_workload(workload, &old.name, self.from, self.to);
        }
        if is_instance && old_id.is_some() != new_id.is_some() {
            transactions::set_of_producer(spec, new_id.map(String::as_str));
            self.add_program(spec);
        } else if let Some(id) = new_id.filter(|_| is_instance && spec.configs.get(TRANSACTIONAL_ID) == old_id) {
            configs::set(&mut spec.configs, TRANSACTIONAL_ID, id);
        }
        if is_instance || old.client == new.client {
            let client = std::mem::replace(&mut spec.client, new.client.clone());
            merge(&mut spec.configs, &old.configs, &new.configs);
            merge(&mut spec.disabled_configs, &old.disabled_configs, &new.disabled_configs);
            follow(&mut spec.application, &old.application, &new.application);
            follow(&mut spec.disabled_application, &old.disabled_application, &new.disabled_application);
            configs::set_library(spec, &client);
        }
    }

    fn consumer(&mut self, spec: &mut ConsumerSpec) {
        let before = spec.configs.clone();
        let model = consumer_model(self.from, spec);
        let varied = model.and_then(|old| consumers(self.to).find(|new| new.name == old.name));
        // The default assignor of another library is not a switch.
        let library = |spec: &ConsumerSpec| configs::consumer_library(spec).id;
        if let Some((old, new)) = model.zip(varied).filter(|(old, new)| library(old) != library(new)) {
            if library(spec) == library(old) {
                set_consumer_library(spec, library(new));
                merge_consumer(spec, old, new);
            }
            return;
        }
        for (name, value) in &self.switched {
            members::set(spec, name, value, racks(self.to).first().copied());
        }
        let unswitched = ConsumerSpec { configs: before, ..spec.clone() };
        if let Some(old) = consumer_model(self.from, &unswitched)
            && let Some(new) = consumers(self.to).find(|new| new.name == old.name)
        {
            merge_consumer(spec, old, new);
            follow(&mut spec.client, &old.client, &new.client);
            follow(&mut spec.processing, &old.processing, &new.processing);
            follow(&mut spec.listener, &old.listener, &new.listener);
            follow(&mut spec.behind, &old.behind, &new.behind);
        }
        if let Some(name) = self.new_name(&spec.name) {
            *spec = members::copy_member(spec.clone(), name);
        }
    }

    fn new_name(&mut self, name: &str) -> Option<String> {
        if let Some((_, new)) = self.renamed.iter().find(|(old, _)| old == name) {
            return Some(new.clone());
        }
        let is_taken = |name: &str| has_client(self.to, name) || self.renamed.iter().any(|(_, new)| new == name);
        if has_client(self.from, name) || !is_taken(name) {
            return None;
        }
        let new = members::names_after(name).find(|name| !is_taken(name))?;
        self.renamed.push((name.to_owned(), new.clone()));
        Some(new)
    }
}

fn producer_model<'a>(scenario: &'a Scenario, spec: &ProducerSpec) -> Option<&'a ProducerSpec> {
    let id = |spec: &ProducerSpec| spec.configs.get(TRANSACTIONAL_ID).cloned();
    let is_alike = |other: &&ProducerSpec| configs::has_id(other) == configs::has_id(spec);
    (producers(scenario).find(|other| other.name == spec.name)).or_else(|| {
        producers(scenario).filter(is_alike).min_by_key(|other| (id(other) != id(spec), other.client != spec.client))
    })
}

fn consumer_model<'a>(scenario: &'a Scenario, spec: &ConsumerSpec) -> Option<&'a ConsumerSpec> {
    let is_alike = |other: &&ConsumerSpec| {
        is_member(other) == is_member(spec) && configs::is_java(other) == configs::is_java(spec)
    };
    let distance = |other: &&ConsumerSpec| {
        (other.name != spec.name, other.configs.get("group.id") != spec.configs.get("group.id"))
    };
    consumers(scenario).filter(is_alike).min_by_key(distance)
}

fn is_identity(config: &str) -> bool {
    [INSTANCE_ID, TRANSACTIONAL_ID].contains(&config)
}

fn follow<T: Clone + PartialEq>(own: &mut T, old: &T, new: &T) {
    if own == old {
        own.clone_from(new);
    }
}

/// Changes a workload that a producer has in `from` to the one that it has in `to`.
pub(super) fn follow_workload(workload: &mut Workload, producer: &str, from: &Scenario, to: &Scenario) {
    let start = workload.start;
    let of = |scenario| {
        let own = producers(scenario).find(|spec| spec.name == producer)?.workload.clone()?;
        Some(Workload { start, ..own })
    };
    if let (Some(old), Some(new)) = (of(from), of(to)) {
        follow(workload, &old, &new);
    }
}

fn merge_consumer(own: &mut ConsumerSpec, old: &ConsumerSpec, new: &ConsumerSpec) {
    let is_pipeline = own.application.is_pipeline();
    let merge_application = |own: &mut ConsumerApplication, old: &ConsumerApplication, new: &ConsumerApplication| {
        follow(&mut own.commit, &old.commit, &new.commit);
        follow(&mut own.store_offsets, &old.store_offsets, &new.store_offsets);
        follow(&mut own.poll_ahead, &old.poll_ahead, &new.poll_ahead);
        if is_pipeline {
            follow(&mut own.output_topic, &old.output_topic, &new.output_topic);
            follow(&mut own.transactional_id_prefix, &old.transactional_id_prefix, &new.transactional_id_prefix);
            merge(&mut own.producer_configs, &old.producer_configs, &new.producer_configs);
        }
    };
    merge(&mut own.configs, &old.configs, &new.configs);
    merge(&mut own.disabled_configs, &old.disabled_configs, &new.disabled_configs);
    merge_application(&mut own.application, &old.application, &new.application);
    merge_application(&mut own.disabled_application, &old.disabled_application, &new.disabled_application);
}

fn merge(own: &mut Configs, old: &Configs, new: &Configs) {
    for name in old.keys().chain(new.keys()) {
        if own.get(name) == old.get(name) && !is_identity(name) {
            match new.get(name) {
                Some(value) => configs::set(own, name, value),
                None => drop(own.remove(name)),
            }
        }
    }
}
