//! Simulates a story (one variant of a figure) once, to give each command its time in the scenario's script. Only a
//! simulation can show when an action has finished, and therefore when the next action can start.

mod rest;
mod threads;
mod waits;

use std::ops::Range;
use std::rc::Rc;

use course::Diagnostic;

use engine::scenario::{ProducerSpec, Scripted, Workload};
use engine::{Command, Scenario, Status};
use moves::actions::Verb;
use units::SECOND;

use super::stage::ActionCompiler;
use super::{Cursor, check_time, clients, cluster, established, locate, refused, resting, sending, volume};
use crate::keys;
use crate::names::usual;
use crate::problem::{Place, Reporter};
use crate::story::{Act, Story, When};
use rest::Watch;
pub use threads::gap;
use threads::{BEAT, SETTLING, Threads, Turn};
use waits::Growth;

/// A story that has been played up to some of its actions. A copy can go on in another way.
#[derive(Clone)]
pub struct Rehearsal {
    stage: ActionCompiler,
    scenario: Scenario,
    cursor: Cursor,
    threads: Threads,
    cues: Vec<Cue>,
    watch: Watch,
    growth: Growth,
    /// The action that was added last.
    last: Option<Act>,
    /// When that action begins and ends, once it is under way.
    last_span: Option<Range<u64>>,
}

/// A command that was compiled from a line of the figure's text.
#[derive(Clone, Debug)]
pub struct Cue {
    pub entry: Scripted,
    pub place: Place,
    /// The number of event queue entries that the simulation had processed when the command was applied.
    pub sequence: u64,
    /// The number of its outcome, unless it was refused.
    number: Option<u64>,
}

#[derive(Clone, Debug)]
pub struct Rehearsed {
    /// The scenario. Its script ends with the commands in `cues`.
    pub scenario: Scenario,
    pub cues: Vec<Cue>,
    /// The time at which the simulation has settled after the last action.
    pub rest: u64,
    pub last_action: Range<u64>,
}

/// Simulates the story, and returns its scenario with timed commands. `base` is the scenario that the story continues,
/// if the story does not describe its own initial state.
pub async fn rehearse(story: &Story, base: Option<&Scenario>, report: &mut Reporter) -> Result<Rehearsed, Diagnostic> {
    let story = Rc::new(story.clone());
    let rehearsal = Rehearsal::new(Rc::clone(&story), base, &story.acts).await?;
    rehearsal.finish(story, report).await
}

/// Returns the scenario without its script. This needs no simulation.
pub fn initial_state(story: &Story) -> Result<Scenario, Diagnostic> {
    let mut stage = ActionCompiler::new(Rc::new(story.opening()));
    let mut scenario = cast(&mut stage)?;
    start_streams(story, &story.acts, &mut stage, &mut scenario)?;
    Ok(scenario)
}

/// The scenario with the clients that are there from the start.
fn cast(stage: &mut ActionCompiler) -> Result<Scenario, Diagnostic> {
    let story = &*stage.story;
    let mut scenario = cluster::scenario(story);
    for thing in &story.producers {
        let mut spec = clients::producer(story, &thing.name, &thing.options, &mut stage.report)?;
        if story.view_id() == "keys" && !story.acts.iter().any(|act| act.is(Verb::Send)) {
            let map = keys::of(story, thing)?;
            spec.workload = Some(Workload {
                topic: map.topic.unwrap_or_default(),
                rate: Some(map.keys.len().max(1) as u32 * 10),
                count: Some(map.keys.len() as u64),
                keys: map.keys.into_iter().map(|key| key.text).collect(),
                key_encoding: thing.options.of_producer().encoding.map(|encoding| encoding.value.to_owned()),
                value: Some("v".to_owned()),
                ..Workload::default()
            });
        }
        scenario.producers.push(spec);
    }
    for (thing, is_established) in story.consumers.iter().zip(established::of_consumers(story)) {
        match clients::consumer(story, &thing.name, &thing.options, is_established, &mut stage.report)? {
            _ if established::joins_later(story, thing) => {}
            Command::ShareConsumer(spec) => scenario.share_consumers.push(spec),
            Command::Consumer(mut spec) => {
                spec.start = thing.options.of_consumer().shares_offset.then_some(resting::AFTER_RESET);
                scenario.consumers.push(spec);
            }
            _ => {}
        }
    }
    Ok(scenario)
}

