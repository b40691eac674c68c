//! What a user can do to the group and to each of its members.

use std::collections::BTreeMap;

use engine::group::GroupType;
use engine::scenario::{ConsumerSpec, ShareConsumerSpec};
use engine::snapshot::ClientProcess;
use engine::{Command, EventKind};
use picture::{Action, Item};
use viewkit::click;

use super::member::Member;
use super::model::Model;
use crate::ownership::Aspect;

/// Configs that only one of the two protocols accepts.
const PROTOCOL_CONFIGS: [&str; 4] =
    ["partition.assignment.strategy", "session.timeout.ms", "heartbeat.interval.ms", "group.remote.assignor"];
pub const CLASSIC_ASSIGNORS: [(&str, &str); 4] = [
    ("range", "RangeAssignor"),
    ("roundrobin", "RoundRobinAssignor"),
    ("sticky", "StickyAssignor"),
    ("cooperative-sticky", "CooperativeStickyAssignor"),
];
/// With more members than this, only the selected one has a menu.
const MENUS_MAX: usize = 24;

/// The command that starts a member anew, as it was started last.
pub fn start_of(model: &Model<'_>, name: &str) -> Option<Command> {
    let run = model.input.run();
    let given = run.past.iter().rev().find_map(|event| match &event.kind {
        EventKind::CommandApplied { command, .. } => match &**command {
            Command::Consumer(ConsumerSpec { name: own, .. })
            | Command::ShareConsumer(ShareConsumerSpec { name: own, .. }) => (own == name).then(|| (**command).clone()),
            _ => None,
        },
        _ => None,
    });
    let consumer = || run.scenario.consumers.iter().find(|spec| spec.name == name).cloned().map(Command::Consumer);
    let sharer =
        || run.scenario.share_consumers.iter().find(|spec| spec.name == name).cloned().map(Command::ShareConsumer);
    Some(match given.or_else(consumer).or_else(sharer)? {
        Command::Consumer(spec) => {
            Command::Consumer(ConsumerSpec { start: None, member_id: None, only: Vec::new(), ..spec })
        }
        Command::ShareConsumer(spec) => {
            Command::ShareConsumer(ShareConsumerSpec { start: None, member_id: None, only: Vec::new(), ..spec })
        }
        other => other,
    })
}

/// Starts one more consumer like the last one: "D" after "C", "worker-3" after "worker-2".
pub fn add_member(model: &Model<'_>) -> Option<Action> {
    let like = *model.roster.names.last().filter(|_| model.input.subject.may_adjust("commands"))?;
    let last = model.input.run().last;
    let is_free = |name: &String| {
        model.roster.place(name).is_none()
            && last.consumers.iter().all(|consumer| *consumer.name != **name)
            && last.producers.iter().all(|producer| *producer.name != **name)
    };
    let letters = ('A'..='Z').filter(|_| like.len() == 1).map(String::from);
    let stem = like.trim_end_matches(|sign: char| sign.is_ascii_digit()).trim_end_matches('-');
    let stem = if like.len() == 1 || stem.is_empty() || stem.len() > 40 { "consumer" } else { stem };
    let name =
        letters.chain((model.roster.names.len() + 1..).map(|number| format!("{stem}-{number}"))).find(is_free)?;
    let command = match start_of(model, like)? {
        Command::Consumer(mut spec) => {
            spec.configs.remove("client.id");
            spec.configs.entry("group.instance.id".to_owned()).and_modify(|instance| instance.clone_from(&name));
            Command::Consumer(ConsumerSpec { name, copy_to: None, ..spec })
        }
        Command::ShareConsumer(spec) => Command::ShareConsumer(ShareConsumerSpec { name, ..spec }),
        _ => return None,
    };
    Some(click::run(&[command]))
}

