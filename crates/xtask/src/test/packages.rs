//! Which packages of the workspace use which.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::command;

/// Each package of the workspace with the packages that it uses. A package is named after its folder.
pub type Graph = BTreeMap<String, Vec<String>>;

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
    use super::{dependents, graph};
    use crate::workspace;

    #[test]
    fn packages_are_named_after_their_folders_and_know_their_indirect_users() {
        let graph = graph().unwrap();
        for package in graph.keys() {
            let is_in = |folder: &str| workspace::root().join(folder).join(package).join("Cargo.toml").exists();
            assert!(["crates", "tests", "tests/bench", "."].into_iter().any(is_in), "{package}");
        }
        let users = dependents("keymap", &graph);
        assert!(users.contains("player") && users.contains("web") && !users.contains("engine"), "{users:?}");
    }
}
