//! `mutants [--all]`: shows that the search for seeds and timings does not hide a wrong group protocol.
//!
//! The mutations of `tests/conform/mutants.toml` are applied to a copy of the sources, so no other build contains them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::{command, files, workspace};
use files::read_text;

/// The folders of `tests/data/recordings` whose recordings are searched.
const FOLDERS: [&str; 5] = ["rebalances", "group-cli", "librdkafka-groups", "share", "group-edges"];

/// How many of a mutant's differing recordings get the full search without `--all`. Each takes several seconds.
const SAMPLE: usize = 8;

/// The environment variable that selects a mutant by its name.
const SELECTOR: &str = "LOGARIUM_MUTANT";

struct Mutant {
    name: String,
    file: String,
    find: String,
    replace: String,
}

/// The exit status is 1 if a mutant passes every recording that was searched.
pub fn run(all: bool) -> Result<ExitCode> {
    let sample = if all { usize::MAX } else { SAMPLE };
    let mutants = read_mutants()?;
    let runner = build(&mutants)?;
    let folders = FOLDERS.map(|folder| workspace::root().join("tests/data/recordings").join(folder));
    let unbroken = failures(&runner, "", &folders, &["--no-search"])?;
    ensure!(unbroken.is_empty(), "{} fails without a mutation", unbroken[0].0.display());
    println!("{:>6} {:>8} {:>10} {:>6}  mutant", "differ", "searched", "still fail", "panics");
    let mut is_hidden = false;
    for mutant in &mutants {
        let differing = failures(&runner, &mutant.name, &folders, &["--no-search"])?;
        let count = differing.len().min(sample);
        let spread = |index: usize| differing[index * differing.len() / count].0.clone();
        let searched: Vec<PathBuf> = (0..count).map(spread).collect();
        let failing = if count == 0 { Vec::new() } else { failures(&runner, &mutant.name, &searched, &[])? };
        let panics = failing.iter().filter(|(_, reason)| reason.starts_with("the engine panicked")).count();
        println!("{:>6} {count:>8} {:>10} {panics:>6}  {}", differing.len(), failing.len(), mutant.name);
        for path in searched.iter().filter(|path| failing.iter().all(|(failed, _)| failed != *path)) {
            println!("{:35}the search finds a match for {}", "", path.display());
        }
        is_hidden |= failing.is_empty();
    }
    Ok(if is_hidden { ExitCode::FAILURE } else { ExitCode::SUCCESS })
}

fn read_mutants() -> Result<Vec<Mutant>> {
    let path = workspace::root().join("tests/conform/mutants.toml");
    let table: toml::Table = read_text(&path)?.parse().with_context(|| format!("cannot parse {}", path.display()))?;
    let mutant = |entry: &toml::Value| {
        let field = |name: &str| {
            let text = entry.get(name).and_then(toml::Value::as_str).map(str::to_owned);
            text.with_context(|| format!("{}: a mutant has no {name}", path.display()))
        };
        Ok(Mutant { name: field("name")?, file: field("file")?, find: field("find")?, replace: field("replace")? })
    };
    table.get("mutant").and_then(toml::Value::as_array).into_iter().flatten().map(mutant).collect()
}

impl Mutant {
    /// The text of its file with the mutation in it.
    fn apply(&self, source: &str) -> Result<String> {
        let count = source.matches(&self.find).count();
        ensure!(count == 1, "{} has {count} matches of `{}`: update tests/conform/mutants.toml", self.file, self.find);
        let is_selected = format!("std::env::var({SELECTOR:?}).is_ok_and(|name| name == {:?})", self.name);
        Ok(source.replace(&self.find, &self.replace.replace("BROKEN", &is_selected)))
    }
}

/// Builds the conformance runner from a mutated copy of the workspace, and returns its path.
fn build(mutants: &[Mutant]) -> Result<PathBuf> {
    let folder = workspace::root().join("target/mutants");
    let (source, target) = (folder.join("source"), folder.join("target"));
    if source.exists() {
        fs::remove_dir_all(&source).with_context(|| format!("cannot delete {}", source.display()))?;
    }
    fs::create_dir_all(&source).with_context(|| format!("cannot create {}", source.display()))?;
    for name in ["Cargo.toml", "Cargo.lock", "crates", "tests", "web"] {
        copy(&workspace::root().join(name), &source.join(name)).with_context(|| format!("cannot copy {name}"))?;
    }
    for mutant in mutants {
        let path = source.join(&mutant.file);
        let mutated = mutant.apply(&read_text(&path)?)?;
        fs::write(&path, mutated).with_context(|| format!("cannot write {}", path.display()))?;
    }
    let mut cargo = command::cargo();
    cargo.args(["build", "--quiet", "--package", "conform", "--manifest-path"]).arg(source.join("Cargo.toml"));
    command::run(cargo.arg("--target-dir").arg(&target))?;
    Ok(target.join(format!("debug/conform{}", std::env::consts::EXE_SUFFIX)))
}

/// Copies a file or folder. Modification times are kept, so that cargo reuses its last build.
fn copy(from: &Path, to: &Path) -> std::io::Result<()> {
    if from.is_file() {
        fs::copy(from, to)?;
        return fs::File::options().write(true).open(to)?.set_modified(from.metadata()?.modified()?);
    }
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let name = entry?.file_name();
        if !["node_modules", "artifacts", "recordings"].iter().any(|skipped| name == *skipped) {
            copy(&from.join(&name), &to.join(&name))?;
        }
    }
    Ok(())
}

/// The recordings under `paths` that fail with a mutant, each with its first difference.
fn failures(runner: &Path, mutant: &str, paths: &[PathBuf], options: &[&str]) -> Result<Vec<(PathBuf, String)>> {
    let mut runner = command::new(runner);
    let output = runner.env(SELECTOR, mutant).arg("--json").args(options).args(paths).output();
    let output = output.context("cannot start the conformance runner")?;
    let report: Value = serde_json::from_slice(&output.stdout).context("the conformance runner printed no report")?;
    let failed = report["cases"].as_array().into_iter().flatten().filter(|case| case["verdict"] == "failed");
    let text = |case: &Value, field: &str| case[field].as_str().unwrap_or_default().to_owned();
    Ok(failed.map(|case| (PathBuf::from(text(case, "path")), text(case, "detail"))).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_mutation_still_applies() {
        let mutants = read_mutants().unwrap();
        assert!(!mutants.is_empty());
        for mutant in mutants {
            let source = read_text(&workspace::root().join(&mutant.file)).unwrap();
            assert!(mutant.apply(&source).unwrap().contains(SELECTOR), "{}", mutant.name);
        }
    }
}
