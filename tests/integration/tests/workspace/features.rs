//! Checks that every selection of packages that we test enables the same features, so that the engine compiles once.

use std::collections::BTreeSet;
use std::process::Command;

use crate::sources::{self, assert_none};

/// Returns each crate that the selected packages reach, followed by its enabled features.
fn crates_with_features(selection: &[String]) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(sources::root());
    cargo.args(["tree", "--prefix=none", "--color=never", "--format={p} with [{f}]"]).args(selection);
    let output = cargo.output().expect("cargo starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8_lossy(&output.stdout);
    tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[track_caller]
fn check(selection: &[String]) {
    let in_workspace = crates_with_features(&["--workspace".to_owned()]);
    let different: Vec<String> = crates_with_features(selection).difference(&in_workspace).cloned().collect();
    assert_none(&different, "`--workspace` enables more features of these crates; ask for them in tests/features");
}

#[test]
fn plain_cargo_test_has_the_features_of_the_workspace() {
    check(&[]);
}

#[test]
fn the_deferred_doctests_have_the_features_of_the_workspace() {
    let mut packages = sources::deferred_doctests();
    packages.push("features".to_owned());
    check(&Vec::from_iter(packages.iter().map(|name| format!("--package={name}"))));
}
