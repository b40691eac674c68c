//! The `storage` view, which shows the log directory of one replica, by default the leader.
//!
//! The focus is the topic, client or other subject that the view is asked to show. A layer is an optional part of the
//! picture. Lessons use item names to refer to parts of the picture.
//!
//! The focus selects a topic, a partition, or a replica such as `orders-0@2` (on broker 2). If the focus is a topic or
//! `orders-0@all`, the other partitions that were written to are added below, as far as they fit. The steps of a lesson
//! draw only one partition.
//!
//! The selection chooses the picture: `files`, `retention`, `compaction`, or a lookup such as `offset:52000` or
//! `timestamp:1767224601000`. The suffix `/1` or `/2` stops a lookup after its first or second step. The default is
//! `compaction` for a compacted topic, `retention` for a topic that sets retention configs, and otherwise `files`.
//!
//! Layers: `indexes` (each segment's offsets and index files), `figures` (the numbers under the retention picture),
//! `zones` (the clean and dirty parts of a compacted log) and `table` (the key-value table that a consumer has built).
//! To show the same picture for all compared simulation runs, request `compaction` or `retention` as a layer.
//!
//! Every picture contains the item `partition:T-N` and, where they apply, `log-start`, `local-log-start` and
//! `offset:N`.
//!
//! | Picture | Item names |
//! |---|---|
//! | Files | `segment:BASE`, `active`, `closed`, `index`, `timeindex`, `txnindex`, `size`, `age` |
//! | Lookup | `segment:BASE`, `chosen`, `search`, `entry`, `skipped`, `found` |
//! | Retention | `segment:BASE`, `active`, `limit`, `newest`, `deleted`, `disk`, `remote`, `consumer:NAME` |
//! | Compaction | `record:OFFSET`, `key:KEY`, `tombstone`, `gap`, `active`, `closed`, `clean`, `dirty`, `lso`, `latest`, `table`, `countdown`, `rejected`, `consumer:NAME` |

mod beats;
mod commands;
mod compaction;
mod folder;
mod lookup;
mod model;
mod pins;
mod query;
mod retention;
mod segment;
mod toolbar;
mod waits;
mod widgets;
mod wording;

use std::rc::Rc;

use picture::{Area, Item, ItemId, Picture};
use viewkit::layout::{Attention, Extent, Priority, Row, Section, Stack};
use viewkit::{Definition, Input, gap, header, logs, shapes};

use crate::folding;
use model::{Model, Replica};
use query::Query;
pub use query::parse_query;
use toolbar::Toolbar;

pub const LAYERS: &[&str] = &["indexes", "figures", "zones", "table"];

/// The maximum number of partitions drawn. A count is shown for the rest.
const PARTITIONS_MAX: usize = 6;

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: true,
    section: &values::views::storage::SECTION,
    draw,
    measure,
};

fn measure(input: &Input<'_>) -> f32 {
    let Some(own) = Model::new(input) else { return viewkit::SIZE_MIN.height };
    let model = own.in_shared_picture();
    let has_switches =
        !commands::switches(&own).is_empty() || header::details(input, &[query::layer(model.query)]).is_some();
    let room = Toolbar::new(&model, input.size).below;

    // A user with buttons works on one partition, so the others only fill the room that it leaves.
    let others = if model.has_buttons() { Vec::new() } else { model.others() };
    let logs = stack(&model, &others, room).extent().preferred;
    header::measure(input, input.size.height - room.height + logs, has_switches)
}

fn draw(input: &Input<'_>) -> Picture {
    let Some(own) = Model::new(input) else { return logs::no_topic(input) };
    let model = own.in_shared_picture();
    header::above(input, commands::switches(&own), &[query::layer(model.query)], &|input| {
        let mut picture = Picture::new(input.size);
        let others = model.others();
        let room = Toolbar::new(&model, input.size).draw(&mut picture, &model);
        draw_logs(&mut picture, &model, &others, room);
        picture.summary = match own.query {
            Query::Files => folder::summary(&own),
            Query::Lookup(target, steps) => lookup::summary(&own, target, steps),
            Query::Retention => retention::summary(&own),
            Query::Compaction => compaction::summary(&own),
        };
        picture
    })
}

