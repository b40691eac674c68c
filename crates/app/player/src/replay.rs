//! Data for replaying after a setting change: the earlier runs, their result, and the first difference.

mod divergence;
mod previous;

use std::rc::Rc;

use engine::{Time, Timeline};
use picture::Picture;
use run_stats::RunStats;

pub(crate) use divergence::{changed_side, first_difference, recreates_topic};
pub use previous::{HarmedRecords, PreviousResult};

/// The runs before a setting changes, from [`crate::Player::before_setting`].
#[derive(Clone, Debug)]
pub struct EarlierRuns {
    /// The earlier runs, positioned at their result.
    pub(crate) timelines: Vec<Timeline<RunStats>>,
    /// The picture of the earlier result. `None` if the view does not replay.
    pub(crate) picture: Option<Rc<Picture>>,
    /// The control's labels for the old and the new value. If `None`, labels are derived from the scenarios.
    pub(crate) titles: Option<[String; 2]>,
    /// The start time of the replay that this change interrupted, if any.
    pub(crate) interrupted: Option<Time>,
    /// The replay does not rewind further than this.
    pub(crate) earliest: Time,
}

/// What a player remembers of the figure's run that it shows.
#[derive(Clone, Debug)]
pub(crate) struct ShownRun {
    /// The index of a value for each switch.
    pub choices: Vec<usize>,
    /// Where the figure opens.
    pub result: Time,
    pub end: Time,
    /// Its chart, with the curves of the runs before it.
    pub chart: Option<std::rc::Rc<figure::Chart>>,
}
