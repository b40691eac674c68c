//! How the records of a followed key look, and what the Send button does while one is followed.

use analysis::followed::Followed;
use engine::Command;
use engine::event::Record;
use engine::snapshot::ProducerSnapshot;
use moves::actions;
use picture::marks::KeyStyle;
use picture::{ItemId, Tone};
use viewkit::{Run, logs};

use crate::model::Model;

/// Returns the name under which the user can select all records with this key.
pub fn name(key: Option<&str>) -> String {
    key.map_or("keyless".to_owned(), |key| ItemId::key(key).to_string())
}

/// Returns the command for the Send button. It sends the selected key with the next value from the producer's workload.
pub fn next_record(followed: &Followed<'_>, model: &Model<'_>, producer: &ProducerSnapshot) -> Option<Command> {
    let spec = model.run.scenario.producers.iter().find(|spec| *spec.name == *producer.name);
    let values = spec.and_then(|spec| spec.workload.as_ref()).map_or(&[][..], |workload| &workload.values);
    let value = values.get(producer.sent_count as usize).or(values.last()).map_or("order", String::as_str);
    let send = || actions::record(&producer.name, model.topic().name, followed.key, Some(value), None);
    followed.sender.is_none().then(send)
}

/// Returns the style of a followed record, which shows its number instead of the key's symbol.
pub fn style(record: &Record, run: &Run<'_>) -> KeyStyle {
    KeyStyle { tone: run.keys.of(logs::key_of(record)).tone, sign: None }
}

/// The wordings of a followed record: its number, and also its value if that fits.
pub fn wordings(record: &Record, number: usize) -> Vec<String> {
    let value = logs::described_value(record).unwrap_or("null".to_owned());
    let value: String = value.chars().take(24).filter(|sign| !sign.is_control()).collect();
    let words = if logs::has_own_value(record) { &value } else { logs::key_of(record).unwrap_or(&value) };
    vec![format!("#{number} {words}").trim_end().to_owned(), format!("#{number}"), number.to_string()]
}

/// Returns the color of the words that name the followed records.
pub fn tone(followed: &Followed<'_>, run: &Run<'_>) -> Tone {
    followed.key.map_or(Tone::Ink, |key| run.keys.of(Some(key)).tone)
}
