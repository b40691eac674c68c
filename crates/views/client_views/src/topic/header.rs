//! The headings of the topic view and the controls beside them.

use engine::{Command, Duration};
use messages::{tr, trn};
use moves::actions;
use moves::actions::Verb;
use picture::{
    Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Item, ItemId, Picture, Segment, Text, Tone,
    ViewChange,
};
use viewkit::buttons::is_listed;
use viewkit::logs::{self, Topic};
use viewkit::terms::Term;
use viewkit::{Font, Offers, Press, events, font_size, gap, shapes};

use super::layout::{Layout, TopicBox};
use super::model::Model;
use super::words::{self, Noun};
use super::{card, menu_card, pipeline, scale};

/// The minimum width that the controls must leave for a topic's title.
const TITLE_MIN: f32 = 104.0;
/// The default value of `default.api.timeout.ms`. An Admin client request fails after this time.
const ADMIN_TIMEOUT: Duration = Duration::from_secs(60);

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
    let groups = groups.filter(|group| !model.layers.whole_system || group.topics().any(|own| own == topic.name));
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
    (has_workload && model.may_command() && subject.may_adjust("keys") && !subject.options.opens_cards)
        .then(|| Control::new("keys", tr!("Other keys"), kind))
}

fn stepper(model: &Model<'_>, more: Option<Action>, room: f32) -> Control {
    let topic = model.topic();
    let count = topic.partition_count();
    let value = if room >= 345.0 { words::partitions(count) } else { count.to_string() };
    let value = if is_growing(model, topic) { format!("{value}…") } else { value };
    Control::new("partitions", tr!("Partitions"), ControlKind::Stepper { value, less: None, more })
        .named(Press::growing(topic.name))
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

/// Returns the part of a heading that contains its text and controls.
pub fn line_of(heading: Area) -> Area {
    Area { height: (heading.height - 2.0).min(28.0), ..heading }
}

/// Returns the title above the producers, or above consumers without a group.
pub fn column_title(model: &Model<'_>, [one, several]: [&str; 2], count: usize, heading: Area) -> Text {
    let words = if count == 1 && !model.has_controls() { one } else { several };
    let title = Font::sans(font_size::LARGE).text(line_of(heading).at(0.0, 0.5), words);
    if model.layers.whole_system { title.dim() } else { title.bold() }.fit(heading.width)
}

/// Places an "add" link at the right end of a heading, before the heading's menu button.
pub fn place_addition(picture: &mut Picture, button: Option<Control>, words: &str, room: &mut Area) {
    let Some(mut button) = button else { return };
    if let ControlKind::Button(_, style) = &mut button.kind {
        *style = ButtonStyle::text(words, ButtonVariant::Link);
    }
    (button.area, *room) = room.split_right(button.natural_width(), gap::TIGHT);
    picture.controls.insert(picture.controls.len() - 1, button);
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let mut producers = layout.producers_heading;
    for topic in &layout.topics {
        if topic.place == 0 && !model.layers.whole_system {
            draw_main(picture, model, layout, &mut producers);
        } else {
            draw_topic(picture, model, topic);
        }
    }
    if let Some(area) = producers {
        let title = column_title(model, [tr!("Producer"), tr!("Producers")], model.producers.len(), area);
        picture.add(Item::new("producers").with(title));
    }
    if let Some(area) = layout.more_topics {
        picture.add(folded_topics(model, layout, area));
    }
}

/// Returns the row that summarizes the hidden topics. Each click on it shows the next hidden topic.
fn folded_topics(model: &Model<'_>, layout: &Layout<'_>, area: Area) -> Item {
    let is_hidden = |topic: &&Topic<'_>| layout.topic(model, topic.name).is_none();
    let hidden = model.topics.iter().filter(is_hidden).map(|topic| (topic.name, Tone::Ink, topic.now.is_some()));
    let after_focus = model.topics.iter().skip_while(|topic| !model.is_focused(topic.name));
    let click = after_focus
        .chain(&model.topics)
        .find(is_hidden)
        .map(|next| Action::View(ViewChange::Focus(next.name.to_owned())));
    Item { id: "folded-topics".to_owned(), click, ..card::rest(Noun::Topic, area, hidden.collect(), 0) }
}

fn draw_topic(picture: &mut Picture, model: &Model<'_>, placed: &TopicBox) {
    let topic = &model.topics[placed.place];
    let mut room = line_of(placed.heading);
    let id = ItemId::topic(topic.name).to_string();
    if topic.now.is_none() && !model.input.shows_future {
        return picture.add(logs::reserved(&id, room, Tone::Ink, false));
    }
    let offers = model.layers.whole_system.then(|| additions(model, topic));
    let shows_partitions = placed.has_lanes && topic.now.is_some();
    if let Some(offers) = &offers
        && shows_partitions
        && model.may_command()
    {
        menu_card::place_more(picture, &model.input, (&id, topic.name), &mut room);
        let words = if is_growing(model, topic) { tr!("Adding…") } else { tr!("+ Partition") };
        place_addition(picture, offers.button(&id, topic.name, &[Verb::AddPartition]), words, &mut room);
    }
    pipeline::badge(picture, model, topic.name, &mut room, TITLE_MIN / 2.0);
    let item = title(model, topic, room, if model.has_small_cards() { font_size::HEADING } else { font_size::LARGE });
    picture.add(match offers {
        Some(offers) => offers.attach(item).selectable(),
        None => item.on_click(Action::View(ViewChange::Focus(topic.name.to_owned()))),
    });
}

/// Draws the main topic's heading and controls. One control may be placed in the `producers` heading.
fn draw_main(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, producers: &mut Option<Area>) {
    let topic = model.topic();
    let mut room = line_of(layout.heading());
    let offers = additions(model, topic);
    let target = ItemId::topic(topic.name).to_string();

    // The buttons that add clients appear in different places, depending on the layout.
    let add_producer = |label: &str| {
        let kind = ControlKind::button(offers.action(Verb::AddProducer)?);
        Some(Control::new("add-producer", label, kind).named(Press::of(Verb::AddProducer).on(&target)))
    };
    let add_consumer = |variant: ButtonVariant| {
        let kind =
            ControlKind::Button(offers.action(Verb::AddConsumer)?, ButtonStyle { variant, ..Default::default() });
        Some(Control::new("add-consumer", tr!("+ Consumer"), kind).named(Press::of(Verb::AddConsumer).on(&target)))
    };

    // A stacked layout has no client columns, so those buttons go in this heading, or in a menu if space is short.
    let mut controls = Vec::new();
    if model.has_other_topics() {
        controls.push(logs::switcher("topic", &model.choices, topic.name, room.width * 0.45, model.input.subject));
    }
    if let more @ Some(_) = offers.action(Verb::AddPartition) {
        if !layout.is_beside && room.width >= 560.0 && controls.is_empty() {
            controls.extend(add_consumer(ButtonVariant::Plain));
            controls.extend(add_producer(tr!("+ Producer")));
        } else if !layout.is_beside {
            let kind = ControlKind::Menu(offers.menu(), ButtonStyle::default());
            controls.push(Control::new("add", tr!("Add"), kind).named(Press::MENU.on(&target)));
        }
        controls.extend(is_listed(model.input.subject, Verb::AddPartition).then(|| stepper(model, more, room.width)));
    }
    controls.extend(key_field(model));

    // Fill the heading from the right. The title gets the remaining space.
    controls.into_iter().for_each(|control| logs::place_right(picture, &mut room, TITLE_MIN, control));
    pipeline::badge(picture, model, topic.name, &mut room, TITLE_MIN / 2.0);
    count_hidden_topics(picture, model, &mut room);
    explain_records(picture, model, layout, &mut room);
    picture.add(offers.attach(title(model, topic, room, 15.0)).offers(scale_entry(model)));

    // In the side-by-side layout, each client column has its own button.
    if let Some(heading) = producers {
        let add = add_producer(if heading.width >= 195.0 { tr!("+ Producer") } else { tr!("+ Add") });
        let mut line = line_of(*heading);
        add.into_iter().for_each(|add| logs::place_right(picture, &mut line, 80.0, add));
        heading.width = line.width;
    }
    let placeholder = layout.add_consumer.and_then(|area| Some(add_consumer(ButtonVariant::Placeholder)?.at(area)));
    picture.controls.extend(placeholder);
}

/// Draws a short explanation of the records at the right end of `room`.
fn explain_records(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, room: &mut Area) {
    // With several groups, hatching also marks lag, so the note would be ambiguous.
    let has_window = layout.tracks.0 > 0
        && model.readers.len() == 1
        && model.run.snapshot.share_partitions.iter().any(|it| !it.in_flight.is_empty());
    let is_about_appends = model.consumers.is_empty() && layout.lanes.iter().any(|lane| lane.log.end > 1);
    let with_gaps = layout.lanes.iter().map(|lane| &lane.log).find(|log| log.start + log.record_count < log.end);
    let note = match layout.contents {
        // The caption of the moved keys' outlines stands here.
        _ if model.moved.has_any() => return,
        Some(_) if model.is_scaled && model.readers.len() == 1 => tr!("Records, with lag in color"),
        Some(_) if model.is_scaled => tr!("Number of records"),
        // The note is drawn beside the first topic's name.
        Some(_) if with_gaps.is_some_and(|log| log.topic == model.topic().name) => tr!("Gaps left by compaction"),
        Some(_) if with_gaps.is_some() => tr!("Compaction left gaps in a topic below"),
        Some(contents) if has_window && !contents.has_values => tr!("Hatched: records in flight"),
        Some(contents) if is_about_appends && !contents.has_values && (contents.has_keys || contents.is_filler) => {
            tr!("Newest on the right")
        }
        Some(contents) if contents.is_filler => return,
        Some(contents) if contents.has_values => tr!("Key above value"),
        Some(contents) if !contents.has_keys => tr!("Records without keys"),
        _ => return,
    };
    let note = Font::SMALL.text(room.at(1.0, 0.5), note).dim().end();
    if room.width - note.width() >= Font::bold(15.0).width(model.topic().name) + 56.0 {
        *room = room.split_right(note.width(), gap::MEDIUM).1;
        picture.add(Item::new("record-key").with(note));
    }
}

/// Draws a label such as "1 more topic" at the right end of `room`.
fn count_hidden_topics(picture: &mut Picture, model: &Model<'_>, room: &mut Area) {
    let count @ 1.. = model.hidden_topics() else { return };
    let wordings = [shapes::more(count, "topic"), format!("+{}", Noun::Topic.count(count)), format!("+{count}")];
    let spare = room.width - Font::bold(15.0).width(model.topic().name) - gap::MEDIUM;
    let note = Font::SMALL.fit(room.at(1.0, 0.5), &wordings, spare.max(32.0)).dim().end();
    *room = room.split_right(note.width(), gap::MEDIUM).1;
    picture.add(Item::new("more-topics").omitting(count as u64, "topic").with(note).label(&wordings[0]));
}

fn title(model: &Model<'_>, topic: &Topic<'_>, area: Area, size: f32) -> Item {
    let partitions = words::partitions(topic.partition_count());
    let count: u64 = topic.logs().map(|log| model.record_count(&log)).sum();
    let records = words::records(count);
    let heading = |message: &str| words::heading(area.at(0.0, 0.5), size, message, topic.name);
    let whole = heading(&tr!("Topic {topic}", topic = words::NAME));
    let is_roomy = area.width >= whole.width().max(Font::bold(size).width(topic.name) + 48.0);
    let name = if is_roomy && model.knows(Term::Topic) { whole } else { heading("") }.fit(area.width);
    let details = match topic.now {
        // Translators: Follows the name of a topic.
        None => vec![tr!("does not exist").to_owned(), String::new()],
        Some(_) if model.layers.whole_system || !model.knows(Term::Partition) => vec![String::new()],
        // With a single topic, the headline already shows the record count and the stepper shows the partition count.
        Some(_) if model.topics.len() == 1 && model.may_command() => vec![String::new()],
        Some(_) if model.topics.len() == 1 || model.layers.contents => vec![partitions.clone(), String::new()],
        Some(_) => {
            // Translators: {partitions} is a label such as "2 partitions".
            let both = trn!(count, "{partitions} with {count} record", "{partitions} with {count} records");
            vec![both, records.clone(), String::new()]
        }
    };
    let detail =
        Font::BODY.fit(name.at.offset(name.width() + 4.0, 0.5), &details, area.width - name.width() - 4.0).dim();
    let id = ItemId::topic(topic.name).to_string();
    let label = tr!(
        "{label}: {first}, {second}",
        label = tr!("Topic {topic}", topic = topic.name),
        first = partitions,
        second = records
    );
    Item::new(&id).with(name).with(detail).named(id, Tone::Ink).label(label)
}
