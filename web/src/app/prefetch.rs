//! Loads the parts that a lesson needs.

use engine::InputError;
use player::Opening;

use super::data;
use crate::parts::Part;

/// Loads what a lesson runner needs for this opening. The console and the views of its other acts follow in the
/// background.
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
    let views = opening.later_views().into_iter().map(Part::View);
    let later: Vec<Part> = opening.uses_console().then_some(Part::Console).into_iter().chain(views).collect();
    if !later.iter().all(|part| part.is_loaded()) {
        wasm_bindgen_futures::spawn_local(async move {
            data::first_screen_done().await;
            for part in later {
                // A step or a figure that lacks its part tries again, and shows the error.
                drop(part.load().await);
            }
        });
    }
    Ok(())
}
