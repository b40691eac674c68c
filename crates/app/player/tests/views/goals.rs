//! Goals as a learner plays them, and what `check` says about a teacher's.

use course::OwnLesson;
use engine::Command;
use player::{GoalPage, GoalState, LessonEvent, LessonRunner, Opening, Player, check_lesson, offered};

use crate::support::{LAPTOP, at_step, scenario};

const FILE: &str = include_str!("../../../../../examples/my-goal.toml");

type Open = (LessonRunner, Player);

fn opening(text: &str) -> Opening {
    Opening::of_own(&OwnLesson::read("mine", text.as_bytes()).expect("the file is valid"), &|name| Ok(scenario(name)))
        .expect("the lesson is valid")
}

fn open(text: &str) -> Open {
    LessonRunner::open(opening(text)).expect("the lesson opens")
}

fn rest((runner, player): &mut Open) -> GoalPage {
    runner.settle(player);
    while player.is_animating() {
        player.tick(200_000);
        runner.settle(player);
    }
    runner.page(player).goal.unwrap_or_default()
}

fn press(open: &mut Open, name: &str) -> GoalPage {
    let offers = offered(&open.1.picture(LAPTOP).expect("the view is loaded"));
    let offer = player::find_move(&offers, name).unwrap_or_else(|| panic!("{offers:?}"));
    open.0.perform(&mut open.1, &offer.action).expect("the action is accepted");
    rest(open)
}

#[test]
fn a_mistake_gets_its_reply_and_another_way_than_the_solution_counts() {
    let mut open = open(FILE);
    assert!(!rest(&mut open).has_acted && open.0.page(&open.1).text.is_empty());
    let goal = press(&mut open, "kill@broker:2");
    assert_eq!((goal.state, goal.reply.unwrap().text.as_str()), (GoalState::Open, "That was the follower."));
    assert_eq!(open.0.take_events(), []);
    open.0.try_again(&mut open.1);
    assert_eq!(press(&mut open, "stop@broker:1").state, GoalState::Met);
    let page = open.0.page(&open.1);
    assert!(page.text.starts_with("Broker 2 had") && page.is_finished && !page.has_diverged, "{page:?}");
}

#[test]
fn a_long_attempt_is_noticed_and_can_still_succeed() {
    let mut open = at_step("two-sends-one-crash", "split-anyway");
    let moves = ["send:fares", "abort", "send:fares", "send:payouts", "commit", "send:fares"];
    assert_eq!(moves.map(|name| press(&mut open, name).is_astray), [false, false, false, false, false, true]);
    press(&mut open, "commit");
    assert_eq!(press(&mut open, "crash").state, GoalState::Met);
}

#[test]
fn a_command_from_outside_the_picture_is_a_move_too() {
    let mut open = open(FILE);
    open.1.act(None, &Command::KillBroker { broker: 1 }).unwrap();
    assert_eq!(rest(&mut open).state, GoalState::Met);
}

#[test]
fn the_hint_points_at_a_control_and_show_me_starts_afresh() {
    let mut open = open(FILE);
    open.0.hint(&mut open.1);
    assert!(open.1.picture(LAPTOP).unwrap().item("hint").is_some());
    press(&mut open, "kill@broker:2");
    open.0.advance(&mut open.1);
    assert_eq!(open.0.page(&open.1).next.as_deref(), Some("Skip to the result"));
    assert_eq!((rest(&mut open).state, open.1.timeline(0).commands().len()), (GoalState::Shown, 1));
}

#[test]
fn a_result_after_the_deadline_does_not_count() {
    let mut open = open(&FILE.replace("play =", "within = '15 s'\nplay ="));
    open.0.toggle_play(&mut open.1);
    assert!(rest(&mut open).is_late);
    assert_eq!(press(&mut open, "kill@broker:1").state, GoalState::Open);
}

#[test]
fn the_explanation_has_the_numbers_of_the_learners_run() {
    let mut open = at_step("share-the-work", "too-many");
    for _ in 0..3 {
        press(&mut open, "add-consumer");
    }
    open.0.set(&mut open.1, "partitions", "10").unwrap();
    assert_eq!(rest(&mut open).state, GoalState::Met);
    assert!(open.0.page(&open.1).text.contains("10 partitions"));
}

