//! The stages of `cargo xtask test`: their names, their order, and those that are a single command.

use std::process::Command;

use anyhow::{Result, ensure};

use super::options::Options;
use super::report::Count;
use super::{firefox, hosts, native, scripts, trunk};
use crate::wasm_target::Toolchain;
use crate::{build, command, reference, tool_cache, wasm_target, workspace};

/// One step of the test command.
pub struct Stage {
    pub name: &'static str,
    /// The stages that must end first, if they run at all.
    pub after: &'static [&'static str],
    /// Printed when the stage starts.
    pub about: &'static str,
    pub run: fn(&Options) -> Result<Count>,
}

/// Every stage. `native` and `site` compile into different folders and start at once; the rest fills the gaps.
pub const ALL: [Stage; 16] = [
    Stage { name: "format", after: &[], about: "cargo fmt", run: format },
    Stage { name: "scripts", after: &[], about: "ESLint and tsc", run: scripts::lint },
    Stage { name: "native", after: &[], about: "unit, conformance, lesson and tidy tests", run: native::run },
    Stage { name: "types", after: &["native"], about: "generated types and schemas", run: scripts::types },
    Stage { name: "site", after: &[], about: "build the site", run: site },
    Stage { name: "web lints", after: &["site"], about: "clippy for code that only wasm uses", run: web_lints },
    Stage { name: "trunk", after: &["site", "web lints"], about: "Trunk builds the same site", run: trunk::same_site },
    Stage { name: "wasm", after: &["site"], about: "the JavaScript API in Node", run: scripts::wasm },
    Stage { name: "outside", after: &["site"], about: "commands as Kafka's users bring them", run: scripts::outside },
    Stage { name: "released", after: &["site"], about: "what earlier releases promised", run: scripts::released },
    Stage { name: "package", after: &["site"], about: "the npm package and its commands", run: scripts::package },
    Stage { name: "browser", after: &["site", "native", "released"], about: "Playwright", run: scripts::browser },
    // These two use the time in which the browser tests wait for their pages.
    Stage { name: "lints", after: &["site", "native", "released"], about: "clippy", run: lints },
    Stage { name: "docs", after: &["lints"], about: "rustdoc, with warnings as errors", run: docs },
    Stage { name: "firefox", after: &["site", "docs"], about: "a smoke suite in Firefox", run: firefox::run },
    Stage { name: "hosts", after: &["site"], about: "the examples in their real hosts", run: hosts::run },
];

fn format(_: &Options) -> Result<Count> {
    check(command::cargo().args(["fmt", "--all", "--check", "--", "--files-with-diff"]))
}

fn lints(_: &Options) -> Result<Count> {
    check(command::cargo().arg("clippy").args(command::PACKAGES).args(["--all-targets", "--", "--deny", "warnings"]))
}

fn docs(_: &Options) -> Result<Count> {
    let mut cargo = command::cargo();
    cargo.arg("doc").args(command::PACKAGES).args(["--no-deps", "--document-private-items"]);
    // With examples, cargo enables the same features as for clippy and reuses the dependencies that clippy checked.
    cargo.args(["--lib", "--bins", "--examples"]);
    check(cargo.env("RUSTDOCFLAGS", "--deny warnings"))
}

fn site(options: &Options) -> Result<Count> {
    // If the build fails, later stages must not test the site of an earlier run.
    tool_cache::remove(&options.site())?;
    if options.dev {
        return build::development().map(|()| Count::one(true));
    }
    let exceeded = build::release()?;
    if reference::is(wasm_target::ensure()?)? {
        ensure!(exceeded.is_empty(), "over budget: {}. See web/src/parts.rs.", exceeded.join("; "));
    }
    Ok(Count::one(true))
}

fn web_lints(_: &Options) -> Result<Count> {
    let toolchain = wasm_target::ensure()?;
    if toolchain == Toolchain::Debian {
        println!("  skipped: Debian's wasm toolchain has no clippy");
        return Ok(Count::default());
    }
    let target = workspace::tool_version("wasm-target")?;
    let mut cargo = toolchain.cargo();
    // A tidy test ensures that no other crate has target-specific code, so `lints` covers the rest.
    cargo.args([
        "clippy",
        "--quiet",
        "--package",
        "partitioner",
        "--package",
        "allocator",
        "--target",
        &target,
        "--target-dir",
    ]);
    check(cargo.arg(workspace::web_target()).args(["--", "--deny", "warnings"]))
}

/// Counts a command as one test. The command prints its own findings.
pub fn check(command: &mut Command) -> Result<Count> {
    Ok(Count::one(command::status(command)?.success()))
}

#[cfg(test)]
mod tests {
    use super::ALL;

    #[test]
    fn stages_follow_only_earlier_stages_so_none_waits_forever() {
        for (index, stage) in ALL.iter().enumerate() {
            for name in stage.after {
                assert!(ALL[..index].iter().any(|earlier| earlier.name == *name), "{} follows {name}", stage.name);
            }
        }
    }
}
