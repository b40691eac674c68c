//! What a package may depend on, beyond the order of `layers.rs`.

use std::collections::{BTreeMap, BTreeSet};

use cargo_metadata::DependencyKind;

use crate::sources;

/// The libraries that each package of the product may use outside its tests. Each one adds to a download.
const THIRD_PARTY: &[(&str, &[&str])] = &[
    ("partitioner", &["base64"]),
    ("broker", &["litemap"]),
    ("replication", &["litemap"]),
    ("runtime", &["litemap"]),
    ("storage", &["litemap"]),
    ("clients", &["litemap"]),
    ("controller", &["litemap"]),
    ("routes", &["percent-encoding"]),
    ("protocol", &["regex-lite", "schemars", "serde", "thiserror"]),
    ("config", &["litemap", "serde"]),
    ("coordinator", &["itoa", "litemap"]),
    ("engine", &["litemap", "schemars", "serde"]),
    ("config_keys", &["serde"]),
    ("moves", &["schemars", "serde"]),
    ("values", &["schemars", "serde"]),
    ("allocator", &["talc"]),
    ("message_macros", &["proc-macro2", "quote", "syn"]),
    ("catalog", &["ferrocat-po"]),
    ("course_search", &["rust-stemmers", "serde", "serde_json", "toml"]),
    ("manual", &["pulldown-cmark"]),
    ("kafka_tools", &["base64", "regex-lite", "serde", "serde_json", "time"]),
    ("shell", &["regex-lite"]),
    ("import", &["crc32fast", "fast-glob", "hcl-edit", "saphyr-parser", "serde", "serde_json", "toml"]),
    ("source_code", &["quick-xml", "serde"]),
    ("client_logs", &["memchr", "serde", "serde_json", "time", "zlib-rs"]),
    ("figure", &["serde_json"]),
    ("viewkit", &["litemap"]),
    ("board_views", &["serde"]),
    ("broker_views", &["serde"]),
    ("flow", &["litemap"]),
    ("client_views", &["litemap"]),
    ("group_views", &["serde"]),
    ("transaction_views", &["serde"]),
    ("player", &["serde", "serde_json"]),
    ("failures", &["regex-lite", "serde"]),
    ("setup_check", &["serde", "serde_json", "toml"]),
    ("setup_presentation", &["serde", "serde_json"]),
    ("embedding", &["base64", "miniz_oxide", "percent-encoding", "serde", "serde_json"]),
    ("practice", &["serde", "serde_json"]),
    ("playground", &["serde", "serde_json"]),
    ("presentation", &["serde", "serde_json"]),
    (
        "keylab",
        &[
            "base64",
            "csv-core",
            "hashbrown",
            "memchr",
            "percent-encoding",
            "quick-xml",
            "rawzip",
            "serde",
            "serde_json",
            "ssfmt",
            "thiserror",
            "zlib-rs",
        ],
    ),
    ("assignlab", &["thiserror"]),
    (
        "course",
        &[
            "base64",
            "json_comments",
            "miniz_oxide",
            "pulldown-cmark",
            "schemars",
            "serde",
            "serde_json",
            "thiserror",
            "toml",
            "toml_parser",
        ],
    ),
    (
        "web",
        &[
            "console_error_panic_hook",
            "gloo-events",
            "gloo-timers",
            "js-sys",
            "serde",
            "serde-wasm-bindgen",
            "serde_json",
            "wasm-bindgen",
            "wasm-bindgen-futures",
            "wasm_split_helpers",
            "web-sys",
            "yew",
        ],
    ),
    (
        "diagnostics",
        &[
            "gloo-events",
            "gloo-timers",
            "js-sys",
            "serde",
            "serde_json",
            "wasm-bindgen",
            "wasm-bindgen-futures",
            "web-sys",
            "yew",
        ],
    ),
    (
        "ui",
        &[
            "gif",
            "gloo-events",
            "gloo-timers",
            "js-sys",
            "litemap",
            "serde",
            "serde_json",
            "wasm-bindgen",
            "wasm-bindgen-futures",
            "web-sys",
            "yew",
        ],
    ),
];

