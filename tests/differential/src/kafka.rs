//! Fetches Kafka, and runs the Java recorder that holds its brokers.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

const JAVA_SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/java");
const JVM_OPTIONS: [&str; 4] = ["-Xmx768m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dfile.encoding=UTF-8"];

/// Broker configs of both clusters. The internal topics are made again for every sequence, so they are small.
/// The periodic checks never run, because their timing would decide the outcome.
fn configs() -> Value {
    json!({
        "log.retention.check.interval.ms": "86400000",
        "offsets.topic.num.partitions": "1",
        "transaction.state.log.num.partitions": "1",
        "unclean.leader.election.interval.ms": "86400000",
    })
}

/// A running cluster. It stops when its standard input closes, so it cannot outlive this process.
pub struct Kafka {
    recorder: Child,
    responses: BufReader<ChildStdout>,
}

impl Kafka {
    /// Keeps the jars, the classes and the recorder's log in `folder`.
    pub fn start(folder: &Path) -> Result<Kafka> {
        Kafka::launch(folder, &configs(), false)
    }

    /// Runs a case on a cluster of its own, which has the case's configs and allows network faults.
    pub fn record_case(folder: &Path, case: &Value) -> Result<Value> {
        Kafka::launch(folder, &case["configs"], true)?.request(case)
    }

    fn launch(folder: &Path, configs: &Value, has_faults: bool) -> Result<Kafka> {
        let (jars, classes) = (folder.join("jars"), folder.join("classes"));
        let mut maven = Command::new("mvn");
        maven.args(["--quiet", "--batch-mode", "dependency:copy-dependencies", "--file"]);
        run(maven.arg(Path::new(JAVA_SOURCES).join("pom.xml")).arg(format!("-DoutputDirectory={}", jars.display())))?;
        let class_path = std::env::join_paths([classes.clone(), jars.join("*")])?;
        let mut javac = Command::new("javac");
        javac.args(["-proc:none", "-implicit:class", "-Xprefer:source", "-sourcepath", JAVA_SOURCES, "-cp"]);
        run(javac.arg(&class_path).arg("-d").arg(&classes).arg(Path::new(JAVA_SOURCES).join("Recorder.java")))?;
        let mut java = Command::new("java");
        java.args(JVM_OPTIONS).arg(format!("-Djava.io.tmpdir={}", std::env::temp_dir().display()));
        java.arg("-cp").arg(&class_path).args(["Recorder", &configs.to_string(), &has_faults.to_string()]);
        java.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(std::fs::File::create(folder.join("recorder.log"))?);
        let mut recorder = java.spawn().context("cannot start java; install a JDK 17 or newer")?;
        let responses = BufReader::new(recorder.stdout.take().context("the recorder has no output")?);
        Ok(Kafka { recorder, responses })
    }

    /// Runs the steps on an empty cluster and returns the recording.
    pub fn record(&mut self, id: &str, steps: &[Value]) -> Result<Value> {
        let request = json!({
            "id": id,
            "title": "a generated sequence",
            "family": "differential",
            "kafka": engine::version::KAFKA,
            "brokers": 3,
            "new_cluster": true,
            "configs": configs(),
            "steps": steps,
        });
        self.request(&request)
    }

    fn request(&mut self, request: &Value) -> Result<Value> {
        let id = &request["id"];
        let stopped = || format!("the recorder stopped during {id}; see target/differential/recorder.log");
        writeln!(self.recorder.stdin.as_mut().with_context(stopped)?, "{request}").with_context(stopped)?;
        let mut line = String::new();
        self.responses.read_line(&mut line).with_context(stopped)?;
        serde_json::from_str(&line).with_context(stopped)
    }
}

impl Drop for Kafka {
    fn drop(&mut self) {
        // `wait` closes the recorder's standard input first.
        if let Err(error) = self.recorder.wait() {
            eprintln!("cannot wait for the recorder: {error}");
        }
    }
}

fn run(command: &mut Command) -> Result<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output =
        command.output().with_context(|| format!("cannot start {name}; install Maven and a JDK 17 or newer"))?;
    let printed = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{name} failed:\n{printed}");
    Ok(())
}
