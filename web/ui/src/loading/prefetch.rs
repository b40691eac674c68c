//! Loads the parts that a lesson needs.

use engine::InputError;
use player::Opening;

use super::data;
use crate::loading::parts::Part;

/// Loads what a lesson runner needs for this opening.
pub async fn load_for(opening: &Opening) -> Result<(), InputError> {
    let views = opening.views().into_iter().map(Part::View);
    let parts: Vec<Part> = views.chain(opening.needs_console().then_some(Part::Console)).collect();
    // This starts all downloads at once. The loop below reports their errors.
    for part in parts.iter().copied().skip(1).filter(|part| !part.is_loaded()) {
        wasm_bindgen_futures::spawn_local(async move { drop(part.load().await) });
    }
    for part in parts {
        part.load().await?;
    }
    Ok(())
}

/// The parts that can load after the lesson has opened: the console, the views of its other steps, and a slider.
pub fn later_parts(opening: &Opening) -> Vec<Part> {
    let views = opening.later_views().into_iter().map(Part::View);
    let mut goals = opening.lesson.main_path().flat_map(|step| &step.goal);
    let slider = goals.any(|goal| goal.slider.is_some()).then_some(Part::Slider);
    opening.uses_console().then_some(Part::Console).into_iter().chain(views).chain(slider).collect()
}

/// Loads parts one by one, each once the network is quiet.
pub fn load_in_background(parts: Vec<Part>) {
    if !parts.iter().all(|part| part.is_loaded()) {
        wasm_bindgen_futures::spawn_local(async move {
            for part in parts.into_iter().filter(|part| !part.is_loaded()) {
                data::first_screen_done().await;
                // A step or a figure that lacks its part tries again, and shows the error.
                drop(part.load().await);
            }
        });
    }
}
