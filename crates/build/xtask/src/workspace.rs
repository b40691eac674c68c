//! Where the workspace lies and which version of each tool it wants, as its `Cargo.toml` says.
//!
//! No version is written in Rust: the root `Cargo.toml` is the one place.

use std::env;
use std::path::{Path, PathBuf};

use crate::files;
use anyhow::{Context, Result};

/// The folder that holds the root `Cargo.toml`.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(3).expect("xtask lies three folders below the root")
}

/// Where `build` puts the site.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Where `build --dev` puts the site.
pub fn dev_site() -> PathBuf {
    root().join("target").join("dev")
}

/// The target folder of every wasm build; apart from the native one so that neither waits for the other's lock.
pub fn web_target() -> PathBuf {
    root().join("target").join("web")
}

/// A program of this workspace, which stands beside this one.
pub fn program(name: &str) -> Result<PathBuf> {
    let this = env::current_exe().context("cannot tell where this program is")?;
    Ok(this.with_file_name(format!("{name}{}", env::consts::EXE_SUFFIX)))
}

/// The version of `tool` in `[workspace.metadata.tools]`.
pub fn tool_version(tool: &str) -> Result<String> {
    let manifest = manifest()?;
    let value = &manifest["workspace"]["metadata"]["tools"]
        .get(tool)
        .with_context(|| format!("Cargo.toml has no {tool} in [workspace.metadata.tools]"))?;
    Ok(value.as_str().map_or_else(|| value.to_string(), str::to_owned))
}

/// The exact version of a crate in `[workspace.dependencies]`, without its `=`.
pub fn pinned_version(name: &str) -> Result<String> {
    let manifest = manifest()?;
    manifest["workspace"]["dependencies"][name]
        .as_str()
        .and_then(|version| version.strip_prefix('='))
        .map(str::to_owned)
        .with_context(|| format!("Cargo.toml: {name} needs an exact version (\"=1.2.3\")"))
}

/// The crates that set `doctest = false` although they have doctests.
pub fn deferred_doctests() -> Result<Vec<String>> {
    let names = manifest()?["workspace"]["metadata"]["tests"]["deferred-doctests"].clone();
    names.try_into().context("Cargo.toml: deferred-doctests must be a list of package names")
}

fn manifest() -> Result<toml::Table> {
    let path = root().join("Cargo.toml");
    let text = files::read_text(&path)?;
    text.parse().with_context(|| format!("cannot understand {}", path.display()))
}
