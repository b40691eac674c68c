//! The timeline view: bars grow on one axis, and their totals are those of the engine.

use course::{Recording, Settings};
use engine::{Duration, Scenario, Time};
use picture::{Action, Picture, Size, ViewChange, check};
use player::figures::Still;
use player::{FORMATS, Player};
use views::View;

use crate::group::{Shown, crowd, stood, words};
use crate::support::{LAPTOP, at_step, frames, player_at, scenario};

/// The runs of a shipped scenario under a `compare` setting, and a player that shows them at a time.
fn compare(name: &str, sides: &str, millis: u64) -> (Vec<Scenario>, Player) {
    let mut settings = Settings::default();
    settings.set("compare", sides).expect("the comparison is valid");
    let mut runs = vec![scenario(name).chosen()];
    runs.extend(settings.apply_compare(&scenario(name)).expect("the comparison applies"));
    let mut player = Player::new(runs.iter().map(|run| (run.clone(), Vec::new())).collect()).expect("they are valid");
    player.set_view(View::Timeline);
    player.seek(Time::from_millis(millis));
    (runs, player)
}

/// How much of a row has no owner, in pixels. Each such pause has a dashed edge, which a short one hides.
fn stopped_width(picture: &Picture, row: &str) -> f32 {
    let pairs = picture.item(row).expect("the row exists").parts.windows(2);
    pairs
        .filter(|pair| pair[1].stroke.is_some_and(|it| it.dash == picture::Dash::Dashed))
        .map(|pair| pair[0].bounds().width)
        .sum()
}

/// The three protocols after a join and a departure, with both changes on the axis.
fn after_join_and_departure() -> Player {
    let (_, mut player) = at_step("protocol-race", "leave");
    let mut subject = player.subject().clone();
    subject.layers = Some(vec!["counts".to_owned(), "heartbeats".to_owned()]);
    player.set_subject(subject);
    player
}

#[test]
fn three_runs_show_the_cost_of_each_change_at_every_size() {
    let mut player = after_join_and_departure();
    for format in FORMATS {
        let picture = Shown::of(&mut player, format.size);
        let runs = [("Eager", "0.6 s", "5.6 s"), ("Cooperative", "6.0 s", "1.8 s"), ("KIP-848", "3.0 s", "4.0 s")];
        for (number, (title, join, leave)) in (1..).zip(runs) {
            let values =
                ["title", "change1.total", "change2.total"].map(|name| picture.value(&format!("run{number}.{name}")));
            assert_eq!(values, [title, join, leave]);
            let is_written = |value: &str| words(&picture).iter().any(|line| line.contains(value));
            assert!([join, leave, title].into_iter().all(is_written), "{title} on {}", format.name);
            assert!(!is_written("~"), "no time is an average");
        }
        assert_eq!(["run1.change1.stopped", "run1.change1.moved"].map(|name| picture.value(name)), ["6", "3"]);
        let rows = [1, 2, 3].map(|run| picture.item(&format!("bars{run}:orders-0")).expect("a row").bounds());
        assert!(rows.iter().all(|row| (row.x - rows[0].x).abs() + (row.width - rows[0].width).abs() < 0.1), "one axis");
    }
}

#[test]
fn totals_are_those_of_the_engine_at_any_time() {
    for (name, sides) in
        [("protocol-race", "protocol=cooperative+consumer"), ("static-membership", "choice.member=dynamic")]
    {
        let (runs, mut player) = compare(name, sides, 0);
        for millis in [9_000, 17_650, 20_300, 25_000, 31_000] {
            player.seek(Time::from_millis(millis));
            let picture = Shown::of(&mut player, LAPTOP);
            for (number, scenario) in (1..).zip(&runs) {
                let run = Recording::new(scenario, &[], Duration::from_millis(millis)).expect("the scenario is valid");
                let stood = stood(scenario, &run, &picture.value("group"));
                let value = |name: &str| picture.value(&format!("run{number}.{name}"));
                let expected = [units::duration(stood.partition_time.0), stood.stopped.to_string()];
                assert_eq!([value("total"), value("stopped")], expected, "run {number} of {name} at {millis} ms");
            }
        }
    }
}

