//! Copies a scenario (the definition of a simulation) and adds the topics and clients that are created while it runs.
//! Other code can then treat them as if the scenario had declared them.

use engine::scenario::{ConsumerSpec, Plan, Scripted, TopicSpec};
use engine::timeline::TimedCommand;
use engine::{Command, Duration, InputError, Scenario, Time};
use ordering::Order;

use crate::variation::carry::{carry, follow_workload};
use crate::variation::current::{current, topic};

/// The topics and clients that scripted and user commands create during a simulation run.
#[derive(Clone, Debug)]
pub struct Added {
    /// The scenario, extended with the added topics and clients. Call [`Added::undeclare`] before running it.
    pub whole: Scenario,
    topics: Vec<String>,
    clients: Vec<String>,
    /// The producers that get their first workload after they have started.
    late_workloads: Vec<String>,
}

/// Returns the scenario, extended with every topic and client that the run creates (see [`Added::whole`]).
pub fn with_added(scenario: &Scenario, commands: &[TimedCommand]) -> Scenario {
    Added::of(scenario, &additions(scenario, commands, Time::MAX)).whole
}

/// Returns the commands that may add a topic, client or workload, oldest first. Includes both scripted and user
/// commands, but none after the time `until`.
pub fn additions<'a>(scenario: &'a Scenario, commands: &'a [TimedCommand], until: Time) -> Vec<(Time, &'a Command)> {
    let adds = |command: &Command| match command {
        Command::CreateTopic { .. } | Command::Producer(_) | Command::Consumer(_) | Command::ShareConsumer(_) => true,
        Command::SetWorkload { workload, .. } => workload.is_some(),
        _ => false,
    };
    let scripted = scenario.script.iter().filter(|it| adds(&it.command) && scenario.includes(&it.only));
    let given = commands.iter().filter(|it| adds(&it.command)).map(|it| (it.moment.time, &*it.command));
    let mut all: Vec<_> = scripted.map(|it| (Time(it.at.0), &it.command)).chain(given).collect();
    all.retain(|(time, _)| *time <= until);
    all.order_by_key(|(time, _)| *time);
    all
}

impl Added {
    /// Extends a copy of the scenario with these [`additions`].
    pub fn of(scenario: &Scenario, additions: &[(Time, &Command)]) -> Added {
        let mut added =
            Added { whole: scenario.clone(), topics: Vec::new(), clients: Vec::new(), late_workloads: Vec::new() };
        added.extend(additions);
        added
    }

    /// Copies the scenario and adds the topics and clients that the setting `name` should also apply to.
    pub fn for_setting(scenario: &Scenario, commands: &[TimedCommand], name: &str) -> Added {
        let mut additions = additions(scenario, commands, Time::MAX);
        match name {
            // `members` is the initial size of a declared group, so it does not include members that join later.
            "members" if current(scenario, name).is_some() => additions.clear(),
            // Exclude workloads that start later, because records sent before them need their own transaction calls.
            "transactions" => additions.retain(|(_, command)| !matches!(command, Command::SetWorkload { .. })),
            _ => {}
        }
        Added::of(scenario, &additions)
    }

    pub fn is_empty(&self) -> bool {
        self.topics.is_empty() && self.clients.is_empty() && self.late_workloads.is_empty()
    }

    /// Adds the topics, clients and workloads that `whole` does not declare yet.
    pub fn extend(&mut self, additions: &[(Time, &Command)]) {
        let whole = &mut self.whole;
        for &(time, command) in additions {
            match command {
                Command::Producer(spec) if !declares(whole, &spec.name) => {
                    self.clients.push(spec.name.clone());
                    whole.producers.push(spec.clone());
                }
                Command::Consumer(spec) if !declares(whole, &spec.name) => {
                    self.clients.push(spec.name.clone());
                    whole.consumers.push(ConsumerSpec { start: Some(Duration(time.0)), ..spec.clone() });
                }
                Command::ShareConsumer(spec) if !declares(whole, &spec.name) => {
                    self.clients.push(spec.name.clone());
                    whole.share_consumers.push(spec.clone());
                }
                Command::SetWorkload { producer, workload } => {
                    let instances = whole.producers.iter_mut().filter(|spec| spec.name == *producer);
                    if let [spec] = &mut Vec::from_iter(instances)[..]
                        && spec.workload.is_none()
                    {
                        self.late_workloads.push(producer.clone());
                        spec.workload.clone_from(workload);
                    }
                }
                _ => {
                    let is_new = |new: &TopicSpec| whole.topics.iter().all(|topic| topic.name != new.name);
                    if let Some(new) = created_topic(command).filter(is_new) {
                        self.topics.push(new.name.clone());
                        whole.topics.push(new);
                    }
                }
            }
        }
    }

