//! Caches the simulation's state at recently visited moments, so that returning to them requires little or no replay.
//!
//! A bookmark is one cached state. A moment is a simulated time plus a sequence number that orders simultaneous events.

use std::rc::Rc;

use engine::timeline::Bookmark;
use engine::{Moment, Timeline};

use crate::observer::RunStats;
use crate::stepping;

/// The number of bookmarks to keep. An animation and a lesson step each need two: a start and an end.
const KEPT_MAX: usize = 4;
/// The minimum number of simulation steps between bookmarks. Fewer steps can be replayed quickly enough.
const SPACING: u64 = 128;
/// Clusters with more partitions than this are not bookmarked, because their state takes too long to copy.
const PARTITIONS_MAX: u64 = 256;

/// Saved states of one simulation run, newest first. The run's commands must not change.
#[derive(Clone, Debug, Default)]
pub struct Bookmarks(Vec<Rc<Bookmark<RunStats>>>);

impl Bookmarks {
    /// Bookmarks the current moment, unless another bookmark is nearby or the cluster is too large.
    pub fn add(&mut self, timeline: &Timeline<RunStats>) {
        let here = timeline.moment();
        let known = self.nearest(here).map_or(0, |bookmark| bookmark.moment().sequence);
        if here.sequence - known >= SPACING && timeline.partition_count() <= PARTITIONS_MAX {
            self.0.truncate(KEPT_MAX - 1);
            self.0.insert(0, Rc::new(timeline.bookmark()));
        }
    }

    /// Moves the timeline to a moment and bookmarks that moment. It moves in the same way as [`stepping::go_to`].
    pub fn go_to(&mut self, timeline: &mut Timeline<RunStats>, moment: Moment) {
        self.go_near(timeline, moment);
        stepping::go_to(timeline, moment);
        self.add(timeline);
    }

    /// Moves the timeline to the last bookmark before a moment, if that shortens the way to the moment.
    pub fn go_near(&self, timeline: &mut Timeline<RunStats>, moment: Moment) {
        if let Some(bookmark) = self.nearest(moment) {
            timeline.approach_by(bookmark, moment);
        }
    }

    fn nearest(&self, target: Moment) -> Option<&Rc<Bookmark<RunStats>>> {
        self.0.iter().filter(|bookmark| bookmark.leads_to(target)).max_by_key(|bookmark| bookmark.moment())
    }
}
