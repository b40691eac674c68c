//! The report of a run, as text or JSON: the failing cases, a table by family, and the totals.

use std::{collections::BTreeMap, fmt, path::PathBuf};

use serde_json::{Value, json};

use super::draw::Match;

/// The result of one case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Everything that is compared is equal.
    Passed,
    /// The first difference, or why the case cannot be run.
    Failed(String),
    /// Not counted, for this reason.
    LeftOut(String),
}

/// One case of one recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The file it is in.
    pub path: PathBuf,
    /// The family of recordings.
    pub family: String,
    /// Its name inside the file; may be empty.
    pub id: String,
    pub verdict: Verdict,
    /// The draw that matched, unless that was the first try.
    pub searched: Option<Match>,
}

/// The counts of one family.
#[derive(Clone, Copy, Default)]
struct Counts {
    first_try: usize,
    searched: usize,
    failed: usize,
    left_out: usize,
}

/// All cases of a run, in the order in which they were run.
#[derive(Debug, Default)]
pub struct Report {
    cases: Vec<Case>,
}

impl Report {
    pub(super) fn push(&mut self, case: Case) {
        self.cases.push(case);
    }

    pub fn cases(&self) -> &[Case] {
        &self.cases
    }

    /// How many cases passed.
    pub fn passed(&self) -> usize {
        self.cases.iter().filter(|case| case.verdict == Verdict::Passed).count()
    }

    /// How many of those passed only with another seed or timing than the first try's.
    pub fn searched(&self) -> usize {
        self.cases.iter().filter(|case| case.verdict == Verdict::Passed && case.searched.is_some()).count()
    }

    /// How many cases failed.
    pub fn failed(&self) -> usize {
        self.cases.iter().filter(|case| matches!(case.verdict, Verdict::Failed(_))).count()
    }

    /// The run as data: `cases`, `families`, `failed`, and `passed`, which is `first_try` plus `searched`.
    pub fn to_json(&self) -> Value {
        let cases: Vec<Value> = self.cases.iter().map(case_to_json).collect();
        let family = |(name, Counts { first_try, searched, failed, left_out })| {
            let counts = json!({
                "passed": first_try + searched,
                "first_try": first_try,
                "searched": searched,
                "failed": failed,
                "left_out": left_out,
            });
            (name, counts)
        };
        let families: BTreeMap<&str, Value> = self.families().into_iter().map(family).collect();
        json!({
            "cases": cases,
            "families": families,
            "passed": self.passed(),
            "first_try": self.passed() - self.searched(),
            "searched": self.searched(),
            "failed": self.failed(),
        })
    }

    fn families(&self) -> BTreeMap<&str, Counts> {
        let mut families = BTreeMap::<&str, Counts>::new();
        for case in &self.cases {
            let counts = families.entry(&case.family).or_default();
            match case.verdict {
                Verdict::Passed if case.searched.is_some() => counts.searched += 1,
                Verdict::Passed => counts.first_try += 1,
                Verdict::Failed(_) => counts.failed += 1,
                Verdict::LeftOut(_) => counts.left_out += 1,
            }
        }
        families
    }
}

fn case_to_json(case: &Case) -> Value {
    let (verdict, detail) = match &case.verdict {
        Verdict::Passed => ("passed", None),
        Verdict::Failed(difference) => ("failed", Some(difference)),
        Verdict::LeftOut(reason) => ("left_out", Some(reason)),
    };
    let path = case.path.display().to_string();
    let searched = case.searched.as_ref().map(|found| json!({ "draw": found.draw, "replays": found.replays }));
    json!({
        "path": path,
        "family": case.family,
        "id": case.id,
        "verdict": verdict,
        "detail": detail,
        "searched": searched,
    })
}

impl fmt::Display for Report {
    /// The text of the program; its last line is exactly `N passed, N failed`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for case in &self.cases {
            let (word, detail) = match &case.verdict {
                Verdict::Passed => continue,
                Verdict::Failed(difference) => ("FAIL", difference),
                Verdict::LeftOut(reason) => ("LEFT OUT", reason),
            };
            let gap = if case.id.is_empty() { "" } else { " " };
            writeln!(f, "{word} {}{gap}{}: {detail}", case.path.display(), case.id)?;
        }
        writeln!(f, "{:<24} {:>9} {:>9} {:>9} {:>9}", "family", "first try", "searched", "failed", "left out")?;
        for (family, Counts { first_try, searched, failed, left_out }) in self.families() {
            writeln!(f, "{family:<24} {first_try:>9} {searched:>9} {failed:>9} {left_out:>9}")?;
        }
        let (first_try, searched) = (self.passed() - self.searched(), self.searched());
        writeln!(f, "Passes: {first_try} on the first try, {searched} only with a searched seed or timing.")?;
        write!(f, "{} passed, {} failed", self.passed(), self.failed())
    }
}
