//! Runs cases in the Java process that holds Kafka's brokers, several at once where they allow it.

use std::fs::File;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::install;
use crate::kinds::{Kind, Recorder};
use crate::options::Options;

const JVM_OPTIONS: [&str; 5] =
    ["-Xms512m", "-Xmx1536m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dfile.encoding=UTF-8"];

/// Steps that affect every case on the cluster. See `Lockstep.java`.
const BROKER_WIDE: [&str; 5] =
    ["stop_broker", "kill_broker", "start_broker", "cut_from_controller", "reconnect_to_controller"];

/// A recording, or the reason why the recorder could not finish it.
pub type Recorded = Result<Value, String>;

/// Keeps one cluster running for as long as the cases fit it.
pub struct Kafka<'a> {
    options: &'a Options,
    cluster: Option<Cluster>,
}

impl Kafka<'_> {
    pub fn new(options: &Options) -> Kafka<'_> {
        Kafka { options, cluster: None }
    }

    pub fn at_once(&self, kind: &Kind) -> usize {
        self.options.at_once.filter(|_| kind.at_once > 1).unwrap_or(kind.at_once)
    }

    /// Returns a result for each case, in their order.
    pub fn record(&mut self, kind: &Kind, cases: &[Value]) -> Result<Vec<Recorded>> {
        let mut results = Vec::new();
        for batch in batches(cases, self.at_once(kind)) {
            let setup = self.setup(kind, &cases[batch[0]])?;
            let running = self.cluster.take().filter(|cluster| cluster.setup == setup);
            let mut cluster = running.map_or_else(|| Cluster::start(&self.options.folder, setup), Ok)?;
            let responses = cluster.request(&batch.iter().map(|index| cases[*index].clone()).collect())?;
            results.extend(batch.into_iter().zip(responses));
            self.cluster = Some(cluster);
        }
        results.sort_by_key(|(index, _)| *index);
        let recorded = |(_, response)| match response {
            Value::String(reason) => Err(reason),
            recording => Ok(recording),
        };
        Ok(results.into_iter().map(recorded).collect())
    }

    /// The argument of `Recorder.java`.
    fn setup(&self, kind: &Kind, case: &Value) -> Result<Value> {
        let mut setup = json!({
            "brokers": case["brokers"].as_u64().unwrap_or(3),
            "configs": broker_configs(case),
            // A case that is written by hand may have any fault.
            "has_relays": kind.has_relays || !self.options.record.is_empty(),
            "is_shared": kind.at_once > 1,
        });
        match kind.recorder {
            Recorder::Java(class) => setup["class"] = class.into(),
            Recorder::Python(program) => setup["command"] = serde_json::to_value(install::python(program)?)?,
        }
        Ok(setup)
    }
}

/// Groups the indexes of cases that need the same cluster and do the same to its brokers.
fn batches(cases: &[Value], at_once: usize) -> Vec<Vec<usize>> {
    let needs = |case: &Value| {
        let steps = case["steps"].as_array().into_iter().flatten();
        let faults = steps.filter(|step| BROKER_WIDE.iter().any(|verb| step["do"] == *verb));
        let faults: Vec<_> = faults.map(|step| [&step["do"], &step["broker"], &step["empty_disk"]]).collect();
        json!([case["brokers"], broker_configs(case), faults])
    };
    let mut batches: Vec<Vec<usize>> = Vec::new();
    for (index, case) in cases.iter().enumerate() {
        match batches.iter_mut().find(|batch| batch.len() < at_once && needs(&cases[batch[0]]) == needs(case)) {
            Some(batch) => batch.push(index),
            None => batches.push(vec![index]),
        }
    }
    batches
}

/// A running cluster. It stops when its standard input closes, so it cannot outlive this process.
struct Cluster {
    setup: Value,
    log: PathBuf,
    recorder: Child,
    responses: BufReader<ChildStdout>,
}

impl Cluster {
    fn start(folder: &Path, setup: Value) -> Result<Cluster> {
        let class_path = install::java(folder, setup["class"].as_str().unwrap_or("External"))?;
        let log = folder.join("recorder.log");
        let mut java = Command::new("java");
        java.args(JVM_OPTIONS).arg(format!("-Djava.io.tmpdir={}", std::env::temp_dir().display()));
        java.arg("-cp").arg(&class_path).args(["Recorder", &setup.to_string()]);
        java.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(File::create(&log)?);
        let mut recorder = java.spawn().context("cannot start java; install a JDK 17 or newer")?;
        let responses = BufReader::new(recorder.stdout.take().context("the recorder has no output")?);
        Ok(Cluster { setup, log, recorder, responses })
    }

    fn request(&mut self, cases: &Value) -> Result<Vec<Value>> {
        let stopped = || format!("the recorder stopped during {}; see {}", cases[0]["id"], self.log.display());
        writeln!(self.recorder.stdin.as_mut().with_context(stopped)?, "{cases}").with_context(stopped)?;
        let mut line = String::new();
        self.responses.read_line(&mut line).with_context(stopped)?;
        serde_json::from_str(&line).with_context(stopped)
    }
}

/// A group's case has the configs of its members next to those of the brokers.
fn broker_configs(case: &Value) -> &Value {
    case["configs"].get("broker").unwrap_or(&case["configs"])
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // `wait` closes the recorder's standard input first.
        if let Err(error) = self.recorder.wait() {
            eprintln!("cannot wait for the recorder: {error}");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_cases_with_the_same_broker_faults_run_at_once() {
        let case = |verb, broker| json!({ "steps": [{ "do": verb, "broker": broker }] });
        let (kill, hold) = (|broker| case("kill_broker", broker), |broker| case("hold_fetches", broker));
        let cases = [kill(2), hold(2), kill(3), kill(2), hold(3), kill(2)];
        assert_eq!(batches(&cases, 2), [vec![0, 3], vec![1, 4], vec![2], vec![5]]);
    }
}
