//! The `buffer` view: why does `send()` block?
//!
//! Records flow from the application thread into a producer's pool, where each batch has the color of its partition,
//! and out to the brokers. These runs have too many events to show one by one, so the view works from
//! [`Sample`](viewkit::Sample)s.
//! The focus may name a producer. Compared runs are drawn beside or below each other.
//!
//! Names: `thread`, `in`, `pool`, `out`, `chart`, `broker:N` and `partition:T-N`. `stuck` is the partitions whose leader
//! can't be reached while others can, and `healthy` is those others.
//!
//! Facts: `state` (`absent`, `stopped`, `idle`, `flowing`, `throttled`, `blocked` or `refusing`), `size`, `capacity`,
//! `used`, `stuck` and `healthy` (in batches, or messages for librdkafka), `partitions`, `in` and `out` (records in the
//! last second), `acknowledged`, `failed` and `error`. Once they apply: `full_at`, `left` (until the blocked call gives
//! up) and `blocked` (the longest wait so far).
//!
//! Names and facts of the second and third run start with `run2.` and `run3.`.

mod brokers;
mod chart;
mod layout;
mod model;
mod pipes;
mod pool;
mod summary;
mod thread;

use picture::{Area, Item, Picture, Tone, marks, text};
use viewkit::{Definition, Input, logs};

use layout::Layout;
use model::Model;

pub const LAYERS: &[&str] = &[];

pub const DEFINITION: Definition = Definition { keeps: |_| false, beats: |_| Vec::new(), has_clock: true, draw };

fn draw(input: &Input<'_>) -> Picture {
    let models: Vec<Model<'_>> = (0..input.runs.len()).map_while(|side| Model::new(input, side)).collect();
    let Some(first) = models.first() else { return no_producer(input) };
    let producers: Vec<&str> = first.run.last.producers.iter().map(|producer| &*producer.name).collect();
    let has_switch = producers.len() > 1 && models.len() == 1;
    let layouts = Layout::all(input.size, models.len(), has_switch);
    let mut picture = Picture::new(input.size);
    for (model, layout) in models.iter().zip(&layouts) {
        if let Some(mut line) = layout.title {
            if has_switch {
                let switch = logs::switcher("producer", &producers, model.name, line.width * 0.6, input.subject);
                logs::place_right(&mut picture, &mut line, 80.0, switch);
            }
            let hidden = if model.side + 1 == layouts.len() { models.len() - layouts.len() } else { 0 };
            picture.add(title(model, &models, line, hidden));
        }
        pipes::draw(&mut picture, model, layout);
        thread::draw(&mut picture, model, layout);
        pool::draw(&mut picture, model, layout);
        brokers::draw(&mut picture, model, layout);
        layout.chart.into_iter().for_each(|area| chart::draw(&mut picture, model, area));
    }
    summary::describe(&mut picture, &models);
    picture
}

/// `hidden` is the number of runs after this one that there is no room for.
fn title(model: &Model<'_>, models: &[Model<'_>], line: Area, hidden: usize) -> Item {
    let name = summary::title(model, models);
    let note = if hidden > 0 { format!("  {} not shown", units::count(hidden, "run")) } else { String::new() };
    let words = text(line.at(0.0, 0.5), &name).size(15.0).bold().then(note).size(12.0).dim().fit(line.width);
    Item::new(model.id("title")).with(words).named(model.id("title"), Tone::Ink).label(name)
}

fn no_producer(input: &Input<'_>) -> Picture {
    let snapshot = input.run().snapshot;
    let Some(topic) = snapshot.topics.iter().find(|topic| !topic.is_internal) else { return logs::no_topic(input) };
    let offer = crate::topic::add_producer(input, &topic.name).map(|action| ("Add a producer", action));
    let detail = "This view shows the memory in which a producer holds records until they are acknowledged.";
    marks::notice(input.size, "There is no producer", detail, offer)
}
