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
    // Compiling the tests builds every example. Any other command would compile more, or with other features.
    command::run(command::cargo_test().arg("--no-run"))?;
    let mut node = command::new("node");
    node.arg(script).env("LOGARIUM_SCHEMAS", workspace::program("examples/schemas")?);
    Ok(node)
}
