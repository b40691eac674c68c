//! The latest moments that a timeline was moved to. Returning to one of them replays few entries or none.

use std::rc::Rc;

use engine::timeline::Bookmark;
use engine::{Moment, Timeline};

use crate::observer::RunStats;
use crate::stepping;

/// Enough for the two ends of a motion, and the start and the end of a lesson step.
const KEPT_MAX: usize = 4;
/// Fewer entries than this are replayed about as fast as a bookmark is made.
const SPACING: u64 = 128;
/// A larger cluster takes too long to copy.
const PARTITIONS_MAX: u64 = 256;

/// Bookmarks of one timeline whose commands do not change. The newest comes first.
#[derive(Clone, Debug, Default)]
pub struct Bookmarks(Vec<Rc<Bookmark<RunStats>>>);

impl Bookmarks {
    /// Remembers the present moment, unless it is quick to reach already.
    pub fn add(&mut self, timeline: &Timeline<RunStats>) {
        let here = timeline.moment();
        let known = self.nearest(here).map_or(0, |bookmark| bookmark.moment().sequence);
        if here.sequence - known >= SPACING && timeline.partition_count() <= PARTITIONS_MAX {
            self.0.truncate(KEPT_MAX - 1);
            self.0.insert(0, Rc::new(timeline.bookmark()));
        }
    }

    /// Goes to a moment as [`stepping::go_to`] does, and remembers it.
    pub fn go_to(&mut self, timeline: &mut Timeline<RunStats>, moment: Moment) {
        if let Some(bookmark) = self.nearest(moment) {
            timeline.approach_by(bookmark, moment);
        }
        stepping::go_to(timeline, moment);
        self.add(timeline);
    }

    fn nearest(&self, target: Moment) -> Option<&Rc<Bookmark<RunStats>>> {
        self.0.iter().filter(|bookmark| bookmark.leads_to(target)).max_by_key(|bookmark| bookmark.moment())
    }
}
