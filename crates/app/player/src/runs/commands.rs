//! Changes what happens in the runs: commands, tools that move a timeline by themselves, undo and branches.

use engine::{Command, InputError, Outcome, Timeline};
use moves::variation;
use run_stats::RunStats;

use super::{EXTENSION, Runs};

impl Runs {
    /// Acts on one side, or on all. In the past this sets the future aside. While playing, what follows is left to
    /// be watched and the outcome is pending; while paused, what follows without simulated time passing is done.
    ///
    /// # Errors
    /// The first side's error; sides before it have acted.
    pub(crate) fn act(
        &mut self,
        side: Option<usize>,
        command: &Command,
        is_playing: bool,
    ) -> Result<Vec<Outcome>, InputError> {
        self.align();
        self.is_edited.set(true);
        let mut outcomes = Vec::new();
        let sides = (0..self.timelines.len()).filter(|index| side.is_none_or(|side| side == *index));
        let adapted =
            |index| (index, if side.is_some() { vec![command.clone()] } else { self.adapted(command, index) });
        for (index, commands) in sides.map(adapted).collect::<Vec<_>>() {
            let run = &mut self.timelines[index];
            let mut last = None;
            for command in commands {
                last = Some(if is_playing { Outcome::pending(run.submit(command)?) } else { run.act(command)? });
            }
            outcomes.extend(last);
        }
        self.extend();
        self.revision += 1;
        Ok(outcomes)
    }

    /// What a command for all sides means on one. It may come from the picture of any of them.
    fn adapted(&self, command: &Command, side: usize) -> Vec<Command> {
        if self.timelines.len() == 1 {
            return vec![command.clone()];
        }
        // Runs of one scenario differ in what their commands have added.
        let is_shared = self.timelines.iter().all(|run| run.scenario() == self.timelines[0].scenario());
        let setup = |run: &Timeline<RunStats>| {
            if is_shared { variation::with_added(run.scenario(), run.commands()) } else { run.scenario().clone() }
        };
        let setups: Vec<_> = self.timelines.iter().map(setup).collect();
        let origin = setups.iter().position(|setup| variation::is_written_for(setup, command)).unwrap_or(0);
        if origin == side {
            return vec![command.clone()];
        }
        let from = &self.timelines[origin];
        variation::Carrier::after(&setups[origin], &setups[side], from.commands(), from.moment())
            .adapt(self.now, command)
    }

    /// Lets `work` use every side in turn. Simulated time may pass; afterwards all sides are at the latest of
    /// their times. Returns a result for each side.
    pub fn operate<R>(&mut self, work: impl FnMut(&mut Timeline<RunStats>) -> R) -> Vec<R> {
        self.align();
        self.is_edited.set(true);
        let results = self.timelines.iter_mut().map(work).collect();
        let now = self.timelines.iter().map(|run| run.now()).max().map_or(self.now, |now| now.max(self.now));
        for run in &mut self.timelines {
            if run.now() < now {
                run.seek(now);
            }
        }
        self.extend_to(now + EXTENSION);
        self.settle(now);
        results
    }

    /// Follows timelines that a tool is still moving. The picture stays, because a new one would need a new look-ahead.
    pub(crate) fn follow_timelines(&mut self) {
        self.now = self.timelines.iter().map(Timeline::now).min().unwrap_or(self.now);
        self.extend_to(self.now);
    }

    /// Continues with another version of the same runs.
    pub(crate) fn adopt(&mut self, other: Runs) {
        let position = other.position();
        self.timelines = other.timelines;
        self.is_edited.set(true);
        self.go(position);
    }

    /// Takes back the last command of one side, or of all; false if there was none.
    pub fn undo(&mut self, side: Option<usize>) -> bool {
        let mut undone = false;
        for (index, run) in self.timelines.iter_mut().enumerate() {
            if side.is_none_or(|side| side == index) {
                undone |= run.undo();
            }
        }
        if undone {
            self.is_edited.set(true);
            let now = self.timelines.iter().map(|run| run.now()).min().unwrap_or(self.now);
            self.rewind(now);
        }
        undone
    }

    /// Goes on with a branch of a side; the other sides go to its time. False if there is no such branch.
    pub fn open_branch(&mut self, side: usize, id: u64) -> bool {
        let opened = self.timelines[side].open_branch(id);
        if opened {
            self.is_edited.set(true);
            let now = self.timelines[side].now();
            self.rewind(now);
        }
        opened
    }
}

#[cfg(test)]
mod tests {
    use engine::{Duration, Scenario, Time};

    use crate::Player;

    #[test]
    fn all_sides_go_to_the_latest_time_that_work_has_led_to() {
        let sides = vec![(Scenario::empty(1), Vec::new()), (Scenario::empty(1), Vec::new())];
        let mut player = Player::new(sides).expect("an empty scenario is valid");
        let mut lengths = [Duration::from_millis(20), Duration::from_millis(50)].into_iter();
        let results = player.runs.operate(|timeline| {
            let until = timeline.now() + lengths.next().expect("there are two sides");
            timeline.advance_to(until);
            until
        });
        assert_eq!(results, [Time::from_millis(20), Time::from_millis(50)]);
        assert_eq!(player.now(), Time::from_millis(50));
        assert_eq!([0, 1].map(|side| player.timeline(side).now()), [player.now(); 2]);
    }
}
