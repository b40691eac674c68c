//! The producer view in words and numbers.

use engine::event::Decision;
use keymap::descriptions;
use messages::{Language, tr};
use partitioner::SignRule;
use picture::Picture;
use viewkit::logs::Log;

use super::model::{KeySource, Model, SendState};

pub fn describe(picture: &mut Picture, model: &Model<'_>) {
    Language::ENGLISH.within(|| add_facts(picture, model));
    picture.summary = sentence(model);
}

fn add_facts(picture: &mut Picture, model: &Model<'_>) {
    // Describe the producer, and how the records are spread over the topic's partitions.
    let topic = &model.topic;
    let logs: Vec<Log<'_>> = (0..topic.partition_count() as u32).map(|number| topic.log(number)).collect();
    let used = logs.iter().filter(|log| log.record_count > 0).count();
    picture.fact("producer", model.input.subject.label(&model.source.producer.name));
    picture.fact("client", model.client.map_or("", |it| it.name));
    picture.fact("topic", topic.name);
    picture.fact("partitions", logs.len());
    picture.fact("used", used);
    picture.fact("empty", logs.len() - used);
    if let Some(fullest) = logs.iter().rev().max_by_key(|log| log.record_count) {
        picture.fact("fullest", fullest.number);
        picture.fact("most", fullest.record_count);
    }
    super::batch::add_facts(picture, model);
    super::sent_batches::add_facts(picture, model, &logs);

    // Describe the newest record. It has an offset only once it is in the log.
    picture.fact("key", model.key_label());
    model.bytes().into_iter().for_each(|bytes| picture.fact("bytes", bytes.len()));
    if let SendState::Placed { partition, .. } = model.state {
        picture.fact("partition", partition);
        let records = logs.get(partition as usize).into_iter().flat_map(|log| log.records);
        let landed = records.rev().find(|entry| model.record.is_some_and(|record| record.id == entry.record.id));
        landed.into_iter().for_each(|entry| picture.fact("offset", entry.offset));
    }

    // Describe how its partition was chosen.
    if let Some(hashed) = model.hashed() {
        picture.fact("other_forms", super::forms::others(model).len());
        picture.fact("function", hashed.function.label());
        picture.fact("hash", &hashed.raw);
        picture.fact("sign_bit", u8::from(hashed.value.signed().is_some_and(|hash| hash < 0)));
        picture.fact("sign_rule", if hashed.sign == SignRule::Mask { "mask" } else { "other" });
        picture.fact("dividend", hashed.dividend.map_or(hashed.raw.clone(), |number| number.to_string()));
    }
    let rule = match model.state {
        SendState::Unsent | SendState::Blocked => "waiting",
        SendState::Failed(_) => "failed",
        SendState::Placed { decision: Decision::Explicit, .. } => "explicit",
        SendState::Placed { decision: Decision::Hashed { .. }, .. } => "hash",
        SendState::Placed { decision: Decision::Keyless { .. }, .. } => "keyless",
    };
    picture.fact("rule", rule);
}

fn sentence(model: &Model<'_>) -> String {
    let producer = model.input.subject.label(&model.source.producer.name);
    let topic = model.topic.name;
    let client = model.client.map_or("", |it| it.name);
    let key = model.key_label();
    let has_key = model.key.is_some();
    let is_unknown = model.key_source == KeySource::Unknown;
    let status =
        |value: &str| viewkit::as_sentence(&tr!("{label}: {value}", label = tr!("Producer {name}", name = producer)));
    match model.state {
        SendState::Unsent if is_unknown => status(tr!("Nothing has been sent yet")),
        SendState::Blocked if is_unknown => status(tr!("send() is blocked")),
        SendState::Unsent if has_key => {
            tr!("Producer {producer} ({client}) is about to send a record with key {key} to {topic}.")
        }
        SendState::Unsent => tr!("Producer {producer} ({client}) is about to send a record without a key to {topic}."),
        SendState::Blocked if has_key => {
            tr!(
                "Producer {producer} is waiting for metadata or free memory before it can send a record with key {key}."
            )
        }
        SendState::Blocked => {
            tr!("Producer {producer} is waiting for metadata or free memory before it can send a record without a key.")
        }
        SendState::Failed(error) if has_key => {
            tr!("Producer {producer} could not send a record with key {key}: {error}")
        }
        SendState::Failed(error) => {
            tr!("Producer {producer} could not send a record without a key: {error}")
        }
        SendState::Placed { partition, decision } => {
            let sentence = if has_key {
                tr!("Producer {producer} ({client}) sends a record with key {key} to partition {partition} of {topic}.")
            } else {
                tr!("Producer {producer} ({client}) sends a record without a key to partition {partition} of {topic}.")
            };
            match decision {
                Decision::Explicit => messages::sentences(&sentence, &tr!("The application specified that partition.")),
                Decision::Hashed { explanation } => {
                    tr!(
                        "{label}: {value}",
                        label = sentence.trim_end_matches(['.', '。']),
                        value = descriptions::calculation(explanation)
                    )
                }
                Decision::Keyless { .. } => {
                    messages::sentences(&sentence, &tr!("The client chose the partition without hashing a key."))
                }
            }
        }
    }
}
