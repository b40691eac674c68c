//! Tests that lesson files refer to controls by id, never by the displayed label.

use std::rc::Rc;

use course::{Lesson, OwnLesson};
use picture::{Action, ControlKind, MoveId, Picture, Segment};
use player::{LessonRunner, Offered, Opening, Player, check_lesson, find_move, keep_buttons, offered};

use crate::support::{LAPTOP, scenario, shipped};

const FILE: &str = include_str!("../../../../../examples/my-goal.toml");

fn open(text: &str) -> (LessonRunner, Player) {
    let own = OwnLesson::read("mine", text.as_bytes()).expect("the file is valid");
    let opening = Opening::of_own(&own, &|name| Ok(scenario(name))).expect("the lesson is valid");
    LessonRunner::open(opening).expect("the lesson opens")
}

fn first_picture(text: &str) -> Rc<Picture> {
    open(text).1.picture(LAPTOP).expect("the view is loaded")
}

/// Returns a copy of the picture in which every control and menu entry has a different label.
fn reworded(picture: &Picture) -> Picture {
    let reword = |entry: &mut Segment| entry.label = "Reworded".to_owned();
    let mut picture = picture.clone();
    for control in &mut picture.controls {
        control.label = "Reworded".to_owned();
        match &mut control.kind {
            ControlKind::Button(_, style) => style.text = None,
            ControlKind::Menu(entries, _) | ControlKind::Segments(entries) => entries.iter_mut().for_each(reword),
            _ => {}
        }
    }
    for item in picture.items.iter_mut().filter(|item| !item.menu.is_empty()) {
        Rc::make_mut(item).menu.iter_mut().for_each(reword);
    }
    picture
}

/// Asserts that every control can be found by its id, and that no id depends on a label.
pub fn check(picture: &Picture) {
    let offers = offered(picture);
    let of_controls = picture.controls.iter().flat_map(|control| control.actions());
    let of_menus = picture.items.iter().flat_map(|item| &item.menu).map(|entry| &entry.action);
    for action in of_controls.chain(of_menus).filter(|action| !matches!(action, Action::Refuse(_))) {
        let offer = offers.iter().find(|offer| offer.action == *action);
        let id = offer.unwrap_or_else(|| panic!("the control for {action:?} has no name")).id.to_string();
        assert!(find_move(&offers, &id).is_some_and(|found| found.id.matches(&id)), "{id} finds another move");
    }
    let names = |offer: Offered| (offer.id, offer.action);
    assert!(offered(&reworded(picture)).into_iter().map(names).eq(offers.into_iter().map(names)));
}

#[test]
fn a_move_is_found_by_its_id_and_not_by_its_label() {
    let offers = offered(&first_picture(FILE));
    for (written, id) in [("kill@broker:2", "kill@broker:2"), ("send", "send@producer:shop")] {
        assert_eq!(find_move(&offers, written).expect(written).id.to_string(), id);
    }
    assert_eq!(find_move(&offers, "Kill: Broker 2"), None);
}

#[test]
fn a_list_of_buttons_keeps_the_moves_that_match_an_id() {
    let kept = |written: &str| -> Vec<String> {
        let mut picture = Picture::clone(&first_picture(FILE));
        keep_buttons(&mut picture, &[written.to_owned()]);
        let commands = offered(&picture).into_iter().filter(|offer| matches!(offer.action, Action::Run(_)));
        commands.map(|offer| offer.id.to_string()).collect()
    };
    assert_eq!(kept("stop"), ["stop@broker:1", "stop@broker:2"]);
    assert_eq!(kept("stop@broker:2"), ["stop@broker:2"]);
}

#[test]
fn a_goal_can_be_written_with_ids_and_an_error_lists_them() {
    let problems = |text: &str| check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))).problems;
    let text = FILE.replace("heading =", "buttons = ['kill']\nheading =");
    assert_eq!(problems(&text), []);
    let report = format!("{:?}", problems(&text.replace("kill@broker:1", "tombstone")));
    assert!(report.contains("kill@broker:1") && report.contains("kill@broker:2"), "{report}");
}

#[test]
fn a_file_that_names_a_move_by_its_label_does_not_open() {
    let later_step = |action: &str| format!("{FILE}\n[[step]]\ncaption = 'Later.'\naction = {{ {action} }}");
    for text in [
        "title = 'T'\n[[act]]\nid = 'a'\ntitle = 'A'\nscenario = 'find-the-coordinator'\nbuttons = ['Kill: Broker 2']"
            .to_owned(),
        FILE.replace("heading =", "buttons = ['Kill: Broker 2']\nheading ="),
        FILE.replace("kill@broker:1", "Kill: Broker 2"),
        FILE.replace("kill@broker:2", "Kill: Broker 2"),
        later_step("run_to = '1 min', by_hand = ['Kill: Broker 2']"),
        later_step("run_to = '1 min', press = 'Kill: Broker 2'"),
    ] {
        let problems = check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))).problems;
        let [problem] = &problems[..] else { panic!("{problems:?}") };
        assert!(problem.message.contains("\"Kill: Broker 2\" is not a move id."), "{problem:?}");
        assert!(format!("{problem:?}").contains("kill, stop, start"), "{problem:?}");
        assert_eq!(problem.line, text.lines().position(|line| line.contains("Kill: Broker 2")).map(|index| index + 1));
        let own = OwnLesson::read("mine", text.as_bytes()).expect("the file is valid");
        assert!(Opening::of_own(&own, &|name| Ok(scenario(name))).is_err());
    }
}

/// Built-in lessons are not checked when they open, and no solution plays their `buttons` or `by_hand`.
#[test]
fn the_buttons_of_built_in_lessons_have_known_verbs() {
    for file in std::fs::read_dir("../../../static/lessons").expect("the folder exists") {
        let name = file.expect("it can be listed").file_name().into_string().expect("its name is text");
        if !name.ends_with(".toml") {
            continue;
        }
        let lesson = Lesson::from_toml(&shipped(&format!("lessons/{name}"))).expect(&name);
        let steps = || lesson.acts.iter().flat_map(|act| &act.steps);
        let lists = lesson.acts.iter().map(|act| &act.buttons).chain(steps().map(|step| &step.buttons));
        let by_hand = steps().flat_map(|step| &step.action).flat_map(|action| &action.by_hand);
        for id in lists.flatten().flatten().chain(by_hand.filter(|written| !written.contains('='))) {
            assert!(views::Press::verbs().any(|verb| verb == MoveId::verb_in(id)), "{name} has \"{id}\"");
        }
    }
}

#[test]
fn an_id_in_by_hand_counts_as_the_button() {
    let scene = FILE.split("[step.goal]").next().unwrap().replace("layers =", "hands_on = true\nlayers =");
    let text = scene + "[[step]]\ncaption = 'Later.'\naction = { run_to = '5 s', by_hand = ['stop@broker:2'] }";
    for (pressed, step) in [("stop@broker:2", 2), ("stop@broker:1", 1)] {
        let (mut runner, mut player) = open(&text);
        let offers = offered(&player.picture(LAPTOP).unwrap());
        runner.perform(&mut player, &find_move(&offers, pressed).unwrap().action).unwrap();
        assert_eq!(runner.page(&player).number, step, "{pressed}");
    }
}
