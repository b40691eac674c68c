//! Who may see whom: every package of the workspace, and what it may depend on. Every absence is an invariant.
//!
//! Dependencies that only tests of a package use may be any third party's, and of ours only what the package may use.

use std::collections::{BTreeMap, BTreeSet};

use cargo_metadata::{DependencyKind, MetadataCommand};

use crate::sources;

/// What one package may use.
struct Rule {
    package: &'static str,
    ours: &'static [&'static str],
    /// `None`: any, because it is never part of the product.
    third_party: Option<&'static [&'static str]>,
}

const RULES: &[Rule] = &[
    Rule { package: "order", ours: &[], third_party: Some(&[]) },
    // Every package may use these two.
    Rule { package: "slices", ours: &[], third_party: Some(&[]) },
    Rule { package: "units", ours: &[], third_party: Some(&[]) },
    Rule { package: "partitioner", ours: &[], third_party: Some(&[]) },
    Rule { package: "assignor", ours: &["order", "partitioner"], third_party: Some(&[]) },
    Rule {
        package: "protocol",
        ours: &["order", "partitioner"],
        third_party: Some(&["itoa", "regex-lite", "schemars", "serde", "thiserror"]),
    },
    Rule { package: "config", ours: &["assignor", "partitioner", "protocol"], third_party: Some(&["serde"]) },
    Rule { package: "runtime", ours: &["partitioner", "protocol"], third_party: Some(&[]) },
    Rule {
        package: "replication",
        ours: &["config", "coordinator", "protocol", "runtime", "storage"],
        third_party: Some(&[]),
    },
    Rule { package: "storage", ours: &["config", "protocol", "runtime"], third_party: Some(&[]) },
    Rule { package: "controller", ours: &["config", "partitioner", "protocol", "runtime"], third_party: Some(&[]) },
    Rule { package: "coordinator", ours: &["assignor", "config", "protocol"], third_party: Some(&["itoa"]) },
    Rule {
        package: "broker",
        ours: &["config", "coordinator", "protocol", "replication", "runtime", "storage"],
        third_party: Some(&[]),
    },
    Rule {
        package: "clients",
        ours: &["assignor", "config", "partitioner", "protocol", "runtime"],
        third_party: Some(&[]),
    },
    Rule {
        package: "engine",
        ours: &["broker", "clients", "config", "controller", "coordinator", "protocol", "runtime", "storage"],
        third_party: Some(&["schemars", "serde"]),
    },
    Rule { package: "allocator", ours: &[], third_party: Some(&["talc"]) },
    Rule { package: "decode", ours: &[], third_party: Some(&[]) },
    Rule { package: "search", ours: &["order"], third_party: Some(&["rust-stemmers", "serde", "serde_json", "toml"]) },
    Rule { package: "secrets", ours: &["engine"], third_party: Some(&[]) },
    Rule {
        package: "console",
        ours: &["decode", "engine", "partitioner", "secrets"],
        third_party: Some(&["base64", "regex-lite", "serde", "serde_json"]),
    },
    Rule { package: "shell", ours: &["console", "engine", "secrets"], third_party: Some(&["regex-lite"]) },
    Rule {
        package: "import",
        ours: &["console", "course", "decode", "engine", "secrets"],
        third_party: Some(&["hcl-edit", "saphyr-parser", "serde_json"]),
    },
    Rule { package: "snippets", ours: &["engine", "partitioner"], third_party: Some(&[]) },
    Rule { package: "picture", ours: &["order"], third_party: Some(&[]) },
    // The keys view can load without the simulator.
    Rule { package: "keymap", ours: &["order", "partitioner", "picture"], third_party: Some(&[]) },
    Rule { package: "audit", ours: &["engine"], third_party: Some(&[]) },
    Rule { package: "variation", ours: &["engine", "partitioner"], third_party: Some(&[]) },
    Rule { package: "failures", ours: &["audit", "course", "engine", "variation"], third_party: Some(&["regex-lite"]) },
    Rule { package: "actions", ours: &["engine", "variation"], third_party: Some(&[]) },
    Rule {
        package: "figure",
        ours: &["actions", "course", "engine", "keymap", "partitioner", "picture", "secrets", "variation"],
        third_party: Some(&[]),
    },
    Rule {
        package: "viewkit",
        ours: &["actions", "audit", "engine", "keymap", "partitioner", "picture", "variation"],
        third_party: Some(&["serde_json"]),
    },
    Rule {
        package: "client_views",
        ours: &["actions", "audit", "engine", "keymap", "partitioner", "picture", "variation", "viewkit"],
        third_party: Some(&[]),
    },
    Rule {
        package: "group_views",
        ours: &["actions", "assignlab", "audit", "engine", "partitioner", "picture", "variation", "viewkit"],
        third_party: Some(&[]),
    },
    Rule {
        package: "transaction_views",
        ours: &["actions", "audit", "engine", "picture", "variation", "viewkit"],
        third_party: Some(&[]),
    },
    Rule {
        package: "broker_views",
        ours: &["actions", "audit", "engine", "picture", "sizelab", "variation", "viewkit"],
        third_party: Some(&[]),
    },
    Rule {
        package: "views",
        ours: &["broker_views", "client_views", "engine", "group_views", "picture", "transaction_views", "viewkit"],
        third_party: Some(&[]),
    },
    Rule {
        package: "player",
        ours: &[
            "decode",
            "figure",
            "actions",
            "audit",
            "variation",
            "console",
            "course",
            "engine",
            "keymap",
            "partitioner",
            "picture",
            "views",
            "shell",
        ],
        third_party: Some(&["serde", "serde_json"]),
    },
    Rule {
        package: "practice",
        ours: &["course", "engine", "partitioner", "player", "sizelab"],
        third_party: Some(&["serde", "serde_json"]),
    },
    Rule {
        package: "playground",
        ours: &[
            "audit",
            "actions",
            "variation",
            "course",
            "engine",
            "partitioner",
            "picture",
            "player",
            "secrets",
            "views",
            "shell",
        ],
        third_party: Some(&["serde", "serde_json"]),
    },
    // Numbers about a reader's own keys; it needs no cluster, so it sees no engine.
    Rule {
        package: "keylab",
        ours: &["decode", "keymap", "partitioner", "picture"],
        third_party: Some(&[
            "base64",
            "csv-core",
            "zlib-rs",
            "quick-xml",
            "rawzip",
            "ssfmt",
            "serde",
            "serde_json",
            "thiserror",
        ]),
    },
    Rule { package: "sizelab", ours: &["engine", "picture"], third_party: Some(&[]) },
    Rule { package: "assignlab", ours: &["assignor"], third_party: Some(&["thiserror"]) },
    Rule {
        package: "course",
        ours: &["audit", "variation", "decode", "engine", "partitioner", "assignlab", "secrets", "sizelab"],
        third_party: Some(&[
            "base64",
            "json_comments",
            "miniz_oxide",
            "pulldown-cmark",
            "schemars",
            "serde",
            "serde_json",
            "thiserror",
            "toml",
        ]),
    },
    Rule {
        package: "embedding",
        ours: &["address", "course", "engine", "figure", "keymap", "player", "playground", "secrets", "views"],
        third_party: Some(&[]),
    },
    Rule {
        package: "editor",
        ours: &["embedding", "figure", "player", "playground"],
        third_party: Some(&["gloo-timers", "web-sys", "yew"]),
    },
    Rule {
        package: "pagekit",
        ours: &["address"],
        third_party: Some(&["gloo-timers", "js-sys", "wasm-bindgen", "wasm-bindgen-futures", "web-sys", "yew"]),
    },
    Rule { package: "finder", ours: &["engine", "failures", "pagekit"], third_party: Some(&["gloo-timers", "yew"]) },
    Rule { package: "address", ours: &[], third_party: Some(&[]) },
    Rule {
        package: "saving",
        ours: &["engine", "picture", "player"],
        third_party: Some(&["gif", "js-sys", "wasm-bindgen", "wasm-bindgen-futures", "web-sys", "yew"]),
    },
    Rule {
        package: "web",
        ours: &[
            "saving",
            "figure",
            "variation",
            "audit",
            "editor",
            "failures",
            "finder",
            "pagekit",
            "embedding",
            "allocator",
            "partitioner",
            "assignor",
            "engine",
            "console",
            "import",
            "snippets",
            "keylab",
            "assignlab",
            "course",
            "picture",
            "keymap",
            "views",
            "player",
            "playground",
            "practice",
            "search",
            "secrets",
            "decode",
            "shell",
            "sizelab",
        ],
        third_party: Some(&[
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
        ]),
    },
    Rule {
        package: "tests",
        ours: &[
            "views",
            "partitioner",
            "assignor",
            "engine",
            "console",
            "import",
            "keylab",
            "assignlab",
            "course",
            "picture",
            "keymap",
            "views",
            "player",
            "search",
            "shell",
        ],
        third_party: None,
    },
    Rule {
        package: "conform",
        ours: &["assignor", "console", "engine", "import", "partitioner", "shell"],
        third_party: None,
    },
    Rule { package: "differential", ours: &["conform", "engine"], third_party: None },
    Rule { package: "fuzz", ours: &["audit", "engine", "partitioner"], third_party: None },
    Rule { package: "bench", ours: &["allocator", "assignor", "engine", "partitioner"], third_party: None },
    Rule { package: "workloads", ours: &["allocator", "audit", "engine"], third_party: None },
    // xtask starts programs of the workspace and links none of them.
    Rule { package: "xtask", ours: &[], third_party: None },
    Rule { package: "bindgen", ours: &[], third_party: None },
];

