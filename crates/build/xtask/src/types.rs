//! `types`: rewrites the files that are generated from the Rust types. The scripts in `tests/types` do the work.

use std::process::Command;

use anyhow::Result;

use crate::{command, npm, workspace};

/// Rewrites `web/logarium.d.ts` and the JSON Schemas in `static/`.
pub fn run(arguments: &[String]) -> Result<()> {
    crate::command::expect_no_arguments("types", arguments)?;
    command::run(&mut node("tests/types/generate.mjs")?)
}

/// A script that needs the `schemas` example, which prints the schemas of the Rust types.
pub fn node(script: &str) -> Result<Command> {
    npm::ensure_dev_packages()?;
    // An example is built with the same features as the tests, so the two share one build of the engine.
    // Without `--lib`, Cargo would give the macros' dependencies other hashes, and compile it all again.
    command::run(command::cargo().arg("build").args(command::PACKAGES).args(["--lib", "--example", "schemas"]))?;
    let mut node = command::new("node");
    node.arg(script).env("LOGARIUM_SCHEMAS", workspace::program("examples/schemas")?);
    Ok(node)
}
