//! Lessons give the same results however their work is sliced, and whenever the console arrives.

use std::cell::Cell;
use std::rc::Rc;

use engine::Moment;
use picture::{Action, Picture};
use player::{KeyMoment, LessonRunner, Opening, Page, Player, Verdicts};
use slices::{Slices, at_once};
use views::View;

use crate::support::{LAPTOP, opening, player_at, scenario, shipped};

type Open = (LessonRunner, Player);

thread_local! {
    static HAS_CONSOLE: Cell<bool> = const { Cell::new(false) };
}

/// All that a user sees, and what decides the future of the runs.
#[derive(Debug, PartialEq)]
struct Seen {
    page: Page,
    picture: Option<Rc<Picture>>,
    key_moments: Vec<KeyMoment>,
    runs: Vec<(Moment, u64)>,
    verdicts: Verdicts,
}

fn seen((runner, player): &mut Open) -> Seen {
    player.set_reduced_motion(true);
    player.tick(10_000_000);
    runner.sync(player);
    let runs = (0..player.sides()).map(|side| player.timeline(side));
    Seen {
        runs: runs.map(|run| (run.moment(), run.trace_hash())).collect(),
        page: runner.page(player),
        picture: player.picture(LAPTOP),
        key_moments: player.key_moments(),
        verdicts: runner.verdicts().clone(),
    }
}

/// Does work in slices of so many pauses, and calls `between` after each. Returns the number of slices.
fn in_slices(work: impl Future<Output = ()>, pauses: u32, mut between: impl FnMut()) -> u32 {
    let (mut slices, passed) = (Slices::new(work), Cell::new(0_u32));
    let mut count = 1;
    while slices.work(&|| !passed.replace(passed.get() + 1).is_multiple_of(pauses)).is_none() {
        between();
        count += 1;
    }
    count
}

fn open(opening: Opening) -> Open {
    LessonRunner::open(opening).expect("the lesson opens")
}

fn without_console(slug: &str) -> Opening {
    HAS_CONSOLE.set(false);
    Opening { has_console: || HAS_CONSOLE.get(), ..opening(slug) }
}

#[test]
fn steps_are_the_same_at_once_in_slices_and_after_a_preparation() {
    for (slug, pauses) in [("fill-the-buffer", 1), ("protocol-race", 7), ("grow-the-topic", 2)] {
        let (mut whole, mut sliced) = (open(opening(slug)), open(opening(slug)));
        let mut slice_count = 0;
        while whole.0.page(&whole.1).next.is_some() {
            whole.0.advance(&mut whole.1);
            // The preparation shares its cache with the step. It overtakes the step, and may be left unfinished.
            let mut preparation = Some(Slices::new(sliced.0.clone().prepare_next(sliced.1.clone())));
            let prepare = || {
                for _ in 0..=pauses {
                    preparation.take_if(|slices| slices.work(&|| false).is_some());
                }
            };
            let step = async {
                sliced.0.advance_in_slices(&mut sliced.1).await;
                sliced.1.prepare().await;
            };
            slice_count += in_slices(step, pauses, prepare);
            assert_eq!(seen(&mut sliced), seen(&mut whole), "{slug}");
        }
        assert!(slice_count > 20, "{slug} was taken in only {slice_count} slices");
    }
}

#[test]
fn a_view_is_the_same_when_a_copy_looks_ahead_in_slices() {
    for view in View::ALL {
        let other = if view == View::Topic { View::Group } else { View::Topic };
        let mut whole = player_at(&scenario("cooperative-rebalance"), other, 3_000);
        let mut shown = whole.clone();
        let before = shown.picture(LAPTOP);
        let mut copy = shown.hand_over();
        whole.set_view(view);
        copy.set_view(view);
        let slice_count = in_slices(copy.prepare(), 1, || assert_eq!(shown.picture(LAPTOP), before));
        assert!(slice_count > 3 && !copy.is_unprepared(), "{view:?}");
        assert_eq!((copy.picture(LAPTOP), copy.key_moments()), (whole.picture(LAPTOP), whole.key_moments()));
    }
}

