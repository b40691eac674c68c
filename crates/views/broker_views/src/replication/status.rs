//! What is said about each replica, and how its wire from the leader looks.

use engine::snapshot::BrokerState;
use engine::{Command, Event, EventKind, Time};
use moves::actions;
use picture::{Icon, Tone};
use units::grouped;

use super::election::Election;
use super::model::{Model, Replica};
use super::wording::{brokers, ids, records, seconds};

/// The color of what is stored but not replicated, and of the replicas that delay it.
pub const PENDING: Tone = Tone::Series(1);

pub struct Status {
    pub title: String,
    /// The title where there is little room.
    pub short: String,
    /// The longest wording first.
    pub details: Vec<String>,
    pub tone: Tone,
    /// What stops or slows its fetches.
    pub obstacle: Option<Icon>,
}

impl Status {
    fn new(title: &str, short: &str, detail: impl Into<String>, tone: Tone) -> Status {
        Status { title: title.to_owned(), short: short.to_owned(), details: vec![detail.into()], tone, obstacle: None }
    }

    pub fn is_calm(&self) -> bool {
        matches!(self.tone, Tone::Good | Tone::Ink | Tone::Dim)
    }

    fn behind(self, obstacle: Icon) -> Status {
        Status { obstacle: Some(obstacle), ..self }
    }
}

/// One or two words under a broker's name.
pub fn role(model: &Model<'_>, replica: &Replica<'_>) -> &'static str {
    let Some(state) = model.state.filter(|state| state.replicas.contains(&replica.id)) else { return "No replica" };
    if replica.is_leader {
        return if replica.is_down() {
            "Dead leader"
        } else if model.former_leader().is_some() {
            "New leader"
        } else {
            "Leader"
        };
    }

    // A stopped follower also says whether it is an eligible leader replica, or was the leader before.
    if replica.is_down() {
        return if model.shows("fetches") && state.elr.contains(&replica.id) {
            "Down, in ELR"
        } else if model.former_leader() == Some(replica.id) {
            "Down, was leader"
        } else {
            "Down"
        };
    }

    // A running replica is a follower unless a more specific role applies.
    if replica.is_stale_leader {
        "Stale leader"
    } else if state.adding.contains(&replica.id) {
        "New replica"
    } else if state.leader.is_none() {
        "Replica"
    } else {
        "Follower"
    }
}

/// Whether a row can have a status at some time of the run. If not, the records get its room.
pub fn may_be_shown(model: &Model<'_>) -> bool {
    let is_trouble = |event: &&Event| match &event.kind {
        EventKind::CommandApplied { command, .. } => matches!(**command, Command::HoldFetches { .. }),
        EventKind::IsrChanged { .. }
        | EventKind::LeaderElected { leader_epoch: 1.., .. }
        | EventKind::ReassignmentStarted { .. }
        | EventKind::TopicDeleted { .. } => true,
        _ => event.moment.time > Time::ZERO && crate::timers::affects_sessions(event),
    };
    model.shows("fetches")
        || model.has_buttons()
        || model.survey.events.iter().any(is_trouble)
        || model.replicas.iter().any(|replica| !status(model, replica).is_calm())
}

/// The basic form mentions only trouble and elections.
pub fn is_shown(model: &Model<'_>, replica: &Replica<'_>, status: &Status) -> bool {
    model.shows("fetches") || !status.is_calm() || (replica.is_leader && model.election.is_some())
}

pub fn status(model: &Model<'_>, replica: &Replica<'_>) -> Status {
    let Some(state) = model.state else { return Status::new("Deleted", "Deleted", "with the topic", Tone::Bad) };
    if !state.replicas.contains(&replica.id) {
        return Status::new("", "", "", Tone::Dim);
    }
    let mut status = match fault(model, replica) {
        Some(status) => status,
        None if replica.is_leader => return leading(model, replica),
        None => following(model, replica),
    };
    if state.elr.contains(&replica.id) && (model.shows("clients") || model.shows("fetches")) {
        status.details = vec!["Eligible leader (ELR)".to_owned(), "Eligible leader".to_owned()];
    }
    status
}

fn fault(model: &Model<'_>, replica: &Replica<'_>) -> Option<Status> {
    let place = match replica.diverges {
        Some(_) if !model.shows("epochs") => "Will truncate its log".to_owned(),
        Some(offset) => format!("Diverges at {}", grouped(offset)),
        None if replica.is_in_sync => "Still in the ISR".to_owned(),
        None => "Out of the ISR".to_owned(),
    };
    let silence = format!("No heartbeat for {}", seconds(model.input.now.since(model.last_sign(replica)).0));
    let (title, short, obstacle) = match replica.broker.state {
        BrokerState::Stopped if replica.is_in_sync => (&*silence, "No heartbeat", Icon::Cross),
        BrokerState::Stopped => ("Offline", "Offline", Icon::Cross),
        BrokerState::Paused => ("Frozen", "Frozen", Icon::Pause),
        BrokerState::ShuttingDown => ("Shutting down", "Stopping", Icon::Clock),
        _ if actions::is_cut_off(model.snapshot, replica.id) => ("Isolated", "Isolated", Icon::Cross),
        _ if model.is_cut_off(replica) => ("Cut off from the leader", "Cut off", Icon::Cross),
        _ if model.session(replica.id).is_none() => return None,
        _ if model.is_cut_from_controller(replica) => ("No link to the controller", "No controller", Icon::Cross),
        _ => ("Waiting for the controller", "Connecting", Icon::Clock),
    };
    Some(Status::new(title, short, place, if obstacle == Icon::Cross { Tone::Bad } else { PENDING }).behind(obstacle))
}

