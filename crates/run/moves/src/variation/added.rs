//! Lets views and variations treat the topics and clients that a run adds as if its scenario declared them.

use engine::scenario::{ConsumerSpec, Plan, Scripted, TopicSpec};
use engine::sorting::Order;
use engine::timeline::TimedCommand;
use engine::{Command, Duration, InputError, Scenario, Time};

use crate::variation::carry::{carry, follow_workload};
use crate::variation::current::{current, topic};

/// What the script and the commands of a run add to its scenario.
#[derive(Clone, Debug)]
pub struct Added {
    /// The scenario, also declaring what is added. It is for reading and varying; [`Added::undeclare`] makes it run.
    pub whole: Scenario,
    topics: Vec<String>,
    clients: Vec<String>,
    /// The producers that get their first workload after they have started.
    late_workloads: Vec<String>,
}

/// [`Added::whole`] for an entire run.
pub fn with_added(scenario: &Scenario, commands: &[TimedCommand]) -> Scenario {
    Added::of(scenario, &additions(scenario, commands, Time::MAX)).whole
}

/// The script's and the user's commands up to `until` that may add something, oldest first.
pub fn additions<'a>(scenario: &'a Scenario, commands: &'a [TimedCommand], until: Time) -> Vec<(Time, &'a Command)> {
    let adds = |command: &Command| match command {
        Command::CreateTopic { .. } | Command::Producer(_) | Command::Consumer(_) | Command::ShareConsumer(_) => true,
        Command::SetWorkload { workload: Some(workload), .. } => !engine::resumes_sending(workload),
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
    /// Declares these [`additions`].
    pub fn of(scenario: &Scenario, additions: &[(Time, &Command)]) -> Added {
        let mut added =
            Added { whole: scenario.clone(), topics: Vec::new(), clients: Vec::new(), late_workloads: Vec::new() };
        added.extend(additions);
        added
    }

    /// Declares what the setting with this name should reach.
    pub fn for_setting(scenario: &Scenario, commands: &[TimedCommand], name: &str) -> Added {
        let mut additions = additions(scenario, commands, Time::MAX);
        match name {
            // This is the number that a declared group starts with, so added members come on top of it.
            "members" if current(scenario, name).is_some() => additions.clear(),
            // Sends before a late workload need transactional calls of their own.
            "transactions" => additions.retain(|(_, command)| !matches!(command, Command::SetWorkload { .. })),
            _ => {}
        }
        Added::of(scenario, &additions)
    }

    pub fn is_empty(&self) -> bool {
        self.topics.is_empty() && self.clients.is_empty() && self.late_workloads.is_empty()
    }

    /// Declares those of the additions that are not declared yet.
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

    /// The scenario to run for a variation of [`Added::whole`]. What was added is added again, in its varied form.
    pub fn undeclare(&self, varied: &Scenario) -> Scenario {
        let mut result = varied.clone();
        result.topics.retain(|spec| !self.topics.contains(&spec.name));
        result.producers.retain(|spec| !self.clients.contains(&spec.name));
        result.consumers.retain(|spec| !self.clients.contains(&spec.name));
        result.share_consumers.retain(|spec| !self.clients.contains(&spec.name));
        let late = result.producers.iter_mut().filter(|spec| self.late_workloads.contains(&spec.name));
        late.for_each(|spec| spec.workload = None);
        self.vary_script(&mut result.script, varied);
        // More members for an added group join at the time of its first one.
        let is_copy = |spec: &mut ConsumerSpec| !self.clients.is_empty() && !declares(&self.whole, &spec.name);
        for mut spec in result.consumers.extract_if(.., is_copy) {
            let at = spec.start.take().unwrap_or_default();
            result.script.push(Scripted { at, command: Command::Consumer(spec), only: Vec::new() });
        }
        result
    }

    fn vary_script(&self, script: &mut Vec<Scripted>, varied: &Scenario) {
        let mut unstarted = self.clients.clone();
        script.retain_mut(|entry| {
            match &mut entry.command {
                // Switching transactions on has initialized the declared producer, which will not exist.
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

    /// Refuses a variation of [`Added::whole`] that has made it invalid, which may be due to an added client.
    pub fn check(&self, varied: &Scenario) -> Result<(), InputError> {
        if Plan::new(&self.whole).is_ok() {
            Plan::new(varied)?;
        }
        Ok(())
    }

    /// The checked scenario and the commands of the run under a variation of [`Added::whole`].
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

/// Makes a command that creates a topic of `from` create it as it is in `to`.
pub(super) fn follow_topic(command: &mut Command, from: &Scenario, to: &Scenario) {
    let Some(old) = created_topic(command).filter(|old| topic(from, &old.name) == Some(old)) else { return };
    let Some(new) = topic(to, &old.name).filter(|new| **new != old).cloned() else { return };
    let [partitions, replication_factor] = [new.partitions, new.replication_factor].map(|count| count?.try_into().ok());
    let TopicSpec { name, assignment, configs, .. } = new;
    *command = Command::CreateTopic { topic: name, partitions, replication_factor, assignment, configs };
}
