//! Tests the dependency layers: a package may depend only on packages in its own folder or in a lower layer.
//! The core does not reach the diagnostic tools at all, even through its tests.

use std::collections::{BTreeMap, BTreeSet};

use cargo_metadata::DependencyKind;

use crate::sources::{self, assert_none};

const LAYERS: [&str; 17] = [
    "crates/base/",
    "crates/partitioner/",
    "crates/assignor/",
    "crates/sim/",
    "crates/engine/",
    "crates/run/",
    "crates/draw/",
    "crates/labs/",
    "crates/tools/",
    "crates/formats/",
    "crates/views/",
    "crates/app/",
    "web/ui/",
    "crates/diagnostics/",
    "web/diagnostics/",
    "web/",
    "tests/",
];

/// The layers of the diagnostic tools. Every earlier layer belongs to the core.
const DIAGNOSTICS: [&str; 2] = ["crates/diagnostics/", "web/diagnostics/"];

/// The test packages that plain `cargo test` builds with the core.
const CORE_TESTS: [&str; 2] = ["tests/integration/", "tests/optimized/"];

/// Checks whether the package in folder `user` may depend on the package in folder `used`. If not, returns the reason.
fn violation(user: &str, used: &str) -> Option<&'static str> {
    let rank = |folder: &str| LAYERS.iter().position(|layer| folder.starts_with(layer));
    let (Some(user_rank), Some(used_rank)) = (rank(user), rank(used)) else {
        return Some("a package outside the layers, such as a build tool, links none of ours");
    };
    if used_rank > user_rank {
        return Some("it is in a later layer");
    }
    // The simulator's own unit tests use `inputs`, and are compiled in `tests/optimized`.
    let is_simulator =
        user.starts_with("crates/sim/") || ["crates/engine/", "tests/inputs/", "tests/optimized/"].contains(&user);
    (used.starts_with("crates/sim/") && !is_simulator).then_some("the simulator is reached through `engine`")
}

#[test]
fn a_package_uses_only_its_own_layer_and_earlier_ones() {
    let packages = sources::packages();
    let mut broken = Vec::new();
    for package in &packages {
        for dependency in &package.dependencies {
            let Some(used) = packages.iter().find(|other| other.name.as_str() == dependency.name) else { continue };
            let (user, used) = (sources::folder_of(package), sources::folder_of(used));
            let is_test_support = dependency.kind == DependencyKind::Development && used.starts_with("tests/");
            if !is_test_support && let Some(reason) = violation(&user, &used) {
                broken.push(format!("{user} must not use {used}: {reason}"));
            }
        }
    }
    assert_none(&broken, "dependencies point one way");
}

#[test]
fn the_rule_sees_what_it_forbids() {
    assert_eq!(violation("crates/app/practice/", "crates/app/player/"), None);
    assert_eq!(violation("crates/engine/", "crates/sim/broker/"), None);
    assert_eq!(violation("web/", "web/ui/"), None);
    assert_eq!(violation("web/diagnostics/", "web/ui/"), None);
    assert!(violation("web/ui/", "web/").is_some());
    assert!(violation("web/diagnostics/", "web/").is_some());
    assert!(violation("web/ui/", "crates/diagnostics/import/").is_some());
    assert!(violation("crates/draw/picture/", "crates/views/viewkit/").is_some());
    assert!(violation("crates/run/audit/", "crates/sim/broker/").is_some());
    assert!(violation("crates/build/xtask/", "crates/base/units/").is_some());
}

/// The folder of each package, with the folders of the workspace's packages that it or its tests depend on.
type Graph = BTreeMap<String, BTreeSet<String>>;

fn graph() -> Graph {
    let packages = sources::packages();
    let mut graph = Graph::new();
    for package in &packages {
        let used = packages.iter().filter(|other| package.dependencies.iter().any(|it| it.name == other.name.as_str()));
        graph.insert(sources::folder_of(package), used.map(sources::folder_of).collect());
    }
    graph
}

fn is_diagnostic(folder: &str) -> bool {
    DIAGNOSTICS.iter().any(|layer| folder.starts_with(layer))
}

fn is_core(folder: &str) -> bool {
    let mut core_layers = LAYERS.iter().take_while(|layer| !is_diagnostic(layer));
    core_layers.any(|layer| folder.starts_with(layer)) || CORE_TESTS.contains(&folder)
}

/// Returns each dependency by which the core reaches a diagnostic package, as `USER uses USED`.
///
/// The order of the layers does not rule this out, because any test may use a package in `tests/`, and those packages
/// may use every layer.
fn diagnostics_in_the_core(graph: &Graph) -> Vec<String> {
    let mut open = Vec::from_iter(graph.keys().filter(|folder| is_core(folder)));
    let mut seen = BTreeSet::from_iter(open.iter().copied());
    let mut found = Vec::new();
    while let Some(user) = open.pop() {
        for used in &graph[user] {
            if is_diagnostic(used) {
                found.push(format!("{user} uses {used}"));
            } else if seen.insert(used) {
                open.push(used);
            }
        }
    }
    found
}

#[test]
fn the_core_reaches_no_diagnostic_package() {
    assert_none(&diagnostics_in_the_core(&graph()), "the core builds and tests without the diagnostic tools");
}

#[test]
fn a_direct_or_indirect_path_to_the_diagnostics_is_found() {
    let cases = [
        ("web/ui/", "web/diagnostics/"),
        ("web/ui/", "crates/diagnostics/setup_check/"),
        ("crates/app/player/", "crates/diagnostics/failures/"),
        ("crates/app/playground/", "crates/diagnostics/client_logs/"),
        ("tests/integration/", "crates/diagnostics/log_report/"),
        // This package is not in the core, but the player's tests use it.
        ("tests/fuzz/", "crates/diagnostics/source_code/"),
    ];
    let graph = graph();
    for (user, used) in cases {
        assert!(graph.contains_key(used), "{used} is not a package");
        let mut broken = graph.clone();
        broken.get_mut(user).expect("the user is a package").insert(used.to_owned());
        assert_eq!(diagnostics_in_the_core(&broken), [format!("{user} uses {used}")]);
    }
}
