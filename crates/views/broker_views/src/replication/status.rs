//! What is said about each replica, and how its wire from the leader looks.

use engine::snapshot::BrokerState;
use messages::{grouped, tr, trn};
use moves::actions;
use picture::{Icon, Tone};

use super::model::{Model, Replica};
use super::wording::seconds;
use analysis::replication::broker_list;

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

/// The words under a broker's name, in a long and a short form.
pub fn role(model: &Model<'_>, replica: &Replica<'_>) -> [&'static str; 2] {
    let Some(state) = model.state.filter(|state| state.replicas.contains(&replica.id)) else {
        return [tr!("No replica"); 2];
    };
    if replica.is_leader {
        return if replica.is_down() {
            [tr!("Dead leader"); 2]
        } else if model.former_leader().is_some() {
            [tr!("New leader"); 2]
        } else {
            [tr!("Leader"); 2]
        };
    }

    // A stopped follower also says whether it is an eligible leader replica, or was the leader before.
    if replica.is_down() {
        let down = tr!("Down");
        return if model.shows("fetches") && state.elr.contains(&replica.id) {
            [tr!("Down, in ELR"), down]
        } else if model.former_leader() == Some(replica.id) {
            [tr!("Down, was leader"), down]
        } else {
            [down; 2]
        };
    }

    // A running replica is a follower unless a more specific role applies.
    let role = if replica.is_stale_leader {
        tr!("Stale leader")
    } else if state.adding.contains(&replica.id) {
        tr!("New replica")
    } else if state.leader.is_none() {
        tr!("Replica")
    } else {
        tr!("Follower")
    };
    [role; 2]
}

/// What follows a broker's name. The plain form says only its role, unless there is trouble or an election.
pub fn note(model: &Model<'_>, replica: &Replica<'_>, status: &Status) -> parts::Status {
    let [role, short_role] = role(model, replica);
    let mut wordings = vec![role.to_owned(), short_role.to_owned()];
    let is_elected = replica.is_leader && model.election.is_some();
    let is_shown = (model.shows("fetches") || !status.is_calm() || is_elected) && !status.title.is_empty();
    let behind = model.behind(replica);
    if replica.is_down() || (is_elected && status.is_calm() && !model.shows_epochs()) {
        wordings.insert(0, format!("{role} · {}", status.details[0]));
    } else if is_shown {
        let lag = (behind > 0 && !status.is_calm()).then(|| tr!("{behind} behind", behind = grouped(behind)));
        let details = Vec::from_iter(lag.iter().chain(&status.details).filter(|detail| !detail.is_empty()));
        wordings = details.iter().map(|detail| format!("{} · {detail}", status.title)).collect();
        wordings.extend(details.iter().map(|detail| format!("{} · {detail}", status.short)));
        wordings.extend([status.title.clone(), status.short.clone()]);
    } else if model.replicas.len() == 1 && !model.single_copies().is_empty() {
        wordings.insert(0, format!("{role} · {}", tr!("Only one copy")));
    }

    // What has just passed between a follower and the leader comes first, and a rack is added if there is room.
    if let Some(exchange) = exchange(model, replica) {
        wordings.splice(..0, [format!("{} · {exchange}", status.title), exchange]);
    }
    if let Some(rack) = replica.broker.rack.as_ref().filter(|_| model.shows("clients")) {
        let with_rack = Vec::from_iter(wordings.iter().map(|words| format!("{} · {words}", tr!("Rack {rack}"))));
        wordings.splice(..0, with_rack);
    }
    let tone = match status.tone {
        _ if replica.is_down() => Tone::Bad,
        Tone::Warn | Tone::Bad => status.tone,
        _ if is_elected || model.single_fetch(replica).is_some() => Tone::Accent,
        _ => Tone::Dim,
    };
    parts::Status { wordings, tone, icon: None }
}

/// The fetch that a command has asked for, or the leader's response that made a follower truncate its log.
fn exchange(model: &Model<'_>, replica: &Replica<'_>) -> Option<String> {
    if let Some(((_, end), (epoch, _))) = model.fresh_cut(replica).zip(replica.log?.epochs.last())
        && model.shows_epochs()
    {
        return Some(tr!("Epoch {epoch} ends at {end}"));
    }
    Some(tr!("Fetch from {offset}", offset = grouped(model.single_fetch(replica)?)))
}

