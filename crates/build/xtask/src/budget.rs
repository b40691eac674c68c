//! The size budgets: how much a visitor downloads until something works. `site/visits.rs` lists the files.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use crate::compress;
use crate::site::Staged;
use crate::site::visits::{KEY_MAP, LIVE, POSTER, Visits};

struct Budget {
    milestone: &'static str,
    until: &'static str,
    /// Of 1,000 bytes, after Brotli compression. These are promises: make the download smaller, do not raise them.
    kilobytes: usize,
}

const BUDGETS: [Budget; 3] = [
    Budget { milestone: KEY_MAP, until: "the key map reacts", kilobytes: 330 },
    Budget { milestone: POSTER, until: "a lesson shows its first picture and text", kilobytes: 120 },
    Budget { milestone: LIVE, until: "a lesson or a home tab is live", kilobytes: 1_950 },
];

/// Prints the largest visit of each budget, and returns the names of the budgets that are exceeded.
pub fn check(site: &Staged, visits: &Visits) -> Result<Vec<String>> {
    let files: BTreeSet<&String> = visits.values().flat_map(BTreeMap::values).flatten().collect();
    let paths: Vec<_> = files.iter().map(|file| site.path(file)).collect();
    let sizes: BTreeMap<&String, usize> = files.into_iter().zip(compress::brotli_sizes(&paths)?).collect();
    println!("{:<48} {:>8} {:>8}  largest", "KB after Brotli until", "size", "budget");
    let mut exceeded = Vec::new();
    for Budget { milestone, until, kilobytes } in BUDGETS {
        let totals = visits[milestone].iter().map(|(name, visit)| (visit.iter().map(|file| sizes[file]).sum(), name));
        let Some((bytes, name)): Option<(usize, _)> = totals.max() else { continue };
        println!("{until:<48} {:>8} {kilobytes:>8}  {name}", bytes.div_ceil(1000));
        exceeded.extend((bytes > kilobytes * 1000).then(|| until.to_owned()));
    }
    Ok(exceeded)
}
