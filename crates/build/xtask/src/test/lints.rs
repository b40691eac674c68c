//! The stages whose findings depend on the version of Rust: `format`, `lints`, `web lints` and `docs`.
//!
//! They can fail only on the [reference version](crate::reference). Elsewhere their findings are warnings.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::options::Options;
use super::report::Count;
use crate::wasm_target::{self, Toolchain};
use crate::{command, reference, workspace};

pub fn format(_: &Options) -> Result<Count> {
    let mut cargo = command::cargo();
    judge(cargo.args(["fmt", "--all", "--check", "--", "--files-with-diff"]), reference::is(Toolchain::Own)?)
}

pub fn clippy(_: &Options) -> Result<Count> {
    let is_enforced = reference::is(Toolchain::Own)?;
    let mut cargo = command::cargo();
    // `--all-targets` would also check each library without tests a second time, as a benchmark.
    cargo.arg("clippy").args(command::PACKAGES).args(["--lib", "--bins", "--tests", "--examples"]);
    judge(cargo.args(["--", level(is_enforced)]), is_enforced)
}

pub fn docs(_: &Options) -> Result<Count> {
    let is_enforced = reference::is(Toolchain::Own)?;
    let mut cargo = command::cargo();
    cargo.arg("doc").args(command::PACKAGES).args(["--no-deps", "--document-private-items"]);
    // With examples, cargo enables the same features as for clippy and reuses the dependencies that clippy checked.
    cargo.args(["--lib", "--bins", "--examples"]);
    if is_enforced && cfg!(unix) {
        // Both shortcuts rely on details that another version of Rust may change.
        reuse_clippys_results(&mut cargo);
        cargo.env("RUSTDOC", workspace::root().join(".cargo/rustdoc-check"));
    }
    judge(cargo.env("RUSTDOCFLAGS", level(is_enforced)), is_enforced)
}

/// Sets the variables that `cargo clippy` sets. Without them, cargo checks each of our libraries again for rustdoc.
fn reuse_clippys_results(cargo: &mut Command) {
    let driver = Path::new(cargo.get_program()).with_file_name("clippy-driver");
    cargo.env("RUSTC_WORKSPACE_WRAPPER", driver).env("CLIPPY_ARGS", format!("{}__CLIPPY_HACKERY__", level(true)));
}

/// A tidy test ensures that no other crate has target-specific code, so `lints` covers the rest.
const WEB_PACKAGES: [&str; 3] = ["partitioner", "allocator", "protocol"];

pub fn web_clippy(_: &Options) -> Result<Count> {
    let toolchain = wasm_target::ensure()?;
    if toolchain == Toolchain::Debian {
        println!("  skipped: Debian's wasm toolchain has no clippy");
        return Ok(Count::default());
    }
    let is_enforced = reference::is(toolchain)?;
    let mut cargo = toolchain.cargo();
    cargo.args(["clippy", "--quiet"]).args(WEB_PACKAGES.iter().flat_map(|name| ["--package", name]));
    cargo.args(["--target", &workspace::tool_version("wasm-target")?, "--target-dir"]).arg(workspace::web_target());
    judge(cargo.args(["--", level(is_enforced)]), is_enforced)
}

/// The cap also covers lints that a newer compiler denies by default.
fn level(is_enforced: bool) -> &'static str {
    if is_enforced { "--deny=warnings" } else { "--cap-lints=warn" }
}

/// Counts a linter as one test. If it is not enforced, a failure counts as nothing: it may not even be installed.
fn judge(linter: &mut Command, is_enforced: bool) -> Result<Count> {
    let passed = command::status(linter)?.success();
    if passed || is_enforced {
        return Ok(Count::one(passed));
    }
    println!(
        "  warning: {} did not pass; that fails only on Rust {}",
        command::describe(linter),
        reference::version()?
    );
    Ok(Count::default())
}

#[cfg(test)]
mod tests {
    use super::{Count, command, judge};

    #[test]
    fn a_linter_fails_the_test_only_where_it_is_enforced() {
        let count = |argument, is_enforced| {
            judge(command::cargo().args([argument]).stderr(std::process::Stdio::null()), is_enforced).unwrap()
        };
        assert_eq!(count("--no-such-option", true), Count::one(false));
        assert_eq!(count("--no-such-option", false), Count::default());
        assert_eq!(count("--version", false), Count::one(true));
    }
}
