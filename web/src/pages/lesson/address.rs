//! The address of an open lesson: it follows the step, and says whether the learner is on the tour.

use course::index::TOUR;
use player::LessonRunner;
use ui::router::{AddressBar, Location, Route};

/// The lesson's index in the tour, if the learner is on it.
pub fn tour_stop(slug: &str) -> Option<usize> {
    Location::current().option("tour").and(TOUR.iter().position(|stop| *stop == slug))
}

/// Puts the open step into the address bar, so that a reload or a bookmark returns to it.
pub fn follow(runner: &LessonRunner) {
    let (mut location, route) = (Location::current(), Route::Learn(runner.lesson().slug.clone()));
    if runner.lesson().is_own || !(location.route == route || matches!(location.route, Route::Shared(_))) {
        return;
    }
    location.query.retain(|(name, _)| name != "act" && name != "step");
    let location = Location { route, ..location }.with("act", &runner.act().id);
    runner.step().into_iter().fold(location, |location, step| location.with("step", &step.id)).replace();
}
