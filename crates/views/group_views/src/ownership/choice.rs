//! Which group a picture is about, how to switch to another, and what to offer when there is none.

use analysis::groups::{self, Aspect};
use engine::scenario::ConsumerSpec;
use engine::{Command, Scenario, Snapshot};
use messages::tr;
use picture::{Action, Control, ControlKind, Picture, Segment, ViewChange, marks};
use viewkit::{Find, Input, Press, Subject, click};

pub const OFFSETS: &str = "__consumer_offsets";

pub fn aspect(subject: &Subject) -> Aspect {
    Aspect::of(subject.focus.as_deref())
}

/// The action that shows an aspect of a group.
pub fn show(aspect: Aspect, group: &str) -> Action {
    Action::View(ViewChange::Focus(format!("{}{group}", aspect.prefix())))
}

/// Every group of the first run.
pub fn groups_in<'a>(input: &Input<'a>) -> Vec<&'a str> {
    groups::groups_in(input.run().scenario, input.run().last)
}

/// See [`groups::group_of`].
pub fn group_of<'a>(scenario: &'a Scenario, last: &'a Snapshot, subject: &Subject) -> Option<&'a str> {
    groups::group_of(scenario, last, subject.focus.as_deref())
}

/// A switch that leads to the other groups, if there are any.
pub fn group_switch(input: &Input<'_>, current: &str) -> Option<Control> {
    let groups = groups_in(input);
    let focus = |group: &str| show(aspect(input.subject), group);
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
        let configs = ordering::map([("group.id".to_owned(), "my-group".to_owned())]);
        Command::Consumer(ConsumerSpec { name, subscribe: vec![topic.clone()], configs, ..ConsumerSpec::default() })
    });
    let commands: Vec<Command> = creation.into_iter().flatten().chain(consumers).collect();
    input
        .subject
        .may_adjust("commands")
        .then(|| Press::ADD_GROUP.entry(tr!("Add a consumer group"), click::run(&commands)))
}