/// Lays out one row per partition. The selected partition is never hidden, and a lookup shows only that partition.
fn stack(model: &Model<'_>, others: &[Replica<'_>], room: Area) -> Stack {
    let extent = |model: &Model<'_>| match model.query {
        Query::Files => folder::extent(model, room.width),
        Query::Lookup(..) => lookup::HEIGHT,
        Query::Retention => retention::extent(model, room.width),
        Query::Compaction => compaction::extent(model, room.width),
    };

    // The selected partition shrinks in favor of the others only if the user has no buttons to work on it with.
    let own = extent(model);
    let least = if model.has_buttons() { own.preferred } else { own.min };
    let size = Extent { min: least.min(room.height - widgets::NOTE - gap::LARGE), ..own };
    let mut rows = vec![Row { size, priority: Priority::Touched { rank: 0 } }];

    // Reading a log is costly, so only the partitions that could be drawn are measured.
    let attention = Attention::new(model.input);
    let ids = Vec::from_iter(others.iter().map(|it| ItemId::partition_of(&it.topic.name, it.partition.partition)));
    let candidates = if matches!(model.query, Query::Lookup(..)) { 0 } else { PARTITIONS_MAX - 1 };
    rows.resize(others.len() + 1, Row { size: Extent::ZERO, priority: Priority::Folded });
    for index in folding::kept(&attention, &ids, candidates) {
        let size = extent(&model.beside(others[index])) + Extent::fixed(toolbar::ROW);
        rows[index + 1] = Row { size, priority: attention.priority(&ids[index], Priority::Normal) };
    }
    let sections = vec![Section { rows, ..Section::default() }];
    Stack { sections, gap: Extent::fixed(gap::SMALL), note: widgets::NOTE, rows_max: PARTITIONS_MAX }
}

fn draw_logs(picture: &mut Picture, model: &Model<'_>, others: &[Replica<'_>], room: Area) {
    let fitted = (!others.is_empty()).then(|| stack(model, others, room).fit(room.height).sections.pop());
    let Some(mut section) = fitted.flatten() else { return draw_log(picture, model, room) };

    // The partitions share the spare height equally.
    let stretch = ((room.height - section.whole.end()) / section.rows.len() as f32).max(0.0).floor();
    for (nth, (_, span)) in section.rows.iter_mut().enumerate() {
        span.start += stretch * nth as f32;
        span.length += stretch;
    }
    section.note.iter_mut().for_each(|note| note.start += stretch * section.rows.len() as f32);

    // The other partitions get a title, and ids of their own.
    draw_log(picture, model, section.rows[0].1.row_of(room));
    for (place, span) in &section.rows[1..] {
        let other = model.beside(others[place - 1]);
        let mut part = Picture::new(picture.size);
        let (heading, area) = span.row_of(room).split_top(toolbar::ROW, 0.0);
        picture.add(toolbar::title(&other, heading));
        draw_log(&mut part, &other, area);
        for item in part.items.into_iter().map(Rc::unwrap_or_clone) {
            let id = format!("{}/{}", other.name, item.id);
            let parent = item.parent.as_ref().map(|_| other.id());
            picture.add(Item { id, parent, click: None, ..item });
        }
    }
    if let Some(note) = section.note {
        let hidden = others.len() + 1 - section.rows.len();
        picture.add(shapes::omitted("more-partitions", note.row_of(room), &[(hidden, "partition")]));
    }
}

fn draw_log(picture: &mut Picture, model: &Model<'_>, area: Area) {
    match model.query {
        Query::Files => folder::draw(picture, model, area),
        Query::Lookup(target, steps) => lookup::draw(picture, model, area, target, steps),
        Query::Retention => retention::draw(picture, model, area),
        Query::Compaction => compaction::draw(picture, model, area),
    }
}
