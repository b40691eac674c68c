//! Playing with a group: buttons, countdowns, records, heartbeats and the outcome line.

use std::rc::Rc;

use course::Settings;
use engine::{Duration, Scenario, Time};
use picture::{Action, Picture, Size, ViewChange, check};
use player::{LessonRunner, Player, Sandbox};
use views::{Subject, View};

use crate::group::{Shown, holder, item, look, words};
use crate::support::{LAPTOP, at_step, player_at, scenario};

const SIZES: [Size; 3] = [Size::new(1_284.0, 450.0), Size::new(638.0, 480.0), Size::new(351.0, 470.0)];

/// The Rebalances tab.
struct Tab(LessonRunner, Player);

impl Tab {
    fn open() -> Tab {
        let opening = Sandbox::REBALANCES.opening(scenario("try-rebalances"));
        let (runner, player) = LessonRunner::open(opening).expect("it opens");
        Tab(runner, player)
    }

    /// With all three members running.
    fn healthy(settings: &[(&str, &str)]) -> Tab {
        let calm =
            Scenario { script: Vec::new(), duration: Some(Duration::from_secs(20)), ..scenario("try-rebalances") };
        let switch = |from, (name, value): &(&str, &str)| Settings::switch_scenario(&from, name, value).expect(name);
        let opening = Sandbox::REBALANCES.opening(settings.iter().fold(calm, switch));
        let (runner, player) = LessonRunner::open(opening).expect("it opens");
        Tab(runner, player)
    }

    /// The wide picture after some time. It is legible at every size.
    fn after(&mut self, millis: u64) -> Shown {
        self.1.pause();
        self.1.seek(self.1.now() + Duration::from_millis(millis));
        for size in SIZES.into_iter().rev() {
            assert_eq!(check::flaws(&look(&mut self.1, size), &[]), [], "{size:?} at {}", self.1.now());
        }
        Shown::of(&mut self.1, SIZES[0])
    }

    /// The action of a button, or of the menu entry "ENTRY on ID".
    fn action(&mut self, label: &str) -> Action {
        let picture = self.after(0);
        let found = match label.split_once(" on ") {
            Some((entry, id)) => item(&picture, id).menu.iter().find(|own| own.label == entry).map(|own| &own.action),
            None => picture.controls.iter().find(|control| control.label == label).map(|control| control.actions()[0]),
        };
        found.unwrap_or_else(|| panic!("{label} is not offered beside {:?}", words(&picture))).clone()
    }

    fn press(&mut self, label: &str) -> &mut Tab {
        let action = self.action(label);
        self.0.perform(&mut self.1, &action).expect(label);
        self
    }
}

#[track_caller]
fn assert_says(picture: &Picture, phrase: &str) {
    assert!(words(picture).iter().any(|line| line.contains(phrase)), "{phrase:?} is not in {:?}", words(picture));
}

fn backlog(picture: &Shown) -> u64 {
    picture.value("backlog").parse().expect("a count")
}

#[test]
fn a_crashed_member_keeps_its_partitions_until_its_session_expires() {
    let mut tab = Tab::open();
    let first = tab.after(0);
    assert_eq!(first.narration().text, "P2 and P3 are not being read");
    assert!(item(&first, "consumer:B").label.as_ref().unwrap().ends_with("Crashed 14 s ago"));
    assert_says(&first, " in 31 s");
    assert_eq!(backlog(&first) / 4, 7);
    assert_eq!(["A", "B"].map(|name| first.tone_of(&format!("heartbeat:{name}")).is_some()), [true, false]);
    let last = tab.press("Skip ahead: B's session expires").after(0);
    assert_eq!((holder(&last, "partition:orders-2"), backlog(&last) / 4), (Some("B"), 22));
    assert_eq!(holder(&tab.after(1), "partition:orders-2"), None);
    let recovered = tab.after(15_000);
    assert_eq!(recovered.narration().text, "All 6 partitions are being read");
    assert_says(&recovered, "paused 2 partitions for up to 6.0 s");
    assert!(backlog(&recovered) < 2);
}

#[test]
fn a_restarted_member_waits_for_its_old_session() {
    for protocol in ["eager", "cooperative", "consumer"] {
        let mut tab = Tab::healthy(&[("protocol", protocol)]);
        tab.press("Crash: Consumer B").after(1_000);
        let picture = tab.press("Restart: Consumer B").after(6_000);
        assert!(item(&picture, "countdown:session:B").label.as_ref().unwrap().contains("old session"));
        assert_eq!(tab.press("Skip ahead: B's old session expires").after(16_000).value("split"), "2, 2 and 2");
    }
}

