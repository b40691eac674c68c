//! When a broker's timers fire. This follows from its configs, since the look-ahead may end before they do.

use engine::config_view::ConfigEntry;
use engine::event::LinkState;
use engine::{Duration, Event, EventKind, NodeId, Time};
use viewkit::{Countdown, Run};

#[derive(Clone, Copy)]
pub struct Wait {
    pub since: Time,
    pub until: Time,
}

impl Wait {
    pub fn countdown<'a>(self, id: &'a str, what: &'a [&'a str]) -> Countdown<'a> {
        Countdown { id, what, since: self.since, until: self.until }
    }
}

/// The periodic tasks of a broker's process.
pub struct Schedule {
    started: Time,
    configs: Vec<ConfigEntry>,
}

impl Schedule {
    /// That of the process that was running at `time`.
    pub fn new(run: &Run<'_>, broker: u32, time: Time) -> Schedule {
        let is_start = |event: &&Event| {
            matches!(event.kind, EventKind::BrokerStarted { broker: id } if id == broker) && event.moment.time <= time
        };
        let started = run.past.iter().rfind(is_start).map_or(Time::ZERO, |event| event.moment.time);
        Schedule { started, configs: run.disks.broker_configs(broker) }
    }

    pub fn config(&self, name: &str) -> Option<&str> {
        self.configs.iter().find(|entry| entry.name == name)?.value.as_deref()
    }

    pub fn duration(&self, config: &str) -> Duration {
        Duration(self.config(config).and_then(|millis| millis.parse::<u64>().ok()).unwrap_or(0).saturating_mul(1_000))
    }

    /// The runs of a task before and after `time`. Its first run is `delay` after the broker's start.
    pub fn around(&self, time: Time, delay: Duration, interval: Duration) -> Wait {
        let first = self.started + delay;
        if time < first {
            return Wait { since: self.started, until: first };
        }
        let since = Time(time.0 - time.since(first).0 % interval.0.max(1));
        Wait { since, until: since + interval }
    }
}

/// Whether [`sessions`] needs an event.
pub fn affects_sessions(event: &Event) -> bool {
    use EventKind as Kind;
    matches!(
        event.kind,
        Kind::BrokerStarted { .. }
            | Kind::BrokerStopped { .. }
            | Kind::BrokerPaused { .. }
            | Kind::BrokerResumed { .. }
            | Kind::BrokerFenced { .. }
            | Kind::BrokerUnfenced { .. }
            | Kind::ControllerElected { .. }
            | Kind::LinkChanged { .. }
    )
}

/// The brokers whose heartbeats have stopped, and when the controller will fence each.
pub fn sessions(run: &Run<'_>) -> Vec<(u32, Wait)> {
    let events: Vec<&Event> = run.past.iter().filter(|event| affects_sessions(event)).collect();
    let session = |broker: u32| {
        let cause = silence(&events, broker)?;
        let (time, schedule) = (cause.moment.time, Schedule::new(run, broker, cause.moment.time));
        let since = match cause.kind {
            EventKind::ControllerElected { .. } => time,
            _ => schedule.around(time, Duration::ZERO, schedule.duration("broker.heartbeat.interval.ms")).since,
        };
        let until = since + schedule.duration("broker.session.timeout.ms");
        (until >= run.snapshot.moment.time).then_some((broker, Wait { since, until }))
    };
    let unfenced = run.snapshot.brokers.iter().filter(|broker| !broker.is_fenced && run.snapshot.controller.is_some());
    unfenced.filter_map(|broker| session(broker.id)).collect()
}

/// The event that stopped a broker's heartbeats, or a later election: a new controller starts every session afresh.
fn silence<'a>(events: &[&'a Event], id: u32) -> Option<&'a Event> {
    let (mut has_died, mut is_frozen, mut is_cut, mut cause) = (false, false, false, None);
    let ends = [NodeId::Broker { id }, NodeId::Controller];
    for event in events {
        match &event.kind {
            EventKind::BrokerStopped { broker, .. } if *broker == id => (has_died, is_frozen) = (true, false),
            // A restarted broker cannot register until its old session has expired.
            EventKind::BrokerUnfenced { broker } if *broker == id => has_died = false,
            EventKind::BrokerPaused { broker } if *broker == id => is_frozen = true,
            EventKind::BrokerResumed { broker } if *broker == id => is_frozen = false,
            EventKind::LinkChanged { from, to, link } if ends.contains(from) && ends.contains(to) => {
                is_cut = *link == LinkState::Cut;
            }
            EventKind::ControllerElected { .. } => cause = None,
            _ => {}
        }
        cause = cause.or(Some(*event)).filter(|_| has_died || is_frozen || is_cut);
    }
    cause
}
