//! Checks the names of layers and of the things that a step directs. A view ignores a name that it does not know, which
//! would hide a typo.

use course::{Act, Step, suggest};
use engine::InputError;
use views::View;

/// An error unless one of these views has the layer.
fn check_layer(name: &str, views: &[View]) -> Result<(), InputError> {
    let mut known = Vec::new();
    for layer in views.iter().flat_map(|view| view.layers().iter().chain(view.lesson_layers())) {
        if !known.contains(layer) {
            known.push(*layer);
        }
    }
    if known.contains(&name) {
        return Ok(());
    }
    let message = match views {
        [view, rest @ ..] if rest.iter().all(|other| other == view) => {
            format!("The {} view has no layer \"{name}\".", view.id())
        }
        _ => format!("There is no layer \"{name}\"."),
    };
    let hint = if known.is_empty() { "Remove it.".to_owned() } else { suggest::hint(name, known.iter().copied()) };
    Err(InputError::new("view.unknown_layer", message).at("layers").hint(hint))
}

fn check_thing(id: &str) -> Result<(), InputError> {
    let hint = "Write its kind first, as in consumer:A, partition:orders-0 or key:alice.";
    let unknown = |_| InputError::new("lesson.step", format!("\"{id}\" is not the id of a thing.")).hint(hint);
    id.parse::<picture::ItemId>().map(drop).map_err(unknown)
}

/// Checks an act that opens in `view`. Its own layers may belong to the view of any of its steps.
pub(super) fn check_act(act: &Act, view: View) -> Result<(), InputError> {
    let view_of = |step: &Step| step.view.as_deref().and_then(View::from_id).unwrap_or(view);
    let views: Vec<View> = act.steps.iter().map(view_of).chain([view]).collect();
    act.layers.iter().flatten().try_for_each(|name| check_layer(name, &views))?;
    for (place, step) in act.steps.iter().enumerate() {
        for (field, ids) in [("hide", &step.hide), ("spotlight", &step.spotlight)] {
            ids.iter()
                .try_for_each(|id| check_thing(id))
                .map_err(|error| error.at(format!("step[{place}].{field}")))?;
        }
        for name in step.layers.iter().flatten() {
            check_layer(name, &[view_of(step)]).map_err(|error| error.at(format!("step[{place}].layers")))?;
        }
    }
    Ok(())
}
