//! Simulates a story (one variant of a figure) once, to give each command its time in the scenario's script. Only a
//! simulation can show when an action has finished, and therefore when the next action can start.

mod rest;
mod waits;

use std::ops::Range;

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
use crate::verbs::Role;
use rest::Watch;
use waits::Growth;

/// The time between two calls of a producer, and between two looks at a call that has not returned.
const BEAT: u64 = SECOND / 10;
/// Enough for a rebalance, or for the controller to notice a dead broker.
const SETTLING: u64 = 10 * SECOND;
/// Longer than a client's default timeouts.
const WAIT_MAX: u64 = 150 * SECOND;

/// Actions that follow one another.
#[derive(Default)]
struct Thread<'a> {
    acts: std::collections::VecDeque<&'a Act>,
    due: u64,
    /// The commands that the next action waits for, as indexes into the cues, and until when.
    awaited: Range<usize>,
    deadline: u64,
    has_had_prelude: bool,
    /// Whether the last action that it has performed added partitions.
    follows_growth: bool,
}

impl Thread<'_> {
    /// A producer makes its calls in order, even if their times are too close for that.
    fn holds_up(&self, act: &Act, now: u64) -> bool {
        let is_call = |act: &Act| {
            [Verb::Begin, Verb::Send, Verb::Tombstone, Verb::Commit, Verb::Abort].into_iter().any(|verb| act.is(verb))
        };
        self.acts.front().is_some_and(|own| {
            let is_under_way = self.due <= now + BEAT && !matches!(own.when, When::At(time) if time > now);
            is_under_way && own.subjects == act.subjects && is_call(own) && is_call(act)
        })
    }
}

struct Rehearsal<'a> {
    stage: ActionCompiler<'a>,
    scenario: Scenario,
    cursor: Cursor,
    cues: Vec<Cue>,
    watch: Watch,
    growth: Growth,
    last_action: Option<Range<u64>>,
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
    let opening = story.opening();
    let mut stage = ActionCompiler::new(story, report);
    stage.story = &opening;
    let mut scenario = base.cloned().map_or_else(|| cast(&mut stage), Ok)?;
    let (threads, watch) = threads(story, &mut stage, &mut scenario)?;
    stage.story = story;
    let cursor = Cursor::new(&scenario, story.scope.limits()).map_err(|error| locate(&opening, &scenario, error))?;
    let growth = Growth::default();
    let mut rehearsal = Rehearsal { stage, scenario, cursor, cues: Vec::new(), watch, growth, last_action: None };
    for (member, is_established) in opening.consumers.iter().zip(established::of_consumers(&opening)) {
        let of_group = clients::group_configs(&member.options, is_established);
        for command in of_group.into_iter().chain(resting::commands(&opening, member)?) {
            // Every member asks for the commands of its group.
            if rehearsal.scenario.script.iter().all(|entry| entry.command != command) {
                rehearsal.give(command, None, member.place).await?;
            }
        }
    }
    rehearsal.play(threads).await?;
    let rest = rehearsal.rest().await;
    // A figure with a known end may not have been simulated at all, and its logs would then seem empty.
    if story.consumers.iter().any(|consumer| consumer.options.of_consumer().has_offset()) {
        rehearsal.watch.run(&mut rehearsal.cursor, resting::AFTER_RESET.0, None).await;
    }
    resting::check_reached(story, &rehearsal.cursor.simulation, rehearsal.stage.report);
    rehearsal.report_refusals();
    let Rehearsal { scenario, cues, last_action, .. } = rehearsal;
    Ok(Rehearsed { scenario, cues, rest, last_action: last_action.unwrap_or_default() })
}

/// Returns the scenario without its script. This needs no simulation.
pub fn initial_state(story: &Story) -> Result<Scenario, Diagnostic> {
    let (opening, mut report) = (story.opening(), Reporter::default());
    let mut stage = ActionCompiler::new(&opening, &mut report);
    let mut scenario = cast(&mut stage)?;
    threads(story, &mut stage, &mut scenario)?;
    Ok(scenario)
}

