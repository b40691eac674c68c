//! Runs Binaryen's `wasm-opt` and remembers its last result.
//!
//! In the `trunk` stage, Trunk is given a copy of xtask named `wasm-opt`. If Trunk passes the same module and flags as
//! our own build did, it gets the remembered result; anything else is optimized anew.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use crate::{command, npm, site, tool_cache, workspace};

/// Under this name, xtask acts as `wasm-opt`.
pub const NAME: &str = "wasm-opt";

/// Optimizes `input` into `output`, which may be the same file.
pub fn optimize(input: &Path, flags: &[&str], output: &Path) -> Result<()> {
    let module = fs::read(input).with_context(|| format!("cannot read {}", input.display()))?;
    let settings = format!("{} {flags:?}", workspace::tool_version("binaryen")?);
    let cache = workspace::web_target().join("optimized");
    let result = cache.join(format!("{:x}.wasm", Sha256::new_with_prefix(settings).chain_update(module).finalize()));
    if !result.exists() {
        println!("shrinking the module with wasm-opt (about 40 s)");
        tool_cache::remove(&cache)?;
        let unfinished = cache.join("unfinished.wasm");
        site::write(&unfinished, &[])?;
        command::run(binaryen()?.args(flags).arg(input).arg("--output").arg(&unfinished))?;
        fs::rename(&unfinished, &result).with_context(|| format!("cannot write {}", result.display()))?;
    }
    fs::copy(&result, output).map(drop).with_context(|| format!("cannot write {}", output.display()))
}

/// Returns a folder that holds xtask under the name `wasm-opt`.
pub fn stand_in_folder() -> Result<PathBuf> {
    let folder = workspace::web_target().join("stand-in");
    tool_cache::remove(&folder)?;
    fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let stand_in = folder.join(format!("{NAME}{}", std::env::consts::EXE_SUFFIX));
    fs::copy(workspace::program("xtask")?, stand_in).context("cannot copy xtask")?;
    Ok(folder)
}

/// Runs with the command line of `wasm-opt`.
pub fn run(arguments: &[String]) -> Result<()> {
    let (flags, inputs): (Vec<&str>, Vec<&str>) =
        arguments.iter().map(String::as_str).partition(|argument| argument.starts_with('-'));
    let (outputs, flags): (Vec<&str>, Vec<&str>) = flags.into_iter().partition(|flag| flag.starts_with("--output="));
    match (&inputs[..], &outputs[..]) {
        ([input], [output]) => optimize(Path::new(input), &flags, Path::new(&output["--output=".len()..])),
        _ => command::run(binaryen()?.args(arguments)),
    }
}

fn binaryen() -> Result<Command> {
    let mut node = Command::new("node");
    node.arg(npm::modules_folder("binaryen")?.join("binaryen/bin/wasm-opt"));
    Ok(node)
}
