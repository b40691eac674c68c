//! The headings of the topic view and the controls beside them.

use engine::group::{GroupState, GroupType};
use engine::{Command, Duration};
use moves::actions;
use moves::actions::Verb;
use picture::{
    Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Face, Item, ItemId, Part, Picture, Segment, Tone,
    font, marks, text,
};
use viewkit::logs::{self, Topic};
use viewkit::{Offers, Press, font_size, gap};

use super::layout::Layout;
use super::model::Model;
use super::{pipeline, scale, waits};
use viewkit::buttons::is_listed;

/// The room that controls leave to a topic's title.
const TITLE_MIN: f32 = 104.0;
/// `default.api.timeout.ms`, after which the Admin client gives up.
const ADMIN_TIMEOUT: Duration = Duration::from_secs(60);

/// Whether a request for more partitions is still waiting for the controller.
fn is_growing(model: &Model<'_>) -> bool {
    let (name, count) = (model.topic().name, model.topic().partition_count());
    let pending = model.run.past.iter().rev().take_while(|event| model.input.now < event.moment.time + ADMIN_TIMEOUT);
    model.run.refusal.is_none()
        && pending.filter_map(waits::command).any(|command| match command {
            Command::CreatePartitions { topic, partitions, .. } => topic == name && *partitions as usize > count,
            _ => false,
        })
}

/// What can be added. A consumer joins the group in focus, else the first group, else a new one.
fn additions(model: &Model<'_>) -> Offers {
    let groups = model.readers.iter().filter(|reader| reader.is_group).map(|reader| reader.name);
    let (group, topic) = (groups.min_by_key(|group| !model.is_focused(group)).unwrap_or("my-group"), model.topic());
    Offers::of(&model.input, |state| {
        let mut offers = actions::topic(state, topic.name);
        if let Some(offer) = offers.iter_mut().find(|offer| offer.verb == Verb::AddPartition && is_growing(model)) {
            offer.commands = Err("The last partition has not been added yet.");
        }
        offers.extend(topic.now.map(|_| actions::add_consumer(state, group, topic.name)));
        offers
    })
}

/// The field that replaces the producers' keys. The playground has it in the keys and producer views.
fn key_field(model: &Model<'_>) -> Option<Control> {
    let (subject, kind) =
        (model.input.subject, ControlKind::Field { setting: "keys".to_owned(), prefix: String::new() });
    let has_workload = model.run.scenario.producers.iter().any(|spec| spec.workload.is_some());
    (has_workload && model.may_command() && subject.may_adjust("keys") && !subject.is_playground)
        .then(|| Control::new("keys", "Other keys", kind))
}

fn stepper(model: &Model<'_>, more: Option<Action>, room: f32) -> Control {
    let topic = model.topic();
    let count = topic.partition_count();
    let value = if room >= 345.0 { units::count(count, "partition") } else { count.to_string() };
    let value = if is_growing(model) { format!("{value}…") } else { value };
    Control::new("partitions", "Partitions", ControlKind::Stepper { value, less: None, more })
        .named(Press::growing(topic.name))
}

