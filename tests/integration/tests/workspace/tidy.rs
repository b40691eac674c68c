//! How files look: their first line, their length, that each is used, and that none names a local path.
//!
//! What compilers and clippy check is not checked again.

use crate::sources::{self, Source, assert_none};

/// Lines above which a file is split.
const FILE_LIMIT: usize = 600;

#[test]
fn every_file_opens_by_saying_what_it_holds() {
    let broken: Vec<String> = sources::with_extension(&["rs", "js", "mjs", "css", "html", "ts"])
        .iter()
        .filter(|source| !opens_with_comment(source))
        .map(|source| source.path.clone())
        .collect();
    assert_none(&broken, "a file opens with `//!` (Rust) or a comment: what it holds and what it does not");
}

fn opens_with_comment(source: &Source) -> bool {
    let mut lines = source.text.lines().filter(|line| !line.starts_with("<!doctype") && !line.starts_with("#!/"));
    let first = lines.next().unwrap_or_default();
    match source.extension() {
        "rs" => first.starts_with("//! "),
        "css" => first.starts_with("/*"),
        "html" => first.starts_with("<!--"),
        _ => first.starts_with("//") || first.starts_with("/*"),
    }
}

#[test]
fn target_specific_code_is_linted_for_wasm() {
    let names_target = |line: &str| ["target_", "unix"].iter().any(|word| line.contains(word));
    // In the engine, only the memory for checkpoints may depend on the target: it has no effect on a trace.
    let is_checkpoint_limit = |path: &str, line: &str| {
        path == "crates/sim/protocol/src/limits.rs" && line.starts_with("pub const CHECKPOINT_BYTES_MAX:")
    };
    let asks = |path: &str, line: &str| line.contains("cfg") && names_target(line) && !is_checkpoint_limit(path, line);
    let exempt = ["crates/base/allocator/", "crates/partitioner/", "crates/build/xtask/", "tests/"];
    let broken: Vec<String> = sources::with_extension(&["rs"])
        .into_iter()
        .filter(|source| !exempt.iter().any(|folder| source.path.starts_with(folder)))
        .filter(|source| source.text.lines().any(|line| asks(&source.path, line)))
        .map(|source| source.path)
        .collect();
    assert_none(&broken, "a crate with code of its own for the browser is added to the stage `web lints`, and here");
}

#[test]
fn files_are_short_enough_to_read() {
    let long: Vec<String> = sources::with_extension(&["rs", "js", "mjs", "css"])
        .into_iter()
        .map(|source| (source.path, source.text.lines().count()))
        .filter(|(_, lines)| *lines > FILE_LIMIT)
        .map(|(path, lines)| format!("{path}: {lines} lines"))
        .collect();
    assert_none(&long, "a file above 600 lines is split by idea");
}

#[test]
fn every_rust_file_is_part_of_its_crate() {
    let sources = sources::with_extension(&["rs"]);
    let broken: Vec<String> = sources
        .iter()
        .filter(|source| !is_root_of_a_target(&source.path) && !is_declared(source, &sources))
        .map(|source| source.path.clone())
        .collect();
    assert_none(&broken, "no `mod` names this file, so nothing compiles it");
}

fn is_root_of_a_target(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    let folder = path.strip_suffix(name).unwrap_or_default();
    matches!(name, "lib.rs" | "main.rs")
        || folder.ends_with("/src/bin/")
        || folder.ends_with("/tests/")
        || folder.ends_with("/examples/")
}

fn is_declared(source: &Source, all: &[Source]) -> bool {
    let path = source.path.strip_suffix("/mod.rs").or_else(|| source.path.strip_suffix(".rs"));
    let (folder, module) = path.and_then(|path| path.rsplit_once('/')).expect("a Rust file in a folder");
    let declarations = [format!("mod {module};"), format!("mod r#{module};")];
    let parents = ["lib.rs", "main.rs", "mod.rs"].map(|name| format!("{folder}/{name}"));
    let sibling = format!("{folder}.rs");
    // With a `path` attribute any file of the folder, or beside it, may name it.
    let attribute = format!("#[path = \"{module}.rs\"]");
    let inside = folder.rsplit('/').next().unwrap_or_default();
    let from_beside = format!("#[path = \"{inside}/{module}.rs\"]");
    let beside = folder.strip_suffix(inside).unwrap_or_default();
    let names = |other: &&Source| {
        let is_parent = parents.contains(&other.path) || other.path == sibling;
        let declares = |declaration: &String| other.text.contains(declaration.as_str());
        let is_named = other.path.starts_with(folder) && declares(&attribute);
        (is_parent && declarations.iter().any(declares))
            || is_named
            || (other.path.starts_with(beside) && declares(&from_beside))
    };
    all.iter().any(|other| names(&other))
}

