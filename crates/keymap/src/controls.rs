//! Builds the client toggle, the partition stepper and the key field, and fits them into a row.

use partitioner::key_list;
use picture::font::{self, Face};
use picture::{Action, Area, Control, ControlKind, Item, Picture, Segment, point, text};

use crate::map::KeyMap;
use crate::settings::PARTITIONS_MAX;

const GAP: f32 = 8.0;
/// The widest name on the client toggle.
const LABEL: f32 = 124.0;
const COMMON_CLIENTS: [&str; 3] = ["java", "librdkafka", "sarama"];

/// Controls side by side, some with a caption before them.
pub struct ControlRow(Vec<(Control, bool)>);

impl ControlRow {
    /// The fullest row that fits. With `has_field` it ends in the key field.
    pub fn fitting(map: &KeyMap, room: f32, has_field: bool) -> ControlRow {
        let row = |(common, captions, label_width): (usize, usize, f32)| {
            let controls = [
                client_toggle(map, common, label_width).map(|control| (control, captions > 1)),
                stepper(map).map(|control| (control, captions > 0)),
                key_field(map, "Try your own key").filter(|_| has_field).map(|control| (control, false)),
            ];
            ControlRow(controls.into_iter().flatten().collect())
        };
        let mut rows = [(3, 2, LABEL), (3, 1, LABEL), (2, 1, LABEL), (2, 0, LABEL), (1, 0, LABEL)].into_iter().map(row);
        rows.find(|row| row.width() <= room).unwrap_or_else(|| row((1, 0, 100.0)))
    }

    pub fn width(&self) -> f32 {
        let widths =
            self.0.iter().map(|(control, has_caption)| caption_width(control, *has_caption) + control.natural_width());
        (widths.map(|width| width + GAP).sum::<f32>() - GAP).max(0.0)
    }

    /// Adds the controls, spread over the area.
    pub fn add(self, picture: &mut Picture, area: Area) {
        let gap = GAP + (area.width - self.width()).max(0.0) / (self.0.len().max(2) - 1) as f32;
        let mut x = area.x;
        for (mut control, has_caption) in self.0 {
            x += caption_width(&control, has_caption);
            if has_caption {
                let caption = text(point(x - 7.0, area.center().y), &control.label).dim().end();
                picture.add(Item::new(format!("caption:{}", control.id)).with(caption).cause());
            }
            control.area = Area::new(x, area.y, control.natural_width(), area.height);
            x += control.area.width + gap;
            picture.controls.push(control);
        }
    }
}

fn caption_width(control: &Control, has_caption: bool) -> f32 {
    if has_caption { font::width(&control.label, 13.0, Face::Sans) + 7.0 } else { 0.0 }
}

fn control(id: &str, label: &str, kind: ControlKind) -> Control {
    Control { id: id.to_owned(), label: label.to_owned(), area: Area::default(), kind }
}

/// The first `common` of the common clients. Any other client in use takes the third place.
fn client_toggle(map: &KeyMap, common: usize, label_width: f32) -> Option<Control> {
    let current = map.mapping.client;
    let setting = map.producer.as_ref().map_or("client", |producer| &producer.client_setting);
    let mut clients: Vec<_> = COMMON_CLIENTS[..common].iter().filter_map(|id| partitioner::client(id)).collect();
    if clients.iter().all(|client| client.id != current.id) {
        clients.truncate(2);
        clients.push(current);
    }
    let segment = |client: &partitioner::Client| {
        let partitioner = client.name.rsplit(" · ").next().unwrap_or(client.name);
        Segment {
            label: font::first_that_fits(&[client.name, partitioner], 13.0, Face::Sans, label_width),
            action: Action::Set(setting.to_owned(), client.id.to_owned()),
            is_on: client.id == current.id,
        }
    };
    let kind = ControlKind::Segments(clients.into_iter().map(segment).collect());
    map.controls.client.then(|| control("client", "Client library", kind))
}

fn stepper(map: &KeyMap) -> Option<Control> {
    let count = map.mapping.partitions;
    let set = |count: u32| {
        (1..=PARTITIONS_MAX).contains(&count).then(|| Action::Set("partitions".to_owned(), count.to_string()))
    };
    let kind =
        ControlKind::Stepper { value: count.to_string(), less: set(count.saturating_sub(1)), more: set(count + 1) };
    map.controls.partitions.then(|| control("partitions", "Partitions", kind))
}

/// The field that appends a key, unless the keys so far cannot be written as a list on one line.
pub fn key_field(map: &KeyMap, label: &str) -> Option<Control> {
    let keys = || map.keys.iter().map(|key| key.text.as_str());
    let is_listable = map.keys.len() < key_list::KEYS_MAX && keys().all(|key| !key.contains('\n'));
    (map.controls.keys && is_listable).then(|| {
        let prefix = format!("{},", key_list::write(keys()));
        control("keys", label, ControlKind::Field { setting: "keys".to_owned(), prefix })
    })
}
