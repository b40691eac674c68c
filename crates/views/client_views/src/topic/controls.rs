//! The controls in a topic's frame, and the actions in its menu.

use engine::{Command, Duration};
use messages::tr;
use moves::actions::{self, Verb};
use picture::{Action, Control, ControlKind, Item, Segment, ViewChange};
use viewkit::buttons::is_listed;
use viewkit::logs::{self, Topic};
use viewkit::{Offers, Press, events};

use super::scale;
use flow::Model;
use flow::consumers::link;
use flow::words::{self, Noun};
use parts::Status;
use picture::Tone;
use viewkit::shapes;

/// The default value of `default.api.timeout.ms`. An Admin client request fails after this time.
const ADMIN_TIMEOUT: Duration = Duration::from_secs(60);
/// Topics are offered side by side if their names fit in this width.
const SWITCHER_WIDTH: f32 = 190.0;

/// Gives a topic's item its menu or its click, and returns it with the controls for its frame.
pub fn of_topic(model: &Model<'_>, place: usize, item: Item) -> (Item, Vec<Control>) {
    let topic = &model.topics[place];
    if model.layers.all_topics {
        let offers = additions(model, topic);
        let words = if is_growing(model, topic) { tr!("Adding…") } else { tr!("+ Partition") };
        let button = link(model, &offers, (&item.id, topic.name), Verb::AddPartition, words);
        return (offers.attach(item).selectable(), Vec::from_iter(button));
    }
    if place > 0 {
        return (item.on_click(Action::View(ViewChange::Focus(topic.name.to_owned()))), Vec::new());
    }

    let subject = model.input.subject;
    let offers = additions(model, topic);
    let mut controls = Vec::new();
    if model.has_other_topics() {
        controls.push(logs::switcher("topic", &model.choices, topic.name, SWITCHER_WIDTH, subject));
    }
    if let Some(more) = offers.action(Verb::AddPartition).filter(|_| is_listed(subject, Verb::AddPartition)) {
        let count = words::partitions(topic.partition_count());
        let value = if is_growing(model, topic) { format!("{count}…") } else { count };
        let kind = ControlKind::Stepper { value, less: None, more: Some(more) };
        controls.push(Control::new("partitions", tr!("Partitions"), kind).named(Press::growing(topic.name)));
    }
    for (verb, words) in [(Verb::AddConsumer, tr!("+ Consumer")), (Verb::AddProducer, tr!("+ Producer"))] {
        let button = link(model, &offers, (&item.id, topic.name), verb, words);
        controls.extend(button.map(|button| Control { id: verb.id().to_owned(), label: words.to_owned(), ..button }));
    }
    controls.extend(key_field(model));
    (offers.attach(item).offers(scale_entry(model)), controls)
}

/// Whether a request for more partitions is still waiting for the controller.
fn is_growing(model: &Model<'_>, topic: &Topic<'_>) -> bool {
    let name = topic.name;
    let count = topic.partition_count();
    let pending = model.run.past.iter().rev().take_while(|event| model.input.now < event.moment.time + ADMIN_TIMEOUT);
    model.run.refusal().is_none()
        && pending.filter_map(events::command).any(|command| match command {
            Command::CreatePartitions { topic, partitions, .. } => topic == name && *partitions as usize > count,
            _ => false,
        })
}

/// Returns the actions for the Add buttons. A new consumer joins the focused group, the first group, or a new group.
fn additions(model: &Model<'_>, topic: &Topic<'_>) -> Offers {
    let groups = model.readers.iter().filter(|reader| reader.is_group);
    let groups = groups.filter(|group| !model.layers.all_topics || group.topics().any(|own| own == topic.name));
    let group = groups.map(|group| group.name).min_by_key(|group| !model.is_focused(group)).unwrap_or("my-group");
    Offers::of(&model.input, |state| {
        let mut offers = actions::topic(state, topic.name);
        if let Some(offer) =
            offers.iter_mut().find(|offer| offer.verb == Verb::AddPartition && is_growing(model, topic))
        {
            offer.commands = Err(tr!("The last partition has not been added yet."));
        }
        offers.extend(topic.now.map(|_| actions::add_consumer(state, group, topic.name)));
        offers
    })
}

/// Returns the input field for the producers' keys, unless the keys are edited on each producer's card.
fn key_field(model: &Model<'_>) -> Option<Control> {
    let subject = model.input.subject;
    let kind = ControlKind::Field { setting: "keys".to_owned(), prefix: String::new() };
    let has_workload = model.run.scenario.producers.iter().any(|spec| spec.workload.is_some());
    (has_workload && model.may_command() && subject.may_adjust("keys"))
        .then(|| Control::new("keys", tr!("Other keys"), kind))
}

fn scale_entry(model: &Model<'_>) -> Segment {
    let topic = model.topic().name;
    if model.is_scaled {
        Press::SHOW_NEWEST.entry(tr!("Show the newest records"), Action::View(ViewChange::Focus(topic.to_owned())))
    } else {
        Press::SHOW_WHOLE_LOGS
            .entry(tr!("Show the whole logs"), Action::View(ViewChange::Focus(format!("{topic}{}", scale::SUFFIX))))
    }
}

/// Counts the topics that are not in view.
pub fn other_topics(model: &Model<'_>) -> Option<(Item, Status)> {
    let count = Some(model.hidden_topics()).filter(|count| *count > 0)?;
    let words = Status::new(shapes::more(count, "topic"), Tone::Dim).or(format!("+{}", Noun::Topic.count(count)));
    let item = Item::new("more-topics").omitting(count as u64, "topic").label(&words.wordings[0]);
    Some((item, words.or(format!("+{count}"))))
}
