//! Tests that later steps continue from the learner's own solution, or explain how they differ from it. Also tests that
//! a goal keeps the learner's earlier attempts.

use std::rc::Rc;

use course::OwnLesson;
use engine::Time;
use picture::{Action, Shape, check};
use player::{FORMATS, GoalPage, GoalState, LessonRunner, Opening, Page, Player, offered};

use crate::support::{LAPTOP, at_step, opening, scenario};

const FILE: &str = r#"
title = "Two replicas"
view = "replication"
layers = []
control = [
  { setting = "producer.linger.ms", label = "Linger", choices = [5, 10, 20] },
  { setting = "producer.acks", label = "acks", choices = ["0", "1", "all"] },
]

[scenario]
cluster.brokers = 3
topic = [{ name = "orders", assignment = [[1, 2]] }]
producer = [{ name = "shop", workload = { topic = "orders", keys = ["a"], every = "4 s" } }]

[[step]]
heading = "A follower takes over"
caption = "Broker {partition/orders-0/leader} leads."
action = { run_to = "3 s", instant = true }

[step.goal]
task = "Make broker 2 the leader"
check = [{ text = "Broker 2 leads", found = "broker {partition/orders-0/leader}", needs = { "partition/orders-0/leader" = "2" } }]
solution = ["kill@broker:1"]
play = "15 s"

[[step]]
caption = "It still leads."
action = { run_to = "20 s" }
requires = { "partition/orders-0/leader" = "2" }
"#;

struct Learner {
    opening: Opening,
    runner: LessonRunner,
    player: Player,
}

impl Learner {
    /// Opens a lesson file as if it were part of the built-in course.
    fn new(text: &str) -> Learner {
        let file = OwnLesson::read("mine", text.as_bytes()).expect("the file is valid");
        let mut opening = Opening::of_own(&file, &|name| Ok(scenario(name))).expect("the lesson is valid");
        Rc::make_mut(&mut opening.lesson).is_own = false;
        let (runner, player) = LessonRunner::open(opening.clone()).expect("the lesson opens");
        Learner { opening, runner, player }
    }

    fn rest(&mut self) -> Page {
        crate::support::rest(&mut self.runner, &mut self.player)
    }

    fn make(&mut self, written: &str) -> GoalPage {
        let Learner { runner, player, .. } = self;
        match written.split_once('=') {
            Some((name, value)) => runner.perform(player, &Action::assigning(name, value)).expect(written),
            None if written == "wait" => runner.toggle_play(player),
            None => runner.press(player, written).expect(written),
        }
        self.rest().goal.expect("the step is a goal")
    }

    fn go_on(&mut self) -> Page {
        self.runner.advance(&mut self.player);
        self.rest()
    }

    fn reload(&mut self) -> Page {
        let run = self.player.timeline(0);
        let mut opening = Opening {
            step: self.runner.step().map(|step| step.id.clone()),
            settings: self.runner.settings().clone(),
            saved: Some((run.commands().to_vec(), run.moment())),
            ..self.opening.clone()
        };
        opening.resume(&self.runner.journal()).expect("the journal is valid");
        (self.runner, self.player) = LessonRunner::open(opening).expect("the lesson opens");
        self.rest()
    }

    fn key_moments(&mut self) -> Vec<(Time, String)> {
        self.player.key_moments().into_iter().map(|moment| (moment.time, moment.label)).collect()
    }

    fn assert_headline_is_the_views(&mut self) {
        let picture = self.player.picture(LAPTOP).expect("the view draws");
        assert_eq!(self.headline(), picture.headline().expect("the picture has a headline"));
    }

    fn headline(&mut self) -> String {
        let picture = self.player.picture(LAPTOP).expect("the view draws");
        let mut parts = picture.item("outcome").expect("it has an outcome line").parts.iter();
        let words =
            parts.find_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None });
        words.unwrap_or_default()
    }
}

#[test]
fn the_next_step_goes_on_from_another_solution_for_as_long_as_it_was_written_to_play() {
    let mut learner = Learner::new(FILE);
    for written in ["wait", "producer.linger.ms=20", "stop@broker:1"] {
        learner.make(written);
    }
    let commands = learner.player.timeline(0).commands().to_vec();
    let page = learner.go_on();
    assert!(!page.has_undone && !page.has_diverged, "{page:?}");
    assert_eq!(learner.runner.earlier_texts()[0].0, "A follower takes over");
    assert_eq!(learner.reload(), page);
    assert_eq!(
        (learner.player.timeline(0).commands(), learner.player.now()),
        (&commands[..], Time::from_millis(35_000))
    );
    assert_eq!(learner.runner.settings().get("producer.linger.ms").as_deref(), Some("20"));

    learner.runner.back(&mut learner.player);
    assert_eq!(learner.rest().goal.unwrap().state, GoalState::Met);
    learner.runner.try_again(&mut learner.player);
    assert!(!learner.runner.is_on_own_run() && learner.player.timeline(0).commands().is_empty());
}

