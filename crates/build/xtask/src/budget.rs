//! Checks the download size budgets. A visit is the set of files that a page or widget needs (see `site/visits.rs`).

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use crate::compress::{self, Quality};
use crate::site::Staged;
use crate::site::visits::{KEY_MAP, LIVE, POSTER, Visit, Visits};

struct Budget {
    milestone: &'static str,
    until: &'static str,
    /// The limit in kB (1,000 bytes) after Brotli compression. Do not raise a limit: make the download smaller instead.
    kilobytes: usize,
}

const BUDGETS: [Budget; 3] = [
    Budget { milestone: KEY_MAP, until: "the key map reacts", kilobytes: 380 },
    Budget { milestone: POSTER, until: "a lesson shows its first picture and text", kilobytes: 120 },
    Budget { milestone: LIVE, until: "a lesson or a home tab is live", kilobytes: 2_300 },
];

/// Prints the largest download for each budget, and returns the names of the budgets that are exceeded.
pub fn check(site: &Staged, visits: &Visits) -> Result<Vec<String>> {
    let measure = |files: Vec<&String>, quality| -> Result<SizeByFile> {
        let paths: Vec<_> = files.iter().map(|file| site.path(file)).collect();
        Ok(files.into_iter().cloned().zip(compress::brotli_sizes(&paths, quality)?).collect())
    };
    let files: BTreeSet<&String> = visits.values().flat_map(BTreeMap::values).flatten().collect();
    let mut sizes = Sizes { quick: measure(Vec::from_iter(files), Quality::Quick)?, best: SizeByFile::new() };
    println!("{:<48} {:>8} {:>8}  largest", "KB after Brotli until", "size", "budget");
    let mut exceeded = Vec::new();
    for Budget { milestone, until, kilobytes } in BUDGETS {
        let largest = sizes.largest(&visits[milestone], |files| measure(files, Quality::Best))?;
        let Some((bytes, name)) = largest else { continue };
        println!("{until:<48} {:>8} {kilobytes:>8}  {name}", bytes.div_ceil(1000));
        exceeded.extend((bytes > kilobytes * 1000).then(|| until.to_owned()));
    }
    Ok(exceeded)
}

type SizeByFile = BTreeMap<String, usize>;

/// File sizes at two Brotli quality levels. The best level is slow, so it is used only for the downloads that could be
/// the largest in their budget.
struct Sizes {
    quick: SizeByFile,
    best: SizeByFile,
}

impl Sizes {
    /// A margin per file, because a tiny or already compressed file can be a few bytes larger at the best quality.
    const MARGIN_BYTES: usize = 64;

    fn at_most(&self, visit: &Visit) -> usize {
        visit.iter().map(|file| self.best.get(file).copied().unwrap_or(self.quick[file] + Self::MARGIN_BYTES)).sum()
    }

    /// Returns the size and the name of the largest page download, measured at the best Brotli quality.
    fn largest<'a>(
        &mut self,
        visits: &'a BTreeMap<String, Visit>,
        measure_best: impl Fn(Vec<&String>) -> Result<SizeByFile>,
    ) -> Result<Option<(usize, &'a str)>> {
        while let Some((name, visit)) = visits.iter().max_by_key(|(_, visit)| self.at_most(visit)) {
            let unmeasured: Vec<&String> = visit.iter().filter(|file| !self.best.contains_key(*file)).collect();
            if unmeasured.is_empty() {
                return Ok(Some((self.at_most(visit), name.as_str())));
            }
            self.best.extend(measure_best(unmeasured)?);
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::{BTreeMap, SizeByFile, Sizes, Visit};

    #[test]
    fn the_largest_visit_is_found_without_measuring_the_small_ones() {
        let by_file = |sizes: [usize; 4]| -> SizeByFile {
            ["a", "b", "c", "shared"].map(String::from).into_iter().zip(sizes).collect()
        };
        let best = by_file([3_000, 4_000, 1_500, 800]);
        let mut sizes = Sizes { quick: by_file([5_000, 4_500, 2_000, 1_000]), best: SizeByFile::new() };
        let visit = |file: &str| (file.to_owned(), Visit::from([file, "shared"].map(String::from)));
        let visits = BTreeMap::from(["a", "b", "c"].map(visit));
        let largest =
            sizes.largest(&visits, |files| Ok(files.into_iter().map(|file| (file.clone(), best[file])).collect()));
        assert_eq!(largest.unwrap(), Some((4_800, "b")));
        assert!(!sizes.best.contains_key("c"));
    }
}
