//! Finds the causes of a consumer group's rebalances in one pass over its merged log.

use super::cluster::{Coordinator, Topics};
use super::finding::{Finding, Uncertainty, Verdict};
use super::generations;
use super::ledger::{Ledger, REACTION_MS};
use super::line::Line;
use super::membership::Membership;
use super::ownership::Owners;
use super::roster::Roster;
use crate::incident::{Cause, Incident, LatePoll, Protocol, Timeline};
use crate::observation::{Fact, Reason, Trigger};

/// Returns the group's events with their causes, and a partial `Incident` that `summary::complete` fills in.
pub fn diagnose<'a>(lines: &[Line<'a>], roster: &Roster<'a>) -> (Vec<Finding<'a>>, Incident) {
    let protocol = lines.iter().rev().find_map(protocol_in);
    let mut ledger = Ledger::new(protocol);
    let mut coordinator = Coordinator::default();
    let mut topics = Topics::default();
    let mut membership = Membership::new(roster);
    let mut owners = Owners::new(roster);
    for line in lines {
        if !coordinator.observe(line, &mut ledger) {
            membership.observe(line, &mut ledger);
            topics.observe(line, coordinator.was_just_away(line, &ledger), &mut ledger);
            observe_rejoin(line, &mut ledger);
        }
        ledger.advance(line);
        owners.observe(line, &mut ledger);
    }

    let active = lines
        .iter()
        .filter(|line| !matches!(line.fact(), Fact::Started | Fact::Subscribed(_) | Fact::CoordinatorFound(_)));
    let start_ms = active.map(|line| line.time_ms).chain(ledger.findings.iter().map(|it| it.time_ms)).flatten().min();
    let end_ms =
        lines.iter().filter_map(|line| line.time_ms.max(line.log_end_ms().filter(|_| !line.is_broker()))).max();
    let period = start_ms.zip(end_ms);
    let (start_ms, end_ms) = period.unwrap_or_default();
    let (lanes, owners) = owners.finish(start_ms, end_ms, &ledger);
    let findings = ledger.finish();
    let late_polls = findings.iter().filter_map(|finding| late_poll(finding, roster)).collect();
    let timeline = period.map(|_| Timeline { start_ms, end_ms, lanes, late_polls });
    let assignor = lines.iter().rev().find_map(|line| match line.fact() {
        Fact::Joined { assignor } => assignor.clone(),
        _ => None,
    });
    let (topics, generations) = (topics.finish(), generations::beyond_events(lines, &findings));
    (findings, Incident { protocol, assignor, owners, topics, generations, timeline, ..Incident::default() })
}

fn protocol_in(line: &Line) -> Option<Protocol> {
    match line.fact() {
        Fact::Transitioned { .. } | Fact::EpochBumped { .. } | Fact::MemberJoined => Some(Protocol::Consumer),
        Fact::Rejoining(Reason::PartitionsRevoked)
        | Fact::RebalanceStarted { reason: Reason::PartitionsRevoked, .. } => Some(Protocol::Cooperative),
        Fact::Joined { assignor } => match assignor.as_deref()? {
            "range" | "roundrobin" | "sticky" => Some(Protocol::Eager),
            "cooperative-sticky" => Some(Protocol::Cooperative),
            _ => None,
        },
        _ => None,
    }
}

/// Handles the lines in which an existing member requests a rebalance or takes part in one.
fn observe_rejoin<'a>(line: &Line<'a>, ledger: &mut Ledger<'a>) {
    let reason = match line.fact() {
        Fact::Rejoining(Reason::MemberIdRequired)
        | Fact::RebalanceStarted { trigger: Trigger::Other, reason: Reason::NotGiven } => {
            return ledger.note_symptom(Uncertainty::Unexplained, line);
        }
        Fact::Rejoining(reason) if !line.starting => reason,
        Fact::RebalanceStarted {
            trigger: Trigger::LeaderRejoined | Trigger::MemberUpdated | Trigger::Other,
            reason,
        } => reason,
        Fact::RebalanceStarted { trigger: Trigger::StaticMemberUpdated, .. } => {
            return report_unlisted("rejoined with a different subscription or assignor", line, ledger);
        }
        Fact::SubscriptionUpdated
            if ledger
                .findings
                .last()
                .is_none_or(|last| last.member != line.member || line.is_beyond(REACTION_MS, last.time_ms)) =>
        {
            &Reason::SubscriptionChanged
        }
        // A KIP-848 member keeps its old epoch while it revokes partitions.
        Fact::Revoked(_)
            if line.instance_id().is_none()
                && ledger.protocol == Some(Protocol::Consumer)
                && line.is_beyond(REACTION_MS, ledger.began_ms) =>
        {
            &Reason::AlreadyRebalancing
        }
        Fact::Joining | Fact::Joined { .. } | Fact::Added(_) | Fact::Revoked(_) | Fact::Assignment { .. }
            if ledger.generation.is_none() && ledger.findings.is_empty() =>
        {
            &Reason::AlreadyRebalancing
        }
        _ => return,
    };
    match reason {
        Reason::SubscriptionChanged => report_unlisted("changed its subscription", line, ledger),
        Reason::Enforced => report_unlisted("asked for a rebalance", line, ledger),
        Reason::PartitionsRevoked if ledger.generation.is_some() => ledger.expect_second_round(),
        Reason::AlreadyRebalancing | Reason::PartitionsRevoked => ledger.note_symptom(Uncertainty::Unexplained, line),
        _ if line.is_broker() => ledger.note_symptom(Uncertainty::Rejoined, line),
        _ => {}
    }
}

fn report_unlisted<'a>(action: &'static str, line: &Line<'a>, ledger: &mut Ledger<'a>) {
    let verdict = Verdict::Unlisted(action);
    match ledger.findings.last_mut() {
        Some(last) if last.verdict == verdict && last.time_ms >= ledger.began_ms => {
            last.cite(line);
            ledger.expect_generation();
        }
        _ => _ = ledger.add_cause(verdict, line.member, line),
    }
}

fn late_poll(finding: &Finding, roster: &Roster) -> Option<LatePoll> {
    if finding.verdict != Verdict::Certain(Cause::PollTimeout) {
        return None;
    }
    let logged = finding.evidence.iter().find_map(|line| match line.fact() {
        Fact::PollTimeout { interval_ms, .. } => interval_ms.map(i64::from),
        _ => None,
    });
    let interval_ms = logged.or_else(|| roster.config_ms(finding.member, "max.poll.interval.ms"));
    let expired_ms = finding.time_ms?;
    let polled_ms = interval_ms.map(|interval| expired_ms - interval);
    Some(LatePoll { member: finding.member?, polled_ms, expired_ms, returned_ms: finding.ended_ms })
}
