//! The subject of the playground's pictures.

use views::{Leeway, Options, Subject};

/// Returns the view configuration for the playground, where the user builds and controls the simulation.
pub fn playground() -> Subject {
    let options = Options { opens_cards: true, is_live: true, ..Options::default() };
    Subject { options, leeway: Leeway::Factor, declares_added: true, ..Subject::default() }
}
