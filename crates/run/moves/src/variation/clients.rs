//! Finds the clients of a scenario, whether it declares them or its script starts them.

use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::{Command, Scenario};

/// The scripted commands that the scenario's choices include.
pub fn script(scenario: &Scenario) -> impl Iterator<Item = &Command> {
    scenario.script.iter().filter(|entry| scenario.includes(&entry.only)).map(|entry| &entry.command)
}

pub fn producers(scenario: &Scenario) -> impl Iterator<Item = &ProducerSpec> {
    let started = script(scenario).filter_map(|it| if let Command::Producer(spec) = it { Some(spec) } else { None });
    scenario.producers.iter().filter(|spec| scenario.includes(&spec.only)).chain(started)
}

pub fn consumers(scenario: &Scenario) -> impl Iterator<Item = &ConsumerSpec> {
    let started = script(scenario).filter_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
    scenario.consumers.iter().filter(|spec| scenario.includes(&spec.only)).chain(started)
}

/// Whether it joins a group. A consumer with a manual assignment only commits to one.
pub fn is_member(spec: &ConsumerSpec) -> bool {
    spec.configs.contains_key("group.id") && spec.assign.is_empty()
}

pub fn members(scenario: &Scenario) -> impl Iterator<Item = &ConsumerSpec> {
    consumers(scenario).filter(|spec| is_member(spec))
}

/// The declared members of the first group.
pub fn first_group(scenario: &Scenario) -> Vec<&ConsumerSpec> {
    let group = members(scenario).next().and_then(|spec| spec.configs.get("group.id"));
    let declared = scenario.consumers.iter().filter(|spec| scenario.includes(&spec.only) && is_member(spec));
    declared.filter(|spec| spec.configs.get("group.id") == group).collect()
}

pub fn has_client(scenario: &Scenario, name: &str) -> bool {
    consumers(scenario).any(|spec| spec.name == name)
        || producers(scenario).any(|spec| spec.name == name)
        || scenario.share_consumers.iter().any(|spec| spec.name == name)
}

/// Those of all choices, so that a variation outlasts a change of choice.
pub fn producers_mut(scenario: &mut Scenario) -> impl Iterator<Item = &mut ProducerSpec> {
    let script = scenario.script.iter_mut().map(|entry| &mut entry.command);
    let started = script.filter_map(|it| if let Command::Producer(spec) = it { Some(spec) } else { None });
    scenario.producers.iter_mut().chain(started)
}

pub fn consumers_mut(scenario: &mut Scenario) -> impl Iterator<Item = &mut ConsumerSpec> {
    let script = scenario.script.iter_mut().map(|entry| &mut entry.command);
    let started = script.filter_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
    scenario.consumers.iter_mut().chain(started)
}

/// The client's name in a command that can be for a consumer.
pub fn consumer_mut(command: &mut Command) -> Option<&mut String> {
    match command {
        Command::Consumer(ConsumerSpec { name: consumer, .. })
        | Command::Crash { client: consumer }
        | Command::Freeze { client: consumer }
        | Command::Thaw { client: consumer }
        | Command::CloseConsumer { consumer, .. }
        | Command::StopPoll { consumer }
        | Command::ResumePoll { consumer }
        | Command::Subscribe { consumer, .. }
        | Command::Unsubscribe { consumer }
        | Command::Assign { consumer, .. }
        | Command::CommitSync { consumer, .. }
        | Command::CommitAsync { consumer, .. }
        | Command::Seek { consumer, .. }
        | Command::SeekToBeginning { consumer, .. }
        | Command::SeekToEnd { consumer, .. }
        | Command::Pause { consumer, .. }
        | Command::Resume { consumer, .. }
        | Command::EnforceRebalance { consumer }
        | Command::SlowCallback { consumer, .. }
        | Command::SetProcessing { consumer, .. } => Some(consumer),
        _ => None,
    }
}
