//! Decides which action is next. Every action with a time starts a thread, and the actions below it follow one another.

use std::collections::VecDeque;
use std::ops::Range;

use moves::actions::Verb;
use units::SECOND;

use crate::story::{Act, When};
use crate::verbs::Role;

/// The time between two calls of a producer, and between two looks at a call that has not returned.
pub const BEAT: u64 = SECOND / 10;
/// Enough for a rebalance, or for the controller to notice a dead broker.
pub const SETTLING: u64 = 10 * SECOND;
/// Longer than a client's default timeouts.
const WAIT_MAX: u64 = 150 * SECOND;

/// The actions that are yet to be played. The first thread has those that no time precedes.
#[derive(Clone)]
pub struct Threads(Vec<Thread>);

#[derive(Clone, Default)]
struct Thread {
    acts: VecDeque<Act>,
    due: u64,
    /// The commands that the next action waits for, as indexes into the cues, and until when.
    awaited: Range<usize>,
    deadline: u64,
    has_had_prelude: bool,
    /// The action that it has performed last, and when that began.
    previous: Option<(Act, u64)>,
}

/// An action that is due.
pub struct Turn {
    thread: usize,
    pub act: Act,
    pub now: u64,
    /// See [`Act::position`].
    pub position: Option<u64>,
    /// The commands that it still waits for, as indexes into the cues.
    pub awaited: Range<usize>,
    pub has_had_prelude: bool,
    /// Whether the action before it has added partitions.
    pub follows_growth: bool,
}

impl Turn {
    /// Whether neither it nor an action above it has a time.
    pub fn is_untimed(&self) -> bool {
        self.thread == 0
    }
}

impl Thread {
    /// Leaves the gap between the previous action and the next one.
    fn schedule(&mut self) {
        let (Some((previous, start)), Some(next)) = (&self.previous, self.acts.front()) else { return };
        let (pause, patience) = gap(previous, next);
        self.due = self.due.max(start + pause);
        self.deadline = start + patience;
    }
}

impl Threads {
    /// `due` is when an action starts that no time precedes.
    pub fn new(due: u64) -> Threads {
        Threads(vec![Thread { due, ..Thread::default() }])
    }

    pub fn add(&mut self, act: &Act) {
        if let When::At(due) = act.when {
            self.0.push(Thread { due, ..Thread::default() });
        }
        let Some(thread) = self.0.last_mut() else { return };
        thread.acts.push_back(act.clone());
        if thread.acts.len() == 1 {
            thread.schedule();
        }
    }

    /// Lets the actions below a stream that runs from the start wait until `end`, unless others are above it.
    pub fn wait_for_stream(&mut self, end: u64) {
        if let Some(thread) = self.0.last_mut().filter(|thread| thread.acts.is_empty()) {
            thread.due = thread.due.max(end);
        }
    }

    pub fn next(&self) -> Option<Turn> {
        let busy = self.0.iter().enumerate().filter(|(_, thread)| !thread.acts.is_empty());
        let (index, thread) = busy.min_by_key(|(_, thread)| thread.due)?;
        let act = thread.acts[0].clone();
        Some(Turn {
            thread: index,
            now: thread.due,
            position: if thread.has_had_prelude { None } else { act.position },
            awaited: if thread.due < thread.deadline { thread.awaited.clone() } else { 0..0 },
            has_had_prelude: thread.has_had_prelude,
            follows_growth: thread.previous.as_ref().is_some_and(|(previous, _)| previous.grows()),
            act,
        })
    }

    /// Whether an earlier thread comes first. A producer makes its calls in order, even if their times are too close.
    pub fn hold_up(&self, Turn { thread, act, now, .. }: &Turn) -> bool {
        let is_call = |act: &Act| {
            [Verb::Begin, Verb::Send, Verb::Tombstone, Verb::Commit, Verb::Abort].into_iter().any(|verb| act.is(verb))
        };
        let holds_up = |other: &Thread| {
            other.acts.front().is_some_and(|own| {
                let is_under_way = other.due <= now + BEAT && !matches!(own.when, When::At(time) if time > *now);
                is_under_way && own.subjects == act.subjects && is_call(own) && is_call(act)
            })
        };
        self.0[..*thread].iter().any(holds_up)
    }

    pub fn postpone(&mut self, turn: &Turn, due: u64) {
        self.0[turn.thread].due = due;
    }

    /// Lets an action wait for the cues of its prelude.
    pub fn await_prelude(&mut self, turn: &Turn, cues: Range<usize>) {
        let pause = match turn.act.role {
            Role::Broker => 5 * SECOND,
            _ if turn.act.is(Verb::Restart) => SECOND,
            _ => BEAT,
        };
        let thread = &mut self.0[turn.thread];
        thread.has_had_prelude = true;
        thread.due = turn.now + pause;
        thread.deadline = turn.now + WAIT_MAX;
        thread.awaited = cues;
    }

    /// Goes on after an action that lasts for `length` and has given these cues.
    pub fn complete(&mut self, turn: &Turn, length: u64, cues: Range<usize>) {
        let thread = &mut self.0[turn.thread];
        thread.previous = thread.acts.pop_front().map(|act| (act, turn.now));
        thread.has_had_prelude = false;
        thread.due = turn.now + length;
        thread.awaited = cues;
        thread.schedule();
    }
}

/// Returns the minimum time between two actions, and how long the second action waits for the first to finish.
pub fn gap(act: &Act, next: &Act) -> (u64, u64) {
    let is_chained = next.when == When::Chained;
    let pause = match act.verb.does {
        _ if act.verb.does == Verb::Wait || next.verb.does == Verb::Wait => 0,
        _ if act.grows() => 2 * SECOND,
        _ if act.role == Role::Producer => {
            if is_chained || act.subjects == next.subjects {
                BEAT
            } else {
                SECOND / 2
            }
        }
        Verb::AddConsumer
        | Verb::Leave
        | Verb::LeaveGroup
        | Verb::Restart
        | Verb::Kill
        | Verb::KillLeader
        | Verb::FailRack
        | Verb::Start
        | Verb::Stop
            if !is_chained =>
        {
            SETTLING
        }
        _ => SECOND,
    };
    (pause, if is_chained || act.subjects == next.subjects { WAIT_MAX } else { SECOND })
}
