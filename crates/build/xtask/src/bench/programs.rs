//! Builds `tests/bench/workloads`, natively and as wasm, against the current engine and the reference build.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, ensure};

use super::reference_build::{self, REFERENCE, WORKLOADS};
use crate::wasm_target::Toolchain;
use crate::{command, files, node, wasm, workspace};

/// Selects a build of the benchmarks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Build {
    Native,
    Wasm,
}

impl Build {
    pub const ALL: [Self; 2] = [Self::Native, Self::Wasm];
}

/// The benchmarks of the current engine.
pub struct Programs {
    native: PathBuf,
    module: PathBuf,
}

impl Programs {
    /// Returns the command that runs a benchmark case once.
    pub fn command(&self, build: Build, case: &str) -> Command {
        let mut command = match build {
            Build::Native => command::new(&self.native),
            Build::Wasm => {
                let mut node = command::new("node");
                node.arg(format!("{WORKLOADS}/run.mjs")).arg(&self.module);
                node
            }
        };
        command.arg(case);
        command
    }
}

/// Runs a benchmark command, and returns the names and values that it prints.
pub fn figures(command: &mut Command) -> Result<Vec<(String, f64)>> {
    let output = command::capture(command)?;
    ensure!(output.success, "{command:?} failed\n\n{}", command::last_lines(&output.text, 20));
    let figure = |(name, value): (&str, &str)| Some((name.to_owned(), value.parse().ok()?));
    Ok(output.text.lines().filter_map(|line| figure(line.split_once(' ')?)).collect())
}

/// Builds the benchmark programs for the current engine.
pub fn build(toolchain: Toolchain) -> Result<Programs> {
    node::ensure()?;
    let [native, module] = compile(toolchain, workspace::root(), "current")?;
    Ok(Programs { native, module })
}

/// Builds the benchmarks for the current engine and the reference release. Returns the command that compares them.
pub fn build_comparison(toolchain: Toolchain) -> Result<Command> {
    node::ensure()?;
    let reference = reference_build::export()?;
    println!("building the benchmarks for this engine and {REFERENCE} (the first build takes about 10 min)");
    let mut node = command::new("node");
    node.arg("tests/bench/engine.mjs");
    node.args(compile(toolchain, workspace::root(), "current")?);
    node.args(compile(toolchain, &reference, "reference")?);
    Ok(node)
}

/// Compiles a package's example `PACKAGE_wasm` with the settings of the published wasm module. Returns the path of the
/// compiled module.
pub fn compile_module(toolchain: Toolchain, root: &Path, package: &str) -> Result<PathBuf> {
    let folder = root.join("target/web");
    let target = workspace::tool_version("wasm-target")?;
    let example = format!("{package}_wasm");
    let mut cargo = toolchain.cargo();
    cargo.current_dir(root).args(["build", "--quiet", "--package", package, "--example", &example]);
    command::run(cargo.args(["--profile", "web", "--target", &target, "--target-dir"]).arg(&folder))?;
    Ok(folder.join(format!("{target}/web/examples/{example}.wasm")))
}

/// Compiles the workloads with the profiles of the workspace at `root`. Returns the native program and the wasm module.
fn compile(toolchain: Toolchain, root: &Path, name: &str) -> Result<[PathBuf; 2]> {
    let native = root.join("target");
    let arguments = ["build", "--quiet", "--package", "workloads", "--release", "--target-dir"];
    command::run(command::cargo().current_dir(root).args(arguments).arg(&native))?;

    let compiled = compile_module(toolchain, root, "workloads")?;
    let folder = super::folder().join(format!("{name}-module"));
    let (optimized, stamp) = (folder.join("workloads.wasm"), folder.join("input"));
    let input = files::read(&compiled)?;
    if fs::read(&stamp).ok().as_ref() != Some(&input) {
        files::write(&optimized, &input)?;
        wasm::optimize(&folder)?;
        files::write(&stamp, &input)?;
    }
    Ok([native.join(format!("release/workloads{EXE_SUFFIX}")), optimized])
}