/// Queues the actions. A stream that is a producer's first action, without a time, becomes its workload instead.
fn start_streams(
    story: &Story,
    acts: &[Act],
    stage: &mut ActionCompiler,
    scenario: &mut Scenario,
) -> Result<(Threads, Watch), Diagnostic> {
    let opening = Rc::clone(&stage.story);
    let mut threads = Threads::new(if story.defaults() == "keys" { SECOND } else { BEAT });
    let mut watch = Watch::new(story);
    watch.has_established_group = scenario.consumers.iter().any(|it| it.established && !it.subscribe.is_empty());
    for act in acts {
        let is_first =
            |name: &String| opening.acts_of(act.role, name).next().is_some_and(|first| first.place == act.place);
        if act.when != When::NextLine || !act.is(Verb::Send) || !act.is_stream() || !act.subjects.iter().all(is_first) {
            threads.add(act);
            continue;
        }
        for spec in scenario.producers.iter_mut().filter(|spec| act.subjects.contains(&spec.name)) {
            if let Some(Command::SetWorkload { workload: Some(workload), .. }) =
                stage.on_producer(act, &spec.name)?.pop()
            {
                let length = sending::length(&workload);
                check_end(story, length.unwrap_or(0), act.place)?;
                watch.expect(length.unwrap_or(0));
                threads.wait_for_stream(length.unwrap_or(5 * SECOND));
                spec.workload = Some(workload);
            }
        }
    }
    Ok((threads, watch))
}

/// A stream may outlast a script that has an end of its own.
fn check_end(story: &Story, end: u64, place: Place) -> Result<(), Diagnostic> {
    let has_own_end = !story.infers && (story.scope.is_playground || story.options.of_figure().until.is_some());
    if has_own_end { Ok(()) } else { check_time(story, end, place) }
}

impl Rehearsal {
    /// Sets up the cluster, and queues the first actions.
    pub async fn new(story: Rc<Story>, base: Option<&Scenario>, acts: &[Act]) -> Result<Rehearsal, Diagnostic> {
        let opening = Rc::new(story.opening());
        let mut stage = ActionCompiler::new(Rc::clone(&story));
        stage.story = Rc::clone(&opening);
        let mut scenario = base.cloned().map_or_else(|| cast(&mut stage), Ok)?;
        let (threads, watch) = start_streams(&story, acts, &mut stage, &mut scenario)?;
        let cursor = Cursor::new(&scenario, story.scope.limits()).map_err(|it| locate(&opening, &scenario, it))?;
        stage.story = story;
        let mut rehearsal = Rehearsal {
            stage,
            scenario,
            cursor,
            threads,
            cues: Vec::new(),
            watch,
            growth: Growth::default(),
            last: acts.last().cloned(),
            last_span: None,
        };
        for (member, is_established) in opening.consumers.iter().zip(established::of_consumers(&opening)) {
            let of_group = clients::group_configs(&member.options, is_established);
            for command in of_group.into_iter().chain(resting::commands(&opening, member)?) {
                // Every member asks for the commands of its group.
                if rehearsal.scenario.script.iter().all(|entry| entry.command != command) {
                    rehearsal.give(command, None, member.place).await?;
                }
            }
        }
        Ok(rehearsal)
    }

    /// Queues more actions.
    pub fn add(&mut self, acts: &[Act]) {
        acts.iter().for_each(|act| self.threads.add(act));
        if let Some(last) = acts.last() {
            self.last = Some(last.clone());
            self.last_span = None;
        }
    }

    /// When the last action begins and ends, if it has been played.
    pub fn last_action(&self) -> Range<u64> {
        self.last_span.clone().unwrap_or_default()
    }

