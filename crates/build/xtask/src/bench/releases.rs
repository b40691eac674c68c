//! Exports earlier releases from the git history, so that benchmarks can compare with them.
//!
//! The current benchmark sources are copied into each release, so that all versions do the same work. Each release
//! keeps the folder layout of its commit.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::wasm_target::Toolchain;
use crate::{command, files, tool_cache, workspace};

/// The release that speedups are measured from.
pub const BASELINE: &str = "2b72a79";
/// The release that all timings are compared with. `tests/bench/compare.mjs` checks the ratios.
pub const REFERENCE: &str = "8eb71eb";
/// The release against which the example article's load time is compared. The current build must be faster.
pub const ARTICLE_REFERENCE: &str = "ba7065d";
/// The package with the engine's benchmarks.
pub const WORKLOADS: &str = "tests/bench/workloads";

/// Exports the baseline release, adds the workloads package to it, and returns its folder.
pub fn export_baseline() -> Result<PathBuf> {
    let folder = export(BASELINE)?;
    let package = folder.join("crates/workloads");
    copy_if_changed(&workspace::root().join(WORKLOADS).join("baseline.toml"), &package.join("Cargo.toml"))?;
    copy_sources(WORKLOADS, &package)?;
    Ok(folder)
}

/// Exports the reference release and returns its folder. The current benchmark sources are copied into the folder, but
/// the release keeps its own Cargo manifests.
pub fn export_reference() -> Result<PathBuf> {
    let folder = export(REFERENCE)?;
    copy_sources("tests/bench", &folder.join("tests/bench"))?;
    copy_sources(WORKLOADS, &folder.join("tests/bench/workloads"))?;
    Ok(folder)
}

/// Returns the folder of a release's site, which that release's own xtask builds once for each version of Rust.
///
/// The site is kept in the tool cache, so it survives `cargo clean` and serves every clone.
pub fn build_site(toolchain: Toolchain, commit: &str) -> Result<PathBuf> {
    let version_line = toolchain.version()?;
    let rust = version_line.split(' ').nth(1).context("rustc printed no version")?;
    let folder = tool_cache::entry("site", &format!("{commit}-rust-{rust}"), |folder| {
        println!("building the site of {commit}, once (up to 25 min of CPU time)");
        // Outside our workspace the release can keep its Cargo config. Its sources are then the same as in a clone, so
        // the module cache may have its module.
        let source = folder.join("source");
        unpack(commit, &source)?;
        let arguments = ["run", "--quiet", "--package", "xtask", "--target-dir", "target", "--", "build"];
        command::run(command::cargo().current_dir(&source).args(arguments))?;
        files::replace(&folder.join("dist"), &source.join("dist"))?;
        tool_cache::remove(&source)
    })?;
    Ok(folder.join("dist"))
}

/// Returns a folder below `target` with a release's sources.
fn export(commit: &str) -> Result<PathBuf> {
    let folder = super::folder().join(commit);
    if folder.is_dir() {
        return Ok(folder);
    }
    let new = folder.with_extension("new");
    unpack(commit, &new)?;
    // Remove the release's Cargo config, because Cargo cannot merge it with ours. Both set the same compiler flags.
    tool_cache::remove(&new.join(".cargo"))?;
    files::replace(&folder, &new)?;
    Ok(folder)
}

/// Replaces the contents of `folder` with the files of a commit.
fn unpack(commit: &str, folder: &Path) -> Result<()> {
    let archive = folder.with_extension("tar");
    let exported = command::capture(command::new("git").args(["archive", "--output"]).arg(&archive).arg(commit));
    ensure!(
        exported.is_ok_and(|exported| exported.success),
        "cannot export commit {commit}, which is needed for the speed comparison. The benchmark needs git and a \
         clone with the full history; in a shallow clone, run `git fetch --unshallow`"
    );
    tool_cache::remove(folder)?;
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    command::run(command::new("tar").arg("-xf").arg(&archive).arg("-C").arg(folder))?;
    fs::remove_file(&archive).with_context(|| format!("cannot remove {}", archive.display()))
}

fn copy_sources(package: &str, to: &Path) -> Result<()> {
    let from = workspace::root().join(package);
    let mut names = files::relative(&from)?;
    names.retain(|name| name.starts_with("src/") || name.starts_with("examples/"));
    names.iter().try_for_each(|name| copy_if_changed(&from.join(name), &to.join(name)))
}

/// Copies a file only if its content differs, to avoid an unnecessary recompile.
fn copy_if_changed(from: &Path, to: &Path) -> Result<()> {
    let bytes = files::read(from)?;
    if fs::read(to).is_ok_and(|known| known == bytes) { Ok(()) } else { files::write(to, &bytes) }
}
