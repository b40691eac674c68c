//! Words how a producer's partitioner has placed its latest record.

use engine::event::Decision;
use engine::{Duration, Event};
use keymap::descriptions::hash_function;
use messages::tr;
use partitioner::SignRule;
use picture::{Item, Tone};
use viewkit::events::{self, Sent};
use viewkit::logs;
use world::Dial;

use flow::model::Model;

/// The highest record rate at which a user can still read the calculation for each record.
pub const READABLE_PER_SECOND: usize = 6;
/// The maximum number of past events to search for a producer's records.
const EVENTS_MAX: usize = 4_000;
/// A longer key is cut, so that the calculation stays whole.
const KEY_LETTERS_MAX: usize = 10;

/// A producer's dial, with the calculation for its latest record.
pub fn dial(model: &Model<'_>, producer: &str) -> Dial {
    let count = if model.layers.hash_steps { 3 } else { 2 };
    let item = Item::new(format!("hash:{producer}"));
    let mut dial = Dial { item, decision: None, lines: vec![Vec::new(); count], brief: Vec::new(), tone: Tone::Dim };
    let Some(send) = shown_send(model, producer) else {
        return Dial { item: dial.item.named("hash", Tone::Ink), ..dial };
    };

    let key = logs::key_of(send.record);
    let style = model.run.keys.of(key);
    let [call, result] = calculation(model, &send);
    dial.item = dial.item.named("hash", style.tone).label(tr!("{label}: {value}", label = call[0], value = result[0]));
    dial.tone = style.tone;

    // The needle points for as long as the record is on its way.
    let is_waiting = model.bundles.iter().any(|bundle| bundle.producer == producer);
    let is_landing =
        model.input.cue.is_some() && model.input.now <= send.event.moment.time + Duration::from_millis(100);
    let lane = model.place_of_topic(&send.partition.topic).map(|topic| (topic, send.partition.partition));
    dial.decision = lane.filter(|_| is_waiting || is_landing || model.selected_key() == key).map(|lane| (style, lane));

    // The plain form leaves out the function's name and the number.
    let skipped = usize::from(!model.layers.hash_steps && matches!(send.decision, Decision::Hashed { .. }));
    let [call, result] = [call, result].map(|mut wordings| wordings.split_off(skipped.min(wordings.len() - 1)));
    dial.brief = call.iter().take(1).map(|call| format!("{call} {}", result[0])).chain(result.clone()).collect();
    let is_hashed = matches!(send.decision, Decision::Hashed { .. });
    let bytes = send.record.key.as_ref().filter(|_| is_hashed).map(|bytes| key_bytes(bytes)).unwrap_or_default();
    dial.lines = [bytes, call, result][3 - count..].to_vec();
    dial
}

/// The latest record, or that of the selected key if records arrive too fast to read.
fn shown_send<'a>(model: &Model<'a>, producer: &str) -> Option<Sent<'a>> {
    // An open card has the hash of its own record, and the latest record's hash would be mistaken for that.
    if model.input.subject.path.is_some() {
        return None;
    }
    let is_past = |event: &&Event| model.input.cue.is_none_or(|cue| event.index <= cue.event);
    let recent = model.run.past.iter().rev().take(EVENTS_MAX).filter(is_past);
    let mut sends = recent.filter_map(events::sent).filter(|sent| sent.producer == producer);
    let is_recent = |send: Sent<'_>| model.input.now <= send.event.moment.time + Duration::from_secs(1);
    let is_playing = model.input.cue.is_some() || model.selected_key().is_some();
    if !is_playing || !sends.clone().nth(READABLE_PER_SECOND).is_some_and(is_recent) {
        return sends.next();
    }
    let key = model.selected_key()?;
    sends.find(|send| logs::key_of(send.record) == Some(key))
}

/// The wordings of two lines, such as "murmur2(carol)" and "1951417749 mod 3 = 0", the longest first.
fn calculation(model: &Model<'_>, send: &Sent<'_>) -> [Vec<String>; 2] {
    let whole = logs::key_label(logs::key_of(send.record));
    let cut = whole.char_indices().nth(KEY_LETTERS_MAX).map(|(end, _)| format!("{}…", &whole[..end]));
    let key = cut.as_deref().unwrap_or(whole);
    let partition = model.run.partition_name(&send.partition.topic, send.partition.partition);
    let unhashed = |reason: String| [vec![reason, tr!("Not hashed").to_owned()], vec![tr!("To {partition}")]];
    let (hashed, count) = match send.decision {
        Decision::Hashed { explanation } => match &explanation.decision {
            partitioner::Decision::Hashed(hashed) => (hashed, explanation.partitions),
            _ => return unhashed(tr!("{key} is not hashed")),
        },
        Decision::Explicit => return unhashed(tr!("Set explicitly").to_owned()),
        Decision::Keyless { .. } if send.record.key.is_none() => return unhashed(tr!("No key to hash").to_owned()),
        Decision::Keyless { .. } => return unhashed(tr!("{key} is not hashed")),
    };

    // Translators: Stands for a hash value in a formula such as "hash mod 3 = 1". There is little room.
    let hash = tr!("hash" as "formula");
    let function = hash_function(hashed.function);

    // The title depends on the library's rule and not on this key's hash, so that it does not alternate between records.
    let keeps_hash =
        matches!(hashed.sign, SignRule::Unsigned | SignRule::SignedNegate | SignRule::Floor | SignRule::Signed);
    let is_raw = hashed.dividend.is_none_or(|dividend| keeps_hash && dividend.to_string() == hashed.raw);
    let exact = if is_raw { format!("{function}({key})") } else { tr!("Positive {function} of {key}") };
    let calls = vec![exact, format!("{hash}({key})"), key.to_owned()];

    let dividend = hashed.dividend.map_or(hash.to_owned(), |number| number.to_string());
    let bar = if hashed.sign == SignRule::SignedNegate && hashed.dividend < Some(0) { "|" } else { "" };
    let remainder = hashed.partition;
    [calls, vec![format!("{bar}{dividend} mod {count}{bar} = {remainder}"), format!("mod {count} = {remainder}")]]
}

/// Returns the wordings of a key's bytes in hexadecimal, from at most six bytes down to two.
fn key_bytes(key: &[u8]) -> Vec<String> {
    let wording = |count: usize| {
        let mut bytes = Vec::from_iter(key.iter().take(count).map(|byte| format!("{byte:02x}")));
        bytes.extend((count < key.len()).then(|| "…".to_owned()));
        // Translators: The value is the bytes of a key, such as "69 76 61 6e".
        tr!("Bytes {bytes}", bytes = bytes.join(" "))
    };
    (2..=6).rev().map(wording).collect()
}
