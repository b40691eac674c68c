//! The `sizing` view, which shows how many partitions a topic needs.
//!
//! The focus is the topic, client or other subject that the view is asked to show. A layer is an optional part of the
//! picture. Lessons use item names to refer to parts of the picture.
//!
//! It draws the demand, the write capacity and the read capacity as bars on one scale. Partitions and leaders come from
//! the simulation. Rates come from the `sizing.*` settings, and default to the simulated workloads and processing
//! times.
//!
//! The focus selects a topic. The layers are `need` (the partitions that producers and consumers need), `batches`,
//! `brokers` and `backlog`. The `backlog` layer is drawn only on request, and adds an item named `backlog`.
//!
//! Item names: `topic:T`, `demand` (also `producer:NAME`), `produce`, `consume`, `second`, `bottleneck`, `shortfall`,
//! `batch` and `broker:N`.

mod backlog;
mod bars;
mod controls;
mod costs;

use engine::group::GroupEvent;
use engine::{Event, EventKind};
use picture::{Area, Picture};
use viewkit::layout::{self, Extent};
use viewkit::{Definition, Input, Run, SIZE_MIN, header, logs, side_by_side};

use crate::{cluster, timers};
use analysis::sizing::Sizing;

pub const LAYERS: &[&str] = &["need", "batches", "brokers"];
pub const LESSON_LAYERS: &[&str] = &[backlog::BACKLOG];

pub const DEFINITION: Definition = Definition {
    keeps,
    beats: cluster::DEFINITION.beats,
    has_clock: true,
    section: &values::views::sizing::SECTION,
    draw,
    measure,
};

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
    // The `const` block prevents the rest of the cluster view from being linked into this view's download.
    timers::affects_sessions(event) || (is_drawn && (const { cluster::DEFINITION.keeps })(event))
}

fn sizing<'a>(run: &Run<'a>, input: &Input<'_>) -> Option<Sizing<'a>> {
    Sizing::new(run.present(), run.starts, input.subject.focus.as_deref())
}

fn measure(input: &Input<'_>) -> f32 {
    side_by_side::measure(input, measure_one)
}

fn measure_one(input: &Input<'_>) -> f32 {
    let Some(model) = sizing(input.run(), input) else { return SIZE_MIN.height };
    let has_switches = !controls::switches(input, &model).is_empty() || header::details(input, LAYERS).is_some();
    header::measure(input, rows(input, &model).0.into_iter().sum::<Extent>().preferred, has_switches)
}

fn room(input: &Input<'_>) -> Area {
    input.size.area().inset(if input.size.is_narrow() { 10.0 } else { 20.0 }, 0.0)
}

/// Returns the heights of the six rows (title, bars, costs, backlog, formula, margin) and of the parts of the costs
/// row.
fn rows(input: &Input<'_>, model: &Sizing<'_>) -> ([Extent; 6], costs::Heights) {
    let title = Extent::new(30.0, 36.0);
    let bars = bars::ROW * (model.sides.len() + 1);
    let spare = input.size.height - title.min - bars.min;
    let backlog = backlog::HEIGHT.only_if(input.subject.names_layer(backlog::BACKLOG) && spare >= backlog::HEIGHT.min);
    let costs = costs::Heights::new(input, room(input).width, spare - backlog.min);
    let has_formula = input.subject.shows("need") && spare - backlog.min - costs.total() >= 2.0 * bars::FORMULA;
    let formula = Extent::fixed(bars::FORMULA).only_if(has_formula);
    ([title, bars, Extent::fixed(costs.total()), backlog, formula, Extent::new(0.0, 6.0)], costs)
}

fn draw(input: &Input<'_>) -> Picture {
    let models = input.runs.iter().filter_map(|run| sizing(run, input));
    let scale = models.map(|model| bars::scale(input, &model)).max().unwrap_or(1);
    let one = |input: &Input<'_>| match sizing(input.run(), input) {
        Some(model) => {
            header::above(input, controls::switches(input, &model), LAYERS, &|input| body(input, &model, scale))
        }
        None => logs::no_topic(input),
    };
    side_by_side::draw(input, &one, measure_one, SIZE_MIN.height)
}

fn body(input: &Input<'_>, model: &Sizing<'_>, scale: u64) -> Picture {
    let mut picture = Picture::new(input.size);
    let (extents, heights) = rows(input, model);
    let [title, _, costs, backlog, formula, margin] = layout::share(extents, input.size.height);
    let (title, rest) = room(input).inset(0.0, margin / 2.0).split_top(28.0, title - 28.0);
    let (formula, rest) = rest.split_bottom(formula, 0.0);
    let (backlog, rest) = rest.split_bottom(backlog, 0.0);
    let (footer, rows) = rest.split_bottom(costs, 0.0);
    controls::draw_topic(&mut picture, input, model, title);
    if formula.height > 1.0 {
        picture.add(bars::formula(model, formula));
    }
    if backlog.height > 1.0 {
        backlog::draw(&mut picture, input, model, backlog);
    }
    bars::draw(&mut picture, input, model, scale, rows);
    costs::draw(&mut picture, input, model, heights, footer);
    picture.summary = format!("Topic {}: {}", model.topic.name, input.headline().sentence());
    picture
}
