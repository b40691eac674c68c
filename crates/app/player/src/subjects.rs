//! The subject of the playground's pictures.

use views::{Changes, Leeway, Subject};

/// Returns the view configuration for the playground, where the user builds and controls the simulation.
pub fn playground() -> Subject {
    Subject { changes: Changes::FromNow, leeway: Leeway::Factor, declares_added: true, ..Subject::default() }
}
