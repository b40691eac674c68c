//! Shows a run against the one that it has replaced, and decides whether the two differ only in placements.

use std::rc::Rc;

use audit::Harm;
use engine::downtime::DowntimeTracker;
use engine::{Time, Timeline};
use run_stats::RunStats;
use views::moved::{self, Change, Keys, Placements};
use views::{Baseline, View};

use super::Player;

impl Player {
    /// The first run as it is now, to show a later one against.
    pub fn as_baseline(&self) -> Baseline {
        // Indexing reads every record. In the playground, the user may still change to a view that draws keys.
        self.baseline(self.view().draws_keys() || self.subject.changes.leave_end_open())
    }

    /// The same before a lesson's step restarts with the run of `next`.
    pub(crate) fn as_baseline_for(&self, next: &Player) -> Baseline {
        let change = Change::between(self.timeline(0).scenario(), next.timeline(0).scenario());
        self.baseline(change.is_some_and(|change| change != Change::Assignor))
    }

    fn baseline(&self, has_keys: bool) -> Baseline {
        let run = self.timeline(0);
        let snapshot = self.snapshot(0, 0);
        let placements = Placements { ownership: run.observer().downtime().clone(), ..Placements::default() };
        if has_keys {
            placements.keys.split_keys(&snapshot, run.evidence(), run.observer().routes());
        }
        Baseline { scenario: self.setup_of(run), snapshot, placements }
    }

    /// Shows the first run against the one before the user's switch, unless their scenarios are the same.
    pub fn show_against(&mut self, mut before: Option<Baseline>) {
        if let Some(before) = &mut before {
            before.placements.switched = Some((self.now(), self.timeline(0).commands().len()));
        }
        self.show_after_restart(before);
    }

    /// The same for a lesson's step, whose text says what has changed.
    pub(crate) fn show_after_restart(&mut self, before: Option<Baseline>) {
        let before = before.filter(|before| before.scenario != self.setup_of(self.timeline(0)));
        self.viewport().set_baseline(before);
    }

    /// How the second run's keys differ from the first's, as pictures mark them. `None` unless there are exactly two
    /// runs and the view is loaded.
    pub fn compared_keys(&self) -> Option<Rc<Keys>> {
        self.prepared().read_input(|input| (input.runs.len() == 2).then(|| moved::keys(&input.side(1))))?
    }

    /// Whether the picture marks where the run before the last switch had its keys or partitions.
    pub(crate) fn compares_placements(&self) -> bool {
        let Some(before) = self.viewport().baseline() else { return false };
        Change::between(&before.scenario, &self.setup_of(self.timeline(0))).is_some()
    }

    /// Whether the present run tells the same story as an earlier one, so that only keys or partitions are elsewhere.
    pub(super) fn differs_in_placements(&self, earlier: &Timeline<RunStats>) -> bool {
        let later = self.timeline(0);
        let has_same_harms = Harm::ALL.into_iter().all(|harm| {
            let [one, other] = [earlier, later].map(|run| run.observer().audit().count(harm));
            one == other
        });
        let baseline = self.viewport().baseline().filter(|_| self.sides() == 1 && has_same_harms);
        let Some(Baseline { placements, .. }) = baseline else { return false };

        // Once members come and go, the assignor also decides how many partitions change hands.
        let from = self.subject.options.from;
        let is_settled = !has_handover(&placements.ownership, from) && !has_handover(later.observer().downtime(), from);

        // Records without keys have nothing to compare but their story.
        let has_keys = || placements.keys.shares_key_with(&self.snapshot(0, 0), later.evidence());
        match (Change::between(&self.setup_of(earlier), &self.setup_of(later)), self.view()) {
            (Some(Change::Partitions | Change::Assignor), View::Group) => is_settled,
            (Some(Change::Assignor), View::Overview) => is_settled,
            (Some(Change::Partitions | Change::Library), view) => view.draws_keys() && has_keys(),
            _ => false,
        }
    }
}

/// Whether a consumer has given up a partition after this time.
fn has_handover(ownership: &DowntimeTracker, from: Time) -> bool {
    let mut spans = ownership.groups().flat_map(|group| ownership.spans(group));
    spans.any(|span| span.owner.is_some() && span.to.is_some_and(|to| to > from))
}
