//! The producer's card, the call that it handles, and its controls.

use keymap::descriptions;
use messages::tr;
use moves::actions::Verb;
use partitioner::encoding::Encoding;
use parts::client;
use picture::{Action, Area, Color, Control, ControlKind, Face, Item, ItemId, Part, Picture, Segment, Tone, font};
use viewkit::{Font, Press, font_size, gap, live, logs};

use super::layout::{Form, Layout};
use super::model::{KeySource, Model, SendPhase};
use super::sending::{self, Sending};

const AVATAR: f32 = 13.0;
/// The longest value that is written into the call.
const VALUE_MAX: usize = 32;
/// The narrowest key field.
const FIELD_MIN: f32 = 76.0;
/// Keys of a workload that are tried before an encoding is offered.
const KEYS_TRIED_MAX: usize = 64;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let subject = model.input.subject;
    let producer = &*model.source.producer.name;
    let name = subject.label(producer);
    let client = model.client.map_or("", |client| client.name);
    let id = ItemId::producer(producer).to_string();
    let sending = Sending::new(model);

    // The controls take their room first. On a phone, the buttons share the key's row instead of the header.
    let mut room = layout.header;
    let buttons = sending.buttons(&id, name, layout.form != Form::Roomy);
    let has_client_control =
        draw_client_controls(picture, model, &mut room, if layout.form == Form::Rows { 90.0 } else { 280.0 });
    let chip = layout.key_chip();
    let station = layout.station(SendPhase::Key);
    let mut field = Area::new(chip.x, chip.bottom() + 8.0, chip.width, 28.0);
    if layout.form == Form::Rows {
        field = Area::new(chip.right() + 4.0, station.y + 1.0, station.right() - chip.right() - 4.0, 28.0);
        buttons.into_iter().for_each(|button| logs::place_right(picture, &mut field, FIELD_MIN - 4.0, button));
        field.width = field.width.max(FIELD_MIN);
    } else {
        buttons.into_iter().rev().for_each(|button| logs::place_right(picture, &mut room, 60.0, button));
    }

    // The producer's status goes to the left of the controls.
    let status = model.now.and_then(|now| flow::producer_status::status(&model.input, now));
    let state = status.as_ref().map(|status| {
        let words = Font::SMALL_BOLD.fit(room.at(1.0, 0.5), &status.wordings, room.width * 0.6).tone(status.tone).end();
        room.width -= words.width() + 4.0;
        words
    });

    // The avatar gives way to the name. The client library is named only if no control shows it.
    let size = if layout.form == Form::Rows { font_size::BODY } else { font_size::LARGE };
    let (avatar, beside) = room.split_left(2.0 * AVATAR + 2.0, gap::SMALL + 2.0);
    let avatar = (Font::bold(size).width(name) <= beside.width).then_some(avatar);
    let room = if avatar.is_some() { beside } else { room };
    let title = Font::bold(size).text(room.at(0.0, 0.5), name).fit(room.width);
    let library = format!(" · {client}");
    let is_told = !has_client_control && title.width() + Font::sans(size).width(&library) <= room.width;
    let title = title.then(if is_told { &library } else { "" }).dim();
    let call_room = room.split_left(title.width(), gap::TIGHT).1;
    let call = if subject.shows("code") { call(model, call_room) } else { None };

    // The card is added before the call, which lies on top of it.
    let face = subject.faces(&[producer]).remove(0);
    let look = model.now.map_or(client::State::Absent, flow::producers::look);
    let body = Part::rect(layout.card, 18.0).fill(Tone::Panel).stroke(Tone::Line, 1.25);
    let card = Item::new(&id)
        .with(body)
        .with_all(avatar.into_iter().flat_map(|area| client::avatar(&face, area.center(), AVATAR, look, None)));
    let card = card.with(title).with_all(state).named(&id, Tone::Ink);
    let mut label = tr!("{first}, {second}", first = tr!("Producer {name}"), second = client);
    if let Some(status) = status {
        label = tr!("{label}: {value}", value = status.wordings[0]);
    }
    picture.add(sending.attach(card).cause().label(label));
    call.into_iter().for_each(|call| picture.add(call.inside(&id)));

    picture.controls.extend(key_field(model, field));
}

/// The `send()` call, in the longest form that fits.
fn call(model: &Model<'_>, room: Area) -> Option<Item> {
    // Write the arguments as they would appear in code. A long value is replaced by a variable name.
    let is_number = matches!(model.encoding(), Some(Encoding::Int32 | Encoding::Int64));
    let key = match &model.key {
        Some(key) if is_number => key.clone(),
        Some(key) => format!("\"{key}\""),
        None if model.key_source == KeySource::Unknown => "key".to_owned(),
        None => "null".to_owned(),
    };
    let key = font::fit(&key, font_size::BODY, Face::MonoBold, 160.0);
    let partition = model.explicit().map(|partition| format!("{partition}, ")).unwrap_or_default();
    let start = format!("\"{}\", {partition}", model.source.topic);
    let value = model.record.and_then(|record| record.value.as_deref());
    let value = value.filter(|it| (1..=VALUE_MAX).contains(&it.len()));
    let value = value.map_or("value".to_owned(), |value| format!("\"{value}\""));

    // Only a Java client gets the full form with `ProducerRecord`. Each form is the text before and after the key.
    let java = (format!("producer.send(new ProducerRecord<>({start}"), format!(", {value}))"));
    let is_java = model.client.is_some_and(|client| client.language == "Java");
    let short = [&*value, "value"].map(|value| (format!("send({start}"), format!(", {value})")));
    let forms = is_java.then_some(java).into_iter().chain(short);

    // Use the first form that fits, with the key highlighted.
    let line = |(before, after): (String, String)| {
        let line = Font::SMALL.text(room.at(0.0, 0.5).offset(10.0, 0.0), before).mono();
        line.then(&key).mono().bold().tone(model.style.tone).then(after).mono()
    };
    let line = forms.map(line).find(|line| line.width() + 20.0 <= room.width)?;
    let body = Part::rect(room.inset(0.0, 1.0).split_left(line.width() + 20.0, 0.0).0, 8.0).fill(Color::LANE);
    Some(Item::new("call").label(line.content()).with(body).with(line).cause())
}

