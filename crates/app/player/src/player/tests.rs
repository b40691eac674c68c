//! Tests of the player over real runs.
//!
//! Scenarios here are small and made for one question each.

use std::rc::Rc;

use engine::{Duration, Event};
use picture::{Picture, Size};

use super::*;
use crate::PaceMode;

fn scenario(client: &str, partitions: u32, duration: &str) -> Scenario {
    inputs::scenario_from_toml(&format!(
        r#"
        name = "test"
        duration = "{duration}"
        [[topic]]
        name = "events"
        partitions = {partitions}
        [[producer]]
        name = "orders"
        client = "{client}"
        workload = {{ topic = "events", keys = ["user-1", "user-2", "user-3", "user-4"], value = "login", every = "500 ms" }}
        [[consumer]]
        name = "console"
        assign = ["events"]
        "#
    ))
    .expect("the scenario is well formed")
}

fn player(clients: &[&str]) -> Player {
    let sides = clients.iter().map(|client| (scenario(client, 3, "4 s"), Vec::new())).collect();
    Player::new(sides).expect("the scenarios are valid")
}

fn picture(player: &mut Player) -> Rc<Picture> {
    player.set_reduced_motion(true);
    player.picture(Size::new(960.0, 480.0)).expect("the view is loaded")
}

fn play_to_end(player: &mut Player) -> u64 {
    assert!(player.play());
    for tick in 0..100_000 {
        if player.tick(16_667).finished {
            return tick;
        }
    }
    panic!("playing never ended");
}

#[test]
fn playing_ends_at_the_horizon() {
    let mut player = player(&["java"]);
    play_to_end(&mut player);
    assert_eq!(player.now(), Time::from_millis(4_000));
    assert!(!player.is_playing());
}

#[test]
fn a_moment_looks_the_same_however_it_is_reached() {
    let mut stepped = player(&["java"]);
    let mut sought = player(&["java"]);
    let mut moments = 0;
    while let Some((_, event)) = stepped.step_event(true).pop() {
        if stepped.now() > Time::from_millis(3_000) {
            break;
        }
        sought.seek(Time::from_millis(3_500));
        sought.runs.seek_moment(0, event.moment);
        assert_eq!(picture(&mut stepped), picture(&mut sought), "at {:?}", event.moment);
        moments += 1;
    }
    assert!(moments > 20, "{moments}");
}

#[test]
fn playing_and_seeking_show_the_same_state() {
    let mut played = player(&["java"]);
    let mut sought = player(&["java"]);
    play_to_end(&mut played);
    sought.seek(Time::from_millis(4_000));
    assert_eq!(picture(&mut played), picture(&mut sought));
    played.seek(Time::ZERO);
    played.seek(Time::from_millis(4_000));
    assert_eq!(picture(&mut played), picture(&mut sought));
}

#[test]
fn the_revision_stays_between_keyframes() {
    let mut player = player(&["java"]);
    player.seek(Time::from_millis(600));
    player.play();
    let mut frames = 0;
    for _ in 0..15 {
        let before = player.runs.revision();
        let changed = player.tick(16_667);
        assert!(changed.moved);
        frames += u32::from(changed.revision == before);
    }
    assert!(frames >= 10, "{frames} frames without a new revision");
}

#[test]
fn sides_share_simulated_time() {
    let mut player = player(&["java", "librdkafka"]);
    player.play();
    for _ in 0..400 {
        player.tick(16_667);
        for side in 0..2 {
            assert!(player.timeline(side).now() <= player.now());
            let due = player.timeline(side).peek().is_some_and(|next| next.time < player.now());
            assert!(!due, "side {side} is late at {}", player.now());
        }
    }
    assert!(player.now() > Time::from_millis(1_000));
}

#[test]
fn a_change_that_takes_no_simulated_time_is_seen_moving() {
    let mut player = player(&["java", "librdkafka"]);
    player.play();
    let mut frame = |_| {
        player.tick(16_667);
        (player.now(), player.picture(Size::new(960.0, 480.0)))
    };
    let frames: Vec<_> = (0..200).map(&mut frame).collect();
    let moving = frames.windows(2).filter(|pair| pair[0].0 == pair[1].0 && pair[0].1 != pair[1].1).count();
    assert!(moving >= 15, "the picture moved in {moving} frames");
}

#[test]
fn stepping_back_undoes_a_step() {
    let sides = [3, 6].map(|partitions| (scenario("java", partitions, "4 s"), Vec::new()));
    let mut player = Player::new(sides.into()).expect("the scenarios are valid");
    for _ in 0..12 {
        player.step_event(true);
    }
    let before = picture(&mut player);
    let events = player.timeline(0).observer().event_count();
    let forward = player.step_event(true);
    let back = player.step_event(false);
    let moments =
        |events: &[(usize, Event)]| events.iter().map(|(side, event)| (*side, event.moment)).collect::<Vec<_>>();
    assert_eq!(moments(&forward), moments(&back));
    assert!(!forward.is_empty());
    assert_eq!(player.timeline(0).observer().event_count(), events);
    assert_eq!(picture(&mut player), before);
}

