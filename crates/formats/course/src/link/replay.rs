//! Opening a link: its commands and playhead are placed in this engine's run, with a notice for each difference.

use std::rc::Rc;

use engine::limits::{PLAYER_BYTES_MAX, TIME_MAX};
use engine::timeline::TimedCommand;
use engine::{InputError, Moment, Scenario, Simulation, Time};
use secrets::Dropped;

use super::corrections::engine_may_differ;
use super::cursor::Cursor;
use super::{ENGINE_VERSION, Position, Shared, Within, comparison, has_hash};
use crate::settings::{Settings, Side};

/// Settings that are tried as the cause of an error; each try validates the scenario again.
const SUSPECTS_MAX: usize = 64;

/// What a timeline needs to show a link.
#[derive(Clone, Debug, PartialEq)]
pub struct Replay {
    /// The scenario with the link's settings applied. The sequence numbers below are valid only for it; on any other
    /// scenario, such as the second side of a comparison, use [`engine::timeline::by_time`].
    pub scenario: Scenario,
    /// The link's [`comparison()`], which replaces the one in its settings.
    pub compare: Option<Side>,
    /// The commands, for `Timeline::with_commands`.
    pub commands: Vec<TimedCommand>,
    /// The playhead, for `Timeline::seek_moment`. The sequence number `u64::MAX` means the end of the instant.
    pub moment: Moment,
    /// Why the run may differ from the one that was saved, in sentences. Empty if it replays exactly.
    pub notices: Vec<String>,
}

/// Queue entries between two checks of the memory limit.
const ENTRIES: usize = 16;

/// Places a link's commands and playhead at once, for a player; see [`Placing::new`].
///
/// # Errors
/// As for [`Placing::new`].
pub fn replay(shared: &Shared, scenario: &Scenario) -> Result<Replay, InputError> {
    Ok(Placing::new(shared.clone(), scenario)?.finish(PLAYER_BYTES_MAX))
}

/// Places a link's commands and playhead in steps, because that means simulating the run up to them.
pub struct Placing {
    shared: Shared,
    scenario: Scenario,
    cursor: Cursor,
    playhead: Playhead,
    commands: Vec<TimedCommand>,
    /// The times of the commands whose exact point no longer exists.
    moved: Vec<Time>,
}

impl Placing {
    /// `scenario` is the one that the link names, without any settings.
    ///
    /// # Errors
    /// A setting or comparison does not fit the scenario, the result is invalid, or a time is out of range.
    pub fn new(mut shared: Shared, scenario: &Scenario) -> Result<Placing, InputError> {
        check_times(&shared)?;
        let commands = by_time(&shared, 0);
        // A lesson's settings do not reach a group that only commands start.
        let reached = if shared.lesson.is_some() { &[] } else { &commands[..] };
        shared.settings.compare = comparison(&shared.settings, &shared.settings.added(scenario, reached).whole);
        let start = |settings: &Settings| start(settings, scenario, &commands);
        let (scenario, cursor) =
            start(&shared.settings).map_err(|error| blame(&shared.settings, &|it| start(it).err(), error))?;
        let playhead = Playhead::new(shared.moment);
        Ok(Placing { shared, scenario, cursor, playhead, commands: Vec::new(), moved: Vec::new() })
    }

    /// Works toward the next command or the playhead, for a few queue entries. True once all are placed.
    ///
    /// No run of at most `bytes_max` gets past the point where the logs alone are that large. What lies beyond it is
    /// placed by time, without simulating.
    pub fn advance(&mut self, bytes_max: u64) -> bool {
        let Placing { cursor, playhead, .. } = self;
        let left = &self.shared.commands[self.commands.len()..];
        if cursor.log_bytes() > bytes_max {
            self.commands.extend(by_time(&self.shared, self.commands.len()));
            return true;
        }
        let saved = left.first();
        if playhead.pending.is_some() && saved.is_none_or(|saved| playhead.moment.time < saved.moment.time) {
            if cursor.approach(playhead.moment.time, ENTRIES) {
                playhead.place(cursor);
            }
            return false;
        }
        let Some(saved) = saved else { return true };
        if cursor.approach(saved.moment.time, ENTRIES) {
            if !cursor.run_to_command(saved.moment) {
                self.moved.push(saved.moment.time);
            }
            let moment = cursor.apply(&saved.command);
            self.commands.push(TimedCommand { moment, command: Rc::clone(&saved.command) });
        }
        false
    }

    /// Places everything at once.
    pub fn finish(mut self, bytes_max: u64) -> Replay {
        while !self.advance(bytes_max) {}
        self.replay()
    }

    /// The simulated time that it has reached, and the time that it has to reach.
    pub fn times(&self) -> (Time, Time) {
        let last = self.shared.commands.last().map_or(Time::ZERO, |saved| saved.moment.time);
        (self.cursor.moment().time, last.max(self.shared.moment.time))
    }

