//! Chooses the group view's claim, and puts it into the words of the explanation that covers it.

use audit::Harm;
use engine::Time;
use engine::group::{GroupState, GroupType};
use engine::snapshot::ConsumerState;
use messages::tr;
use viewkit::explain::{Color, Source};
use viewkit::layout::Leeway;
use viewkit::{Claim, Explanation, Input, Kind, Outcome, Severity, as_sentence, switches};

use super::claim::{Cause, GroupClaim, Remark};
use super::member::Member;
use super::model::Model;
use super::{APPLICATIONS, HISTORY, SEPARATED, TURNS, harms, is_named};
use crate::ownership::{Backlog, Cost, Measure};
use crate::situation::{self, HANDOVER};

/// The number of unread records at which a slow member is reported as falling behind.
const BEHIND: u64 = 4;

/// The state of a group.
pub struct State {
    /// The claim, in the words and the color of the group's problem if it has one.
    pub outcome: Outcome,
    /// The severity of the claim itself. A harm that is more severe becomes the claim.
    pub claimed: Severity,
    /// Whether it is waiting for something other than an ordinary rebalance.
    pub is_stuck: bool,
}

/// Returns the headline. It states the cost of the latest rebalance if a cost metric is selected, and otherwise the
/// group's current state.
pub fn of(input: &Input<'_>, models: &[Model<'_>], titles: &[&str]) -> Outcome {
    let State { outcome: mut present, mut claimed, is_stuck } = worst(models, titles);

    // Just after the user has switched the protocol, the detail line explains the new one. A stuck group needs
    // that line for its cause.
    let switched = if models.len() == 1 && !is_stuck { switches::just_switched(input, "protocol") } else { None };
    if let Some(protocol) = switched {
        let rule = match protocol.as_str() {
            "eager" => tr!("Every rebalance pauses all partitions."),
            "cooperative" => tr!("Only moved partitions pause (2 rebalances)."),
            _ => tr!("Only the partitions that move are paused."),
        };
        present.detail = vec![
            messages::sentences(&tr!("The same actions were replayed with this protocol."), &rule),
            rule.to_owned(),
        ];
        present = present.pinned();
    }

    // A selected cost metric becomes the headline, and the state moves to the line below it.
    let lanes = || titles.iter().copied().zip(models);
    if let Some(measure) = Measure::chosen(input.subject) {
        let costs = Vec::from_iter(lanes().map(|(title, model)| (title, latest_cost(model))));
        let cost = measure.outcome(&costs);
        claimed = claimed.max(cost.severity);
        present = with_state(cost, &present).pinned();
    } else if claimed.is_fine() && models.len() > 1 && !input.subject.titles.is_empty() {
        // Runs with titles are meant to show a difference, so report an uneven assignment even in a healthy group.
        if let Some(uneven) = lanes().find_map(|(title, model)| uneven(model, Some(title))) {
            present = uneven.outcome();
            claimed = present.severity;
        }
    }

    // A harm that is more severe than the claim replaces it.
    let outcome = harms::added(present, claimed, models, titles);
    if outcome.harms.is_empty() { situation::above_routine(outcome, input) } else { outcome }
}

/// Returns the `cost` headline with the current state on the line below it.
pub fn with_state(cost: Outcome, present: &Outcome) -> Outcome {
    let mut detail = Vec::new();
    if present.severity != Severity::Good {
        detail.extend(
            present.detail.iter().map(|detail| messages::sentences(&as_sentence(&present.headline[0]), detail)),
        );
    }
    // The cost is about the past, so a healthy state would seem to contradict it.
    let state = as_sentence(&present.headline[0]);
    detail.extend((present.severity == Severity::Good).then(|| tr!("Now: {state}")));
    detail.extend(present.headline.iter().map(|headline| as_sentence(headline)));
    let severity = match cost.severity {
        Severity::Good => present.severity,
        severity => severity.max(present.severity),
    };
    Outcome { severity, detail, passes_over: present.passes_over.clone(), ..cost.and(present.clone()) }
}

/// Measures how long partitions were unread since the latest change, including an ongoing outage.
fn latest_cost(model: &Model<'_>) -> Cost {
    let since = model.ledger.outage_start(model.latest_change()).max(model.counted_from);
    model.ledger.measured(Measure::Unread, since, Time::MAX, model.input.now)
}

