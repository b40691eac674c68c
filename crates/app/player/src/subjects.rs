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
    Subject { options, is_playground: true, is_hand_built: true, ..Subject::default() }
}

/// Adds the options of a picture that is read at rest, and may be saved without its controls.
pub(crate) fn for_figure(options: &mut Options) {
    options.fits_content = true;
    options.shows_everything = true;
    options.leaves_trails = true;
    options.summarizes_requests = true;
    options.separates_roles = true;
    options.hides_default_limits = true;
}
