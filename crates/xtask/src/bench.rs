//! `bench`: starts the measurements, native first, then in Node and in the browser.
//!
//! The measurements and their targets are in `tests/bench/`.

use std::process::ExitCode;

use anyhow::{Result, bail};

use crate::wasm::{self, Effort};
use crate::{command, node_suite, site, wasm_target, workspace};

/// The measurements in the browser, each with the option that runs only it.
const IN_BROWSER: [(&str, &str); 2] = [("--frames", "tests/bench/run.mjs"), ("--keys", "tests/bench/keys.mjs")];

/// `--frames` measures only frames, and `--keys` only the key lab. Other arguments are handed to the native program.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    if let Some(first) = arguments.iter().find(|argument| !argument.starts_with("--")) {
        bail!("bench takes options only, got {first:?}");
    }
    println!("building the site and the native program (about 11 min from nothing)");
    let toolchain = wasm_target::ensure()?;
    site::assemble(toolchain, Effort::Publish, &workspace::dist())?;
    let holds = |script| command::status(&mut node_suite::browser(script, &workspace::dist())?).map(|it| it.success());
    if let Some((_, script)) = IN_BROWSER.iter().find(|(option, _)| arguments == [*option]) {
        return Ok(if holds(script)? { ExitCode::SUCCESS } else { ExitCode::FAILURE });
    }
    let module = wasm::bench_module(toolchain)?;
    let mut native = command::cargo();
    native.args(["run", "--quiet", "--release", "--package", "bench", "--"]).args(arguments);
    // A Java machine compiles for the processor that it runs on; so does this.
    native.env("LOGARIUM_BENCH_WASM", module).env("RUSTFLAGS", "-C target-cpu=native");
    let mut held = command::status(&mut native)?.success();
    for (_, script) in IN_BROWSER {
        held &= holds(script)?;
    }
    Ok(if held { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