#[test]
fn an_alias_opens_the_result_and_is_reported() {
    let opening = opening(&FILE.replace("heading =", "aliases = ['old']\nheading ="));
    let mut open = LessonRunner::open(Opening { step: Some("old".to_owned()), ..opening }).unwrap();
    assert_eq!(rest(&mut open).state, GoalState::Shown);
    assert!(open.0.take_events().contains(&LessonEvent::StepCompleted { act: "act-1".into(), step: "old".into() }));
}

#[test]
fn a_link_resumes_an_attempt() {
    let mut open = open(FILE);
    let goal = press(&mut open, "kill@broker:2");
    let saved = Some((open.1.timeline(0).commands().to_vec(), open.1.timeline(0).moment()));
    let resumed = rest(&mut LessonRunner::open(Opening { saved, ..opening(FILE) }).unwrap());
    // A link has the run, and not the moves that led to it.
    assert_eq!(resumed, GoalPage { tries: Vec::new(), is_output_stale: false, ..goal });
}

#[test]
fn killing_the_leader_by_hand_counts_as_the_button_and_another_kill_is_a_detour() {
    let scene = FILE.split("[step.goal]").next().unwrap().replace("layers =", "hands_on = true\nlayers =");
    let text = scene
        + "[[step]]\ncaption = 'Dead.'\naction = { commands = [{ do = 'kill_broker', broker = 1 }], run_to = '20 s' }";
    for (broker, caption, is_detour) in [(1, "Dead.", false), (2, "Broker 1 had", true)] {
        let mut open = open(&text);
        press(&mut open, &format!("kill@broker:{broker}"));
        let page = open.0.page(&open.1);
        assert!(page.text.starts_with(caption) && page.has_diverged == is_detour, "{page:?}");
    }
}

#[test]
fn typing_the_command_of_the_next_step_counts_as_its_button() {
    let step = "[[step]]\ncaption = 'Created.'\naction.console = 'kafka-topics.sh --bootstrap-server a:1 --create --topic new'";
    let mut open = open(&format!("{}{step}", FILE.split("[step.goal]").next().unwrap()));
    for (topic, number) in [("other", 1), ("new", 2)] {
        open.1.run_console(&format!("kafka-topics.sh --topic {topic}  --create --bootstrap-server localhost:9092"));
        rest(&mut open);
        assert_eq!(open.0.page(&open.1).number, number);
    }
    assert!(!open.0.page(&open.1).has_diverged);
}

#[test]
fn check_finds_a_menu_entry_that_an_earlier_step_did_not_offer() {
    let text = r#"
        title = "T"
        scenario = "rebalance-pair"
        view = "group"
        [[step]]
        caption = "Both poll."
        action = { instant = true, run_to = "8 s" }
        [[step]]
        caption = "B polls again."
        action = { label = "Stop", run_to = "10 s", commands = [{ do = "stop_poll", consumer = "B" }] }
        goal = { task = "Resume B", hint = "Select B.", needs = { unread = "0" }, solution = ["resume-polling@consumer:B"], play = "2 s", within = "4 s" }
    "#;
    assert_eq!(check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))).problems, []);
}

#[test]
fn check_reports_a_goal_that_is_free_unreachable_or_loose() {
    let problems = |text: &str| check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))).problems;
    assert_eq!(problems(FILE), []);
    let script = "script = [{ at = '4 min', command = { do = 'kill_broker', broker = 1 } }]\ntopic = [";
    for (from, to, message, line) in [
        ("topic = [", script, "met without any action", "[step.goal]"),
        ("15 s", "1 s", "does not meet the goal", "solution"),
        ("kill@broker:1", "kill@broker:9", "has no control", "solution"),
        ("heading =", "buttons = ['stop']\nheading =", "The learner has no control", "solution"),
        ("kill@broker:2", "stop@broker:1", "mistake meets the goal", "[[step.goal.mistake]]"),
        (r#"keys = ["a", "b"], every = "1 s""#, "rate = 100000", "the limit is", "[step.goal]"),
        ("needs =", "#", "does not say when it is met", "[step.goal]"),
    ] {
        let text = FILE.replace(from, to);
        let (found, line) = (problems(&text), text.lines().position(|it| it.starts_with(line)).map(|index| index + 1));
        assert!(
            found.iter().any(|problem| problem.message.contains(message) && problem.line == line),
            "{to}: {found:?}"
        );
    }
}
