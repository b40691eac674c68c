//! Runs a figure with the other values of its switches, so that a widget can reserve the height of the tallest.

use std::cell::Cell;

use figure::Figure;
use messages::Language;
use views::moved::Change;

use super::keys::{COMBINATIONS_MAX, differences};
use super::run::FigureRun;
use super::sketches::COLUMN;
use super::words::set_follows_switch;
use crate::player::Player;

/// No more runs are started once they have taken this many queue entries together.
const ENTRIES_MAX: u64 = 150_000;
/// At most this many values of one switch are measured.
const VALUES_MAX: usize = 8;
/// At most this many switches between two runs are measured.
const COMPARISONS_MAX: usize = 24;

/// Returns the figure's samples, but only some values of a long slider. Its last value is among them.
fn samples(figure: &Figure) -> Vec<Vec<usize>> {
    let is_kept = |choices: &Vec<usize>| {
        let Some((value, earlier)) = choices.split_last() else { return true };
        let count = figure.switches()[earlier.len()].values.len();
        (count - 1 - value).is_multiple_of(count.div_ceil(VALUES_MAX))
    };
    figure.samples().into_iter().filter(is_kept).collect()
}

/// The runs that a figure's switches lead to.
#[derive(Debug, Default)]
pub struct Alternatives {
    runs: Vec<(FigureRun, Player)>,
    entries: u64,
    is_complete: bool,
    /// The latest width and language, and the height for them.
    measured: Cell<Option<(f32, Language, f32)>>,
}

impl Alternatives {
    /// Simulates them, with pauses. The figure's view must be loaded.
    pub async fn new(figure: &Figure) -> Alternatives {
        let mut alternatives = Alternatives::default();
        if figure.switches().is_empty() {
            return alternatives;
        }
        let combinations = figure.combinations(COMBINATIONS_MAX);
        let is_complete = combinations.is_some();
        for choices in combinations.unwrap_or_else(|| samples(figure)) {
            alternatives.add(figure, &choices).await;
        }
        if !is_complete {
            let tallest = alternatives.tallest_values(figure.switches().len()).await;
            alternatives.add(figure, &tallest).await;
        }

        alternatives.is_complete = is_complete && alternatives.entries < ENTRIES_MAX;
        alternatives.add_comparisons().await;
        alternatives
    }

    /// Choices that do not compile are left out, because the widget refuses them too.
    async fn add(&mut self, figure: &Figure, choices: &[usize]) {
        if self.entries < ENTRIES_MAX
            && let Ok(run) = FigureRun::new_in_slices(figure, choices).await
        {
            let mut player = run.open().await;
            // After a switch, the headline needs room below the author's heading.
            set_follows_switch(&mut player, true);
            player.prepare().await;
            self.keep(run, player);
        }
    }

    /// Adds each run as it looks after a switch that moves keys or partitions, because the marks take room.
    async fn add_comparisons(&mut self) {
        let count = self.runs.len();
        for (later, earlier) in (0..count * count).rev().map(|pair| (pair / count, pair % count)) {
            if self.entries >= ENTRIES_MAX || self.runs.len() >= count + COMPARISONS_MAX {
                return;
            }
            let ((run, plain), (earlier_run, earlier_player)) = (&self.runs[later], &self.runs[earlier]);
            let setup = |player: &Player| player.setup_of(player.timeline(0));
            let is_one_switch = differences(&run.choices, &earlier_run.choices) == 1;
            if is_one_switch && plain.sides() == 1 && Change::between(&setup(earlier_player), &setup(plain)).is_some() {
                let mut player = earlier_player.clone();
                run.show(&mut player, true).await;
                self.keep(run.clone(), player);
            }
        }
    }

    fn keep(&mut self, run: FigureRun, player: Player) {
        self.entries += player.runs.timelines().iter().map(|timeline| timeline.moment().sequence).sum::<u64>();
        self.runs.push((run, player));
    }

    /// Whether every combination of values is among them.
    pub fn are_complete(&self) -> bool {
        self.is_complete
    }

    /// Returns the tallest value of each switch. Together they are probably the tallest combination.
    async fn tallest_values(&self, switch_count: usize) -> Vec<usize> {
        let mut tallest = vec![0; switch_count];
        let mut heights = vec![0.0; switch_count];
        for (run, player) in &self.runs {
            let height = run.height_in_slices(player, COLUMN).await;
            match run.choices.split_last() {
                None => heights.fill(height),
                Some((value, others)) if height > heights[others.len()] => {
                    tallest[others.len()] = *value;
                    heights[others.len()] = height;
                }
                Some(_) => {}
            }
        }
        tallest
    }

    /// Whether any of them needs a time bar.
    pub fn have_actions(&self) -> bool {
        self.runs.iter().any(|(run, _)| run.compiled.has_actions)
    }

    /// Returns the height of the tallest, or 0 for a figure without switches.
    pub async fn height(&self, width: f32, language: Language) -> f32 {
        if let Some((.., height)) = self.measured.get().filter(|known| (known.0, known.1) == (width, language)) {
            return height;
        }
        let mut tallest = 0.0_f32;
        for (run, player) in &self.runs {
            let mut translated = player.clone();
            if translated.language() != language {
                translated.set_language(language);
                translated.prepare().await;
            }
            tallest = tallest.max(run.height_in_slices(&translated, width).await);
        }
        self.measured.set(Some((width, language, tallest)));
        tallest
    }
}
