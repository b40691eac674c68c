//! Loads the parts that a lesson needs.

use engine::InputError;
use player::Opening;

use super::data;
use crate::parts::Part;

/// Loads what a lesson runner needs for this opening. The views of its other acts follow in the background.
pub async fn load_for(opening: &Opening) -> Result<(), InputError> {
    let views = opening.views().into_iter().map(Part::View);
    let parts: Vec<Part> = views.chain(opening.uses_console().then_some(Part::Console)).collect();
    // This starts all downloads at once. The loop below reports their errors.
    for part in parts.iter().copied().skip(1).filter(|part| !part.is_loaded()) {
        wasm_bindgen_futures::spawn_local(async move { drop(part.load().await) });
    }
    for part in parts {
        part.load().await?;
    }
    let later = opening.later_views();
    if !later.iter().all(|view| Part::View(*view).is_loaded()) {
        wasm_bindgen_futures::spawn_local(async move {
            data::first_screen_done().await;
            for view in later {
                // A figure that lacks its view tries again, and shows the error.
                drop(Part::View(view).load().await);
            }
        });
    }
    Ok(())
}
