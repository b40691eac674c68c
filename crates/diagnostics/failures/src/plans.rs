//! Which faults to try: first a list that covers each weak point once, then random combinations.

use engine::event::Name;
use engine::rng::Stream;
use engine::scenario::Brokers;
use engine::{Duration, Scenario};
use serde::{Deserialize, Serialize};

use crate::aim::Action::{
    Crash, CutFromController, CutFromPeers, Disconnect, DropMessage, DropResponse, Freeze, Isolate, Kill, LoseRack,
    Stop,
};
use crate::aim::Role::{Coordinator, Ephemeral, Follower, Leader};
use crate::aim::{Aim, BRIEF};
use crate::cue::Cue::{self, Acknowledged, Appended, Committed, Committing, Failover, Polled, Processed, Sent};
use crate::fault::FAULTS_MAX;
use crate::incidents::{self, Incident};
use crate::names::UNCLEAN;
use crate::timing::{PASSING_FAULT_MAX, SEND_INTERVAL, Timing, has_transactions};

const NONE: Duration = Duration::ZERO;

/// Up to three faults. Their roles refer to one partition of the topic.
#[derive(Clone, Serialize, Deserialize, PartialEq)]
pub struct Plan {
    pub topic: Name,
    pub aims: Vec<Aim>,
    /// The incident, if it runs in a scenario of its own.
    pub own: Option<Box<Incident>>,
}

pub struct Plans {
    /// The next one last.
    listed: Vec<Plan>,
    random: Stream,
    timing: Timing,
    topics: Vec<Name>,
    /// The cues that concern a client and can occur.
    cues: Vec<Cue>,
    has_racks: bool,
}

impl Plans {
    pub fn new(scenario: &Scenario, timing: Timing, random: Stream, away: Duration) -> Plans {
        let topics: Vec<Name> = scenario.topics.iter().map(|topic| topic.name.as_str().into()).collect();
        let mut cues = vec![Sent, Appended, Acknowledged];
        if !scenario.consumers.is_empty() || !scenario.share_consumers.is_empty() {
            cues.extend([Polled, Processed, Committing, Committed]);
        } else if has_transactions(scenario) {
            cues.extend([Committing, Committed]);
        }
        let has_racks =
            matches!(&scenario.cluster.brokers, Brokers::List(all) if all.iter().any(|it| it.rack.is_some()));
        let mut listed = stale_elections(scenario, timing);
        for aims in weak_points(timing).into_iter().rev() {
            listed.extend(topics.iter().map(|topic| Plan { topic: topic.clone(), aims: aims.clone(), own: None }));
        }
        listed.extend(of_setup(scenario, timing).into_iter().map(|aims| Plan {
            topic: topics[0].clone(),
            aims,
            own: None,
        }));
        let of_incident =
            |it: Incident| Plan { topic: it.topic.clone(), aims: Vec::from_iter(it.aim), own: Some(Box::new(it)) };
        listed.extend(incidents::of(scenario, away).into_iter().rev().map(of_incident));
        Plans { listed, random, timing, topics, cues, has_racks }
    }

    pub fn draw(&mut self) -> Plan {
        self.listed.pop().unwrap_or_else(|| {
            let count = pick(&mut self.random, &[1, 2, 2, FAULTS_MAX, FAULTS_MAX, FAULTS_MAX]);
            let aims = (0..count).map(|index| self.aim(index == 0)).collect();
            Plan { topic: pick(&mut self.random, &self.topics), aims, own: None }
        })
    }

    fn aim(&mut self, is_first: bool) -> Aim {
        let (random, Timing { fencing, lag, outage, expiry, .. }) = (&mut self.random, self.timing);
        let (number, client_cue) = (random.below(12) as usize, pick(random, &self.cues));
        let third = if self.cues.contains(&Committing) { Coordinator(number) } else { Leader };
        let role = pick(random, &[Leader, Leader, Follower(number), Follower(number), third]);
        let some_time = Duration::from_millis(500 * (1 + random.below(16)));
        let long = pick(random, &[lag, expiry]);
        let lasts = pick(random, &[BRIEF, some_time, some_time, fencing, fencing, fencing, outage, long]);
        let wait = pick(random, &[NONE, some_time, some_time, if is_first { some_time } else { fencing }]);
        let broker_cue = pick(random, &[Some(client_cue), Some(client_cue), Some(Failover), None]);
        let broker_cue = if is_first { Some(client_cue) } else { broker_cue };

        let (cue, action, lasts) = match random.below(13) {
            0 if self.has_racks => (broker_cue, LoseRack(role), lasts),
            0..=2 => (broker_cue, Kill(role), lasts),
            3 | 4 => (broker_cue, Stop(role), lasts),
            5..=7 => (broker_cue, pick(random, &[Isolate(role), CutFromPeers(role), CutFromController(role)]), lasts),
            8 | 9 if matches!(client_cue, Committing | Committed) => (Some(client_cue), DropMessage, NONE),
            8 | 9 => (Some(Sent), pick(random, &[Disconnect, DropResponse]), NONE),
            _ => (Some(client_cue), pick(random, &[Crash, Freeze]), lasts),
        };
        Aim { wait, cue, action, lasts }
    }
}

