//! The brokers, each with the partitions that it leads for the producer.

use analysis::buffer::partitions::{self, Outage, Partition};
use engine::snapshot::BrokerSnapshot;
use engine::{Command, NodeId};
use moves::actions;
use moves::actions::{Offer, Verb};
use ordering::Order;
use parts::tag;
use picture::{Area, Dash, Icon, Item, ItemId, Part, Picture, Shade, Tone, marks, point};
use viewkit::layout::Attention;
use viewkit::{Font, Offers, font_size, gap, shapes};

use super::layout::{Layout, PIPE_Y};
use super::model::Model;
use super::pipes::BRANCH;

/// The least height of a card in a column, and the least width of one in a row.
const HEIGHT_MIN: f32 = 56.0;
const WIDTH_MIN: f32 = 72.0;
const GAP: f32 = gap::MEDIUM;

struct Broker<'a> {
    id: u32,
    outage: Option<Outage>,
    /// Its disk has been slowed down.
    is_slow: bool,
    is_stalled: bool,
    partitions: Vec<&'a Partition<'a>>,
}

impl Broker<'_> {
    /// Killing it, and what ends its outage. A cut link here is the producer's, not one to the other brokers.
    fn offers(&self, model: &Model<'_>) -> Offers {
        let mut offers = actions::broker(model.run.state(), self.id);
        offers.retain(|offer| matches!(offer.verb, Verb::Kill | Verb::Start | Verb::Unfreeze));
        if self.outage == Some(Outage::CutOff) {
            let heal =
                Command::HealLink { from: model.name.to_owned(), to: NodeId::Broker { id: self.id }.in_commands() };
            offers.push(Offer { verb: Verb::Reconnect, commands: Ok(vec![heal]) });
        }
        Offers::always(offers)
    }

    /// From the longest to the shortest.
    fn titles(&self, model: &Model<'_>) -> Vec<String> {
        let [name, short] = model.input.subject.broker_titles(self.id);
        let outage = self.outage.map(|outage| match outage {
            Outage::Down => "down",
            Outage::Paused => "paused",
            Outage::CutOff => "cut off",
        });
        let trouble = outage.or(self.is_slow.then_some("slow")).or(self.is_stalled.then_some("stalled"));
        let troubled = trouble.into_iter().flat_map(|it| [format!("{name} is {it}"), format!("{short} is {it}")]);
        troubled.chain([name.clone()]).collect()
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let (Some(area), snapshot) = (layout.brokers, model.run.snapshot) else { return };

    // Collect each broker's state as this producer experiences it.
    let broker = |state: &BrokerSnapshot| Broker {
        id: state.id,
        outage: partitions::outage(snapshot, model.name, state.id),
        is_slow: state.produce_time.0 > 0,
        is_stalled: model.is_stalled && model.partitions.iter().any(|it| it.broker == Some(state.id) && it.held > 0),
        partitions: model.partitions.iter().filter(|partition| partition.broker == Some(state.id)).collect(),
    };
    let mut brokers: Vec<Broker<'_>> = snapshot.brokers.iter().map(broker).collect();

    // If the cards do not all fit, prefer brokers with attention, then those with an outage, then leaders.
    let (length, least) = if layout.is_wide { (area.height, HEIGHT_MIN) } else { (area.width, WIDTH_MIN) };
    let slots = brokers.len().min(((length + GAP) / (least + GAP)) as usize);
    let slot = |index| if layout.is_wide { area.row(index, slots, GAP) } else { area.column(index, slots, gap::SMALL) };
    if brokers.len() > slots {
        let hidden = brokers.len() + 1 - slots;
        let last = slot(slots - 1);
        let attention = Attention::new(model.input);
        let rank = |broker: &Broker<'_>| {
            let led = broker.partitions.iter().map(|it| ItemId::partition_of(it.topic, it.number));
            led.chain([ItemId::Broker(broker.id)]).filter_map(|item| attention.rank(&item)).min().unwrap_or(u8::MAX)
        };
        brokers.order_by_key(|broker| (rank(broker), broker.outage.is_none(), broker.partitions.is_empty()));
        brokers.truncate(slots - 1);
        brokers.order_by_key(|broker| broker.id);
        picture.add(shapes::omitted(&model.id("more-brokers"), last.inset(4.0, 0.0), &[(hidden, "broker")]));
    }
    let area = |index| Area { height: slot(index).height.min(92.0), ..slot(index) };

    // The branches share a trunk, which the working ones paint over the broken ones.
    if layout.is_wide {
        let mut branches: Vec<_> = brokers.iter().enumerate().collect();
        branches.order_by_key(|(_, broker)| broker.outage.is_none());
        for (index, broker) in branches {
            branch(picture, model, broker, area(index), layout.thread.y + PIPE_Y);
        }
    }
    brokers.iter().enumerate().for_each(|(index, broker)| card(picture, model, broker, area(index)));
}

