//! The `trunk` stage: `trunk build` makes the same site as `cargo xtask build`.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Result, ensure};

use super::options::Options;
use super::report::Count;
use crate::{binary, command, files, workspace};

/// Builds the site with Trunk and compares every file with `dist/`. That is one test.
pub fn same_site(_: &Options) -> Result<Count> {
    let ours = workspace::dist();
    ensure!(ours.is_dir(), "dist/ is missing: run `cargo xtask build` first");
    let theirs = workspace::web_target().join("trunk");
    let mut build = command::new(binary::trunk()?);
    command::run(build.args(["build", "--release", "--offline", "--dist"]).arg(&theirs).env_remove("NO_COLOR"))?;
    let files: BTreeSet<String> = files::relative(&ours)?.into_iter().chain(files::relative(&theirs)?).collect();
    let differs = |file: &&String| fs::read(ours.join(file)).ok() != fs::read(theirs.join(file)).ok();
    let different: Vec<&String> = files.iter().filter(differs).collect();
    ensure!(different.is_empty(), "these files differ between Trunk's site and dist/: {different:?}");
    Ok(Count::one(true))
}
