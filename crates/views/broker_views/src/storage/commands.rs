//! The actions and switches of the storage view.

use engine::Command;
use moves::actions;
use moves::actions::Verb;
use moves::variation;
use picture::{Action, ButtonStyle, Control, ControlKind, ItemId, Segment};
use viewkit::{Menu, Offers, Press, click, live, logs, switches};

use super::model::Model;
use super::query::Query;

/// A config, its name on a phone, and its values in milliseconds. The shortest takes effect within a short run.
type Switch = (&'static str, &'static str, [(&'static str, &'static str); 3]);

const SEGMENT: Switch = ("segment.ms", "Roll ", [("10000", "10 s"), ("28800000", "8 h"), ("604800000", "7 d")]);
const RETENTION: Switch = ("retention.ms", "Keep ", [("20000", "20 s"), ("86400000", "1 d"), ("604800000", "7 d")]);
const TOMBSTONE: Switch =
    ("delete.retention.ms", "Keep ", [("10000", "10 s"), ("3600000", "1 h"), ("86400000", "1 d")]);
const KEYS_MAX: usize = 8;

pub fn switches(model: &Model<'_>) -> Vec<Control> {
    let scenario = model.run.scenario;
    let mut controls = Vec::new();
    let offered: &[Switch] = match model.query {
        // Topic settings apply to the scenario's first topic.
        _ if scenario.topics.first().is_none_or(|topic| *topic.name != *model.log.topic) => &[],
        Query::Lookup(..) => &[],
        Query::Files => &[SEGMENT],
        Query::Retention => &[SEGMENT, RETENTION],
        Query::Compaction => &[TOMBSTONE],
    };
    for (config, short, values) in offered {
        let setting = format!("topic.{config}");
        let Some(initial) = variation::current(scenario, &setting) else { continue };
        let setting = live::setting(model.input, &setting, &ItemId::topic(&model.log.topic));
        let mut switch = switches::choice(model.input, &setting, config, values, &initial);
        if model.config(config).is_some_and(|value| value != initial) {
            switch = switch.map(switches::outdated);
        }
        controls.extend(switch.map(|switch| crate::buttons::compact(model.input, switch, short)));
    }
    controls
}

pub fn buttons(model: &Model<'_>) -> Vec<Control> {
    let button = |entry: Segment| {
        let id = entry.label.clone();
        entry.into_button(&id)
    };
    let mut buttons: Vec<Control> = all(model).into_iter().map(button).collect();
    if model.query == Query::Compaction && model.has_policy("compact") {
        let entry = |key: &str| {
            let entry = Segment::new(format!("Send a tombstone for {key}"), send(model, key, None)?);
            Some(entry.named(Press::of(Verb::Tombstone).with(key)))
        };
        let entries: Vec<Segment> = live_keys(model).into_iter().filter_map(entry).collect();
        if !entries.is_empty() {
            let kind = ControlKind::Menu(entries, ButtonStyle::default());
            buttons.push(Control::new("tombstone", "Delete key", kind).named(Press::MENU.on(&model.id())));
        }
    }
    buttons
}

pub fn menu(model: &Model<'_>) -> Menu {
    all(model).into_iter().filter(|entry| !matches!(entry.action, Action::Refuse(_))).collect()
}

fn all(model: &Model<'_>) -> Menu {
    let log = &model.log;
    let offers = Offers::of(model.input, |state| actions::partition(state, &log.topic, log.partition));

    // A command that would have no effect is refused with the reason.
    let unless = |verb: Verb, is_futile: bool, reason: &str| {
        offers.action(verb).map(|action| if is_futile { Action::Refuse(reason.to_owned()) } else { action })
    };
    let is_empty = log.segments.last().is_none_or(|active| active.size_bytes == 0);
    let roll = unless(Verb::Roll, is_empty, "The active segment is empty. Send a record first.");
    let clean = unless(
        Verb::Clean,
        log.dirty_bytes.0 == 0,
        "There is no closed segment to compact. Send a record and roll the active segment first.",
    );

    // The compaction picture offers to enable compaction on a topic that does not use it.
    let enable = (roll.is_some() && model.query == Query::Compaction && !model.has_policy("compact")).then(|| {
        let name = "cleanup.policy".to_owned();
        let value = Some("compact".to_owned());
        click::run(&[Command::AlterTopicConfig { topic: log.topic.to_string(), name, value }])
    });

    // Reusing an existing key gives the cleaner an old value to remove.
    let write = send(model, live_keys(model).first().unwrap_or(&"alice"), Some("new"));

    // Only the entries that have an action are listed.
    let entry = |press: Press, label: &str, action: Option<Action>| {
        Some(Segment::new(label, action?).named(press.on(&model.id())))
    };
    let all = [
        entry(Press::of(Verb::Roll), "Roll", roll),
        entry(Press::of(Verb::Clean), "Clean", clean),
        entry(Press::ENABLE_COMPACTION, "Enable compaction", enable),
        entry(Press::of(Verb::Send), "Send", write),
    ];
    all.into_iter().flatten().collect()
}

/// A record without a value is a tombstone.
fn send(model: &Model<'_>, key: &str, value: Option<&str>) -> Option<Action> {
    let log = &model.log;
    let offers =
        Offers::of(model.input, |state| vec![actions::write(state, &log.topic, Some(key), value, Some(log.partition))]);
    offers.action(if value.is_some() { Verb::Send } else { Verb::Tombstone })
}

/// The latest keys whose last record is not a tombstone, in alphabetical order.
fn live_keys<'a>(model: &Model<'a>) -> Vec<&'a str> {
    let mut keys = std::collections::BTreeSet::new();
    for record in model.replica.partition.records.iter().map(|entry| &entry.record) {
        let Some(key) = logs::key_of(record) else { continue };
        if record.value.is_none() && record.value_size == 0 {
            keys.remove(key);
        } else {
            keys.insert(key);
        }
    }
    keys.into_iter().take(KEYS_MAX).collect()
}
