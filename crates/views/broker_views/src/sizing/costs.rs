//! What partitions cost: smaller batches, and more leaders to elect when a broker fails.

use engine::snapshot::{BrokerSnapshot, BrokerState};
use moves::actions;
use picture::{Area, Item, ItemId, Picture, Tone, marks};
use units::{count, grouped};
use viewkit::{Font, Input, Offers, gap, shapes};

use crate::{buttons, timers};
use analysis::sizing::{Batch, Sizing};

const BATCH_LINE: f32 = 16.0;
const BROKER_LINE: f32 = 22.0;
const CARD_MIN: f32 = 44.0;
/// From this width on, a card has its button beside its words, not below them.
const CARD_WIDE: f32 = 128.0;

/// The height of each part, which is 0 if it is not drawn.
#[derive(Clone, Copy)]
pub struct Heights {
    batch: f32,
    brokers: f32,
    cards: f32,
}

impl Heights {
    /// Brokers get cards if `room` allows.
    pub fn new(input: &Input<'_>, width: f32, room: f32) -> Heights {
        let of = |layer: &str, height: f32| if input.subject.shows(layer) { height } else { 0.0 };
        let batch = of("batches", if room >= 120.0 { BATCH_LINE + 12.0 } else { BATCH_LINE });
        let brokers = of("brokers", BROKER_LINE);
        let card = width / input.run().snapshot.brokers.len().max(1) as f32;
        let cards = of("brokers", if card >= CARD_WIDE || !input.subject.may_adjust("commands") { 38.0 } else { 64.0 });
        Heights { batch, brokers, cards: if card >= CARD_MIN && batch + brokers + cards <= room { cards } else { 0.0 } }
    }

    pub fn total(self) -> f32 {
        self.batch + self.brokers + self.cards
    }
}

pub fn draw(picture: &mut Picture, input: &Input<'_>, model: &Sizing<'_>, heights: Heights, area: Area) {
    let (line, rest) = area.split_top(heights.batch, 0.0);
    if heights.batch > 0.0 {
        draw_batch(picture, &model.batch(), line);
    }
    if heights.brokers == 0.0 {
        return;
    }

    // The countdown to the next session expiry takes the right end of the line.
    let (mut line, cards) = rest.split_top(heights.brokers, 0.0);
    let brokers = &model.run.snapshot.brokers;
    if let Some((_, timer)) = timers::next_session(input.run()) {
        let area;
        (area, line) = line.split_right((line.width * 0.6).min(330.0), gap::SMALL);
        // This view counts what the expiry costs.
        let what = ["Leader elections", "Elections"].map(str::to_owned).into();
        viewkit::Wait { what, ..viewkit::Wait::on_owner(timer, "session".to_owned()) }.draw(picture, input, area);
    }

    // The line counts the replicas, or the leader elections once there have been any.
    let most = brokers.iter().map(|broker| model.leaders(broker.id)).max().unwrap_or(0);
    let replicas = count(model.replicas(), "replica");
    let most = format!("up to {} per broker", count(most, "leader"));
    let first = if model.elections() > 0 { count(model.elections(), "election") } else { replicas };
    let wordings = [format!("{first}, {most}"), first];
    let words = Font::BODY_BOLD.left(line, &wordings);
    let mut item = Item::new("brokers").with(words).named("brokers", Tone::Ink).label(&wordings[0]);
    if heights.cards == 0.0 {
        item = brokers.iter().fold(item, |item, broker| item.named(ItemId::Broker(broker.id), Tone::Ink));
    }
    picture.add(item);
    if heights.cards > 0.0 {
        for (index, broker) in brokers.iter().enumerate() {
            draw_broker(picture, input, model, broker, cards.column(index, brokers.len(), gap::SMALL).inset(0.0, 1.0));
        }
    }
}

fn draw_batch(picture: &mut Picture, batch: &Batch, line: Area) {
    let (label, gauge) = line.split_left((line.width * 0.62).min(400.0), gap::SMALL);
    let size = if batch.bytes == 0 { "1 record".to_owned() } else { units::bytes(batch.bytes) };
    let share = format!("{size} of {}", units::bytes(batch.limit));
    let wordings = [format!("Batch after linger.ms={}: {share}", batch.linger_ms), format!("Batch: {share}")];
    let words = Font::BODY_BOLD.left(label, &wordings);
    let gauge = Area::around(gauge.center(), gauge.width, 12.0);
    let item = Item::new("batch").with_all(shapes::progress(gauge, batch.bytes as f32 / batch.limit as f32, Tone::Ink));
    picture.add(item.with(words).named("batch", Tone::Ink).label(&wordings[0]).cause());
}

fn draw_broker(picture: &mut Picture, input: &Input<'_>, model: &Sizing<'_>, broker: &BrokerSnapshot, area: Area) {
    let id = ItemId::Broker(broker.id).to_string();
    let title = format!("Broker {}", broker.id);
    let leaders = model.leaders(broker.id);
    let is_up = broker.state == BrokerState::Running;
    let offers = Offers::of(input, |state| actions::broker(state, broker.id));

    // A tall card has its button below the text, and a low card has it on the right.
    let mut inner = area.inset(3.0, 2.0);
    let (place, rest) = if area.height > 50.0 {
        inner.split_bottom(26.0, 0.0)
    } else {
        inner.split_right(if area.width >= 150.0 { 52.0 } else { buttons::ICON_WIDTH }, gap::TIGHT)
    };
    let place = Area::around(place.center(), if place.width >= 52.0 { 52.0 } else { buttons::ICON_WIDTH }, 26.0);
    if let Some(button) = buttons::fitted(&offers, (&id, &title), &buttons::KILL, place) {
        picture.controls.push(button);
        inner = rest;
    }

    // The two lines are the broker's name and the number of partitions that it leads.
    let load = if is_up { [count(leaders, "leader"), grouped(leaders)] } else { ["down", "off"].map(str::to_owned) };
    let line = |y: f32, wordings: &[String]| {
        Font::SMALL.text(inner.at(0.5, y), Font::SMALL_BOLD.choose(wordings, inner.width)).middle()
    };
    let (body, tone) =
        if is_up { (marks::card(area), Tone::Ink) } else { (marks::tinted_card(area, Tone::Bad), Tone::Bad) };
    let titles = match input.subject.broker_label(broker.id) {
        Some(_) => input.subject.broker_titles(broker.id),
        None => [title.clone(), format!("B{}", broker.id)],
    };
    let name = line(0.26, &titles).dim();
    let item = Item::new(&id).with(body).with(name).with(line(0.74, &load).bold().tone(tone));
    picture.add(offers.attach(item.named(id, tone).label(format!("{title}: {}", load[0])).cause()));
}
