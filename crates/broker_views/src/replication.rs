//! The `replication` view: when is a record safe and visible?
//!
//! One partition, with a row for each replica on one axis of offsets. The in-sync replicas stand inside a frame, the
//! leader first. A record flies into the leader's log and on to the followers, and the high watermark moves past it.
//! Logs are drawn as bars when they are too long or too far apart for single records.
//!
//! The focus may name a topic or a partition.
//!
//! Names: `isr`, `min-isr`, `high-watermark`, `replicated` and `unreplicated` (the leader's log on either side of the
//! high watermark), `broker:N`, `log:N`, `log-end:N`, `status:N`, `watermark:N` (what a follower that fetches on request
//! takes for the high watermark), `key:K`, `divergent`, `epochs`, `producer:NAME`, `consumer:NAME`, `source`
//! (the broker that serves a consumer with a rack), `assignment`.
//!
//! Facts: `partition`, `leader`, `leader_epoch`, `replicas`, `in_sync` and `min_isr` (counts), `isr`, `down`, `adding`
//! and `removing` (lists of brokers), `high_watermark`, `log_end`, `unreplicated`, `throttle`, `copied` (the share that
//! new replicas have), for each row `broker.N`, `log_end.N`, `behind.N`, `size.N` and `diverges.N`, and for each producer
//! `error.NAME`.

mod actions;
mod beats;
mod cards;
mod clients;
mod gauge;
mod lanes;
mod layout;
mod model;
mod records;
mod rows;
mod status;
mod summary;
mod survey;
mod traffic;
mod watermark;
mod wording;

use picture::{Picture, marks};
use viewkit::{Definition, Input, logs};

use layout::Layout;
use model::Model;
use survey::Survey;

pub const LAYERS: &[&str] = &[];

pub const DEFINITION: Definition = Definition { keeps: beats::keeps, beats: beats::beats, has_clock: true, draw };

fn draw(input: &Input<'_>) -> Picture {
    let run = input.run();
    let Some(survey) = Survey::new(run.events(), run.last, input.subject) else { return logs::no_topic(input) };
    let model = Model::new(input, &survey);
    if model.replicas.is_empty() || (model.state.is_none() && !model.is_deleted) {
        let heading = format!("{} does not exist", survey.partition);
        return marks::notice(input.size, &heading, "This view shows the replicas of one partition.", None);
    }
    let cards = clients::cards(&model);
    let layout = Layout::new(&model, cards.len());
    let mut picture = Picture::new(input.size);
    rows::draw_frame(&mut picture, &model, &layout);
    watermark::draw_stem(&mut picture, &model, &layout);
    rows::draw(&mut picture, &model, &layout);
    lanes::draw(&mut picture, &model, &layout);
    watermark::draw(&mut picture, &model, &layout);
    gauge::draw(&mut picture, &model, &layout);
    cards::draw(&mut picture, &layout, &cards);
    traffic::draw(&mut picture, &model, &layout, &cards);
    records::draw(&mut picture, &model, &layout, &cards);
    summary::describe(&mut picture, &model, &cards);
    picture
}