/// The value `moved` of an eager, a cooperative and a KIP-848 run, on an axis that starts before any member joins.
fn moved(consumers: &[(&str, u32)], is_static: bool, script: &str, seconds: u64) -> [usize; 3] {
    let consumer = |(name, start): &(&str, u32)| {
        let instance = if is_static { format!(", group.instance.id = '{name}'") } else { String::new() };
        let configs = format!("configs = {{ group.id = 'g'{instance} }}");
        format!("name = '{name}', subscribe = ['orders'], {configs}, start = '{start} s'")
    };
    let script = script.replace("RESTART_B", &format!("do = 'consumer', {}", consumer(&("B", 0))));
    let consumers: Vec<_> = consumers.iter().map(|member| format!("{{ {} }}", consumer(member))).collect();
    let text = format!(
        "name = 'moves'\ntopic = [{{ name = 'orders', partitions = 6 }}]\nconsumer = [{}]\nscript = [{script}]",
        consumers.join(", ")
    );
    let scenario = course::scenario_from_text(&text).expect("the scenario is valid");
    let mut settings = Settings::default();
    settings.set("compare", "protocol=cooperative+consumer").expect("the comparison is valid");
    let others = settings.apply_compare(&scenario).expect("the comparison applies");
    let runs = [scenario].into_iter().chain(others).map(|run| (run, Vec::new()));
    let mut player = Player::new(runs.collect()).expect("they are valid");
    player.set_view(View::Timeline);
    player.seek(Time::from_millis(seconds * 1_000));
    let picture = Shown::of(&mut player, LAPTOP);
    [1, 2, 3].map(|run| {
        let count = |name: String| picture.find(&name).map(|value| value.parse::<usize>().expect("a number"));
        let total = count(format!("run{run}.moved")).expect("every run has a total");
        let changes = (1..).map_while(|change| count(format!("run{run}.change{change}.moved")));
        assert_eq!(changes.sum::<usize>(), total, "the changes of run {run} add up");
        total
    })
}

#[test]
fn every_change_of_owner_is_a_move() {
    let close = "{ at = '24 s', command = { do = 'close_consumer', consumer = 'B' } }";
    let restart = format!("{close}, {{ at = '34 s', command = {{ RESTART_B }} }}");
    let two = [("A", 0), ("B", 8)];
    for is_static in [false, true] {
        assert_eq!(moved(&two, is_static, "", 7), [0; 3], "a first owner is no move");
        assert_eq!(moved(&two, is_static, "", 23), [3; 3]);
    }
    assert_eq!(moved(&two, false, close, 33), [6; 3], "away and back");
    assert_eq!(moved(&two, false, &restart, 50), [9; 3]);
    assert_eq!(moved(&two, true, &restart, 50), [3; 3], "a static member gets its partitions back");
    assert_eq!(moved(&two, true, close, 90), [6; 3], "its session expires");
    assert_eq!(moved(&[("A", 0), ("B", 8), ("C", 16)], false, close, 35), [8, 7, 7]);
}

#[test]
fn runs_are_titled_by_what_differs() {
    for (name, sides, titles) in [
        ("static-membership", "choice.member=dynamic", ["Static members", "Dynamic members"]),
        ("static-membership", "choice.stop=kill", ["Stop: close", "Stop: kill"]),
        ("consumer-protocol-rebalance", "9", ["6 partitions", "9 partitions"]),
        ("consumer-protocol-rebalance", "seed=7", ["Seed 63", "Seed 7"]),
    ] {
        let picture = Shown::of(&mut compare(name, sides, 25_000).1, LAPTOP);
        assert_eq!([picture.value("run1.title"), picture.value("run2.title")], titles);
        assert_eq!(check::flaws(&picture, &["run:2", "total:2"]), []);
    }
}

