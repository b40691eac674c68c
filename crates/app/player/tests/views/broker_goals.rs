//! What a user can bring about with the controls of the replication, cluster and storage views.

use std::rc::Rc;

use engine::{Duration, Scenario, Time};
use picture::{Action, ControlKind, Picture, Size, Tone, check};
use player::{LessonRunner, Opening, Player};
use views::{Subject, View};

use crate::support::{LAPTOP, at_step, scenario};

const PHONE: Size = Size::new(375.0, 480.0);
const THREE_RACKS: &str = include_str!("../../../../../tests/data/scenarios/three-racks.toml");
const CROSS_RACK: &str = include_str!("../../../../../tests/data/scenarios/cross-rack.toml");
const ONLINE_SHOP: &str = include_str!("../../../../../tests/data/scenarios/online-shop.toml");

/// A view's basic form. The run is short, so that countdowns cannot rely on the look-ahead.
struct Figure {
    runner: LessonRunner,
    player: Player,
    size: Size,
}

fn parse(text: &str) -> Scenario {
    course::scenario_from_text(text).expect("the scenario is valid")
}

impl Figure {
    fn new(scenario: Scenario, view: View, size: Size) -> Figure {
        let scenarios = [("run".to_owned(), Scenario { duration: Some(Duration::from_secs(5)), ..scenario })];
        let opening =
            Opening { view: Some(view), ..Opening::new(Rc::new(course::Lesson::around("run")), scenarios.into()) };
        let (runner, mut player) = LessonRunner::open(opening).expect("it opens");
        player.set_subject(Subject { layers: Some(Vec::new()), ..player.subject().clone() });
        player.seek(Time::from_millis(4_200));
        Figure { runner, player, size }
    }

    fn picture(&mut self) -> Rc<Picture> {
        self.player.set_reduced_motion(true);
        let picture = self.player.picture(self.size).expect("the view draws");
        assert_eq!(check::flaws(&picture, &[]), []);
        picture
    }

    fn value(&mut self, name: &str) -> String {
        self.picture();
        self.player.value(name).unwrap_or_else(|| panic!("{name} has no value"))
    }

    /// That of a button by the start of its label, or of a switch by "LABEL: VALUE".
    fn action(&mut self, label: &str) -> Action {
        let picture = self.picture();
        let found = picture.controls.iter().find_map(|control| match &control.kind {
            ControlKind::Button(action, _) => control.label.starts_with(label).then_some(action),
            ControlKind::Segments(entries) | ControlKind::Menu(entries, _) => {
                let is_meant = |own: &str| own == label || format!("{}: {own}", control.label) == label;
                entries.iter().find(|entry| is_meant(&entry.label)).map(|entry| &entry.action)
            }
            _ => None,
        });
        let labels: Vec<_> = picture.controls.iter().map(|control| &control.label).collect();
        found.unwrap_or_else(|| panic!("{label} is not among {labels:?}")).clone()
    }

    fn wait(&mut self, millis: u64) {
        self.player.pause();
        self.player.seek(self.player.now() + Duration::from_millis(millis));
    }

    fn press(&mut self, labels: &[&str]) {
        for label in labels {
            let action = self.action(label);
            self.runner.perform(&mut self.player, &action).expect(label);
            self.wait(100);
        }
    }

    /// Skips a countdown, and returns a value just before and just after its end.
    fn skip(&mut self, name: &str) -> [String; 2] {
        let Action::Skip(until) = self.action("Skip ahead") else { panic!("it does not skip") };
        self.player.perform(&Action::Skip(until - 50_000)).expect("it skips");
        [0, 100].map(|millis| {
            self.wait(millis);
            self.value(name)
        })
    }
}

#[test]
fn a_few_clicks_lose_an_acknowledged_record_and_acks_all_prevents_it() {
    for (text, size) in [(THREE_RACKS, LAPTOP), (THREE_RACKS, PHONE), (ONLINE_SHOP, LAPTOP)] {
        let mut figure = Figure::new(parse(text), View::Replication, size);
        figure.press(&["acks: 1", "Pause fetching: Broker 2", "Send"]);
        assert_eq!(figure.value("outcome.claim"), "at-risk");
        figure.press(&["Kill: Broker 1"]);
        assert_eq!(figure.skip("leader"), ["1", "2"]);
        figure.wait(3_000);
        let picture = figure.picture();
        assert_eq!(figure.value("outcome.severity"), "bad");
        assert_eq!(figure.value("outcome.claim"), "lost");
        let mut on_old_leader =
            picture.items.iter().filter(|item| item.id.starts_with("record:") && item.id.ends_with("@1"));
        assert!(on_old_leader.any(|item| item.tone_as("lost") == Some(Tone::Bad)));
        figure.press(&["acks: all"]);
        assert_eq!(["leader", "outcome.claim"].map(|name| figure.value(name)), ["2", "under-replicated"]);
    }
}

