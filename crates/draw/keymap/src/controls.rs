//! Builds the client toggle, the partition stepper and the key field, and fits them into a row.

use messages::tr;
use partitioner::{Client, key_list};
use picture::font::{self, Face};
use picture::{Action, Area, Control, ControlKind, Item, Picture, Segment, point, text};

use crate::map::KeyMap;
use crate::settings::PARTITIONS_MAX;

const GAP: f32 = 8.0;
const COMMON_CLIENTS: [&str; 3] = ["java", "librdkafka", "sarama"];

/// Controls side by side, some with a caption before them.
pub struct ControlRow(Vec<(Control, bool)>);

impl ControlRow {
    /// The fullest row that fits. With `has_field` it ends in the key field.
    pub fn fitting(map: &KeyMap, room: f32, has_field: bool) -> ControlRow {
        let setting = map.producer.as_ref().map_or("client", |producer| &producer.client_setting);
        let row = |captions: usize, room: f32| {
            let field = if has_field { key_field(map, tr!("Try your own key")) } else { None };
            let others = [stepper(map).map(|control| (control, captions > 0)), field.map(|control| (control, false))];
            let mut row = ControlRow(others.into_iter().flatten().collect());
            if map.controls.client {
                let [toggle, more] = client_controls(map.mapping.client, setting, room - row.width() - GAP);
                row.0.insert(0, (more, false));
                row.0.insert(0, (toggle, captions > 1));
            }
            row
        };
        // Captions give way before the toggle does, except that the stepper's is worth the third library.
        let has_choice = |row: &ControlRow| !map.controls.client || row.0[0].0.actions().len() > 1;
        let mut rows = [row(2, f32::MAX), row(1, room)].into_iter();
        rows.find(|row| row.width() <= room && has_choice(row)).unwrap_or_else(|| row(0, room))
    }

    pub fn width(&self) -> f32 {
        let widths =
            self.0.iter().map(|(control, has_caption)| caption_width(control, *has_caption) + control.natural_width());
        (widths.map(|width| width + GAP).sum::<f32>() - GAP).max(0.0)
    }

    /// Adds the controls, spread over the area.
    pub fn add(self, picture: &mut Picture, area: Area) {
        // "More" stays next to the toggle.
        let is_toggle = |control: &Control| matches!(control.kind, ControlKind::Segments(_));
        let groups = self.0.iter().filter(|(control, _)| !is_toggle(control)).count();
        let gap = GAP + (area.width - self.width()).max(0.0) / (groups.max(2) - 1) as f32;
        let mut x = area.x;
        for (mut control, has_caption) in self.0 {
            x += caption_width(&control, has_caption);
            if has_caption {
                let caption = text(point(x - 7.0, area.center().y), &control.label).dim().end();
                picture.add(Item::new(format!("caption:{}", control.id)).with(caption).cause());
            }
            control.area = Area::new(x, area.y, control.natural_width(), area.height);
            x += control.area.width + if is_toggle(&control) { GAP / 2.0 } else { gap };
            picture.controls.push(control);
        }
    }
}

fn caption_width(control: &Control, has_caption: bool) -> f32 {
    if has_caption { font::width(&control.label, 13.0, Face::Sans) + 7.0 } else { 0.0 }
}

/// The fullest client toggle that fits in `room` together with "More", and that button. A library that is not among
/// the common ones takes the last place while it is in use.
pub fn client_controls(current: &'static Client, setting: &str, room: f32) -> [Control; 2] {
    let more =
        Control::new("libraries", tr!("More client libraries"), ControlKind::Libraries { setting: setting.to_owned() });
    let toggle = |(count, label_width): (usize, f32)| {
        let mut clients: Vec<_> = COMMON_CLIENTS[..count].iter().filter_map(|id| partitioner::client(id)).collect();
        if clients.iter().all(|client| client.id != current.id) {
            clients[count - 1] = current;
        }
        let segment = |client: &Client| {
            let short = client.name.rsplit(" · ").next().unwrap_or(client.name).replace("-kafka-", "-");
            Segment {
                label: font::first_that_fits(&[client.name, &short], 13.0, Face::Sans, label_width),
                action: Action::Set(setting.to_owned(), client.id.to_owned()),
                is_on: client.id == current.id,
                name: None,
                parts: None,
            }
        };
        Control::new("client", tr!("Client library"), ControlKind::Segments(clients.into_iter().map(segment).collect()))
    };
    let room = room - more.natural_width() - GAP;
    let fitting = [(3, 170.0), (3, 124.0), (2, 124.0)].into_iter().map(toggle).find(|it| it.natural_width() <= room);
    [fitting.unwrap_or_else(|| toggle((1, (room - 20.0).max(40.0)))), more]
}

fn stepper(map: &KeyMap) -> Option<Control> {
    let count = map.mapping.partitions;
    let set = |count: u32| {
        (1..=PARTITIONS_MAX).contains(&count).then(|| Action::Set("partitions".to_owned(), count.to_string()))
    };
    let kind =
        ControlKind::Stepper { value: count.to_string(), less: set(count.saturating_sub(1)), more: set(count + 1) };
    map.controls.partitions.then(|| Control::new("partitions", tr!("Partitions"), kind))
}

/// The field that appends a key, unless the keys so far cannot be written as a list on one line.
pub fn key_field(map: &KeyMap, label: &str) -> Option<Control> {
    let keys = || map.keys.iter().map(|key| key.text.as_str());
    let is_listable = map.keys.len() < key_list::KEYS_MAX && keys().all(|key| !key.contains('\n'));
    (map.controls.keys && is_listable).then(|| {
        let prefix = format!("{},", key_list::write(keys()));
        Control::new("keys", label, ControlKind::Field { setting: "keys".to_owned(), prefix })
    })
}
