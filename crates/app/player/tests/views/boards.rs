//! Tests boards, on which a learner places tiles to solve a goal. A board's results are compared with the simulator's
//! results, and its goal is checked by trying every placement.

use boardlab::Puzzle;
use picture::{Action, Picture, Size, ViewChange, check};
use player::{FORMATS, GoalPage, GoalState, LessonRunner, Opening, Player, TileDrag, check_lesson, offered};
use views::View;

use crate::support::{LAPTOP, at_step, frames, opening, scenario};

const FILE: &str = include_str!("../../../../../examples/my-board.toml");
/// For each board: its lesson, its step, the scores to minimize in order, and the number of winning placements.
const BOARDS: [(&str, &str, &[&str], u64); 9] = [
    ("cooperative-rebalance", "keep-going", &["imbalance", "stopped"], 3 * 3),
    ("cooperative-rebalance", "two-newcomers", &["imbalance", "stopped"], 10 * 6 + 10 * 4),
    ("range-vs-round-robin", "reunite", &["imbalance", "separated"], 3 * 2 * 6),
    ("sticky-moves-less", "only-its-share", &["imbalance", "moved"], 3 * 3),
    ("sticky-moves-less", "chain", &["imbalance"], 3 * 3),
    ("server-side-assignors", "paired", &["imbalance", "separated"], 6),
    ("server-side-assignors", "by-load", &["highest_load"], 4 * 6),
    ("placement-and-locality", "one-per-rack", &["fragile", "moved"], 4 * 27),
    ("placement-and-locality", "new-topic", &["fragile", "imbalance", "leaders"], 24 * 4),
];

type Open = (LessonRunner, Player);

fn look(open: &mut Open, size: Size) -> Picture {
    Picture::clone(&frames(&mut open.1, size).pop().expect("the view is loaded"))
}

fn press((runner, player): &mut Open, moves: &str) -> GoalPage {
    moves.split(' ').for_each(|id| runner.press(player, id).expect("the move is offered"));
    runner.page(player).goal.unwrap_or_default()
}

fn puzzle((runner, player): &Open) -> Puzzle {
    let board = runner.step().and_then(|step| step.goal.as_ref()?.board.as_ref()).expect("the step has a board");
    boardlab::set_up(board, player.timeline(0).scenario(), &player.snapshot(0, 0)).expect("the run suits the board")
}

fn label(open: &mut Open, id: &str) -> String {
    look(open, LAPTOP).item(id).and_then(|item| item.label.clone()).unwrap_or_default()
}

fn headline(open: &mut Open) -> String {
    look(open, LAPTOP).headline().unwrap_or_default().to_owned()
}

#[test]
fn as_many_placements_win_as_are_optimal() {
    for (slug, step, scores, expected) in BOARDS {
        let open = at_step(slug, step);
        let puzzle = puzzle(&open);
        let cost = |placement: &[Option<usize>]| -> Vec<u32> {
            scores.iter().map(|score| boardlab::value(&puzzle, placement, score).unwrap().parse().unwrap()).collect()
        };
        let (_, optimal) = boardlab::tally(&puzzle, scores).into_iter().min_by_key(|(it, _)| cost(it)).unwrap();
        let (winning, all) = open.0.count_placements(&open.1).unwrap();
        assert_eq!((winning, optimal), (expected, expected), "{step}");
        assert!(winning * 4 < all, "{step}: {winning} of {all}");
    }
}

#[test]
fn kafkas_answer_is_what_the_group_goes_on_to_do() {
    let boards = [
        ("range-vs-round-robin", "reunite", 0),
        ("sticky-moves-less", "chain", 0),
        ("server-side-assignors", "paired", 1),
    ];
    for (slug, step, answer) in boards {
        let mut open = at_step(slug, step);
        let puzzle = puzzle(&open);
        open.1.seek(open.1.now() + engine::Duration::from_secs(15));
        assert_eq!(self::puzzle(&open).placement(&[]), puzzle.answers[answer].placement, "{step}");
    }
    let revoked = at_step("cooperative-rebalance", "first-round").1.value("unowned.list").unwrap();
    assert_eq!(at_step("cooperative-rebalance", "keep-going").1.value("kafka.tray").unwrap(), revoked);
}

