//! The `pipeline` view: a crash duplicates outputs, and transactions make the same crash harmless.

use std::rc::Rc;

use engine::{Duration, Scenario, Time};
use picture::{Action, Picture, Size, check};
use player::{FORMATS, LessonRunner, Opening, Player};
use views::{SIZE_MIN, View};

use crate::group::words;
use crate::support::{LAPTOP, at_step, frames, player_at};
use crate::transaction::{value, values};

pub fn example(name: &str) -> Scenario {
    let text =
        std::fs::read_to_string(format!("../../../tests/data/scenarios/{name}.toml")).expect("the example exists");
    course::scenario_from_text(&text).expect("the example is valid")
}

/// A scenario in a view, with all of the view's controls.
pub struct Figure(LessonRunner, pub Player);

impl Figure {
    pub fn at(mut scenario: Scenario, view: View, millis: u64) -> Figure {
        scenario.duration = Some(Duration::from_millis(millis));
        let opening = Opening::new(Rc::new(course::Lesson::around("run")), [("run".to_owned(), scenario)].into());
        let (runner, mut player) = LessonRunner::open(Opening { view: Some(view), ..opening }).expect("it opens");
        player.seek(Time::from_millis(millis));
        Figure(runner, player)
    }

    pub fn perform(&mut self, action: &Action) {
        self.0.perform(&mut self.1, action).expect("the action is possible");
        self.1.skip_replay();
        self.1.pause();
    }

    /// Presses the button, or the last value of the switch, whose label starts with these words.
    pub fn press(&mut self, label: &str) {
        let picture = frames(&mut self.1, Size::new(1_284.0, 450.0)).pop().expect("the view draws");
        let control = picture.controls.iter().find(|control| control.label.starts_with(label));
        self.perform(
            control.and_then(|it| it.actions().pop()).unwrap_or_else(|| panic!("no {label} in {:?}", words(&picture))),
        );
    }

    pub fn wait(&mut self, millis: u64) -> Rc<Picture> {
        self.1.seek(self.1.now() + Duration::from_millis(millis));
        legible(&mut self.1)
    }

    pub fn value_after(&mut self, millis: u64, name: &str) -> String {
        self.wait(millis);
        value(&self.1, name)
    }
}

fn legible(player: &mut Player) -> Rc<Picture> {
    for size in FORMATS.map(|format| format.size).into_iter().chain([SIZE_MIN, Size::new(900.0, 280.0)]) {
        let picture = frames(player, size).pop().expect("the view draws");
        assert_eq!(check::flaws(&picture, &[]), [], "at {} in {size:?}", player.now());
    }
    player.picture(LAPTOP).expect("the view draws")
}

fn named(picture: &Picture, name: &str) -> usize {
    picture.items.iter().filter(|item| item.tone_as(name).is_some()).count()
}

#[test]
fn a_crash_bills_orders_twice_and_transactions_make_the_same_crash_harmless() {
    for (millis, repeated) in [(7_900, 1), (8_900, 2), (9_900, 3), (10_900, 4), (11_900, 5)] {
        let mut figure = Figure::at(example("billing-app"), View::Pipeline, millis);
        figure.press("Crash: billing-app");
        assert_eq!(figure.value_after(500, "uncommitted"), repeated.to_string());
        figure.press("Restart: billing-app");
        let picture = figure.wait(6_000 + 1_000 * repeated as u64);
        assert_eq!(
            (named(&picture, "duplicate").min(3), &*value(&figure.1, "outcome.severity")),
            (repeated.min(3), "bad")
        );
        assert_eq!(values(&figure.1, ["outcome.claim", "outcome.records"]).join(" "), format!("duplicated {repeated}"));

        figure.press("Transactions");
        figure.1.seek(Time::from_millis(millis));
        assert_eq!(named(&figure.wait(2_000), "aborted").min(3), repeated.min(3));
        figure.wait(12_000);
        assert_eq!(values(&figure.1, ["committed", "audit/duplicated"]), ["12", "0"]);
    }
}

