//! `types`: rewrites the files that are generated from the Rust types. The scripts in `tests/types` do the work.

use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use crate::{command, npm, workspace};

/// Rewrites `web/logarium.d.ts` and the JSON Schemas in `static/`.
pub fn run() -> Result<()> {
    command::run(node()?.arg("tests/types/generate.mjs"))
}

/// Node, for a script that needs the `schemas` program, which prints the schemas of the Rust types.
pub fn node() -> Result<Command> {
    npm::ensure_dev_packages()?;
    let mut node = command::new("node");
    node.env("LOGARIUM_SCHEMAS", compile_schemas()?);
    Ok(node)
}

/// Compiles the `schemas` program and returns its path.
fn compile_schemas() -> Result<PathBuf> {
    // The program enables a feature that no test needs, so it cannot share the tests' build of the engine. The `tool`
    // profile does not optimize the engine, and a target folder of its own keeps other builds from waiting for this one.
    let target = workspace::root().join("target").join("schemas");
    let mut cargo = command::cargo();
    cargo.env_remove("CARGO_BUILD_TARGET");
    cargo.args(["build", "--quiet", "--profile", "tool", "--package", "schemas", "--features", "derive"]);
    command::run(cargo.arg("--target-dir").arg(&target))?;
    Ok(target.join("tool").join(format!("schemas{EXE_SUFFIX}")))
}