fn scale_entry(model: &Model<'_>) -> Segment {
    let topic = model.topic().name;
    match model.is_scaled {
        true => Press::SHOW_NEWEST.entry("Show the newest records", Action::Focus(topic.to_owned())),
        false => {
            Press::SHOW_WHOLE_LOGS.entry("Show the whole logs", Action::Focus(format!("{topic}{}", scale::SUFFIX)))
        }
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let [mut producers, mut room, consumers] = layout.headers;
    let (topic, offers) = (model.topic(), additions(model));
    let target = ItemId::topic(topic.name).to_string();
    let add_producer = |label: &str, press: Press| {
        let kind = ControlKind::button(offers.action(Verb::AddProducer)?);
        Some(Control::new("add-producer", label, kind).named(press.on(&target)))
    };
    let add_consumer = |variant: ButtonVariant| {
        let kind =
            ControlKind::Button(offers.action(Verb::AddConsumer)?, ButtonStyle { variant, ..Default::default() });
        Some(Control::new("add-consumer", "+ Consumer", kind).named(Press::PLUS_CONSUMER.on(&target)))
    };
    let mut controls = Vec::new();
    if model.choices.len() > model.topics.len() {
        controls.push(logs::switcher("topic", &model.choices, topic.name, room.width * 0.45, model.input.subject));
    }
    if let more @ Some(_) = offers.action(Verb::AddPartition) {
        if !layout.is_beside && room.width >= 560.0 && controls.is_empty() {
            controls.extend(add_consumer(ButtonVariant::Plain));
            controls.extend(add_producer("+ Producer", Press::PLUS_PRODUCER));
        } else if !layout.is_beside {
            let kind = ControlKind::Menu(offers.menu(), ButtonStyle::default());
            controls.push(Control::new("add", "Add", kind).named(Press::ADD_MENU.on(&target)));
        }
        controls.extend(is_listed(model.input.subject, Verb::AddPartition).then(|| stepper(model, more, room.width)));
    }
    controls.extend(key_field(model));
    controls.into_iter().for_each(|control| logs::place_right(picture, &mut room, TITLE_MIN, control));
    pipeline::badge(picture, model, topic.name, &mut room, TITLE_MIN / 2.0);
    count_hidden_topics(picture, model, &mut room);
    explain_records(picture, model, layout, &mut room);
    picture.add(offers.attach(title(model, topic, room, 15.0)).offers(scale_entry(model)));
    for (topic, area) in model.topics.iter().skip(1).zip(&layout.headings) {
        let mut room = *area;
        pipeline::badge(picture, model, topic.name, &mut room, TITLE_MIN / 2.0);
        let item = title(model, topic, room, if layout.contents.is_some() { 15.0 } else { 13.0 })
            .on_click(Action::Focus(topic.name.to_owned()));
        let is_seen = topic.now.is_some() || model.input.shows_future;
        picture.add(if is_seen { item } else { logs::reserved(&item.id, *area, Tone::Ink, false) });
    }
    layout.frames.iter().for_each(|(reader, area)| picture.add(frame(model, layout, *reader, *area)));
    if !layout.is_beside {
        return;
    }
    let add = match producers.width >= 195.0 {
        true => add_producer("+ Producer", Press::PLUS_PRODUCER),
        false => add_producer("+ Add", Press::PLUS_PRODUCER_BRIEF),
    };
    if let Some(add) = add {
        logs::place_right(picture, &mut producers, 80.0, add);
    }
    picture
        .controls
        .extend(layout.add_consumer.and_then(|area| Some(add_consumer(ButtonVariant::Placeholder)?.at(area))));
    let words = if model.is_diagram && model.producers.len() == 1 { "Producer" } else { "Producers" };
    let heading = text(producers.at(0.0, 0.5), words).size(font_size::LARGE).bold().fit(producers.width);
    picture.add(Item::new("producers").with(heading));
    picture.add(consumers_heading(model, layout, consumers));
}

/// The frame around a group's members. Its title is on a side that no arrow crosses.
fn frame(model: &Model<'_>, layout: &Layout<'_>, reader: usize, area: Area) -> Item {
    let (name, id) = (model.readers[reader].name, ItemId::group(model.readers[reader].name).to_string());
    if model.members(reader).next().is_none() {
        return logs::reserved(&id, area, Tone::Ink, false);
    }
    let is_share = model.run.last.share_consumers.iter().any(|member| *member.group == *name);
    let kind = if is_share { "Share group" } else { "Consumer group" };
    let mut wordings = vec![format!("{kind} {name}"), format!("Group {name}"), name.to_owned()];
    if is_share {
        wordings[1] = format!("Share: {name}");
    }
    // A figure numbers the groups that its author has not named.
    if name.starts_with("group-") {
        wordings[1] = if is_share { kind } else { name }.to_owned();
        if model.readers.len() == 1 {
            wordings = vec![kind.to_owned(), "Group".to_owned()];
        }
    }
    let at =
        if layout.has_columns() { area.at(0.5, 0.0).offset(0.0, 13.0) } else { area.at(0.5, 1.0).offset(0.0, -13.0) };
    // The frames of one column are all worded as the longest name allows.
    let width = |name: &str| font::width(name, font_size::SMALL, Face::Bold);
    let column = layout.frames.iter().filter(|_| layout.has_columns());
    let excess = column.map(|(other, _)| width(model.readers[*other].name) - width(name)).fold(0.0, f32::max);
    let room = (area.width - 4.0 - excess).max(width(name)).min(area.width - 4.0);
    let words = font::first_that_fits(&wordings, font_size::SMALL, Face::Bold, room);
    Item::new(&id)
        .with(Part::rect(area, 14.0).stroke(Tone::Wire, 1.25))
        .with(text(at, words).size(font_size::SMALL).bold().middle())
        .named(id, Tone::Ink)
        .label(format!("{kind} {name}"))
}

/// Takes the right end of `room` to say how to read the records.
fn explain_records(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, room: &mut Area) {
    let at = room.at(1.0, 0.5);
    // Other readers have their lag hatched.
    let has_window = layout.tracks.0 > 0
        && model.readers.len() == 1
        && model.run.snapshot.share_partitions.iter().any(|it| !it.in_flight.is_empty());
    let is_about_appends = model.consumers.is_empty() && layout.lanes.iter().any(|lane| lane.log.end > 1);
    let with_gaps = layout.lanes.iter().map(|lane| &lane.log).find(|log| log.start + log.record_count < log.end);
    let note = match layout.contents {
        Some(_) if model.is_scaled && model.readers.len() == 1 => text(at, "Records, with lag in color"),
        Some(_) if model.is_scaled => text(at, "Number of records"),
        // The note stands beside the first topic's name.
        Some(_) if with_gaps.is_some_and(|log| log.topic == model.topic().name) => text(at, "Gaps left by compaction"),
        Some(_) if with_gaps.is_some() => text(at, "Compaction left gaps in a topic below"),
        Some(contents) if has_window && !contents.has_values => text(at, "Hatched: records in flight"),
        Some(contents) if is_about_appends && !contents.has_values && (contents.has_keys || contents.is_filler) => {
            text(at, "Newest on the right")
        }
        Some(contents) if contents.is_filler => return,
        Some(contents) if contents.has_values => text(at, "Key above value"),
        Some(contents) if !contents.has_keys => text(at, "Records without keys"),
        _ => return,
    };
    let note = note.size(font_size::SMALL).dim().end();
    if room.width - note.width() >= font::width(model.topic().name, 15.0, Face::Bold) + 56.0 {
        *room = room.split_right(note.width(), gap::MEDIUM).1;
        picture.add(Item::new("record-key").with(note));
    }
}

/// Takes the right end of `room` for "1 more topic".
fn count_hidden_topics(picture: &mut Picture, model: &Model<'_>, room: &mut Area) {
    let count @ 1.. = model.hidden_topics() else { return };
    let wordings =
        [units::count(count, "more topic"), format!("+{}", units::count(count, "topic")), format!("+{count}")];
    let spare = room.width - font::width(model.topic().name, 15.0, Face::Bold) - gap::MEDIUM;
    let words = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, spare.max(32.0));
    let note = text(room.at(1.0, 0.5), words).size(font_size::SMALL).dim().end();
    *room = room.split_right(note.width(), gap::MEDIUM).1;
    picture.add(Item::new("more-topics").omitting(count as u64, "topic").with(note).label(&wordings[0]));
}