/// Returns the state of the group that is worst off. If the groups differ, its headline includes the group's name.
pub fn worst(models: &[Model<'_>], names: &[&str]) -> State {
    let claims = Vec::from_iter(models.iter().map(present));
    let mut all = Vec::from_iter(claims.iter().zip(models).map(|(claim, model)| state(claim, model)));

    // If all groups are healthy but read different numbers of partitions, the headline lists these numbers.
    let lanes = Vec::from_iter(names.iter().copied().zip(models.iter().map(|model| model.ledger.count())));
    let is_healthy = |state: &State| state.outcome.severity == Severity::Good;
    let have_same_size = lanes.iter().all(|(_, total)| *total == lanes[0].1);
    let all_read = (!have_same_size && all.iter().all(|state| state.claimed.is_fine()))
        .then(|| GroupClaim::AllLanesRead { lanes }.outcome());
    if all.iter().all(is_healthy)
        && let Some(outcome) = all_read.clone()
    {
        return State { claimed: outcome.severity, outcome, is_stuck: false };
    }

    // The claim is that of the group with the most unread partitions, but the words are about the worst problem.
    let places = || (0..all.len()).rev();
    let claimant = places().max_by_key(|&index| (all[index].claimed, models[index].unread().len())).unwrap_or(0);
    let rank = |&index: &usize| {
        let state = &all[index];
        (!is_healthy(state), state.outcome.severity, state.is_stuck, index == claimant)
    };
    let index = places().max_by_key(rank).unwrap_or(0);
    let claim = all_read.map_or_else(|| all[claimant].outcome.claim.clone(), |outcome| outcome.claim);
    let claimed = all[claimant].claimed;
    let worst = all.swap_remove(index);

    // Name the group if the others are in a different state. Drop a detail line that is not true of all groups.
    let mut outcome = Outcome { claim, ..worst.outcome };
    let is_like = |other: &GroupClaim<'_>| other.is_like(&claims[index]);
    if !claims.iter().all(is_like) || all.iter().any(|other| other.outcome.kind != outcome.kind) {
        outcome = outcome.in_run(names[index]);
    } else if all.iter().any(|other| other.outcome.detail != outcome.detail) {
        outcome.detail.clear();
    }
    State { outcome, claimed, ..worst }
}

fn state(claim: &GroupClaim<'_>, model: &Model<'_>) -> State {
    let own = claim.outcome();
    let claimed = own.severity;
    let leading = model.input.leading().map(|leading| (leading.kind, leading.color));
    let outcome = match (claim, model.problem()) {
        // An author has asked for these with a layer.
        (GroupClaim::SharedGroupId { .. } | GroupClaim::Uneven { .. } | GroupClaim::Separated { .. }, _) => {
            own.pinned()
        }
        // The remark says what the rebalance has cost, or whom it has left idle.
        (GroupClaim::AllRead { remark: Some(Remark::LastChange(_) | Remark::Idle { .. }), .. }, None)
            if leading == Some((Kind::Rebalanced, Color::Neutral)) =>
        {
            own.telling(&[Kind::Rebalanced])
        }
        (_, None) => own,
        // A lesson that varies the number of topics subscribes to all of them, and sets `lead` to pass over that.
        (_, Some(problem))
            if problem.kind == Kind::MissingTopic && model.input.subject.options.explanation.is_some() =>
        {
            own.despite(&[Kind::MissingTopic])
        }
        // The header reports a refusal in every view.
        (_, Some(problem)) if problem.kind == Kind::JoinRefused => own,
        // What a rebalance costs is this view's subject, so the headline counts the partitions that it stops.
        (GroupClaim::NotRead { .. }, Some(problem)) if HANDOVER.contains(&problem.kind) => {
            let outcome = above(own, problem, model.input);
            if leading.is_some_and(|(kind, _)| HANDOVER.contains(&kind)) { outcome.telling(HANDOVER) } else { outcome }
        }
        (GroupClaim::NotRead { .. }, Some(problem)) if situation::is_lead(model.input, &own) => {
            above(own, problem, model.input)
        }
        // A red problem stays the leading explanation while lesser ones come and go, such as a rebalance.
        (_, Some(problem)) if problem.color == Color::Red => {
            let explanations = model.input.explanations();
            let lesser = explanations.iter().filter(|it| it.source != Source::Harm && it.color != Color::Red);
            own.retold(problem, model.input).despite(&Vec::from_iter(lesser.map(|other| other.kind)))
        }
        (_, Some(problem)) => own.retold(problem, model.input),
    };
    let is_stuck = model.problem().is_some_and(|it| situation::is_stuck(it) && outcome.kind == Some(it.kind));
    State { outcome, claimed, is_stuck }
}

/// Keeps the view's headline, and takes the color and the detail line from the explanation of its cause.
fn above(own: Outcome, cause: &Explanation, input: &Input<'_>) -> Outcome {
    let headline = own.headline.clone();
    let told = own.retold(cause, input);
    let mut detail = Vec::new();
    // The other headlines only say again which partitions are not read.
    if matches!(cause.kind, Kind::Rebalancing | Kind::RebalanceStuck) {
        detail.extend(told.detail.iter().map(|detail| messages::sentences(&as_sentence(&told.headline[0]), detail)));
    }
    if cause.kind == Kind::RebalanceStuck {
        detail.extend(told.headline.iter().map(|headline| as_sentence(headline)));
    } else {
        detail.truncate(1);
        detail.extend(told.detail.iter().cloned());
    }
    Outcome { headline, detail, ..told }
}

fn present<'a>(model: &Model<'a>) -> GroupClaim<'a> {
    let partitions = model.ledger.count();
    let rows = model.unread();
    if !rows.is_empty() {
        let blamed = model.members.iter().find_map(|member| Some((fault(model, member)?, vec![member.place])));
        let (cause, members) = blamed.unwrap_or_else(|| (handover(model, &rows), model.awaited()));
        let consumers = model.roster.list(&members);
        return GroupClaim::NotRead { unread: rows.len(), partitions, cause, consumers };
    }
    // Report a failed or timed-out member even if the other members read all partitions.
    if let Some(out) =
        model.members.iter().find(|it| it.client.error.is_some() || it.state == Some(ConsumerState::TimedOut))
    {
        return GroupClaim::MemberOut { consumer: model.roster.label(out.place), error: out.client.error };
    }
    let is_about_assignor = is_named(model.input.subject, TURNS) && model.state() == GroupState::Stable;
    let imbalance = if is_about_assignor { uneven(model, None) } else { None };
    shortfall(model).or_else(|| separated(model)).or(imbalance).unwrap_or_else(|| reading(model))
}

