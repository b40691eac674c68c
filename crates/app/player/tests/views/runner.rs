//! The lesson runner on a small lesson of its own: paths, predictions, bound text, settings and links.

use std::rc::Rc;

use course::{Answer, Lesson};
use engine::Time;
use player::{LessonEvent, LessonRunner, Opening, Player};
use views::View;

use crate::support::{LAPTOP, frames, player_at, scenario};

const LESSON: &str = r#"
slug = "test"
title = "Test"
group = "test"
question = ""
intro = ""
fine_print = ""
code = []

[[act]]
id = "main"
title = "Main"
scenario = "one-key-two-libraries"
view = "topic"

[[act.step]]
id = "look"
heading = "Start"
caption = "The topic has {topic/events/partitions} partitions."
follows = ["partitions"]
requires = { "topic/events/partitions" = "!1" }

[[act.step]]
id = "send"
heading = "Send"
caption = "Java sends."
ask = "change"
action = { label = "Send", run_to = "3 s" }

[[act.step]]
id = "grow"
heading = "Grow"
caption = "Now there are {topic/events/partitions}."
action = { label = "Grow", commands = [{ do = "create_partitions", topic = "events", partitions = 8 }], run_to = "4 s" }

[[act]]
id = "more"
title = "More"
scenario = "one-key-two-libraries"
deeper = true

[[prediction]]
id = "change"
question = "Which keys move?"
compute = { what = "keys_that_disagree", client = "librdkafka" }
after = ""
"#;

fn opening() -> Opening {
    let name = "one-key-two-libraries";
    Opening::new(
        Rc::new(Lesson::from_toml(LESSON).expect("the lesson is valid")),
        [(name.to_owned(), scenario(name))].into(),
    )
}

fn open(step: &str) -> (LessonRunner, Player) {
    LessonRunner::open(Opening { step: Some(step.to_owned()), ..opening() }).expect("the step exists")
}

#[test]
fn buttons_lead_through_a_prediction_to_the_end_and_back() {
    let (mut runner, mut player) = LessonRunner::open(opening()).unwrap();
    assert_eq!(runner.page(&player).next.as_deref(), Some("Make a prediction"));
    assert!(player.key_moments().iter().all(|moment| moment.is_past), "the time bar gives nothing away");
    runner.advance(&mut player);
    assert_eq!(runner.page(&player).question.as_deref(), Some("change"));
    runner.answer(&mut player, "change", Some(Answer::Keys([].into())));
    for (step, millis) in [("send", 3_000), ("grow", 4_000)] {
        runner.advance(&mut player);
        assert!(runner.page(&player).is_running);
        frames(&mut player, LAPTOP);
        runner.sync(&player);
        assert_eq!((runner.page(&player).step.as_deref(), player.now()), (Some(step), Time::from_millis(millis)));
    }
    let page = runner.page(&player);
    assert_eq!((page.text.as_str(), page.is_finished, page.number, page.count), ("Now there are 8.", true, 3, 3));
    assert_eq!(runner.take_events().last(), Some(&LessonEvent::ActCompleted { act: "main".to_owned() }));
    runner.back(&mut player);
    assert_eq!(player.timeline(0).trace_hash(), open("send").1.timeline(0).trace_hash());
}

#[test]
fn a_text_follows_a_setting_or_stays_and_is_marked() {
    let (mut runner, mut player) = open("look");
    runner.set(&mut player, "partitions", "6").unwrap();
    assert_eq!(runner.page(&player).text, "The topic has 6 partitions.");
    runner.set(&mut player, "client", "java").unwrap();
    assert!(!runner.page(&player).has_diverged, "the scenario's own client is no change");
    for (name, value) in [("partitions", "1"), ("client", "librdkafka")] {
        runner.set(&mut player, name, value).unwrap();
        let page = runner.page(&player);
        assert!(page.has_diverged && page.text == "The topic has 3 partitions.", "{page:?}");
        runner.reset(&mut player);
        assert_eq!(runner.page(&player).text, "The topic has 3 partitions.");
    }
}

