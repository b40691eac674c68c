//! A hundred random clusters, a hundred random runs of transactions, and as many of groups, under the rules of
//! `fuzz`. Longer runs are `cargo xtask fuzz`.

#[test]
fn random_clusters_keep_the_rules() {
    (0..100).for_each(fuzz::run);
}

#[test]
fn random_transactions_keep_the_rules() {
    (0..100).for_each(fuzz::transactions::run);
}

#[test]
fn random_groups_keep_the_rules() {
    (0..100).for_each(fuzz::groups::run);
}

/// Smallest seeds of faults that no smaller test shows: an image of the cluster that comes after a newer one, a
/// coordinator without followers that tells of assignments which will never count, a member that is put out inside
/// `onPartitionsRevoked`, and one that is too busy to look for the answer to its JoinGroup.
#[test]
fn groups_that_broke_once_keep_the_rules() {
    [919, 923, 407, 507].into_iter().for_each(fuzz::groups::run);
}
