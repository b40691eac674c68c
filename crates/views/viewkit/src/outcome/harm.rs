//! The headline and badge for each delivery problem (`Harm`), such as lost, skipped or duplicated records.

use audit::{Audit, Harm};
use engine::Duration;
use messages::{tr, trn};
use picture::{Area, Part, Point, font, marks};
use serde::Serialize;

use crate::{Claim, Input, Outcome, Severity};

/// How long a warning stays in the headline if the `follows_user` option is set.
const HEADLINE_TIME: Duration = Duration::from_secs(10);

/// Returns a problem's severity. Reprocessing is only a warning, because at-least-once delivery allows it.
pub fn severity(harm: Harm) -> Severity {
    if harm == Harm::Reprocessed { Severity::Warning } else { Severity::Bad }
}

/// Whether a problem is old enough for newer events to replace it in the headline. This applies only to warnings.
pub fn is_old(input: &Input<'_>, harm: Harm) -> bool {
    input.subject.options.follows_user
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
        let Harmed { records, harm, audit, .. } = *self;
        let (headline, short) = match harm {
            Harm::Lost if self.are_acknowledged == Some(false) => (
                trn!(records, "{records} record was lost", "{records} records were lost"),
                trn!(records, "{records} record lost", "{records} records lost"),
            ),
            Harm::Lost => (
                trn!(records, "{records} acknowledged record was lost", "{records} acknowledged records were lost"),
                trn!(records, "{records} record lost", "{records} records lost"),
            ),
            Harm::Duplicated if !is_one_copy_each(audit) => (
                trn!(records, "{records} duplicate record was written", "{records} duplicate records were written"),
                trn!(records, "{records} duplicate record written", "{records} duplicate records written"),
            ),
            Harm::Duplicated => (
                trn!(records, "{records} record was duplicated", "{records} records were duplicated"),
                trn!(records, "{records} record duplicated", "{records} records duplicated"),
            ),
            Harm::Reordered => (
                trn!(records, "{records} record was reordered", "{records} records were reordered"),
                trn!(records, "{records} record reordered", "{records} records reordered"),
            ),
            Harm::Reprocessed => (
                trn!(records, "{records} record was processed again", "{records} records were processed again"),
                trn!(records, "{records} record processed again", "{records} records processed again"),
            ),
            Harm::Skipped => (
                trn!(records, "{records} record was skipped", "{records} records were skipped"),
                trn!(records, "{records} record skipped", "{records} records skipped"),
            ),
        };
        Outcome::harm(harm, headline).or(short).or(shortest_headline(harm, records))
    }
}

fn shortest_headline(harm: Harm, records: u64) -> String {
    match harm {
        Harm::Lost => trn!(records, "{records} lost", "{records} lost"),
        Harm::Duplicated => trn!(records, "{records} duplicated", "{records} duplicated"),
        Harm::Reordered => trn!(records, "{records} reordered", "{records} reordered"),
        Harm::Reprocessed => trn!(records, "{records} reprocessed", "{records} reprocessed"),
        Harm::Skipped => trn!(records, "{records} skipped", "{records} skipped"),
    }
}

/// Whether each duplicated record has exactly one extra copy. The audit counts copies, not distinct records.
fn is_one_copy_each(audit: &Audit) -> bool {
    let findings = audit.findings(Harm::Duplicated);
    let copies =
        Vec::from_iter(findings.iter().map(|it| it.record.as_ref().map(|record| (&record.key, &record.value))));
    let has_repeat = copies.iter().enumerate().any(|(index, copy)| copies[..index].contains(copy));
    copies.len() as u64 == audit.count(Harm::Duplicated) && !has_repeat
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
