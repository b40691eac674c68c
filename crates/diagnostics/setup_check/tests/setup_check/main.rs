//! End-to-end tests of the setup check, from the text of the files to the verdicts.

mod answers;
mod configs;
mod earlier_answers;
mod fixes;
mod handlers;
mod hiding;
mod poll_loops;
mod repositories;
mod table;
mod verdicts;

use failures::{Kind, Options};
use setup_check::{Check, Judgment, Report, Setup, Verdict};

/// Enough runs to cover the predefined fault schedules of one flow.
const RUNS: u32 = 36;
const BROKER: (&str, &str) = ("server.properties", "default.replication.factor=3\nmin.insync.replicas=2");

fn try_read(files: &[(&str, &str)]) -> Result<Setup, engine::InputError> {
    let text = String::from_iter(files.iter().map(|(name, text)| format!("==> {name} <==\n{text}\n")));
    Setup::of_pasted(import::file::read(&text))
}

fn read(files: &[(&str, &str)]) -> Setup {
    try_read(files).expect("the files are read")
}

fn read_folder(files: &[(&str, &str)]) -> Setup {
    let mut selection = import::repository::Selection::new();
    files.iter().for_each(|(path, text)| selection.add(path, text.as_bytes()));
    Setup::of_pasted(import::file::read(&selection.finish().expect("a file is kept").joined()))
        .expect("the folder is read")
}

fn start(setup: &Setup) -> Check {
    Check::new(setup.clone(), Options { runs: RUNS, ..Options::default() }).expect("the setup runs")
}

/// Runs a check to the end, and asserts that there is a question for every "not judged" result.
fn finish(mut check: Check) -> Report {
    while check.step() {}
    let report = check.report();
    for verdict in &report.verdicts {
        let is_asked = report.questions.iter().any(|question| question.harms.contains(&verdict.kind));
        assert!(
            is_asked || !matches!(verdict.result, Judgment::NotJudged(_)),
            "{:?}: {:?}",
            verdict.kind,
            verdict.reason
        );
    }
    report
}

fn judge(setup: &Setup, kind: Kind) -> Verdict {
    finish(start(setup)).verdicts.remove(kind as usize)
}

fn with(mut setup: Setup, values: &[(&str, &str)]) -> Setup {
    let values = Vec::from_iter(values.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    setup.set_all(&values).expect("the values are valid");
    setup
}
