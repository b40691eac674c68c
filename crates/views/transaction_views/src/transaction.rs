//! The `transaction` view: what is written where, and who sees it. Each transaction is a band across its partitions.
//!
//! The focus may be a producer or a transactional id, which leaves out other ids, or a topic or a partition.
//!
//! Besides the names of [`flow`], a caption can use `producer:NAME` with dashes for spaces, `producers`, `epoch:NAME`,
//! `call:NAME` (its latest call), `coordinator`, `state:PrepareCommit` (and the other states), `lso:fares-2`, `fence`,
//! `rejected`, `consumers:read_committed`, `consumers:read_uncommitted`, `timeout`, `throughput` and `delay`.

mod application;
mod bands;
mod beats;
mod call_list;
mod calls;
mod consumers;
mod coordinator;
mod excerpt;
mod fence;
mod footer;
mod lanes;
mod layers;
mod model;
mod offers;
mod producers;
mod rates;
mod state_log;
mod summary;
mod timeout;

use messages::tr;
use picture::{Control, Picture, marks};
use viewkit::logs::{self, RecordIds};
use viewkit::{Definition, Input, SIZE_MIN, header, moved};
use world::{Plan, World};

use bands::Band;
pub use layers::{LAYERS, LESSON_LAYERS};
use model::Model;

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: false,
    section: &values::views::transaction::SECTION,
    draw,
    measure,
};

fn draw(input: &Input<'_>) -> Picture {
    if input.run().last.producers.is_empty() {
        let detail = tr!(
            "A producer with a transactional.id can write to several partitions and commit all of its records at once."
        );
        let offer = offers::add_producer(input);
        return marks::notice(input.size, tr!("No transactional producer"), detail, offer);
    }
    let with_code = |input: &Input<'_>| crate::code::beside(input, &body);
    let with_strip = |input: &Input<'_>| moved::above_strip(input, &|_| true, &body_height, &with_code);
    header::above(input, switches(input), LAYERS, &with_strip)
}

fn body_height(input: &Input<'_>) -> f32 {
    crate::code::measure(input, &|input| match Model::new(input) {
        Some(model) => Plan::measure(&describe(&model, &mut RecordIds::default()).0, input.size.width),
        None => SIZE_MIN.height,
    })
}

fn switches(input: &Input<'_>) -> Vec<Control> {
    offers::switch(input).into_iter().chain(offers::size_switch(input)).collect()
}

fn measure(input: &Input<'_>) -> f32 {
    if input.run().last.producers.is_empty() {
        return SIZE_MIN.height;
    }
    let has_switches = !switches(input).is_empty() || header::details(input, LAYERS).is_some();
    header::measure(input, moved::measure_strip(input, body_height(input)), has_switches)
}

fn describe(model: &Model<'_>, ids: &mut RecordIds) -> (World, Vec<Band>) {
    let mut world = flow::describe(&model.flow, ids, &|log| model.is_folded(log));
    lanes::amend(model, &mut world);
    let bands = bands::align(model, &mut world);
    lanes::add_headings(model, &mut world, !bands.is_empty());
    producers::amend(model, &mut world);
    consumers::amend(model, &mut world);
    fence::amend(model, &mut world);
    [world.footer, world.low_footer] = footer::heights(model);
    world.needs_footer = footer::is_needed(model);
    (world, bands)
}

fn body(input: &Input<'_>) -> Picture {
    let Some(model) = &Model::new(input) else { return no_topic(input) };
    let mut ids = RecordIds::default();
    let (world, bands) = describe(model, &mut ids);
    let plan = &Plan::new(&world, input.size);

    // Markers start from the coordinator or from their band, so those come before the records.
    let mut picture = Picture::new(input.size);
    plan.draw_ground(&mut picture);
    let band_ids = bands::draw(&mut picture, model, plan, &bands);
    footer::draw(&mut picture, model, plan);
    let source = if plan.footer.is_some() && coordinator::is_shown(model) { Some(coordinator::ID) } else { None };
    let source = source.or(band_ids.last().map(String::as_str));
    flow::draw_records(&mut picture, &model.flow, plan, &mut ids, &|log, offset, entry| {
        lanes::amend_entry(model, log, offset, entry, source);
    });
    lanes::draw_missing(&mut picture, model, plan);
    fence::draw(&mut picture, model, plan);
    picture.summary = summary::describe(model);
    picture
}

/// Clients have no place without a topic, so they are only counted.
fn no_topic(input: &Input<'_>) -> Picture {
    let mut picture = logs::no_topic(input);
    let snapshot = input.run().snapshot;
    let counts = [(snapshot.producers.len(), "producer"), (snapshot.consumers.len(), "consumer")];
    picture.add(viewkit::shapes::omitted(
        "more",
        input.size.area().inset(12.0, 4.0).split_bottom(18.0, 0.0).0,
        &counts,
    ));
    picture
}
