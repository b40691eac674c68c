//! Finds a group's latest rebalance, and what triggered it.

use engine::event::Name;
use engine::group::{GroupEvent, GroupState, GroupType, RemovalReason};
use engine::snapshot::{ConsumerState, GroupSnapshot};
use engine::{Command, Duration, Event, EventKind};

use crate::explanation::{Cause, Color, Explanation, RunEntity, joined};
use crate::run::RunFacts;
use analysis::Find;

/// A cooperative rebalance has a second round. Unless a callback is slow, it follows the first within this time.
const SECOND_ROUND_WITHIN: Duration = Duration::from_secs(5);
/// A member that has not rejoined this long after the first round is held up, which has an explanation of its own.
const REJOIN_WITHIN: Duration = Duration::from_secs(1);

pub(crate) struct Rebalance<'a> {
    pub group: &'a Name,
    /// The event with which the group stopped being stable or empty.
    pub start: &'a Event,
    /// The event with which it became stable or empty again.
    pub end: Option<&'a Event>,
    /// The end of the rebalance before this one.
    pub previous_end: Option<&'a Event>,
    /// `None` if the history does not show one.
    pub trigger: Option<&'a Event>,
    /// Whether the group had no members before.
    pub is_first: bool,
}

fn is_settled(state: GroupState) -> bool {
    matches!(state, GroupState::Stable | GroupState::Empty | GroupState::Dead)
}

/// Returns the latest rebalance of a group. The two rounds of a cooperative rebalance count as one.
pub(crate) fn latest<'a>(run: &RunFacts<'a>, wanted: &Name) -> Option<Rebalance<'a>> {
    let mut round = latest_round(run, wanted)?;
    if round.trigger.is_none()
        && round.previous_end.is_some_and(|end| round.start.moment.time <= end.moment.time + SECOND_ROUND_WITHIN)
        && let Some(first) = latest_round(&run.before(round.start), wanted)
    {
        round = Rebalance { end: round.end, ..first };
    }
    Some(round)
}

/// Whether a stable group has only finished the first round of a cooperative rebalance. That round leaves the partitions
/// that change owners unassigned, and their owners rejoin as soon as they have revoked them.
pub(crate) fn is_between_rounds(run: &RunFacts<'_>, group: &GroupSnapshot) -> bool {
    if group.state != GroupState::Stable || &*group.assignor != "cooperative-sticky" {
        return false;
    }
    let Some(Rebalance { end: Some(end), is_first: false, .. }) = latest_round(run, &group.group) else { return false };
    if run.now > end.moment.time + REJOIN_WITHIN {
        return false;
    }
    let members = run.consumers_of(&group.group);
    let topics = run.snapshot.topics.iter().filter(|topic| members.iter().any(|member| member.reads(&topic.name)));
    let wanted: usize = topics.map(|topic| topic.partitions.len()).sum();
    let assigned: usize = group.members.iter().map(|member| member.assigned.len()).sum();
    // Partitions can also be missing because the leader's metadata is old. Then nobody revokes or rejoins.
    let owned: usize = members.iter().flat_map(|member| &member.membership).map(|own| own.owned.len()).sum();
    assigned < wanted && (owned > assigned || members.iter().any(|member| member.state == ConsumerState::Rebalancing))
}

fn latest_round<'a>(run: &RunFacts<'a>, wanted: &Name) -> Option<Rebalance<'a>> {
    let mut changes = run.events().filter_map(|event| match &event.kind {
        EventKind::Group(GroupEvent::GroupStateChanged { group, before, state, .. })
            if group == wanted && *before != Some(*state) =>
        {
            Some((event, group, before.unwrap_or_default(), *state))
        }
        _ => None,
    });
    let (latest, .., state) = changes.clone().next()?;
    let (start, group, before, _) = changes.find(|(.., before, state)| is_settled(*before) && before != state)?;
    let previous_end = changes.next().map(|(event, ..)| event);
    Some(Rebalance {
        group,
        start,
        end: is_settled(state).then_some(latest),
        previous_end,
        trigger: trigger(run, group, start, previous_end),
        is_first: before != GroupState::Stable,
    })
}