/// Crates that bring clocks, chance or a browser; the engine must not reach them by any path.
const NEVER_BELOW_ENGINE: [&str; 7] = ["rand", "getrandom", "js-sys", "web-sys", "wasm-bindgen", "chrono", "time"];

#[test]
fn packages_see_only_what_they_may() {
    let metadata = MetadataCommand::new()
        .manifest_path(sources::root().join("Cargo.toml"))
        .no_deps()
        .exec()
        .expect("cargo metadata");
    let ours: BTreeSet<&str> = metadata.packages.iter().map(|package| package.name.as_str()).collect();
    let mut broken = Vec::new();
    for package in &metadata.packages {
        let Some(rule) = RULES.iter().find(|rule| rule.package == package.name.as_str()) else {
            broken.push(format!("{} has no rule: say here what it may see", package.name));
            continue;
        };
        // A package names itself to enable one of its features in tests.
        for dependency in package.dependencies.iter().filter(|dependency| dependency.name != rule.package) {
            let name = dependency.name.as_str();
            if !rule.allows(name, ours.contains(name), dependency.kind) {
                broken.push(format!("{} must not see {name}", rule.package));
            }
        }
    }
    sources::assert_none(&broken, "who may see whom");
}

impl Rule {
    fn allows(&self, name: &str, is_ours: bool, kind: DependencyKind) -> bool {
        if is_ours {
            let replays_fuzzer = name == "fuzz" && kind == DependencyKind::Development;
            return matches!(name, "slices" | "units") || replays_fuzzer || self.ours.contains(&name);
        }
        kind == DependencyKind::Development || self.third_party.is_none_or(|allowed| allowed.contains(&name))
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
