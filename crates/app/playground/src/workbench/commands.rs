//! Applies several commands as one action.

use std::ops::Range;

use engine::command::Status;
use engine::{Command, Duration, InputError};
use player::Player;

use crate::recording::finish_instant;

/// How long a recorded run goes on after its last key moment.
const RESULT_SHOWN: Duration = Duration::from_secs(5);
/// How long a restart waits for `close()`: its default timeout, and a second more.
const CLOSE_WAIT: Duration = Duration::from_secs(31);
/// The queue entries that this wait may take.
const CLOSE_ENTRIES_MAX: usize = 100_000;

/// Applies the commands to all runs and plays, so that what follows can be watched. Returns their numbers.
///
/// In a recording, each command comes after everything else in its instant, as it will in the lesson file. The caller
/// finishes the instant of the first one, before it takes the undo step.
pub fn give(player: &mut Player, commands: &[Command], is_recording: bool) -> Result<Range<u64>, InputError> {
    let (mut numbers, mut closing) = (None::<Range<u64>>, Vec::new());
    for command in commands {
        if matches!(command, Command::Consumer(_) | Command::ShareConsumer(_)) && !closing.is_empty() {
            wait_for(player, &std::mem::take(&mut closing));
        }
        if is_recording && numbers.is_some() {
            finish_instant(player);
        }
        player.play();
        let number = player.act(None, command)?.first().map_or(0, |outcome| outcome.command);
        closing.extend(matches!(command, Command::CloseConsumer { .. }).then_some(number));
        numbers.get_or_insert(number..number).end = number + 1;
    }
    player.play();
    if is_recording {
        pause_at_result(player);
    }
    Ok(numbers.unwrap_or_default())
}

/// Idle time passes quickly, so a run that played on would reach its end while the author thinks about the caption.
fn pause_at_result(player: &mut Player) {
    let last = player.key_moments().iter().map(|moment| moment.time).fold(player.now(), Ord::max);
    player.play_until((last + RESULT_SHOWN).min(player.runs.horizon()));
}

/// Lets simulated time pass until these commands have returned.
fn wait_for(player: &mut Player, numbers: &[u64]) {
    let deadline = player.now() + CLOSE_WAIT;
    player.runs.operate(|timeline| {
        for _ in 0..CLOSE_ENTRIES_MAX {
            let has_returned =
                |number: &u64| timeline.outcome(*number).is_some_and(|outcome| outcome.status != Status::Pending);
            if numbers.iter().all(has_returned) || timeline.peek().is_none_or(|next| next.time > deadline) {
                break;
            }
            timeline.step_entry();
        }
    });
}