#[test]
fn the_difference_is_named_if_a_later_step_may_be_false() {
    let unpinned = FILE.replace("requires =", "# ");
    let pinned = FILE.replace("requires = {", "requires = { 'setting.producer.linger.ms' = '!20',");
    let replaced = Some("This step builds on a different solution from yours: Kill broker 1.");
    let shortened = Some("This step leaves out your extra actions, and keeps only these: Kill broker 1.");
    let restored = Some("This step needs different settings from yours (Linger: 5).");
    for (text, moves, note) in [
        (&unpinned, &["stop@broker:1"][..], replaced),
        (&unpinned, &["send@producer:shop", "kill@broker:1"], shortened),
        (&unpinned, &["wait", "kill@broker:1"], None),
        (&unpinned, &["producer.linger.ms=20", "producer.linger.ms=5", "kill@broker:1"], None),
        (&pinned, &["producer.linger.ms=20", "kill@broker:1"], restored),
    ] {
        let mut learner = Learner::new(text);
        for written in moves {
            learner.make(written);
        }
        assert_eq!(learner.go_on().difference.as_deref(), note);
        assert_eq!(learner.runner.is_on_own_run(), note.is_none());
    }
}

#[test]
fn tries_and_a_solved_run_outlast_a_reload() {
    let mut learner = Learner::new(FILE);
    learner.make("wait");
    learner.make("wait");
    learner.runner.try_again(&mut learner.player);
    learner.make("producer.linger.ms=10");
    learner.make("kill@broker:1");
    let goal = learner.reload().goal.unwrap();
    let rows: Vec<_> = goal.tries.iter().map(|it| (&*it.result, it.moves.len())).collect();
    assert_eq!((goal.state, rows), (GoalState::Met, vec![("broker 1", 2), ("Solved", 2)]));
    assert!(learner.make("producer.linger.ms=20").tries[2].is_met, "a try after the goal is met is judged");
    assert!(learner.opening.resume("{").is_err());
}

#[test]
fn checks_that_count_from_the_start_of_the_time_bar_are_the_same_after_a_reload() {
    let (runner, player) = at_step("staged/protocol-race", "eager-loses");
    let mut learner = Learner { opening: opening("staged/protocol-race"), runner, player };
    let before = learner.make("stop-polling@consumer:A");
    assert_eq!(learner.reload().goal.unwrap().checks, before.checks);
}

#[test]
fn the_time_bar_has_the_same_key_moments_after_a_reload() {
    for (slug, step, action) in [
        ("what-is-kafka", "charged", "resume-polling@consumer:billing"),
        ("protocol-race", "slow-member", "stop-polling@consumer:B"),
        ("high-watermark", "unblocked", "kill@broker:3"),
        ("compaction", "no-trace", "skip"),
    ] {
        let (runner, player) = at_step(slug, step);
        let mut learner = Learner { opening: opening(slug), runner, player };
        learner.make(action);
        let before = learner.key_moments();
        learner.reload();
        assert!(!before.is_empty(), "{slug}");
        assert_eq!(learner.key_moments(), before, "{slug}");
    }
}

#[test]
fn the_time_bar_has_the_same_key_moments_after_going_back_to_an_own_solution() {
    let (runner, player) = at_step("what-is-kafka", "charged");
    let mut learner = Learner { opening: opening("what-is-kafka"), runner, player };
    learner.make("wait");
    learner.make("resume-polling@consumer:billing");
    let before = learner.key_moments();
    while learner.runner.step().is_some_and(|step| step.id == "charged") {
        learner.go_on();
    }
    learner.runner.back(&mut learner.player);
    learner.rest();
    assert!(learner.runner.is_on_own_run());
    assert_eq!((before.len(), learner.key_moments()), (2, before));
}

#[test]
fn a_setting_in_a_goal_is_compared_with_the_attempt_before_it() {
    let (runner, player) = at_step("staged/key-to-partition", "separate");
    let mut learner = Learner { opening: opening("staged/key-to-partition"), runner, player };
    learner.make("partitions=10");
    learner.make("partitions=7");
    let picture = learner.player.picture(crate::support::LAPTOP).unwrap();
    assert!(picture.headline().unwrap().starts_with("With 7 partitions, "), "{:?}", picture.headline);
    assert_eq!(learner.player.previous_result(), None);
}

