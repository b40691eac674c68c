//! Builds `tests/bench/workloads` four times: against this engine and the baseline's, natively and as wasm.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::wasm_target::Toolchain;
use crate::{command, files, node, tool_cache, wasm, workspace};

/// The release that speed is compared with.
pub const BASELINE: &str = "2b72a79";
const SOURCE: &str = "tests/bench/workloads";

/// One build of the workloads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Build {
    pub is_baseline: bool,
    pub is_wasm: bool,
}

/// The native program and the wasm module of this engine, and then of the baseline.
pub struct Programs([[PathBuf; 2]; 2]);

impl Programs {
    /// The command that measures one round of a case.
    pub fn command(&self, build: Build, case: &str) -> Command {
        let program = &self.0[usize::from(build.is_baseline)][usize::from(build.is_wasm)];
        let mut command = command::new(if build.is_wasm { Path::new("node") } else { program });
        if build.is_wasm {
            command.arg(format!("{SOURCE}/run.mjs")).arg(program);
        }
        command.arg(case);
        command
    }
}

/// Runs such a command, and returns the names and values that it prints.
pub fn figures(command: &mut Command) -> Result<Vec<(String, f64)>> {
    let output = command::capture(command)?;
    ensure!(output.success, "{command:?} failed\n\n{}", command::last_lines(&output.text, 20));
    let figure = |(name, value): (&str, &str)| Some((name.to_owned(), value.parse().ok()?));
    Ok(output.text.lines().filter_map(|line| figure(line.split_once(' ')?)).collect())
}

/// Brings all four up to date.
pub fn build(toolchain: Toolchain) -> Result<Programs> {
    node::ensure()?;
    let baseline = export_baseline()?;
    println!("building the workloads against this engine and {BASELINE} (about 8 min from nothing)");
    let own = compile(toolchain, workspace::root(), "current")?;
    Ok(Programs([own, compile(toolchain, &baseline, "baseline")?]))
}

/// The baseline's source, from the git history, with today's workloads as one more package.
pub fn export_baseline() -> Result<PathBuf> {
    let folder = super::folder().join("baseline");
    if !folder.is_dir() {
        let (archive, new) = (folder.with_extension("tar"), folder.with_extension("new"));
        let exported = command::capture(command::new("git").args(["archive", "--output"]).arg(&archive).arg(BASELINE));
        ensure!(
            exported.is_ok_and(|exported| exported.success),
            "cannot export commit {BASELINE}, which speed is compared with. The benchmark needs git and a clone with \
             the full history; in a shallow clone, run `git fetch --unshallow`"
        );
        tool_cache::remove(&new)?;
        fs::create_dir_all(&new).context("cannot create the baseline's folder")?;
        command::run(command::new("tar").arg("-xf").arg(&archive).arg("-C").arg(&new))?;
        // Cargo also reads this workspace's config, and the two cannot be merged. Both set the same compiler flags.
        tool_cache::remove(&new.join(".cargo"))?;
        fs::remove_file(&archive).and_then(|()| fs::rename(&new, &folder)).context("cannot move the baseline")?;
    }
    let (source, package) = (workspace::root().join(SOURCE), folder.join("crates/workloads"));
    for name in files::relative(&source)? {
        let copy = match name.as_str() {
            "baseline.toml" => package.join("Cargo.toml"),
            name if name.starts_with("src/") || name.starts_with("examples/") => package.join(name),
            _ => continue,
        };
        // Writing an unchanged file would make cargo compile it again.
        let bytes = files::read(&source.join(&name))?;
        if fs::read(&copy).ok().as_ref() != Some(&bytes) {
            files::write(&copy, &bytes)?;
        }
    }
    Ok(folder)
}

/// Compiles in a workspace, with its own `release` and `web` profiles. Returns the program and the module.
fn compile(toolchain: Toolchain, root: &Path, name: &str) -> Result<[PathBuf; 2]> {
    let (native, web) = (root.join("target"), root.join("target").join("web"));
    let (package, target) = (["build", "--quiet", "--package", "workloads"], workspace::tool_version("wasm-target")?);
    command::run(command::cargo().current_dir(root).args(package).args(["--release", "--target-dir"]).arg(&native))?;
    let module = ["--example", "workloads_wasm", "--profile", "web", "--target", &target, "--target-dir"];
    command::run(toolchain.cargo().current_dir(root).args(package).args(module).arg(&web))?;

    let compiled = web.join(&target).join("web/examples/workloads_wasm.wasm");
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
