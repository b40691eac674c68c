//! Tests the dependency layers: a package may depend only on packages in its own folder or in a lower layer.

use cargo_metadata::DependencyKind;

use crate::sources::{self, assert_none};

const LAYERS: [&str; 16] = [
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
    "web/",
    "tests/",
];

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
    assert!(violation("web/ui/", "web/").is_some());
    assert!(violation("crates/draw/picture/", "crates/views/viewkit/").is_some());
    assert!(violation("crates/run/audit/", "crates/sim/broker/").is_some());
    assert!(violation("crates/build/xtask/", "crates/base/units/").is_some());
}
