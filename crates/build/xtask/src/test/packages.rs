//! Which packages of the workspace use which.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::command;

/// Each package of the workspace with the packages that it uses.
pub type Graph = BTreeMap<String, Vec<String>>;

/// The package in a folder of this name. Only `tests` is not named after its folder.
pub fn in_folder(name: &str) -> &str {
    if name == "integration" { "tests" } else { name }
}

/// `package` and every package that uses it, directly or not.
pub fn dependents(package: &str, graph: &Graph) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut pending = vec![package];
    while let Some(used) = pending.pop() {
        if found.insert(used.to_owned()) {
            let users = graph.iter().filter(|(_, uses)| uses.iter().any(|name| name == used));
            pending.extend(users.map(|(user, _)| user.as_str()));
        }
    }
    found
}

/// Asks cargo for the graph. Dependencies of tests count too.
pub fn graph() -> Result<Graph> {
    let output = command::watch(command::cargo().args(["metadata", "--no-deps", "--format-version=1"]), |_| false)?;
    ensure!(output.success, "cargo cannot read the workspace");
    let metadata: Value = serde_json::from_str(&output.text).context("cannot read cargo's metadata")?;
    let name = |item: &Value| item["name"].as_str().unwrap_or_default().to_owned();
    let uses = |package: &Value| package["dependencies"].as_array().into_iter().flatten().map(name).collect();
    Ok(metadata["packages"].as_array().into_iter().flatten().map(|package| (name(package), uses(package))).collect())
}

#[cfg(test)]
mod tests {
    use super::{dependents, graph, in_folder};
    use crate::workspace;

    #[test]
    fn packages_are_named_after_their_folders_and_know_their_indirect_users() {
        let graph = graph().unwrap();
        let parents = ["crates", "tests", "tests/bench", "."].map(|parent| workspace::root().join(parent));
        let folders = parents.iter().flat_map(|parent| parent.read_dir().unwrap().flatten());
        let found: Vec<String> = folders
            .filter(|folder| folder.path().join("Cargo.toml").exists())
            .map(|folder| in_folder(&folder.file_name().to_string_lossy()).to_owned())
            .collect();
        for package in graph.keys() {
            assert!(found.contains(package), "{package}");
        }
        let users = dependents("keymap", &graph);
        assert!(users.contains("player") && users.contains("web") && !users.contains("engine"), "{users:?}");
    }
}
