//! Checks whether the search limitations that `logarium.toml` ignores still apply.
//! An answer is a value that the user supplies in `logarium.toml`, because it cannot be read from the files.

use crate::answers::effects::{Mismatch, Stale};
use crate::setup::Setup;

pub struct AnswerStatus {
    /// All answers that no longer match the user's files, sorted by line number.
    pub stale: Vec<Stale>,
    /// The descriptions of the search limitations that the user has chosen to ignore.
    pub ignored: Vec<String>,
}

impl AnswerStatus {
    pub fn new(setup: &Setup, reports: &[failures::Report], is_finished: bool) -> AnswerStatus {
        let (mut stale, mut ignored) = (setup.effects().stale.clone(), Vec::new());
        for (subject, line) in &setup.effects().ignored_limits {
            let inventory = setup.inventory();
            let reasons = reports.iter().flat_map(|report| &report.blind_spots).map(|spot| spot.reason.clone());
            let matching = Vec::from_iter(reasons.filter(|reason| inventory.limit(reason) == *subject));
            if matching.is_empty() && is_finished {
                stale.push(Stale { subject: subject.clone(), line: *line, mismatch: Mismatch::Unmatched });
            }
            ignored.extend(matching);
        }
        stale.sort_by_key(|answer| answer.line);
        AnswerStatus { stale, ignored }
    }
}