/// The coordinator's item, with a menu to add a member, to switch protocol or assignor, and to show another aspect.
pub fn for_group(mut item: Item, model: &Model<'_>) -> Item {
    item = add_member(model).into_iter().fold(item, |item, action| item.offers("Add a consumer", action));
    // These settings apply to every consumer of the scenario, so all of them have to accept the change.
    let specs = &model.input.run().scenario.consumers;
    let all = |holds: &dyn Fn(&BTreeMap<String, String>) -> bool| {
        !specs.is_empty() && specs.iter().all(|spec| spec.client.is_none() && holds(&spec.configs))
    };
    let is_modern = |configs: &BTreeMap<String, String>| {
        configs.get("group.protocol").is_some_and(|protocol| protocol.eq_ignore_ascii_case("consumer"))
    };
    let mut choices: Vec<(String, &str, &str)> = Vec::new();
    if all(&|configs| {
        configs.contains_key("group.id") && PROTOCOL_CONFIGS.iter().all(|name| !configs.contains_key(*name))
    }) {
        choices.extend(match model.protocol() {
            GroupType::Classic => Some(("Use the KIP-848 protocol".to_owned(), "group.protocol", "consumer")),
            GroupType::Consumer if specs.iter().all(|spec| spec.member_id.is_none() && spec.re2j.is_none()) => {
                Some(("Use the classic protocol".to_owned(), "group.protocol", "classic"))
            }
            _ => None,
        });
    }
    let (config, assignors) = match model.protocol() {
        GroupType::Classic if all(&|configs| !is_modern(configs)) => {
            ("partition.assignment.strategy", &CLASSIC_ASSIGNORS[..])
        }
        GroupType::Consumer if all(&is_modern) => {
            ("group.remote.assignor", &[("uniform", "uniform"), ("range", "range")][..])
        }
        _ => ("", &[][..]),
    };
    let others = assignors.iter().filter(|(name, _)| model.group.is_none_or(|group| &*group.assignor != *name));
    choices.extend(others.map(|(name, value)| (format!("Use the {name} assignor"), config, *value)));
    for (label, config, value) in choices {
        let setting = format!("consumer.{config}");
        if model.input.subject.may_adjust(&setting) {
            item = item.offers(label, Action::Set(setting, value.to_owned()));
        }
    }
    let subject = model.input.subject;
    let others = Aspect::ALL.into_iter().filter(|aspect| subject.may_adjust("focus") && *aspect != Aspect::of(subject));
    others.fold(item, |item, aspect| {
        let label = match aspect {
            Aspect::Ownership => "Show ownership over time",
            Aspect::Coordinator => "Show how the coordinator is found",
            Aspect::Load => "Show the load of each member",
            Aspect::Protocols => "Show what each member supports",
        };
        item.offers(label, aspect.show(model.roster.group))
    })
}

/// A member's card, with a menu of what can be done to it in its present state.
pub fn for_member(item: Item, model: &Model<'_>, member: &Member<'_>) -> Item {
    let subject = model.input.subject;
    let is_listed = model.members.len() <= MENUS_MAX || subject.selection.as_ref() == Some(&item.id);
    if !subject.may_adjust("commands") || !member.has_started || !is_listed {
        return item;
    }
    let name = || model.roster.names[member.place].to_owned();
    let crash = ("Crash", Command::Crash { client: name() });
    let offers = match member.client.process {
        _ if member.client.has_ended() => Vec::from_iter(start_of(model, &name()).map(|start| ("Restart", start))),
        ClientProcess::Frozen => vec![("Resume", Command::Thaw { client: name() }), crash],
        _ => vec![
            ("Close", Command::CloseConsumer { consumer: name(), operation: None }),
            crash,
            ("Freeze", Command::Freeze { client: name() }),
            if member.client.is_paused {
                ("Poll again", Command::ResumePoll { consumer: name() })
            } else {
                ("Stop polling", Command::StopPoll { consumer: name() })
            },
        ],
    };
    offers.into_iter().fold(item, |item, (label, command)| item.offers(label, click::run(&[command])))
}
