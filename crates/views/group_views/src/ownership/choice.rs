//! Which group a picture is about, how to switch to another, and what to offer when there is none.

use std::collections::BTreeMap;

use engine::group::ClientMemberState;
use engine::scenario::ConsumerSpec;
use engine::{Command, Scenario, Snapshot};
use messages::tr;
use picture::{Action, Control, ControlKind, Picture, Segment, ViewChange, marks};
use viewkit::{Find, Input, Press, Subject, click, names};

pub const OFFSETS: &str = "__consumer_offsets";

/// What is asked about a group. A focus such as `load:analytics` picks it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Aspect {
    Ownership,
    /// How its coordinator is found.
    Coordinator,
    /// Each member's share of the records.
    Load,
    /// What each member supports, and what the group uses.
    Protocols,
}

impl Aspect {
    pub const ALL: [Aspect; 4] = [Aspect::Coordinator, Aspect::Load, Aspect::Protocols, Aspect::Ownership];

    fn prefix(self) -> &'static str {
        match self {
            Aspect::Ownership => "",
            Aspect::Coordinator => "coordinator:",
            Aspect::Load => "load:",
            Aspect::Protocols => "protocols:",
        }
    }

    pub fn of(subject: &Subject) -> Aspect {
        let focus = subject.focus.as_deref().unwrap_or_default();
        Aspect::ALL.into_iter().find(|aspect| focus.starts_with(aspect.prefix())).unwrap_or(Aspect::Ownership)
    }

    /// The action that shows it for a group.
    pub fn show(self, group: &str) -> Action {
        Action::View(ViewChange::Focus(format!("{}{group}", self.prefix())))
    }
}

/// Each consumer that subscribes as part of a group, with that group: those of the scenario, then those of commands.
pub fn memberships<'a>(scenario: &'a Scenario, last: &'a Snapshot) -> Vec<(&'a str, &'a str)> {
    names::distinct(with_repeats(scenario, last))
}

/// The same, except that a consumer of the scenario comes again once it has started.
fn with_repeats<'a>(scenario: &'a Scenario, last: &'a Snapshot) -> impl Iterator<Item = (&'a str, &'a str)> + Clone {
    let consumers = scenario.consumers.iter().filter(|spec| spec.assign.is_empty());
    let specs = consumers.map(|spec| (&spec.name, &spec.configs));
    let specs = specs.chain(scenario.share_consumers.iter().map(|spec| (&spec.name, &spec.configs)));
    let planned = specs.filter_map(|(name, configs)| Some((name.as_str(), configs.get("group.id")?.as_str())));
    let assigns_itself =
        |name: &str| scenario.consumers.iter().any(|spec| !spec.assign.is_empty() && spec.name == name);
    let started = last.consumers.iter().filter_map(move |consumer| {
        let membership = consumer.membership.as_ref()?;
        let is_manual = membership.state == ClientMemberState::Unsubscribed
            && (!membership.owned.is_empty() || assigns_itself(&consumer.name));
        (!is_manual).then_some((&*consumer.name, &*membership.group))
    });
    let sharing = last.share_consumers.iter().map(|consumer| (&*consumer.name, &*consumer.group));
    planned.chain(started).chain(sharing)
}

fn groups<'a>(memberships: &[(&'a str, &'a str)]) -> Vec<&'a str> {
    names::distinct(memberships.iter().map(|(_, group)| *group))
}

/// Every group of the first run.
pub fn groups_in<'a>(input: &Input<'a>) -> Vec<&'a str> {
    names::distinct(with_repeats(input.run().scenario, input.run().last).map(|(_, group)| group))
}

fn subscribes(scenario: &Scenario, consumer: &str, topic: &str) -> bool {
    scenario.consumers.iter().any(|spec| spec.name == consumer && spec.subscribe.iter().any(|own| own == topic))
}

/// The groups that subscribe to a topic.
pub fn groups_reading<'a>(scenario: &'a Scenario, last: &'a Snapshot, topic: &str) -> Vec<&'a str> {
    let mut memberships = memberships(scenario, last);
    memberships.retain(|(name, _)| subscribes(scenario, name, topic));
    groups(&memberships)
}

/// The group in focus, or that of the consumer or topic in focus, or the first one.
pub fn group_of<'a>(scenario: &'a Scenario, last: &'a Snapshot, subject: &Subject) -> Option<&'a str> {
    let mut memberships = with_repeats(scenario, last);
    let focused = subject.focus.as_deref().and_then(|focus| {
        let focus = &focus[Aspect::of(subject).prefix().len()..];
        let named = memberships.clone().find(|(_, group)| *group == focus);
        named.or_else(|| memberships.clone().find(|(name, _)| *name == focus || subscribes(scenario, name, focus)))
    });
    focused.or_else(|| memberships.next()).map(|(_, group)| group)
}

/// A switch that leads to the other groups, if there are any.
pub fn group_switch(input: &Input<'_>, current: &str) -> Option<Control> {
    let groups = groups_in(input);
    let focus = |group: &str| Aspect::of(input.subject).show(group);
    let segment =
        |group: &&str| Segment::new(*group, focus(group)).named(Press::FOCUS.with(group)).chosen(*group == current);
    (groups.len() > 1)
        .then(|| Control::new("group", tr!("Group"), ControlKind::Segments(groups.iter().map(segment).collect())))
}

/// The picture for a run without a group.
pub fn no_group(input: &Input<'_>) -> Picture {
    let detail = tr!("This view shows how the members of a group share the partitions of their topics.");
    marks::notice(input.size, tr!("There is no consumer group"), detail, group_offer(input))
}

/// Starts a group, and creates a topic first if need be.
pub fn group_offer(input: &Input<'_>) -> Option<Segment> {
    let run = input.run();
    let existing = run.snapshot.user_topics().next();
    let topic = existing.map_or("orders", |topic| &*topic.name).to_owned();
    let create = |topic: &str, partitions| moves::actions::new_topic(run.snapshot, topic, partitions);
    // A cluster that is too small to create the offsets topic has no coordinator without help.
    let lacks_offsets = run.snapshot.brokers.len() < engine::brokers_needed(OFFSETS, &run.scenario.cluster) as usize
        && run.snapshot.topics.iter().all(|topic| &*topic.name != OFFSETS);
    let creation = [existing.is_none().then(|| create(&topic, 6)), lacks_offsets.then(|| create(OFFSETS, 50))];
    let is_free = |name: &String| run.last.consumer(name).is_none() && run.last.producer(name).is_none();
    let consumers = (1..).map(|number| format!("consumer-{number}")).filter(is_free).take(2).map(|name| {
        let configs = BTreeMap::from([("group.id".to_owned(), "my-group".to_owned())]);
        Command::Consumer(ConsumerSpec { name, subscribe: vec![topic.clone()], configs, ..ConsumerSpec::default() })
    });
    let commands: Vec<Command> = creation.into_iter().flatten().chain(consumers).collect();
    input
        .subject
        .may_adjust("commands")
        .then(|| Press::ADD_GROUP.entry(tr!("Add a consumer group"), click::run(&commands)))
}
