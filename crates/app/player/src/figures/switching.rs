//! What a reader's switch does: it keeps the playhead, and shows the new run against the one that was on screen.

use std::rc::Rc;

use engine::{Command, Duration, Time};
use figure::{Switch, Words};

use super::run::FigureRun;
use super::words::set_words;
use crate::player::Player;
use crate::position::Position;
use crate::replay::{EarlierRuns, ShownRun};

/// Longer than a cluster takes to create a topic.
const TOPIC_CREATION: Duration = Duration::from_millis(50);

/// The times that a page's attributes set for a figure.
#[derive(Clone, Copy, Debug, Default)]
pub struct Timing {
    /// Where it opens.
    pub time: Option<Time>,
    /// The end of a clip, which plays from `time`.
    pub until: Option<Time>,
}

/// Returns the names of the runs before and after a switch, such as "Java" and "librdkafka".
pub(super) fn switch_titles(switches: &[Switch], before: &[usize], after: &[usize]) -> Option<[String; 2]> {
    let value = |choices: &[usize], index: usize| choices.get(index).copied().unwrap_or(0);
    let changed = Vec::from_iter((0..switches.len()).filter(|index| value(before, *index) != value(after, *index)));
    let title = |choices| Vec::from_iter(changed.iter().map(|it| switches[*it].phrase(value(choices, *it)))).join(", ");
    (!changed.is_empty()).then(|| [title(before), title(after)])
}

impl FigureRun {
    pub(super) fn as_shown(&self) -> ShownRun {
        let chart = self.compiled.chart.clone();
        ShownRun { choices: self.choices.clone(), result: self.result().time, end: self.end(), chart }
    }

    /// [`FigureRun::show`] for the reader's switch. A clip is compared at its end, and any other run at the playhead.
    pub async fn replay(&self, player: &mut Player, Timing { time, until }: Timing) {
        // A replay that is interrupted counts as having reached its end.
        if until.is_none() && !player.is_replaying() {
            player.pause();
        }
        let shown = player.figure.clone().unwrap_or_else(|| self.as_shown());
        let titles = player.language().within(|| switch_titles(&self.switches, &shown.choices, &self.choices));
        let clip_start = time.filter(|time| Some(*time) < until);
        let earliest = clip_start.unwrap_or(self.start()).max(self.first_topic_time());
        let earlier = EarlierRuns { earliest, titles, ..player.before_setting() };

        // The baseline is taken from the player, which within a clip has not reached the end yet.
        let playhead = earlier.timelines[0].now();
        if player.now() != playhead {
            player.runs.go_in_slices(Position::after(playhead), None).await;
        }

        // The two runs can have their results at different times.
        let destination = match until {
            Some(until) => until,
            None if time == Some(playhead) => playhead,
            None if playhead == shown.result || !self.compiled.has_actions => self.result().time,
            None if playhead >= shown.end => self.end(),
            None => playhead.max(self.start()).min(self.end()),
        };
        self.show_at(player, Position::after(destination), true).await;
        self.keep_curves(player, &shown, earlier.titles.as_ref());
        player.replay_against_in_slices(&earlier).await;

        // Without actions there is nothing to watch, and no time bar. A slider's result must follow the pointer.
        if !self.compiled.has_actions || self.follows_slider(&shown) {
            player.skip_replay();
            player.dismiss_previous_result();
        }
    }

    fn follows_slider(&self, shown: &ShownRun) -> bool {
        let value = |choices: &[usize], index: usize| choices.get(index).copied().unwrap_or(0);
        let has_moved = |index: usize| value(&shown.choices, index) != value(&self.choices, index);
        self.switches.iter().enumerate().any(|(index, switch)| switch.is_slider() && has_moved(index))
    }

    /// Leaves the curves of the latest runs in the chart. `titles` are the names of the previous run and of this one.
    fn keep_curves(&self, player: &mut Player, shown: &ShownRun, titles: Option<&[String; 2]>) {
        let (Some(previous), Some(own), Some([before, after])) = (&shown.chart, &self.compiled.chart, titles) else {
            return;
        };
        let chart = Some(Rc::new(own.after(previous, before, after)));
        set_words(player, &Words { chart: chart.clone(), ..self.words.clone() });
        player.figure = Some(ShownRun { chart, ..self.as_shown() });
    }

    /// Returns when the first topic exists. A script that was built by hand starts with an empty cluster.
    fn first_topic_time(&self) -> Time {
        let scenario = &self.compiled.runs[0].scenario;
        let creation = scenario.script.iter().find(|entry| matches!(entry.command, Command::CreateTopic { .. }));
        creation
            .filter(|_| scenario.topics.is_empty())
            .map_or(Time::ZERO, |entry| Time::ZERO + entry.at + TOPIC_CREATION)
    }
}
