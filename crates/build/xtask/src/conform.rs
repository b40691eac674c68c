//! `conform PATH...`: runs recordings of real brokers and clients and counts what agrees.
//!
//! The runner is the `conform` package; this builds and starts it.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};

use crate::command;

/// The exit status is the runner's: 1 when any case failed.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let has_path = arguments.iter().any(|argument| !argument.starts_with("--"));
    ensure!(has_path, "conform needs at least one file or folder of recordings, such as tests/data/recordings");
    let here = std::env::current_dir().context("the current folder is gone")?;
    let mut resolved = Vec::new();
    for argument in arguments {
        resolved.push(if argument.starts_with("--") { argument.clone() } else { existing_path(&here, argument)? });
    }
    let mut runner = command::cargo();
    // Paths are the caller's: cargo finds the workspace by its manifest, the runner starts where the caller is.
    runner
        .current_dir(here)
        .args(["run", "--quiet", "--release", "--package", "conform", "--manifest-path"])
        .arg(PathBuf::from(crate::workspace::root()).join("Cargo.toml"))
        .arg("--")
        .args(resolved);
    let status = command::status(&mut runner)?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Checks that a path exists. The released path `tests/conformance` is an alias of `tests/data/recordings`.
fn existing_path(here: &Path, path: &str) -> Result<String> {
    let aliased = path.rsplit_once("conformance").map(|(before, after)| format!("{before}data/recordings{after}"));
    std::iter::once(path.to_owned())
        .chain(aliased)
        .find(|path| here.join(path).exists())
        .with_context(|| format!("there is no {path}: conform takes files and folders of recordings"))
}

#[cfg(test)]
mod tests {
    use super::existing_path;
    use crate::workspace;

    #[test]
    fn the_released_path_leads_to_the_recordings() {
        let find = |path| existing_path(workspace::root(), path);
        assert_eq!(find("tests/conformance").unwrap(), "tests/data/recordings");
        assert_eq!(find("./tests/conformance/share").unwrap(), "./tests/data/recordings/share");
        assert_eq!(find("tests/data/recordings").unwrap(), "tests/data/recordings");
        assert!(find("tests/conformance/missing").is_err());
    }
}
