//! Checks that every test belongs to a test binary. Also checks that no test binary is empty, because each binary takes
//! time to build.

use cargo_metadata::Target;

use crate::sources::{self, Source, assert_none};

/// Whether a doc comment has a block that rustdoc runs.
fn has_example(code: &str) -> bool {
    let comments =
        code.lines().map(str::trim_start).filter_map(|line| line.strip_prefix("///").or(line.strip_prefix("//!")));
    let fences = comments.filter_map(|comment| comment.trim().strip_prefix("```"));
    fences.step_by(2).any(|language| ["", "rust", "no_run", "compile_fail", "should_panic"].contains(&language))
}

/// The crates whose doctests run in plain `cargo test`.
const PUBLIC: [&str; 3] = ["partitioner", "assignor", "engine"];

/// The packages that the development profile optimizes.
fn optimized_packages() -> Vec<String> {
    let manifest = sources::root_manifest();
    let overrides = manifest["profile"]["dev"]["package"].as_table().expect("a table of packages");
    overrides.iter().filter(|(_, profile)| profile.get("opt-level").is_some()).map(|(name, _)| name.clone()).collect()
}

#[test]
fn tests_are_enabled_exactly_where_there_are_some() {
    let all = sources::with_extension(&["rs"]);
    let mut broken = Vec::new();
    let (packages, optimized) = (sources::packages(), optimized_packages());
    let host = packages.iter().find(|package| package.name.as_str() == "optimized_tests").unwrap();
    for package in &packages {
        let is_optimized = optimized.contains(&package.name);
        if is_optimized && package.targets.iter().any(Target::is_test) {
            broken.push(format!("{}: its integration tests belong in tests/optimized", package.name));
        }
        let src = sources::folder_of(package) + "src/";
        let has_library = package.targets.iter().any(Target::is_lib);
        let is_in_program = |source: &&Source| {
            !has_library || source.path.ends_with("/src/main.rs") || source.path.contains("/src/bin/")
        };
        let (program, library): (Vec<_>, Vec<_>) =
            all.iter().filter(|source| source.path.starts_with(&src)).partition(is_in_program);
        for target in package.targets.iter().filter(|target| target.is_lib() || target.is_bin()) {
            let files = if target.is_lib() { &library } else { &program };
            let has_tests = files.iter().any(|source| source.text.contains("#[test]"));
            let is_hosted = host.targets.iter().any(|program| program.src_path.ends_with(format!("{src}lib.rs")));
            if is_hosted != (has_tests && is_optimized) {
                broken.push(format!("{src}: tests/optimized lists exactly the optimized crates with unit tests"));
            }
            if target.test != (has_tests && !is_optimized) {
                broken.push(format!("{src}: {} needs test = {}", target.name, !target.test));
            }
        }
    }
    assert_none(&broken, "a manifest says whether a target has tests");
}

#[test]
fn every_doctest_runs_in_cargo_test_or_in_the_full_test() {
    let all = sources::with_extension(&["rs"]);
    let deferred = sources::deferred_doctests();
    let mut broken = Vec::new();
    for package in sources::packages() {
        let Some(library) = package.targets.iter().find(|target| target.is_lib()) else { continue };
        let name = package.name.as_str();
        let src = sources::folder_of(&package) + "src/";
        let has_doctests = all.iter().any(|source| source.path.starts_with(&src) && has_example(&source.text));
        let is_public = PUBLIC.contains(&name);
        if library.doctest != (has_doctests && is_public) {
            broken.push(format!("{name} needs doctest = {}", !library.doctest));
        }
        let must_be_listed = has_doctests && !is_public;
        if must_be_listed != deferred.iter().any(|listed| listed == name) {
            let change = if must_be_listed { "added to" } else { "removed from" };
            broken.push(format!("{name} must be {change} deferred-doctests in Cargo.toml"));
        }
    }
    assert_none(&broken, "`cargo test` runs the doctests of the public crates, and the full test runs the others");
}

#[test]
fn a_package_has_one_integration_program() {
    // Only two packages are allowed several test binaries. `tests` has separate binaries for the workspace checks and the
    // product. `optimized_tests` contains the test binaries of many crates.
    let broken: Vec<String> = sources::packages()
        .iter()
        .filter(|package| !["tests", "optimized_tests"].contains(&package.name.as_str()))
        .filter(|package| package.targets.iter().filter(|target| target.is_test()).count() > 1)
        .map(sources::folder_of)
        .collect();
    assert_none(&broken, "integration tests are modules of one tests/NAME/main.rs");
}

#[test]
fn the_web_packages_have_no_rust_tests() {
    let broken: Vec<String> = sources::with_extension(&["rs"])
        .into_iter()
        .filter(|source| source.path.starts_with("web/"))
        .filter(|source| source.text.contains("#[test]") || has_example(&source.text))
        .map(|source| source.path)
        .collect();
    assert_none(&broken, "logic is tested in crates/, so that `cargo test` need not compile Yew");
}