#[test]
fn acting_at_the_end_lets_playing_go_on() {
    let mut player = player(&["java"]);
    play_to_end(&mut player);
    let grow = Command::CreatePartitions { topic: "events".into(), partitions: 6, assignment: None };
    let outcomes = player.act(None, &grow).expect("the command is well formed");
    assert_eq!(outcomes.len(), 1);
    assert!(player.runs.horizon() > player.now());
    assert!(player.play() && player.tick(16_667).moved);
    assert!(player.runs.undo(None));
    assert_eq!(player.snapshot(0, 0).topics[0].partitions.len(), 3);
}

#[test]
fn even_time_runs_one_to_one_in_every_view() {
    for view in View::ALL {
        let mut player = player(&["java"]);
        player.set_view(view);
        player.set_mode(PaceMode::Even);
        player.play();
        for _ in 0..60 {
            player.tick(16_667);
        }
        assert!(player.shown_time().0.abs_diff(1_000_000) < 100, "{view:?}: {}", player.shown_time());
        player.transport.set_speed(10_000);
        player.tick(105_000);
        assert!(player.shown_time().0.abs_diff(2_050_000) < 100, "{view:?}: {}", player.shown_time());
        assert!(player.shown_time().since(player.now()) < Duration::from_millis(100), "the runs keep up");
        player.play_until(Time::from_millis(3_000));
        assert!(player.tick(1_000_000).finished);
        assert_eq!(player.now(), Time::from_millis(3_000));
    }
}

#[test]
fn marks_are_visited_in_both_directions() {
    let mut player = player(&["java", "librdkafka"]);
    player.seek(Time::from_millis(1_100));
    let grow = Command::CreatePartitions { topic: "events".into(), partitions: 6, assignment: None };
    player.act(Some(1), &grow).expect("the command is well formed");
    player.seek(Time::ZERO);
    assert!(player.next_mark(true));
    assert_eq!(player.now(), Time::from_millis(1_100));
    player.seek(Time::from_millis(3_000));
    assert!(player.next_mark(false));
    assert_eq!(player.now(), Time::from_millis(1_100));
    assert_eq!(player.timeline(0).now(), player.timeline(1).now());
    while player.next_mark(true) {}
    assert!(player.now() <= player.runs.horizon());
}

#[test]
fn four_sides_are_refused_with_a_sentence() {
    let sides = vec![(scenario("java", 3, "1 s"), Vec::new()); 4];
    let error = Player::new(sides).expect_err("four are too many");
    assert_eq!(error.code, "player.too_many_sides");
}

#[test]
fn partitions_of_kafkas_own_topics_do_not_count() {
    let mut scenario = scenario("java", 3, "4 s");
    scenario.producers[0].configs.insert("transactional.id".into(), "fare-writer-7".into());
    scenario.producers[0].workload = None;
    // Kafka's own topics have three replicas.
    scenario.cluster.brokers = engine::scenario::Brokers::Count(3);
    let init = engine::Command::InitTransactions { producer: "orders".into(), timeout_ms: None };
    scenario.script.push(engine::scenario::Scripted::new(engine::Duration(0), None, init));
    let mut player = Player::new(vec![(scenario, Vec::new())]).expect("the scenario is valid");
    play_to_end(&mut player);
    assert!(player.snapshot(0, 0).topics.iter().any(|topic| topic.is_internal));
    assert_eq!(player.timeline(0).partition_count(), 3);
}

#[test]
fn playing_and_seeking_stop_at_the_memory_limit_and_say_so() {
    const LIMIT: u64 = 6 << 20;

    // Large bursts without an end reach the limit within a minute.
    let mut busy = scenario("java", 3, "1 h");
    let workload = busy.producers[0].workload.as_mut().expect("it has one");
    workload.burst = Some(500);
    workload.count = Some(u64::MAX);
    for view in [View::Cluster, View::Topic] {
        let mut player = Player::new(vec![(busy.clone(), Vec::new()); 3]).expect("the scenarios are valid");
        player.runs.set_memory_limit(LIMIT);

        // Seeking stops at the limit, and playing cannot start there.
        match view {
            View::Cluster => player.seek(Time::from_millis(3_600_000)),
            _ => player.runs.go(crate::Position::after(Time::from_millis(3_600_000))),
        }
        let stopped = player.now();
        assert!(Time::ZERO < stopped && stopped < Time::from_millis(60_000), "{stopped}");
        let message = player.runs.memory_problem().expect("it is at the limit").message;
        assert_eq!(
            message,
            format!("The simulation stopped at {stopped} because it reached the memory limit of 6 MiB.")
        );
        assert!(player.runs.timelines().iter().map(Timeline::memory_bytes).sum::<u64>() < 2 * LIMIT);
        assert!(!player.play());

        // Playing from an earlier time stops at the limit too.
        player.seek(Time(stopped.0 / 2));
        player.runs.set_horizon(stopped + Duration::from_secs(2));
        player.set_view(view);
        assert!(player.runs.memory_problem().is_none() && player.play(), "the past can be played");
        assert!((0..10_000).any(|_| player.tick(100_000).finished));
        assert!(!player.is_playing() && player.runs.memory_problem().is_some() && player.now() < player.runs.horizon());
    }
}