pub fn status(model: &Model<'_>, replica: &Replica<'_>) -> Status {
    let Some(state) = model.state else {
        return Status::new(tr!("No replica"), tr!("No replica"), "", Tone::Dim);
    };
    if !state.replicas.contains(&replica.id) {
        return Status::new("", "", "", Tone::Dim);
    }
    let mut status = match fault(model, replica) {
        Some(status) => status,
        None if replica.is_leader => return leading(model, replica),
        None => following(model, replica),
    };
    if state.elr.contains(&replica.id) && ["clients", "fetches", "min-isr"].iter().any(|layer| model.shows(layer)) {
        status.details = vec![tr!("Eligible leader (ELR)").to_owned(), tr!("Eligible leader").to_owned()];
    }
    status
}

fn fault(model: &Model<'_>, replica: &Replica<'_>) -> Option<Status> {
    let place = match replica.diverges {
        Some(_) if !model.shows("epochs") => tr!("Will truncate its log").to_owned(),
        Some(offset) => tr!("Diverges at {offset}", offset = grouped(offset)),
        None if replica.is_in_sync => tr!("Still in the ISR").to_owned(),
        None => tr!("Out of the ISR").to_owned(),
    };
    let silence =
        tr!("No heartbeat for {duration}", duration = seconds(model.input.now.since(model.last_sign(replica)).0));
    let (title, short, obstacle) = match replica.broker.state {
        BrokerState::Stopped if replica.is_in_sync => (&*silence, tr!("No heartbeat"), Icon::Cross),
        BrokerState::Stopped => (tr!("Offline"), tr!("Offline"), Icon::Cross),
        BrokerState::Paused => (tr!("Frozen"), tr!("Frozen"), Icon::Pause),
        BrokerState::ShuttingDown => (tr!("Shutting down"), tr!("Stopping"), Icon::Clock),
        _ if actions::is_cut_off(model.snapshot, replica.id) => (tr!("Isolated"), tr!("Isolated"), Icon::Cross),
        _ if model.is_cut_off(replica) => (tr!("Cut off from the leader"), tr!("Cut off"), Icon::Cross),
        _ if model.session(replica.id).is_none() => return None,
        _ if model.is_cut_from_controller(replica) => {
            (tr!("No link to the controller"), tr!("No controller"), Icon::Cross)
        }
        _ => (tr!("Waiting for the controller"), tr!("Connecting"), Icon::Clock),
    };
    Some(
        Status::new(title, short, place, if obstacle == Icon::Cross { Tone::Bad } else { Tone::Warn }).behind(obstacle),
    )
}

fn leading(model: &Model<'_>, replica: &Replica<'_>) -> Status {
    let Some(state) = model.state else { return Status::new("", "", "", Tone::Dim) };
    let awaited = model.awaited();

    // The first state that applies is shown, and a shortage of in-sync replicas matters most.
    if !model.has_enough() {
        Status::new(tr!("Too few followers"), tr!("Too few"), tr!("Below the minimum"), Tone::Bad)
    } else if model.shows_epochs() {
        let epoch = state.leader_epoch;
        let detail = model.election.map_or(tr!("Accepts writes"), super::wording::election);
        Status::new(&tr!("Leader epoch {epoch}"), &tr!("Epoch {epoch}"), detail, Tone::Ink)
    } else if !awaited.is_empty() {
        let details = vec![
            tr!("From {brokers}", brokers = broker_list(&awaited)),
            tr!("From {brokers}", brokers = messages::list(awaited.iter().map(|id| format!("B{id}")))),
        ];
        Status { details, ..Status::new(tr!("Waiting for a fetch"), tr!("Needs a fetch"), "", Tone::Warn) }
    } else if state.removing.contains(&replica.id) {
        Status::new(tr!("Being replaced"), tr!("Leaving" as "replica"), tr!("Still the leader"), Tone::Ink)
    } else if let Some(election) = model.election {
        Status::new(tr!("Elected as the leader"), tr!("Elected"), super::wording::election(election), Tone::Ink)
    } else {
        // With nothing else to report, the detail says whether any follower is fetching.
        let mut followers = model.replicas.iter().filter(|it| !it.is_leader && state.replicas.contains(&it.id));
        let is_silent = |it: &Replica<'_>| {
            let is_held = it.is_held() && !model.survey.has_single_fetches;
            is_held || it.is_down() || it.broker.state == BrokerState::Paused || model.is_cut_off(it)
        };
        let detail = match state.replicas.len() {
            0 | 1 => tr!("No other replica"),
            _ if followers.all(is_silent) => tr!("No one is fetching"),
            _ => tr!("Serves followers"),
        };
        Status::new(tr!("Accepts writes"), tr!("Writable"), detail, Tone::Ink)
    }
}

