//! The stages that run in Node: `scripts`, `types`, `wasm`, `outside`, `released`, `package` and `browser`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use super::options::Options;
use super::report::{self, Count};
use super::stages::check;
use super::{native, timings};
use crate::{command, files, node_suite, npm, workspace};

/// The sections of `tests/released/check.mjs`.
pub const RELEASED_SECTIONS: [&str; 29] = [
    "exports",
    "ids",
    "commands",
    "links",
    "calls",
    "figures",
    "examples",
    "tools",
    "reports",
    "answers",
    "catalogs",
    "lessons",
    "package",
    "routes",
    "pages",
    "files",
    "storage",
    "widget",
    "frame",
    "places",
    "readers",
    "remembered",
    "embedding",
    "articles",
    "drafts",
    "reloads",
    "languages",
    "magnified",
    "scores",
];

/// The option that makes `node:test` report in TAP.
pub const TAP: &str = "--test-reporter=tap";

/// With a young generation of this many megabytes, V8 copies syntax trees less often.
const FEWER_COLLECTIONS: [&str; 2] = ["--min-semi-space-size=64", "--max-semi-space-size=64"];

/// Runs ESLint and the type checker.
pub fn lint(_: &Options) -> Result<Count> {
    npm::ensure_dev_packages()?;
    let run = |arguments: &[&str]| check(command::new("node").args(FEWER_COLLECTIONS).args(arguments));
    let mut count = run(&["node_modules/eslint/bin/eslint.js", "--max-warnings=0"])?;
    for project in [".", "cli"] {
        count += run(&["node_modules/typescript/bin/tsc", "--project", project])?;
    }
    Ok(count)
}

/// Runs a `node:test` program that was started with [`TAP`].
pub fn run_cases(stage: &str, node: &mut Command) -> Result<Count> {
    let output = command::watch(node, report::tap_failures())?;
    timings::record(stage, timings::tap(&output.text));
    Ok(report::tap(&output.text).with_exit(output.success))
}

/// Checks the files that are generated from the Rust types.
pub fn types(_: &Options) -> Result<Count> {
    run_cases("types", crate::types::node()?.args([TAP, "tests/types/run.mjs"]))
}

/// Runs the suites of `tests/wasm`. A filter is the name of a suite.
pub fn wasm(options: &Options) -> Result<Count> {
    npm::ensure_dev_packages()?;
    let mut node = node_suite::plain(&[TAP, "tests/wasm/run.mjs"], &options.site())?;
    let mut suites: Vec<String> = options.runner_arguments().cloned().collect();
    if options.dev && suites.is_empty() {
        // The `module` suite checks how the published module is packaged.
        let files = files::relative(&workspace::root().join("tests/wasm/suites"))?;
        let names = files.iter().filter_map(|file| file.strip_suffix(".mjs"));
        suites.extend(names.filter(|name| *name != "module").map(String::from));
    }
    if suites.is_empty() || suites.iter().any(|suite| suite == "determinism") {
        // That suite compares the module with the native `trace` program.
        native::compile()?;
    }
    node.args(suites).env("LOGARIUM_TRACE", workspace::program("trace")?);
    run_cases("wasm", &mut node)
}

/// Runs the cases of `tests/outside`. A filter is a folder or a file in `tests/outside/cases`.
pub fn outside(options: &Options) -> Result<Count> {
    let mut node = node_suite::plain(&["tests/outside/run.mjs"], &options.site())?;
    let cases = Path::new("tests/outside/cases");
    let chosen: Vec<PathBuf> = options.runner_arguments().map(|name| cases.join(name)).collect();
    node.arg(options.site()).args(if chosen.is_empty() { vec![cases.to_owned()] } else { chosen });
    let output = command::watch(&mut node, |line| line.starts_with([' ', 'F']))?;
    report::keep_failures(&output.text);
    Ok(report::summary_line(&output.text).with_exit(output.success))
}

