//! The result of one case, before it is tied to its file.

use crate::draw::Match;
use crate::relaxed::Mode;
use crate::report::Verdict;

/// A case without its file.
pub struct Outcome {
    pub family: String,
    pub id: String,
    pub verdict: Verdict,
    pub searched: Option<Match>,
}

/// The verdict of a comparison under the rule for cases in which Kafka itself is not always reproducible.
pub fn settle(family: &str, id: String, result: Result<(), String>, mode: Option<&Mode>) -> Outcome {
    let verdict = match (mode, result) {
        (Some(Mode::Report(reason)), Ok(())) => Verdict::LeftOut(format!("no difference; not counted: {reason}")),
        (Some(Mode::Report(reason)), Err(difference)) => {
            Verdict::LeftOut(format!("{difference}; not counted: {reason}"))
        }
        (_, Ok(())) => Verdict::Passed,
        (_, Err(difference)) => Verdict::Failed(difference),
    };
    Outcome { family: family.into(), id, verdict, searched: None }
}

pub fn failure(family: &str, id: &str, reason: String) -> Outcome {
    Outcome { family: family.into(), id: id.into(), verdict: Verdict::Failed(reason), searched: None }
}