#[test]
fn the_outcome_blames_repeated_records_on_the_crash() {
    let mut tab = Tab::healthy(&[]);
    tab.press("Crash: Consumer B").after(100);
    let picture = tab.press("Skip ahead: B's session expires").after(15_000);
    let count = tab.1.timeline(0).observer().audit().count(audit::Harm::Reprocessed);
    assert_says(&picture, &format!("{count} records were processed again"));
    assert_says(&picture, "B crashed.");
    assert_eq!(picture.value("unread"), "0");
    assert_eq!(picture.value("outcome.severity"), "warning");
}

#[test]
fn each_timeout_takes_effect_when_its_countdown_ends() {
    let poll = ("consumer.max.poll.interval.ms", "20000");
    for (settings, presses, countdown) in [
        (&[][..], &["Freeze on consumer:B"][..], "B's session expires"),
        (&[("membership", "static")], &["Leave: Consumer B"], "B's session expires"),
        (
            &[poll],
            &["Stop polling on consumer:B", "Skip ahead: B's poll interval expires"],
            "B notices the poll timeout",
        ),
        (&[poll, ("protocol", "eager")], &["Stop polling on consumer:B"], "B's poll interval expires"),
        (&[poll, ("protocol", "eager")], &["Crash: Consumer B", "Add a consumer"], "The rebalance times out"),
    ] {
        let mut tab = Tab::healthy(settings);
        for label in presses {
            assert_eq!(tab.press(label).after(1_000).value("outcome.color"), "amber");
        }
        let before = tab.press(&format!("Skip ahead: {countdown}")).after(0);
        assert_ne!(before.value("unread"), "0", "{presses:?}");
        assert!(tab.after(20).value("members") < before.value("members"), "{presses:?}");
    }
}

#[test]
fn an_empty_group_starts_again_after_the_initial_delay() {
    let mut tab = Tab::healthy(&[("protocol", "eager")]);
    for name in ["A", "B", "C"] {
        tab.press(&format!("Leave: Consumer {name}"));
    }
    assert_eq!(tab.after(5_000).narration().kind, "no-consumer");
    tab.press("Restart: Consumer A").after(500);
    assert_eq!(tab.press("Skip ahead: Initial rebalance delay ends").after(0).value("state"), "PreparingRebalance");
    assert_eq!(tab.after(50).value("state"), "Stable");
}

#[test]
fn records_pile_up_at_a_slow_member() {
    let mut tab = Tab::healthy(&[]);
    let picture = tab.press("Slow down on consumer:B").after(12_000);
    assert_eq!(picture.narration().kind, "behind");
    assert!((19..=21).contains(&backlog(&picture)), "24 have arrived, and 4 are processed: {}", backlog(&picture));
}

#[test]
fn records_and_heartbeats_move_while_the_clock_keeps_real_time() {
    let mut tab = Tab::open();
    let (first, start) = (tab.after(0), tab.1.now());
    tab.1.play();
    tab.1.tick(200_000);
    let next = look(&mut tab.1, SIZES[0]);
    let heart = first.items.iter().rfind(|item| item.id.starts_with("heartbeat:C:")).expect("a heartbeat");
    assert!(heart.position().distance(item(&next, &heart.id).position()) > 2.0);
    (0..25).for_each(|_| assert!(tab.1.tick(200_000).moved));
    assert!(tab.1.shown_time().since(start) >= Duration::from_millis(4_700), "{}", tab.1.shown_time());
    assert!(backlog(&tab.after(0)) > backlog(&first));
}

#[test]
fn a_group_grows_to_a_stated_limit_and_forgets_departed_members() {
    let mut tab = Tab::healthy(&[]);
    let added = ["D", "E", "F", "G", "H"];
    for name in added {
        tab.press("Add a consumer").after(500);
        for size in SIZES {
            let picture = look(&mut tab.1, size);
            for label in ["Leave", "Crash"].map(|verb| format!("{verb}: Consumer {name}")) {
                assert!(picture.controls.iter().any(|control| control.label == label), "{label} at {size:?}");
            }
        }
    }
    assert!(matches!(tab.action("Add a consumer"), Action::Refuse(reason) if reason.contains("8 consumers")));
    assert_says(&tab.after(15_000), "G and H are idle");
    for name in added {
        tab.press(&format!("Leave: Consumer {name}"));
    }
    assert_eq!(tab.after(1_000).items.iter().filter(|item| item.id.starts_with("consumer:")).count(), 5);
}

