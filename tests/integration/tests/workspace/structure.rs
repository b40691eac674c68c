//! The top-level modules of each crate, and all files of the lesson runner, depend on each other in one direction.

use std::collections::{BTreeMap, BTreeSet};

use crate::sources::{self, assert_none};

/// Each module with the modules that it names.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// The files of each crate, without tests: the module path and the code.
fn crates() -> BTreeMap<String, Vec<(Vec<String>, String)>> {
    let mut crates: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for source in sources::with_extension(&["rs"]) {
        let Some((name, file)) = source.path.trim_start_matches("crates/").split_once("/src/") else {
            continue;
        };
        let parts = file.trim_end_matches(".rs").split('/').filter(|part| !["lib", "main", "mod"].contains(part));
        let path: Vec<String> = parts.map(String::from).collect();
        if !path.iter().any(|part| part.ends_with("tests") || part == "harness") {
            let code = source.text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
            crates.entry(name.to_owned()).or_default().push((path, code.to_owned()));
        }
    }
    crates
}

#[test]
fn the_modules_of_a_crate_form_no_cycle() {
    let mut broken = Vec::new();
    for (name, files) in crates() {
        let mut graph = graph(&files);
        if name == "web/ui" {
            // It exists so that code can call a module above it, which is downloaded later.
            graph.remove("tables");
        }
        let cyclic = cyclic(graph);
        broken.extend(cyclic.iter().map(|(module, used)| format!("{name}::{module} uses {used:?}")));
    }
    assert_none(&broken, "top-level modules depend on each other in one direction");
}

#[test]
fn the_files_of_the_lesson_runner_form_no_cycle() {
    let files = &crates()["app/player"];
    let mut broken = Vec::new();
    assert!(below(&["lesson".to_owned()], files).len() > 1, "the lesson runner has moved");
    for (parent, _) in files.iter().filter(|(path, _)| path.first().is_some_and(|top| top == "lesson")) {
        let cyclic = cyclic(graph(&below(parent, files)));
        broken.extend(cyclic.iter().map(|(module, used)| format!("{}::{module} uses {used:?}", parent.join("::"))));
    }
    assert_none(&broken, "the files of the lesson runner import each other in one direction");
}

/// The files of a module, rewritten as if it were a crate.
fn below(module: &[String], files: &[(Vec<String>, String)]) -> Vec<(Vec<String>, String)> {
    let own = format!("outside::{}::", module.join("::"));
    let rewritten = |code: &str| code.replace("crate::", "outside::").replace(&own, "crate::");
    files.iter().filter_map(|(path, code)| Some((path.strip_prefix(module)?.to_vec(), rewritten(code)))).collect()
}

/// The crate's root counts as a module. What it only re-exports belongs to the module that defines it.
fn graph(files: &[(Vec<String>, String)]) -> Graph {
    let modules: BTreeSet<&str> = files.iter().filter_map(|(path, _)| path.first().map(String::as_str)).collect();
    let root = files.iter().find(|(path, _)| path.is_empty()).map_or("", |(_, code)| code);
    let owner = |name: &str| {
        let exports = root.split("\npub use ").skip(1).filter_map(|rest| rest.split(';').next());
        let export = exports.into_iter().find(|export| words(export).any(|word| word == name));
        let module = if modules.contains(name) { Some(name) } else { export.and_then(|export| words(export).next()) };
        module.unwrap_or("lib").to_owned()
    };
    let mut graph = Graph::new();
    for (path, code) in files {
        let code = Vec::from_iter(code.lines().filter_map(|line| line.split("//").next())).join(" ");
        let mut used = BTreeSet::new();
        if path.is_empty() {
            let own = code.split(';').filter(|item| !item.trim_start().starts_with("pub use "));
            let names = |item: &str, module: &str| item.contains(&format!("{module}::"));
            used.extend(
                own.flat_map(|item| modules.iter().filter(move |module| names(item, module))).map(|m| owner(m)),
            );
        } else {
            for prefix in ["crate::".to_owned(), "super::".repeat(path.len())] {
                used.extend(code.split(&prefix).skip(1).flat_map(first_names).map(owner));
            }
        }
        let module = path.first().map_or("lib", String::as_str);
        used.remove(module);
        graph.entry(module.to_owned()).or_default().extend(used);
    }
    graph
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// The first segment of a path, or of each path in a list.
fn first_names(path: &str) -> Vec<&str> {
    let Some(list) = path.strip_prefix('{') else { return words(path).take(1).collect() };
    let mut depth = 0;
    let is_separator = |c: char| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        c == ',' && depth == 0
    };
    list.split(';').next().unwrap_or_default().split(is_separator).filter_map(|item| words(item).next()).collect()
}

/// What is left when modules that use nothing, or that nothing uses, are removed again and again.
fn cyclic(mut graph: Graph) -> Graph {
    loop {
        let before = graph.clone();
        graph.values_mut().for_each(|used| used.retain(|module| before.contains_key(module)));
        graph.retain(|module, used| !used.is_empty() && before.values().any(|other| other.contains(module)));
        if graph == before {
            return graph;
        }
    }
}

#[test]
fn a_cycle_is_found_through_lists_parents_and_the_root() {
    let check = |files: &[(&str, &str)], expected: &[&str]| {
        let file = |(path, code): &(&str, &str)| (words(path).map(String::from).collect(), (*code).to_owned());
        assert_eq!(Vec::from_iter(cyclic(graph(&Vec::from_iter(files.iter().map(file)))).keys()), expected);
    };
    check(&[("a", "use crate::{b::{X, c}, d};"), ("b", ""), ("c", "use crate::a;"), ("d", "")], &[]);
    check(&[("a/x", "use super::super::b::X;"), ("b", "crate::a::f()"), ("c", "use crate::a;")], &["a", "b"]);
    check(&[("", "use a::Part; struct Whole;"), ("a", "use crate::Whole;")], &["a", "lib"]);
    check(&[("", "mod a;\npub use a::X;"), ("a", "use crate::b;"), ("b", "use crate::X;")], &["a", "b"]);
}