    /// Converts a modified [`Added::whole`] into a runnable scenario. The added topics and clients are no longer
    /// declared. Commands create them during the run instead, with the modifications applied.
    pub fn undeclare(&self, varied: &Scenario) -> Scenario {
        let mut result = varied.clone();
        result.topics.retain(|spec| !self.topics.contains(&spec.name));
        result.producers.retain(|spec| !self.clients.contains(&spec.name));
        result.consumers.retain(|spec| !self.clients.contains(&spec.name));
        result.share_consumers.retain(|spec| !self.clients.contains(&spec.name));
        let late = result.producers.iter_mut().filter(|spec| self.late_workloads.contains(&spec.name));
        late.for_each(|spec| spec.workload = None);
        self.vary_script(&mut result.script, varied);
        // If a group is created during the run, its extra members join at the same time as its first member.
        let is_copy = |spec: &mut ConsumerSpec| !self.clients.is_empty() && !declares(&self.whole, &spec.name);
        for mut spec in result.consumers.extract_if(.., is_copy) {
            let at = spec.start.take().unwrap_or_default();
            result.script.push(Scripted::new(at, None, Command::Consumer(spec)));
        }
        result
    }

    fn vary_script(&self, script: &mut Vec<Scripted>, varied: &Scenario) {
        let mut unstarted = self.clients.clone();
        script.retain_mut(|entry| {
            match &mut entry.command {
                // Enabling transactions adds an `initTransactions` call at time 0. Drop that call if the producer
                // starts later.
                Command::InitTransactions { producer, .. } => return entry.at.0 > 0 || !unstarted.contains(producer),
                Command::Producer(spec) => {
                    let is_first = unstarted.contains(&spec.name) && varied.includes(&entry.only);
                    if let Some(declared) = varied.producers.iter().find(|it| is_first && it.name == spec.name) {
                        spec.workload = spec.workload.take().and(declared.workload.clone());
                    }
                    unstarted.retain(|name| *name != spec.name);
                    spec.workload.iter_mut().for_each(|own| follow_workload(own, &spec.name, &self.whole, varied));
                }
                Command::SetWorkload { producer, workload: Some(own) } => {
                    follow_workload(own, producer, &self.whole, varied);
                }
                command => follow_topic(command, &self.whole, varied),
            }
            true
        });
    }

    /// Returns an error if a modification has made [`Added::whole`] invalid, for example because of an added client.
    pub fn check(&self, varied: &Scenario) -> Result<(), InputError> {
        if Plan::new(&self.whole).is_ok() {
            Plan::new(varied)?;
        }
        Ok(())
    }

    /// Validates `varied`, a modified [`Added::whole`]. Returns a scenario and commands that repeat the simulation run
    /// with the modifications.
    pub fn run(
        &self,
        varied: &Scenario,
        commands: &[TimedCommand],
    ) -> Result<(Scenario, Vec<TimedCommand>), InputError> {
        self.check(varied)?;
        Ok((self.undeclare(varied), carry(&self.whole, varied, commands)))
    }
}

fn declares(scenario: &Scenario, client: &str) -> bool {
    scenario.producers.iter().any(|spec| spec.name == client)
        || scenario.consumers.iter().any(|spec| spec.name == client)
        || scenario.share_consumers.iter().any(|spec| spec.name == client)
}

fn created_topic(command: &Command) -> Option<TopicSpec> {
    let Command::CreateTopic { topic, partitions, replication_factor, assignment, configs } = command else {
        return None;
    };
    let count = |given: &Option<i32>| given.and_then(|count| count.try_into().ok());
    Some(TopicSpec {
        name: topic.clone(),
        partitions: count(partitions),
        replication_factor: count(replication_factor),
        assignment: assignment.clone(),
        configs: configs.clone(),
        ..TopicSpec::default()
    })
}

/// Updates a command that creates a topic, if the topic's definition differs between `from` and `to`.
pub(super) fn follow_topic(command: &mut Command, from: &Scenario, to: &Scenario) {
    let Some(old) = created_topic(command).filter(|old| topic(from, &old.name) == Some(old)) else { return };
    let Some(new) = topic(to, &old.name).filter(|new| **new != old).cloned() else { return };
    let [partitions, replication_factor] = [new.partitions, new.replication_factor].map(|count| count?.try_into().ok());
    let TopicSpec { name, assignment, configs, .. } = new;
    *command = Command::CreateTopic { topic: name, partitions, replication_factor, assignment, configs };
}
