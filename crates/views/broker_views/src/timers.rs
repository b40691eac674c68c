//! The timers of brokers: their sessions, which the engine reports, and the periodic tasks that maintain their logs.

use engine::config_view::{ConfigEntry, ConfigsOf};
use engine::snapshot::{Owner, Timer, TimerKind};
use engine::{Duration, Event, EventKind, Time};
use viewkit::{Countdown, Run};

/// A wait for a periodic task. The engine reports no timers for those.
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
        Schedule { started, configs: run.timeline().configs(&ConfigsOf::Broker(broker)).unwrap_or_default() }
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

/// Whether an event starts or ends the countdown of a broker's session.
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

/// The session of a broker whose heartbeats have stopped. The controller fences the broker when it expires.
pub fn session<'a>(run: &Run<'a>, broker: u32) -> Option<&'a Timer> {
    run.snapshot.timer(TimerKind::BrokerSession, &Owner::Broker(broker))
}

/// The session that expires first, with its broker.
pub fn next_session<'a>(run: &Run<'a>) -> Option<(u32, &'a Timer)> {
    run.snapshot.timers.iter().find_map(|timer| match (timer.kind, &timer.owner) {
        (TimerKind::BrokerSession, Owner::Broker(id)) => Some((*id, timer)),
        _ => None,
    })
}
