//! The controls (switches) in the consumer view's header, and the buttons in a consumer's row.

use config_keys::names::POLL_RECORDS;
use messages::tr;
use moves::actions::{self, Verb};
use moves::variation;
use picture::{Action, ButtonStyle, Control, ControlKind, ItemId, Segment, ViewChange};
use viewkit::buttons::{are_limited, is_listed};
use viewkit::{Offers, Press, Subject, live, switches};

use super::member::Member;
use super::model::Model;
use super::timers::DEADLINE;
use crate::ownership::Roster;

/// The maximum number of entries of each kind in the Show menu.
const CHOICES_MAX: usize = 12;
const BUTTONS: [&[Verb]; 5] = [
    &[Verb::Crash, Verb::Restart],
    &[Verb::SlowDown, Verb::SpeedUp],
    &[Verb::StopPolling, Verb::ResumePolling],
    &[Verb::Freeze, Verb::Unfreeze],
    &[Verb::Leave],
];

/// Returns the buttons that the lesson allows, or the first two buttons by default.
pub fn buttons(subject: &Subject) -> Vec<&'static [Verb]> {
    if are_limited(subject) {
        BUTTONS.into_iter().filter(|verbs| verbs.iter().any(|verb| is_listed(subject, *verb))).collect()
    } else {
        BUTTONS[..2].to_vec()
    }
}

pub fn library<'a>(member: &'a Member<'_>) -> &'a str {
    member.spec.as_ref().and_then(|spec| spec.client.as_deref()).unwrap_or("java")
}

/// Returns the setting that a switch changes. In the playground, it applies to the group on screen.
fn live_setting(model: &Model<'_>, name: &str) -> String {
    live::setting(&model.input, name, &ItemId::group(model.group))
}

pub fn switches(model: &Model<'_>) -> Vec<Control> {
    let input = &model.input;
    let first = &model.members[0];
    let setting = live_setting(model, &format!("client.{}", model.group));
    let mut all = Vec::new();

    if input.subject.adjustable.is_none() || live::current(input, &setting).is_some() {
        let libraries = [("java", "Java"), ("librdkafka", "librdkafka")];
        all.extend(switches::choice(input, &setting, tr!("Client"), &libraries, library(first)));
        let orders = [("auto", tr!("Auto")), ("before", tr!("Commit first")), ("after", tr!("Process first"))];
        let order = first.commit_order().unwrap_or_default();
        all.extend(switches::choice(input, &live_setting(model, "commit"), tr!("Offset commits"), &orders, order));
    }
    all.extend(batch_size(model));
    all.extend(add_consumer(model));
    all.extend(chooser(model));
    all
}

/// Returns the control for `max.poll.records`. It is shown with the `deadline` layer, or if all controls are offered.
fn batch_size(model: &Model<'_>) -> Option<Control> {
    let input = &model.input;
    let setting = "consumer.max.poll.records";
    let is_wanted = input.subject.adjustable.is_none() || input.subject.names_layer(DEADLINE);
    if !is_wanted {
        return None;
    }
    let current = variation::current(input.run().scenario, setting)?;
    switches::choice(
        input,
        &live_setting(model, setting),
        POLL_RECORDS,
        &["10", "100", "500"].map(|size| (size, size)),
        &current,
    )
}

fn add_consumer(model: &Model<'_>) -> Option<Control> {
    let verb = Verb::AddConsumer;
    if !is_listed(model.input.subject, verb) {
        return None;
    }
    let topic = &model.logs.first()?.partition.topic;
    let offers = Offers::of(&model.input, |state| vec![actions::add_consumer(state, model.group, topic)]);
    let action = offers.action(verb)?;
    let name = Press::of(verb).on(&ItemId::group(model.group).to_string());
    Some(Control::new(verb.id(), verb.label(), ControlKind::button(action)).named(name))
}

/// Returns a menu that moves the focus to another group, or to a consumer that may be hidden.
fn chooser(model: &Model<'_>) -> Option<Control> {
    let entry = |name: &str, label: String| {
        Segment::new(label, Action::View(ViewChange::Focus(name.to_owned()))).named(Press::FOCUS.with(name))
    };
    let groups = model.groups.iter().filter(|group| **group != model.group).take(CHOICES_MAX);
    let mut entries: Vec<_> = groups.map(|group| entry(group, tr!("Group {group}"))).collect();
    if model.members.len() > 2 {
        let title = |name: &str| Roster::title_of(model.input.subject.label(name));
        let members = model.members[1..].iter().take(CHOICES_MAX);
        entries.extend(members.map(|member| entry(member.name, title(member.name))));
    }
    // List partitions only if there is one group, because focusing a partition also selects the first group that reads
    // it.
    if model.logs.len() > 2 && model.groups.len() == 1 {
        let names = model.logs[1..].iter().filter(|log| log.exists).map(|log| log.partition.to_string());
        entries.extend(names.take(CHOICES_MAX).map(|name| entry(&name, name.clone())));
    }
    let kind = (!entries.is_empty()).then(|| ControlKind::Menu(entries, ButtonStyle::default()))?;
    Some(Control::new("show", tr!("Show" as "setting"), kind))
}
