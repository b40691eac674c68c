//! Recognizes, by name, the files and folders that are not deployed, such as tests and build output.

use crate::paths;

const OF_TOOLS: &[&str] = &[
    ".git",
    ".hg",
    ".svn",
    ".idea",
    ".vscode",
    ".vs",
    ".gradle",
    ".mvn",
    ".terraform",
    ".tox",
    ".next",
    ".yarn",
    ".cache",
    ".github",
    ".circleci",
];
const DEPENDENCIES: &[&str] = &["node_modules", "site-packages", "venv", ".venv", "__pycache__"];
const VENDORED: &[&str] = &["vendor", "vendored", "third_party", "third-party"];
const BUILT: &[&str] = &["target", "build", "dist", "obj", "coverage"];
const TESTS: &[&str] =
    &["test", "tests", "__tests__", "__mocks__", "testdata", "fixtures", "spec", "e2e", "androidtest"];
const TEST_FOLDER_ENDINGS: &[&str] = &["Tests", ".Test", "-tests", "_tests", "testFixtures"];
const DATA: &[&str] = &[
    "png", "jpg", "jpeg", "gif", "svg", "ico", "webp", "pdf", "mp3", "mp4", "woff", "woff2", "ttf", "css", "map",
    "zip", "gz", "tgz", "tar", "jar", "war", "class", "dll", "exe", "so", "pyc", "wasm", "jks", "p12", "pem", "key",
    "crt", "csv", "tsv", "jsonl", "parquet", "avro", "avsc", "proto", "db", "log", "lock", "sum", "tfstate", "patch",
    "diff", "drawio", "puml", "iml",
];

/// Whether a file is of a kind that never holds a config.
pub(super) fn is_data(path: &str) -> bool {
    let is_generated = [".min.js", ".d.ts", ".tfstate.backup"].iter().any(|ending| path.ends_with(ending));
    (paths::has_extension(path, DATA) || is_generated) && !source_code::manifests::is_manifest(path)
}

/// Returns the reason to skip a folder, if any. Inside a source tree, `build` and `vendor` are ordinary package names.
pub(super) fn of_folder(path: &str) -> Option<&'static str> {
    let (parent, written) = paths::split(path);
    let name = written.to_lowercase();
    let is_in = |names: &[&str]| names.contains(&name.as_str());
    let is_package = parent.split('/').any(|folder| ["src", "internal", "pkg"].contains(&folder));
    let is_source_set = paths::split(parent).1 == "src" && (written.ends_with("Test") || name.ends_with("-test"));
    let is_test = is_in(TESTS) || is_source_set || TEST_FOLDER_ENDINGS.iter().any(|it| written.ends_with(it));
    let causes = [
        (is_in(OF_TOOLS), "a tool's folder"),
        (is_in(DEPENDENCIES) || is_in(VENDORED) && !is_package, "dependencies"),
        (is_in(BUILT) && !is_package, "build output"),
        (is_in(&["doc", "docs", "documentation"]) && !is_package, "documentation"),
        (is_test && paths::module(path).is_none(), "tests"),
    ];
    causes.into_iter().find_map(|(applies, cause)| applies.then_some(cause))
}

/// Whether a skipped folder may contain an application, such as a `build` folder that Git does not ignore.
pub(super) fn is_ambiguous(path: &str, is_ignored: bool) -> bool {
    let name = paths::split(path).1.to_lowercase();
    VENDORED.contains(&name.as_str()) || name == "coverage" || BUILT.contains(&name.as_str()) && !is_ignored
}

/// Whether a package manager has filled this folder, as with `vendor/github.com` or `vendor/bundle`.
pub(super) fn is_vendored_package(path: &str) -> bool {
    let (parent, name) = paths::split(path);
    let is_host = name.contains('.') && name == name.to_lowercase();
    paths::split(parent).1 == "vendor" && (is_host || name == "bundle")
}

/// Returns the reason to skip a file, if any.
pub(super) fn of_file(path: &str) -> Option<&'static str> {
    let name = paths::split(path).1;
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let is_test = ["_test", ".test", ".spec", "_spec", "-spec", "Test", "Tests"].iter().any(|it| stem.ends_with(it))
        || name.starts_with("test_")
        || name == "conftest.py"
        || paths::is_compose(path) && stem.ends_with("-test");
    let causes = [
        (paths::is_documentation(path), "documentation"),
        (is_test && paths::module(path).is_none(), "a test file"),
        (name.split('.').skip(1).any(|part| ["example", "sample"].contains(&part)), "an example"),
    ];
    causes.into_iter().find_map(|(applies, cause)| applies.then_some(cause))
}
