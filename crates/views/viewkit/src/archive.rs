//! Looks up the fields of messages and the causes of events by replaying a run.

use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use engine::event::MessageView;
use engine::{Event, EventKind, MessageDetails, Timeline};
use run_stats::RunStats;

/// Messages whose fields are remembered.
const REMEMBERED_MAX: usize = 2_000;
/// Causes that are followed, and how many events back they may lie.
const CAUSES_MAX: usize = 60;
const SEARCHED_MAX: u64 = 50_000;

/// Facts about a run that its events do not hold.
///
/// The lookups that replay the run are not part of the trait, so that only the views which use them download them.
pub trait Archive {
    /// The run, and what has been looked up in it so far.
    fn source(&self) -> (&Timeline<RunStats>, &Lookups);
}

// Not a supertrait, for the same reason as with `Disks`.
impl fmt::Debug for dyn Archive + '_ {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Archive")
    }
}

/// A copy of a run that is made at the first lookup, and the results so far.
#[derive(Clone, Debug, Default)]
pub struct Lookups {
    copy: RefCell<Option<Timeline<RunStats>>>,
    details: RefCell<BTreeMap<u64, Rc<MessageDetails>>>,
    /// The index of the event that was last asked about, and its causes.
    causes: RefCell<Option<(u64, Vec<Event>)>>,
}

impl Lookups {
    fn copy(&self, run: &Timeline<RunStats>) -> RefMut<'_, Timeline<RunStats>> {
        RefMut::map(self.copy.borrow_mut(), |copy| copy.get_or_insert_with(|| run.clone()))
    }
}

/// These replay the run, so ask only for what is on screen.
impl dyn Archive + '_ {
    /// The fields of a request or response. The engine knows them only in flight, so this goes to where it was sent.
    pub fn details(&self, message: &MessageView) -> Rc<MessageDetails> {
        let (run, lookups) = self.source();
        let mut known = lookups.details.borrow_mut();
        if known.len() >= REMEMBERED_MAX {
            known.clear();
        }
        let look_up = || {
            let mut copy = lookups.copy(run);
            copy.seek_moment(message.sent);
            Rc::new(copy.message_details(message.id).unwrap_or_default())
        };
        Rc::clone(known.entry(message.id).or_insert_with(look_up))
    }

    /// What led to an event, the nearest cause first. It includes events that the view does not keep.
    pub fn causes(&self, event: &Event) -> Vec<Event> {
        let (run, lookups) = self.source();
        let mut last = lookups.causes.borrow_mut();
        last.take_if(|(index, _)| *index != event.index);
        last.get_or_insert_with(|| (event.index, causes(&mut lookups.copy(run), event))).1.clone()
    }
}

/// What led to an event, the nearest cause first. It moves `timeline`.
///
/// A message is listed once, where it was sent, and a loop such as that of heartbeats only in its last round.
pub fn causes(timeline: &mut Timeline<RunStats>, event: &Event) -> Vec<Event> {
    timeline.seek_moment(event.moment);
    let cause_of = |effect: &Event| {
        let index = effect.cause.filter(|index| event.index - index <= SEARCHED_MAX)?;
        timeline.recent_from(index, 1, &|other| other.index == index).pop()
    };
    let mut listed: Vec<Event> = Vec::new();
    for cause in std::iter::successors(Some(event.clone()), cause_of).skip(1).take(CAUSES_MAX) {
        let is_listed = listed.iter().chain([event]).any(|later| is_repeat(&cause.kind, &later.kind));
        if !is_listed && !matches!(cause.kind, EventKind::MessageArrived { .. }) {
            listed.push(cause);
        }
    }
    listed
}

/// Whether two events are the same step in different rounds of a loop.
fn is_repeat(earlier: &EventKind, later: &EventKind) -> bool {
    let (EventKind::MessageSent { message: earlier }, EventKind::MessageSent { message: later }) = (earlier, later)
    else {
        return earlier == later;
    };
    let records = |message: &MessageView| message.batches.iter().map(|batch| batch.records.len()).sum::<usize>();
    earlier.api == later.api
        && earlier.is_response == later.is_response
        && earlier.from == later.from
        && earlier.to == later.to
        && earlier.error == later.error
        && records(earlier) == records(later)
}