/// Returns a headline if a lesson marks separated partitions, and a stable group has some.
fn separated<'a>(model: &Model<'a>) -> Option<GroupClaim<'a>> {
    if !model.input.subject.names_layer(SEPARATED) || model.state() != GroupState::Stable {
        return None;
    }
    let partitions = model.separated_count();
    (partitions > 0).then_some(GroupClaim::Separated { partitions })
}

/// Returns a headline if an application reads only some of the partitions. The application with the fewest partitions
/// is reported. Consumers labeled "Billing 1" and "Billing 2" count as one application.
fn shortfall<'a>(model: &Model<'a>) -> Option<GroupClaim<'a>> {
    let is_suffix = |sign: char| sign.is_ascii_digit() || matches!(sign, ' ' | '-');
    let name_of = |member: &Member<'_>| model.roster.label(member.place).trim_end_matches(is_suffix);
    let started = || model.members.iter().filter(|it| it.has_started && is_named(model.input.subject, APPLICATIONS));
    let held = |name: &str| started().filter(|own| name_of(own) == name).map(|own| own.held.len()).sum::<usize>();
    let application = started().rev().map(name_of).min_by_key(|name| held(name))?;
    let read = held(application);
    let partitions = model.ledger.count();
    (read < partitions).then_some(GroupClaim::SharedGroupId { application, read, partitions })
}

/// Returns a headline if one member has at least two partitions more than another.
fn uneven<'a>(model: &Model<'a>, run: Option<&'a str>) -> Option<GroupClaim<'a>> {
    let ends = [model.joined().max_by_key(|it| it.held.len())?, model.joined().min_by_key(|it| it.held.len())?];
    let [most, fewest] = ends.map(|it| it.held.len());
    let owners = ends.map(|it| model.roster.label(it.place));
    (most > fewest + 1).then_some(GroupClaim::Uneven { run, most, fewest, owners })
}