/// The change that made a stable group rebalance.
fn trigger<'a>(run: &RunFacts<'a>, wanted: &Name, start: &Event, previous_end: Option<&Event>) -> Option<&'a Event> {
    let members = run.consumers_of(wanted);
    let is_member = |name: &str| members.iter().any(|member| *member.name == *name);
    let is_read = |topic: &str| members.iter().any(|member| member.reads(topic));
    let is_classic = run.snapshot.group(wanted).is_some_and(|group| group.group_type == GroupType::Classic);

    // The coordinator changes the state in the same step in which it adds or removes a member.
    let until_start = run.events().skip_while(|event| event.moment > start.moment);
    let candidates = until_start.take_while(|event| previous_end.is_none_or(|end| event.index > end.index));
    let membership = candidates.clone().find(|event| match &event.kind {
        EventKind::Group(GroupEvent::MemberRemoved { reason: RemovalReason::Replaced, .. }) => false,
        EventKind::Group(GroupEvent::MemberJoined { group, .. } | GroupEvent::MemberRemoved { group, .. }) => {
            group == wanted && (event.moment == start.moment || !is_classic)
        }
        _ => false,
    });
    membership.or_else(|| {
        candidates.clone().find(|event| match &event.kind {
            EventKind::CommandApplied { command, .. } => match &**command {
                Command::Subscribe { consumer, .. } | Command::EnforceRebalance { consumer } => is_member(consumer),
                _ => false,
            },
            EventKind::PartitionsCreated { topic, .. } | EventKind::TopicDeleted { topic } => is_read(topic),
            EventKind::TopicCreated { topic, .. } => is_read(topic) && previous_end.is_some(),
            _ => false,
        })
    })
}

impl Rebalance<'_> {
    /// Adds the trigger and its own causes to a chain, and returns them as one or two sentences.
    pub fn add_trigger(&self, run: &RunFacts<'_>, explanation: &mut Explanation) -> String {
        explanation.about(RunEntity::group(self.group));
        self.trigger.map(|trigger| add_membership_change(run, trigger, explanation)).unwrap_or_default()
    }

    /// Adds the changes since the trigger to a chain. Returns the latest as one or two sentences, if there is one.
    pub fn add_later_changes(&self, run: &RunFacts<'_>, explanation: &mut Explanation) -> Option<String> {
        let changes = self.later_changes(run).into_iter().take(2);
        let sentences: Vec<String> = changes.map(|change| add_membership_change(run, change, explanation)).collect();
        sentences.into_iter().next()
    }

    /// The members that have joined or left since the trigger, which this rebalance handles too. Newest first.
    fn later_changes<'a>(&self, run: &RunFacts<'a>) -> Vec<&'a Event> {
        let since = self.trigger.unwrap_or(self.start).index;
        let later = run.events().take_while(|event| event.index > since);
        let is_change = |event: &&Event| {
            matches!(
                &event.kind,
                EventKind::Group(GroupEvent::MemberJoined { group, .. } | GroupEvent::MemberRemoved { group, .. })
                    if group == self.group
            )
        };
        later.filter(|event| self.end.is_none_or(|end| event.index < end.index)).filter(is_change).collect()
    }
}

/// Adds a change of a group and what led to it to a chain, and returns them as one or two sentences. A change that a
/// fault has caused makes the explanation amber.
fn add_membership_change(run: &RunFacts<'_>, change: &Event, explanation: &mut Explanation) -> String {
    let origin = match &change.kind {
        EventKind::Group(GroupEvent::MemberJoined { member, .. }) => {
            run.consumer_with_id(member).and_then(|name| join_origin(run, change, name, explanation))
        }
        EventKind::Group(GroupEvent::MemberRemoved { member, reason, .. }) => run
            .consumer_with_id(member)
            .and_then(|name| removal_origin(run, change, member, name, *reason, explanation)),
        _ => {
            let subject = run.account(change).and_then(|account| account.news?.1);
            explanation.subjects.extend(subject);
            None
        }
    };
    let cause = run.cause(Some(change));
    let sentence = |cause: &Option<Cause>| cause.as_ref().map(Cause::sentence).unwrap_or_default();
    let text = joined(&sentence(&origin), &sentence(&cause));
    if origin.iter().chain(&cause).any(|cause| cause.color >= Color::Amber) {
        explanation.color = explanation.color.max(Color::Amber);
    }
    explanation.caused_by(origin).caused_by(cause);
    text
}

