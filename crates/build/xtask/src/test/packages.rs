//! The packages of the workspace, with their folders and dependencies.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::{command, workspace};

struct Package {
    name: String,
    folder: PathBuf,
    uses: Vec<String>,
    /// Its dev-dependencies, which the users of this package do not compile.
    tests_use: Vec<String>,
}

pub struct Packages(Vec<Package>);

impl Packages {
    /// Reads the packages from `cargo metadata`, including their dev-dependencies.
    pub fn read() -> Result<Self> {
        let output = command::watch(command::cargo().args(["metadata", "--no-deps", "--format-version=1"]), |_| false)?;
        ensure!(output.success, "cargo cannot read the workspace");
        let metadata: Value = serde_json::from_str(&output.text).context("cannot read cargo's metadata")?;
        let name = |item: &Value| item["name"].as_str().map(String::from);
        let parse = |package: &Value| {
            let folder = Path::new(package["manifest_path"].as_str()?).parent()?.to_owned();
            let dependencies = package["dependencies"].as_array()?;
            let names = |is_dev: bool| {
                let of_kind = dependencies.iter().filter(|dependency| (dependency["kind"] == "dev") == is_dev);
                of_kind.filter_map(name).collect()
            };
            Some(Package { name: name(package)?, folder, uses: names(false), tests_use: names(true) })
        };
        let packages: Option<_> = metadata["packages"].as_array().into_iter().flatten().map(parse).collect();
        packages.map(Self).context("cannot read cargo's list of packages")
    }

    /// Returns the innermost package that contains a file, and the file's path relative to that package.
    pub fn owner(&self, file: impl AsRef<Path>) -> Option<(&str, PathBuf)> {
        let file = workspace::root().join(file);
        let holders = self.0.iter().filter(|package| file.starts_with(&package.folder));
        let package = holders.max_by_key(|package| &package.folder)?;
        Some((&package.name, file.strip_prefix(&package.folder).ok()?.to_owned()))
    }

    /// Returns the packages in a folder of the workspace, including its subfolders.
    pub fn below(&self, folder: &str) -> Vec<String> {
        let folder = workspace::root().join(folder);
        self.0
            .iter()
            .filter(|package| package.folder.starts_with(&folder))
            .map(|package| package.name.clone())
            .collect()
    }

    /// Returns `name` and every package that depends on it, directly or indirectly, or whose tests do.
    pub fn dependents(&self, name: &str) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        let mut pending = vec![name];
        while let Some(used) = pending.pop() {
            if found.insert(used.to_owned()) {
                let users = self.0.iter().filter(|package| package.uses.iter().any(|name| name == used));
                pending.extend(users.map(|package| package.name.as_str()));
            }
        }
        let testers = self.0.iter().filter(|package| package.tests_use.iter().any(|name| found.contains(name)));
        let testers = Vec::from_iter(testers.map(|package| package.name.clone()));
        found.extend(testers);
        found
    }
}

#[cfg(test)]
mod tests {
    use super::Packages;

    #[test]
    fn packages_know_their_files_and_their_indirect_users() {
        let packages = Packages::read().unwrap();
        assert_eq!(packages.owner("web/ui/src/lib.rs"), Some(("ui", "src/lib.rs".into())));
        assert_eq!(packages.owner("README.md"), None);
        let users = packages.dependents("keymap");
        assert!(users.contains("player") && users.contains("web") && !users.contains("engine"), "{users:?}");
    }

    #[test]
    fn a_dev_dependency_affects_only_the_tests_that_use_it() {
        let users = Packages::read().unwrap().dependents("presentation");
        assert!(users.contains("import") && !users.contains("conform"), "{users:?}");
    }
}
