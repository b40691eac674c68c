//! Draws what stands in the free places of the lanes, and the request with which a transaction ends.

use engine::snapshot::TransactionSnapshot;
use messages::tr;
use parts::wire::{self, Look};
use picture::{Area, Item, ItemId, Picture, Tone, marks};
use viewkit::logs::Log;
use viewkit::{Countdown, Font, Wait, font_size};
use world::Plan;

use super::blank;
use flow::brokers::ending;
use flow::{Model, lanes, waits};

/// Whether there are neither records nor clients, so that each lane describes its partition instead.
fn is_idle(model: &Model<'_>) -> bool {
    let is_empty = || model.topics.iter().all(|topic| topic.lanes().all(|log| log.final_end == 0));
    model.producers.is_empty() && model.consumers.is_empty() && !blank::has_placeholders(model) && is_empty()
}

/// The metadata refresh that will tell a producer of a log, if that is the first of a topic's new ones.
fn unused(model: &Model<'_>, log: &Log<'_>) -> Option<Wait> {
    let topic = model.main_topics().iter().find(|topic| topic.name == log.topic)?;
    model.first_unused(topic).filter(|number| *number == log.number)?;
    let waiting = model.producers.iter().filter(|producer| producer.awaits_metadata());
    waiting
        .filter_map(|producer| waits::metadata_refresh(model.run, producer.now?, topic))
        .min_by_key(|wait| wait.until)
}

pub fn has_note(model: &Model<'_>, log: &Log<'_>) -> bool {
    is_idle(model) || unused(model, log).is_some()
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let is_idle = is_idle(model);
    for lane in plan.lanes().iter().filter(|lane| lane.lane.exists) {
        let log = &model.log(lane.key);
        let area = lane.row.area.inset(6.0, 0.0);
        if is_idle {
            description(model, log, area).into_iter().for_each(|line| picture.add(line));
        } else if let Some(wait) = unused(model, log).filter(|_| area.width >= 130.0) {
            // Translators: Describes a partition, and becomes {event} in "{event} in {time}".
            let event = tr!("Unused until a producer refreshes its metadata");
            let what =
                &[event, tr!("Unused until the metadata refresh"), tr!("Metadata refresh"), tr!("Refresh" as "event")];
            let id = if lane.key.0 == 0 { "unused".to_owned() } else { format!("unused:{}", log.topic) };
            let line = Area::around(area.center(), area.width, area.height.clamp(18.0, 26.0)).split_left(8.0, 0.0).1;
            let line = Area { width: line.width.min(620.0), ..line };
            Countdown { id: &id, what, since: wait.since, until: wait.until }.draw(picture, &model.input, line);
        }
    }
}

/// A partition's line from `kafka-topics.sh --describe`.
fn description(model: &Model<'_>, log: &Log<'_>, area: Area) -> Option<Item> {
    // The fields are not translated, because they quote the tool's output.
    let state = log.state?;
    let ids = |brokers: &[u32]| brokers.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
    let leader = state.leader.map_or("none".to_owned(), |broker| broker.to_string());
    let fields = [
        format!("Leader: {leader}"),
        format!("Replicas: {}", ids(&state.replicas)),
        format!("Isr: {}", ids(&state.isr)),
    ];

    // A narrow lane drops the spacing first, and then the last fields.
    let size = if area.width >= 520.0 { font_size::HEADING } else { font_size::SMALL };
    let wordings = [fields.join("   "), fields.join(" "), fields[..2].join(" "), fields[0].clone()];
    let tone = if lanes::is_selected(&model.input, log.topic, state) { Tone::Accent } else { Tone::Dim };
    let line = Font::mono(size).left(area, &wordings).tone(tone);
    Some(Item::new(format!("description:{}", log.name)).with(line).label(fields.join(", ")).inside(log.id()))
}

pub fn draw_requests(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    model.run.snapshot.transactions.iter().for_each(|known| draw_request(picture, model, plan, known));
}

/// Draws the request that has reached a coordinator. After a timeout or fencing there is none.
fn draw_request(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>, known: &TransactionSnapshot) {
    let Some((word, calling)) = ending(known) else { return };
    let is_caller = |now: &engine::snapshot::ProducerSnapshot| {
        now.producer_id == Some(known.producer_id) && now.client_state == Some(calling)
    };
    let caller = model.producers.iter().position(|producer| producer.now.is_some_and(is_caller));
    let start = caller.and_then(|place| plan.avatar(&flow::clients::avatar_id(model, place)));
    let broker = known.coordinator.and_then(|id| picture.item(&ItemId::Broker(id).to_string())?.body());
    let Some((start, broker)) = start.zip(broker) else { return };

    let id = flow::clients::request_id(known);
    let area = Area::around(broker.at(0.5, 0.0).offset(0.0, -4.0), marks::pill_width(word, font_size::SMALL), 16.0);
    let way = plan.way_to_broker(start, area.center());
    let request = Item::new(&id).with_all(marks::pill(area, word, font_size::SMALL, Tone::Accent, true));
    let line = Item::new(format!("{id}:wire")).with(wire::part(way.clone(), Look::Accented, false)).cause();

    // The request has no key, so its wire passes behind the producer's dial.
    match picture.items.iter().position(|item| item.id.starts_with("hash:")) {
        Some(first_dial) => picture.items.insert(first_dial, line.into()),
        None => picture.add(line),
    }
    picture.add(request.enters_from(way[0]).via(&way[1..way.len() - 1]).floating());
}
