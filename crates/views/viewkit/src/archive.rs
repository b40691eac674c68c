//! The logs and the history of a run, as views read them.

use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;
use std::rc::Rc;

use engine::event::MessageView;
use engine::{Event, EventKind, MessageDetails, Timeline};
use run_stats::RunStats;

use crate::explainer::Explainer;
use crate::split_keys::KeyIndex;

/// Messages whose fields are remembered.
const REMEMBERED_MAX: usize = 2_000;
/// Causes that are followed, and how many events back they may lie.
const CAUSES_MAX: usize = 60;
const SEARCHED_MAX: u64 = 50_000;

/// A view's handle on the logs and the history of a run, which are too large for a snapshot.
///
/// Nothing is read until a view asks, and results are kept.
#[derive(Clone, Debug)]
pub struct Archive {
    timeline: Timeline<RunStats>,
    /// The copy on which lookups replay the run. It is made at the first lookup.
    copy: RefCell<Option<Timeline<RunStats>>>,
    details: RefCell<BTreeMap<u64, Rc<MessageDetails>>>,
    /// The index of the event that was last asked about, and its causes.
    causes: RefCell<Option<(u64, Vec<Event>)>>,
    pub(crate) key_index: KeyIndex,
    pub(crate) explainer: Explainer,
}

impl Archive {
    pub fn new(timeline: Timeline<RunStats>) -> Archive {
        Archive {
            timeline,
            copy: RefCell::default(),
            details: RefCell::default(),
            causes: RefCell::default(),
            key_index: KeyIndex::default(),
            explainer: Explainer::default(),
        }
    }

    /// The run at the moment of the picture.
    pub fn timeline(&self) -> &Timeline<RunStats> {
        &self.timeline
    }

    /// The run, for moving it to another moment. The kept explanations are dropped.
    pub fn timeline_mut(&mut self) -> &mut Timeline<RunStats> {
        self.explainer = Explainer::default();
        &mut self.timeline
    }

    fn copy(&self) -> RefMut<'_, Timeline<RunStats>> {
        RefMut::map(self.copy.borrow_mut(), |copy| copy.get_or_insert_with(|| self.timeline.clone()))
    }

    /// The fields of a request or response. The engine knows them only in flight, so this replays the run up to
    /// where it was sent. Ask only for what is on screen.
    pub fn details(&self, message: &MessageView) -> Rc<MessageDetails> {
        let mut known = self.details.borrow_mut();
        if known.len() >= REMEMBERED_MAX {
            known.clear();
        }
        let look_up = || {
            let mut copy = self.copy();
            copy.seek_moment(message.sent);
            Rc::new(copy.message_details(message.id).unwrap_or_default())
        };
        Rc::clone(known.entry(message.id).or_insert_with(look_up))
    }

    /// What led to an event, the nearest cause first. It replays the run to find events that the view does not keep.
    pub fn causes(&self, event: &Event) -> Vec<Event> {
        let mut last = self.causes.borrow_mut();
        last.take_if(|(index, _)| *index != event.index);
        last.get_or_insert_with(|| (event.index, causes(&mut self.copy(), event))).1.clone()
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