    /// The result, once [`Placing::advance`] has returned true.
    pub fn replay(&self) -> Replay {
        let mut notices = origin_notices(&self.shared, &self.scenario);
        notices.extend(moved_notice(&self.moved));
        if self.playhead.has_moved {
            let time = self.shared.moment.time;
            notices.push(format!(
                "The event that this link points to no longer exists, so the link opens at the saved time, {time}."
            ));
        }
        Replay {
            scenario: self.scenario.clone(),
            compare: self.shared.settings.compare.clone(),
            commands: self.commands.clone(),
            moment: self.playhead.moment,
            notices,
        }
    }
}

/// The playhead while it is being placed.
struct Playhead {
    moment: Moment,
    /// Its point within the instant, until that has been looked up.
    pending: Option<Within>,
    has_moved: bool,
}

impl Playhead {
    fn new(Position { time, within }: Position) -> Playhead {
        let (sequence, pending) = match within {
            Within::Entries(0) | Within::Sequence(0) if time == Time::ZERO => (0, None),
            // These need no counting, so the run up to the playhead is not simulated twice.
            Within::End | Within::Sequence(0 | u64::MAX) => (u64::MAX, None),
            counted => (u64::MAX, Some(counted)),
        };
        Playhead { moment: Moment { time, sequence }, pending, has_moved: false }
    }

    /// Looks the playhead up. All commands of its instant must have been applied.
    fn place(&mut self, cursor: &mut Cursor) {
        let Some(within) = self.pending.take() else { return };
        cursor.enter(self.moment.time);
        cursor.run_within_instant(u64::MAX);
        match cursor.sequence_of(within).filter(|sequence| *sequence <= cursor.moment().sequence) {
            Some(sequence) => self.moment.sequence = sequence,
            None => self.has_moved = true,
        }
    }
}

/// A link's commands from an index on, placed by their times alone.
fn by_time(shared: &Shared, first: usize) -> Vec<TimedCommand> {
    let timed = shared.commands[first..].iter().map(|saved| TimedCommand {
        moment: Moment { time: saved.moment.time, sequence: 0 },
        command: Rc::clone(&saved.command),
    });
    timed.collect()
}

/// The scenario of the first side and a cursor at its start. The other sides are only checked.
fn start(
    settings: &Settings,
    scenario: &Scenario,
    commands: &[TimedCommand],
) -> Result<(Scenario, Cursor), InputError> {
    let first = settings.apply(scenario)?;
    let cursor = Cursor::new(&first)?;
    let added = settings.added(scenario, commands);
    for other in settings.apply_compare(&added.whole)? {
        Simulation::new(&added.undeclare(&other))?;
    }
    Ok((first, cursor))
}

/// Names the setting without which an error goes away. The engine's errors only know the resulting scenario.
fn blame(settings: &Settings, error_of: &dyn Fn(&Settings) -> Option<InputError>, mut error: InputError) -> InputError {
    let is_cause = |(name, _): &(String, String)| {
        let mut others = settings.clone();
        others.set(name, "").is_ok() && error_of(&others).as_ref() != Some(&error)
    };
    if let Some((name, _)) = settings.entries().into_iter().take(SUSPECTS_MAX).find(is_cause) {
        error.message = format!("The link's setting \"{name}\" cannot be applied to its scenario. {}", error.message);
    }
    error
}

fn check_times(shared: &Shared) -> Result<(), InputError> {
    let positions = shared.commands.iter().map(|saved| saved.moment).chain([shared.moment]);
    if positions.map(|position| position.time).all(|time| time <= TIME_MAX) {
        return Ok(());
    }
    let limit = units::period(TIME_MAX.0);
    Err(InputError::new("link.broken", format!("This link points to a time beyond the simulation's limit of {limit}.")))
}

/// What has changed since the link was saved.
fn origin_notices(shared: &Shared, scenario: &Scenario) -> Vec<String> {
    let mut notices = Vec::new();
    if engine_may_differ(shared, scenario) {
        notices.push(format!(
            "This link was saved with version {} of the simulation engine, and this is version {ENGINE_VERSION}. \
             The run may differ from the one that was shared.",
            shared.engine
        ));
    }
    if shared.scenario_hash.is_some_and(|saved| !has_hash(scenario, saved)) {
        notices.push(format!(
            "The scenario \"{}\" has changed since this link was saved. The run may differ from the one that was shared.",
            scenario.name
        ));
    }
    let mut dropped = Dropped::default();
    shared.dropped.iter().for_each(|name| dropped.add(name));
    notices.extend(dropped.notice());
    notices
}

fn moved_notice(times: &[Time]) -> Option<String> {
    let first = times.first()?;
    let what = match times.len() {
        1 => format!("The command at {first} could not be replayed at its exact saved position, so it was"),
        count => format!(
            "{count} commands, the first at {first}, could not be replayed at their exact saved positions, so they were"
        ),
    };
    Some(format!("{what} placed by time. The run may differ from the one that was shared."))
}
