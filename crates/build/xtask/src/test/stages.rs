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

/// Every stage. `native` and `site` compile into different folders and start at once; the rest fills the gaps.
pub const ALL: [TestStage; 17] = [
    TestStage { name: "format", after: &[], about: "cargo fmt", run: lints::format },
    TestStage { name: "scripts", after: &[], about: "ESLint and tsc", run: scripts::lint },
    TestStage { name: "native", after: &[], about: "unit, conformance, lesson and tidy tests", run: native::run },
    TestStage { name: "types", after: &["native"], about: "generated types and schemas", run: scripts::types },
    TestStage { name: "site", after: &[], about: "build the site", run: site },
    TestStage { name: "web lints", after: &["site"], about: "clippy for wasm-only code", run: lints::web_clippy },
    TestStage {
        name: "trunk",
        after: &["site", "web lints"],
        about: "Trunk builds the same site",
        run: trunk::same_site,
    },
    TestStage { name: "wasm", after: &["site"], about: "the JavaScript API in Node", run: scripts::wasm },
    TestStage {
        name: "outside",
        after: &["site"],
        about: "commands as Kafka's users bring them",
        run: scripts::outside,
    },
    TestStage { name: "package", after: &["site"], about: "the npm package and its commands", run: scripts::package },
    // It runs alone, because some of its checks give a page only 100 ms to react.
    TestStage {
        name: "released",
        after: &["site", "native", "types", "trunk", "wasm", "outside", "package"],
        about: "what earlier releases promised",
        run: scripts::released,
    },
    TestStage { name: "browser", after: &["site", "native", "released"], about: "Playwright", run: scripts::browser },
    // These two use the time in which the browser tests wait for their pages.
    TestStage { name: "lints", after: &["site", "native", "released"], about: "clippy", run: lints::clippy },
    TestStage { name: "docs", after: &["lints"], about: "rustdoc", run: lints::docs },
    TestStage { name: "firefox", after: &["site", "docs"], about: "a smoke suite in Firefox", run: smoke::firefox },
    TestStage { name: "webkit", after: &["site", "docs", "firefox"], about: "the same in WebKit", run: smoke::webkit },
    TestStage { name: "hosts", after: &["site"], about: "the examples in their real hosts", run: hosts::run },
];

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