#[test]
fn the_time_is_shown_only_under_a_deadline() {
    assert_eq!(Learner::new(FILE).make("wait").clock, None);
    let goal = Learner::new(&FILE.replace("play =", "within = '40 s'\nplay =")).make("wait");
    assert_eq!(goal.clock.unwrap(), "Time left: 25 s. Each action takes 15 s.");
}

#[test]
fn a_try_sets_its_target_apart_unless_the_verb_takes_it() {
    assert_eq!(Learner::new(FILE).make("kill@broker:2").tries[0].label, "Kill broker 2");
    let sent = Learner::new(FILE).make("send@producer:shop").tries.remove(0).label;
    assert!(sent.ends_with(" (shop)"), "{sent}");
}

#[test]
fn a_shown_solution_keeps_the_controls_and_is_not_the_learners_after_a_reload() {
    let mut learner = Learner::new(FILE);
    let open = learner.make("wait");
    let shown = learner.go_on().goal.unwrap();
    assert_eq!((shown.state, shown.settings, shown.tries), (GoalState::Shown, open.settings, open.tries));
    assert_eq!(learner.reload().goal.unwrap().state, GoalState::Shown);
}

#[test]
fn only_the_reply_names_the_unmet_check() {
    let mut learner = Learner::new(FILE);
    let goal = learner.make("wait");
    assert!(goal.shortfall.unwrap().contains(&goal.checks[0].text));
    learner.assert_headline_is_the_views();
    for format in FORMATS {
        assert_eq!(check::flaws(&learner.player.picture(format.size).unwrap(), &[]), []);
    }
    assert!(learner.make("kill@broker:1").is_output_stale);
    learner.assert_headline_is_the_views();
}

#[test]
fn wait_is_offered_whatever_the_solution_and_checks_are_pending_during_its_turn() {
    let mut learner = Learner::new(&FILE.replace("solution = [", "solution = ['wait', "));
    let goal = learner.rest().goal.unwrap();
    assert!(goal.buttons.row[0].id == "wait" && !goal.is_pending);
    assert_eq!(goal.buttons, Learner::new(FILE).rest().goal.unwrap().buttons);
    learner.runner.press(&mut learner.player, &goal.buttons.row[0].id).unwrap();
    assert!(learner.runner.page(&learner.player).goal.unwrap().is_pending);
    let goal = learner.rest().goal.unwrap();
    assert!(goal.buttons.row[0].is_possible && !goal.is_pending);
    assert_eq!(goal.tries[0].label, "Wait");
}

#[test]
fn a_move_that_only_the_menu_of_an_item_has_gets_a_button_on_a_laptop() {
    let (runner, mut player) = crate::support::at_step("revoked-or-lost", "clean");
    let picture = player.picture(LAPTOP).unwrap();
    let has_button = picture.controls.iter().any(|control| control.label.starts_with("Leave"));
    assert!(has_button || runner.page(&player).goal.unwrap().buttons.is_essential_on_laptop);
}

#[test]
fn a_used_button_keeps_its_place() {
    let mut learner = Learner::new(FILE);
    let before = learner.rest().goal.unwrap().buttons.row;
    let after = learner.make("freeze@broker:1").buttons.row;
    assert!(before.iter().zip(&after).all(|(old, new)| old.id == new.id));
    assert!(after.iter().any(|button| button.id == "freeze@broker:1" && !button.is_possible));
}

#[test]
fn a_setting_in_the_card_has_no_other_control() {
    let Learner { mut runner, mut player, .. } = Learner::new(FILE);
    let has_switch = |player: &mut Player| {
        offered(&player.picture(LAPTOP).unwrap()).iter().any(|offer| offer.id.to_string().starts_with("producer.acks="))
    };
    assert!(runner.is_in_card("producer.acks") && !has_switch(&mut player));
    assert!(runner.panel_controls(&player).is_empty());
    runner.set_has_card(&mut player, false);
    assert!(has_switch(&mut player));
}

#[test]
fn a_solved_goal_leaves_the_headline_to_the_view() {
    for (slug, step) in [("min-isr", "guarded"), ("poll-timeout", "relapse")] {
        let (runner, player) = at_step(slug, step);
        let solution = runner.step().unwrap().goal.clone().unwrap().solution;
        let mut learner = Learner { opening: opening(slug), runner, player };
        for written in &solution {
            learner.make(written);
        }
        learner.assert_headline_is_the_views();
    }
}
