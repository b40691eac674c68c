//! Replays a case: a scenario, commands at their times, and then other calls of the API.
//!
//! A case is JSON. `scenario` is a shipped scenario's name or a whole scenario, `commands` lists pairs of a time in
//! milliseconds and a command, and `until` is where the run ends. `steps` is a number of calls of `step` after that,
//! and `calls` lists further calls, such as `"step_back"` or `{"seek": 500}`.

use engine::{Command, Scenario, Time, Timeline, limits};
use serde_json::Value;

use super::meter::Meter;
use super::scenarios::SHIPPED;

/// Entries and events after which a case stops advancing time. This keeps a seed cheap.
const BUDGET: u64 = 12_000;
/// The same while the run looks as if it will break the bound on work.
const SUSPICIOUS_BUDGET: u64 = 100_000;
/// Records of a partition in a snapshot.
const SNAPSHOT_RECORDS: usize = 20;

/// Panics if the engine panics or exceeds the bound on work. Returns the commands that the engine accepted.
pub fn replay(case: &Value) -> Vec<Command> {
    let scenario = case["scenario"].as_str().map_or(Some(&case["scenario"]), |name| SHIPPED.get(name));
    let scenario = scenario.expect("the case names a shipped scenario");
    let scenario: Scenario = inputs::scenario_from_value(scenario.clone()).expect("the case's scenario is well-formed");
    let Ok(timeline) = Timeline::new(scenario, Meter::default()) else { return Vec::new() };
    let mut run = Run { timeline, accepted: Vec::new() };
    for timed in list(&case["commands"]) {
        run.advance_to(time(&timed[0]));
        run.act(&timed[1]);
    }
    run.advance_to(time(&case["until"]));
    run.timeline.snapshot(SNAPSHOT_RECORDS);
    for _ in 0..case["steps"].as_u64().unwrap_or(0) {
        run.timeline.step();
    }
    list(&case["calls"]).iter().for_each(|call| run.call(call));
    run.accepted
}

struct Run {
    timeline: Timeline<Meter>,
    accepted: Vec<Command>,
}

impl Run {
    fn advance_to(&mut self, time: Time) {
        let time = time.min(limits::TIME_MAX);
        let mut spare = BUDGET / 100;
        while self.timeline.peek().is_some_and(|next| next.time <= time) {
            let meter = self.timeline.observer();
            // Past the budget, only the first effects of each command are simulated.
            if meter.total > BUDGET && !(meter.is_suspicious() && meter.total < SUSPICIOUS_BUDGET) {
                let Some(left) = spare.checked_sub(1) else { return };
                spare = left;
            }
            self.timeline.step_entry();
        }
        self.timeline.advance_to(time);
    }

    fn act(&mut self, command: &Value) {
        let command: Command = inputs::command_from_value(command.clone()).expect("the case's command is well-formed");
        if self.timeline.act(command.clone()).is_ok() {
            self.accepted.push(command);
        }
    }

    fn call(&mut self, call: &Value) {
        let now = self.timeline.now();
        let argument = call.as_object().and_then(|call| call.iter().next());
        let (name, argument) = argument.map_or((call.as_str(), call), |(name, value)| (Some(name.as_str()), value));
        match name.unwrap_or_default() {
            "step" => drop(self.timeline.step()),
            "step_back" => drop(self.timeline.step_back()),
            "undo" => {
                // An undo replays up to the present, outside of the budget.
                let last = self.timeline.commands().last().map_or(now, |last| last.moment.time);
                self.timeline.seek(now.min(last));
                self.timeline.undo();
            }
            "snapshot" => {
                serde_json::to_vec(&self.timeline.snapshot(SNAPSHOT_RECORDS)).expect("a snapshot serializes");
            }
            "events" => {
                serde_json::to_vec(&self.timeline.events(Time(now.0 / 2), now, 200, &|_| true))
                    .expect("events serialize");
            }
            "open_branch" => {
                if let Some(branch) = self.timeline.branches().pop() {
                    assert!(self.timeline.open_branch(branch.id), "a listed branch opens");
                }
            }
            "seek" => self.timeline.seek(time(argument).min(self.timeline.end().time)),
            "advance" => self.advance_to(Time(now.0 + time(argument).0)),
            "act" => self.act(argument),
            _ => panic!("the case has the unknown call {call}"),
        }
    }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn time(millis: &Value) -> Time {
    Time::from_millis(millis.as_u64().unwrap_or(0))
}