/// Puts the client toggle and "More" at the right end of `room`. Returns whether the client can be changed.
fn draw_client_controls(picture: &mut Picture, model: &Model<'_>, room: &mut Area, keep: f32) -> bool {
    let name = &*model.source.producer.name;
    let Some(place) = model.run.scenario.producers.iter().position(|spec| spec.name == name) else { return false };
    let mut settings = (place == 0).then(|| "client".to_owned()).into_iter().chain([format!("client.{name}")]);
    let setting = match live::offered(&model.input, "client", &ItemId::producer(name)) {
        Some(setting) => live::current(&model.input, &setting).map(|_| setting),
        None => settings.find(|setting| model.input.subject.may_adjust(setting)),
    };
    let (Some(setting), Some(current)) = (setting, model.client) else { return false };
    let [toggle, more] = keymap::client_controls(current, &setting, room.width - keep);
    logs::place_right(picture, room, 0.0, more);
    logs::place_right(picture, room, 0.0, Control { id: live::plain(&setting).to_owned(), ..toggle });
    true
}

fn key_field(model: &Model<'_>, area: Area) -> Option<Control> {
    let setting = live::setting(&model.input, "keys", &ItemId::producer(&model.source.producer.name));
    if model.source.workload.is_none() || !model.input.subject.may_adjust(&setting) {
        return None;
    }
    let field = |label: &str| {
        let kind = ControlKind::Field { setting: setting.clone(), prefix: String::new() };
        Control { area, ..Control::new("keys", label, kind) }
    };
    // Translators: These are the placeholders of a text field. The last one has room for about 5 characters.
    let [long, medium, short] = [tr!("Type a key"), tr!("Edit key"), tr!("Edit" as "key field")].map(field);
    let fitting = [long, medium, short.clone()].into_iter().find(|field| field.natural_width() <= area.width);
    // A placeholder that is cut off is better than no field.
    fitting.or((area.width >= FIELD_MIN).then_some(short))
}

/// The encodings that every key of the workload has bytes in, with the actions that choose them. A key that
/// was sent by hand is sent again instead.
pub fn encodings(model: &Model<'_>) -> Vec<(Encoding, Action)> {
    if let Some(key) = model.key.as_deref()
        && sending::is_by_hand(model)
    {
        let send = |encoding| Some((encoding, sending::offers(model, Some(key), Some(encoding)).action(Verb::Send)?));
        return Encoding::ALL.into_iter().filter(|encoding| encoding.encode(key).is_ok()).filter_map(send).collect();
    }
    let setting = live::setting(&model.input, "key_encoding", &ItemId::producer(&model.source.producer.name));
    if !model.input.subject.may_adjust(&setting) {
        return Vec::new();
    }
    let (Some(workload), Some(key)) = (model.source.workload, &model.key) else { return Vec::new() };
    let keys = || workload.keys.iter().take(KEYS_TRIED_MAX).chain([key]);
    let usable = Encoding::ALL.into_iter().filter(|encoding| keys().all(|key| encoding.encode(key).is_ok()));
    usable.map(|encoding| (encoding, Action::Set(setting.clone(), encoding.id()))).collect()
}

/// A switch between the encoding in use and another, if it fits the area. The station's menu has the rest.
pub fn serializer_control(model: &Model<'_>, area: Area) -> Option<Control> {
    let current = model.encoding()?;
    let all = encodings(model);
    let common = [Encoding::Utf8, current, Encoding::Int32, Encoding::Json];
    let mut segments: Vec<Segment> = Vec::new();
    for (encoding, action) in common.iter().filter_map(|wanted| all.iter().find(|(other, _)| other == wanted)) {
        let label = if *encoding == Encoding::Json { "JSON" } else { descriptions::encoding(*encoding) };
        if segments.len() < 2 && segments.iter().all(|segment| segment.action != *action) {
            let name = Press::SERIALIZE.with(&encoding.id());
            segments.push(Segment::new(label, action.clone()).named(name).chosen(*encoding == current));
        }
    }
    let is_choice = segments.len() == 2;
    let mut control = Control::new("key_encoding", tr!("Serializer"), ControlKind::Segments(segments));
    control.area = Area::around(area.center(), control.natural_width(), area.height);
    (is_choice && control.area.width <= area.width).then_some(control)
}
