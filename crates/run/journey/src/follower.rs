//! Replays the stretches in which something can have happened to a record, and collects its steps.

use std::rc::Rc;

use engine::event::Record;
use engine::simulation::evidence::Evidence;
use engine::timeline::Stretch;
use engine::transaction::MarkerKind;
use engine::{Simulation, Time, Timeline};
use ordering::Order;
use run_stats::RunStats;

use crate::entry::Entry;
use crate::readers::Readers;
use crate::reading::Reading;
use crate::sending::Sending;
use crate::sharing::Sharing;
use crate::step::Step;
use crate::storing::{Presence, Storing};
use crate::target::{Target, is_disrupted};
use crate::transaction::{Sends, Transaction};
use crate::unread::Present;

#[derive(Clone, Debug, PartialEq)]
pub struct Journey {
    /// `None` for a marker, and for a preloaded record without content.
    pub record: Option<Rc<Record>>,
    pub marker: Option<MarkerKind>,
    /// In time order. Those that have not happened come last.
    pub steps: Vec<Step>,
    /// The records that a marker decides.
    pub decided: Option<Sends>,
}

#[derive(Default)]
struct Follower {
    sending: Sending,
    storing: Storing,
    transaction: Transaction,
    reading: Reading,
    sharing: Sharing,
    readers: Readers,
}

/// Where a record stands at a checkpoint.
#[derive(PartialEq)]
struct Standing {
    presence: Option<Presence>,
    /// For each consumer that has a position, whether that is beyond the record.
    consumers: Vec<Option<bool>>,
    /// The same for the start of each share partition.
    shares: Vec<bool>,
}

pub async fn follow(timeline: &Timeline<RunStats>, stretches: &[Stretch<'_, RunStats>], target: &Target) -> Journey {
    let mut follower = Follower::default();
    for stretch in &stretches[first_stretch(stretches, target)..] {
        slices::pause().await;
        if follower.is_settled(target) && is_quiet(stretch, target) {
            continue;
        }
        follower.reading.resume(target, stretch.start);
        let mut replay = stretch.replay();
        while let Some((simulation, events)) = replay.step() {
            let moment = simulation.moment();
            follower.take(target, Entry { moment, evidence: Evidence(simulation), events });
            slices::pause_at_entry(moment.sequence).await;
        }
    }
    follower.finish(target, timeline)
}

impl Follower {
    fn take(&mut self, target: &Target, entry: Entry<'_>) {
        self.sending.take(target, entry);
        self.storing.take(target, entry);
        self.transaction.take(target, entry, self.storing.presence(target));
        if target.marker().is_none() {
            let fate = self.transaction.fate(target);
            self.reading.take(target, entry, &self.storing, fate, &mut self.readers);
            self.sharing.take(target, entry, self.storing.presence(target), fate, &mut self.readers);
        }
    }

    /// Whether nothing is under way whose end a checkpoint would not show.
    fn is_settled(&self, target: &Target) -> bool {
        self.storing.presence(target).is_some_and(|presence| self.transaction.is_settled(target, presence))
            && self.sending.is_settled()
            && self.reading.is_settled()
            && self.sharing.is_settled()
    }

    fn finish(self, target: &Target, timeline: &Timeline<RunStats>) -> Journey {
        let presence = self.storing.presence(target).unwrap_or(Presence::Held);
        let fate = self.transaction.fate(target);
        let decided = self.transaction.decided_sends(target);
        let unread = match target.marker() {
            Some(_) => Vec::new(),
            None => Present::new(timeline, target, presence, fate).steps(&self.readers),
        };

        // The sort is stable, so the steps of one entry stay in this order.
        let mut steps = self.sending.steps;
        steps.extend(self.storing.steps);
        steps.extend(self.transaction.steps(target, presence));
        steps.extend(self.readers.steps);
        steps.extend(unread);
        steps.order_by_key(|step| (step.moment.is_none(), step.moment));
        Journey { record: target.record.clone(), marker: target.marker(), steps, decided }
    }
}

/// The stretch in which the record was sent, or in which its transaction began.
fn first_stretch(stretches: &[Stretch<'_, RunStats>], target: &Target) -> usize {
    let containing = |time: Time| stretches.partition_point(|stretch| stretch.start.now() < time).saturating_sub(1);
    let stored = target.batch.appended.time;
    let first = containing(target.record.as_ref().map_or(stored, |record| record.timestamp.min(stored)));
    let Some(producer_id) = target.transaction() else { return first };

    let transactions = stretches[first].start.snapshot(0).transactions;
    let own = transactions.iter().find(|own| own.producer_id == producer_id);
    // A coordinator that is not loaded does not tell when the transaction began.
    own.map_or(0, |own| own.started.map_or(first, containing).min(first))
}

fn is_quiet(stretch: &Stretch<'_, RunStats>, target: &Target) -> bool {
    !is_disrupted(stretch)
        && standing(stretch.start, target).is_some_and(|start| Some(start) == standing(stretch.end, target))
}

/// `None` while the record is in a request or in the hands of a share group.
fn standing(simulation: &Simulation, target: &Target) -> Option<Standing> {
    let (evidence, snapshot) = (Evidence(simulation), simulation.snapshot(0));
    let is_beyond = |offset: u64| offset > target.offset;
    let shares = snapshot.share_partitions.iter().filter(|share| share.partition == target.partition);
    let mut batches = snapshot.in_flight.iter().flat_map(|message| &message.batches);
    if batches.any(|batch| target.is_among(&batch.records))
        || shares.clone().any(|share| share.in_flight.iter().any(|record| record.offset == target.offset))
    {
        return None;
    }
    Some(Standing {
        presence: target.leader(evidence).map(|(_, replica)| Presence::of(&replica.log, target.offset, &target.batch)),
        consumers: evidence.cursors(&target.partition).map(|cursor| cursor.position.map(is_beyond)).collect(),
        shares: shares.map(|share| share.start_offset.is_some_and(is_beyond)).collect(),
    })
}
