//! Runs one kind of random test sequence on both Kafka and the simulator. If Kafka and the simulator differ, the
//! sequence is shortened to a small failing case, unless a race in Kafka caused the difference.

use std::fmt;
use std::path::PathBuf;

use anyhow::Result;
use serde_json::Value;

use crate::difference::{Difference, replay, save};
use crate::kafka::Kafka;
use crate::kinds::{Kind, SEEDS_PER_BLOCK, Sequences};
use crate::options::Options;
use crate::shrink::Shrinker;

#[derive(Default)]
pub struct Tally {
    agreed: usize,
    races: usize,
    differed: usize,
    unrecorded: usize,
    steps: usize,
}

impl Tally {
    pub fn is_success(&self) -> bool {
        self.differed + self.unrecorded == 0
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} sequences agreed, {} differed, {} were races", self.agreed, self.differed, self.races)?;
        if self.unrecorded > 0 {
            write!(out, ", {} could not be recorded", self.unrecorded)?;
        }
        write!(out, " ({} steps)", self.steps)
    }
}

/// A test sequence for which Kafka and the simulator produced different results.
struct Finding {
    case: Value,
    recording: Value,
    difference: Difference,
}

impl Finding {
    /// Returns whether a second run on Kafka changed the mismatched value, which indicates a race. It does not count as
    /// a race if the simulator also disagrees with the new value.
    fn is_race(&self, sequences: &Sequences, rerun: &Value, again: Option<&Difference>) -> bool {
        let first = &self.difference;
        let values = (sequences.observed)(&self.recording, first).zip((sequences.observed)(rerun, first));
        values.is_some_and(|(before, after)| before != after)
            && again.is_none_or(|again| (again.step, again.place()) != (first.step, first.place()))
    }
}

pub struct Round<'a> {
    pub options: &'a Options,
    pub kind: &'a Kind,
    pub sequences: &'a Sequences,
}

impl Round<'_> {
    pub fn run(&self, seeds: &[u64], tally: &mut Tally) -> Result<()> {
        let kafka = &mut Kafka::new(self.options);
        let mut findings = Vec::new();
        let mut done = 0;
        for block in seeds.chunks(kafka.at_once(self.kind).max(SEEDS_PER_BLOCK as usize)) {
            findings.extend(self.compare(kafka, block, tally)?);
            done += block.len();
            println!("{}: {done} of {} sequences done", self.kind.name, seeds.len());
        }
        let found = findings.len();
        for _ in 0..self.options.reruns {
            findings = self.without_races(kafka, findings)?;
        }
        tally.races += found - findings.len();
        tally.differed += findings.len();
        if !self.options.no_shrink {
            findings.iter().try_for_each(|finding| self.shrink(kafka, finding))?;
        }
        Ok(())
    }

    fn generate(&self, seed: u64) -> Result<Value> {
        let mut case = (self.sequences.generate)(seed)?;
        case["id"] = format!("seed-{seed}").into();
        case["title"] = "a generated sequence".into();
        case["kafka"] = engine::version::KAFKA.into();
        Ok(case)
    }

    fn compare(&self, kafka: &mut Kafka<'_>, seeds: &[u64], tally: &mut Tally) -> Result<Vec<Finding>> {
        let cases = seeds.iter().map(|seed| self.generate(*seed)).collect::<Result<Vec<_>>>()?;
        let mut findings = Vec::new();
        for (recorded, case) in kafka.record(self.kind, &cases)?.into_iter().zip(cases) {
            tally.steps += steps(&case).len();
            match recorded {
                Ok(recording) => match replay(&recording, &self.path("recordings", &case))? {
                    Some(difference) => {
                        println!("{} differs: {difference}", id(&case));
                        findings.push(Finding { case, recording, difference });
                    }
                    None => tally.agreed += 1,
                },
                Err(reason) => {
                    println!("{} could not be recorded: {reason}", id(&case));
                    tally.unrecorded += 1;
                }
            }
        }
        Ok(findings)
    }

    fn without_races(&self, kafka: &mut Kafka<'_>, findings: Vec<Finding>) -> Result<Vec<Finding>> {
        let cases: Vec<Value> = findings.iter().map(|finding| finding.case.clone()).collect();
        let mut remaining = Vec::new();
        for (rerun, finding) in kafka.record(self.kind, &cases)?.into_iter().zip(findings) {
            let path = self.path("reruns", &finding.case);
            if let Ok(rerun) = rerun
                && finding.is_race(self.sequences, &rerun, replay(&rerun, &path)?.as_ref())
            {
                println!("{} is a race: Kafka has another value in {}", id(&finding.case), path.display());
            } else {
                remaining.push(finding);
            }
        }
        Ok(remaining)
    }

    fn shrink(&self, kafka: &mut Kafka<'_>, finding: &Finding) -> Result<()> {
        let Finding { case, recording, difference } = finding;
        let path = self.path("shrunk", case);
        save(recording, &path)?;
        let with_steps = |steps: &Vec<Value>| {
            let mut candidate = case.clone();
            candidate["steps"] = steps.clone().into();
            candidate
        };
        let at_once = kafka.at_once(self.kind);
        let attempt = &mut |candidates: &[Vec<Value>]| -> Result<Option<usize>> {
            let cases: Vec<Value> = candidates.iter().map(with_steps).collect();
            for (index, recorded) in kafka.record(self.kind, &cases)?.iter().enumerate() {
                if let Ok(recording) = recorded
                    && let Some(found) = replay(recording, &self.options.folder.join("candidate.json"))?
                    && found.resembles(difference)
                {
                    save(recording, &path)?;
                    return Ok(Some(index));
                }
            }
            Ok(None)
        };
        let mut shrinker = Shrinker { is_needed: self.sequences.is_needed, at_once, attempt };
        let shrunk = shrinker.shrink(steps(case), difference.step)?;
        println!("{} shrunk from {} to {} steps: {}", id(case), steps(case).len(), shrunk.len(), path.display());
        Ok(())
    }

    fn path(&self, folder: &str, case: &Value) -> PathBuf {
        self.options.folder.join(format!("{folder}/{}.json", id(case)))
    }
}

fn id(case: &Value) -> &str {
    case["id"].as_str().unwrap_or_default()
}

fn steps(case: &Value) -> &[Value] {
    case["steps"].as_array().map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_race_needs_kafka_to_change_the_value_that_differed() {
        let sequences = crate::kinds::named("settled").unwrap().sequences.as_ref().unwrap();
        let recording = |hw, leo| json!({ "final": { "hw": hw, "leo": leo } });
        let difference = Difference::parse("final.hw expected 1, got 2");
        let finding = Finding { case: Value::Null, recording: recording(1, 5), difference };
        assert!(finding.is_race(sequences, &recording(2, 5), None));
        assert!(!finding.is_race(sequences, &recording(1, 6), None));
        assert!(!finding.is_race(sequences, &recording(3, 5), Some(&Difference::parse("final.hw expected 3, got 2"))));
    }
}
