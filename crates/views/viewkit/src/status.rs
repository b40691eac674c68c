//! What every view says about a consumer that is not simply reading, and about its part in the leading explanation.

use engine::snapshot::ConsumerSnapshot;
use engine::snapshot::{ConsumerState, TimerKind};
use explain::{Color, Kind, RunEntity};
use messages::tr;
pub use parts::Status;
use parts::client::State;
use picture::{Icon, ItemId, Tone};

use crate::{Find, Input};

/// The part that a client or a broker has in the leading explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Blocks,
    Waits,
}

fn worded(tone: Tone, icon: Option<Icon>, wordings: &[&str]) -> Status {
    Status { wordings: wordings.iter().map(|wording| (*wording).to_owned()).collect(), tone, icon }
}

/// Returns the status of a consumer that has stopped or is in trouble, and `None` for one that polls.
pub fn trouble(input: &Input<'_>, name: &str) -> Option<Status> {
    let run = input.run();
    let state = run.snapshot.consumer(name)?.state;
    let refusal = run.audit.refusal_of(name);
    let error = run.snapshot.consumer(name).and_then(|consumer| consumer.error.as_ref());

    // The order matters: a refusal to join is shown only if the consumer has started and is not crashed or frozen.
    Some(match state {
        ConsumerState::NotStarted => {
            worded(Tone::Dim, None, &[tr!("Not started yet"), tr!("Not started"), tr!("Later")])
        }
        ConsumerState::Crashed => worded(Tone::Bad, Some(Icon::Bolt), &[tr!("Crashed")]),
        ConsumerState::Frozen => worded(Tone::Warn, Some(Icon::Pause), &[tr!("Frozen")]),
        _ if refusal.is_some() => worded(Tone::Bad, Some(Icon::Cross), &[refusal?.error_name(), tr!("Refused")]),
        ConsumerState::Failed => {
            let error = error.map_or(tr!("Failed"), analysis::errors::error_name);
            worded(Tone::Bad, Some(Icon::Cross), &[error, tr!("Failed")])
        }
        ConsumerState::Closed => worded(Tone::Dim, None, &[tr!("Closed")]),
        ConsumerState::Leaving => worded(Tone::Dim, Some(Icon::Arrow), &[tr!("Leaving the group"), tr!("Leaving")]),
        ConsumerState::TimedOut => {
            worded(Tone::Bad, Some(Icon::Clock), &[tr!("Exceeded max.poll.interval.ms"), tr!("Poll timeout")])
        }
        ConsumerState::NotPolling => worded(Tone::Warn, Some(Icon::Clock), &[tr!("Not polling"), tr!("Busy")]),
        _ => return None,
    })
}

/// Whether something blocks or waits in the leading explanation. In an incident, that would give the cause away.
pub fn part(input: &Input<'_>, subject: &RunEntity) -> Option<Part> {
    if input.subject.symptom.is_some() {
        return None;
    }
    // Every card asks, so the explanation is not copied.
    let explanations = input.explanations();
    let leading = explanations.first()?;
    if leading.blockers.contains(subject) {
        return Some(Part::Blocks);
    }
    leading.waiters.contains(subject).then_some(Part::Waits)
}

/// Whether a timer of this kind will end the problem that leads, so that the picture must count down to it.
pub fn is_awaited(input: &Input<'_>, kind: TimerKind) -> bool {
    let problem = input.leading().filter(|leading| leading.color >= Color::Amber);
    problem.and_then(|problem| problem.next).is_some_and(|next| next.timer.kind == kind)
}

/// Says whom a consumer blocks or waits for in the leading explanation.
pub fn in_explanation(input: &Input<'_>, name: &str) -> Option<Status> {
    let part = part(input, &RunEntity::Consumer(name.into()))?;
    let leading = input.leading()?;
    let blocker = leading.blockers.first()?.name();
    let blocker = input.subject.label(&blocker);
    Some(match (part, leading.kind) {
        (Part::Blocks, Kind::RebalanceStuck) => {
            worded(Tone::Warn, Some(Icon::Pause), &[tr!("Blocks the rebalance"), tr!("Blocking")])
        }
        (Part::Waits, Kind::RebalanceStuck) => {
            worded(Tone::Ink, Some(Icon::Clock), &[&tr!("Waiting for {consumer}", consumer = blocker), tr!("Waiting")])
        }
        (Part::Waits, Kind::TransactionBlocks | Kind::TransactionStuck) => awaiting(blocker),
        _ => return None,
    })
}

/// Says whose transaction a `read_committed` consumer waits for, even if another explanation leads.
pub fn awaiting_commit(input: &Input<'_>, name: &str) -> Option<Status> {
    if input.subject.symptom.is_some() {
        return None;
    }
    let consumer = RunEntity::Consumer(name.into());
    let all = input.explanations();
    let mut open = all.iter().filter(|it| matches!(it.kind, Kind::TransactionBlocks | Kind::TransactionStuck));
    let producer = open.find(|it| it.waiters.contains(&consumer))?.blockers.first()?.name();
    Some(awaiting(input.subject.label(&producer)))
}

fn awaiting(producer: &str) -> Status {
    let long = tr!("Waiting for {producer}'s commit");
    let short = tr!("Waiting for {producer}");
    worded(Tone::Ink, Some(Icon::Clock), &[&long, &short, tr!("Awaits commit"), tr!("Waits")])
}

/// What a consumer has done with the record whose card is open.
pub fn on_path(subject: &crate::Subject, consumer: &str) -> Option<Status> {
    let stop = subject.path.as_ref()?.stop(&ItemId::consumer(consumer))?;
    let (tone, icon) = if stop.is_reached { (Tone::Ink, Icon::Check) } else { (Tone::Warn, Icon::Clock) };
    (!stop.note.is_empty()).then(|| Status { wordings: stop.note.clone(), tone, icon: Some(icon) })
}

/// How a consumer's avatar looks.
pub fn look(input: &Input<'_>, consumer: &ConsumerSnapshot) -> State {
    let run = input.run();
    match consumer.state {
        _ if run.is_resting(consumer) => State::Running,
        ConsumerState::Crashed => State::Crashed,
        ConsumerState::Frozen | ConsumerState::NotPolling => State::Paused,
        ConsumerState::Failed | ConsumerState::TimedOut => State::Fenced,
        ConsumerState::Closed | ConsumerState::NotStarted => State::Absent,
        _ if run.audit.refusal_of(&consumer.name).is_some() => State::Fenced,
        _ if consumer.is_paused => State::Paused,
        _ => State::Running,
    }
}
