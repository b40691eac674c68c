//! Draws the fence at the entrance of a partition that has seen a newer epoch, and the record that it has rejected.

use analysis::transactions::rejection_in;
use engine::event::{MessageView, Record, TopicPartition};
use engine::snapshot::{ClientProcess, ProducerSnapshot};
use engine::{Event, EventKind, KafkaError};
use flow::records;
use messages::tr;
use parts::Status;
use parts::wire::Look;
use picture::{Area, Font, Item, ItemId, Part, Picture, Tone};
use viewkit::labels::Space;
use viewkit::logs::{self, Log, RecordIds};
use world::{Plan, World};

use super::excerpt;
use super::model::Model;

const FENCE_WIDTH: f32 = 5.0;

/// A write that a leader has refused.
pub struct Rejection<'a> {
    pub partition: &'a TopicPartition,
    pub record: &'a Record,
    pub error: &'a KafkaError,
}

fn sent(event: &Event) -> Option<&MessageView> {
    if let EventKind::MessageSent { message } = &event.kind { Some(message) } else { None }
}

/// The rejections after which nothing else has been sent to their partitions, oldest first.
pub fn rejections<'a>(model: &Model<'a>) -> Vec<Rejection<'a>> {
    let mut found: Vec<Rejection<'a>> = Vec::new();
    for (index, message) in model.past.iter().enumerate().filter_map(|(index, event)| Some((index, sent(event)?))) {
        let Some(error) = rejection_in(message) else {
            found.retain(|it| message.batches.iter().all(|batch| batch.partition != *it.partition));
            continue;
        };

        // A response names no partition, so find the request between the same two nodes.
        let mut earlier = model.past[..index].iter().rev().filter_map(sent);
        let request = earlier.find(|it| it.from == message.to && it.to == message.from && !it.batches.is_empty());
        for batch in request.iter().flat_map(|request| &request.batches) {
            let log = model.flow.run.snapshot.topics.iter().find(|topic| topic.name == batch.partition.topic);
            let log = log.and_then(|topic| topic.partitions.get(batch.partition.partition as usize));
            let is_stored =
                |record: &Record| log.iter().flat_map(|log| &log.records).any(|it| it.record.id == record.id);
            let record = batch.records.first().filter(|record| !is_stored(record));
            found.retain(|it| *it.partition != batch.partition);
            found.extend(record.map(|record| Rejection { partition: &batch.partition, record, error }));
        }
    }
    found
}

fn id_of(record: &Record) -> String {
    RecordIds::default().claim(record)
}

/// A rejected record no longer waits with its producer, and the wire that it took turns red.
pub fn amend(model: &Model<'_>, world: &mut World) {
    let mut messages = excerpt::events(model.flow.run).filter_map(sent);
    world.has_rejections = messages.any(|message| rejection_in(message).is_some());
    for Rejection { partition, record, .. } in rejections(model) {
        let key = model.flow.place_of_topic(&partition.topic).map(|topic| (topic, partition.partition));
        let Some(client) = world.client_mut(&ItemId::producer(&record.producer).to_string()) else { continue };
        let was_waiting = client.sending.take_if(|it| it.items.iter().any(|item| item.id == id_of(record))).is_some();
        let wires = client.connections.iter_mut().filter(|it| it.is_writing).flat_map(|it| &mut it.lanes);
        wires.filter(|(own, _)| Some(*own) == key).for_each(|(_, wire)| wire.look = Look::Cut);
        world.lanes_mut().filter(|lane| was_waiting && Some(lane.key) == key).for_each(|lane| lane.awaited = None);
    }
}

/// The epoch of a producer and the newer one that a partition has seen for its id.
fn epochs(producer: &ProducerSnapshot, log: &Log<'_>) -> Option<(u16, u16)> {
    let known = log.state?.producers.iter().find(|known| Some(known.producer_id) == producer.producer_id)?;
    Some((producer.producer_epoch?, known.epoch)).filter(|(own, newer)| own < newer)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let rejections = rejections(model);
    let alive = model.flow.producers.iter().filter_map(|producer| producer.now);
    let alive = Vec::from_iter(alive.filter(|now| now.process != ClientProcess::Crashed));
    let has_rival = alive.iter().filter(|now| now.transactional_id.is_some()).count() > model.ids.len();
    let mut captions = Vec::new();
    for placed in plan.lanes() {
        let log = model.flow.log(placed.key);
        let rejection = rejections.iter().find(|it| log.is(it.partition));

        // Before a rejection, the fence could answer a question.
        let stale = alive.iter().find_map(|producer| epochs(producer, &log));
        if rejection.is_none() && !(stale.is_some() && has_rival && model.layers.epochs && model.input.shows_future) {
            continue;
        }
        let title = match stale {
            Some((_, epoch)) => tr!("Fence: epoch {epoch}"),
            None => tr!("Fence" as "noun").to_owned(),
        };
        let label =
            tr!("{heading}. {detail}", heading = title, detail = tr!("Writes with an older epoch are rejected"));
        let bar = Area { x: plan.bands(placed).x - 2.0, width: FENCE_WIDTH, ..placed.track };
        let fence = Item::new(format!("fence:{}", log.name)).with(Part::rect(bar, FENCE_WIDTH / 2.0).fill(Tone::Bad));
        let caption = Font::SMALL_BOLD.text(bar.at(0.5, 1.0).offset(0.0, 11.0), title).middle().tone(Tone::Bad);
        captions.push(caption);
        picture.add(fence.named("fence", Tone::Bad).label(label).inside(log.id()));

        let Some(Rejection { record, error, .. }) = rejection else { continue };
        let producer = ItemId::producer(&record.producer).to_string();
        let Some(area) = plan.doorstep(&producer, placed) else { continue };
        if picture.items.iter().any(|item| item.floats && (item.id == id_of(record) || item.bounds().overlaps(area))) {
            continue;
        }
        let mut tile = records::tile(&model.flow, record);
        // Translators: A badge on a record that the broker has rejected. There is little room.
        tile.badge = Some(Status::new(tr!("rejected"), Tone::Bad));
        let reason = match model.producer(&record.producer).and_then(|now| epochs(now, &log)) {
            Some((epoch, _)) => tr!("Epoch {epoch} is too old"),
            None => error.error.to_string(),
        };
        let label = tr!("{key} was rejected: {reason}", key = logs::key_label(logs::key_of(record)));
        let item = Item::new(id_of(record)).with_all(tile.parts(area)).named("rejected", Tone::Bad).label(label);
        let start = plan.avatar(&producer).unwrap_or(area).center();
        picture
            .add(item.named(flow::followed::name(logs::key_of(record)), tile.style.tone).enters_from(start).floating());
    }

    // One fence says what it is, where the rejected records have left room.
    if let Some(caption) = Space::of(picture).place_text(captions) {
        picture.add(Item::new("caption:fence").with(caption));
    }
    for name in ["fence", "rejected"].into_iter().filter(|name| model.flow.is_named(name)) {
        logs::keep_name(picture, name, plan.logs(), Tone::Bad);
    }
}
