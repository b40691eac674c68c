//! The `replication` view: when is a record safe and visible?
//!
//! One partition, with a frame for each broker that has a replica, in the order of their ids. All lanes share their
//! columns. A record travels from its producer into the leader's lane, and from there to the followers. Logs are drawn
//! as bars when they are too long or too far apart for single records.
//!
//! The focus may name a topic or a partition.
//!
//! Layers: `isr` (an outline around the in-sync replicas), `min-isr` (their count against the minimum), `watermark`,
//! `offsets` (the log ends), `epochs`, `fetches` (the state of each replica, even if it is fine), and `clients` (the
//! consumers). `positions` (each group's committed offset) is drawn only where it is named, or with "Details".
//! `history` lists faults and changes of the ISR, if the user can give no commands. A lesson can also name
//! `durability`, with which an acknowledged record on a single broker is red, and refusing to accept one is only amber.
//!
//! Names: `partition:T-N`, `lost`, `isr`, `min-isr`, `high-watermark`, `replicated` and `unreplicated` (the leader's
//! log on either side of the high watermark), `broker:N`, `log:N`, `log-end:N`, `status:N`, `watermark:N` (what a
//! follower that fetches on request takes for the high watermark), `key:K`, `divergent`, `epochs`, `producer:NAME`,
//! `consumer:NAME`, `source` (the broker that serves a consumer with a rack), `assignment`, and `position:NAME` and
//! `committed:NAME` for a group, or a consumer that has none.

mod actions;
mod bandwidth;
mod beats;
mod body;
mod changes;
mod consumers;
mod heading;
mod history;
mod loss;
mod marks;
mod model;
mod producers;
mod records;
mod replicas;
mod sends;
mod status;
mod summary;
mod survey;
mod waits;
mod wording;

use messages::tr;
use picture::Picture;
use viewkit::{Definition, Input, SIZE_MIN, header, logs};

use model::Model;
use survey::Survey;

pub const LAYERS: &[&str] =
    &["isr", "min-isr", "watermark", "offsets", "epochs", "fetches", "clients", "positions", "history"];
pub const LESSON_LAYERS: &[&str] = &[model::DURABILITY];

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: true,
    section: &values::views::replication::SECTION,
    draw,
    measure,
};

fn draw(input: &Input<'_>) -> Picture {
    let run = input.run();
    let Some(survey) = Survey::new(run.events(), run.last, input.subject) else { return logs::no_topic(input) };
    let model = Model::new(input, &survey);
    if model.replicas.is_empty() || (model.state.is_none() && !model.is_deleted) {
        let heading = tr!("{partition} does not exist", partition = survey.partition);
        return picture::marks::notice(
            input.size,
            &heading,
            tr!("This view shows the replicas of one partition."),
            None,
        );
    }
    header::above(input, actions::switches(&model), layers(input), &|input| body::draw(&model, input.size))
}

fn measure(input: &Input<'_>) -> f32 {
    let run = input.run();
    let Some(survey) = Survey::new(run.events(), run.last, input.subject) else { return SIZE_MIN.height };
    let model = Model::new(input, &survey);
    let has_switches = !actions::switches(&model).is_empty() || header::details(input, layers(input)).is_some();
    header::measure(input, body::height(&model, input.size.width), has_switches)
}

/// The layers that are worth a Details switch. The history is not, because many runs have none.
fn layers(input: &Input<'_>) -> &'static [&'static str] {
    &LAYERS[..LAYERS.len() - if input.run().last.consumers.is_empty() { 2 } else { 1 }]
}