#[test]
fn skipping_ahead_leads_to_the_end_of_the_session_and_to_the_abort() {
    let mut figure = Figure::at(example("billing-app"), View::Pipeline, 8_900);
    figure.press("Transactions");
    figure.1.seek(Time::from_millis(8_900));
    figure.press("Crash");
    assert_eq!(named(&figure.wait(100), "countdown"), 1);
    figure.press("Skip ahead: Session");
    let picture = figure.wait(600);
    assert_eq!((named(&picture, "countdown"), named(&picture, "aborted")), (1, 0));
    figure.press("Skip ahead: Transaction");
    assert_eq!(named(&figure.wait(600), "aborted"), 2);
}

#[test]
fn an_output_travels_from_the_application_into_its_log() {
    let mut player = player_at(&example("billing-app"), View::Pipeline, 1_900);
    player.play_until(Time::from_millis(2_900));
    let frames = frames(&mut player, LAPTOP);
    let output = &crate::transaction::stored(frames.last().expect("it plays"), "invoices-0@1").id;
    let route: Vec<_> = frames.iter().filter_map(|frame| Some(frame.item(output)?.position())).collect();
    for id in ["consumer:billing-app", "partition:invoices-0"] {
        let area = frames[0].item(id).expect("it is drawn").bounds().inset(-30.0, -30.0);
        assert!(route.iter().any(|at| area.contains(*at)), "{id} is not on {route:?}");
    }
}

#[test]
fn compared_runs_stand_side_by_side_with_an_outcome_each() {
    let runs = ["pipeline-at-least-once", "pipeline-exactly-once"].map(|name| (example(name), Vec::new()));
    assert_eq!([0, 1].map(|side| View::suiting(&runs[side].0, [])[0]), [View::Group, View::Transaction]);
    let mut player = Player::new(runs.into()).expect("the runs are valid");
    player.set_view(View::Pipeline);
    player.seek(Time::from_millis(6_400));
    let picture = legible(&mut player);
    assert_eq!(values(&player, ["run1.outcome.claim", "run2.outcome.claim"]), ["duplicated", "no-duplicates"]);
    let [first, second] = ["outcome", "run-1/outcome"].map(|id| picture.item(id).expect("an outcome").position());
    assert_eq!(second, first.offset(LAPTOP.width / 2.0, 0.0));
}

#[test]
fn a_run_without_a_pipeline_offers_one_whose_transactions_can_be_switched() {
    let mut figure = Figure::at(example("three-racks"), View::Pipeline, 2_000);
    figure.press("Add a pipeline");
    assert_ne!(figure.value_after(12_000, "committed"), "0");
    figure.press("Transactions");
    assert_eq!(figure.value_after(3_000, "transactions"), "on");
}

#[test]
fn a_copier_is_a_pipeline_and_partitions_that_do_not_fit_are_counted() {
    let (_, mut player) = at_step("change-the-count-safely", "drain");
    player.set_view(View::Pipeline);
    let picture = legible(&mut player);
    assert!(named(&picture, "consumer:copier") == 1 && named(&picture, "key:user-3") > 1);
    assert!(words(&picture).iter().any(|line| line.contains("more partitions")), "{:?}", words(&picture));
}

#[test]
fn many_instances_and_long_logs_stay_legible() {
    let mut scenario = example("pipeline-at-least-once");
    let member = scenario.consumers[1].clone();
    let copy = |nth| engine::scenario::ConsumerSpec { name: format!("billing-worker-{nth}"), ..member.clone() };
    scenario.consumers.extend((0..20).map(copy));
    scenario.topics.iter_mut().for_each(|topic| topic.partitions = Some(9));
    let workload = scenario.producers[0].workload.as_mut().expect("the shop sends");
    (workload.burst, workload.count) = (Some(400), None);
    let mut figure = Figure::at(scenario, View::Pipeline, 2_000);
    let picture = figure.wait(4_000);
    assert!(picture.item("consumer:A").is_some() && picture.item("more-consumers").is_some());
}

#[test]
fn compared_runs_keep_their_text_size_on_a_low_slide() {
    let text = "pipeline\npipeline app from=t to=u transactions=off vs on\nshop send t a,b,c\n3s app crash; restart";
    let still = player::figures::Still::new(text, None, None).expect("a figure");
    let slide = still.on_stage(views::Stage { size: Size::new(630.0, 270.0), is_slide: true }).0;
    assert_eq!(check::flaws(&slide, &[]), []);
    assert!(slide.item("run:1").is_some());
}
