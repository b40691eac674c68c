//! The `sizing` view: how many partitions do I need?
//!
//! A topic's demand, and what its partitions can take and deliver, are bars on one scale. Partitions and leaders come
//! from the run. Rates come from the `sizing.*` settings, or else from the run's workloads and processing times.
//!
//! The focus may name a topic. Layers: `need` (the partitions that each side needs), `batches` and `brokers`.
//! `backlog` is drawn only where it is named, and is then a name and a fact too.
//!
//! Names: `topic:T`, `demand` (also `producer:NAME`), `produce`, `consume`, `second`, `bottleneck`, `shortfall`, `batch`
//! and `broker:N`.
//!
//! Facts: the rates `peak`, `demand`, `capacity` and `per_partition`; `growth`; `bottleneck` (a side's name);
//! `SIDE.rate`, `SIDE.capacity` and `SIDE.need`; the partition counts `partitions`, `need`, `recommended`, `missing`,
//! `spare` and `unavailable`; `batch`, `replicas`, `elections`, and `leaders.most` and `leaders.fewest` per broker.

mod backlog;
mod bars;
mod controls;
mod costs;
mod model;
mod outcome;

use engine::group::GroupEvent;
use engine::{Event, EventKind};
use picture::{Picture, marks};
use viewkit::{Definition, Input, Outcome, Press, SIZE_MIN, click, header, side_by_side};

use crate::{cluster, timers};
use model::Model;

pub const LAYERS: &[&str] = &["need", "batches", "brokers"];
pub const LESSON_LAYERS: &[&str] = &[backlog::BACKLOG];

pub const DEFINITION: Definition =
    Definition { keeps, beats: cluster::DEFINITION.beats, has_clock: true, draw, measure: None };

fn keeps(event: &Event) -> bool {
    use EventKind as Kind;
    let is_drawn = matches!(
        event.kind,
        Kind::CommandApplied { .. }
            | Kind::TopicCreated { .. }
            | Kind::TopicDeleted { .. }
            | Kind::PartitionsCreated { .. }
            | Kind::LeaderElected { .. }
            | Kind::LeaderLost { .. }
            | Kind::ReassignmentCompleted { .. }
            | Kind::Group(GroupEvent::AssignmentChanged { .. })
    );
    // The constant keeps the rest of that view out of this one's download.
    timers::affects_sessions(event) || (is_drawn && (const { cluster::DEFINITION.keeps })(event))
}

fn draw(input: &Input<'_>) -> Picture {
    let models = input.runs.iter().filter_map(|run| Model::new(run, input.subject));
    let scale = models.map(|model| bars::scale(input, &model)).max().unwrap_or(1);
    let one = |input: &Input<'_>| match Model::new(input.run(), input.subject) {
        Some(model) => {
            header::above(input, controls::switches(input, &model), LAYERS, &|input| body(input, &model, scale))
        }
        None => without_topic(input),
    };
    side_by_side::draw(input, &one, |_| 400.0, SIZE_MIN.height)
}

fn body(input: &Input<'_>, model: &Model<'_>, scale: u64) -> (Picture, Outcome) {
    let mut picture = Picture::new(input.size);
    let gap = ((input.size.height - 280.0) / 12.0).clamp(0.0, 10.0);
    let all = input.size.area().inset(if input.size.is_narrow() { 10.0 } else { 20.0 }, gap);
    let (title, mut rest) = all.split_top(28.0, gap + 2.0);
    controls::draw_topic(&mut picture, input, model, title);
    if input.subject.is_figure()
        && input.subject.shows("need")
        && rest.height >= bars::height_min(model) + 3.0 * bars::FORMULA
    {
        let (line, above) = rest.split_bottom(bars::FORMULA, gap);
        picture.add(bars::formula(model, line));
        rest = above;
    }
    let spare = rest.height - 2.0 * gap - bars::height_min(model);
    if input.subject.names_layer(backlog::BACKLOG) && spare >= backlog::HEIGHT.0 {
        let (area, above) = rest.split_bottom((spare / 3.0).clamp(backlog::HEIGHT.0, backlog::HEIGHT.1), gap);
        backlog::draw(&mut picture, input, model, area);
        rest = above;
    }
    let heights = costs::Heights::new(input, rest.width, rest.height - gap - bars::height_min(model));
    let (footer, rows) = rest.split_bottom(heights.total(), gap);
    bars::draw(&mut picture, input, model, scale, rows);
    costs::draw(&mut picture, input, model, heights, footer);
    let outcome = outcome::of(model);
    outcome::describe(&mut picture, model, &outcome);
    (picture, crate::receipt::confirmed(input, outcome))
}

fn without_topic(input: &Input<'_>) -> Picture {
    let create = moves::actions::new_topic(input.run().snapshot, "orders", 3);
    let offer = input
        .subject
        .may_adjust("commands")
        .then(|| Press::CREATE_TOPIC.entry("Create a topic", click::run(&[create])));
    marks::notice(input.size, "There is no topic", "This view compares a topic's traffic with its capacity.", offer)
}
