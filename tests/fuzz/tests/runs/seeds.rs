//! A hundred random clusters, a hundred random runs of transactions, and as many of groups, under the rules of
//! `fuzz`. Longer runs are `cargo xtask fuzz`.

#[test]
fn random_clusters_keep_the_rules() {
    seeds::up_to(100).for_each(fuzz::run);
}

#[test]
fn random_transactions_keep_the_rules() {
    seeds::up_to(100).for_each(fuzz::transactions::run);
}

#[test]
fn random_groups_keep_the_rules() {
    seeds::up_to(100).for_each(fuzz::groups::run);
}

/// Smallest seeds of faults that no smaller test shows: an image of the cluster that comes after a newer one, a
/// coordinator without followers that tells of assignments which will never count, a member that is put out inside
/// `onPartitionsRevoked`, and one that is too busy to look for the answer to its JoinGroup.
#[test]
fn groups_that_broke_once_keep_the_rules() {
    [919, 923, 407, 507].into_iter().for_each(fuzz::groups::run);
}

/// Seeds in which Kafka's own races give a partition two owners (`groups/races.rs`), or leave a hanging transaction
/// (`transactions/orphans.rs`).
#[test]
fn the_rules_allow_the_races_of_kafka() {
    [3361, 3782, 4331, 4414].into_iter().for_each(fuzz::groups::run);
    fuzz::transactions::run(2235);
}

/// A member that times out while it revokes, a regex that is resolved late, and a fenced member that gets its instance
/// id back.
#[test]
fn the_rules_allow_late_and_fenced_members() {
    [3127, 3442, 4220, 4435].into_iter().for_each(fuzz::groups::run);
}

/// A heartbeat error resets a cooperative member while its JoinGroup waits. If it then synced that generation, the
/// partitions that it had claimed and lost would stay without an owner.
#[test]
fn a_member_that_is_reset_during_its_join_joins_again() {
    fuzz::groups::run(5983);
}
