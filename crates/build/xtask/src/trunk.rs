//! Trunk: the system's if `Trunk.toml` accepts its version, and otherwise a copy in the tool cache.

use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::{binary, command, workspace};

/// Returns the path of a Trunk that can build this project.
pub fn ensure() -> Result<PathBuf> {
    let oldest = workspace::tool_version("trunk")?;
    let is_accepted = |program: &PathBuf| version(program).is_some_and(|found| is_at_least(&found, &oldest));
    command::find("trunk").filter(is_accepted).map_or_else(binary::trunk, Ok)
}

/// Another product also calls its program `trunk`. That one prints only a number.
fn version(program: &Path) -> Option<String> {
    let output = command::capture(command::new(program).arg("--version")).ok()?;
    Some(output.text.lines().next()?.strip_prefix("trunk ")?.to_owned())
}

/// Like the requirement in `Trunk.toml`, this refuses pre-releases.
fn is_at_least(found: &str, oldest: &str) -> bool {
    let numbers = |version: &str| version.split('.').map(|part| part.parse().ok()).collect::<Option<Vec<u32>>>();
    numbers(found).zip(numbers(oldest)).is_some_and(|(found, oldest)| found >= oldest)
}

#[cfg(test)]
mod tests {
    use super::is_at_least;

    #[test]
    fn newer_releases_are_accepted() {
        for found in ["0.9.5", "0.9.10", "0.10.0", "1.0.0"] {
            assert!(is_at_least(found, "0.9.5"), "{found}");
        }
        for found in ["0.9.4", "0.8.20", "0.10.0-beta.1", ""] {
            assert!(!is_at_least(found, "0.9.5"), "{found}");
        }
    }
}