/// Runs the check of released behavior. A filter is the name of a section.
pub fn released(options: &Options) -> Result<Count> {
    for section in &options.filters {
        let known = RELEASED_SECTIONS.join(", ");
        ensure!(RELEASED_SECTIONS.contains(&section.as_str()), "there is no section {section:?}; choose from {known}");
    }
    let mut node = node_suite::browser(&["tests/released/check.mjs"], &options.site())?;
    offer_chromium(&mut node)?;
    node.arg(options.site()).args(options.runner_arguments());
    if !options.dev {
        // The package is the checkout with its `dist/`, so the development build cannot stand in for it.
        node.arg("--package").arg(workspace::root());
    }
    let output = command::watch(&mut node, |line| !line.ends_with(" failed") || line.starts_with([' ', 'F']))?;
    report::keep_failures(&output.text);
    timings::record("released", timings::sections(&output.text));
    Ok(report::summary_line(&output.text).with_exit(output.success))
}

/// The check looks for `chromium-headless-shell` on the `PATH`. This gives that name to the browser of the other tests.
#[cfg(unix)]
fn offer_chromium(node: &mut Command) -> Result<()> {
    use std::os::unix::fs::PermissionsExt;

    let folder = workspace::root().join("target").join("chromium");
    let script = folder.join("chromium-headless-shell");
    files::write(&script, include_bytes!("chromium.sh"))?;
    fs::set_permissions(&script, fs::Permissions::from_mode(0o755)).context("cannot make a script executable")?;
    node.env("PATH", command::path_with(&[&folder])?);
    Ok(())
}

#[cfg(not(unix))]
fn offer_chromium(_: &mut Command) -> Result<()> {
    Ok(())
}

/// Packs and installs the npm package and runs the suites of `tests/package`. A filter is the name of a suite.
pub fn package(options: &Options) -> Result<Count> {
    let mut node = node_suite::browser(&[TAP, "tests/package/run.mjs"], &options.site())?;
    run_cases("package", node.args(options.runner_arguments()))
}

/// Runs the browser tests.
pub fn browser(options: &Options) -> Result<Count> {
    playwright(options, "tests/browser", &[])
}

/// Runs the Playwright tests in `folder`. `tools` are environment variables with the paths of programs.
pub fn playwright(options: &Options, folder: &str, tools: &[(&str, PathBuf)]) -> Result<Count> {
    let name = format!("playwright-{}-{}.json", folder.replace('/', "-"), std::process::id());
    let results = workspace::root().join("target").join(name);
    let mut playwright = node_suite::browser(&["node_modules/@playwright/test/cli.js"], &options.site())?;
    let reporters = if options.filters.is_empty() { "--reporter=dot,json" } else { "--reporter=list,json" };
    playwright.args(["test", "--config", folder, reporters]).env("PLAYWRIGHT_JSON_OUTPUT_FILE", &results);
    // No test needs compiling, and Playwright's loader for TypeScript slows every import down.
    playwright.env("PW_DISABLE_TS_ESM", "1");
    playwright.envs(tools.iter().cloned());
    let status = command::status(playwright.args(options.playwright_arguments()))?;
    let json = files::read_text(&results).context("Playwright wrote no report")?;
    let count = report::playwright(&json);
    timings::record("browser", timings::playwright(&serde_json::from_str(&json).unwrap_or_default()));
    fs::remove_file(&results).with_context(|| format!("cannot remove {}", results.display()))?;
    Ok(count.with_exit(status.success()))
}

#[cfg(test)]
mod tests {
    use super::RELEASED_SECTIONS;
    use crate::{files, workspace};

    #[test]
    fn the_released_sections_are_those_of_the_check() {
        let script = files::read_text(&workspace::root().join("tests/released/check.mjs")).unwrap();
        let sections = script.lines().filter_map(|line| Some(line.strip_prefix("  async ")?.split_once("({")?.0));
        assert_eq!(sections.collect::<Vec<_>>(), RELEASED_SECTIONS);
    }
}
