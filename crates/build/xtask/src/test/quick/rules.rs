//! Rules that select extra tests for a changed file. The tests of dependent packages and the tests in `areas.toml` are
//! selected elsewhere.

/// A set of tests to run.
pub enum Check {
    /// The Rust tests of the packages in these folders. These tests read the changed file.
    Native(&'static [&'static str]),
    /// All tests of a test stage.
    Stage(&'static str),
    /// The tests of a stage that match these filters.
    Part(&'static str, &'static [&'static str]),
}

use Check::{Native, Part, Stage};

const SITE_READERS: Check = Native(&["crates/app", "crates/formats/course_search", "tests/integration"]);

/// Path prefixes, and the tests to run when a file with such a prefix changes. All matching rows apply.
pub const RULES: &[(&[&str], &[Check])] = &[
    (
        &["crates/base/", "crates/partitioner/", "crates/assignor/", "crates/sim/", "crates/engine/", "crates/run/"],
        &[Part("wasm", &["api", "determinism"]), Part("released", &["ids", "commands", "links"]), Stage("outside")],
    ),
    (&["crates/base/allocator/", "crates/partitioner/", "crates/sim/protocol/src/limits.rs"], &[Stage("web lints")]),
    (&["crates/engine/", "crates/sim/protocol/", "crates/sim/config/", "crates/views/views/"], &[Stage("types")]),
    (&["crates/draw/", "crates/views/", "crates/app/player/"], &[Part("wasm", &["views"])]),
    (&["crates/labs/"], &[Part("wasm", &["api", "identify"])]),
    (&["crates/tools/"], &[Part("released", &["commands"]), Stage("outside")]),
    (&["crates/diagnostics/import/"], &[Part("wasm", &["import"]), Part("released", &["calls"]), Stage("outside")]),
    (&["crates/formats/figure/"], &[Part("wasm", &["figures"]), Part("released", &["figures", "examples"])]),
    (
        &["crates/formats/course/"],
        &[Part("wasm", &["api", "own_lessons"]), Part("released", &["links", "lessons"]), Stage("types")],
    ),
    (&["crates/formats/routes/"], &[Part("released", &["routes"])]),
    (&["crates/formats/course_search/", "static/search/"], &[Part("wasm", &["search"])]),
    (
        &["crates/diagnostics/client_logs/", "crates/diagnostics/log_report/", "web/logs_api.js"],
        &[Part("wasm", &["logs"])],
    ),
    (&["crates/diagnostics/failures/"], &[Part("wasm", &["failures"])]),
    (&["static/languages/"], &[SITE_READERS, Part("wasm", &["languages"])]),
    (&["web/reader.js", "web/reader_link.js"], &[Part("released", &["readers"])]),
    (&["web/language_api.js"], &[Stage("scripts"), Part("wasm", &["languages"])]),
    (&["crates/app/embedding/", "web/src/element/", "web/element"], &[Part("released", &["embedding", "readers"])]),
    (
        &["web/src/api/", "web/diagnostics/src/api", "web/ui/src/js_error.rs", "web/logarium.js", "web/instance.js"],
        &[Stage("wasm"), Part("released", &["exports", "calls", "examples"])],
    ),
    (&["web/logarium.d.ts", "static/lesson.schema", "static/scenario.schema", "tests/types/"], &[Stage("types")]),
    (&["web/"], &[Native(&["crates/build"])]),
    (&["web/styles/tokens.css"], &[Native(&["crates/draw", "tests/optimized"])]),
    (&["static/lessons/", "static/glossary"], &[SITE_READERS, Part("released", &["ids", "links"])]),
    (&["static/scenarios/"], &[SITE_READERS, Part("wasm", &["determinism"]), Part("released", &["ids", "links"])]),
    (&["static/search/"], &[Native(&["crates/formats/course_search", "tests/integration"])]),
    (&["static/practice/"], &[Native(&["crates/app/practice"])]),
    (&["crates/app/playground/examples/", "tests/data/scenarios/", "tests/data/article"], &[Native(&["crates/app"])]),
    (&["examples/"], &[Native(&["crates/app"]), Part("wasm", &["examples"])]),
    (&["docs/reference/"], &[Native(&["crates/formats/figure", "crates/formats/course_search", "crates/app"])]),
    (&["CHANGELOG.md"], &[Native(&["crates/formats/course_search"])]),
    (&["cli/", "tests/package/", "package"], &[Stage("scripts"), Stage("package")]),
    (&["tests/browser/areas.toml", "tests/browser/specs/"], &[Native(&["crates/build"])]),
    (&["tests/wasm/", "tests/node/", "tests/data/determinism/"], &[Stage("wasm")]),
    (&["Cargo.lock", "package-lock.json", "static/licenses.txt"], &[Part("wasm", &["licenses"])]),
    (&["tests/bench/"], &[Part("wasm", &["bench"])]),
    (&["tests/outside/"], &[Stage("outside")]),
    (&["tests/released/"], &[Stage("released"), SITE_READERS]),
    (&["tests/data/recordings/"], &[Native(&["tests/conform"])]),
    (
        &["tests/data/imports/", "tests/data/failures/"],
        &[Native(&["crates/diagnostics/import", "crates/diagnostics/failures"])],
    ),
    (&["tests/data/links/"], &[Native(&["tests/integration"])]),
    (&["tsconfig.json"], &[Stage("scripts")]),
    (&["clippy.toml", "rustfmt.toml"], &[Stage("format"), Stage("lints")]),
    (
        &["Cargo.", ".cargo/"],
        &[Native(&[""]), Stage("lints"), Part("wasm", &["api"]), Part("browser", &[super::SMOKE_TAG])],
    ),
];

#[cfg(test)]
mod tests {
    use super::{Native, Part, RULES, Stage};
    use crate::snapshot::Snapshot;
    use crate::test::{scripts, stages};

    #[test]
    fn the_rules_name_only_what_exists() {
        let snapshot = Snapshot::take().unwrap();
        let exists = |start: &str| snapshot.hashes().any(|(file, _)| file.starts_with(start));
        for (paths, checks) in RULES {
            assert!(paths.iter().all(|path| exists(path)), "{paths:?}");
            for check in *checks {
                let is_known = match check {
                    Native(folders) => folders.iter().all(|folder| exists(folder)),
                    Part("wasm", suites) => suites.iter().all(|name| exists(&format!("tests/wasm/suites/{name}.mjs"))),
                    Part("released", sections) => sections.iter().all(|name| scripts::RELEASED_SECTIONS.contains(name)),
                    Stage(name) | Part(name, _) => stages::ALL.iter().any(|stage| stage.name == *name),
                };
                assert!(is_known, "a check of {paths:?}");
            }
        }
    }
}
