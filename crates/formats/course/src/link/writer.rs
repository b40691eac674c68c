//! Saving a run as a link: the engine's sequence numbers become positions within their instants.

use std::rc::Rc;

use engine::timeline::TimedCommand;
use engine::{Moment, Observer, Scenario, Time, Timeline};

use super::cursor::Cursor;
use super::{ENGINE_VERSION, Position, SavedCommand, Shared, Within, encode, scenario_hash};

/// Writes links. A page that writes one after every change keeps its writer, which remembers the positions of the
/// commands: finding those ahead of the playhead takes a run from the start.
#[derive(Clone, Debug, Default)]
pub struct LinkWriter {
    scenario_hash: u32,
    known: Vec<(TimedCommand, Position)>,
}

impl LinkWriter {
    /// The link of a timeline at its current moment. `head` gives the scenario's name, the lesson, the settings and
    /// the view; its other fields are replaced.
    ///
    /// `entries_before` returns how many entries the run processed before an instant.
    /// Wherever it returns `None`, the entries are counted by running the scenario again.
    pub fn write<O: Observer>(
        &mut self,
        head: Shared,
        timeline: &Timeline<O>,
        entries_before: impl Fn(Time) -> Option<u64>,
    ) -> String {
        let (scenario, commands) = (timeline.scenario(), timeline.commands());
        let hash = scenario_hash(scenario);
        let unchanged = self.known.iter().zip(commands).take_while(|((known, _), timed)| known == *timed).count();
        self.known.truncate(if hash == self.scenario_hash { unchanged } else { 0 });
        self.scenario_hash = hash;

        let counted = |Moment { time, sequence }| {
            let entries = sequence.checked_sub(entries_before(time)?)?;
            Some(Position { time, within: Within::Entries(entries) })
        };
        for timed in &commands[self.known.len()..] {
            let position = match timed.moment {
                Moment { time, sequence: 0 } => Some(Position { time, within: Within::End }),
                Moment { time, sequence } => counted(Moment { time, sequence: sequence - 1 }),
            };
            let Some(position) = position else { break };
            self.known.push((timed.clone(), position));
        }
        if self.known.len() < commands.len() {
            self.known = commands.iter().cloned().zip(count_again(scenario, commands).1).collect();
        }

        let now = timeline.moment();
        let moment = if timeline.peek().is_none_or(|next| next.time > now.time) {
            Position { time: now.time, within: Within::End }
        } else {
            counted(now).unwrap_or_else(|| count_playhead(scenario, commands, now))
        };
        let saved = |(timed, moment): &(TimedCommand, Position)| SavedCommand {
            moment: *moment,
            command: Rc::clone(&timed.command),
        };
        let commands = self.known.iter().map(saved).collect();
        let dropped = Vec::new();
        encode(&Shared { engine: ENGINE_VERSION, scenario_hash: Some(hash), commands, moment, dropped, ..head })
    }
}

/// Runs a scenario up to its last command, and returns the positions of the commands.
fn count_again(scenario: &Scenario, commands: &[TimedCommand]) -> (Cursor, Vec<Position>) {
    let mut cursor = Cursor::new(scenario).expect("a timeline is running this scenario");
    let mut positions = Vec::with_capacity(commands.len());
    for TimedCommand { moment: Moment { time, sequence }, command } in commands {
        cursor.run_to_command(Position { time: *time, within: Within::Sequence(*sequence) });
        let within = if *sequence == 0 { Within::End } else { Within::Entries(cursor.entries()) };
        positions.push(Position { time: *time, within });
        cursor.apply(command);
    }
    (cursor, positions)
}

fn count_playhead(scenario: &Scenario, commands: &[TimedCommand], now: Moment) -> Position {
    let earlier = commands.partition_point(|timed| timed.moment.time < now.time);
    let (mut cursor, _) = count_again(scenario, &commands[..earlier]);
    cursor.enter(now.time);
    Position { time: now.time, within: Within::Entries(now.sequence.saturating_sub(cursor.moment().sequence)) }
}
