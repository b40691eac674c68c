//! The stages of `cargo xtask test`: their names, their order, and those that are a single command.

use std::process::Command;

use anyhow::{Result, ensure};

use super::options::Options;
use super::report::Count;
use super::{hosts, lints, native, scripts, smoke, trunk};
use crate::{build, command, reference, tool_cache, wasm_target};

/// One step of the test command.
pub struct TestStage {
    pub name: &'static str,
    /// The stages that must end first, if they run at all.
    pub after: &'static [&'static str],
    /// Printed when the stage starts.
    pub about: &'static str,
    pub run: fn(&Options) -> Result<Count>,
}

/// Every stage. `site` starts at once: most stages wait for it, and its last third uses only one core. The linters and
/// then `native` compile beside it, into another folder, and the rest fills the gaps.
pub const ALL: [TestStage; 17] = [
    TestStage { name: "format", after: &[], about: "cargo fmt", run: lints::format },
    TestStage { name: "scripts", after: &[], about: "ESLint and tsc", run: scripts::lint },
    TestStage { name: "lints", after: &[], about: "clippy", run: lints::clippy },
    TestStage { name: "web lints", after: &[], about: "clippy for wasm-only code", run: lints::web_clippy },
    TestStage { name: "native", after: &["lints"], about: "cargo test", run: native::run },
    TestStage { name: "site", after: &[], about: "build the site", run: site },
    TestStage { name: "types", after: &["native"], about: "generated types and schemas", run: scripts::types },
    TestStage { name: "docs", after: &["lints", "native", "types"], about: "rustdoc", run: lints::docs },
    TestStage { name: "trunk", after: &["site"], about: "Trunk builds and serves the site", run: trunk::run },
    TestStage { name: "wasm", after: &["site"], about: "the JavaScript API in Node", run: scripts::wasm },
    TestStage { name: "outside", after: &["site"], about: "cases that Kafka's users bring", run: scripts::outside },
    TestStage { name: "package", after: &["site", "trunk"], about: "the npm package", run: scripts::package },
    // A page times out on a machine that is too busy. So the other stages with pages take turns beside this one.
    TestStage { name: "browser", after: &["site", "native", "wasm"], about: "Playwright", run: scripts::browser },
    TestStage {
        name: "released",
        after: &["site", "native", "package"],
        about: "what earlier releases promised",
        run: scripts::released,
    },
    TestStage { name: "firefox", after: &["site", "released"], about: "a smoke suite in Firefox", run: smoke::firefox },
    TestStage { name: "webkit", after: &["site", "firefox"], about: "the same in WebKit", run: smoke::webkit },
    TestStage { name: "hosts", after: &["site"], about: "the examples in their real hosts", run: hosts::run },
];

/// The stages that test a built site.
pub const ON_THE_SITE: [&str; 8] = ["wasm", "outside", "released", "package", "browser", "firefox", "webkit", "hosts"];

/// The list of stages for `cargo xtask test --help`.
pub fn help() -> String {
    let lines = ALL.map(|stage| format!("\n  {:<11}{}", stage.name, stage.about));
    format!("Stages:{}", lines.concat())
}

fn site(options: &Options) -> Result<Count> {
    // If the build fails, later stages must not test the site of an earlier run.
    tool_cache::remove(&options.site())?;
    if options.dev {
        return build::development().map(|()| Count::one(true));
    }
    let exceeded = build::release()?;
    if reference::is(wasm_target::ensure()?)? {
        ensure!(exceeded.is_empty(), "over budget: {}. See web/ui/src/loading/parts.rs.", exceeded.join("; "));
    }
    Ok(Count::one(true))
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
