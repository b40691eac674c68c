//! A large group converges, and no partition ends up with two owners.

use std::collections::BTreeSet;

use protocol::ids::TopicPartition;
use protocol::message::ConsumerGroupHeartbeat;

use super::harness::{Harness, heartbeat, joining};

#[test]
fn two_hundred_members_share_a_thousand_partitions() {
    let mut harness = Harness::new(&[("t", 600), ("u", 400)]);
    let ids: Vec<String> = (0..200).map(|number| format!("member-{number}")).collect();
    let mut epochs = vec![0; ids.len()];
    let mut owned: Vec<Vec<TopicPartition>> = vec![Vec::new(); ids.len()];
    for (place, id) in ids.iter().enumerate() {
        let response = harness.later(20).send(&joining(id, &["t", "u"])).expect("it joins");
        (epochs[place], owned[place]) = (response.epoch, response.assignment.unwrap_or_default());
    }
    for _ in 0..6 {
        harness.later(1_000);
        for (place, id) in ids.iter().enumerate() {
            let request = ConsumerGroupHeartbeat { owned: Some(owned[place].clone()), ..heartbeat(id, epochs[place]) };
            let response = harness.send(&request).expect("it is a member");
            epochs[place] = response.epoch;
            owned[place] = response.assignment.unwrap_or(std::mem::take(&mut owned[place]));
        }
    }
    assert_eq!(harness.status().2, "Stable");
    let all: BTreeSet<&TopicPartition> = owned.iter().flatten().collect();
    assert_eq!((all.len(), owned.iter().map(Vec::len).sum::<usize>()), (1_000, 1_000));
    assert!(owned.iter().all(|own| own.len() == 5));
}
