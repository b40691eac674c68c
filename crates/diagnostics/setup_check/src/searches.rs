//! Runs the failure searches of a setup check, and merges their results into one report per variant.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record. A variant is a
//! copy of the setup in which sample values replace the unknown values.

use engine::{InputError, Scenario};
use failures::{Finding, Kind, Options, Phase, Progress, Report, Search};

use crate::probes::Probe;
use crate::variants::Variant;

/// The number of runs for each consumer that also produces records. It is small because the relevant crash is tried
/// early.
const REPUBLISHING_RUNS: u32 = 40;

/// The indexes in `Searches::all` of the searches for one variant of the setup.
struct Parts {
    main: usize,
    probes: Vec<(Probe, usize)>,
}

pub struct Searches {
    /// One search for each distinct scenario.
    pub all: Vec<Search>,
    variants: Vec<Parts>,
}

impl Searches {
    pub fn new(variants: &[Variant], options: Options) -> Result<Searches, InputError> {
        let mut distinct: Vec<(&Scenario, u32)> = Vec::new();
        let mut index_of = |wanted| {
            distinct.iter().position(|known| *known == wanted).unwrap_or_else(|| {
                distinct.push(wanted);
                distinct.len() - 1
            })
        };
        let runs = |probe: Probe, scenario: &Scenario| match probe {
            Probe::ThreeReplicas => options.runs,
            Probe::Republishing => options.runs.min(REPUBLISHING_RUNS * scenario.consumers.len() as u32),
        };
        let variants = Vec::from_iter(variants.iter().map(|variant| Parts {
            main: index_of((&variant.scenario, options.runs)),
            probes: variant.probes.iter().map(|(probe, it)| (*probe, index_of((it, runs(*probe, it))))).collect(),
        }));
        let all = distinct.into_iter().map(|(scenario, runs)| Search::new(scenario, Options { runs, ..options }));
        Ok(Searches { all: all.collect::<Result<_, _>>()?, variants })
    }

    /// Asks the search that found each problem to look for a fix. Duplicates in a consumer's output are skipped,
    /// because only a code change can fix them.
    pub fn search_remedies_for(&mut self, kinds: &[Kind]) {
        let Parts { main, probes } = &self.variants[0];
        let others = probes.iter().filter(|(probe, _)| *probe == Probe::ThreeReplicas).map(|(_, index)| index);
        let mut open = kinds.to_vec();
        for index in [main].into_iter().chain(others) {
            let report = self.all[*index].report();
            let own = Vec::from_iter(open.extract_if(.., |kind| report.finding(*kind).is_some()));
            self.all[*index].search_remedies_for(&own);
        }
    }

    /// Returns the overall progress. The run count is the average over all variants.
    pub fn progress(&self) -> Progress {
        let all = Vec::from_iter(self.all.iter().map(Search::progress));
        let in_phase = |phase| all.iter().find(|it| it.phase == phase);
        let current = *in_phase(Phase::Searching).or(in_phase(Phase::Remedies)).unwrap_or(&all[0]);
        Progress {
            runs: self.variants.iter().map(|it| all[it.main].runs).sum::<u32>() / self.variants.len() as u32,
            runs_max: all[0].runs_max,
            revision: all.iter().map(|it| it.revision).sum::<u32>() + u32::from(current.phase != Phase::Searching),
            ..current
        }
    }

    /// Returns one report per variant of the setup, including the findings of its extra searches (`probes`).
    pub fn reports(&self, setup: &Scenario) -> Vec<Report> {
        let report = |Parts { main, probes }: &Parts| {
            let mut report = self.all[*main].report();
            probes.iter().for_each(|(probe, index)| merge(&mut report, *probe, self.all[*index].report()));
            mark_assumed_producers(&mut report, setup);
            report
        };
        self.variants.iter().map(report).collect()
    }
}

fn merge(report: &mut Report, probe: Probe, other: Report) {
    report.assumptions.push(probe.assumption());
    for mut finding in other.findings.into_iter().filter(|it| probe.shows(it.kind)) {
        if report.finding(finding.kind).is_none() {
            add_remark(&mut finding, probe.remark());
            report.findings.push(finding);
        }
    }
    let known = report.culprits.len();
    for mut culprit in other.culprits.into_iter().filter(|it| probe.shows(it.kind)) {
        if report.culprits[..known].iter().all(|it| (it.kind, &it.client) != (culprit.kind, &culprit.client)) {
            match probe {
                Probe::ThreeReplicas => culprit.condition = Some("on three replicas"),
                Probe::Republishing => culprit.blamed = Some(crate::names::REPUBLISHES.to_owned()),
            }
            report.culprits.push(culprit);
        }
    }
    for mut spot in other.blind_spots {
        spot.kinds.retain(|kind| probe.shows(*kind));
        if !spot.kinds.is_empty() && !report.blind_spots.contains(&spot) {
            report.blind_spots.push(spot);
        }
    }
    report.kafka_bugs.extend(other.kafka_bugs.into_iter().filter(|it| probe.shows(it.kind)));
    report.fault_kinds.extend(other.fault_kinds);
}

/// Adjusts findings about the placeholder producer that the search adds to a topic without producers. If the setup has
/// no producers at all, failed sends are ignored. Other findings receive a note about the placeholder.
fn mark_assumed_producers(report: &mut Report, setup: &Scenario) {
    let blames_stand_in = |finding: &Finding| {
        let blamed =
            finding.replay.scenario.producers.iter().find(|it| finding.story.client.as_ref() == Some(&it.name));
        !setup.consumers.is_empty() && blamed.is_some_and(|it| setup.producers.iter().all(|own| own.name != it.name))
    };
    let sends = !setup.producers.is_empty() || setup.consumers.iter().any(|it| it.application.is_pipeline());
    report
        .findings
        .retain(|it| sends || !matches!(it.kind, Kind::Unavailable | Kind::Undelivered) || !blames_stand_in(it));
    for finding in report.findings.iter_mut().filter(|it| blames_stand_in(it)) {
        add_remark(finding, "Your setup has no producer for this topic, so the search uses a default Java producer.");
    }
}

fn add_remark(finding: &mut Finding, remark: &str) {
    for text in [&mut finding.description, &mut finding.story.cause] {
        *text = format!("{text} {remark}");
    }
}
