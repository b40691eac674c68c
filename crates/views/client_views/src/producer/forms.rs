//! The bytes of a key beside its records, where one key was serialized in several ways.

use keymap::descriptions;
use messages::tr;
use partitioner::encoding::Encoding;
use picture::{Area, Item, Part, Picture, Shade, Tone, text};
use viewkit::logs::{self, Log};
use viewkit::{Font, font_size, gap};
use world::Plan;

use super::model::Model;

/// Bytes that are written out.
const BYTES_MAX: usize = 12;
/// The narrowest and the widest cell of a byte.
const CELL: (f32, f32) = (22.0, 46.0);

/// The bytes of a log's newest record, if that has the present key.
fn bytes_in<'a>(model: &Model<'_>, log: &Log<'a>) -> Option<&'a [u8]> {
    let newest = log.records.last().map(|entry| &*entry.record);
    newest.filter(|record| logs::key_of(record) == model.key.as_deref())?.key.as_deref()
}

/// Whether some log holds the present key as other bytes. Only then are they worth showing.
pub fn differ(model: &Model<'_>) -> bool {
    model.topic.logs().filter_map(|log| bytes_in(model, &log)).any(|bytes| Some(bytes) != model.bytes())
}

/// Writes the bytes of the newest record with the present key into the free part of each lane.
pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    let lanes = if differ(model) { plan.lanes() } else { &[] };
    let forms =
        Vec::from_iter(lanes.iter().filter_map(|lane| Some((lane, bytes_in(model, &model.topic.log(lane.key.1))?))));

    // A lane that awaits a record needs its free part for that. The outlines of another run come first too.
    for &(lane, bytes) in forms.iter().filter(|(lane, _)| lane.lane.awaited.is_none()) {
        let last = lane.row.place(lane.lane.end() - 1);
        let inside = picture.items.iter().filter(|item| item.parent.as_ref() == Some(&lane.lane.item.id));
        let taken = inside.map(|item| item.bounds().right()).fold(last.right(), f32::max);
        let mut hex: Vec<String> = bytes.iter().take(BYTES_MAX).map(|byte| format!("{byte:02x}")).collect();
        hex.extend((bytes.len() > BYTES_MAX).then(|| "…".to_owned()));

        // A record does not say how its key was serialized, so find the encoding that produces these bytes.
        let makes = |encoding: &Encoding| encoding.encode(model.key_label()).is_ok_and(|encoded| encoded == bytes);
        let encoding = Encoding::ALL.into_iter().chain(super::model::avro(bytes)).find(makes);
        let name = encoding.map_or(tr!("bytes" as "key encoding"), descriptions::encoding);

        // The bytes follow the last record, as cells if those fit and otherwise as text.
        let wordings = [
            tr!("{label}: {value}", label = name, value = hex.join(" ")),
            hex.join(" "),
            name.to_owned(),
            String::new(),
        ];
        let left = taken + gap::LARGE;
        let room = Area { x: left, width: lane.track.right() - left - gap::SMALL, ..last };
        let is_odd = |place: usize| forms.iter().any(|(_, other)| other.get(place) != bytes.get(place));
        let parts = cells(room, &hex, name, model.tone, &is_odd).unwrap_or_else(|| {
            let wording = Font::mono(font_size::SMALL).choose(&wordings, room.width);
            vec![Font::SMALL.text(room.at(0.0, 0.5), wording).mono().into()]
        });
        let item = Item::new(format!("form:{}", lane.lane.name)).with_all(parts).named("forms", Tone::Ink);
        let label = tr!("Key as {encoding}: {bytes}", encoding = name, bytes = hex.join(" "));
        picture.add(item.label(label).inside(&lane.lane.item.id));
    }
}

/// A cell for each byte, and then the encoding's name; `None` if they do not fit. The bytes that differ stand out.
fn cells(room: Area, hex: &[String], name: &str, tone: Tone, is_odd: &dyn Fn(usize) -> bool) -> Option<Vec<Part>> {
    let pitch = (room.width / hex.len().max(1) as f32).min(CELL.1).min(room.height * 1.4);
    if pitch < CELL.0 {
        return None;
    }
    let size = if pitch >= 36.0 { font_size::HEADLINE } else { font_size::SMALL };
    let (all, rest) = room.split_left(pitch * hex.len() as f32, gap::SMALL);
    let mut parts = Vec::new();
    for (place, byte) in hex.iter().enumerate() {
        let cell = all.column(place, hex.len(), 0.0).inset(1.5, 0.0);
        let body = Part::rect(cell, 5.0).fill(tone.shade(Shade::Tint));
        parts.push(if is_odd(place) { body.fill(Tone::Panel).stroke(Tone::Accent, 1.5) } else { body });
        parts.push(Font::sans(size).text(cell.center(), byte).mono().middle().into());
    }
    let name = text(rest.at(0.0, 0.5), name).dim();
    parts.extend((name.width() <= rest.width).then(|| Part::from(name)));
    Some(parts)
}
