//! Hashes of the source files, which tell what has changed since the tests last passed or a module was built.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use crate::{command, files, workspace};

/// Folders that hold no sources, besides every `node_modules`.
const SKIPPED: [&str; 4] = [".git", "target", "dist", "tests/browser/artifacts"];

/// A hash of every source file, by its path in the workspace.
pub struct Snapshot(BTreeMap<String, String>);

impl Snapshot {
    /// Hashes the working tree.
    pub fn take() -> Result<Self> {
        let mut hashes = BTreeMap::new();
        hash_folder(workspace::root(), "", &mut hashes)?;
        Ok(Self(hashes))
    }

    /// Each file with its hash, in the order of their paths.
    pub fn hashes(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(file, hash)| (file.as_str(), hash.as_str()))
    }

    /// Records that the tests passed on these files.
    pub fn save_as_tested(&self) -> Result<()> {
        files::write(&record(), &serde_json::to_vec(&self.0)?)
    }

    /// The files that were added, changed or removed since the last passing run, whether committed or not.
    ///
    /// Before the first such run, the upstream branch counts as tested, or else `HEAD`. Without Git nothing does.
    pub fn untested_files(&self) -> BTreeSet<String> {
        let tested = fs::read(record()).ok().and_then(|json| serde_json::from_slice(&json).ok());
        match tested {
            Some(tested) => self.differences(&Self(tested)),
            None => changed_in_git().unwrap_or_else(|| self.0.keys().cloned().collect()),
        }
    }

    fn differences(&self, other: &Self) -> BTreeSet<String> {
        self.0.keys().chain(other.0.keys()).filter(|file| self.0.get(*file) != other.0.get(*file)).cloned().collect()
    }
}

fn record() -> PathBuf {
    workspace::root().join("target").join("tested.json")
}

fn hash_folder(folder: &Path, prefix: &str, hashes: &mut BTreeMap<String, String>) -> Result<()> {
    for entry in fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?.flatten() {
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if SKIPPED.contains(&name.as_str()) || entry.file_name() == "node_modules" {
            continue;
        }
        if entry.file_type()?.is_dir() {
            hash_folder(&entry.path(), &format!("{name}/"), hashes)?;
        } else if let Ok(bytes) = fs::read(entry.path()) {
            hashes.insert(name, format!("{:x}", Sha256::digest(bytes)));
        }
    }
    Ok(())
}

fn changed_in_git() -> Option<BTreeSet<String>> {
    let git = |arguments: &[&str]| {
        let output = command::new("git").args(arguments).output().ok().filter(|output| output.status.success())?;
        String::from_utf8(output.stdout).ok()
    };
    let base = git(&["merge-base", "HEAD", "@{upstream}"]).unwrap_or_else(|| "HEAD".into());
    let changed = git(&["diff", "-z", "--name-only", "--no-renames", "--relative", base.trim(), "--"])?;
    let added = git(&["ls-files", "-z", "--others", "--exclude-standard"])?;
    Some(changed.split_terminator('\0').chain(added.split_terminator('\0')).map(String::from).collect())
}

#[cfg(test)]
mod tests {
    use super::Snapshot;

    #[test]
    fn added_changed_and_removed_files_differ() {
        let snapshot = |files: [(&str, &str); 3]| Snapshot(files.map(|(file, hash)| (file.into(), hash.into())).into());
        let before = snapshot([("same", "1"), ("changed", "1"), ("removed", "1")]);
        let after = snapshot([("same", "1"), ("changed", "2"), ("added", "1")]);
        assert_eq!(Vec::from_iter(after.differences(&before)), ["added", "changed", "removed"]);
    }

    #[test]
    fn a_snapshot_holds_sources_but_no_build_output() {
        let files = Snapshot::take().unwrap().0;
        assert!(files.contains_key("crates/build/xtask/src/main.rs") && files.contains_key(".cargo/config.toml"));
        assert!(!files.keys().any(|file| file.starts_with("target/") || file.starts_with(".git/")));
    }
}
