//! Tools that are Rust programs, built once into the tool cache: wasm-bindgen, the module splitter and Trunk.
//!
//! wasm-bindgen runs after every edit, so it is optimized. The others run rarely and compile for minutes.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};

use crate::{command, files, tool_cache, workspace};

/// `crates/bindgen/src/main.rs` as a program.
pub fn bindgen() -> Result<PathBuf> {
    own_tool("bindgen", "main.rs", "wasm-bindgen", "2")
}

/// `crates/bindgen/src/bin/split.rs` as a program.
pub fn splitter() -> Result<PathBuf> {
    own_tool("split", "bin/split.rs", "wasm_split_cli_support", "1")
}

fn own_tool(name: &str, source: &str, library: &str, opt_level: &str) -> Result<PathBuf> {
    let version = workspace::pinned_version(library)?;
    // The program's own source is part of the key: a change of it must not meet an old binary.
    let mut checksum = flate2::Crc::new();
    checksum.update(files::read_text(&workspace::root().join("crates/bindgen/src").join(source))?.as_bytes());
    let folder = tool_cache::entry(library, &format!("{version}-{:08x}-O{opt_level}", checksum.sum()), |folder| {
        println!("building {library} {version}, once (about 2 min)");
        let target = folder.join("target");
        let mut build = cargo(opt_level);
        build.args(["build", "--quiet", "--release", "--package", "bindgen", "--features", name]);
        command::run(build.arg("--target-dir").arg(&target))?;
        let built = target.join("release").join(executable(name));
        fs::copy(&built, folder.join(executable(name))).with_context(|| format!("cannot copy {}", built.display()))?;
        tool_cache::remove(&target)
    })?;
    Ok(folder.join(executable(name)))
}

/// The folder that holds trunk.
pub fn trunk_folder() -> Result<PathBuf> {
    let version = workspace::tool_version("trunk")?;
    let folder = tool_cache::entry("trunk", &version, |folder| {
        println!("building trunk {version}, once (about 5 min)");
        let target = folder.join("target");
        let mut install = cargo("0");
        install
            .current_dir(folder)
            .args(["install", "trunk", "--quiet", "--locked", "--version", &version])
            .args(["--no-default-features", "--features", "rustls", "--root"])
            .arg(folder)
            .env("CARGO_TARGET_DIR", &target);
        command::run(&mut install)?;
        tool_cache::remove(&target)
    })?;
    Ok(folder.join("bin"))
}

/// A cargo whose release profile has this optimization level and no link-time optimization.
fn cargo(opt_level: &str) -> Command {
    let mut cargo = command::cargo();
    cargo
        .env_remove("CARGO_BUILD_TARGET")
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", opt_level)
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env("CARGO_PROFILE_RELEASE_DEBUG", "0")
        .env("CARGO_PROFILE_RELEASE_STRIP", "debuginfo");
    cargo
}

fn executable(name: &str) -> String {
    format!("{name}{}", std::env::consts::EXE_SUFFIX)
}
