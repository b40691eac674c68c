//! A prediction's wording is true of the run that it is asked about, whatever was changed before.

use course::{Answer, Control, Form, Index, Prediction, Settings};
use engine::Command;
use player::{LessonRunner, Opening, Player};

use crate::support::{at_step, opening, shipped};

/// The values that the learner can pick, or a sample of what can be typed.
fn values(control: &Control) -> Vec<&str> {
    match control.setting.as_str() {
        _ if !control.choices.is_empty() => control.choices.iter().map(|choice| choice.value.as_str()).collect(),
        "keys" => vec!["alice", "alice,bob,carol,dave,erin,frank,grace"],
        _ => vec!["1", "100"],
    }
}

/// The lesson where its button asks the prediction of a step.
fn before(opening: &Opening, step: &str) -> (LessonRunner, Player) {
    let act = opening.lesson.acts.iter().find(|act| act.steps.iter().any(|one| one.id == step)).expect("it exists");
    let earlier = act.steps.iter().take_while(|one| one.id != step).last().map(|one| one.id.clone());
    LessonRunner::open(Opening { act: Some(act.id.clone()), step: earlier, ..opening.clone() }).expect("it opens")
}

fn skip(runner: &mut LessonRunner, player: &mut Player, id: &str) -> Result<Answer, String> {
    runner.answer(player, id, None);
    runner.verdicts().of(&runner.lesson().slug, id).expect("it is settled").clone()
}

/// After every control that the question does not follow was changed, it is still asked about the lesson's run.
fn other_changes_are_undone(start: &(LessonRunner, Player), prediction: &Prediction, follows: &[String]) {
    let (mut runner, mut player) = start.clone();
    let run = |runner: &LessonRunner, player: &Player| (player.timeline(0).scenario().clone(), runner.settings().grow);
    for control in start.0.controls().into_iter().filter(|control| !follows.contains(&control.setting)) {
        let unchanged = run(&runner, &player);
        values(control).into_iter().rev().any(|value| {
            runner.set(&mut player, &control.setting, value).is_ok() && run(&runner, &player) != unchanged
        });
    }
    let is_changed = run(&runner, &player) != run(&start.0, &start.1);
    runner.advance(&mut player);
    let (page, name) = (runner.page(&player), format!("{}: {}", runner.lesson().slug, prediction.id));
    assert_eq!(page.question.as_ref(), Some(&prediction.id), "{name}");
    assert!(run(&runner, &player) == run(&start.0, &start.1), "{name} is asked about another run");
    assert!(page.has_undone || !is_changed, "{name} undoes changes silently");
}

/// The text names neither a followed setting nor its values, and the right answer can be given under each of them.
fn followed_changes_leave_it_true(start: &(LessonRunner, Player), prediction: &Prediction, setting: &str) {
    let name = format!("{}: {} with {setting}", start.0.lesson().slug, prediction.id);
    let control = start.0.lesson().control(setting).unwrap_or_else(|| panic!("{name}: there is no such control"));
    assert!(prediction.act.as_ref().is_none_or(|act| *act == start.0.act().id), "{name}: its answer is another act's");
    let text = format!("{} {}", prediction.question, prediction.after).to_lowercase();
    let words: Vec<&str> = text.split(|sign: char| !sign.is_alphanumeric() && sign != '-').collect();
    let config = setting.split_once('.').map(|(_, config)| format!("`{config}"));
    assert!(config.is_none_or(|config| !text.contains(&config)), "{name}: the text names the config");
    for value in values(control) {
        assert!(!words.contains(&value.to_lowercase().as_str()), "{name}: the text says {value}");
        let (mut runner, mut player) = start.clone();
        runner.set(&mut player, setting, value).unwrap_or_else(|error| panic!("{name}={value}: {error}"));
        let changed = runner.settings().clone();
        runner.advance(&mut player);
        assert_eq!(*runner.settings(), changed, "{name}={value}");
        let can_be_given =
            match (prediction.form(player.timeline(0).scenario()), skip(&mut runner, &mut player, &prediction.id)) {
                (Form::YesNo, Ok(Answer::YesNo(_))) => true,
                (Form::Number(most), Ok(Answer::Number(number))) => number <= most,
                (Form::Keys(offered), Ok(Answer::Keys(keys))) => keys.iter().all(|key| offered.contains(key)),
                _ => false,
            };
        assert!(can_be_given, "{name}={value}: the answer is not offered");
    }
}

#[test]
fn every_prediction_stays_true_under_every_control() {
    let index = Index::from_json(&shipped("lessons/index.json")).expect("the index is valid");
    let only = std::env::var("LESSON").ok();
    for (_, entry) in index.built().filter(|(_, entry)| only.as_ref().is_none_or(|only| *only == entry.slug)) {
        let opening = opening(&entry.slug);
        for step in opening.lesson.acts.iter().flat_map(|act| &act.steps) {
            let Some(prediction) = step.ask.as_ref().and_then(|id| opening.lesson.prediction(id)) else { continue };
            let follows = prediction.follows.as_ref();
            let follows = follows.unwrap_or_else(|| panic!("{}: {} needs `follows`", entry.slug, prediction.id));
            let start = before(&opening, &step.id);
            other_changes_are_undone(&start, prediction, follows);
            follows.iter().for_each(|setting| followed_changes_leave_it_true(&start, prediction, setting));
        }
    }
}

#[test]
fn a_question_about_acks_all_is_answered_and_played_with_acks_all() {
    let opening = opening("high-watermark");
    let (mut runner, mut player) = before(&opening, "held-up");
    runner.set(&mut player, "producer.acks", "1").expect("it is a choice");
    runner.advance(&mut player);
    let id = runner.page(&player).question.expect("it is asked");
    assert_eq!(skip(&mut runner, &mut player, &id), Ok(Answer::YesNo(false)));
    runner.advance(&mut player);
    assert!(!runner.page(&player).has_diverged);
}

#[test]
fn commands_of_the_learner_are_undone_too() {
    let (mut runner, mut player) = at_step("move-replicas", "throttle");
    let commands = player.timeline(0).commands().len();
    player.act(None, &Command::KillBroker { broker: 4 }).expect("the broker exists");
    runner.advance(&mut player);
    assert!(runner.page(&player).has_undone && player.timeline(0).commands().len() == commands);
}

#[test]
fn a_question_is_left_out_if_the_embedding_page_contradicts_it() {
    let mut settings = Settings::default();
    settings.set("producer.acks", "1").expect("it is a setting");
    let (mut runner, mut player) = before(&Opening { settings, ..opening("high-watermark") }, "held-up");
    runner.advance(&mut player);
    assert_eq!(runner.page(&player).step.as_deref(), Some("held-up"));
    assert_eq!(runner.settings().get("producer.acks").as_deref(), Some("1"));
}