#[test]
fn only_a_check_is_judged_and_only_a_win_shows_kafkas_placement() {
    let mut open = at_step("sticky-moves-less", "only-its-share");
    let goal = press(&mut open, "place:orders-0@consumer:C");
    assert!(goal.reply.is_none() && goal.tries.is_empty() && label(&mut open, "answer:1").is_empty());
    assert!(press(&mut open, "check").reply.unwrap().text.contains("2, 3 and 1"));
    assert_eq!(label(&mut open, "answer:1"), "Sticky: split 2+2+2, 2 moved.");
    assert_eq!(press(&mut open, "place:orders-3@consumer:C").state, GoalState::Open);
    let goal = press(&mut open, "check");
    assert_eq!((goal.state, goal.tries.len()), (GoalState::Met, 2));
    assert_eq!(goal.tries[1].label, "P0 to C, P3 to C");
    assert_eq!(look(&mut open, LAPTOP).controls[0].id, "check");
    assert!(label(&mut open, "answer:1").contains("Consumer C: P"));
    assert!(crate::group::words(&look(&mut open, LAPTOP)).contains(&"2 moved".to_owned()));
    open.0.try_again(&mut open.1);
    assert_eq!(open.1.value("moved").unwrap(), "0");
    assert_eq!(label(&mut open, "answer:1"), "");
}

#[test]
fn a_tile_follows_the_pointer_and_lands_only_where_it_may() {
    let mut open = at_step("sticky-moves-less", "chain");
    let (picture, tile) = (look(&mut open, LAPTOP), "tile:payments-0");
    let at = |id: &str| picture.item(id).unwrap().position();
    let mut drag = |to: &str, is_dropped: bool| {
        let mut drag = TileDrag::grab(&picture, at(tile)).unwrap();
        drag.move_to(&mut open.1, at(to));
        assert!(open.1.picture(LAPTOP).unwrap().item(tile).unwrap().position().distance(at(to)) < 2.0);
        drag.release(&mut open.1, is_dropped.then(|| at(to)))
    };
    assert_eq!(drag(tile, true), Some(Action::View(ViewChange::Select(tile.to_owned()))));
    assert_eq!(drag("consumer:A", false), None);
    assert_eq!(drag("consumer:C", true), Some(Action::Refuse("Consumer C does not subscribe to payments.".into())));
    let dropped = drag("consumer:A", true).unwrap();
    open.0.perform(&mut open.1, &Action::View(ViewChange::Select(tile.to_owned()))).unwrap();
    assert_eq!(look(&mut open, LAPTOP).item("consumer:A").unwrap().click.as_ref(), Some(&dropped));
    open.0.perform(&mut open.1, &dropped).unwrap();
    assert!(frames(&mut open.1, LAPTOP).iter().any(|frame| frame.item(tile).unwrap().shift.x != 0.0));
    assert_eq!(label(&mut open, tile), "payments-0, Consumer A");
}

#[test]
fn a_rack_can_be_failed_before_and_after_the_repair() {
    let mut open = at_step("placement-and-locality", "one-per-rack");
    press(&mut open, "fail-rack@rack:b");
    assert_eq!(headline(&mut open), "Without rack b, acks=all fails on P1");
    assert_eq!(press(&mut open, "place:trips-1.1@broker:1 check fail-rack@rack:b").state, GoalState::Met);
    assert_eq!(headline(&mut open), "Without rack b, every partition is writable");
    assert!(!open.0.page(&open.1).has_diverged);
}

#[test]
fn tiles_suit_a_finger_and_stay_legible_when_piled_up() {
    let sizes = || FORMATS.map(|format| format.size).into_iter().chain([Size::new(375.0, 305.0)]);
    for (slug, step, ..) in BOARDS {
        let mut open = at_step(slug, step);
        for size in sizes() {
            let picture = look(&mut open, size);
            let tile = picture.item(&picture.drops[0].item).unwrap().bounds();
            assert!(!picture::svg(&picture, picture::Theme::Light).contains('…'), "{step} at {size:?}");
            assert!(tile.width.min(tile.height) >= 44.0, "{step} at {size:?}");
        }
        let offers = offered(&look(&mut open, LAPTOP));
        let bin = offers.iter().find(|offer| offer.id.verb == "place").unwrap().id.target.clone();
        let is_next = |offer: &player::Offered| offer.id.verb == "place" && offer.id.target == bin;
        while let Some(offer) = offered(&look(&mut open, LAPTOP)).into_iter().find(is_next) {
            open.1.perform(&offer.action).unwrap();
        }
        for size in sizes() {
            assert_eq!(check::flaws(&look(&mut open, size), &["tile"]), [], "{step} at {size:?}");
        }
    }
}