    /// Plays the queued actions that are due no later than `limit`.
    pub async fn play(&mut self, limit: u64) -> Result<(), Diagnostic> {
        while let Some(turn) = self.threads.next().filter(|turn| turn.now <= limit) {
            self.advance(turn.now, turn.position, turn.act.place).await?;
            if let Some(due) = self.later_time(&turn) {
                self.threads.postpone(&turn, due);
                continue;
            }

            // An action's prelude has to finish first, so the action then gets another turn.
            let Turn { act, now, position, .. } = &turn;
            let first = self.cues.len();
            self.time(act, *now..*now);
            for name in act.subjects.iter().filter(|_| !turn.has_had_prelude) {
                for command in self.stage.prelude(act, name, &self.cursor)? {
                    self.give(command, *position, act.place).await?;
                }
            }
            if self.cues.len() > first {
                self.threads.await_prelude(&turn, first..self.cues.len());
                continue;
            }
            self.growth.note(act);
            let length = self.perform(act, *position).await?;
            self.time(act, *now..now + length);
            self.threads.complete(&turn, length, first..self.cues.len());
        }
        Ok(())
    }

    /// Returns when to try again, if an action has to wait for something.
    fn later_time(&mut self, turn: &Turn) -> Option<u64> {
        let story = &self.stage.story;
        let is_early = turn.is_untimed() && waits::is_before_groups(story, &turn.act, &self.scenario, &self.cursor);
        let is_held = story.infers && self.threads.hold_up(turn);
        let is_awaiting = turn.awaited.clone().any(|index| self.is_pending(&self.cues[index]));
        if is_early || is_held || is_awaiting {
            return Some(turn.now + BEAT);
        }
        self.growth.holds_up(story, &turn.act, turn.follows_growth, &self.cursor)
    }

    /// Plays all queued actions, and finds their result. `story` is its own, or a copy that ends at another time.
    pub async fn finish(mut self, story: Rc<Story>, report: &mut Reporter) -> Result<Rehearsed, Diagnostic> {
        self.stage.story = Rc::clone(&story);
        let played = self.play(u64::MAX).await;
        let mut rest = 0;
        if played.is_ok() {
            rest = self.rest().await;
            // A figure with a known end may not have been simulated at all, and its logs would then seem empty.
            if story.consumers.iter().any(|consumer| consumer.options.of_consumer().has_offset()) {
                self.watch.run(&mut self.cursor, resting::AFTER_RESET.0, None).await;
            }
            resting::check_reached(&story, &self.cursor.simulation, &mut self.stage.report);
            self.report_refusals();
        }
        let last_action = self.last_action();
        report.include(self.stage.report);
        played.map(|()| Rehearsed { scenario: self.scenario, cues: self.cues, rest, last_action })
    }

    /// Returns the time at which the run shows its result.
    async fn rest(&mut self) -> u64 {
        let story = &Rc::clone(&self.stage.story);
        let rest = self.watch.rest(&mut self.cursor, &self.stage).await;

        // New partitions have no result until the clients use them, so a figure that ends with them waits for that.
        let ends_with_growth = self.last.as_ref().is_some_and(Act::grows) && !rest::has_known_end(story);
        let refresh = waits::last_refresh(story, &self.cursor).filter(|_| ends_with_growth);
        let Some(refresh) = refresh.filter(|time| volume::check(&self.scenario, time + SETTLING, story).is_ok()) else {
            return rest;
        };
        if !self.watch.run(&mut self.cursor, refresh, None).await {
            return rest;
        }
        self.watch.expect(refresh);
        self.watch.rest(&mut self.cursor, &self.stage).await
    }

    /// Notes that an action is under way, if it is the last one.
    fn time(&mut self, act: &Act, span: Range<u64>) {
        if self.last.as_ref().is_some_and(|last| last.place == act.place) {
            self.last_span.get_or_insert(span.clone()).end = span.end;
        }
    }