#[test]
fn a_look_ahead_after_a_click_gives_the_same_picture_in_slices() {
    let mut whole = player_at(&scenario("cooperative-rebalance"), View::Group, 3_000);
    whole.picture(LAPTOP);
    let crash = crate::support::click_giving(r#"[{"do": "kill_broker", "broker": 1}]"#);
    whole.perform(&crash).expect("the command is valid");
    let mut sliced = whole.clone();
    let mut slice_count = 1;
    while !sliced.look_ahead_while(&|| false) {
        slice_count += 1;
    }
    assert!(slice_count > 3, "it took only {slice_count} slices");
    assert_eq!((sliced.picture(LAPTOP), sliced.key_moments()), (whole.picture(LAPTOP), whole.key_moments()));
}

#[test]
fn a_player_announces_the_drawing_of_its_first_picture_as_a_long_piece() {
    let mut player = player_at(&scenario("cooperative-rebalance"), View::Group, 3_000);
    let mut work = Slices::new(player.prepare());
    let until_long_piece = || !slices::is_long_piece_next();
    assert!(work.work(&until_long_piece).is_none());
    assert!(!slices::is_long_piece_next(), "other work must not see the announcement");
    assert!(work.work(&until_long_piece).is_some());
}

/// The page shows a control's refusal when the first slice returns, and would miss a later one.
#[test]
fn a_wrong_setting_or_command_is_refused_before_the_first_pause() {
    let wrong = [
        Action::Set("partitions".to_owned(), "0".to_owned()),
        Action::Set("producer.acks".to_owned(), "7".to_owned()),
        crate::support::click_giving(r#"[{"do": "kill_broker", "broker": 99}]"#),
    ];
    let start = opening("zombie-fencing");
    let steps = start.lesson.main_path().map(|step| Some(step.id.clone()));
    for step in steps.chain([None]) {
        let shown = open(Opening { step: step.clone(), ..start.clone() });
        for action in &wrong {
            let (mut runner, mut player) = shown.clone();
            let result = Slices::new(runner.perform_in_slices(&mut player, action)).work(&|| false);
            assert!(matches!(result, Some(Err(_))), "{action:?} at {step:?} gave {result:?}");
        }
    }
}

#[test]
fn every_lesson_opens_without_the_console_and_catches_up_with_it() {
    let index = course::Index::from_json(&shipped("lessons/index.json")).expect("the index is valid");
    for (_, entry) in index.built() {
        let (slug, start) = (&entry.slug, without_console(&entry.slug));
        assert!(!start.needs_console(), "{slug} would wait for the console");
        if !start.uses_console() {
            continue;
        }
        let (mut early, expected) = (open(start), seen(&mut open(opening(slug))));
        assert_eq!(seen(&mut early).page, expected.page, "{slug}");
        assert!(!early.0.can_complete_rehearsal(&early.1));
        HAS_CONSOLE.set(true);
        if early.0.can_complete_rehearsal(&early.1) {
            at_once(early.0.complete_rehearsal(&mut early.1));
        }
        assert_eq!(seen(&mut early), expected, "{slug}");
    }
}

#[test]
fn a_step_with_a_command_waits_for_the_console_and_then_runs() {
    let with_tool = |opening| open(Opening { act: Some("big".to_owned()), ..opening });
    let (mut late, mut usual) = (with_tool(without_console("move-replicas")), with_tool(opening("move-replicas")));
    let first = seen(&mut late).page;
    late.0.advance(&mut late.1);
    assert!(late.0.awaits_console() && !late.0.can_resume());
    assert_eq!(seen(&mut late).page, first);
    HAS_CONSOLE.set(true);
    assert!(late.0.can_resume());
    at_once(late.0.resume(&mut late.1));
    usual.0.advance(&mut usual.1);
    assert_eq!(seen(&mut late), seen(&mut usual));
    assert_eq!((late.0.awaits_console(), late.1.terminal.transcript()), (false, usual.1.terminal.transcript()));
}

#[test]
fn an_act_that_opens_with_a_command_waits_until_the_user_moves_elsewhere() {
    let start = Opening { act: Some("names".to_owned()), ..without_console("create-and-describe") };
    assert!(start.needs_console());
    assert!(LessonRunner::open(start).is_err_and(|error| error.code == "file.unreachable"));
    let (mut runner, mut player) = open(without_console("create-and-describe"));
    runner.open_act(&mut player, "names").expect("the act exists");
    assert_eq!((runner.awaits_console(), runner.act().id.as_str()), (true, "survive"));
    runner.reset(&mut player);
    assert!(!runner.awaits_console());
    runner.open_act(&mut player, "names").expect("the act exists");
    HAS_CONSOLE.set(true);
    at_once(runner.resume(&mut player));
    assert_eq!((runner.act().id.as_str(), player.terminal.transcript().len()), ("names", 1));
}

#[test]
fn an_opening_waits_for_no_view_of_a_later_step() {
    let mut start = opening("zombie-fencing");
    let last = Rc::make_mut(&mut start.lesson).acts[0].steps.last_mut().expect("the act has steps");
    last.view = Some("storage".to_owned());
    let step = Some(last.id.clone());
    assert!(start.views().contains(&View::Transaction) && !start.views().contains(&View::Storage));
    assert!(start.later_views().contains(&View::Storage));
    assert!(Opening { step, ..start }.views().contains(&View::Storage));
}
