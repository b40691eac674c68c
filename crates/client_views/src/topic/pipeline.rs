//! The output of consume-transform-produce applications: which records are duplicates, and how many.

use std::collections::{BTreeMap, BTreeSet};

use engine::snapshot::{Fate, ProducerSnapshot};
use engine::{EventKind, Moment, pipeline};
use picture::{Area, Item, Picture, Tone, marks, point};
use viewkit::logs::Topic;

use super::model::Model;
use super::spans::{Kind, Span};

/// Output records by partition and offset: when each was appended, and the input record that it was made from.
type Outputs<'a> = BTreeMap<(u32, u64), (Moment, &'a str)>;

/// The topics in view that an application writes to.
fn output_topics<'a, 'b>(model: &'b Model<'a>) -> impl Iterator<Item = &'b Topic<'a>> {
    let producers = &model.run.snapshot.producers;
    model.topics.iter().filter(|topic| producers.iter().any(|one| pipeline::output_topic(one) == Some(topic.name)))
}

/// The color of a producer's name: that of its consumer, if the two are one application.
pub fn tone(model: &Model<'_>, producer: &ProducerSnapshot) -> Tone {
    let consumer = pipeline::consumer_of(producer);
    let place = consumer.and_then(|name| model.run.last.consumers.iter().position(|one| &*one.name == name));
    place.map_or(Tone::Ink, marks::member_tone)
}

/// The records of a topic that a `read_committed` consumer gets. Only the snapshot tells how a transaction ended, so
/// records that are too old for it count only if they were written without one.
fn outputs<'a>(model: &Model<'a>, topic: &Topic<'a>) -> Outputs<'a> {
    let transactional = model.run.snapshot.producers.iter().filter(|producer| producer.transactional_id.is_some());
    let transactional: Vec<&str> = transactional.map(|producer| &*producer.name).collect();
    let mut outputs = Outputs::new();
    for event in model.run.past {
        let EventKind::BatchAppended { batch, base_offset, .. } = &event.kind else { continue };
        if &*batch.partition.topic != topic.name {
            continue;
        }
        for (offset, record) in (*base_offset..).zip(batch.records.iter()) {
            if let Some(source) = pipeline::source(record).filter(|_| !transactional.contains(&&*record.producer)) {
                outputs.insert((batch.partition.partition, offset), (event.moment, source));
            }
        }
    }
    let logs: Vec<_> = (0..topic.partition_count() as u32).map(|number| topic.log(number)).collect();
    outputs.retain(|(number, offset), _| {
        let log = logs.get(*number as usize);
        log.is_some_and(|log| (log.start..log.records.first().map_or(log.end, |first| first.offset)).contains(offset))
    });
    for log in &logs {
        for entry in log.records {
            let counts = entry.origin.and_then(|origin| origin.fate).is_none_or(|fate| fate == Fate::Committed);
            if let Some(source) = pipeline::source(&entry.record).filter(|_| counts) {
                outputs.insert((log.number, entry.offset), (entry.appended, source));
            }
        }
    }
    outputs
}

/// The stretches of output records that repeat an earlier one.
pub fn duplicates<'a>(model: &Model<'a>) -> Vec<Span<'a>> {
    let mut spans: Vec<Span<'a>> = Vec::new();
    for topic in output_topics(model) {
        let outputs = outputs(model, topic);
        let mut in_order = BTreeMap::new();
        for (place, (appended, source)) in outputs {
            in_order.insert((appended, place), source);
        }
        let (mut seen, mut repeats) = (BTreeSet::new(), BTreeSet::new());
        repeats.extend(in_order.into_iter().filter(|(_, source)| !seen.insert(*source)).map(|((_, place), _)| place));
        for (number, offset) in repeats {
            let partition = (topic.name, number);
            match spans.last_mut().filter(|span| span.partition == partition && span.offsets.end == offset) {
                Some(span) => span.offsets.end += 1,
                None => {
                    spans.push(Span { kind: Kind::Duplicates, reader: None, partition, offsets: offset..offset + 1 })
                }
            }
        }
    }
    spans
}

/// Each output topic with the number of its duplicates.
pub fn counts<'a>(model: &Model<'a>) -> Vec<(&'a str, u64)> {
    let count = |topic: &Topic<'a>| {
        let own = model.spans.iter().filter(|span| span.reader.is_none() && span.partition.0 == topic.name);
        (topic.name, own.map(Span::count).sum())
    };
    output_topics(model).map(count).collect()
}

/// A badge with the number of duplicates for the heading of an output topic. It takes its room from `heading`.
pub fn badge(picture: &mut Picture, model: &Model<'_>, topic: &str, heading: &mut Area, title_min: f32) {
    let Some((_, count)) = counts(model).into_iter().find(|(name, _)| *name == topic) else { return };
    picture.fact(format!("duplicates.{topic}"), count);
    let (label, tone) = match count {
        0 => ("No duplicates".to_owned(), Tone::Good),
        _ => (units::count(count, "duplicate"), Tone::Bad),
    };
    let width = marks::pill_width(&label, 12.0);
    if heading.width < title_min + width {
        return;
    }
    let area = Area::around(point(heading.right() - width / 2.0, heading.center().y), width, 19.0);
    heading.width -= width + 6.0;
    let item = Item::new(format!("duplicates:{topic}")).with_all(marks::pill(area, &label, 12.0, tone, count > 0));
    picture.add(item.named(format!("duplicates:{topic}"), tone).label(format!("Topic {topic}: {label}")));
}
