//! Lets a variation reach the topics and clients that commands added to a run.

use engine::scenario::{Plan, TopicSpec};
use engine::timeline::TimedCommand;
use engine::{Command, InputError, Scenario};

use crate::variation::calls::producer_of;
use crate::variation::clients::has_client;
use crate::variation::current::topic;

/// A scenario that also declares what the commands create. Vary it, and [`crate::variation::carry()`] the commands
/// between the two.
pub fn with_added(scenario: &Scenario, commands: &[TimedCommand]) -> Scenario {
    let mut whole = scenario.clone();
    for timed in commands {
        match &*timed.command {
            Command::Producer(spec) if !has_client(&whole, &spec.name) => whole.producers.push(spec.clone()),
            Command::Consumer(spec) if !has_client(&whole, &spec.name) => whole.consumers.push(spec.clone()),
            command => {
                let new = created_topic(command).filter(|new| topic(&whole, &new.name).is_none());
                whole.topics.extend(new);
            }
        }
    }
    whole
}

/// Takes what [`with_added`] put into `whole` out of its variation again.
///
/// # Errors
/// The variation has made the scenario invalid, which may be due to an added client.
pub fn without_added(scenario: &Scenario, whole: &Scenario, varied: &Scenario) -> Result<Scenario, InputError> {
    if Plan::new(whole).is_ok() {
        Plan::new(varied)?;
    }
    let is_added = |name: &String| has_client(whole, name) && !has_client(scenario, name);
    let mut result = varied.clone();
    result.topics.truncate(scenario.topics.len());
    result.producers.truncate(scenario.producers.len());
    result.consumers.retain(|spec| !is_added(&spec.name));
    result.script.retain(|entry| !producer_of(&entry.command).is_some_and(is_added));
    Ok(result)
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

/// The command that creates a topic of `from` as it is in `to`, if that differs.
pub(super) fn recreated(command: &Command, from: &Scenario, to: &Scenario) -> Option<Command> {
    let old = created_topic(command).filter(|old| topic(from, &old.name) == Some(old))?;
    let new = topic(to, &old.name).filter(|new| **new != old)?.clone();
    let [partitions, replication_factor] = [new.partitions, new.replication_factor].map(|count| count?.try_into().ok());
    Some(Command::CreateTopic {
        topic: new.name,
        partitions,
        replication_factor,
        assignment: new.assignment,
        configs: new.configs,
    })
}