/// The scenario with the clients that are there from the start.
fn cast(stage: &mut ActionCompiler<'_>) -> Result<Scenario, Diagnostic> {
    let (story, mut scenario) = (stage.story, cluster::scenario(stage.story));
    for thing in &story.producers {
        let mut spec = clients::producer(story, &thing.name, &thing.options, stage.report)?;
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
        match clients::consumer(story, &thing.name, &thing.options, is_established, stage.report)? {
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

/// Every time starts a thread. A stream that is a producer's first action, without a time, becomes its workload.
fn threads<'a>(
    story: &'a Story,
    stage: &mut ActionCompiler<'_>,
    scenario: &mut Scenario,
) -> Result<(Vec<Thread<'a>>, Watch), Diagnostic> {
    let (opening, mut threads, mut watch) = (stage.story, Vec::new(), Watch::new(story));
    watch.has_established_group = scenario.consumers.iter().any(|it| it.established && !it.subscribe.is_empty());
    let mut thread = Thread { due: if story.defaults() == "keys" { SECOND } else { BEAT }, ..Thread::default() };
    for act in story.played() {
        let is_first =
            |name: &String| opening.acts_of(act.role, name).next().is_some_and(|first| first.place == act.place);
        if let When::At(due) = act.when {
            threads.push(std::mem::replace(&mut thread, Thread { due, ..Thread::default() }));
        }
        if act.when != When::NextLine || !act.is(Verb::Send) || !act.is_stream() || !act.subjects.iter().all(is_first) {
            thread.acts.push_back(act);
            continue;
        }
        for spec in scenario.producers.iter_mut().filter(|spec| act.subjects.contains(&spec.name)) {
            if let Some(Command::SetWorkload { workload: Some(workload), .. }) =
                stage.on_producer(act, &spec.name)?.pop()
            {
                let length = sending::length(&workload);
                check_end(story, length.unwrap_or(0), act.place)?;
                watch.expect(length.unwrap_or(0));
                if thread.acts.is_empty() {
                    thread.due = thread.due.max(length.unwrap_or(5 * SECOND));
                }
                spec.workload = Some(workload);
            }
        }
    }
    threads.push(thread);
    Ok((threads, watch))
}

/// A stream may outlast a script that has an end of its own.
fn check_end(story: &Story, end: u64, place: Place) -> Result<(), Diagnostic> {
    let has_own_end = !story.infers && (story.scope.is_playground || story.options.of_figure().until.is_some());
    if has_own_end { Ok(()) } else { check_time(story, end, place) }
}

impl Rehearsal<'_> {
    async fn play(&mut self, mut threads: Vec<Thread<'_>>) -> Result<(), Diagnostic> {
        let story = self.stage.story;
        while let Some(index) =
            (0..threads.len()).filter(|it| !threads[*it].acts.is_empty()).min_by_key(|it| threads[*it].due)
        {
            let (act, now) = (threads[index].acts[0], threads[index].due);
            let is_held = story.infers && threads[..index].iter().any(|other| other.holds_up(act, now));
            let thread = &mut threads[index];
            let position = act.position.filter(|_| !thread.has_had_prelude);
            self.advance(now, position, act.place).await?;
            let is_pending = |index| self.is_pending(&self.cues[index]);
            let is_early = index == 0 && waits::is_before_groups(story, act, &self.scenario, &self.cursor);
            if is_early || is_held || (now < thread.deadline && thread.awaited.clone().any(is_pending)) {
                thread.due += BEAT;
                continue;
            }
            if let Some(due) = self.growth.holds_up(story, act, thread.follows_growth, &self.cursor) {
                thread.due = due;
                continue;
            }
            let first = self.cues.len();
            self.time(act, now..now);
            if !std::mem::take(&mut thread.has_had_prelude) {
                for name in &act.subjects {
                    for command in self.stage.prelude(act, name, &self.cursor)? {
                        self.give(command, position, act.place).await?;
                    }
                }
                thread.has_had_prelude = self.cues.len() > first;
            }
            let (pause, patience) = if thread.has_had_prelude {
                (
                    if act.role == Role::Broker {
                        5 * SECOND
                    } else if act.is(Verb::Restart) {
                        SECOND
                    } else {
                        BEAT
                    },
                    WAIT_MAX,
                )
            } else {
                thread.acts.pop_front();
                thread.follows_growth = act.grows();
                self.growth.note(act);
                let length = self.perform(act, position).await?;
                self.time(act, now..now + length);
                let (pause, patience) = thread.acts.front().map_or((0, 0), |next| gap(act, next));
                (length.max(pause), patience)
            };
            (thread.due, thread.deadline, thread.awaited) = (now + pause, now + patience, first..self.cues.len());
        }
        Ok(())
    }

    /// Returns the time at which the run shows its result.
    async fn rest(&mut self) -> u64 {
        let story = self.stage.story;
        let rest = self.watch.rest(&mut self.cursor, &self.stage).await;

        // New partitions have no result until the clients use them, so a figure that ends with them waits for that.
        let ends_with_growth = story.played().last().is_some_and(Act::grows) && !rest::has_known_end(story);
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
        if self.stage.story.played().last().is_some_and(|last| last.place == act.place) {
            self.last_action.get_or_insert(span.clone()).end = span.end;
        }
    }

    /// Returns how long the action lasts.
    async fn perform(&mut self, act: &Act, position: Option<u64>) -> Result<u64, Diagnostic> {
        let (story, now, is_wait) = (self.stage.story, self.cursor.now().0, act.verb.does == Verb::Wait);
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
            volume::check(&self.scenario, time, self.stage.story)?;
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

/// Returns the minimum time between two actions, and how long the second action waits for the first to finish.
pub fn gap(act: &Act, next: &Act) -> (u64, u64) {
    let is_chained = next.when == When::Chained;
    let pause = match act.verb.does {
        _ if act.verb.does == Verb::Wait || next.verb.does == Verb::Wait => 0,
        _ if act.grows() => 2 * SECOND,
        _ if act.role == Role::Producer => {
            if is_chained || act.subjects == next.subjects {
                BEAT
            } else {
                SECOND / 2
            }
        }
        Verb::AddConsumer
        | Verb::Leave
        | Verb::LeaveGroup
        | Verb::Restart
        | Verb::Kill
        | Verb::KillLeader
        | Verb::FailRack
        | Verb::Start
        | Verb::Stop
            if !is_chained =>
        {
            SETTLING
        }
        _ => SECOND,
    };
    (pause, if is_chained || act.subjects == next.subjects { WAIT_MAX } else { SECOND })
}
