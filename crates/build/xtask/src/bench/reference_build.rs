//! Exports the reference build from the git history, so that benchmarks can compare with it.
//!
//! The current benchmark sources are copied into it, so that both builds do the same work.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::wasm_target::Toolchain;
use crate::{command, files, tool_cache, workspace};

/// The release that all timings are compared with. `tests/bench/compare.mjs` checks the ratios.
pub const REFERENCE: &str = "2e62fb3";
/// The package with the engine's benchmarks.
pub const WORKLOADS: &str = "tests/bench/workloads";

/// Returns a folder below `target` with the reference's workspace, which has the current benchmark packages.
pub fn export() -> Result<PathBuf> {
    let folder = super::folder().join(REFERENCE);
    if !folder.is_dir() {
        let new = folder.with_extension("new");
        unpack(&new)?;
        // Remove the release's Cargo config, because Cargo cannot merge it with ours. Both set the same compiler flags.
        tool_cache::remove(&new.join(".cargo"))?;
        files::replace(&folder, &new)?;
    }
    for package in ["tests/bench", WORKLOADS] {
        copy_sources(package, &folder.join(package))?;
    }
    Ok(folder)
}

/// Returns the folder of the reference's site, which its own xtask builds once for each version of Rust.
///
/// The site is kept in the tool cache, so it survives `cargo clean` and serves every clone.
pub fn site(toolchain: Toolchain) -> Result<PathBuf> {
    let version_line = toolchain.version()?;
    let rust = version_line.split(' ').nth(1).context("rustc printed no version")?;
    let folder = tool_cache::entry("site", &format!("{REFERENCE}-rust-{rust}"), |folder| {
        println!("building the site of {REFERENCE}, once (up to 25 min of CPU time)");
        // Outside our workspace the release can keep its Cargo config. Its sources are then the same as in a clone, so
        // the module cache may have its module.
        let source = folder.join("source");
        unpack(&source)?;
        let arguments = ["run", "--quiet", "--package", "xtask", "--target-dir", "target", "--", "build"];
        command::run(command::cargo().current_dir(&source).args(arguments))?;
        files::replace(&folder.join("dist"), &source.join("dist"))?;
        tool_cache::remove(&source)
    })?;
    Ok(folder.join("dist"))
}

/// Replaces the contents of `folder` with the files of the reference.
fn unpack(folder: &Path) -> Result<()> {
    let archive = folder.with_extension("tar");
    let exported = command::capture(command::new("git").args(["archive", "--output"]).arg(&archive).arg(REFERENCE));
    ensure!(
        exported.is_ok_and(|exported| exported.success),
        "cannot export commit {REFERENCE}, which is needed for the speed comparison. The benchmark needs git and a \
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
    names.retain(|name| name == "Cargo.toml" || name.starts_with("src/") || name.starts_with("examples/"));
    names.iter().try_for_each(|name| copy_if_changed(&from.join(name), &to.join(name)))
}

/// Copies a file only if its content differs, to avoid an unnecessary recompile.
fn copy_if_changed(from: &Path, to: &Path) -> Result<()> {
    let bytes = files::read(from)?;
    if fs::read(to).is_ok_and(|known| known == bytes) { Ok(()) } else { files::write(to, &bytes) }
}