fn pick<T: Clone>(random: &mut Stream, choices: &[T]) -> T {
    choices[random.below(choices.len() as u64) as usize].clone()
}

/// The weak points that only some setups have, the first to try last.
fn of_setup(scenario: &Scenario, timing: Timing) -> Vec<Vec<Aim>> {
    let (on, after) = (Aim::on, Aim::after);
    let mut plans = Vec::new();
    if scenario.producers.iter().any(|it| it.application.resends() && it.configs.contains_key("retries")) {
        // The record is written, and expires before the producer can retry it.
        plans.push(vec![on(Sent, DropResponse, NONE), on(Appended, Freeze, timing.delivery)]);
    }
    if let Brokers::List(all) = &scenario.cluster.brokers
        && all.iter().any(|it| scenario.cluster.is_ephemeral(it.id))
    {
        // The disk is lost when its followers have left the ISR, or in a healthy cluster.
        let cut = on(Acknowledged, CutFromPeers(Ephemeral), Duration(timing.lag.0 + BRIEF.0));
        plans.push(vec![cut, after(timing.lag, Kill(Ephemeral), timing.fencing)]);
        plans.push(vec![on(Acknowledged, Kill(Ephemeral), timing.fencing)]);
    }
    plans
}

/// With unclean election, a follower that missed a record returns while both replicas that have it are down. So
/// `min.insync.replicas=2` does not prevent the loss.
fn stale_elections(scenario: &Scenario, Timing { fencing, outage, .. }: Timing) -> Vec<Plan> {
    let aims = [
        Aim::on(Acknowledged, Stop(Follower(0)), fencing),
        Aim { wait: SEND_INTERVAL, ..Aim::on(Acknowledged, Stop(Follower(0)), outage) },
        Aim::after(BRIEF, Kill(Leader), outage),
    ];
    let unclean = scenario.topics.iter().filter(|topic| {
        let value = topic.configs.get(UNCLEAN).or(scenario.cluster.configs.get(UNCLEAN));
        value.is_some_and(|value| value.eq_ignore_ascii_case("true"))
    });
    unclean.map(|topic| Plan { topic: topic.name.as_str().into(), aims: aims.to_vec(), own: None }).collect()
}

/// The shortest and plainest first, because the first finding of a length is kept.
fn weak_points(Timing { fencing, lag, outage, expiry, .. }: Timing) -> Vec<Vec<Aim>> {
    let (on, after) = (Aim::on, Aim::after);
    let sum = |one: Duration, other: Duration| Duration(one.0 + other.0);
    let singles = [
        on(Processed, Crash, BRIEF),
        on(Polled, Crash, BRIEF),
        on(Appended, Crash, BRIEF),
        on(Sent, DropResponse, NONE),
        on(Acknowledged, Kill(Leader), outage),
        on(Appended, Kill(Leader), PASSING_FAULT_MAX),
        on(Sent, Disconnect, NONE),
        on(Acknowledged, CutFromController(Leader), sum(fencing, BRIEF)),
        on(Acknowledged, Isolate(Leader), fencing),
        on(Acknowledged, Kill(Follower(0)), outage),
        on(Acknowledged, Kill(Coordinator(0)), outage),
        on(Acknowledged, LoseRack(Leader), outage),
        on(Acknowledged, LoseRack(Follower(0)), outage),
        on(Acknowledged, LoseRack(Follower(1)), outage),
        on(Acknowledged, Stop(Leader), fencing),
        on(Polled, Freeze, expiry),
        on(Committing, Crash, BRIEF),
        on(Committing, DropMessage, NONE),
        // This stands for any failure of one request among several in flight. TCP would not let the later ones pass a
        // lost one, so it is never combined with other faults.
        on(Sent, DropMessage, NONE),
    ];
    let mut plans = Vec::from_iter(singles.map(|aim| vec![aim]));
    let stop_follower = on(Acknowledged, Stop(Follower(0)), fencing);
    let kill_leader = Aim { wait: SEND_INTERVAL, ..on(Acknowledged, Kill(Leader), sum(outage, fencing)) };
    plans.extend([
        // Too few replicas remain.
        vec![on(Acknowledged, Kill(Follower(0)), outage), after(BRIEF, Kill(Follower(0)), outage)],
        // The leader fails while it is ahead of its followers, before or after they have left the ISR.
        vec![on(Acknowledged, CutFromPeers(Leader), fencing), kill_leader],
        vec![stop_follower, kill_leader],
        vec![on(Acknowledged, CutFromPeers(Leader), sum(lag, BRIEF)), after(lag, Kill(Leader), outage)],
        vec![stop_follower, after(BRIEF, Stop(Follower(0)), fencing), kill_leader],
        // The only replica that may lead is the last to return.
        vec![
            on(Acknowledged, Kill(Follower(0)), outage),
            after(BRIEF, Kill(Follower(0)), sum(fencing, BRIEF)),
            after(fencing, Kill(Leader), outage),
        ],
    ]);
    plans
}
