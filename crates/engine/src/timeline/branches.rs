//! Branches: the futures that are saved when a command is applied in the past.

use protocol::ids::Moment;
use protocol::limits::BRANCHES_MAX;
use serde::Serialize;

use super::{Observer, TimedCommand, Timeline, by_time};

/// A future that was saved when a command was applied in the past.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Branch"))]
pub struct BranchInfo {
    /// The id to pass to [`Timeline::open_branch`].
    pub id: u64,
    /// The moment at which it diverged.
    pub forked: Moment,
    /// How far it had been run.
    pub end: Moment,
    /// The number of commands after the fork.
    pub command_count: u64,
}

#[derive(Clone, Debug)]
struct Branch {
    info: BranchInfo,
    commands: Vec<TimedCommand>,
    /// Whether the sequence numbers in `info` hold. They don't after the scenario has changed.
    is_placed: bool,
}

/// The branches, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Branches {
    list: Vec<Branch>,
    next_id: u64,
}

impl Branches {
    /// The same branches for a changed scenario, in which only times keep their meaning.
    pub fn by_time(&self, adapt: &dyn Fn(Vec<TimedCommand>) -> Vec<TimedCommand>) -> Branches {
        let at = |moment: Moment| Moment { sequence: 0, ..moment };
        let unplaced = |Branch { info, commands, .. }: &Branch| Branch {
            info: BranchInfo { forked: at(info.forked), end: at(info.end), ..*info },
            commands: adapt(by_time(commands)),
            is_placed: false,
        };
        Branches { list: self.list.iter().map(unplaced).collect(), next_id: self.next_id }
    }

    /// The commands of all branches.
    pub fn command_count(&self) -> usize {
        self.list.iter().map(|branch| branch.commands.len()).sum()
    }

    fn push(
        &mut self,
        forked: Moment,
        end: Moment,
        command_count: usize,
        commands: Vec<TimedCommand>,
        is_placed: bool,
    ) {
        let info = BranchInfo { id: self.next_id, forked, end, command_count: command_count as u64 };
        self.next_id += 1;
        self.list.push(Branch { info, commands, is_placed });
        let surplus = self.list.len().saturating_sub(BRANCHES_MAX);
        self.list.drain(..surplus);
    }
}

impl<O: Observer> Timeline<O> {
    /// The saved branches, oldest first.
    pub fn branches(&self) -> Vec<BranchInfo> {
        self.branches.list.iter().map(|branch| branch.info.clone()).collect()
    }

    /// Switches to a branch at its fork, and saves the current future as a branch. Returns false for an unknown id.
    pub fn open_branch(&mut self, id: u64) -> bool {
        let Some((forked, end)) = self.enter_branch(id) else { return false };
        self.seek_moment(end);
        self.seek_moment(forked);
        true
    }

    /// Takes over the commands of a branch without running them, and sets the present future aside. Returns the moments
    /// where the branch forked and where it ended, for [`Timeline::approach`]; `None` if there is no such branch.
    pub fn enter_branch(&mut self, id: u64) -> Option<(Moment, Moment)> {
        let index = self.branches.list.iter().position(|branch| branch.info.id == id)?;
        let Branch { info: BranchInfo { forked, end, .. }, commands, is_placed } = self.branches.list.remove(index);
        let past = |commands: &[TimedCommand]| commands.iter().take_while(|timed| timed.moment <= forked).count();
        let (own, other) = (past(&self.commands), past(&commands));
        if is_placed && self.commands[..own] == commands[..other] {
            self.seek_moment(forked);
            self.set_future_aside(forked);
            self.commands = commands;
            return Some((forked, end));
        }
        // The two runs have no known common prefix, so restart from time 0.
        let left = std::mem::replace(&mut self.commands, commands);
        self.branches.push(Moment { sequence: 0, ..forked }, self.end.max(forked), left.len() - own, left, false);
        self.restore(0);
        self.forget_future();
        let placed = |moment: Moment| if is_placed { moment } else { Moment { sequence: u64::MAX, ..moment } };
        Some((placed(forked), placed(end)))
    }

    /// Replaces the future by these commands, each at the end of its instant, and forgets all branches. Those that
    /// are overdue or exceed the limit on commands are left out.
    pub fn continue_with(&mut self, commands: &[TimedCommand]) {
        let now = self.now();
        self.commands.truncate(self.applied);
        self.commands.extend(by_time(commands).into_iter().filter(|timed| timed.moment.time >= now));
        self.commands.truncate(self.commands_max);
        self.branches = Branches::default();
        self.forget_future();
    }

    /// Moves the future after `moment` into a branch. `moment` is just before the command that was last applied.
    pub(super) fn set_future_aside(&mut self, moment: Moment) {
        let command_count = self.commands.len() - self.applied;
        let has_future = self.end.sequence > moment.sequence || command_count > 0;
        if has_future {
            self.branches.push(moment, self.end, command_count, self.commands.clone(), true);
        }
        self.commands.truncate(self.applied);
        self.cut(moment);
    }

    /// Discards the future without saving a branch.
    pub(super) fn forget_future(&mut self) {
        self.cut(self.moment());
    }

    fn cut(&mut self, moment: Moment) {
        self.checkpoints.truncate(moment.sequence);
        let start = self.checkpoints.at_or_before(moment).moment().sequence;
        self.chunks.truncate(start);
        self.bar.truncate(moment);
        self.end = moment;
        self.logs_at_end = self.usage.logs;
        self.revision += 1;
    }
}
