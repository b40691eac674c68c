//! The commands and settings that the replication view offers.

use std::collections::BTreeMap;

use engine::Command;
use engine::snapshot::{BrokerState, ProducerSnapshot};
use picture::{Action, Control, ControlKind};
use viewkit::{Offers, click, logs};

use super::clients::acks_of;
use super::model::{Model, Replica};

/// Entries of an item's menu.
pub type Menu = Vec<(String, Action)>;

fn may_command(model: &Model<'_>) -> bool {
    model.input.subject.may_adjust("commands")
}

/// Kill or start, and pause or resume. A follower pauses its fetches; a leader has none, so its process freezes.
pub fn buttons(model: &Model<'_>, replica: &Replica<'_>) -> Vec<Control> {
    let broker = replica.id;
    let kill = ("Kill", Command::KillBroker { broker });
    let commands = match replica.broker.state {
        _ if !may_command(model) || replica.log.is_none() => Vec::new(),
        BrokerState::Stopped => vec![("Start", Command::StartBroker { broker })],
        BrokerState::ShuttingDown => vec![kill],
        BrokerState::Paused => vec![kill, ("Resume", Command::ResumeBroker { broker })],
        BrokerState::Running if replica.is_leader => vec![kill, ("Pause", Command::PauseBroker { broker })],
        BrokerState::Running if replica.is_held() => vec![kill, ("Resume", Command::ReleaseFetches { broker })],
        BrokerState::Running => vec![kill, ("Pause", Command::HoldFetches { broker })],
    };
    let button = |(index, (label, command)): (usize, (&str, Command))| {
        logs::control(&format!("broker:{broker}:{index}"), label, ControlKind::button(click::run(&[command])))
    };
    commands.into_iter().enumerate().map(button).collect()
}

pub fn of_broker(model: &Model<'_>, replica: &Replica<'_>) -> Menu {
    Offers::of(model.input, |state| actions::broker(state, replica.id)).menu()
}

/// Other values of `min.insync.replicas`: set on the running topic, or else as a setting of the whole run.
pub fn of_minimum(model: &Model<'_>) -> Menu {
    const CONFIG: &str = "min.insync.replicas";
    let (setting, topic) = (format!("topic.{CONFIG}"), &model.survey.partition.topic);
    let action = |value: usize| {
        let set = BTreeMap::from([(CONFIG.to_owned(), value.to_string())]);
        let alter = Command::AlterConfigs { topic: Some(topic.to_string()), broker: None, set, delete: Vec::new() };
        let action = match may_command(model) {
            true => click::run(&[alter]),
            false if model.input.subject.may_adjust(&setting) => Action::Set(setting.clone(), value.to_string()),
            false => return None,
        };
        Some((format!("Set {CONFIG}={value}"), action))
    };
    let values = 1..=model.state.map_or(0, |state| state.replicas.len());
    values.filter(|value| *value != model.min_isr()).filter_map(action).collect()
}

/// A running producer cannot change its `acks`, so it is restarted, or else the whole run is.
pub fn of_producer(model: &Model<'_>, producer: &ProducerSnapshot) -> Menu {
    let mut menu = Menu::new();
    if may_command(model) {
        menu = Offers::of(model.input, |state| actions::producer(state, &producer.name, None)).menu();
    }
    let spec = model.input.run().scenario.producers.iter().find(|spec| *spec.name == *producer.name);
    // Transactions, and idempotence that was asked for, need `acks=all`.
    let is_bound = producer.transactional_id.is_some() || producer.configs.contains_key("enable.idempotence");
    for acks in ["0", "1", "all"].into_iter().filter(|acks| !is_bound && *acks != acks_of(producer)) {
        if let Some(mut spec) = spec.filter(|_| may_command(model)).cloned() {
            spec.configs.remove("request.required.acks");
            spec.configs.insert("acks".to_owned(), acks.to_owned());
            let commands = [Command::Crash { client: spec.name.clone() }, Command::Producer(spec)];
            menu.push((format!("Restart with acks={acks}"), click::run(&commands)));
        } else if model.input.subject.may_adjust("producer.acks") {
            menu.push((format!("Set acks={acks}"), Action::Set("producer.acks".to_owned(), acks.to_owned())));
        }
    }
    menu
}

/// Moves the focus to the partition before and after the shown one, across topics.
pub fn neighbors(model: &Model<'_>) -> [Option<Action>; 2] {
    let topics = model.snapshot.topics.iter().filter(|topic| !topic.is_internal);
    let all: Vec<_> = topics.flat_map(|topic| topic.partitions.iter().map(|it| (&topic.name, it.partition))).collect();
    let shown = &model.survey.partition;
    let place = all.iter().position(|other| *other == (&shown.topic, shown.partition));
    [-1, 1].map(|step| {
        let (topic, number) = all.get(place?.checked_add_signed(step)?)?;
        Some(Action::Focus(format!("{topic}-{number}")))
    })
}
