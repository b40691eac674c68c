//! Performs random actions in the goals of the course. Checks that the headline is consistent with the goal's status,
//! and that no setting changes unless the learner changes it.

use course::Index;
use engine::rng::Stream;
use moves::variation;
use picture::{Action, Tone};
use player::{GoalState, LessonRunner, Player, offered};

use super::screen::{Breach, texts};
use crate::support::{LAPTOP, at_step, opening, shipped};

/// The number of seeds. Each seed plays one goal.
const SEEDS: u64 = 6;
const MOVES: usize = 3;

struct Learner {
    runner: LessonRunner,
    player: Player,
    /// The producer configs that the learner set successfully. Only producer configs can conflict with each other.
    chosen: Vec<(String, String)>,
}

impl Learner {
    fn at(lesson: &str, step: &str) -> Learner {
        let (mut runner, mut player) = at_step(lesson, step);
        player.set_reduced_motion(true);
        runner.try_again(&mut player);
        Learner { runner, player, chosen: Vec::new() }
    }

    /// Returns the actions of all buttons and switches in the picture and on the goal's card.
    fn moves(&mut self) -> Vec<Action> {
        let offers = offered(&self.player.picture(LAPTOP).expect("the view draws")).into_iter().map(|it| it.action);
        let controls = self.runner.page(&self.player).goal.unwrap_or_default().settings;
        let values = controls.iter().flat_map(|it| it.choices.iter().map(|choice| (&it.setting, &choice.value)));
        let settings = values.map(|(name, value)| Action::Set(name.clone(), value.clone()));
        offers.filter(|it| matches!(it, Action::Run(_) | Action::Set(..))).chain(settings).collect()
    }

    /// Performs an action, waits until the simulation settles, and returns any rule that the page breaks.
    fn make(&mut self, action: &Action) -> Option<Breach> {
        let Learner { runner, player, chosen } = self;
        runner.perform(player, action).ok()?;
        runner.settle(player);
        while player.is_animating() {
            player.tick(10_000_000);
            runner.settle(player);
        }
        if let Action::Set(name, value) = action {
            // Any other setting, such as the client library, may change the configs too.
            let is_config = name.starts_with("producer.");
            chosen.retain(|(other, _)| is_config && other != name);
            let current = variation::current(player.timeline(0).scenario(), name);
            chosen.extend(current.filter(|_| is_config && !value.is_empty()).map(|it| (name.clone(), it)));
        }
        self.reset_setting().or_else(|| self.disagreement())
    }

    fn reset_setting(&self) -> Option<Breach> {
        let current = |name: &str| variation::current(self.player.timeline(0).scenario(), name);
        let (name, _) = self.chosen.iter().find(|(name, value)| current(name).as_ref() != Some(value))?;
        Some(("setting silently reset", name.clone()))
    }

    /// Reports a headline that repeats the goal's text, or that is green while the goal reports a failure.
    fn disagreement(&mut self) -> Option<Breach> {
        let goal = self.runner.page(&self.player).goal.filter(|goal| goal.has_acted)?;
        let picture = self.player.picture(LAPTOP)?;
        let line = texts(picture.item("outcome")?).next()?.content();
        let is_unmet = goal.state == GoalState::Open || goal.checks.iter().any(|check| !check.is_met);
        let quotes_card = goal.shortfall.iter().chain([&goal.task]).any(|words| line.contains(words));
        let disagrees = quotes_card || (is_unmet && picture.tone_of("outcome") == Some(Tone::Good));
        disagrees.then_some(("headline disagrees with the goal", line))
    }
}

#[test]
fn random_moves_in_goals_get_truthful_headlines() {
    let index = Index::from_json(&shipped("lessons/index.json")).expect("the index is valid");
    let lessons: Vec<&str> = index.built().map(|(_, entry)| entry.slug.as_str()).collect();
    let mut failures = Vec::new();
    for seed in seeds::up_to(SEEDS) {
        let mut dice = Stream::new(seed, "truth", "goals");
        let mut below = |count: usize| dice.below(count.max(1) as u64) as usize;
        let slug = lessons[below(lessons.len())];
        let goals =
            Vec::from_iter(opening(slug).lesson.main_path().filter(|it| it.goal.is_some()).map(|it| it.id.clone()));
        let Some(step) = goals.get(below(goals.len())) else { continue };
        let mut learner = Learner::at(slug, step);
        for _ in 0..MOVES {
            let moves = learner.moves();
            let Some(action) = moves.get(below(moves.len())) else { break };
            failures.extend(
                learner.make(action).map(|breach| format!("SEED={seed} {slug}/{step}, {action:?}: {breach:?}")),
            );
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn saved_moves_in_goals_get_truthful_headlines() {
    for (lesson, step, settings) in [
        ("blocked-send", "java-drops", "producer.buffer.memory=262144"),
        ("idempotent-producer", "once", "producer.retries=0 producer.enable.idempotence=true"),
    ] {
        let mut learner = Learner::at(lesson, step);
        for (name, value) in settings.split(' ').filter_map(|setting| setting.split_once('=')) {
            assert_eq!(learner.make(&Action::Set(name.to_owned(), value.to_owned())), None, "{lesson}/{step}");
        }
        assert!(!learner.chosen.is_empty(), "{lesson}/{step} accepts none of the settings");
    }
}