#[test]
fn a_pause_grows_steadily_and_shows_nothing_in_advance() {
    let (mut runner, mut player) = at_step("protocol-race", "lineup");
    // With all layers, the axis holds still.
    runner
        .perform(&mut player, &Action::View(ViewChange::Show(views::DETAILS.into(), "on".into())))
        .expect("it is offered");
    let before = player.picture(LAPTOP).expect("the view draws");
    assert_eq!(stopped_width(&before, "bars2:orders-2"), 0.0);
    assert!(words(&before).iter().all(|line| !line.contains("joins")) && words(&before).contains(&"B".to_owned()));
    assert!(words(&before).contains(&"No owner".to_owned()));
    runner.answer(&mut player, "quickest", None);
    runner.advance(&mut player);
    let mut widths: Vec<f32> =
        frames(&mut player, LAPTOP).iter().map(|frame| stopped_width(frame, "bars2:orders-2")).collect();
    widths.dedup();
    assert!(widths.len() > 10 && widths.windows(2).all(|pair| pair[1] > pair[0] - 0.01), "{widths:?}");
}

#[test]
fn a_click_on_the_bars_seeks() {
    let mut player = after_join_and_departure();
    let picture = Shown::of(&mut player, LAPTOP);
    let hit = picture.hit(picture.item("bars3:orders-1").expect("a row").position()).expect("something to click");
    assert!(matches!(hit.click, Some(Action::SeekAlong(from, 28_000_000)) if from < 16_000_000));
}

#[test]
fn many_partitions_are_shown_as_a_count() {
    let mut player = player_at(&crowd(4, 200), View::Timeline, 22_000);
    for size in [views::SIZE_MIN, LAPTOP, Size::new(1_900.0, 1_000.0)] {
        let picture = Shown::of(&mut player, size);
        assert_eq!(check::flaws(&picture, &["unowned"]), []);
        assert!(picture.items.len() < 50 && picture.item("bars1:counts").is_some());
        assert_eq!(picture.value("run1.change2.total"), "100.0 s");
    }
}

#[test]
fn heartbeat_ticks_end_with_a_crash() {
    let picture = player_at(&crowd(2, 2), View::Timeline, 40_000).picture(LAPTOP).expect("the view draws");
    let last_tick = |row: &str| {
        let row = picture.item(row).expect("a row").bounds();
        let ticks = picture.items.iter().filter(|tick| tick.id.contains(":heartbeat:")).map(|tick| tick.position());
        ticks.filter(|at| row.contains(*at)).map(|at| at.x).reduce(f32::max).expect("a tick")
    };
    let (one, other) = (last_tick("bars1:orders-0"), last_tick("bars1:orders-1"));
    let crash = picture.items.iter().find(|pin| pin.id.ends_with("crashes")).expect("a pin").bounds().right();
    assert!(one.min(other) < crash && crash < one.max(other), "{one} and {other} around {crash}");
}

#[test]
fn a_comparison_that_opens_during_a_handover_shows_all_of_it() {
    let picture = Shown::of(&mut at_step("staged/protocol-race", "contest").1, LAPTOP);
    assert!(words(&picture).contains(&"C joins".to_owned()));
    assert_eq!(picture.value("run1.stopped"), "4");
}

#[test]
fn a_longer_stop_is_never_narrower_in_any_run() {
    let text = "timeline from=14s\ntopic orders partitions=6\ngroup A,B protocol=eager vs consumer\n16s C join";
    let still = Still::new(text, None, None).expect("a valid figure");
    for width in [341.0, 640.0, 960.0] {
        let picture = still.picture(width, None);
        assert!(
            stopped_width(&picture, "bars2:orders-2") > 3.0 * stopped_width(&picture, "bars1:orders-2"),
            "0.9 s and 8 ms"
        );
        let mut stops = Vec::from_iter(
            picture.items.iter().filter_map(|it| Some((it.duration_micros?, it.parts[0].bounds().width))),
        );
        stops.sort_by_key(|(micros, _)| *micros);
        assert!(stops.len() == 8 && stops.is_sorted_by(|brief, long| brief.1 <= long.1 + 0.01), "{stops:?}");
        assert!(picture.item("bars1:callout:0").is_some(), "the short stop has its duration beside it");
    }
}
