//! The `consumer` view, which shows what each member of a group has polled, processed and committed. Below the lanes,
//! each member has a row with its copies of their records. The focus selects a group, consumer, topic or partition.
//!
//! Besides the names of [`flow`], a caption can use `batch`, `deadline`, `commit` (when the next commit is sent),
//! `heartbeats`, `callbacks`, `countdown` and `ledger`, and for records `uncommitted` and `unprocessed`.

mod beats;
mod calls;
mod controls;
mod copies;
mod history;
mod lanes;
mod member;
mod model;
mod rows;
mod status;
mod steps;
mod timers;

use analysis::processing::group_in_focus;
use messages::{sentences, tr, trn};
use picture::{Picture, marks};
use viewkit::logs::{self, RecordIds};
use viewkit::{Definition, Input, Run, SIZE_MIN, header, names};
use world::{Client, Plan, World};

use crate::ownership::group_offer;
use model::Model;
use rows::Rows;

pub const LAYERS: &[&str] = &[timers::HEARTBEATS, timers::DEADLINE, calls::CALLBACKS, history::LAYER, rows::LEDGER];
pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: true,
    section: &values::views::consumer::SECTION,
    draw,
    measure,
};

fn measure(input: &Input<'_>) -> f32 {
    let Some(group) = group_in_focus(input.run().last, input.subject.focus.as_deref()) else { return SIZE_MIN.height };
    let model = Model::new(*input, group);
    let Some(flow) = shared_model(input, &model) else { return SIZE_MIN.height };
    let (world, _) = describe(&model, &flow, &mut RecordIds::default());
    let has_switches = !controls::switches(&model).is_empty() || header::details(input, LAYERS).is_some();
    header::measure(input, Plan::measure(&world, input.size.width), has_switches)
}

fn draw(input: &Input<'_>) -> Picture {
    let run = input.run();
    let Some(group) = group_in_focus(run.last, input.subject.focus.as_deref()) else {
        let detail = tr!("This view shows what the members of a consumer group have polled, processed and committed.");
        return marks::notice(input.size, tr!("There is no consumer group"), detail, group_offer(input));
    };
    let audit = run.audit.caught_up(run.timeline().evidence());
    let runs = [Run { audit: &audit, ..*run }];
    let input = Input { runs: &runs, ..*input };
    let model = Model::new(input, group);
    header::above(&input, controls::switches(&model), LAYERS, &|input| body(input, &model))
}

/// The model of the lanes. `None` if the group reads no topic that exists.
fn shared_model<'a>(input: &Input<'a>, model: &'a Model<'a>) -> Option<flow::Model<'a>> {
    let topics = names::distinct(model.logs.iter().map(|log| &*log.partition.topic));
    let layers = flow::Layers { commits: true, lag: true, producer_controls: true, ..flow::Layers::default() };
    let mut flow = flow::Model::new(input, layers, &topics)?;
    flow.keep_readers(&[model.group]);
    flow.producers.clear();
    Some(flow)
}

/// Returns the lanes, and apart from them the consumers, which stand in the footer.
fn describe(model: &Model<'_>, flow: &flow::Model<'_>, ids: &mut RecordIds) -> (World, Vec<Client>) {
    let mut world = flow::describe(flow, ids, &|log| model.log(log).is_none());
    let clients = std::mem::take(&mut world.groups).into_iter().flat_map(|group| group.members).collect();
    let rows = Rows::new(model, flow.input.size);
    lanes::amend(model, flow, &mut world, rows.is_inline);
    [world.footer, world.low_footer] = rows.heights();
    world.needs_footer = true;
    (world, clients)
}

fn body(input: &Input<'_>, model: &Model<'_>) -> Picture {
    let Some(flow) = &shared_model(input, model) else { return rows::without_lanes(input, model) };
    let mut ids = RecordIds::default();
    let (mut world, clients) = describe(model, flow, &mut ids);
    let mut plan = Plan::new(&world, input.size);

    // If the lanes leave no room for a row, the members are only counted.
    if plan.footer.is_none() {
        [world.footer, world.low_footer] = [rows::NOTE; 2];
        plan = Plan::new(&world, input.size);
    }
    let plan = &plan;
    let mut picture = Picture::new(input.size);
    plan.draw_ground(&mut picture);
    flow::draw_records(&mut picture, flow, plan, &mut ids, &|log, offset, entry| {
        lanes::amend_entry(model, log, offset, entry)
    });
    Rows::new(model, input.size).draw(&mut picture, flow, plan, &clients);
    for name in input.subject.named.iter().filter(|name| ["batch", "commit", "deadline"].contains(&name.as_str())) {
        logs::keep_name(&mut picture, name, plan.footer.unwrap_or(plan.logs()), picture::Tone::Ink);
    }
    picture.summary = sentences(&progress(model), &input.headline().sentence());
    picture
}

fn progress(model: &Model<'_>) -> String {
    trn!(
        total = model.record_count(),
        "Group {group} has processed {done} of {total} record.",
        "Group {group} has processed {done} of {total} records.",
        group = model.group,
        done = messages::grouped(model.processed_count())
    )
}