fn leading(model: &Model<'_>, replica: &Replica<'_>) -> Status {
    let Some(state) = model.state else { return Status::new("", "", "", Tone::Dim) };
    let awaited = model.awaited();

    // The first state that applies is shown, and a shortage of in-sync replicas matters most.
    if !model.has_enough() {
        Status::new("Too few followers", "Too few", "Below the minimum", Tone::Bad)
    } else if model.shows_epochs() {
        let epoch = state.leader_epoch;
        let detail = model.election.map_or("Accepts writes", Election::short);
        Status::new(&format!("Leader epoch {epoch}"), &format!("Epoch {epoch}"), detail, Tone::Ink)
    } else if !awaited.is_empty() {
        let details = vec![format!("From {}", brokers(&awaited)), format!("From {}", ids(&awaited))];
        Status { details, ..Status::new("Waiting for a fetch", "Needs a fetch", "", PENDING) }
    } else if state.removing.contains(&replica.id) {
        Status::new("Being replaced", "Leaving", "Still the leader", Tone::Ink)
    } else if let Some(election) = model.election {
        Status::new("Elected as the leader", "Elected", election.short(), Tone::Ink)
    } else {
        // With nothing else to report, the detail says whether any follower is fetching.
        let mut followers = model.replicas.iter().filter(|it| !it.is_leader && state.replicas.contains(&it.id));
        let is_silent = |it: &Replica<'_>| {
            let is_held = it.is_held() && !model.survey.has_single_fetches;
            is_held || it.is_down() || it.broker.state == BrokerState::Paused || model.is_cut_off(it)
        };
        let detail = match state.replicas.len() {
            0 | 1 => "No other replica",
            _ if followers.all(is_silent) => "No one is fetching",
            _ => "Serves followers",
        };
        Status::new("Accepts writes", "Writable", detail, Tone::Ink)
    }
}

fn following(model: &Model<'_>, replica: &Replica<'_>) -> Status {
    let behind = model.behind(replica);
    let fetching = format!("Next offset {}", grouped(replica.end()));

    // Problems with the leadership or with the log come first.
    if model.leader().is_none() {
        let place = if model.shows("fetches") { "Not in ISR or ELR" } else { "Out of the ISR" };
        return Status::new("Cannot lead", "Cannot lead", place, Tone::Bad);
    }
    if replica.is_stale_leader {
        return Status::new("Still accepts writes", "Still writable", "Missed the election", Tone::Bad);
    }
    if let Some(offset) = replica.diverges {
        let detail = format!("From offset {}", grouped(offset));
        return Status::new("Differs from the leader", "Diverged", detail, Tone::Bad);
    }
    if let Some((before, after)) = model.fresh_cut(replica) {
        let title = format!("Truncated to offset {}", grouped(after));
        return Status::new(&title, "Truncated", format!("{} removed", records(before - after)), Tone::Bad);
    }

    // A follower that fetches only on request shows what its last fetch achieved.
    if replica.is_held() {
        let own = grouped(replica.log.map_or(0, |log| log.high_watermark));
        let waited = seconds(model.input.now.since(model.last_sign(replica)).0);
        let place = if replica.is_in_sync { "Still in the ISR" } else { "Out of the ISR" };
        let status = match behind {
            1.. => Status::new(&format!("No fetch for {waited}"), "Not fetching", place, PENDING),
            0 if model.is_unconfirmed(replica) => Status::new("Not confirmed yet", "Unconfirmed", fetching, PENDING),
            0 if !model.survey.has_single_fetches => Status::new("Paused", "Paused", place, PENDING),
            0 => Status::new("Confirmed", "Confirmed", format!("Own watermark {own}"), Tone::Good),
        };
        return if model.is_fetching(replica) { status } else { status.behind(Icon::Pause) };
    }
    let is_leaving = model.state.is_some_and(|state| state.removing.contains(&replica.id));

    // A truncation is still mentioned after the follower has rejoined the ISR.
    let is_settled = model.is_served() && replica.is_in_sync;
    if is_settled && let Some((before, after)) = model.last_cut(replica) {
        let title = format!("Truncated at {}", grouped(after));
        return Status::new(&title, "Truncated", format!("{} removed", records(before - after)), Tone::Warn);
    }

    // Otherwise the status describes how replication is going.
    match model.throttle(replica) {
        Some(rate) => {
            let rate = units::byte_rate(rate);
            Status::new(&format!("Throttled to {rate}"), &rate, "Not in the ISR", PENDING).behind(Icon::Clock)
        }
        None if !replica.is_in_sync => Status::new("Catching up", "Catching up", "Not in the ISR", PENDING),
        None if !model.is_served() => Status::new("Waiting for a leader", "Waiting", fetching, Tone::Dim),
        None if behind > 0 => Status::new("Fetching", "Fetching", fetching, Tone::Good),
        None if is_leaving => Status::new("Being replaced", "Leaving", "Still in sync", Tone::Good),
        None => Status::new("Follows the leader", "Caught up", fetching, Tone::Good),
    }
}
