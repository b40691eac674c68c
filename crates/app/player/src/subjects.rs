//! The view options for the playground and for figures. Lessons use the default options.

use views::{Leeway, Options, Subject};

/// Returns the view configuration for the playground, where the user builds and controls the simulation.
pub fn playground() -> Subject {
    let options =
        Options { opens_cards: true, follows_user: true, offers_all_moves: true, is_live: true, ..Options::default() };
    let leeway = Leeway::Layers { unasked: Vec::new() };
    Subject { options, leeway, declares_added: true, ..Subject::default() }
}

/// Sets the view options for a figure. A figure must be understandable when it is paused or exported without controls.
pub(crate) fn for_figure(options: &mut Options) {
    options.shows_whole_logs = true;
    options.follows_records = true;
    options.lists_all_requests = true;
    options.shows_everything = true;
    options.leaves_trails = true;
    options.summarizes_requests = true;
    options.separates_roles = true;
    options.hides_default_limits = true;
}
