//! What only the overview has: the hash dials, a producer's full controls, and the request that ends a transaction.
//! The `topic` view never calls this code, so a lesson does not download it.

use flow::{Model, producer_status};
use picture::{ItemId, Picture};
use viewkit::Input;
use world::{Plan, World};

use super::in_view::names_in_view;
use super::layers::{self, OVERVIEW_LAYERS};
use super::{Variant, blank, hashing, notes, producer_controls};

pub const VARIANT: Variant = Variant { model, amend, draw_marks };

/// The layers that the Details switch stands for. A phone has no row to spare for that switch.
pub fn details(input: &Input<'_>) -> &'static [&'static str] {
    if input.size.is_narrow() { &[] } else { OVERVIEW_LAYERS }
}

const USUAL_BROKERS: usize = 3;

fn model<'a>(input: &Input<'a>) -> Option<Model<'a>> {
    let layers = layers::of_overview(input.subject);
    let mut model = Model::new(input, layers, &names_in_view(input, layers))?;

    // The smallest system shows its brokers only when they matter, such as when one fails.
    let is_smallest = model.producers.len() == 1
        && model.topics.len() == 1
        && model.readers.len() <= 1
        && model.run.last.brokers.len() <= USUAL_BROKERS;
    model.layers.brokers = !is_smallest || input.subject.options.shows_details;
    model.owners = viewkit::moved::owners(input);
    Some(model)
}

fn amend(model: &Model<'_>, world: &mut World) {
    let writers = world.groups.iter_mut().filter(|group| !group.is_reader);
    for client in writers.flat_map(|group| &mut group.members).filter(|client| client.rank.is_some()) {
        let Some(now) = model.place_of_producer(&client.key).and_then(|place| model.producers[place].now) else {
            continue;
        };
        let id = ItemId::producer(&now.name).to_string();
        let offers = producer_status::offers(&model.input, &now.name, None);
        client.buttons = producer_controls::all(model, (&id, &client.name), now, &offers);
        client.dial = Some(hashing::dial(model, &now.name));
    }
    world.groups.extend(blank::placeholders(model));
}

fn draw_marks(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    notes::draw_requests(picture, model, plan);
}
