//! How a view is asked to draw a run. Text from a control or a file is parsed here, and nowhere in a view.

use engine::Time;

/// The names by which a [`picture::Action::Show`] changes an option.
pub const DETAILS: &str = "details";
pub const HEADLINE: &str = "headline";
pub const SHOWN_RUN: &str = "shown-run";
pub const FIRST_PRODUCER: &str = "first-producer";
pub const INSTANCE_PAGE: &str = "instances";

/// What the user, a lesson step or a figure has chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// Every layer is drawn.
    pub shows_details: bool,
    /// The cost of rebalancing that the outcome line states.
    pub headline: Option<Headline>,
    /// The run to draw where compared runs do not fit next to each other.
    pub shown_run: usize,
    /// The producer of the first card, where not all producers have one.
    pub first_producer: Option<String>,
    /// The page of a pipeline's instances, where not all of them fit.
    pub instance_page: Option<usize>,
    /// The only actions that get a button, by their ids or by the start of their aliases. `None` allows all.
    pub buttons: Option<Vec<String>>,
    /// A selection of records that stays in the picture while something else is selected.
    pub follow: Option<String>,
    /// The rates that the throttle switch offers in MB/s, in place of its own. An empty list hides the switch.
    pub throttles: Option<Vec<u64>>,
    /// Requests before this time are left out.
    pub from: Time,
    /// Nothing will happen, so there is no clock and no room for partitions in transit.
    pub is_still: bool,
    /// The author has replaced or hidden the outcome line.
    pub hides_outcome: bool,
    /// The outcome line keeps its detail in a low picture, because the body has all the room that it needs.
    pub keeps_detail: bool,
    /// All groups, topics or partitions are drawn together, instead of one at a time with a control to choose it.
    pub shows_everything: bool,
    /// What has happened stays drawn, for example as an arrow, so that the picture can be understood without motion.
    pub leaves_trails: bool,
    /// A short log is drawn whole, on several lines or with narrow records, instead of only its newest records.
    pub shows_whole_logs: bool,
    /// Records are followed on to the applications and consumers that read them.
    pub follows_records: bool,
    /// A consumer's card is brief, and the logs show the values and the backlog instead.
    pub has_brief_cards: bool,
    /// All requests of the run are listed from the top, instead of those around the playhead.
    pub lists_all_requests: bool,
    /// Requests are summarized: routine ones are left out, repeated ones share an arrow, and the others get the configs
    /// and the waiting fetches that explain them.
    pub summarizes_requests: bool,
    /// A broker gets a lifeline for each of its roles, such as group coordinator, instead of one for its process.
    pub separates_roles: bool,
    /// A limit, such as `segment.ms`, is drawn only if the scenario sets it.
    pub hides_default_limits: bool,
    /// Selecting a thing opens its card, so everything that has actions can be selected, links too.
    pub opens_cards: bool,
    /// The picture turns to whatever the user has touched last, and old warnings give way to new events.
    pub follows_user: bool,
    /// Buttons and switches are offered even if the scenario does not call for them.
    pub offers_all_moves: bool,
    /// Keys that are stored in more than one partition are marked, whichever layers are on.
    pub marks_split_keys: bool,
    /// Every compared run is drawn, also by a view that has no layout of its own for comparing.
    pub draws_all_runs: bool,
}

/// A measure of what rebalancing has cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Headline {
    Stopped,
    Moved,
    Unread,
}

impl Headline {
    pub fn from_id(id: &str) -> Option<Headline> {
        match id {
            "stopped" => Some(Headline::Stopped),
            "moved" => Some(Headline::Moved),
            "unread" => Some(Headline::Unread),
            _ => None,
        }
    }
}

impl Options {
    /// Applies a [`picture::Action::Show`]. Only the views' own controls make one, so other names do not occur.
    pub fn show(&mut self, name: &str, value: &str) {
        match name {
            DETAILS => self.shows_details = value == "on",
            HEADLINE => self.headline = Headline::from_id(value),
            SHOWN_RUN => self.shown_run = value.parse().unwrap_or(0),
            FIRST_PRODUCER => self.first_producer = Some(value.to_owned()),
            INSTANCE_PAGE => self.instance_page = value.parse().ok(),
            _ => {}
        }
    }

    /// Offers a move with these values, if it is a move whose values can be chosen.
    pub fn offer_values(&mut self, verb: &str, values: &[&str]) {
        if verb == moves::actions::Verb::Throttle.id() {
            self.throttles =
                Some(values.iter().filter_map(|value| value.parse().ok()).filter(|rate| *rate > 0).collect());
        }
    }
}
