//! A player's terminal: tabs that each have a shell and a screen, and share their files.

mod foreground;
mod interpreter;
mod output;
mod tab;

use std::rc::Rc;

use engine::Time;
use kafka_tools::{Activity, Printed, Progress};
use shell::Shell;

use crate::runs::Runs;
pub use foreground::AttachedTerminal;
use foreground::Follower;
pub use interpreter::Interpreter;
use output::{LINES_MAX, Output};
use tab::Tab;

/// Tabs that can be open at once.
const TABS_MAX: usize = 8;

/// A command on the screen, and what it printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleEntry {
    /// Counts up, so it identifies the entry.
    pub number: u64,
    /// When the command started.
    pub time: Time,
    /// The text as it was typed, without secrets.
    pub line: Rc<str>,
    /// The output in the order in which it was written; true marks standard error. Where the sides of a comparison
    /// differ, each has a heading.
    pub output: Rc<[(bool, String)]>,
}

/// The button of a tab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TerminalTab {
    /// From 1. It stays the same while the tab is open.
    pub number: u32,
    /// [`Activity::Done`] at the prompt.
    pub activity: Activity,
    /// The name of its running client in the views.
    pub client: Option<String>,
}

/// Everything that the terminal shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TerminalScreen {
    /// In the order of their numbers.
    pub tabs: Vec<TerminalTab>,
    /// The tab that is shown.
    pub active: TerminalTab,
    /// Whether there is room for another tab.
    pub can_add: bool,
    /// The commands of the active tab, oldest first. The last one may still be running.
    pub entries: Vec<ConsoleEntry>,
    /// While the active tab is busy.
    pub progress: Option<Progress>,
}

#[derive(Clone, Debug)]
pub struct Terminal {
    /// Never empty. The files are in the shell of the active one.
    tabs: Vec<Tab>,
    active: usize,
    follower: Follower,
    has_typed_input: bool,
}

impl Default for Terminal {
    fn default() -> Terminal {
        Terminal {
            tabs: vec![Tab { number: 1, ..Tab::default() }],
            active: 0,
            follower: Follower::default(),
            has_typed_input: false,
        }
    }
}

impl Terminal {
    fn active(&self) -> &Tab {
        &self.tabs[self.active]
    }

    fn active_mut(&mut self) -> &mut Tab {
        &mut self.tabs[self.active]
    }

    /// Lends the files to another tab, or takes them back.
    fn swap_files(&mut self, index: usize) {
        if let Ok([active, other]) = self.tabs.get_disjoint_mut([self.active, index]) {
            std::mem::swap(active.shell.files_mut(), other.shell.files_mut());
        }
    }

    fn activate(&mut self, index: usize) {
        self.swap_files(index);
        self.active = index;
    }

    fn index_of(&self, number: u32) -> Option<usize> {
        self.tabs.iter().position(|tab| tab.number == number)
    }

    /// Runs a shell snippet to its end on every side, and returns what it printed on the first. The variables and files
    /// of the first side are the ones that are kept. What a user types goes to [`AttachedTerminal::enter`] instead.
    pub(crate) fn run(&mut self, runs: &mut Runs, text: &str) -> Printed {
        let time = runs.now();
        let before = self.shell().clone();
        let results = runs.operate(|timeline| {
            let mut shell = before.clone();
            ((Interpreter::get().run)(&mut shell, timeline, text), shell)
        });
        let (mut printed, mut shells): (Vec<Printed>, Vec<Shell>) = results.into_iter().unzip();
        let tab = self.active_mut();
        tab.shell = shells.swap_remove(0);
        if let Some(entry) = tab.begin_entry(text, time) {
            let outputs: Vec<Output> = printed.iter().map(Output::of).collect();
            let output = output::shown(&outputs.iter().collect::<Vec<_>>(), LINES_MAX).into();
            tab.push(ConsoleEntry { output, ..entry });
        }
        printed.swap_remove(0)
    }

    /// The variables and history of the active tab, and the files.
    pub fn shell(&self) -> &Shell {
        &self.active().shell
    }

    /// The same, for editing files.
    pub fn shell_mut(&mut self) -> &mut Shell {
        &mut self.active_mut().shell
    }

    /// Adds the commands on another terminal's screen to this one's, without running them.
    pub fn copy_transcript(&mut self, other: &Terminal) {
        let tab = self.active_mut();
        for entry in other.transcript() {
            (Interpreter::get().remember)(&mut tab.shell, &entry.line);
            tab.push(entry.clone());
        }
    }

    /// Gives the active tab the shell and the screen that a lesson's replay has ended with.
    pub(crate) fn adopt_replay(&mut self, replay: &mut Terminal) {
        let Tab { shell, entries, entry_count, .. } = std::mem::take(replay.active_mut());
        let tab = self.active_mut();
        tab.shell = shell;
        tab.entries = entries;
        tab.entry_count = entry_count;
    }

