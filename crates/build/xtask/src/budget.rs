//! Checks the download size budgets. A visit is the set of files that a page or widget needs (see `site/visits.rs`).

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use crate::site::Staged;
use crate::site::visits::{FIGURE, KEY_MAP, LIVE, POSTER, Visit, Visits};
use crate::{compress, files};

struct Budget {
    milestone: &'static str,
    until: &'static str,
    /// The limit in KB (1,000 bytes) after gzip. Do not raise a limit: make the download smaller instead.
    kilobytes: usize,
}

const BUDGETS: [Budget; 4] = [
    Budget { milestone: KEY_MAP, until: "the key map reacts", kilobytes: 440 },
    Budget { milestone: POSTER, until: "a lesson shows its first picture and text", kilobytes: 200 },
    Budget { milestone: LIVE, until: "a lesson or a home tab is live", kilobytes: 2_900 },
    Budget { milestone: FIGURE, until: "a figure is live", kilobytes: 2_900 },
];

type SizeByFile<'a> = BTreeMap<&'a str, usize>;

/// Prints the largest download for each budget, and returns the names of the budgets that are exceeded.
pub fn check(site: &Staged, visits: &Visits) -> Result<Vec<String>> {
    let paths: BTreeSet<&String> = visits.values().flat_map(BTreeMap::values).flatten().collect();
    let mut sizes = SizeByFile::new();
    for path in paths {
        sizes.insert(path, compress::served_size(&files::read(&site.path(path))?)?);
    }

    println!("{:<48} {:>8} {:>8}  largest", "KB after gzip until", "size", "budget");
    let mut exceeded = Vec::new();
    for Budget { milestone, until, kilobytes } in BUDGETS {
        let Some((bytes, address)) = largest(&visits[milestone], &sizes) else { continue };
        println!("{until:<48} {:>8} {kilobytes:>8}  {address}", bytes.div_ceil(1000));
        if bytes > kilobytes * 1000 {
            exceeded.push(until.to_owned());
        }
    }
    Ok(exceeded)
}

/// Returns the size and the address of the largest visit.
fn largest<'a>(visits: &'a BTreeMap<String, Visit>, sizes: &SizeByFile) -> Option<(usize, &'a str)> {
    let total = |visit: &Visit| visit.iter().map(|path| sizes[path.as_str()]).sum();
    visits.iter().map(|(address, visit)| (total(visit), address.as_str())).max()
}

#[cfg(test)]
mod tests {
    use super::{BTreeMap, SizeByFile, Visit, largest};

    #[test]
    fn the_largest_visit_counts_its_shared_files_too() {
        let sizes = SizeByFile::from([("a", 3_000), ("b", 4_000), ("shared", 1_500)]);
        let visit = |files: &[&str]| Visit::from_iter(files.iter().map(|&file| file.to_owned()));
        let visits = BTreeMap::from([("#/a".to_owned(), visit(&["a", "shared"])), ("#/b".to_owned(), visit(&["b"]))]);
        assert_eq!(largest(&visits, &sizes), Some((4_500, "#/a")));
    }
}
