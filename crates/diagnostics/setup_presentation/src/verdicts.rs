//! Sorts the results of a failure search, and provides its status messages.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use failures::{Kind, Phase, Progress};
use setup_check::{Cause, Judgment, Obstacle, Report, Verdict};
use units::count;

/// The display status of a result. The variants are ordered from most to least urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Found,
    NotJudged,
    /// The problem was found, but only as intended Kafka behavior.
    Normal,
    Searching,
    NotFound,
}

/// The current state of a search.
#[derive(Clone, Copy)]
pub struct Results<'a> {
    pub report: &'a Report,
    pub progress: Progress,
    pub is_running: bool,
}

impl<'a> Results<'a> {
    pub fn verdict(self, kind: Kind) -> Option<&'a Verdict> {
        self.report.verdicts.iter().find(|verdict| verdict.kind == kind)
    }

    pub fn status(self, verdict: &Verdict) -> Status {
        let is_searching = self.is_running && self.progress.phase == Phase::Searching;
        match verdict.result {
            Judgment::Found if self.is_normal(verdict.kind) => Status::Normal,
            Judgment::Found => Status::Found,
            Judgment::NotFound | Judgment::NotJudged(Obstacle::Unfinished) if is_searching => Status::Searching,
            Judgment::NotJudged(_) => Status::NotJudged,
            Judgment::NotFound => Status::NotFound,
        }
    }

    pub fn causes(self, kind: Kind) -> impl Iterator<Item = &'a Cause> {
        self.report.causes.iter().filter(move |cause| cause.kind == kind)
    }

    fn is_normal(self, kind: Kind) -> bool {
        self.causes(kind).next().is_some() && self.causes(kind).all(|cause| cause.is_normal)
    }

    /// Describes which values cause the problem. Returns `None` unless the search varied exactly one config.
    pub fn tried(self, verdict: &Verdict) -> Option<String> {
        verdict.tried.clone().filter(|_| self.report.varied.len() == 1)
    }

    pub fn order(self) -> Vec<Kind> {
        let mut verdicts = Vec::from_iter(&self.report.verdicts);
        verdicts.sort_by_key(|verdict| self.status(verdict) as u32);
        verdicts.into_iter().map(|verdict| verdict.kind).collect()
    }

    /// Returns the text to show for a finding that has no fix.
    pub fn without_remedy(self, verdict: &Verdict) -> &str {
        let finding = verdict.finding.as_ref();
        if verdict.is_kafka_bug {
            return "The search does not look for a fix, because the cause is a bug in Kafka.";
        }
        match (finding.and_then(|finding| finding.story.advice.as_deref()), self.progress.phase) {
            _ if verdict.result != Judgment::Found => "",
            (Some(advice), _) => advice,
            (None, Phase::Done) => "No config change was found that prevents this.",
            (None, _) if self.is_running => "Looking for a fix…",
            (None, _) => "Continue the search to look for a fix.",
        }
    }

    /// Returns the progress message, which is empty once the search is done.
    pub fn activity(self) -> String {
        match self.progress.phase {
            Phase::Done => String::new(),
            _ if !self.is_running => format!("Cancelled after {}", count(self.progress.runs, "run")),
            Phase::Searching => "Searching…".to_owned(),
            Phase::Remedies => "Trying fixes…".to_owned(),
        }
    }

    /// Returns the status for screen readers. It omits the run count, so that it changes rarely.
    pub fn announcement(self) -> String {
        let state = match self.progress.phase {
            Phase::Done => "Finished",
            _ if self.is_running => "Searching",
            _ => "Cancelled",
        };
        let number = |status| self.report.verdicts.iter().filter(|verdict| self.status(verdict) == status).count();
        format!("{state}. {} found, {} not judged.", number(Status::Found), number(Status::NotJudged))
    }

    /// Describes the runs and faults that were tried.
    pub fn coverage(self) -> String {
        let mut sentence = format!("Tried {}", count(self.progress.runs, "run"));
        if !self.report.varied.is_empty() {
            sentence += &format!(" for each value of {}", units::list_at_most(&self.report.varied, 3));
        }
        if !self.report.search.fault_kinds.is_empty() {
            sentence += &format!(", with {}", units::list_at_most(&self.report.search.fault_kinds, 5));
        }
        sentence + "."
    }
}
