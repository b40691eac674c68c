//! Tests that a goal shows the learner's own run and tries whenever the learner returns to it.

use course::Move;
use picture::Action;
use player::{GoalState, LessonRunner, Opening, Player};

use crate::exercises;
use crate::support::{at_step, opening, rest};

struct Learner {
    runner: LessonRunner,
    player: Player,
}

impl Learner {
    fn at(slug: &str, step: &str) -> Learner {
        let (runner, player) = at_step(slug, step);
        Learner { runner, player }
    }

    /// Opens the lesson again at a step, as a link on another page does.
    fn visit(&self, step: &str) -> Learner {
        let mut opening = Opening { step: Some(step.to_owned()), ..opening(&self.runner.lesson().slug) };
        opening.recall(&self.runner.journal()).expect("the journal is valid");
        let (runner, player) = LessonRunner::open(opening).expect("the lesson opens");
        Learner { runner, player }
    }

    fn start(&mut self, written: &str) {
        let Learner { runner, player } = self;
        match Move::read(written) {
            Move::Set(name, value) => runner.perform(player, &Action::assigning(name, value)).expect(written),
            Move::Type(line) => runner.run_line(player, line),
            Move::Press(_) | Move::Wait => runner.press(player, written).expect(written),
        }
    }

    fn make(&mut self, written: &str) {
        self.start(written);
        self.rest();
    }

    fn rest(&mut self) -> player::Page {
        rest(&mut self.runner, &mut self.player)
    }

    fn back(&mut self) {
        self.runner.back(&mut self.player);
        self.rest();
    }

    /// Presses the step's button until another step is shown.
    fn go_on(&mut self) {
        let from = self.rest();
        while (self.rest().act, self.rest().step) == (from.act.clone(), from.step.clone()) {
            self.runner.advance(&mut self.player);
        }
    }

    fn state(&mut self) -> GoalState {
        self.rest().goal.expect("the step is a goal").state
    }

    /// What the learner sees of their own work.
    fn work(&mut self) -> impl PartialEq + std::fmt::Debug + use<> {
        let goal = self.rest().goal.expect("the step is a goal");
        let commands = self.player.timeline(0).commands().iter();
        let commands = Vec::from_iter(commands.map(|timed| (timed.moment.time, timed.command.clone())));
        (goal.state, goal.tries, self.runner.settings().clone(), commands, self.player.now())
    }
}

/// Solves each goal of a lesson, and returns to it in every way.
pub fn check(lesson: &Opening) {
    let steps = lesson.lesson.acts.iter().flat_map(|act| &act.steps);
    for (step, goal) in steps.filter_map(|step| Some((&step.id, step.goal.as_ref()?))) {
        let mut learner = Learner::at(&lesson.lesson.slug, step);
        for written in &goal.solution {
            if learner.state() == GoalState::Open {
                learner.make(written);
            }
        }
        assert_eq!(learner.state(), GoalState::Met, "{step}");
        let work = learner.work();
        assert_eq!(learner.visit(step).work(), work, "{step}, from another page");
        if learner.rest().can_go_back {
            learner.back();
            learner.go_on();
            assert_eq!(learner.work(), work, "{step}, from the step before");
        }
        if learner.rest().next.is_some() {
            learner.runner.advance(&mut learner.player);
            learner.back();
            assert_eq!(learner.work(), work, "{step}, from the next step or its question");
        }
    }
}

#[test]
fn a_solution_that_later_steps_cannot_use_is_kept_too() {
    let mut learner = Learner::at("eager-rebalance", "stall-it");
    learner.make("wait");
    learner.runner.try_again(&mut learner.player);
    learner.make("stop-polling@consumer:A");
    learner.make("add-consumer");
    assert_eq!(learner.state(), GoalState::Met);
    let work = learner.work();
    learner.back();
    learner.go_on();
    assert_eq!(learner.work(), work);
    learner.go_on();
    learner.back();
    assert_eq!(learner.work(), work);

    learner.runner.forget(&mut learner.player);
    assert!(!learner.runner.has_goal_work());
}

#[test]
fn an_unfinished_try_is_kept_until_the_learner_starts_over() {
    let mut patient = Learner::at("eager-rebalance", "stall-it");
    patient.make("wait");

    // This learner leaves while the move is still playing.
    let mut learner = Learner::at("eager-rebalance", "stall-it");
    learner.start("wait");
    assert_eq!(learner.visit("stall-it").work(), patient.work());
    learner.back();
    learner.go_on();
    assert_eq!(learner.work(), patient.work());

    learner.runner.try_again(&mut learner.player);
    learner.back();
    learner.go_on();
    let goal = learner.rest().goal.unwrap();
    assert_eq!((goal.has_acted, goal.tries.len()), (false, 1));
}

#[test]
fn an_exercise_keeps_the_learners_solution() {
    let text = "group\ntopic orders partitions=2\ngroup A,B\nstep \"Two members.\"\n\
        goal \"Keep one member.\"\nB leave\nexpect members=1\nstep \"C joins.\"\nC join";
    let mut learner = exercises::Learner::new(text);
    while learner.watch().goal.is_none() {
        learner.next();
    }
    let buttons = learner.watch().goal.unwrap().buttons.row;
    let leave = buttons.iter().find(|button| button.target == "Consumer A" && button.label == "Leave").unwrap();
    let solved = learner.make(figure::exercise::Move::from_id(&leave.id).unwrap()).unwrap().goal.unwrap();
    assert_eq!(solved.state, GoalState::Met);

    learner.runner.back(&mut learner.player);
    learner.reload();
    let from_before = learner.next().goal.unwrap();
    learner.next();
    learner.reload();
    learner.runner.back(&mut learner.player);
    for goal in [from_before, learner.watch().goal.unwrap()] {
        assert_eq!((goal.state, &goal.shown), (GoalState::Met, &solved.shown));
    }
}