#[test]
fn a_text_is_marked_when_the_playhead_leaves_its_step() {
    let (runner, mut player) = open("grow");
    player.seek(Time::from_millis(1_000));
    assert!(runner.page(&player).has_diverged);
    player.seek(Time::from_millis(3_500));
    assert!(!runner.page(&player).has_diverged);
}

#[test]
fn a_setting_of_the_page_stays_and_one_of_the_learner_is_undone() {
    let (mut runner, mut player) = open("send");
    runner.configure(&mut player, "seed", "9").unwrap();
    runner.set(&mut player, "client", "sarama").unwrap();
    runner.advance(&mut player);
    assert_eq!(runner.settings().entries(), [("seed".to_owned(), "9".to_owned())]);
    assert!(runner.page(&player).has_undone);
}

#[test]
fn the_time_bar_stops_short_of_commands_that_were_not_given() {
    let (_, mut player) = open("send");
    player.seek_progress(1.0);
    assert_eq!(player.now(), Time::from_millis(3_000));
    player.play();
    frames(&mut player, LAPTOP);
    assert_eq!((player.now(), player.snapshot(0, 0).topics[0].partitions.len()), (player.runs.horizon(), 3));
}

#[test]
fn the_play_button_replays_a_step_unless_it_may_play_past_it() {
    for (plays_past_steps, millis) in [(false, 3_000), (true, 4_000)] {
        let opening = Opening { step: Some("grow".to_owned()), plays_past_steps, ..opening() };
        let (mut runner, mut player) = LessonRunner::open(opening).unwrap();
        runner.toggle_play(&mut player);
        assert_eq!((player.is_playing(), player.now()), (true, Time::from_millis(millis)));
    }
}

#[test]
fn what_does_not_exist_is_named() {
    let refusal = |opening: Opening| LessonRunner::open(opening).unwrap_err().to_string();
    assert!(refusal(Opening { act: Some("mian".to_owned()), ..opening() }).contains("no act \"mian\""));
    assert!(refusal(Opening { step: Some("sned".to_owned()), ..opening() }).contains("no step \"sned\""));
    let (mut runner, mut player) = open("send");
    let before = runner.page(&player);
    assert!(runner.set(&mut player, "client.nobody", "java").unwrap_err().to_string().contains("nobody"));
    assert_eq!(runner.page(&player), before);
}

#[test]
fn a_saved_run_reopens_on_its_step() {
    let (runner, player) = open("grow");
    let saved = Some((player.timeline(0).commands().to_vec(), player.timeline(0).moment()));
    let (again, reopened) = LessonRunner::open(Opening { step: Some("grow".to_owned()), saved, ..opening() }).unwrap();
    assert_eq!(again.page(&reopened), runner.page(&player));
}

#[test]
fn a_picture_is_the_same_however_its_moment_was_reached() {
    let scenario = scenario("protocol-race");
    for view in View::ALL {
        let mut played = player_at(&scenario, view, 15_000);
        played.play_until(Time::from_millis(18_000));
        let last = frames(&mut played, LAPTOP).pop().unwrap();
        assert_eq!(last.items, player_at(&scenario, view, 18_000).picture(LAPTOP).unwrap().items, "{view:?}");
        assert!(Rc::ptr_eq(&last, &played.picture(LAPTOP).unwrap()), "nothing is drawn while nothing changes");
    }
}

#[test]
fn reduced_motion_shows_only_resting_pictures() {
    let mut player = player_at(&scenario("protocol-race"), View::Group, 15_000);
    player.set_reduced_motion(true);
    player.play_until(Time::from_millis(18_000));
    let frames = frames(&mut player, LAPTOP);
    assert!(frames.len() > 1 && frames.iter().flat_map(|frame| &frame.items).all(|item| !item.is_moving));
}