#[test]
fn a_reload_keeps_the_placement() {
    let (slug, step) = ("cooperative-rebalance", "keep-going");
    let mut open = at_step(slug, step);
    for moves in ["place:orders-0@tray", "check", "place:orders-1@tray check"] {
        let (goal, items) = (press(&mut open, moves), look(&mut open, LAPTOP).items);
        let (run, settings) = (open.1.timeline(0), open.0.settings().clone());
        let saved = Some((run.commands().to_vec(), run.moment()));
        let mut opening = Opening { step: Some(step.to_owned()), settings, saved, ..opening(slug) };
        opening.resume(&open.0.journal()).unwrap();
        open = LessonRunner::open(opening).unwrap();
        let again = open.0.page(&open.1).goal.unwrap();
        assert_eq!((again.state, again.tries, again.reply), (goal.state, goal.tries, goal.reply));
        assert!(look(&mut open, LAPTOP).items == items, "{moves}");
    }
}

#[test]
fn a_partition_whose_replicas_all_fail_is_offline() {
    let mut open = at_step("placement-and-locality", "new-topic");
    for number in 0..4 {
        press(&mut open, &format!("place:trips-{number}.1@broker:1 place:trips-{number}.2@broker:2"));
    }
    press(&mut open, "fail-rack@rack:a");
    assert_eq!(headline(&mut open), "Without rack a, P0 is offline");
}

#[test]
fn two_taps_are_recorded_as_a_placement() {
    let mut open = at_step("sticky-moves-less", "only-its-share");
    for id in ["tile:orders-4", "consumer:C", "tile:orders-2", "consumer:B", "tile:orders-0", "tile:orders-4"] {
        let click = look(&mut open, LAPTOP).item(id).unwrap().click.clone().unwrap();
        open.0.perform(&mut open.1, &click).unwrap();
    }
    let placed = ["place:orders-4@consumer:C", "place:orders-2@consumer:B", "place:orders-0@consumer:C", "check"];
    assert_eq!(press(&mut open, "check").tries[0].moves, placed);
}

#[test]
fn a_board_shows_whichever_view_the_page_asks_for() {
    let asked = Opening { view: Some(View::Topic), step: Some("chain".to_owned()), ..opening("sticky-moves-less") };
    assert_eq!(LessonRunner::open(asked).unwrap().1.view(), View::Board);
}

#[test]
fn a_teachers_board_is_checked() {
    let report = |text: &str| format!("{:?}", check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))));
    assert!(!report(FILE).contains("message"), "{}", report(FILE));
    for (from, to, message) in [
        ("\"assign\"", "\"asign\"", "asign"),
        ("\"sticky\",", "\"stiky\",", "There is no assignor"),
        ("kind =", "scores = ['fragile'], kind =", "has no score"),
        ("kind =", "of = 'nobody', kind =", "has no consumer group"),
        ("partitions=6", "partitions=13", "1 to 12 partitions"),
        (", instant = true", "", "the step's action cannot be animated"),
        (", \"check\"", "", "is missing"),
        ("orders-5", "orders-9", "has no control"),
    ] {
        let found = report(&FILE.replace(from, to));
        assert!(found.contains(message), "{to}: {found}");
    }
}

#[test]
fn the_headline_describes_a_wrong_placement_without_judging_it() {
    let mut open = at_step("cooperative-rebalance", "keep-going");
    assert_ne!(press(&mut open, "place:orders-0@tray check").state, GoalState::Met);
    let picture = look(&mut open, LAPTOP);
    assert_eq!(picture.headline.as_ref().unwrap().severity, picture::Severity::Neutral);
    assert_eq!(picture.headline().unwrap(), "1 partition stops, and the consumers end up with 2, 3 and 1 partitions");
}
