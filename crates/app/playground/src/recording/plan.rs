//! Divides a run's commands and terminal lines among the steps of a recording.
//!
//! A step's button gives the commands at the step's start and types its terminal lines. A command that was given
//! later in the step goes into the scenario's script, which gives it at its own time.

use std::ops::Range;

use engine::scenario::Scripted;
use engine::timeline::{TimedCommand, by_time};
use engine::{Command, Duration, InputError, Time};
use figure::script::decimal_seconds;
use player::{ConsoleEntry, Player};

use super::{Line, Recording};

/// The shell's limit on `sleep` in one step.
const SLEEP_MAX: Duration = Duration::from_secs(3_600);

/// What the button of a step does.
#[derive(Debug, Default)]
pub struct Action {
    pub commands: Vec<Command>,
    /// Shell commands, with a `sleep` wherever time passed between them.
    pub console: Vec<String>,
    pub run_to: Option<Time>,
}

/// An action for each step, and the commands that come by themselves.
#[derive(Debug, Default)]
pub struct Plan {
    pub actions: Vec<Action>,
    pub script: Vec<Scripted>,
}

/// A terminal line that does the same when it is typed again.
struct Repeatable<'a> {
    /// Its place among the recorded lines.
    index: usize,
    line: &'a Line,
    end: Time,
    /// The run's commands that it gave.
    commands: Range<usize>,
}

/// A checksum of what a terminal command printed.
pub fn output_checksum(entry: &ConsoleEntry) -> u32 {
    super::checksum(entry.output.iter().flat_map(|(_, text)| text.bytes()))
}

impl Plan {
    /// Commands after the last step are left out.
    pub fn of(recording: &Recording, player: &Player) -> Result<Plan, InputError> {
        let commands = player.timeline(0).commands();
        let mut lines = repeatable(&recording.lines, player)?.into_iter().peekable();
        let (mut plan, mut start, mut given) = (Plan::default(), Time::ZERO, 0);
        for step in &recording.steps {
            let (end, until) = (step.time(), step.place.commands_before(commands).max(given));
            let mut action = Action { run_to: (end > start).then_some(end), ..Action::default() };
            let (mut typed, mut clock) = (Vec::new(), start);
            let is_before = |it: &Repeatable| it.line.time < end || (it.line.time == end && it.index < step.lines);
            while let Some(Repeatable { line, end: done, commands, .. }) = lines.next_if(is_before) {
                if line.time >= clock && done <= end && commands.end <= until && line.time.since(start) < SLEEP_MAX {
                    action.console.extend(
                        (line.time > clock).then(|| format!("sleep {}", decimal_seconds(line.time.0 - clock.0))),
                    );
                    action.console.push(line.text.clone());
                    typed.push(commands);
                    clock = done;
                }
            }
            for index in (given..until).filter(|index| !typed.iter().any(|range| range.contains(index))) {
                let (time, command) = (commands[index].moment.time, Command::clone(&commands[index].command));
                let follows_line = typed.iter().any(|range| !range.is_empty() && range.end <= index);
                if time == start && !(follows_line && end > start) {
                    action.commands.push(command);
                } else {
                    plan.script.push(Scripted::new(time.since(Time::ZERO), None, command));
                }
            }
            plan.actions.push(action);
            (start, given) = (end, until);
        }
        Ok(plan)
    }
}

/// Types each line into a replay of the run, and keeps those that print the same and give the same commands. That
/// leaves out lines that were undone, that belong to another branch, or that need the keyboard or an edited file.
fn repeatable<'a>(lines: &'a [Line], player: &Player) -> Result<Vec<Repeatable<'a>>, InputError> {
    let commands = by_time(player.timeline(0).commands());
    let mut lines: Vec<(usize, &Line)> = lines.iter().enumerate().collect();
    lines.sort_by_key(|(_, line)| line.time);
    let scenarios = (0..player.sides()).map(|side| (player.timeline(side).scenario().clone(), Vec::new()));
    let mut replay = Player::new(scenarios.collect())?;
    let (mut found, mut given) = (Vec::new(), 0);
    for (index, line) in lines {
        // Clicks in the same instant may have come before the line or after it, so each position is tried.
        while replay.now() <= line.time {
            let next = commands.get(given).filter(|next| next.moment.time <= line.time);
            if next.is_none_or(|next| next.moment.time == line.time) {
                replay.seek(line.time);
                if let Some((after, count)) = repeat(line, &replay, &commands[given..]) {
                    found.push(Repeatable { index, line, end: after.now(), commands: given..given + count });
                    (replay, given) = (after, given + count);
                    break;
                }
            }
            let Some(next) = next else { break };
            if next.moment.time > replay.now() {
                replay.seek(next.moment.time);
            }
            // A command that no longer applies is skipped, as it is in the run itself.
            replay.act(None, &next.command).ok();
            given += 1;
        }
    }
    Ok(found)
}

/// The replay after a line and the number of commands that it gave, if those are the first of `expected`.
fn repeat(line: &Line, replay: &Player, expected: &[TimedCommand]) -> Option<(Player, usize)> {
    /// The exit status of a mistyped command.
    const NOT_FOUND: i32 = 127;
    let (mut after, before) = (replay.clone(), replay.timeline(0).commands().len());
    let exit = after.run_console(&line.text).exit;
    let made = by_time(after.timeline(0).commands().get(before..)?);
    let is_same = expected.starts_with(&made) && output_checksum(after.terminal.transcript().last()?) == line.output;
    (is_same && exit != NOT_FOUND).then_some((after, made.len()))
}