fn reading<'a>(model: &Model<'a>) -> GroupClaim<'a> {
    let input = model.input;
    let partitions = model.ledger.count();
    let unread = |member: &Member<'_>| member.held.iter().filter_map(|&row| model.pile(row)).sum::<u64>();
    if let Some(slow) = model.members.iter().find(|member| member.is_slow && unread(member) >= BEHIND) {
        return GroupClaim::FallingBehind { consumer: model.roster.label(slow.place) };
    }
    if partitions == 0 {
        return GroupClaim::NoTopic;
    }

    // A rebalance in progress and idle members are mentioned before anything else.
    if model.state() != GroupState::Stable {
        return GroupClaim::AllRead { partitions, remark: Some(Remark::Rebalancing) };
    }
    let idle = model.joined().filter(|it| it.client.is_running() && it.target.is_empty() && !model.ledger.is_shared);
    let idle = Vec::from_iter(idle.map(|member| member.place));
    if !idle.is_empty() {
        let remark = Remark::Idle { count: idle.len(), consumers: model.roster.list(&idle) };
        return GroupClaim::AllRead { partitions, remark: Some(remark) };
    }

    // Warn about waiting records, unless that would hide the warning about repeated records.
    let has_pile = model.members.iter().any(|member| unread(member) >= 2 * BEHIND);
    if has_pile && input.run().audit.count(Harm::Reprocessed) == 0 {
        let records = model.backlogs.iter().map(Backlog::unread).sum();
        return GroupClaim::RecordsWaiting { records, partitions };
    }
    GroupClaim::AllRead { partitions, remark: last_change(model) }
}

/// Returns a remark on the cost of the latest change, if that change paused any partition.
///
/// The remark appears only with the ownership history, or if the user may switch the protocol.
fn last_change(model: &Model<'_>) -> Option<Remark> {
    let input = model.input;
    // A history that spare room may have added must not change the claim.
    let has_history = model.shows(HISTORY) && !matches!(input.subject.leeway, Leeway::Layers { .. });
    let may_switch = input.subject.options.is_live || input.subject.may_adjust("protocol");
    if !has_history && !may_switch {
        return None;
    }
    let cost_since = |time: Time| model.ledger.measured(Measure::Unread, time, Time::MAX, input.now);
    if cost_since(model.latest_change().max(model.counted_from)).stopped == 0 {
        return None;
    }
    // Measure from the change itself, so that protocols can be compared.
    Some(Remark::LastChange(cost_since(model.latest_change())))
}

/// If a member prevents some partitions from being read, returns the reason.
fn fault(model: &Model<'_>, member: &Member<'_>) -> Option<Cause> {
    let holds = !member.held.is_empty() || model.partitions.iter().any(|place| place.keeper == Some(member.place));
    let has_lost_some = model.partitions.iter().any(|place| place.origin == Some(member.place));
    Some(match member.state? {
        _ if member.old_record.is_some_and(|old| !old.assigned.is_empty() || model.is_at_barrier()) => {
            Cause::OldSession
        }
        ConsumerState::TimedOut => Cause::PollTimeout,
        ConsumerState::Frozen if member.record.is_none() && has_lost_some => Cause::Removed,
        _ if !holds => return None,
        ConsumerState::Crashed => Cause::Crashed,
        ConsumerState::Frozen => Cause::Frozen,
        ConsumerState::Closed => Cause::Static,
        _ if member.client.is_paused => Cause::NotPolling,
        _ if !member.client.paused.is_empty() => Cause::Paused,
        _ => return None,
    })
}

/// Explains why the partitions in `rows` are not being read, when no individual member is the cause.
fn handover(model: &Model<'_>, rows: &[usize]) -> Cause {
    let places = || rows.iter().map(|&row| &model.partitions[row]);
    let is_empty = model.group.is_none_or(|group| group.members.is_empty());
    let is_unwanted = places().all(|place| place.unowned_since.is_none() && place.destination.is_none());
    match model.state() {
        _ if places().any(|place| place.is_offline) => Cause::LeaderDown,
        _ if model.members.iter().all(|member| !member.has_started || member.client.has_ended()) => Cause::NoneRunning,
        _ if is_empty && places().any(|place| place.origin.is_some()) => Cause::Emptied,
        _ if is_empty => Cause::NoneJoined,
        _ if !model.awaited().is_empty() => Cause::Barrier,
        GroupState::PreparingRebalance => Cause::InitialDelay,
        _ if places().any(|place| place.loader.is_some()) => Cause::Loading,
        _ if model.input.cue.is_some_and(|cue| cue.phase > 0) => Cause::Assigning,
        GroupState::Stable if is_unwanted => Cause::Uncovered,
        _ if model.protocol() == GroupType::Classic => Cause::Syncing,
        _ => Cause::Heartbeat,
    }
}
