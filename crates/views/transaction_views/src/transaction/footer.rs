//! Places what the layers add below the lanes: a gauge, and under it the producers' calls and the coordinator.

use picture::{Picture, Tone};
use viewkit::logs;
use world::Plan;

use super::model::Model;
use super::{call_list, coordinator, rates, timeout};

const GAP: f32 = 8.0;
const CALLS_HEIGHT: f32 = 110.0;
const CALLS_WIDTH: f32 = 270.0;
/// The width that the lists of calls leave for the coordinator.
const COORDINATOR_WIDTH_MIN: f32 = 400.0;

/// Whether there is room for a list of each producer's calls. Otherwise its status gives its latest call.
pub fn has_calls(model: &Model<'_>) -> bool {
    let rest = if coordinator::is_shown(model) { COORDINATOR_WIDTH_MIN } else { 32.0 };
    model.layers.calls && CALLS_WIDTH * model.flow.producers.len() as f32 + rest <= model.input.size.width
}

/// The height of the timeout's gauge, or else that of the rates.
fn gauge_height(model: &Model<'_>, is_low: bool) -> f32 {
    match (&model.timeout, &model.rates) {
        (Some(_), _) => timeout::HEIGHT,
        (None, Some(_)) => rates::height(is_low),
        (None, None) => 0.0,
    }
}

/// The footer's usual height, and the one that it has if the lanes are short of room.
pub fn heights(model: &Model<'_>) -> [f32; 2] {
    [false, true].map(|is_low| {
        let calls = if has_calls(model) { CALLS_HEIGHT - if is_low { 40.0 } else { 0.0 } } else { 0.0 };
        let row = coordinator::height(model, is_low).max(calls);
        let gauge = gauge_height(model, is_low);
        row + gauge + if row > 0.0 && gauge > 0.0 { GAP } else { 0.0 }
    })
}

fn is_own(name: &str) -> bool {
    name.starts_with("state:") || [coordinator::ID, "timeout", "throughput", "delay"].contains(&name)
}

/// Whether a text points at something in the footer, or its author has asked for that by name. In the playground, the
/// coordinator leads to the card of its broker.
pub fn is_needed(model: &Model<'_>) -> bool {
    let subject = model.input.subject;
    subject.named.iter().any(|name| is_own(name))
        || (subject.changes.card(coordinator::ID).is_some() && coordinator::is_shown(model))
        || ["coordinator-log", "rates"].iter().any(|it| subject.names_layer(it))
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    if let Some(area) = plan.footer {
        let height = gauge_height(model, area.height + 0.5 < heights(model)[0]);
        let (gauge, mut row) = area.split_top(height, if height > 0.0 { GAP } else { 0.0 });
        match (&model.timeout, &model.rates) {
            (Some(timeout), _) => picture.add(timeout.draw(gauge)),
            (None, Some(rates)) => rates.draw(picture, gauge),
            (None, None) => {}
        }
        for producer in model.flow.producers.iter().filter(|_| has_calls(model)) {
            let list;
            (list, row) = row.split_left(CALLS_WIDTH - GAP, GAP);
            if producer.now.is_some() {
                call_list::draw(picture, model, producer.name, list);
            }
        }
        coordinator::draw(picture, model, row);
    }

    // A text can point at these even if they have no room.
    for name in model.input.subject.named.iter().filter(|name| is_own(name)) {
        let area = picture.item(coordinator::ID).map_or(plan.logs(), |item| item.bounds());
        logs::keep_name(picture, name, area, Tone::Ink);
    }
}