    /// Returns how long the action lasts.
    async fn perform(&mut self, act: &Act, position: Option<u64>) -> Result<u64, Diagnostic> {
        let story = &Rc::clone(&self.stage.story);
        let now = self.cursor.now().0;
        let is_wait = act.is(Verb::Wait);
        let mut length = act.options.of_action().time.filter(|_| is_wait).unwrap_or(0);
        for name in act.subjects.iter().filter(|_| !is_wait) {
            if !story.infers {
                self.advance(now, position, act.place).await?;
            }
            let commands = self.stage.commands(act, name, &self.cursor)?;
            if commands.is_empty() {
                let message =
                    format!("\"{name} {}\" has no effect at {}.", usual(act.verb.spellings), units::duration(now));
                self.stage
                    .report
                    .warn(act.place.problem(message, "Check the time of this action and the actions before it."));
            }
            for command in commands {
                let is_restart = matches!(&command, Command::Producer(_)) && !act.is(Verb::Send);
                if let Command::SetWorkload { workload: Some(workload), .. }
                | Command::Producer(ProducerSpec { workload: Some(workload), .. }) = &command
                    && !is_restart
                {
                    length = sending::length(workload)
                        .or_else(|| self.stage.time_left(name, &self.cursor.simulation))
                        .unwrap_or(0);
                } else if matches!(command, Command::ResumeWorkload { .. }) {
                    length = self.stage.time_left(name, &self.cursor.simulation).unwrap_or(0);
                }
                self.give(command, position, act.place).await?;
            }
            self.watch.note(act, name, now, &self.stage);
        }
        if !story.scope.is_playground && story.options.of_figure().until.is_some_and(|until| now > until.value) {
            self.stage.report.warn(
                act.place.problem("The figure ends before this action.", "Increase until=, or remove that option."),
            );
        }
        check_end(story, now.saturating_add(length), act.place)?;
        self.watch.expect(now + length);
        Ok(length)
    }

    async fn advance(&mut self, time: u64, position: Option<u64>, place: Place) -> Result<(), Diagnostic> {
        if !self.stage.story.scope.is_playground && time > self.cursor.now().0 + SECOND {
            volume::check(&self.scenario, time, &self.stage.story)?;
        }
        if self.watch.run(&mut self.cursor, time, position).await && self.cues.len() < engine::limits::COMMANDS_MAX {
            return Ok(());
        }
        Err(place.problem(
            "The simulation reaches its event limit before this action.",
            "Use an earlier time, fewer records or fewer clients.",
        ))
    }

    async fn give(&mut self, command: Command, position: Option<u64>, place: Place) -> Result<(), Diagnostic> {
        self.advance(self.cursor.now().0, position, place).await?;
        let (entry, infers) = (self.cursor.scripted(command), self.stage.story.infers);
        let result = self.cursor.act(&entry.command);
        // A script keeps a line that no longer applies, as the playground's run keeps its command.
        if result.is_ok() || !infers {
            self.scenario.script.push(entry.clone());
            self.cues.push(Cue { entry, place, sequence: self.cursor.sequence(), number: result.clone().ok() });
        }
        match result {
            Ok(_) => {}
            // Under another value of a switch, the client may still be running.
            Err(error) if !infers || matches!(error.code, "command.closed_producer" | "command.client_state") => {
                self.stage.report.warn(refused(place, error))
            }
            Err(error) => self.stage.report.error(refused(place, error)),
        }
        Ok(())
    }

    fn is_pending(&self, cue: &Cue) -> bool {
        cue.number
            .is_some_and(|number| self.cursor.simulation.outcome(number).is_none_or(|it| it.status == Status::Pending))
    }

    /// A failed send or transaction is often the point of a figure, and the picture shows it. Other failures are not.
    fn report_refusals(&mut self) {
        for Cue { entry, place, number, .. } in &self.cues {
            let Some(outcome) = number.and_then(|number| self.cursor.simulation.outcome(number)) else { continue };
            let Some(error) = outcome.error.as_ref().or(outcome.partitions.iter().find_map(|it| it.error.as_ref()))
            else {
                continue;
            };
            let is_call = matches!(
                entry.command,
                Command::Send { .. }
                    | Command::BeginTransaction { .. }
                    | Command::CommitTransaction { .. }
                    | Command::AbortTransaction { .. }
            );
            if !is_call || error.exception == "IllegalStateException" {
                let problem = place.problem(
                    format!("Kafka refuses this: {}", error.message),
                    "Check its values, and the actions before it.",
                );
                self.stage.report.warn(problem);
            }
        }
    }
}
