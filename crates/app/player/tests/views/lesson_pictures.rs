//! Tests the text and the items that must be visible in specific lesson steps.

use std::rc::Rc;

use engine::Time;
use picture::{Picture, Size, check};

use crate::support::{LAPTOP, at_step, claim, player_at};

fn drawn(slug: &str, step: &str, size: Size) -> Rc<Picture> {
    at_step(slug, step).1.picture(size).expect("the view draws")
}

#[test]
fn a_group_that_has_not_noticed_a_partition_is_not_waiting_for_it() {
    assert_eq!(claim(&at_step("first-offset", "new-partition").1, &[]), "unassigned");
}

#[test]
fn the_buffer_keeps_its_chart_beside_the_previous_result() {
    let picture = drawn("blocked-send", "java-drops", Size::new(LAPTOP.width, LAPTOP.height - 76.0));
    assert_eq!(check::flaws(&picture, &player::shown_names("[chart](show:chart)")), []);
}

#[test]
fn a_countdown_leaves_the_barrier_closed() {
    let picture = drawn("eager-rebalance", "release-it", LAPTOP);
    let [barrier, countdown] = ["barrier:analytics", "countdown:poll:B"].map(|id| picture.item(id).expect(id).bounds());
    assert!(!barrier.overlaps(countdown));
}

#[test]
fn a_shortfall_piles_up_over_time() {
    let (_, mut player) = at_step("size-a-topic", "too-few");
    for (millis, backlog) in [(1_000, "36 MB"), (5_000, "180 MB")] {
        player.seek(Time::from_millis(millis));
        assert_eq!(player.value("backlog").unwrap(), backlog);
    }
}

fn says(slug: &str, step: &str, phrase: &str) -> bool {
    crate::group::words(&drawn(slug, step, LAPTOP)).iter().any(|line| line.contains(phrase))
}

#[test]
fn a_broker_without_replicas_has_nothing_to_catch_up_on() {
    assert!(says("the-controller", "kraft", "Broker 1 started"));
    assert!(!says("the-controller", "kraft", "catch up"));
}

#[test]
fn the_note_about_a_switch_gives_way_to_the_next_action() {
    assert!(says("cooperative-rebalance", "first-round", "waiting for C"));
    assert!(!says("cooperative-rebalance", "first-round", "replayed"));
}

#[test]
fn a_longer_key_after_many_short_ones_is_not_cut() {
    let text = r#"
        name = "numbered"
        topic = [{ name = "orders", partitions = 1 }]
        [[producer]]
        name = "shop"
        workload = { topic = "orders", key_pattern = { prefix = "o-", count = 100 }, every = "100 ms", count = 100 }"#;
    let scenario = course::scenario_from_text(text).expect("the scenario is valid");
    let picture = player_at(&scenario, views::View::Topic, 11_000).picture(LAPTOP).expect("the view draws");
    let lines = crate::group::words(&picture);
    assert!(lines.contains(&"o-100".to_owned()) && check::flaws(&picture, &[]).is_empty(), "{lines:?}");
}

#[test]
fn the_headline_counts_separated_partitions() {
    assert!(says("range-vs-round-robin", "in-turn", "3 partitions are separated"));
}

#[test]
fn the_time_bar_marks_a_controller_failover() {
    let moments = at_step("the-controller", "standby").1.key_moments();
    assert!(moments.iter().any(|moment| moment.label == "Broker 2 became the active controller"));
}
