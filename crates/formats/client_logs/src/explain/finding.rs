//! An event under diagnosis, and how far the logs settle its cause.

use super::line::Line;
use crate::incident::Cause;

const EVIDENCE_MAX: usize = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    Certain(Cause),
    /// The logs name a cause that [`Cause`] does not have. The text completes "The member …".
    Unlisted(&'static str),
    Open(Doubt),
}

/// The ways in which logs leave a cause open. Of two about one event, the later one here says more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    Unexplained,
    Rejoined,
    MetadataChanged,
    TopicsChanged,
    CoordinatorUnreachable,
    AssignmentNotStored,
    Vanished,
    Evicted,
    LogEnded,
    HeartbeatsUnanswered,
    StaticJoin,
    Replaced,
    Late,
    LeftWithoutReason,
    UnwitnessedExpiry,
    Reinitialized,
    InvalidState,
    OldEpoch,
}

impl Verdict {
    /// For an open verdict, the likeliest cause if there is one.
    pub fn cause(self) -> Cause {
        match self {
            Self::Certain(cause) => cause,
            Self::Unlisted(_) | Self::Open(Doubt::Unexplained | Doubt::Vanished | Doubt::Evicted) => Cause::Unknown,
            Self::Open(Doubt::Rejoined | Doubt::Replaced | Doubt::Reinitialized) => Cause::Unknown,
            Self::Open(doubt) => doubt.candidates()[0],
        }
    }

    pub fn doubt(self) -> Option<Doubt> {
        if let Self::Open(doubt) = self { Some(doubt) } else { None }
    }

    /// A member that polls too late or is fenced goes on to leave or expire, so those two causes outrank the others.
    fn strength(self) -> (u8, Option<Doubt>) {
        match self {
            Self::Open(doubt) => (0, Some(doubt)),
            Self::Certain(Cause::PollTimeout | Cause::InstanceFenced) => (2, None),
            _ => (1, None),
        }
    }
}

impl Doubt {
    /// The likeliest first.
    pub fn candidates(self) -> &'static [Cause] {
        use Cause::*;
        match self {
            Self::Unexplained => {
                &[Joined, Left, SessionTimeout, PollTimeout, PartitionsAdded, CoordinatorMoved, Unknown]
            }
            Self::Rejoined | Self::MetadataChanged => &[PartitionsAdded, CoordinatorMoved, Unknown],
            Self::TopicsChanged => &[Unknown, CoordinatorMoved],
            Self::CoordinatorUnreachable | Self::AssignmentNotStored => &[CoordinatorMoved, Unknown],
            Self::Vanished | Self::LogEnded => &[SessionTimeout, Left, PollTimeout],
            Self::Evicted | Self::Late => &[PollTimeout, SessionTimeout, Unknown],
            Self::HeartbeatsUnanswered => &[SessionTimeout, CoordinatorMoved],
            Self::StaticJoin => &[Joined, InstanceFenced, Unknown],
            Self::Replaced => &[InstanceFenced, Unknown],
            Self::LeftWithoutReason => &[Left, PollTimeout],
            Self::UnwitnessedExpiry => &[SessionTimeout, PollTimeout],
            Self::Reinitialized => &[ProducerFenced, Unknown],
            Self::InvalidState => &[TransactionTimeout, ProducerFenced, Unknown],
            Self::OldEpoch => &[ProducerFenced, TransactionTimeout],
        }
    }
}

pub struct Finding<'a> {
    pub verdict: Verdict,
    pub member: Option<usize>,
    pub time_ms: Option<i64>,
    /// When the member or coordinator was back.
    pub ended_ms: Option<i64>,
    /// No rebalance is known to have followed. If it also stays open, any real fault displaces it.
    pub is_harmless: bool,
    /// No generation is known to lie between it and the cause before.
    pub may_share_rebalance: bool,
    pub evidence: Vec<Line<'a>>,
}

impl<'a> Finding<'a> {
    pub fn new(verdict: Verdict, member: Option<usize>, line: &Line<'a>) -> Self {
        Self {
            verdict,
            member,
            time_ms: line.time_ms,
            ended_ms: None,
            is_harmless: false,
            may_share_rebalance: false,
            evidence: vec![*line],
        }
    }

    /// Takes in another line about the same event. A line that settles more is always kept.
    pub fn support(&mut self, verdict: Verdict, line: &Line<'a>) {
        if verdict.strength() > self.verdict.strength() {
            self.verdict = verdict;
            self.evidence.truncate(EVIDENCE_MAX - 1);
        }
        self.cite(line);
    }

    pub fn cite(&mut self, line: &Line<'a>) {
        let place = |line: &Line| (line.observation.file, line.observation.line, line.time_ms);
        let repeats =
            |cited: &Line| place(cited) == place(line) || (cited.log == line.log && cited.fact() == line.fact());
        if self.evidence.len() < EVIDENCE_MAX && !self.evidence.iter().any(repeats) {
            self.evidence.push(*line);
        }
    }
}
