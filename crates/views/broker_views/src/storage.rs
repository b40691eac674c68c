//! The `storage` view: where are the bytes? It shows the log directory of one replica, by default the leader.
//!
//! The focus may name a topic, a partition, or a replica such as `orders-0@2` for the one on broker 2. With
//! a topic or `orders-0@all`, a figure lists the files of the other partitions too.
//!
//! The selection picks the picture: `files`, `retention`, `compaction`, or a
//! lookup such as `offset:52000` or `timestamp:1767224601000`, which `/1` or `/2` stops after that step. Without one, a
//! compacted topic opens on compaction, a topic with retention configs of its own on retention, and any other on files.
//!
//! Layers: `indexes` (each segment's offsets and index files), `figures` (the numbers under the retention picture),
//! `zones` (the clean and dirty parts of a compacted log) and `table` (what a consumer has built from it). A figure
//! whose sides would open on different pictures names `compaction` or `retention` as a layer, and all draw that one.
//!
//! Every picture has the name `partition:T-N` and the facts `picture` (`files`, `lookup`, `retention` or `compaction`),
//! `segments` and `records`. Figures add the names `log-start`, `local-log-start` and `offset:N`.
//!
//! | Picture | Names | Facts |
//! |---|---|---|
//! | Files | `segment:BASE`, `active`, `closed`, `index`, `timeindex`, `txnindex`, `size`, `age` | `active_base`, `age_ms` |
//! | Lookup | `segment:BASE`, `chosen`, `search`, `entry`, `skipped`, `found` | `target`, `offset`, `segment`, `entries`, `entry_offset`, `entry_byte`, `skipped`, `longest_scan`, `byte` |
//! | Retention | `segment:BASE`, `active`, `limit`, `newest`, `deleted`, `disk`, `remote`, `consumer:NAME` | `limit`, `oldest_ms`, `lifetime`, `remote_segments` |
//! | Compaction | `record:OFFSET`, `key:KEY`, `tombstone`, `gap`, `active`, `closed`, `clean`, `dirty`, `lso`, `latest`, `table`, `countdown`, `rejected`, `consumer:NAME` | `gaps`, `tombstones`, `stale`, `records.KEY`, `values.KEY` |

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

use picture::{Picture, Size};
use viewkit::{Definition, Input, Outcome, header, logs};

use model::Model;
use query::Query;
pub use query::{QUERY, parse_query};

pub const LAYERS: &[&str] = &["indexes", "figures", "zones", "table"];

pub const DEFINITION: Definition =
    Definition { keeps: beats::keeps, beats: beats::beats, has_clock: true, draw, measure: None };

fn draw(input: &Input<'_>) -> Picture {
    let Some(model) = Model::new(input) else { return logs::no_topic(input) };
    let shared = model.in_shared_picture();
    let layers: &[&str] = match shared.as_ref().unwrap_or(&model).query {
        Query::Files | Query::Lookup(..) => &["indexes"],
        Query::Retention => &["figures"],
        Query::Compaction => &["zones"],
    };
    header::above(input, commands::switches(&model), layers, &|input| {
        let (own, outcome) = body(&model, input.size);
        let Some(shared) = &shared else { return (own, outcome) };
        // The facts and the outcome of a run do not depend on what it is compared with.
        let mut picture = body(shared, input.size).0;
        picture.facts = own.facts;
        (picture, outcome)
    })
}

fn body(model: &Model<'_>, size: Size) -> (Picture, Outcome) {
    let mut picture = Picture::new(size);
    let body = toolbar::draw(&mut picture, model);
    let mut outcome = match model.query {
        Query::Files => folder::draw(&mut picture, model, body),
        Query::Lookup(target, steps) => lookup::draw(&mut picture, model, body, target, steps),
        Query::Retention => retention::draw(&mut picture, model, body),
        Query::Compaction => compaction::draw(&mut picture, model, body),
    };
    picture.fact("picture", model.query.name());
    picture.fact("segments", model.log.segments.len());
    picture.fact("records", model.record_count());
    if model.is_down() {
        outcome = Outcome::bad(format!("Broker {} is down", model.log.broker))
            .because("Its files do not change until it starts.");
    } else if !model.input.shows_future {
        outcome.detail.clear();
    }
    (picture, crate::receipt::confirmed(model.input, outcome))
}
