//! The `trunk` stage: `trunk build` makes the same site as `cargo xtask build`. Trunk runs offline, with our tools.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use super::options::Options;
use super::report::Count;
use crate::{binary, command, site, wasm_opt, wasm_target, workspace};

/// Builds the site with Trunk and compares every file with `dist/`. That is one test.
pub fn same_site(_: &Options) -> Result<Count> {
    let ours = workspace::dist();
    ensure!(ours.is_dir(), "dist/ is missing: run `cargo xtask build` first");
    let toolchain = wasm_target::ensure()?;
    let trunk = binary::trunk_folder()?;
    let bindgen = binary::bindgen_folder()?;
    let wasm_opt = wasm_opt::stand_in_folder()?;
    let mut folders: Vec<&Path> = vec![&trunk, &bindgen, &wasm_opt];
    folders.extend(toolchain.folder());
    let theirs = workspace::web_target().join("trunk");
    let mut build = command::new(trunk.join("trunk"));
    build
        .args(["build", "--release", "--offline", "--dist"])
        .arg(&theirs)
        .env("PATH", command::path_with(&folders)?)
        // The module is compiled already: the same profile, features and folder as in our own build.
        .env("CARGO_TARGET_DIR", workspace::web_target())
        .env_remove("NO_COLOR");
    toolchain.prepare(&mut build);
    command::run(&mut build)?;
    let files: BTreeSet<String> =
        site::relative_files(&ours)?.into_iter().chain(site::relative_files(&theirs)?).collect();
    let differs = |file: &&String| fs::read(ours.join(file)).ok() != fs::read(theirs.join(file)).ok();
    let different: Vec<&String> = files.iter().filter(differs).collect();
    ensure!(different.is_empty(), "these files differ between Trunk's site and dist/: {different:?}");
    Ok(Count::one(true))
}
