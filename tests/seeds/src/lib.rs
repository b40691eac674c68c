//! Selects the seeds for randomized tests. By default, a tenth of the seeds run. Set `SEEDS=all` to run all seeds,
//! `SEEDS=N` to run N seeds, or `SEED=N` to run only seed N. `SEEDS=all` also gives every case all sizes.

use std::env;
use std::ops::Range;

/// Returns the seeds to run. `all` is the number of seeds that the test uses with `SEEDS=all`.
pub fn up_to(all: u64) -> Range<u64> {
    choose(all, env::var("SEEDS").ok().as_deref(), env::var("SEED").ok().as_deref())
}

/// Returns whether all seeds will run. A test may require coverage of a rare case only if this is true.
pub fn are_complete(all: u64) -> bool {
    let seeds = up_to(all);
    seeds.start == 0 && seeds.end >= all
}

/// Spreads `sizes` over `case_count` cases, and returns those of the case at `case_index`. Together the cases cover
/// every size. With `SEEDS=all`, each case gets every size.
pub fn spread<T>(sizes: impl Iterator<Item = T>, case_index: usize, case_count: usize) -> impl Iterator<Item = T> {
    let is_complete = env::var("SEEDS").is_ok_and(|count| count == "all");
    let is_own = move |index: usize| is_complete || index % case_count == case_index;
    sizes.enumerate().filter(move |(index, _)| is_own(*index)).map(|(_, size)| size)
}

/// Returns whether slow tests of many similar cases must check every case, as they do in the full test.
pub fn runs_all_fixed_cases() -> bool {
    env::var("FIXED_CASES").is_ok_and(|which| which == "all")
}

fn choose(all: u64, count: Option<&str>, only: Option<&str>) -> Range<u64> {
    if let Some(only) = only {
        let seed = only.parse().expect("SEED is a number");
        return seed..seed + 1;
    }
    match count {
        None => 0..all.div_ceil(10),
        Some("all") => 0..all,
        Some(count) => 0..count.parse().expect("SEEDS is a number or `all`"),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::{choose, spread};

    #[test]
    fn the_cases_cover_every_size() {
        let covered = BTreeSet::from_iter((0..7).flat_map(|case| spread(0..30, case, 7)));
        assert_eq!(covered, BTreeSet::from_iter(0..30));
    }

    #[test]
    fn a_tenth_runs_unless_others_are_asked_for() {
        assert_eq!(choose(100, None, None), 0..10);
        assert_eq!(choose(4, None, None), 0..1);
        assert_eq!(choose(100, Some("all"), None), 0..100);
        assert_eq!(choose(100, Some("500"), None), 0..500);
        assert_eq!(choose(100, Some("all"), Some("7")), 7..8);
    }
}