/// Adds the start of a consumer that has joined. Nothing about it needs a sentence.
fn join_origin(run: &RunFacts<'_>, joined: &Event, name: &Name, explanation: &mut Explanation) -> Option<Cause> {
    let earlier = run.before(joined);
    let started = earlier.latest_command(&|command| match command {
        Command::Consumer(spec) => *spec.name == **name,
        Command::ShareConsumer(spec) => *spec.name == **name,
        Command::ResumePoll { consumer } => **consumer == **name,
        _ => false,
    });
    let is_prompt = |event: &&Event| joined.moment.time <= event.moment.time + crate::RECENT;
    explanation.about(RunEntity::consumer(name)).caused_by(run.cause(started.filter(is_prompt)));
    None
}

/// Returns the fault that made a member leave or be removed.
fn removal_origin(
    run: &RunFacts<'_>,
    removed: &Event,
    id: &Name,
    name: &Name,
    reason: RemovalReason,
    explanation: &mut Explanation,
) -> Option<Cause> {
    let earlier = run.before(removed);
    let owner = RunEntity::consumer(name);
    explanation.about(owner.clone());
    let group = run.snapshot.consumer(name).and_then(|consumer| run.snapshot.group(consumer.group()?));

    // What happened before the member joined cannot have ended its membership.
    let joined = latest!(earlier, EventKind::Group(GroupEvent::MemberJoined { member, .. }) if member == id);
    let is_since_join = |event: &&Event| joined.is_none_or(|joined| joined.index < event.index);
    let silence = earlier.heartbeat_fault(name, id);
    let timeout = earlier.poll_timeout(name).filter(is_since_join);
    let is_last_fault = |timeout: &&Event| silence.is_some_and(|fault| fault.index == timeout.index);

    let mut origin = silence;
    if let Some(timeout) = timeout.filter(is_last_fault)
        && !matches!(reason, RemovalReason::ByAdmin | RemovalReason::Replaced)
    {
        explanation.caused_by(run.cause(run.before(timeout).poll_fault(name)));
        explanation.decided_by("max.poll.interval.ms", Some(owner.clone()));
    } else if reason == RemovalReason::Left {
        let closed = earlier.first_command(joined.map(|joined| joined.moment), &|command| {
            matches!(
                command,
                Command::CloseConsumer { consumer, .. } | Command::Unsubscribe { consumer }
                    if **consumer == **name
            )
        });
        explanation.caused_by(run.cause(closed));
        return None;
    }
    match reason {
        RemovalReason::SessionExpired => {
            match group.map(|group| group.group_type) {
                Some(GroupType::Consumer) => explanation.decided_by("group.consumer.session.timeout.ms", None),
                Some(GroupType::Share) => explanation.decided_by("group.share.session.timeout.ms", None),
                _ => explanation.decided_by("session.timeout.ms", Some(owner)),
            };
        }
        RemovalReason::RebalanceTimeout | RemovalReason::RevocationTimeout | RemovalReason::NeverSynced => {
            // Not every library sends that interval as its rebalance timeout, so only a late poll proves it.
            let late_poll = earlier.poll_fault(name);
            if late_poll.is_some() {
                explanation.decided_by("max.poll.interval.ms", Some(owner));
            }
            origin = silence.into_iter().chain(late_poll).max_by_key(|fault| fault.index);
        }
        RemovalReason::ByAdmin | RemovalReason::Replaced => return None,
        RemovalReason::Left => {}
    }
    run.cause(origin)
}

/// The lesson on the rebalances of this group's protocol.
pub(crate) fn lesson(group: &GroupSnapshot) -> Option<&'static str> {
    match group.group_type {
        GroupType::Classic if &*group.assignor == "cooperative-sticky" => Some("cooperative-rebalance"),
        GroupType::Classic => Some("eager-rebalance"),
        GroupType::Consumer => Some("consumer-protocol-rebalance"),
        GroupType::Share => None,
    }
}
