//! The headings of the topic view and the controls beside them.

use engine::group::{GroupState, GroupType};
use picture::{Action, Area, Control, ControlKind, Face, Item, Picture, Tone, font, marks, text};
use viewkit::logs::{self, Topic};

use super::layout::Layout;
use super::model::Model;
use super::{additions, pipeline, scale};

/// The room that controls leave to a topic's title.
const TITLE_MIN: f32 = 130.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let [producers, mut room, consumers] = layout.headers;
    let topic = model.topic();
    let button = |id: &str, label: &str, action: Option<Action>| {
        logs::control(
            id,
            label,
            ControlKind::button(action.unwrap_or_else(|| Action::Refuse("Nothing can be added here.".to_owned()))),
        )
    };
    let add_producer = || additions::add_producer(&model.input, topic.name);
    let may_add = model.may_command() && topic.now.is_some();
    let mut controls = Vec::new();
    if model.choices.len() > model.topics.len() {
        controls.push(logs::switcher("topic", &model.choices, topic.name, room.width * 0.45, model.input.subject));
    }
    if may_add {
        let count = topic.partition_count() as u64;
        let value = if room.width >= 480.0 { units::count(count, "partition") } else { count.to_string() };
        let stepper = ControlKind::Stepper { value, less: None, more: additions::add_partition(model) };
        controls.push(logs::control("partitions", "Partitions", stepper));
    }
    if may_add && !layout.is_beside && room.width >= 700.0 {
        controls.push(button("add-consumer", "+ Consumer", additions::add_consumer(model)));
        controls.push(button("add-producer", "+ Producer", add_producer()));
    }
    controls.into_iter().for_each(|control| logs::place_right(picture, &mut room, TITLE_MIN, control));
    pipeline::badge(picture, model, topic.name, &mut room, TITLE_MIN / 2.0);
    let mut item = title(topic, room, 15.0);
    if may_add {
        let entries = [
            ("Add a producer", add_producer()),
            ("Add a consumer", additions::add_consumer(model)),
            ("Add a partition", additions::add_partition(model)),
        ];
        for (label, action) in entries {
            item = action.into_iter().fold(item, |item, action| item.offers(label, action));
        }
    }
    item = match model.is_scaled {
        true => item.offers("Show the newest records", Action::Focus(topic.name.to_owned())),
        false => item.offers("Show the whole logs", Action::Focus(format!("{}{}", topic.name, scale::SUFFIX))),
    };
    picture.add(item);
    for (topic, area) in model.topics.iter().skip(1).zip(&layout.headings) {
        let mut room = *area;
        pipeline::badge(picture, model, topic.name, &mut room, TITLE_MIN / 2.0);
        let item = title(topic, room, 13.0).on_click(Action::Focus(topic.name.to_owned()));
        let is_seen = topic.now.is_some() || model.input.shows_future;
        picture.add(if is_seen { item } else { logs::reserved(&item.id, *area, Tone::Ink, false) });
    }
    if !layout.is_beside {
        return;
    }
    let mut room = producers;
    if may_add {
        let label = if room.width >= 195.0 { "+ Producer" } else { "+ Add" };
        logs::place_right(picture, &mut room, 80.0, button("add-producer", label, add_producer()));
        let add = button("add-consumer", "+ Consumer", additions::add_consumer(model));
        picture.controls.extend(layout.add_consumer.map(|area| Control { area, ..add }));
    }
    picture.add(Item::new("producers").with(text(room.at(0.0, 0.5), "Producers").size(14.0).bold().fit(room.width)));
    picture.add(consumers_heading(model, consumers));
}

fn title(topic: &Topic<'_>, area: Area, size: f32) -> Item {
    let partitions = units::count(topic.partition_count(), "partition");
    let records = topic.now.iter().flat_map(|now| 0..now.partitions.len() as u32).map(|number| topic.log(number));
    let records =
        units::count(records.map(|log| log.record_count.min(log.end.saturating_sub(log.start))).sum::<u64>(), "record");
    let lead = if area.width >= 190.0 { "Topic " } else { "" };
    let name = text(area.at(0.0, 0.5), lead).size(size).dim().then(topic.name).bold().fit(area.width);
    let details = match topic.now {
        None => vec!["does not exist".to_owned(), String::new()],
        Some(_) => vec![format!("{partitions} with {records}"), records.clone(), String::new()],
    };
    let detail = font::first_that_fits(&details, 13.0, Face::Sans, area.width - name.width() - 4.0);
    let detail = text(name.at.offset(name.width() + 4.0, 0.5), detail).dim();
    let id = format!("topic:{}", topic.name);
    let label = format!("Topic {}: {partitions}, {records}", topic.name);
    Item::new(&id).with(name).with(detail).named(id, Tone::Ink).label(label)
}

fn consumers_heading(model: &Model<'_>, area: Area) -> Item {
    let heading =
        |lead: &str, name: &str, room: f32| text(area.at(0.0, 0.5), lead).size(14.0).dim().then(name).bold().fit(room);
    let only = model.readers.first().filter(|reader| reader.is_group && model.readers.len() == 1);
    let group = only.and_then(|only| model.run.snapshot.groups.iter().find(|group| &*group.group == only.name));
    let Some(group) = group else { return Item::new("consumers").with(heading("", "Consumers", area.width)) };
    let (state, tone) = match group.state {
        GroupState::Stable => ("Stable", Tone::Good),
        GroupState::Empty | GroupState::Dead => (group.state.name(), Tone::Dim),
        _ => ("Rebalancing", Tone::Warn),
    };
    let (badge, rest) = area.split_right(marks::pill_width(state, 12.0), 4.0);
    let fits = |lead: &&str| font::width(&format!("{lead}{}", group.group), 14.0, Face::Bold) <= rest.width;
    let leads = if group.group_type == GroupType::Share { ["Share group ", "Group "] } else { ["Group "; 2] };
    Item::new(format!("group:{}", group.group))
        .with(heading(leads.into_iter().find(fits).unwrap_or_default(), &group.group, rest.width))
        .with_all(marks::pill(badge.inset(0.0, 4.0), state, 12.0, tone, false))
        .label(format!("Group {}: {state}", group.group))
}
