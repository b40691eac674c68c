//! Runs a scenario in one go, off screen, to take readings from it.

use engine::scenario::Scripted;
use engine::standstill::DowntimeTracker;
use engine::{Command, Duration, Event, EventKind, InputError, Scenario, Simulation, Snapshot, Time, limits};

/// Queue entries after which a run is given up, so that the page stays responsive.
const ENTRIES_MAX: u64 = 1_000_000;
/// How often an application looks for failed records. The odd length keeps a retry apart from the engine's own timers,
/// so it has the same effect whether it is given as a command or scripted.
const RETRY_EVERY: Duration = Duration(100_003);

/// A finished run, and the part of it that is asked about.
#[derive(Debug)]
pub struct Run {
    pub start: Time,
    /// The state at `start`, without records.
    pub first: Snapshot,
    /// The state at the end, with its records.
    pub last: Snapshot,
    /// From time 0 on, without messages.
    pub events: Vec<Event>,
    /// Counted from `start`.
    pub ownership: DowntimeTracker,
    pub simulation: Simulation,
}

impl Run {
    pub fn new(scenario: &Scenario, from: Duration, until: Duration) -> Result<Run, InputError> {
        let (start, mut simulation, mut events) = (Time(from.0), Simulation::new(scenario)?, Vec::new());
        let mut ownership = DowntimeTracker::new(scenario);
        advance(&mut simulation, start, &mut events)?;
        let (first, earlier) = (simulation.snapshot(0), events.len());
        advance(&mut simulation, Time(until.0), &mut events)?;
        events[..earlier].iter().for_each(|event| ownership.take(event));
        ownership.restart(start);
        events[earlier..].iter().for_each(|event| ownership.take(event));
        Ok(Run { start, first, last: simulation.snapshot(limits::SNAPSHOT_RECORDS_MAX), events, ownership, simulation })
    }

    /// The events after `start`.
    pub fn recent(&self) -> &[Event] {
        &self.events[self.events.partition_point(|event| event.moment <= self.first.moment)..]
    }

    /// Whole seconds from `start` to the end, at least one.
    pub fn seconds(&self) -> u64 {
        (self.last.moment.time.since(self.start).millis() / 1_000).max(1)
    }
}

fn advance(simulation: &mut Simulation, until: Time, events: &mut Vec<Event>) -> Result<(), InputError> {
    let mut fresh = Vec::new();
    while until <= limits::TIME_MAX && simulation.moment().sequence <= ENTRIES_MAX {
        if simulation.next_time().is_none_or(|next| next > until) {
            simulation.wait_until(until);
            return Ok(());
        }
        simulation.step(&mut fresh);
        let is_message =
            |event: &Event| matches!(event.kind, EventKind::MessageSent { .. } | EventKind::MessageArrived { .. });
        events.extend(fresh.drain(..).filter(|event| !is_message(event)));
    }
    Err(InputError::new("practice.too_long", "This run has become too long to check. Start the challenge again."))
}

/// The calls of applications that keep each failed record and send it again, to the topic of their workload.
///
/// The engine's Java application drops a record whose `send()` has failed, so its error handler is played here.
pub fn retries(scenario: &Scenario, until: Duration) -> Result<Vec<Scripted>, InputError> {
    let (mut simulation, mut script) = (Simulation::new(scenario)?, Vec::new());
    let mut events = Vec::new();
    while simulation.now().0 < until.0 {
        let now = simulation.now() + RETRY_EVERY;
        advance(&mut simulation, now, &mut events)?;
        for event in std::mem::take(&mut events) {
            let EventKind::SendFailed { producer, records, .. } = event.kind else { continue };
            let spec = scenario.producers.iter().find(|spec| *spec.name == *producer);
            let Some(workload) = spec.and_then(|spec| spec.workload.as_ref()) else { continue };
            for record in records.iter() {
                let command = Command::Send {
                    producer: producer.to_string(),
                    topic: workload.topic.clone(),
                    key: record.key_text.as_deref().map(str::to_owned),
                    key_encoding: None,
                    value: None,
                    value_encoding: None,
                    value_bytes: Some(record.value_size),
                    partition: None,
                    timestamp_ms: None,
                    headers: Vec::new(),
                };
                simulation.act(script.len() as u64, &command, &mut events)?;
                script.push(Scripted { at: Duration(now.0), command, only: Vec::new() });
            }
        }
    }
    Ok(script)
}
