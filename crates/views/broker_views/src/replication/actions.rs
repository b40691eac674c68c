//! The commands and settings that the replication view offers.

use engine::snapshot::ProducerSnapshot;
use engine::{Command, Event};
use messages::{Message, msg, tr};
use moves::actions;
use moves::actions::Verb;
use moves::variation;
use moves::variation::acks_of;
use picture::{Action, Control, ControlKind, Icon, ItemId, Segment, ViewChange};
use viewkit::{Find, Menu, Offers, Press, click, events, live, switches};

use super::model::{Model, Replica};
use crate::buttons::{self, Choice};

pub const SEND: [Choice; 3] = [
    (Verb::Restart, msg!("Restart" as "action"), Icon::Restart),
    (Verb::Unfreeze, msg!("Resume" as "action"), Icon::Chevron),
    (Verb::Send, msg!("Send" as "action"), Icon::Arrow),
];
const MINIMUM: &str = "topic.min.insync.replicas";
/// In megabytes a second.
const THROTTLES: [u64; 4] = [10, 20, 50, 100];

/// A follower pauses its fetches. A leader has none, so its process freezes.
pub fn pause_choices(replica: &Replica<'_>) -> &'static [Choice] {
    const RESUME: Message = msg!("Resume" as "action");
    const PAUSE: Message = msg!("Pause" as "action");
    const UNFREEZE: Choice = (Verb::Unfreeze, RESUME, Icon::Chevron);
    if replica.is_leader {
        &[UNFREEZE, (Verb::Freeze, PAUSE, Icon::Pause)]
    } else {
        &[UNFREEZE, (Verb::ResumeFetching, RESUME, Icon::Chevron), (Verb::PauseFetching, PAUSE, Icon::Pause)]
    }
}

/// Returns the setting that a switch changes. In the playground, it applies to the topic on screen and its producers.
fn live_setting(model: &Model<'_>, name: &str) -> String {
    live::setting(model.input, name, &ItemId::topic(&model.survey.partition.topic))
}

/// Topic settings apply to the scenario's first topic.
fn may_switch_minimum(model: &Model<'_>) -> bool {
    let first = model.input.run().scenario.topics.first();
    model.input.subject.may_adjust(&live_setting(model, MINIMUM))
        && first.is_some_and(|topic| *topic.name == *model.survey.partition.topic)
}

pub fn switches(model: &Model<'_>) -> Vec<Control> {
    let input = model.input;
    let run = model.input.run();
    let names = super::producers::names(model);
    let mut used: Vec<&str> =
        names.iter().filter_map(|name| run.last.producers.iter().rfind(|it| *it.name == **name)).map(acks_of).collect();
    used.dedup();
    // No value is marked if the producers differ.
    let acks = variation::current(run.scenario, "producer.acks").and_then(|current| {
        let values = ["0", "1", "all"].map(|it| (it, it));
        switches::choice(
            input,
            &live_setting(model, "producer.acks"),
            "acks",
            &values,
            if used.len() > 1 { "" } else { &current },
        )
    });
    let values = &["1", "2", "3", "4"].map(|it| (it, it))[..model.survey.brokers.len().min(4)];
    let minimum = if may_switch_minimum(model) && values.len() > 1 {
        variation::current(run.scenario, MINIMUM).and_then(|current| {
            switches::choice(input, &live_setting(model, MINIMUM), "min.insync.replicas", values, &current)
        })
    } else {
        None
    };
    let throttle = if model.survey.has_reassignment && model.has_buttons() { throttle(model) } else { None };

    // Beside the switch for the minimum, the `acks` switch may have to become a menu.
    let acks = acks.map(|acks| if minimum.is_some() { buttons::compact(input, acks, "acks=") } else { acks });
    [throttle, acks, minimum].into_iter().flatten().collect()
}

/// Unlike the other switches, it acts on the running cluster.
fn throttle(model: &Model<'_>) -> Option<Control> {
    let megabytes =
        Some(model.input.subject.options.throttles.as_deref().unwrap_or(&THROTTLES)).filter(|it| !it.is_empty())?;
    let current = model.replicas.iter().filter_map(|replica| model.throttle(replica)).min();
    let is_narrow = model.input.size.is_narrow();

    // Each rate gets an entry. In a narrow picture the entries carry the unit, because the label does not.
    let segment = |megabytes: u64| {
        let rate = megabytes.checked_mul(1_000_000)?;
        let action = Offers::of(model.input, |state| vec![actions::throttle(state, rate)]).action(Verb::Throttle)?;
        let value = megabytes.to_string();
        let label = if is_narrow { format!("{value} MB/s") } else { value.clone() };
        let entry = Segment::new(label, action).named(Press::of(Verb::Throttle).with(&value));
        Some(entry.chosen(current == Some(rate)))
    };
    let rates = megabytes.iter().copied().filter_map(segment).collect();

    // A narrow header has no room for the rates side by side.
    Some(if is_narrow {
        Control::new("throttle", tr!("Throttle"), ControlKind::Menu(rates, picture::ButtonStyle::default()))
    } else {
        Control::new("throttle", tr!("Throttle in MB/s"), ControlKind::Segments(rates))
    })
}

/// Send writes to the shown partition. The records are called "order A", "order B" and so on.
pub fn of_producer(model: &Model<'_>, name: &str) -> Offers {
    let is_send = |event: &&&Event| matches!(events::command(event), Some(Command::Send { .. }));
    let key = format!("order {}", char::from(b'A' + (model.past.iter().filter(is_send).count() % 26) as u8));
    let partition = &model.survey.partition;
    let record = actions::record(name, &partition.topic, Some(&key), Some("order"), Some(partition.partition));
    Offers::of(model.input, |state| actions::producer(state, name, Some(record)))
}

/// Sets other values of `min.insync.replicas` on the running topic, unless that would override a switch.
pub fn of_minimum(model: &Model<'_>) -> Menu {
    const CONFIG: &str = "min.insync.replicas";
    let entry = |value: usize| {
        let value = value.to_string();
        let set = ordering::map([(CONFIG.to_owned(), value.clone())]);
        let topic = Some(model.survey.partition.topic.to_string());
        let action = click::run(&[Command::AlterConfigs { topic, broker: None, set, delete: Vec::new() }]);
        Segment::new(tr!("Set min.insync.replicas={value}"), action).named(Press::SET_MIN_ISR.with(&value))
    };
    let is_offered = model.has_buttons() && !may_switch_minimum(model);
    let highest = if is_offered { model.state.map_or(0, |state| state.replicas.len()) } else { 0 };
    (1..=highest).filter(|value| *value != model.min_isr()).map(entry).collect()
}

/// A running producer cannot change its `acks`, so it is restarted.
pub fn other_acks(model: &Model<'_>, producer: &ProducerSnapshot) -> Menu {
    let mut menu = Menu::new();
    let run = model.input.run();
    // In a run that is built by hand, a producer may have been added or changed since the start.
    let latest = if model.input.subject.declares_added {
        run.starts.producer(&producer.name, run.snapshot.moment)
    } else {
        None
    };
    let spec = latest.as_ref().or(run.scenario.producers.iter().find(|spec| *spec.name == *producer.name));
    // Transactions, and idempotence that was asked for, need `acks=all`.
    let is_bound = producer.transactional_id.is_some() || producer.configs.contains_key("enable.idempotence");
    for acks in ["0", "1", "all"].into_iter().filter(|acks| !is_bound && *acks != acks_of(producer)) {
        if model.has_buttons()
            && let Some(mut spec) = spec.cloned()
        {
            spec.configs.remove("request.required.acks");
            spec.configs.insert("acks".to_owned(), acks.to_owned());
            let commands = [Command::Crash { client: spec.name.clone() }, Command::Producer(spec)];
            let entry = Segment::new(tr!("Restart with acks={acks}"), click::run(&commands));
            menu.push(entry.named(Press::RESTART_WITH_ACKS.with(acks)));
        }
    }
    menu
}

/// Moves the focus to the partition before and after the shown one, across topics.
pub fn neighbors(model: &Model<'_>) -> [Option<Action>; 2] {
    let topics = model.snapshot.user_topics();
    let all: Vec<_> = topics.flat_map(|topic| topic.partitions.iter().map(|it| (&topic.name, it.partition))).collect();
    let shown = &model.survey.partition;
    let place = all.iter().position(|other| *other == (&shown.topic, shown.partition));
    [-1, 1].map(|step| {
        let (topic, number) = all.get(place?.checked_add_signed(step)?)?;
        Some(Action::View(ViewChange::Focus(format!("{topic}-{number}"))))
    })
}