/// The pipe from the outlet, which ends at height `y`, to a card.
fn branch(picture: &mut Picture, model: &Model<'_>, broker: &Broker<'_>, card: Area, y: f32) {
    let x = card.x - BRANCH + 4.0;
    let end = card.at(0.0, 0.5).offset(-4.0, 0.0);
    let route = [point(x, y), point(x, end.y), end];
    let item = Item::new(model.id(&format!("branch:{}", broker.id)));
    let line = match broker.outage {
        None if broker.is_stalled => item.with(Part::line(route, Tone::Warn.shade(Shade::Tint), 8.0)),
        None => item.with(Part::line(route, Tone::Ink.shade(Shade::Wash), 8.0)),
        Some(_) => item.with(Part::line(route, Tone::Bad, 1.5).dash(Dash::Dotted)),
    };
    picture.add(line);
    if broker.outage.is_some() {
        let cross = Item::new(model.id(&format!("break:{}", broker.id)))
            .with(Part::circle(point(x, end.y), 11.0).fill(Tone::Bad.shade(Shade::Text)))
            .with(Part::icon(Icon::Cross, point(x, end.y), 10.0, Tone::Panel));
        picture.add(cross.floating());
    }
}

fn card(picture: &mut Picture, model: &Model<'_>, broker: &Broker<'_>, area: Area) {
    let id = model.id(&ItemId::Broker(broker.id).to_string());
    let is_large = area.height >= HEIGHT_MIN;

    // The card's color shows whether the broker is unreachable, slow or healthy.
    let (body, tone) = match broker.outage {
        Some(_) => (marks::tinted_card(area, Tone::Bad).stroke(Tone::Bad, 1.0).dash(Dash::Dashed), Tone::Bad),
        None if broker.is_slow || broker.is_stalled => (marks::tinted_card(area, Tone::Warn), Tone::Warn),
        None => (marks::card(area), Tone::Ink),
    };

    // The first line holds the title. The screen reader's label also lists the partitions that the broker leads.
    let inner = if is_large { area.inset(10.0, ((area.height - 52.0) / 2.0).max(4.0)) } else { area.inset(4.0, 3.0) };
    let (line, rest) = inner.split_top(if is_large { 20.0 } else { 18.0 }, if is_large { 3.0 } else { 0.0 });
    let titles = broker.titles(model);
    let size = if is_large { font_size::BODY } else { font_size::SMALL };
    let title = Font::bold(size).choose(&titles, line.width);
    let led: Vec<String> = broker.partitions.iter().map(|partition| model.label(partition)).collect();
    let label = if led.is_empty() { titles[0].clone() } else { format!("{}: {}", titles[0], units::list(&led)) };
    let offers = broker.offers(model);
    let item = Item::new(&id).with(body).with(Font::bold(size).text(line.at(0.0, 0.5), title).tone(tone));
    picture.add(offers.attach(item.named(&id, tone).label(label)));

    // The second line holds the button that stops or restores the broker, and the partitions in the remaining room.
    let verbs: &[Verb] = match broker.outage {
        Some(Outage::Paused | Outage::CutOff) => &[Verb::Unfreeze, Verb::Reconnect],
        _ => &[Verb::Kill, Verb::Start],
    };
    let keep = (broker.partitions.len() as f32 * 24.0).min(rest.width - 32.0);
    let row = offers.place(picture, (&id, &format!("Broker {}", broker.id)), &[verbs], rest, keep);
    chips(picture, model, broker, Area::around(row.center(), row.width, 20.0));
}

/// The partitions of a broker, with their names if those fit.
fn chips(picture: &mut Picture, model: &Model<'_>, broker: &Broker<'_>, row: Area) {
    let count = broker.partitions.len();
    let cell = |index: usize| row.column(index, count.max((row.width / 40.0) as usize), gap::TIGHT);
    if cell(0).width < 3.0 {
        let words = Font::SMALL.text(row.at(0.0, 0.5), units::count(count, "partition")).dim().fit(row.width);
        return picture.add(Item::new(model.id(&format!("partitions:{}", broker.id))).with(words));
    }
    let has_one_topic = model.partitions.windows(2).all(|pair| pair[0].topic == pair[1].topic);
    for (index, partition) in broker.partitions.iter().enumerate() {
        let id = model.id(&ItemId::partition_of(partition.topic, partition.number).to_string());
        let short = if has_one_topic { model.run.brief_partition(partition.number) } else { String::new() };
        let area = cell(index);
        let fits = |name: &String| tag::width(name, area.height) <= area.width + 2.0;
        let name = [model.label(partition), short].into_iter().find(fits).unwrap_or_default();

        // A tag has the color of its partition's share of the pool.
        let [body, name] = tag::post(area, &name, tag::State::Plain);
        let (edge, width) = if partition.is_stuck { (Tone::Bad, 2.0) } else { (Tone::Ink, 1.25) };
        let body = body.fill(Model::tone_of(partition).shade(Shade::Strong)).stroke(edge, width);
        let item = Item::new(&id).with(body).with(name).named(id, Model::tone_of(partition));
        let (kind, tone) = if partition.is_stuck { ("stuck", Tone::Bad) } else { ("healthy", Tone::Good) };
        picture.add(item.named(model.id(kind), tone).floating());
    }
}
