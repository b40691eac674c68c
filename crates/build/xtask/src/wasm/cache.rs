//! Caches release builds of the wasm module, keyed by a hash of all their inputs.
//!
//! Cargo relies on modification times, so a new clone or a branch switch would otherwise repeat the slowest build step.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use sha2::{Digest, Sha256};

use crate::snapshot::Snapshot;
use crate::wasm_target::Toolchain;
use crate::{files, tool_cache, workspace};

const NAME: &str = "module";
const MODULES_KEPT: usize = 4;

/// The path prefixes of the build's inputs, other than the product's crates.
const INPUTS: [&str; 12] = [
    "Cargo.",
    ".cargo/",
    "web/Cargo.toml",
    "web/src/",
    "web/ui/",
    "web/diagnostics/",
    "static/scenarios/try-overview.toml",
    "crates/build/bindgen/",
    "crates/build/xtask/src/binary.rs",
    "crates/build/xtask/src/wasm",
    "crates/build/xtask/scripts/optimize.mjs",
    "crates/build/xtask/scripts/wasm/",
];

fn is_input(file: &str) -> bool {
    let is_product = file.starts_with("crates/") && !file.starts_with("crates/build/") && !file.contains("/tests/");
    is_product || INPUTS.iter().any(|start| file.starts_with(start))
}

/// Returns a hash of the sources, the compiler version and the environment variables that affect the compiler.
pub fn key(toolchain: Toolchain) -> Result<String> {
    let mut inputs = vec![toolchain.version()?];
    for (name, value) in std::env::vars_os() {
        let name = name.to_string_lossy();
        if name.ends_with("RUSTFLAGS") || name.starts_with("CARGO_PROFILE_") {
            inputs.push(format!("{name}={}", value.display()));
        }
    }
    let snapshot = Snapshot::take()?;
    inputs.extend(snapshot.hashes().filter(|(file, _)| is_input(file)).map(|(file, hash)| format!("{file} {hash}")));
    inputs.sort();
    Ok(format!("{:.32x}", Sha256::digest(inputs.join("\n"))))
}

/// Returns the folder of the cached module for `key`, if there is one.
pub fn find(key: &str) -> Result<Option<PathBuf>> {
    Ok(Some(tool_cache::root()?.join(format!("{NAME}-{key}"))).filter(|folder| folder.is_dir()))
}

/// Copies the `module` folder into the cache, and removes the oldest cached builds.
pub fn store(key: &str, module: &Path) -> Result<()> {
    tool_cache::entry(NAME, key, |folder| files::copy_folder(module, folder))?;
    let mut stored = tool_cache::entries()?;
    stored.retain(|folder| folder.file_name().is_some_and(|name| name.to_string_lossy().starts_with(NAME)));
    stored.sort_by_key(|folder| fs::metadata(folder).and_then(|folder| folder.modified()).ok());
    stored.iter().rev().skip(MODULES_KEPT).try_for_each(|folder| tool_cache::remove(folder))
}

/// Fails if the compiler read a file that [`key`] does not hash. Editing such a file would not invalidate the cache.
pub fn ensure_key_covers(compiled: &Path) -> Result<()> {
    let root = workspace::root().canonicalize()?;
    // Cargo lists the files as a Makefile rule, in which spaces in paths are escaped.
    let rule = files::read_text(&compiled.with_extension("d"))?.replace("\\ ", "\0");
    for word in rule.split_whitespace().skip(1) {
        let Ok(path) = Path::new(&word.replace('\0', " ")).canonicalize() else { continue };
        let Ok(path) = path.strip_prefix(&root) else { continue };
        let file = path.to_string_lossy().replace('\\', "/");
        ensure!(is_input(&file), "{file} is compiled into the module: add it to INPUTS in {}", file!());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{INPUTS, Snapshot, ensure_key_covers, files, fs, workspace};

    #[test]
    fn every_listed_input_exists() {
        let snapshot = Snapshot::take().unwrap();
        for start in INPUTS {
            assert!(snapshot.hashes().any(|(file, _)| file.starts_with(start)), "{start}");
        }
    }

    #[test]
    fn a_compiled_file_outside_the_key_is_an_error() {
        let rule = std::env::temp_dir().join(format!("logarium-module-{}.d", std::process::id()));
        let check = |file: &str| {
            let path = workspace::root().join(file).display().to_string().replace(' ', "\\ ");
            files::write(&rule, format!("module.wasm: {path}\n").as_bytes()).unwrap();
            ensure_key_covers(&rule.with_extension("wasm"))
        };
        check("crates/app/playground/src/../examples/shop.toml").unwrap();
        assert!(check("web/src/../../README.md").unwrap_err().to_string().starts_with("README.md is compiled"));
        fs::remove_file(rule).unwrap();
    }
}
