//! A prediction's wording is true of the run that it is asked about, whatever was changed before.

use course::former_progress::FormerQuestion;
use course::{Answer, Control, Index, Prediction, Settings};
use engine::Command;
use player::{LessonRunner, Opening, Player};

use crate::support::{opening, shipped};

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
    LessonRunner::open(Opening { act: Some(act.id.clone()), step: earlier, is_solved: true, ..opening.clone() })
        .expect("it opens")
}

/// After every control was changed, the question is still asked about the lesson's run.
fn changes_are_undone(start: &(LessonRunner, Player), prediction: &Prediction) {
    let (mut runner, mut player) = start.clone();
    let run = |runner: &LessonRunner, player: &Player| (player.timeline(0).scenario().clone(), runner.settings().grow);
    for control in start.0.controls() {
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
    // The attempts at a goal end with its run, so a new run needs no note about them.
    let asking = runner.act().steps.iter().find(|step| step.ask == page.question);
    let restarts = asking.is_none_or(|step| step.action.iter().any(|it| it.reset || it.settings.is_some()));
    let ends_goal = page.goal.is_some() && restarts;
    assert!(page.has_undone || !is_changed || ends_goal, "{name} undoes changes silently");
}

#[test]
fn every_prediction_stays_true_under_every_control() {
    let index = Index::from_json(&shipped("lessons/index.json")).expect("the index is valid");
    let only = std::env::var("LESSON").ok();
    for (_, entry) in index.built().filter(|(_, entry)| only.as_ref().is_none_or(|only| *only == entry.slug)) {
        let opening = opening(&entry.slug);
        for step in opening.lesson.acts.iter().flat_map(|act| &act.steps) {
            let Some(prediction) = step.ask.as_ref().and_then(|id| opening.lesson.prediction(id)) else { continue };
            changes_are_undone(&before(&opening, &step.id), prediction);
        }
    }
}

#[test]
fn each_choice_gets_its_own_reply_once_the_step_has_played() {
    let opening = opening("share-the-work");
    let (mut runner, mut player) = before(&opening, "helped");
    runner.advance(&mut player);
    let (id, wrong) = (runner.page(&player).question.unwrap(), Answer::choice("A copy of every record"));
    runner.answer(&mut player, &id, Some(wrong.clone()));
    runner.advance(&mut player);
    assert_eq!(runner.page(&player).verdict, None);
    runner.skip_to_result(&mut player);
    assert_eq!(runner.page(&player).verdict.as_ref(), Some(&id));
    assert!(opening.lesson.prediction(&id).unwrap().reply(&wrong).unwrap().contains("different `group.id`"));
}

#[test]
fn a_stored_answer_to_a_replaced_prediction_still_shows() {
    let question = |id: &str, step: &str| FormerQuestion { id: id.into(), step: step.into(), text: String::new() };
    let mut opening = Opening { step: Some("behind".to_owned()), ..opening("share-the-work") };
    opening.former_questions =
        vec![question("idle", "behind"), question("open", "behind"), question("later", "helped")];
    for id in ["idle", "later"] {
        opening.progress.answer("share-the-work", id, Answer::Number(2));
    }
    let (runner, player) = LessonRunner::open(opening).unwrap();
    assert_eq!(runner.page(&player).former_questions, [question("idle", "behind")]);
}

#[test]
fn commands_of_the_learner_are_undone_too() {
    let (mut runner, mut player) = before(&opening("share-the-work"), "helped");
    player.act(None, &Command::KillBroker { broker: 1 }).expect("the broker exists");
    runner.advance(&mut player);
    assert!(runner.page(&player).has_undone && player.timeline(0).commands().is_empty());
}

#[test]
fn a_question_is_left_out_if_the_embedding_page_contradicts_it() {
    let mut settings = Settings::default();
    settings.set("partitions", "1").expect("it is a setting");
    let (mut runner, mut player) = before(&Opening { settings, ..opening("share-the-work") }, "helped");
    runner.advance(&mut player);
    assert_eq!(runner.page(&player).step.as_deref(), Some("helped"));
    assert_eq!(runner.settings().partitions, Some(1));
}
