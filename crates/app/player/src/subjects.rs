//! What the playground and figures ask of the views. Lessons use the default options.

use views::{Options, Subject};

/// The subject of a run that the user builds and steers.
pub fn playground() -> Subject {
    let options = Options {
        opens_cards: true,
        follows_user: true,
        offers_all_moves: true,
        marks_split_keys: true,
        draws_all_runs: true,
        ..Options::default()
    };
    Subject { options, declares_added: true, ..Subject::default() }
}

/// Adds the options of a picture that is read at rest, and may be saved without its controls.
pub(crate) fn for_figure(options: &mut Options) {
    options.shows_whole_logs = true;
    options.follows_records = true;
    options.has_brief_cards = true;
    options.lists_all_requests = true;
    options.shows_everything = true;
    options.leaves_trails = true;
    options.summarizes_requests = true;
    options.separates_roles = true;
    options.hides_default_limits = true;
}