/// What a package must not reach by any path, although the layers allow it.
const OUT_OF_REACH: &[(&str, &[&str])] = &[
    // These load, or work, without the simulator.
    ("keymap", &["engine"]),
    ("sketch", &["engine"]),
    ("keylab", &["engine"]),
    ("assignlab", &["engine"]),
    ("course_search", &["engine"]),
    ("client_logs", &["engine"]),
    ("routes", &["engine"]),
    // Only the record's card computes journeys, and it loads on demand.
    ("player", &["journey"]),
    // A trace is the same in every language.
    ("engine", &["messages"]),
    // A node knows the others only by their messages.
    ("clients", &["controller", "coordinator", "storage"]),
    ("broker", &["clients", "controller"]),
    ("controller", &["clients", "coordinator", "storage"]),
    // The coordinators' state machines know neither the network nor logs.
    ("coordinator", &["runtime", "storage"]),
    // A view draws a run, whichever file or tool it came from.
    ("views", &["course", "kafka_tools"]),
];

/// Crates that bring clocks, chance or a browser; the engine must not reach them by any path.
const NEVER_BELOW_ENGINE: [&str; 7] = ["rand", "getrandom", "js-sys", "web-sys", "wasm-bindgen", "chrono", "time"];

#[test]
fn the_product_uses_only_the_listed_libraries() {
    let mut broken = Vec::new();
    for package in sources::packages() {
        let folder = sources::folder_of(&package);
        if folder.starts_with("tests/") || folder.starts_with("crates/build/") {
            continue;
        }
        let row = THIRD_PARTY.iter().find(|(name, _)| *name == package.name.as_str());
        let allowed = row.map_or(&[][..], |(_, libraries)| libraries);
        for dependency in &package.dependencies {
            let is_shipped_library = dependency.path.is_none() && dependency.kind != DependencyKind::Development;
            if is_shipped_library && !allowed.contains(&dependency.name.as_str()) {
                broken.push(format!("{} uses {}", package.name, dependency.name));
            }
        }
    }
    sources::assert_none(&broken, "a new library is listed in THIRD_PARTY");
}

#[test]
fn independent_packages_stay_independent() {
    let edges = edges(&sources::read("Cargo.lock").parse().expect("Cargo.lock is TOML"));
    for (package, forbidden) in OUT_OF_REACH {
        let reached = below(package, &edges);
        for other in *forbidden {
            assert!(edges.contains_key(*package) && edges.contains_key(*other), "{package} or {other} is no package");
            assert!(!reached.contains(other), "{package} must not reach {other}");
        }
    }
}

#[test]
fn the_engine_reaches_no_clock_and_no_browser() {
    let lock: toml::Table = sources::read("Cargo.lock").parse().expect("Cargo.lock is TOML");
    let edges = edges(&lock);
    let below = below("engine", &edges);
    assert!(below.contains("partitioner") && below.contains("serde"), "the graph is read: {below:?}");
    let reached: Vec<&&str> = NEVER_BELOW_ENGINE.iter().filter(|name| below.contains(**name)).collect();
    assert!(reached.is_empty(), "the engine reaches {reached:?}");
}

/// Each package of the lock file with the names that it depends on, of all its versions.
fn edges(lock: &toml::Table) -> BTreeMap<String, BTreeSet<String>> {
    let mut edges: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for package in lock["package"].as_array().expect("packages") {
        let name = package["name"].as_str().expect("a name").to_owned();
        let none = Vec::new();
        let dependencies = package.get("dependencies").and_then(toml::Value::as_array).unwrap_or(&none);
        // "name" or "name version"; development dependencies are listed too, which only makes the rule stricter.
        let names = dependencies.iter().filter_map(|entry| entry.as_str()?.split(' ').next().map(str::to_owned));
        edges.entry(name).or_default().extend(names);
    }
    edges
}

fn below<'a>(start: &'a str, edges: &'a BTreeMap<String, BTreeSet<String>>) -> BTreeSet<&'a str> {
    let mut seen = BTreeSet::new();
    let mut open = vec![start];
    while let Some(name) = open.pop() {
        for next in edges.get(name).into_iter().flatten() {
            if seen.insert(next.as_str()) {
                open.push(next);
            }
        }
    }
    seen
}