#[test]
fn every_static_file_is_asked_for() {
    let mut all = sources::all();
    // Most are named in an index, so those are searched first.
    all.sort_by_key(|source| !source.path.contains("/index."));
    let broken: Vec<String> = all
        .iter()
        .filter(|source| source.path.starts_with("static/"))
        .filter(|source| {
            let name = source.path.rsplit('/').next().unwrap_or_default();
            let stem = name.split('.').next().filter(|stem| !stem.is_empty()).unwrap_or(name);
            !all.iter().any(|other| other.path != source.path && other.text.contains(stem))
        })
        .map(|source| source.path.clone())
        .collect();
    assert_none(&broken, "nothing names this file: remove it, or name it where it is used");
}

#[test]
fn every_script_and_style_is_part_of_the_site() {
    let all = sources::all();
    let broken: Vec<String> = all
        .iter()
        .filter_map(|source| {
            let name = source.path.strip_prefix("web/")?.rsplit('/').next()?;
            // Backward, because `web/` comes last and is where most of them are imported.
            let is_named = || all.iter().rev().any(|other| other.path != source.path && other.text.contains(name));
            ((name.ends_with(".js") || name.ends_with(".css")) && !is_named()).then(|| source.path.clone())
        })
        .collect();
    assert_none(&broken, "every script and stylesheet is imported somewhere");
}

/// The first names of absolute paths that mean the same on every machine with that system, or in a container image.
const SYSTEM_FOLDERS: [&str; 11] =
    ["Applications", "System", "bitnami", "dev", "etc", "opt", "proc", "snap", "sys", "usr", "var"];
/// The starts of made-up paths, and of URLs and JSON pointers that look like the path of a file.
const NOT_LOCAL: &str = "/path/to/ C:/path/to/ /Users/ada/ /mnt/shared/config /site/ /src/ /sub/path/ /lessons/ \
                         /nowhere/ /pluginfile.php/ /thrown/ /poll_raised/";

#[test]
fn no_file_names_an_absolute_path_of_one_machine() {
    let is_portable = |path: &String| {
        let is_known = |first: &str| first.len() == 1 || SYSTEM_FOLDERS.contains(&first);
        path.split('/').nth(1).is_some_and(is_known) || NOT_LOCAL.split(' ').any(|start| path.starts_with(start))
    };
    let mut broken = Vec::new();
    // Git's own files start a path at the repository's root with a slash.
    for source in sources::all().iter().filter(|source| !source.path.starts_with(".git")) {
        let paths = absolute_paths(&source.text).into_iter().filter(|path| !is_portable(path));
        broken.extend(paths.map(|path| format!("{}: {path}", source.path)));
    }
    assert_none(&broken, "use a relative path, or `/path/to/` in an example");
}

/// The absolute paths of Unix and Windows in a text, written with `/`. Only paths through two folders count, because
/// shorter ones cannot be told from routes, JSON pointers and regular expressions.
fn absolute_paths(text: &str) -> Vec<String> {
    let path_in = |word: &str| {
        let word = word.strip_prefix("file://").unwrap_or(word);
        let path = match word.as_bytes() {
            [b'/', first, ..] if first.is_ascii_alphabetic() => word.to_owned(),
            [b'A'..=b'Z', b':', b'\\' | b'/', ..] => word.replace(r"\\", "/").replace('\\', "/"),
            _ => return None,
        };
        let names = path.split(|c: char| !c.is_alphanumeric() && !"/:._-".contains(c)).next()?;
        (names.matches('/').count() >= 3).then(|| names.to_owned())
    };
    let lines = text.lines().filter(|line| line.contains('/') || line.contains('\\'));
    lines.flat_map(|line| line.split([' ', '\t', '"', '\'', '`', '=', '('])).filter_map(path_in).collect()
}

#[test]
fn absolute_paths_are_told_from_other_text() {
    let text = r#"read("/path/to/a.rs"), --out=/path/to/b; file:///path/to/c and 'C:\\path\\to\\d'"#;
    assert_eq!(absolute_paths(text), ["/path/to/a.rs", "/path/to/b", "/path/to/c", "C:/path/to/d"]);
    assert_eq!(absolute_paths("https://host/a/b/c ../a/b/c {root}/a/b/c #/learn/a/b /speed/i /// a"), [""; 0]);
}
