//! Describes the flow of records from producers through topics to consumers, for the views that share this arrangement.
//!
//! A view chooses topics and [`Layers`] for a [`Model`], and [`describe`] turns that into a [`World`]. The view changes
//! that plain data where its question needs it, has it placed and drawn, and then adds the marks that only it has.
//!
//! Item names: `topic:T`, `partition:T-N`, `key:K`, `keyless`, `offset:N`, `record:T-N@OFFSET`, `marker:T-N`,
//! `marker:COMMIT`, `marker:ABORT`, `next:T-N` (the place of the next record), `deleted:T-N`, `producer:NAME`,
//! `consumer:NAME`, `group:G`, `position:CONSUMER`, `committed:GROUP`, `broker:N`, `rack:NAME`, `duplicates:T` (those
//! that an application has written), and `skipped`, `duplicates`, `duplicate`, `aborted`, `split` and `open` for records
//! in those states. A layer can add `lag`, `lso`, `watermark`, `log-start` and `log-end`. A comparison with another run
//! adds `rerouted`, `before` and `reassigned`.

mod attention;
pub mod backlog;
pub mod bookmarks;
pub mod brokers;
pub mod client_topics;
pub mod clients;
mod consumer_status;
pub mod consumers;
mod events;
pub mod followed;
mod ghosts;
pub mod incidents;
pub mod lanes;
mod layers;
mod links;
pub mod model;
pub mod moved;
pub mod process;
pub mod producer_status;
pub mod producers;
pub mod records;
pub mod spans;
mod tags;
pub mod waits;
pub mod words;

use attention::Attention;
pub use events::{is_decision, keeps, partition_of};
pub use layers::Layers;
pub use model::Model;
use picture::Picture;
use viewkit::logs::{Log, RecordIds};
use world::{Entry, Plan, World};

/// What is true at this moment. A log for which `is_folded` holds gets a lane only while it has attention.
pub fn describe(model: &Model<'_>, ids: &mut RecordIds, is_folded: &dyn Fn(&Log<'_>) -> bool) -> World {
    let subject = model.input.subject;
    let attention = Attention::new(model);
    let tenures = tags::Tenures::new(model);
    let topics = lanes::topics(model, &attention, &tenures, is_folded);
    let mut groups = producers::groups(model, &attention, &topics, ids);
    groups.extend(consumers::groups(model, &attention, &topics, &tenures, ids));
    let has_brokers = brokers::matter(model);
    World {
        tiles: records::tiles(model, &topics),
        topics,
        groups,
        brokers: if has_brokers { brokers::all(&model.input, model.layers, &model.topics) } else { Vec::new() },
        has_controls: subject.may_adjust("commands"),
        is_final: subject.is_final(),
        spares_empty_lanes: model.layers.all_topics,
        is_compared: !subject.titles.is_empty(),
        needs_buttons: viewkit::buttons::are_limited(subject),
        ..World::default()
    }
    .directed(&subject.direction)
}

/// Draws the contents of the lanes. `amend` lets a view change what is stored at an offset of a log.
pub fn draw_records(
    picture: &mut Picture,
    model: &Model<'_>,
    plan: &Plan<'_>,
    ids: &mut RecordIds,
    amend: &dyn Fn(&Log<'_>, u64, &mut Entry),
) {
    plan.draw_records(picture, &mut |lane, offset| {
        let log = model.log(lane.key);
        let mut entry = records::entry(model, &log, offset, ids);
        amend(&log, offset, &mut entry);
        entry
    });
    ghosts::draw(picture, model, plan);
    moved::draw(picture, model, plan);
}
