//! Tools that are Rust programs, put once into the tool cache, such as wasm-bindgen, the module splitter and Trunk.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use crate::steps::{Reporter, Step};
use crate::{command, conda, files, tool_cache, workspace};

/// `crates/build/bindgen/src/main.rs` as a program.
pub fn bindgen() -> Result<PathBuf> {
    bindgen_with_progress(Reporter::Terminal)
}

/// The same as [`bindgen`], with the progress of its compilation.
pub fn bindgen_with_progress(reporter: Reporter) -> Result<PathBuf> {
    own_tool("bindgen", "main.rs", "wasm-bindgen", |cargo| reporter.compile(Step::CompileBindgen, cargo))
}

/// `crates/build/bindgen/src/bin/split.rs` as a program.
pub fn splitter() -> Result<PathBuf> {
    own_tool("split", "bin/split.rs", "wasm_split_cli_support", |cargo| command::run(cargo.arg("--quiet")))
}

fn own_tool(name: &str, source: &str, library: &str, run: impl FnOnce(&mut Command) -> Result<()>) -> Result<PathBuf> {
    let version = workspace::pinned_version(library)?;
    // The program's own source is part of the key: a change of it must not meet an old binary.
    let mut checksum = flate2::Crc::new();
    checksum.update(files::read_text(&workspace::root().join("crates/build/bindgen/src").join(source))?.as_bytes());
    let folder = tool_cache::entry(library, &format!("{version}-{:08x}", checksum.sum()), |folder| {
        println!("building {library} {version}, once (about 2 min)");
        let target = folder.join("target");
        let mut build = command::cargo();
        build.env_remove("CARGO_BUILD_TARGET");
        build.args(["build", "--profile", "tool", "--package", "bindgen", "--features", name]);
        run(build.arg("--target-dir").arg(&target))?;
        let built = target.join("tool").join(executable(name));
        fs::copy(&built, folder.join(executable(name))).with_context(|| format!("cannot copy {}", built.display()))?;
        tool_cache::remove(&target)
    })?;
    Ok(folder.join(executable(name)))
}

pub fn trunk() -> Result<PathBuf> {
    published_tool("trunk", &["--no-default-features", "--features", "rustls"])
}

pub fn mdbook() -> Result<PathBuf> {
    published_tool("mdbook", &[])
}

pub fn bundle_licenses() -> Result<PathBuf> {
    published_tool("cargo-bundle-licenses", &[])
}

/// Takes conda-forge's build if it can, and otherwise compiles the crate.
fn published_tool(name: &str, feature_flags: &[&str]) -> Result<PathBuf> {
    let version = workspace::tool_version(name)?;
    let folder = tool_cache::entry(name, &version, |folder| {
        if conda::install(name, &version, folder).is_ok() {
            return Ok(());
        }
        println!("building {name} {version}, once (about 5 min)");
        let target = folder.join("target");
        let mut install = unoptimized_cargo();
        install.args(["install", name, "--quiet", "--locked", "--version", &version]).args(feature_flags);
        command::run(install.arg("--root").arg(folder).current_dir(folder).env("CARGO_TARGET_DIR", &target))?;
        tool_cache::remove(&target)
    })?;
    let programs = ["bin", "prefix/bin"].map(|bin| folder.join(bin).join(executable(name)));
    programs.into_iter().find(|file| file.is_file()).with_context(|| format!("{} has no {name}", folder.display()))
}

/// A cargo whose release profile does not optimize. The published tools run rarely and compile for minutes.
fn unoptimized_cargo() -> Command {
    let mut cargo = command::cargo();
    cargo
        .env_remove("CARGO_BUILD_TARGET")
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env("CARGO_PROFILE_RELEASE_DEBUG", "0")
        .env("CARGO_PROFILE_RELEASE_STRIP", "debuginfo");
    cargo
}

fn executable(name: &str) -> String {
    format!("{name}{}", std::env::consts::EXE_SUFFIX)
}
