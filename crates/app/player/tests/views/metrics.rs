//! Metric charts show what happened, and are the same however the playhead got to its place.

use engine::{Command, Time};
use player::Player;
use player::metrics::{Chart, Recorder, Source};
use views::View;

use crate::support::{player_at, scenario};

fn chart(recorder: &mut Recorder, player: &mut Player, source: Source, name: &str) -> Chart {
    let charts = recorder.charts(player, 0, source);
    charts.into_iter().find(|chart| chart.name == name).unwrap_or_else(|| panic!("there is no {name}"))
}

#[test]
fn a_dead_leader_shows_in_the_metrics_of_producer_broker_and_cluster() {
    let (mut recorder, mut player) =
        (Recorder::default(), player_at(&scenario("one-dead-leader-small"), View::Buffer, 90_000));
    let free = chart(&mut recorder, &mut player, Source::Producers, "buffer-available-bytes");
    assert_eq!((&*free.peak, free.lines[0].now.as_deref()), ("4 MiB", Some("0 B")));
    let halfway = free.lines[0].stretches[0].iter().find(|(time, _)| *time >= 0.4).expect("a point at 36 s");
    assert!((0.45..0.55).contains(&halfway.1), "{halfway:?}");
    let leaders = chart(&mut recorder, &mut player, Source::Brokers, "LeaderCount");
    let now: Vec<_> = leaders.lines.iter().map(|line| line.now.as_deref()).collect();
    assert_eq!(now, [Some("2"), Some("2"), Some("1"), None]);
    let offline = chart(&mut recorder, &mut player, Source::Cluster, "OfflinePartitionsCount");
    assert_eq!(offline.lines[0].now.as_deref(), Some("1"));
}

#[test]
fn lag_grows_while_a_consumer_does_not_poll() {
    let text = r#"name = "lag"
        topic = [{ name = "events", partitions = 1 }]
        producer = [{ name = "app", workload = { topic = "events", value = "x", every = "1 s" } }]
        consumer = [{ name = "audit", assign = ["events"] }]
        script = [{ at = "4500 ms", command = { do = "stop_poll", consumer = "audit" } }]"#;
    let mut player = player_at(&course::scenario_from_text(text).expect("it is valid"), View::Topic, 14_500);
    let lag = chart(&mut Recorder::default(), &mut player, Source::Consumers, "records-lag-max");
    assert_eq!((&*lag.lines[0].owner, lag.lines[0].now.as_deref()), ("audit", Some("10")));
}

#[test]
fn charts_do_not_depend_on_the_way_to_the_playhead() {
    let (mut recorder, mut player) =
        (Recorder::default(), player_at(&scenario("one-dead-leader-small"), View::Buffer, 0));
    for millis in [3_000, 50_000, 10_000, 30_000, 20_300] {
        player.seek(Time::from_millis(millis));
        if millis == 10_000 {
            player.act(None, &Command::StartBroker { broker: 4 }).expect("the broker starts");
        }
        let before = (player.runs.position(), player.timeline(0).trace_hash());
        for source in Source::ALL {
            let afresh = Recorder::default().charts(&mut player, 0, source);
            assert_eq!(recorder.charts(&mut player, 0, source), afresh, "{source:?} at {millis} ms");
        }
        assert_eq!((player.runs.position(), player.timeline(0).trace_hash()), before);
    }
}

#[test]
fn every_metric_of_a_producer_has_a_chart() {
    for name in ["zombie-fencing", "fill-the-buffer-steady", "blocked-send-gap"] {
        let mut player = player_at(&scenario(name), View::Buffer, 3_000);
        let charts = Recorder::default().charts(&mut player, 0, Source::Producers);
        for metric in player.snapshot(0, 0).producers.iter().flat_map(|producer| producer.metrics.keys()) {
            assert!(charts.iter().any(|chart| chart.name == *metric), "{metric} in {name}");
        }
    }
}
