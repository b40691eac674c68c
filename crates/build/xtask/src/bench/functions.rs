//! Builds and runs the `bench` package, which measures partitioners, assignors, a busy producer and large rebalances.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};

use anyhow::Result;

use super::programs;
use super::reference_build::{self, REFERENCE};
use crate::wasm_target::Toolchain;
use crate::{command, workspace};

/// Builds and runs the benchmarks. Returns whether all targets are met.
pub fn measure(toolchain: Toolchain) -> Result<bool> {
    println!("building the benchmarks of functions and clients, for this checkout and {REFERENCE}");
    let [program, module] = compile(toolchain, workspace::root())?;
    let reference = compile(toolchain, &reference_build::export()?)?;

    let mut with_peers = command::new(&program);
    with_peers.env("LOGARIUM_BENCH_WASM", &module).arg(super::folder().join("functions.txt"));
    let is_met = command::status(&mut with_peers)?.success();

    let mut with_reference = command::new("node");
    with_reference.arg("tests/bench/clients.mjs").args([program, module]).args(reference);
    Ok(super::report(&mut with_reference, "clients")? && is_met)
}

/// Compiles the benchmarks in the workspace at `root`. Returns the paths of the native program and the wasm module.
fn compile(toolchain: Toolchain, root: &Path) -> Result<[PathBuf; 2]> {
    let target = root.join("target/bench/cpu");
    let mut cargo = command::cargo();
    cargo.current_dir(root).args(["build", "--quiet", "--release", "--package", "bench", "--target-dir"]).arg(&target);
    // Optimize for this CPU. The results are compared with Java, whose JIT compiler does the same.
    command::run(cargo.env("RUSTFLAGS", "-C target-cpu=native"))?;
    Ok([target.join(format!("release/bench{EXE_SUFFIX}")), programs::compile_module(toolchain, root, "bench")?])
}