fn following(model: &Model<'_>, replica: &Replica<'_>) -> Status {
    let behind = model.behind(replica);
    let fetching = tr!("Next offset {offset}", offset = grouped(replica.end()));

    // Problems with the leadership or with the log come first.
    if model.leader().is_none() {
        let place = if model.shows("fetches") { tr!("Not in ISR or ELR") } else { tr!("Out of the ISR") };
        return Status::new(tr!("Cannot lead"), tr!("Cannot lead"), place, Tone::Bad);
    }
    if replica.is_stale_leader {
        return Status::new(tr!("Still accepts writes"), tr!("Still writable"), tr!("Missed the election"), Tone::Bad);
    }
    if let Some(offset) = replica.diverges {
        let detail = tr!("From offset {offset}", offset = grouped(offset));
        return Status::new(tr!("Differs from the leader"), tr!("Diverged"), detail, Tone::Bad);
    }
    if let Some((before, after)) = model.fresh_cut(replica) {
        let title = tr!("Truncated to offset {offset}", offset = grouped(after));
        return Status::new(&title, tr!("Truncated"), removed(before - after), Tone::Bad);
    }

    // A follower that fetches only on request shows what its last fetch achieved.
    if replica.is_held() {
        let own = grouped(replica.log.map_or(0, |log| log.high_watermark));
        let waited = seconds(model.input.now.since(model.last_sign(replica)).0);
        let place = if replica.is_in_sync { tr!("Still in the ISR") } else { tr!("Out of the ISR") };
        let status = match behind {
            1.. => Status::new(&tr!("No fetch for {waited}"), tr!("Not fetching"), place, Tone::Warn),
            0 if model.is_unconfirmed(replica) => {
                Status::new(tr!("Not confirmed yet"), tr!("Unconfirmed"), fetching, Tone::Warn)
            }
            0 if !model.survey.has_single_fetches => Status::new(tr!("Paused"), tr!("Paused"), place, Tone::Warn),
            0 => Status::new(tr!("Confirmed"), tr!("Confirmed"), tr!("Own watermark {own}"), Tone::Good),
        };
        return if model.is_fetching(replica) { status } else { status.behind(Icon::Pause) };
    }
    let is_leaving = model.state.is_some_and(|state| state.removing.contains(&replica.id));

    // A truncation is still mentioned after the follower has rejoined the ISR.
    let is_settled = model.is_served() && replica.is_in_sync;
    if is_settled && let Some((before, after)) = model.last_cut(replica) {
        let title = tr!("Truncated at {offset}", offset = grouped(after));
        return Status::new(&title, tr!("Truncated"), removed(before - after), Tone::Warn);
    }

    // Otherwise the status describes how replication is going.
    match model.throttle(replica) {
        Some(rate) => {
            let rate = messages::byte_rate(rate);
            Status::new(&tr!("Throttled to {rate}"), &rate, tr!("Not in the ISR"), Tone::Warn).behind(Icon::Clock)
        }
        None if !replica.is_in_sync => {
            Status::new(tr!("Catching up"), tr!("Catching up"), tr!("Not in the ISR"), Tone::Warn)
        }
        None if !model.is_served() => Status::new(tr!("Waiting for a leader"), tr!("Waiting"), fetching, Tone::Dim),
        None if behind > 0 => Status::new(tr!("Fetching"), tr!("Fetching"), fetching, Tone::Good),
        None if is_leaving => {
            Status::new(tr!("Being replaced"), tr!("Leaving" as "replica"), tr!("Still in sync"), Tone::Good)
        }
        None => Status::new(tr!("Follows the leader"), tr!("Caught up"), fetching, Tone::Good),
    }
}

fn removed(records: u64) -> String {
    trn!(records, "{records} record removed", "{records} records removed")
}
