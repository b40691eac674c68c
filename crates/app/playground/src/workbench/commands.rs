//! Applies several commands as one move, and writes it into the script. What was due later stays.

use std::ops::Range;

use engine::command::Status;
use engine::timeline::TimedCommand;
use engine::{Command, Duration, InputError, Moment, Time, Timeline};
use figure::script::Writer;
use player::{Player, Position, RunStats};

use super::document::Document;

/// How long a recorded run goes on after its last key moment.
const RESULT_SHOWN: Duration = Duration::from_secs(5);
/// How long a restart waits for `close()`: its default timeout, and a second more.
const CLOSE_WAIT: Duration = Duration::from_secs(31);
/// The queue entries that this wait may take.
const CLOSE_ENTRIES_MAX: usize = 100_000;
/// The times that are easiest to read in a script are multiples of these, in microseconds.
const ROUND_TIMES: [u64; 3] = [100_000, 10_000, 1_000];

/// How a move is given and written.
#[derive(Clone, Copy)]
pub struct Manner<'a> {
    /// The line that it was asked for with.
    pub wording: Option<&'a str>,
    /// It becomes the button of a recorded step, which gives each command as soon as the one before has returned.
    pub starts_step: bool,
}

/// Moves the playhead to where a move is made: a round time after the present instant, but before anything else
/// happens. Only a user who has paused within an instant stays there.
pub fn settle(player: &mut Player, is_recording: bool) {
    let (run, now) = (player.timeline(0), player.now());
    let is_shared = run.later_commands().first().is_some_and(|next| next.moment.time == now)
        || run.scenario().script.iter().any(|entry| entry.at.0 == now.0);
    if player.is_playing() || is_recording || is_shared || now == Time::ZERO {
        finish_instant(player);
    }
    let next = player.runs.timelines().iter().filter_map(Timeline::peek).map(|next| next.time).min();
    let mut round = ROUND_TIMES.iter().map(|unit| Time(now.0.next_multiple_of(*unit)));
    if let Some(time) = round.find(|time| next.is_none_or(|next| *time < next))
        && player.timeline(0).now() < time
    {
        player.runs.go(Position::after(time));
    }
}

fn finish_instant(player: &mut Player) {
    if player.runs.timelines().iter().any(is_within_instant) {
        player.runs.go(Position::after(player.now()));
    }
}

fn is_within_instant(run: &Timeline<RunStats>) -> bool {
    run.peek().is_some_and(|next| next.time <= run.now())
}

/// Applies the commands to all runs and plays, so that what follows can be watched. Returns their numbers.
pub fn give(
    player: &mut Player,
    document: &mut Document,
    commands: &[Command],
    manner: Manner<'_>,
) -> Result<Range<u64>, InputError> {
    let (first, mut rest) = (player.timeline(0).applied_commands().len(), commands);
    while !rest.is_empty() {
        let at_once;
        (at_once, rest) = rest.split_at(without_waiting(rest, manner));
        let numbers = give_at_once(player, document, at_once, manner)?;
        if !rest.is_empty() {
            wait_for(player, numbers);
            settle(player, true);
        }
    }
    player.play();
    Ok(first as u64..player.timeline(0).applied_commands().len() as u64)
}

/// How many of these commands can be given together. A client only starts once the earlier consumers have closed, and
/// once the topics of its line exist, or else it would create them with the broker's defaults.
fn without_waiting(commands: &[Command], manner: Manner<'_>) -> usize {
    let is_awaited = |command: &Command| match command {
        Command::CreateTopic { .. } => manner.wording.is_some(),
        _ => matches!(command, Command::CloseConsumer { .. }),
    };
    let is_start = |command: &Command| {
        matches!(
            command,
            Command::Producer(_) | Command::Consumer(_) | Command::ShareConsumer(_) | Command::AlterGroupConfigs { .. }
        )
    };
    let awaited = commands.iter().position(is_awaited).unwrap_or(commands.len());
    commands[awaited..].iter().position(is_start).map_or(commands.len(), |start| awaited + start)
}

/// At the end of an instant, each command comes after the immediate effects of the one before, as in a script.
fn give_at_once(
    player: &mut Player,
    document: &mut Document,
    commands: &[Command],
    manner: Manner<'_>,
) -> Result<Range<u64>, InputError> {
    let run = player.timeline(0);
    let (writer, first, is_within) =
        (Writer::new(run, &document.script.text), run.applied_commands().len(), is_within_instant(run));
    let futures = Vec::from_iter(player.runs.timelines().iter().map(|run| run.later_commands().to_vec()));
    for (index, command) in commands.iter().enumerate() {
        if !is_within && !manner.starts_step {
            finish_instant(player);
        }
        if manner.starts_step && index + 1 < commands.len() {
            player.pause();
        } else {
            player.play();
        }

        player.act(None, command)?;
    }
    player.runs.timelines_mut().iter_mut().zip(&futures).for_each(|(run, future)| run.continue_with(future));
    let run = player.timeline(0);
    document.write(&writer.lines(&run.applied_commands()[first..], manner.wording), has_future(run, document));
    Ok(first as u64..run.applied_commands().len() as u64)
}

/// Writes commands that a run has already been given, such as those of a terminal command.
pub fn write_given(run: &Timeline<RunStats>, document: &mut Document, commands: &[TimedCommand]) {
    let mut copy = run.clone();
    for instant in commands.chunk_by(|one, other| one.moment.time == other.moment.time) {
        let Moment { time, sequence } = instant[0].moment;
        copy.seek_moment(Moment { time, sequence: sequence.saturating_sub(1) });
        let lines = Writer::new(&copy, &document.script.text).lines(instant, None);
        document.write(&lines, has_later_lines(&copy, document));
    }
}

fn has_future(run: &Timeline<RunStats>, document: &Document) -> bool {
    !run.later_commands().is_empty() || has_later_lines(run, document)
}

fn has_later_lines(run: &Timeline<RunStats>, document: &Document) -> bool {
    let is_scripted = document.script.base.is_none() && run.scenario().script.iter().any(|it| it.at.0 > run.now().0);
    is_scripted || document.script.last_time() > Some(run.now())
}

/// Idle time passes quickly, so a run that played on would reach its end while the author thinks about the caption.
pub fn pause_at_result(player: &mut Player) {
    let last = player.key_moments().iter().map(|moment| moment.time).fold(player.now(), Ord::max);
    player.play_until((last + RESULT_SHOWN).min(player.runs.horizon()));
}

/// Lets simulated time pass until these commands have returned.
fn wait_for(player: &mut Player, numbers: Range<u64>) {
    let deadline = player.now() + CLOSE_WAIT;
    player.runs.operate(|timeline| {
        for _ in 0..CLOSE_ENTRIES_MAX {
            let has_returned =
                |number: u64| timeline.outcome(number).is_some_and(|outcome| outcome.status != Status::Pending);
            if numbers.clone().all(has_returned) || timeline.peek().is_none_or(|next| next.time > deadline) {
                break;
            }
            timeline.step_entry();
        }
    });
}