fn title(model: &Model<'_>, topic: &Topic<'_>, area: Area, size: f32) -> Item {
    let partitions = units::count(topic.partition_count(), "partition");
    let records = topic.now.iter().flat_map(|now| 0..now.partitions.len() as u32).map(|number| topic.log(number));
    let records =
        units::count(records.map(|log| log.record_count.min(log.end.saturating_sub(log.start))).sum::<u64>(), "record");
    let lead = if area.width >= if model.is_diagram { font::width(topic.name, size, Face::Bold) + 48.0 } else { 190.0 }
    {
        "Topic "
    } else {
        ""
    };
    let name = text(area.at(0.0, 0.5), lead).size(size).dim().then(topic.name).bold().fit(area.width);
    let details = match topic.now {
        None => vec!["does not exist".to_owned(), String::new()],
        // The outcome line counts the records of a single topic, and the stepper its partitions.
        Some(_) if model.topics.len() == 1 && model.may_command() => vec![String::new()],
        Some(_) if model.topics.len() == 1 || model.is_diagram => vec![partitions.clone(), String::new()],
        Some(_) => vec![format!("{partitions} with {records}"), records.clone(), String::new()],
    };
    let detail = font::first_that_fits(&details, font_size::BODY, Face::Sans, area.width - name.width() - 4.0);
    let detail = text(name.at.offset(name.width() + 4.0, 0.5), detail).dim();
    let id = ItemId::topic(topic.name).to_string();
    let label = format!("Topic {}: {partitions}, {records}", topic.name);
    Item::new(&id).with(name).with(detail).named(id, Tone::Ink).label(label)
}

fn consumers_heading(model: &Model<'_>, layout: &Layout<'_>, area: Area) -> Item {
    let heading = |lead: &str, name: &str, room: f32| {
        text(area.at(0.0, 0.5), lead).size(font_size::LARGE).dim().then(name).bold().fit(room)
    };
    let only =
        model.readers.first().filter(|reader| reader.is_group && model.readers.len() == 1 && layout.contents.is_none());
    let group = only.and_then(|only| model.run.snapshot.groups.iter().find(|group| &*group.group == only.name));
    let kind = if layout.contents.is_some() && layout.has_applications() { "Applications" } else { "Consumers" };
    let kind = if model.is_diagram && model.consumers.len() == 1 { kind.trim_end_matches('s') } else { kind };
    let Some(group) = group else { return Item::new("consumers").with(heading("", kind, area.width)) };
    let (state, tone) = match group.state {
        GroupState::Stable => ("Stable", Tone::Good),
        GroupState::Empty | GroupState::Dead => (group.state.name(), Tone::Dim),
        _ => ("Rebalancing", Tone::Warn),
    };
    let (badge, rest) = area.split_right(marks::pill_width(state, 12.0), gap::SMALL);
    let has_badge = tone == Tone::Warn || model.input.subject.shows("states");
    let fits = |lead: &&str| font::width(&format!("{lead}{}", group.group), font_size::LARGE, Face::Bold) <= rest.width;
    let leads = if group.group_type == GroupType::Share { ["Share group ", "Group "] } else { ["Group "; 2] };
    Item::new(ItemId::group(&group.group))
        .with(heading(leads.into_iter().find(fits).unwrap_or_default(), &group.group, rest.width))
        .with_all(marks::pill(badge.inset(0.0, 4.0), state, 12.0, tone, false).into_iter().filter(|_| has_badge))
        .label(format!("Group {}: {state}", group.group))
}