    /// Removes the finished commands from every tab's screen. The history and the files stay.
    pub fn clear_screens(&mut self) {
        self.tabs.iter_mut().for_each(|tab| tab.entries.clear());
    }

    /// The commands of the active tab that have ended, oldest first.
    pub fn transcript(&self) -> &[ConsoleEntry] {
        &self.active().entries
    }

    /// Whether a command has work left. Until it is done, the playhead belongs to it and the picture is frozen.
    pub fn is_busy(&self) -> bool {
        self.tabs.iter().any(Tab::has_work)
    }

    /// Whether there are files, or any tab has a history.
    pub fn holds_input(&self) -> bool {
        self.shell().files().names().next().is_some() || self.tabs.iter().any(|tab| tab.shell.recall(1).is_some())
    }

    /// Whether the user has entered anything. A lesson's own command lines are in the history too, but do not count.
    pub fn has_typed_input(&self) -> bool {
        self.has_typed_input
    }

    /// Whether every tab is at its prompt.
    pub fn is_idle(&self) -> bool {
        self.tabs.iter().all(|tab| tab.foreground.is_none() && tab.typed.is_empty())
    }

    /// What the terminal shows.
    pub fn screen(&self) -> TerminalScreen {
        let button = |tab: &Tab| {
            let client = tab.foreground.as_ref().and_then(|it| it.runs.first()?.job.client()).map(str::to_string);
            TerminalTab { number: tab.number, activity: tab.activity(), client }
        };
        let tabs = &self.tabs;
        let active = self.active();
        let running =
            active.foreground.iter().map(|it| ConsoleEntry { number: active.entry_count, ..it.entry.clone() });
        let mut jobs = active.foreground.iter().flat_map(|foreground| &foreground.runs).map(|run| &run.job);
        TerminalScreen {
            tabs: tabs.iter().map(button).collect(),
            active: button(active),
            can_add: tabs.len() < TABS_MAX,
            entries: active.entries.iter().cloned().chain(running).collect(),
            progress: jobs.find(|job| job.activity() == Activity::Busy).map(|job| job.progress()),
        }
    }

    /// Opens a tab with a copy of the active tab's variables and history, unless there are too many.
    pub fn add_tab(&mut self) {
        let index = (1..).zip(&self.tabs).take_while(|(number, tab)| tab.number == *number).count();
        if self.tabs.len() < TABS_MAX {
            let shell = self.active().shell.inherited();
            *self.active_mut().shell.files_mut() = Default::default();
            self.tabs.insert(index, Tab { number: index as u32 + 1, shell, ..Tab::default() });
            self.active = index;
        }
    }

    /// Shows the tab with this number.
    pub fn select_tab(&mut self, number: u32) {
        if let Some(index) = self.index_of(number) {
            self.activate(index);
        }
    }
}

#[cfg(test)]
mod tests {
    use engine::Scenario;

    use crate::Player;

    fn last_output(player: &Player) -> String {
        player
            .terminal
            .transcript()
            .last()
            .expect("a command was run")
            .output
            .iter()
            .map(|(_, text)| text.as_str())
            .collect()
    }

    #[test]
    fn the_history_of_a_hidden_tab_counts_as_input() {
        let mut terminal = super::Terminal::default();
        terminal.add_tab();
        assert!(!terminal.holds_input());
        terminal.shell_mut().remember("echo a");
        terminal.select_tab(1);
        assert!(terminal.holds_input());
    }

    #[test]
    fn sides_share_one_shell_and_print_once_unless_they_differ() {
        let sides = [1, 2].map(|brokers| (Scenario::empty(brokers), Vec::new()));
        let mut player = Player::new(sides.into()).expect("an empty scenario is valid");
        player.run_console("echo a >> file; cat file");
        assert_eq!(last_output(&player), "a\n");
        player.run_console(
            "kafka-topics.sh --bootstrap-server b --create --topic t --replication-factor 2 > out; echo $?",
        );
        assert_eq!(last_output(&player), "# side 1\n1\n# side 2\n0\n");
        player.run_console("clear");
        assert_eq!((player.terminal.transcript(), player.terminal.shell().files().get("file")), (&[][..], Some("a\n")));
    }

    #[test]
    fn the_screen_keeps_the_end_of_long_output() {
        let mut player = Player::new(vec![(Scenario::empty(1), Vec::new())]).expect("an empty scenario is valid");
        assert_eq!(player.run_console("seq 2005").stdout.lines().count(), 2_005);
        assert!(last_output(&player).starts_with("The first 5 lines are not shown. Add | head to see them.\n6\n"));
    }
}
