//! What stands in for the parts that a system does not have yet.

use messages::{list, tr, trn};
use moves::actions::{Verb, removal};
use parts::client::{self, State};
use parts::{Face, Status, lane, wire};
use picture::{Area, ButtonStyle, ButtonVariant, Control, ControlKind, Item, Picture, Tone};
use viewkit::{Font, Input, Press, click, logs};
use world::{Client, Group, World};

use flow::Layers;
use flow::brokers;
use flow::model::Model;
use flow::words::Noun;

/// The height at the bottom for the brokers and the number of clients.
const FOOT: f32 = 76.0;
const RADIUS: f32 = 26.0;
const WIDTH_MAX: f32 = 760.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Missing {
    Producer,
    Topic,
    Consumer,
}

impl Missing {
    /// Its id, what it is for, and the button that adds it.
    fn describe(self) -> (String, &'static str, Control) {
        let (keyword, label, purpose, press) = match self {
            Missing::Producer => ("producer", tr!("+ Producer"), tr!("Writes records"), Press::of(Verb::AddProducer)),
            // Translators: What a topic does with records.
            Missing::Topic => ("topic", tr!("+ Topic"), tr!("Stores them"), Press::CREATE_TOPIC),
            // Translators: What a consumer does with records.
            Missing::Consumer => ("consumer", tr!("+ Consumer"), tr!("Reads them"), Press::of(Verb::AddConsumer)),
        };
        let kind = ControlKind::Button(click::add(keyword), ButtonStyle::text(label, ButtonVariant::Link));
        (format!("blank:{keyword}"), purpose, Control::new(format!("blank:{keyword}/add"), label, kind).named(press))
    }
}

/// Only a page with an Add menu can act on a placeholder.
pub fn has_placeholders(model: &Model<'_>) -> bool {
    model.layers.all_topics && model.input.subject.changes.addition("producer").is_some() && model.may_command()
}

/// An empty avatar where the first producer or the first consumer will be.
pub fn placeholders(model: &Model<'_>) -> Vec<Group> {
    let missing = [(Missing::Producer, model.producers.is_empty()), (Missing::Consumer, model.consumers.is_empty())];
    let group = |(missing, _): (Missing, bool)| {
        let (id, purpose, button) = missing.describe();
        let mut client = Client::new(Item::new(id), "", "", Face::default(), Some(0));
        client.state = Some(State::Absent);
        client.status = Some(Status::new(purpose, Tone::Dim));
        client.buttons = vec![button];
        Group { members: vec![client], is_reader: missing == Missing::Consumer, ..Group::default() }
    };
    missing.into_iter().filter(|(_, is_missing)| *is_missing && has_placeholders(model)).map(group).collect()
}

/// Draws a cluster without topics: the offer to create one, above the brokers.
pub fn draw(input: &Input<'_>, layers: Layers) -> Picture {
    let may_add = input.subject.changes.addition("topic").is_some();
    let mut picture = if may_add { empty_flow(input) } else { logs::no_topic(input) };
    let world = World { brokers: brokers::all(input, layers, &[]), ..World::default() };
    if !world.brokers.is_empty() {
        world.draw_brokers(&mut picture, input.size.area().inset(8.0, 12.0).split_bottom(34.0, 0.0).0);
    }

    // Clients have no place without a topic, so they are only counted. Producers count only in the overview.
    let state = input.run().snapshot;
    let producers =
        state.producers.iter().filter(|it| layers.all_topics && !removal::is_removed_producer(state, it)).count();
    let consumers =
        state.consumers.iter().filter(|it| !(layers.all_topics && removal::is_removed_consumer(state, it))).count();
    let words = match (producers, consumers) {
        (0, 0) => return picture,
        (0, _) => {
            trn!(consumers, "+{consumers} consumer with nothing to read", "+{consumers} consumers with nothing to read")
        }
        _ => {
            let counts =
                [(producers, Noun::Producer), (consumers, Noun::Consumer)].into_iter().filter(|(count, _)| *count > 0);
            list(counts.map(|(count, noun)| format!("+{}", noun.count(count))))
        }
    };
    let note = Font::SMALL.text(input.size.area().at(0.5, 1.0).offset(0.0, -62.0), &words).dim().middle();
    let item =
        Item::new("more-consumers").omitting(producers as u64, "producer").omitting(consumers as u64, "consumer");
    picture.add(item.with(note.fit(input.size.width - 16.0)).label(words));
    picture
}

/// An empty avatar, an empty lane and another avatar, each with the button that adds it.
fn empty_flow(input: &Input<'_>) -> Picture {
    let mut picture = Picture::new(input.size);
    tr!("There is no topic yet.").clone_into(&mut picture.summary);
    let room = input.size.area().split_bottom(FOOT, 0.0).1.inset(4.0, 0.0);
    let room = Area::around(room.center(), room.width.min(WIDTH_MAX), 2.0 * RADIUS + 56.0);
    let mut previous: Option<Area> = None;
    for (column, missing) in [Missing::Producer, Missing::Topic, Missing::Consumer].into_iter().enumerate() {
        let (id, purpose, button) = missing.describe();
        let (top, words) = room.column(column, 3, 0.0).split_top(2.0 * RADIUS, 8.0);
        let (line, foot) = words.split_top(18.0, 2.0);
        let width = if missing == Missing::Topic { top.width - 8.0 } else { 2.0 * RADIUS };
        let shape = Area::around(top.center(), width, top.height);
        let parts = match missing {
            Missing::Topic => vec![lane::track(shape, lane::State::Offline)],
            _ => client::avatar(&Face::default(), shape.center(), RADIUS, State::Absent, None),
        };
        let way = previous
            .replace(shape)
            .map(|from| vec![from.at(1.0, 0.5).offset(5.0, 0.0), shape.at(0.0, 0.5).offset(-5.0, 0.0)]);
        let arrow = way.map(|way| wire::part(way, wire::Look::Resting, true));
        picture.add(Item::new(id).with_all(parts).with(Font::SMALL.centered(line, &[purpose]).dim()).with_all(arrow));
        let place = Area::around(foot.center(), button.natural_width(), foot.height);
        picture.controls.push(button.at(place));
    }
    picture
}