#[test]
fn a_paused_follower_leaves_the_isr_when_its_countdown_ends() {
    let mut figure = Figure::new(parse(THREE_RACKS), View::Replication, PHONE);
    figure.press(&["min.insync.replicas: 3", "Pause fetching: Broker 3", "Send"]);
    assert_eq!(["outcome.claim", "unreplicated"].map(|name| figure.value(name)), ["awaiting-follower", "1"]);
    assert_eq!(figure.skip("isr"), ["1, 2 and 3", "1 and 2"]);
    assert_eq!(figure.value("outcome.severity"), "bad");
}

#[test]
fn a_reassignment_can_be_throttled() {
    let (runner, player) = at_step("move-replicas", "throttle");
    let mut figure = Figure { runner, player, size: LAPTOP };
    for (label, throttle) in [("Throttle in MB/s: 20", "20 MB/s"), ("Throttle in MB/s: 100", "100 MB/s")] {
        figure.press(&[label]);
        assert_eq!(figure.value("throttle"), throttle);
    }
}

#[test]
fn the_cluster_survives_one_rack_but_not_two() {
    for size in [Size::new(1_340.0, 480.0), PHONE] {
        let mut figure = Figure::new(parse(CROSS_RACK), View::Cluster, size);
        figure.press(&["Fail rack: Rack B"]);
        assert_eq!(figure.skip("outcome.claim"), ["leader-down", "under-replicated"]);
        // This rack has the controller, whose successor starts every session afresh.
        figure.press(&["Fail rack: Rack A"]);
        assert_eq!(figure.skip("outcome.claim"), ["leader-down", "below-min-isr"]);
        figure.press(&["Restore rack: Rack B"]);
        figure.wait(5_000);
        // The other rack is still down.
        assert_eq!(figure.value("outcome.kind"), "under-replicated");
    }
}

#[test]
fn the_switch_brings_cross_rack_reads_to_zero() {
    let mut figure = Figure::new(parse(CROSS_RACK), View::Cluster, PHONE);
    figure.wait(5_000);
    assert_ne!(figure.value("cross_rack.fetch"), units::byte_rate(0));
    figure.press(&["Read from: Same rack"]);
    assert_eq!(figure.value("cross_rack.fetch"), units::byte_rate(0));
}

#[test]
fn shorter_segments_get_a_record_deleted_within_two_days() {
    let mut figure = Figure::new(scenario("retention-trickle"), View::Storage, PHONE);
    figure.press(&["segment.ms: 8 h", "Skip ahead"]);
    figure.wait(2 * 3_600_000);
    let [before, after] = figure.skip("outcome.claim");
    assert_eq!(before, "kept-past-limit");
    assert!(after == "records-deleted" && figure.player.now() < Time::from_millis(48 * 3_600_000), "{after}");
}

#[test]
fn a_key_can_be_removed_completely() {
    let mut figure = Figure::new(scenario("compaction"), View::Storage, PHONE);
    figure.press(&["Send a tombstone for c", "Roll", "Clean", "Skip ahead: The tombstone"]);
    assert!(matches!(figure.action("Clean"), Action::Refuse(_)));
    figure.press(&["Send", "Roll", "Clean"]);
    assert_eq!(figure.value("outcome.headline"), "Keys b and c are completely removed");
}

#[test]
fn the_cleaner_runs_when_its_countdown_ends() {
    let mut scenario = scenario("compaction");
    scenario.topics[0].configs.remove("min.cleanable.dirty.ratio");
    assert_eq!(Figure::new(scenario, View::Storage, LAPTOP).skip("gaps"), ["0", "3"]);
}

#[test]
fn each_layer_is_legible_by_itself() {
    let faults = "[[script]]\nat = '1 s'\ncommand = { do = 'kill_broker', broker = 3 }";
    for view in [View::Replication, View::Cluster, View::Storage] {
        let mut figure = Figure::new(parse(&format!("{CROSS_RACK}{faults}")), view, LAPTOP);
        for layer in view.layers() {
            figure.player.set_subject(Subject { layers: Some(vec![(*layer).to_owned()]), ..Subject::default() });
            for size in player::FORMATS.map(|format| format.size).into_iter().chain([views::SIZE_MIN]) {
                figure.size = size;
                assert!(figure.picture().item("outcome").is_some());
            }
        }
    }
}

#[test]
fn an_alert_of_the_drill_is_not_green() {
    for (step, claim) in [("busy-alert", "one-leader"), ("disk-alert", "retention-ignored")] {
        let (_, player) = at_step("operations-drill", step);
        assert_eq!(
            ["outcome.claim", "outcome.severity"].map(|name| player.value(name).expect(name)),
            [claim, "warning"]
        );
    }
}
