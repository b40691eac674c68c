//! A parsed line in the merged log of one group.

use crate::observation::{Fact, Observation, Role, Source, Trigger};

/// The maximum number of neighboring lines, members or timestamps to search. This keeps the running time linear.
pub const SEARCH_MAX: usize = 128;

#[derive(Clone, Copy)]
pub struct Line<'a> {
    pub observation: &'a Observation,
    pub source: &'a Source,
    /// The index of the line's log among the logs of the group.
    pub log: usize,
    /// The timestamp, after the clocks of the logs were aligned.
    pub time_ms: Option<i64>,
    /// The member id in the line, or the member id that the client had at that time.
    pub id: Option<&'a str>,
    /// Counts the times that the client has joined as a new member. It is used when the client logs no member id.
    pub stay: usize,
    /// The member's index in the `Roster`.
    pub member: Option<usize>,
    /// True if the client has certainly not yet joined the group with its current member id.
    pub starting: bool,
    /// True if several pods write to this log, so that consecutive lines may come from different clients.
    pub interleaved: bool,
    /// True if the clock of this log could not be aligned with the other logs.
    pub unaligned: bool,
}

impl<'a> Line<'a> {
    pub fn new(observation: &'a Observation, source: &'a Source, log: usize) -> Self {
        let id = observation.member_id.as_deref().filter(|id| !id.is_empty());
        let time_ms = observation.time_ms;
        Self {
            observation,
            source,
            log,
            time_ms,
            id,
            stay: 0,
            member: None,
            starting: false,
            interleaved: false,
            unaligned: false,
        }
    }

    pub fn fact(&self) -> &'a Fact {
        &self.observation.fact
    }

    pub fn is_broker(&self) -> bool {
        self.source.role == Role::Broker
    }

    pub fn instance_id(&self) -> Option<&'a str> {
        self.observation.instance_id.as_deref().or(self.source.instance_id.as_deref())
    }

    /// Returns the group's generation or epoch, if this line shows that the group has reached it.
    pub fn reached(&self) -> Option<i32> {
        let shows_progress = matches!(
            self.fact(),
            Fact::Stabilized { .. }
                | Fact::AssignmentReceived
                | Fact::EpochBumped { .. }
                | Fact::Joined { .. }
                | Fact::Synced
                | Fact::Identified
                | Fact::GroupAssignment(_)
                | Fact::Transitioned { .. }
        );
        self.observation.generation.filter(|&generation| shows_progress && generation > 0)
    }

    /// Whether this line shows a successful join in the client's own log.
    pub fn is_admission(&self) -> bool {
        match self.fact() {
            Fact::Transitioned { from, to } => from == "JOINING" && matches!(to.as_str(), "RECONCILING" | "STABLE"),
            Fact::Identified => self.starting && self.reached().is_some(),
            fact => matches!(fact, Fact::Joined { .. }),
        }
    }

    /// Whether this line shows the coordinator adding a member.
    pub fn is_addition(&self) -> bool {
        matches!(
            self.fact(),
            Fact::MemberJoining | Fact::MemberJoined | Fact::RebalanceStarted { trigger: Trigger::NewMember, .. }
        )
    }

    pub fn is_leave(&self) -> bool {
        match self.fact() {
            Fact::Transitioned { to, .. } => to == "LEAVING",
            Fact::RebalanceStarted { trigger, .. } => *trigger == Trigger::LeaveGroup,
            fact => matches!(fact, Fact::Leaving(_) | Fact::MemberLeft(_) | Fact::MemberAway),
        }
    }

    pub fn is_expiry(&self) -> bool {
        matches!(self.fact(), Fact::MemberExpired | Fact::RebalanceStarted { trigger: Trigger::HeartbeatExpired, .. })
    }

    /// Returns the time between this line and `time_ms`, or `None` if either time is missing.
    pub fn distance_ms(&self, time_ms: Option<i64>) -> Option<i64> {
        Some((self.time_ms? - time_ms?).abs())
    }

    pub fn is_within(&self, window_ms: i64, time_ms: Option<i64>) -> bool {
        self.distance_ms(time_ms).is_some_and(|distance| distance <= window_ms)
    }

    /// Whether the line is more than `window_ms` away from `time_ms`. Like `is_within`, this is false if a time is
    /// missing.
    pub fn is_beyond(&self, window_ms: i64, time_ms: Option<i64>) -> bool {
        self.distance_ms(time_ms).is_some_and(|distance| distance > window_ms)
    }

    /// Returns the last timestamp of the log that contains this line, corrected for clock differences.
    pub fn log_end_ms(&self) -> Option<i64> {
        Some(self.source.coverage.last()?.to_ms + self.time_ms? - self.observation.time_ms?)
    }
}

/// Extracts the client id or instance id from a classic member id, which has the form `PREFIX-UUID`.
pub fn stem(member_id: &str) -> Option<&str> {
    const SUFFIX: &str = "-00000000-0000-0000-0000-000000000000";
    let (stem, suffix) = member_id.split_at_checked(member_id.len().checked_sub(SUFFIX.len())?)?;
    let is_uuid = suffix.bytes().zip(SUFFIX.bytes()).all(|(byte, model)| (byte == b'-') == (model == b'-'));
    (is_uuid && !stem.is_empty()).then_some(stem)
}