#[test]
fn each_layer_adds_to_the_basic_form() {
    let mut player = player_at(&scenario("try-rebalances"), View::Group, 20_000);
    for (layer, word) in [("heartbeats", "Broker"), ("history", "Who owns"), ("epochs", "Epoch"), ("states", "Stable")]
    {
        for (layers, size) in [(Vec::new(), LAPTOP), (vec![layer.to_owned()], SIZES[0])] {
            let is_on = !layers.is_empty();
            player.set_subject(Subject { layers: Some(layers), ..Subject::default() });
            assert_eq!(words(&look(&mut player, size)).iter().any(|line| line.starts_with(word)), is_on, "{layer}");
        }
    }
}

fn example(name: &str) -> Scenario {
    let text =
        std::fs::read_to_string(format!("../../../tests/data/scenarios/{name}.toml")).expect("the example exists");
    course::scenario_from_text(&text).expect("it is valid")
}

#[test]
fn both_views_can_feature_each_measure() {
    for view in [View::Group, View::Timeline] {
        let mut player = player_at(&example("growing-group"), view, 25_000);
        for (option, headline) in [
            ("stopped", "Partitions that stopped: 6"),
            ("moved", "Partitions moved: 3"),
            ("unread", "Time unread: 12.4 s in total over 6 partitions"),
        ] {
            player
                .perform(&Action::View(ViewChange::Show("headline".to_owned(), option.to_owned())))
                .expect("it is an option");
            let picture = Shown::of(&mut player, LAPTOP);
            assert_eq!(picture.value("outcome.headline"), headline);
            assert!(picture.tone_of("records").is_some() || picture.item("partition:orders-0").is_some());
        }
    }
}

#[test]
fn time_unread_includes_a_frozen_owner() {
    let mut tab = Tab::healthy(&[("protocol", "eager")]);
    tab.press("Freeze on consumer:B").1.set_view(View::Timeline);
    let picture = tab.after(3_000);
    assert_eq!([picture.value("run1.unread"), picture.value("run1.stopped")], ["2 partitions × 3.0 s", "0"]);
}

/// Milliseconds without an owner when a third member joins, under the eager and the cooperative protocol.
fn join_costs(scenario: &Scenario) -> [u64; 2] {
    ["eager", "cooperative"].map(|protocol| {
        let run = Settings::switch_scenario(scenario, "protocol", protocol).expect("it applies");
        let player = player_at(&run, View::Timeline, 25_000);
        let group = &run.consumers[0].configs["group.id"];
        player.timeline(0).observer().downtime().of(group, Time::from_millis(25_000)).partition_time.millis()
    })
}

#[test]
fn eager_is_slower_with_a_start_up_cost_and_quicker_without_one() {
    let mut shop = example("shop");
    let mut third = shop.consumers[1].clone();
    (third.name, third.start) = ("consumer-3".to_owned(), Some(Duration::from_secs(16)));
    shop.consumers.push(third);
    for mut scenario in [example("growing-group"), shop] {
        let [eager, cooperative] = join_costs(&scenario);
        assert!(eager > cooperative && cooperative > 1_000, "{}: {eager} and {cooperative}", scenario.name);
        scenario.consumers.iter_mut().for_each(|consumer| consumer.listener.reload = None);
        let [eager, cooperative] = join_costs(&scenario);
        assert!(eager < cooperative, "{}: {eager} and {cooperative}", scenario.name);
    }
}

#[test]
fn lesson_pictures_show_what_their_text_is_about() {
    for (slug, step, phrase) in [
        ("eager-rebalance", "assign", "Leader"),
        ("eager-rebalance", "leave", "5.6 s in total"),
        ("consumer-protocol-rebalance", "leave", "4.0 s in total"),
        ("cooperative-rebalance", "second-round", "No owner for 3.0 s"),
        ("sticky-moves-less", "join-all", "2 partitions moved"),
    ] {
        assert_says(&look(&mut at_step(slug, step).1, LAPTOP), phrase);
    }
}

#[test]
fn the_lookup_takes_a_group_id_and_lets_its_coordinator_be_killed() {
    let mut opening = crate::support::opening("find-the-coordinator");
    Rc::make_mut(&mut opening.lesson).acts[0].buttons = None;
    opening.step = Some("hashed".to_owned());
    let (runner, mut player) = LessonRunner::open(opening).expect("it opens");
    player.set_subject(Subject { adjustable: None, ..player.subject().clone() });
    let mut tab = Tab(runner, player);
    assert!(tab.after(0).controls.iter().any(|control| control.id == "consumer.group.id"));
    assert_eq!(tab.press("Kill: Broker 3").after(10).narration().text, "The group has no coordinator");
}
