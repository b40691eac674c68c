//! The headline and badge for each delivery problem (`Harm`), such as lost, skipped or duplicated records.

use audit::{Audit, Harm};
use engine::Duration;
use messages::tr;
use picture::{Area, Part, Point, font, marks};
use serde::Serialize;

use crate::{Claim, Input, Outcome, Severity};

/// How long a warning stays in the headline if the `is_live` option is set.
const HEADLINE_TIME: Duration = Duration::from_secs(10);

/// Returns a problem's severity. Reprocessing is only a warning, because at-least-once delivery allows it.
pub fn severity(harm: Harm) -> Severity {
    if harm == Harm::Reprocessed { Severity::Warning } else { Severity::Bad }
}

/// Whether a problem is old enough for newer events to replace it in the headline. This applies only to warnings.
pub fn is_old(input: &Input<'_>, harm: Harm) -> bool {
    input.subject.options.is_live
        && severity(harm) == Severity::Warning
        && input.run().audit.findings(harm).last().is_some_and(|latest| latest.time + HEADLINE_TIME < input.now)
}

/// Returns the headline for a delivery problem, if any record is affected.
pub fn outcome(audit: &Audit, harm: Harm) -> Option<Outcome> {
    (audit.count(harm) > 0).then(|| stated(audit, harm))
}

/// Returns the headline for a delivery problem that is known to have occurred.
pub fn stated(audit: &Audit, harm: Harm) -> Outcome {
    let are_acknowledged = (harm == Harm::Lost).then(|| !audit.has_unacknowledged_loss());
    Harmed { claim: harm.name(), records: audit.count(harm), are_acknowledged, harm, audit }.outcome()
}

#[derive(Serialize)]
struct Harmed<'a> {
    claim: &'static str,
    records: u64,
    are_acknowledged: Option<bool>,
    #[serde(skip)]
    harm: Harm,
    #[serde(skip)]
    audit: &'a Audit,
}

impl Claim for Harmed<'_> {
    fn words(&self) -> Outcome {
        let [headline, short, shortest] = explain::harm_headlines(self.audit, self.harm);
        Outcome::harm(self.harm, headline).or(short).or(shortest)
    }
}

/// Returns the problem's name ([`Harm::name`]) in the current language.
pub fn name(harm: Harm) -> &'static str {
    match harm {
        Harm::Lost | Harm::Skipped => word(harm),
        Harm::Duplicated => tr!("duplicated" as "records"),
        Harm::Reordered => tr!("reordered" as "records"),
        Harm::Reprocessed => tr!("reprocessed" as "records"),
    }
}

/// Returns the short label for a record with this problem.
pub fn word(harm: Harm) -> &'static str {
    match harm {
        Harm::Lost => tr!("lost" as "records"),
        Harm::Duplicated | Harm::Reprocessed => "2×",
        Harm::Reordered => tr!("late" as "records"),
        Harm::Skipped => tr!("skipped" as "records"),
    }
}

/// Draws a problem's label on a 16 px high badge that ends at `right`, usually a record's top right corner.
pub fn badge(harm: Harm, right: Point) -> Vec<Part> {
    let width = marks::pill_width(word(harm), font::SIZE_MIN) - 7.0;
    let area = Area::around(right.offset(-width / 2.0, 0.0), width, 16.0);
    marks::pill(area, word(harm), font::SIZE_MIN, severity(harm).tone(), true)
}
