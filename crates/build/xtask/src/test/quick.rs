//! `test --quick`: chooses the checks that a set of changed files can affect. It never makes the release build.

use std::collections::BTreeSet;

use anyhow::Result;

use super::lints::WEB_PACKAGES;
use super::options::Options;
use super::packages::{Graph, dependents, graph};
use super::views::Modules;
use super::{Job, stages};
use crate::{files, workspace};

/// Packages whose tests read nothing from `static/` or `web/`, besides the engine and what it uses.
const SELF_CONTAINED: [&str; 12] = [
    "console",
    "shell",
    "import",
    "address",
    "keylab",
    "assignlab",
    "sizelab",
    "conform",
    "bench",
    "workloads",
    "xtask",
    "bindgen",
];
/// Packages that hold views and what they are drawn with.
const VIEWS: [&str; 8] =
    ["picture", "keymap", "viewkit", "views", "broker_views", "client_views", "group_views", "transaction_views"];
/// Parts of the paths of files that the `types` stage depends on.
const TYPED: [&str; 8] = [
    "engine/src/",
    "protocol/src/",
    "config/src/",
    "course/src/",
    "views/src/registry",
    "tests/types/",
    ".d.ts",
    "schema",
];
/// The browser tests that an edit to a view or a lesson runs, besides those that name an affected lesson.
const SMOKE_TAG: &str = "@smoke";

/// How much of a stage runs.
#[derive(Debug, Default, PartialEq)]
enum Selection {
    #[default]
    Nothing,
    Matching(BTreeSet<String>),
    All,
}

impl Selection {
    fn add(&mut self, filters: &[&str]) {
        let filters = filters.iter().map(|filter| (*filter).to_owned());
        match self {
            Self::Nothing => *self = Self::Matching(filters.collect()),
            Self::Matching(known) => known.extend(filters),
            Self::All => {}
        }
    }

    /// The stage's filters, or `None` if it does not run.
    fn filters(&self) -> Option<Vec<String>> {
        match self {
            Self::Nothing => None,
            Self::Matching(filters) => Some(filters.iter().cloned().collect()),
            Self::All => Some(Vec::new()),
        }
    }
}

/// What has to be checked.
#[derive(Debug, Default)]
struct Plan {
    rust: bool,
    scripts: bool,
    types: bool,
    packages: BTreeSet<String>,
    /// The lesson whose file is the only change.
    lesson: Option<String>,
    /// The views whose modules have changed.
    views: BTreeSet<String>,
    /// The views that can look different, if nothing but the code of views has changed.
    only_views: Option<BTreeSet<String>>,
    wasm: Selection,
    outside: Selection,
    released: Selection,
    package: Selection,
    browser: Selection,
}

/// The jobs that check these files.
pub fn jobs(changed: &BTreeSet<String>) -> Result<Vec<Job>> {
    let shown: Vec<&str> = changed.iter().take(5).map(String::as_str).collect();
    match changed.len() {
        0 => println!("no untested changes"),
        1..=5 => println!("untested changes: {}", shown.join(", ")),
        count => println!("untested changes: {} and {} more", shown.join(", "), count - shown.len()),
    }
    let mut plan = Plan::new(&changed.iter().map(String::as_str).collect::<Vec<_>>(), &graph()?);
    plan.only_views = Modules::read()?.redrawn_by(changed);
    for file in files::relative(&workspace::root().join("static"))? {
        if let Some(slug) = lesson_slug(&format!("static/{file}")) {
            plan.add_lesson_if_redrawn(slug, &files::read_text(&workspace::root().join("static").join(&file))?);
        }
    }
    Ok(stages::ALL.iter().filter_map(|stage| Some(Job { stage, options: plan.options(stage.name)? })).collect())
}

impl Plan {
    fn new(changed: &[&str], graph: &Graph) -> Self {
        // The `tests` package holds the tidy tests, which read every file.
        let mut plan = Self { packages: ["tests".to_owned()].into(), ..Self::default() };
        for file in changed {
            plan.add_file(file, graph);
        }
        // An edit to a lesson also changes its search entries.
        if let [file] | [file, "static/search/entries.json"] = changed {
            plan.lesson = lesson_slug(file).map(String::from);
        }
        plan
    }

    /// Adds the browser tests of a lesson if its file, `toml`, names a view that has changed.
    fn add_lesson_if_redrawn(&mut self, slug: &str, toml: &str) {
        if self.views.iter().any(|view| toml.contains(&format!("view = \"{view}\""))) {
            self.browser.add(&[slug]);
        }
    }

    fn add_file(&mut self, file: &str, graph: &Graph) {
        let parts: Vec<&str> = file.split('/').collect();
        let name = parts.last().copied().unwrap_or_default();
        let stem = name.split('.').next().unwrap_or_default();
        self.scripts |= [".js", ".mjs", ".ts", ".mts"].iter().any(|extension| name.ends_with(extension));
        self.rust |= name.ends_with(".rs") || name == "Cargo.toml";
        self.types |= TYPED.iter().any(|part| file.contains(part));
        match parts[..] {
            // These files are compiled into the app.
            ["crates", package @ "playground", "examples", ..] => self.add_package(package, &parts, graph),
            ["crates", package, "tests" | "examples", ..] => drop(self.packages.insert(package.to_owned())),
            ["crates", package, ..] => self.add_package(package, &parts, graph),
            ["web", "src", ..] | ["web", "Cargo.toml"] => self.add_package("web", &parts, graph),
            ["static", "lessons" | "scenarios", ..] if stem != "index" => {
                self.add_site_readers(graph);
                self.wasm.add(&["api", "determinism"]);
                self.released.add(&["ids", "links", "storage", "places"]);
                self.browser.add(&[SMOKE_TAG, stem]);
            }
            ["static", "search", ..] => {
                self.packages.extend(["search".into(), "tests".into()]);
                self.wasm.add(&["search"]);
            }
            ["static", "practice", ..] => {
                self.packages.insert("practice".into());
                self.browser.add(&["practice."]);
            }
            ["static" | "web", ..] => {
                self.add_site_readers(graph);
                self.packages.insert("xtask".into());
                self.add_whole_site();
            }
            ["tests", "browser", "specs" | "suites", ..] if name.contains(".spec.") || parts[2] == "suites" => {
                self.browser.add(&[&format!("{stem}.")]);
            }
            ["tests", "browser", "smoke" | "hosts", ..] => {}
            ["tests", "browser", ..] => self.browser = Selection::All,
            ["tests", "wasm", ..] | ["tests", "data", "determinism", ..] => self.wasm = Selection::All,
            ["tests", "outside", ..] => self.outside = Selection::All,
            ["tests", "released", ..] => self.released = Selection::All,
            ["cli", ..] | ["tests", "package", ..] => (self.scripts, self.package) = (true, Selection::All),
            ["tests", "node", ..] | ["package.json" | "package-lock.json"] => {
                (self.scripts, self.package) = (true, Selection::All);
                self.add_whole_site();
            }
            ["tests", "types", ..] => {}
            ["tests", "data", "recordings", ..] => drop(self.packages.insert("conform".into())),
            ["tests", package, ..] if graph.contains_key(package) => self.packages.extend(dependents(package, graph)),
            ["tsconfig.json"] => self.scripts = true,
            ["clippy.toml" | "rustfmt.toml"] => self.rust = true,
            ["Cargo.toml" | "Cargo.lock"] | [".cargo", ..] => {
                self.rust = true;
                self.packages.extend(graph.keys().cloned());
                self.add_whole_site();
            }
            _ => {}
        }
    }

    /// Adds a package whose own code has changed. `parts` is the path of the changed file.
    fn add_package(&mut self, package: &str, parts: &[&str], graph: &Graph) {
        self.rust = true;
        self.packages.extend(dependents(package, graph));
        if ["console", "shell", "import"].contains(&package) || is_simulator(package, graph) {
            self.outside = Selection::All;
        }
        if VIEWS.contains(&package) {
            // The native tests check the layout of every view. The browser confirms that pages show the changed one.
            self.wasm.add(&["api"]);
            self.browser.add(&[SMOKE_TAG]);
            if matches!(parts, [_, "broker_views", "src", "cluster" | "cluster.rs", ..]) {
                self.browser.add(&["suites/stage."]);
            }
            match parts {
                [_, _, "src", module, ..] if package.ends_with("_views") => {
                    self.views.insert(module.trim_end_matches(".rs").into());
                }
                [_, "keymap", ..] => drop(self.views.insert("keys".into())),
                _ => {}
            }
        } else {
            self.add_whole_site();
        }
    }

    fn add_site_readers(&mut self, graph: &Graph) {
        let reads = |package: &&String| !SELF_CONTAINED.contains(&package.as_str()) && !is_simulator(package, graph);
        self.packages.extend(graph.keys().filter(reads).cloned());
    }

    fn add_whole_site(&mut self) {
        (self.wasm, self.released, self.browser) = (Selection::All, Selection::All, Selection::All);
    }

    /// The options of a stage, or `None` if it does not run.
    fn options(&self, stage: &str) -> Option<Options> {
        let all = Options { dev: true, ..Options::default() };
        let selected = |selection: &Selection| Some(Options { filters: selection.filters()?, ..all.clone() });
        match stage {
            "format" | "lints" | "docs" => self.rust.then_some(all),
            "scripts" => self.scripts.then_some(all),
            "types" => self.types.then_some(all),
            "web lints" => WEB_PACKAGES.iter().any(|name| self.packages.contains(*name)).then_some(all),
            "native" => Some(Options {
                packages: Some(self.packages.iter().cloned().collect()),
                lesson: self.lesson.clone(),
                views: self.only_views.clone().map(|views| Vec::from_iter(views).join(",")),
                doc_tests: self.rust,
                ..all
            }),
            "site" => [&self.wasm, &self.outside, &self.released, &self.package, &self.browser]
                .into_iter()
                .find_map(selected)
                .map(|_| all),
            "wasm" => selected(&self.wasm),
            "outside" => selected(&self.outside),
            "released" => selected(&self.released),
            "package" => selected(&self.package),
            // A filter may name a spec that was deleted.
            "browser" => Some(Options { passed_on: vec!["--pass-with-no-tests".into()], ..selected(&self.browser)? }),
            _ => None,
        }
    }
}

/// Whether a package is the engine or a part of it.
fn is_simulator(package: &str, graph: &Graph) -> bool {
    dependents(package, graph).contains("engine")
}

fn lesson_slug(file: &str) -> Option<&str> {
    file.strip_prefix("static/lessons/")?.strip_suffix(".toml")
}

#[cfg(test)]
mod tests {
    use super::{Graph, Plan, Selection, stages};

    fn plan(changed: &[&str]) -> Plan {
        let graph: Graph = [
            ("engine", &["serde"][..]),
            ("course", &["engine"]),
            ("client_views", &["engine"]),
            ("player", &["client_views", "course"]),
            ("web", &["player"]),
            ("tests", &["engine", "course", "player"]),
            ("conform", &["engine"]),
            ("xtask", &[]),
        ]
        .map(|(package, uses)| (package.to_owned(), uses.iter().map(|name| (*name).to_owned()).collect()))
        .into();
        Plan::new(changed, &graph)
    }

    fn stage_names(plan: &Plan) -> Vec<&'static str> {
        stages::ALL.iter().map(|stage| stage.name).filter(|name| plan.options(name).is_some()).collect()
    }

    #[test]
    fn a_view_is_checked_with_its_users_but_without_the_simulator() {
        let mut plan = plan(&["crates/views/client_views/src/keys/layout.rs"]);
        plan.add_lesson_if_redrawn("grow-the-topic", "[[act]]\nview = \"keys\"");
        plan.add_lesson_if_redrawn("eager-rebalance", "[[act]]\nview = \"group\"");
        assert_eq!(Vec::from_iter(&plan.packages), ["client_views", "player", "tests", "web"]);
        assert_eq!(stage_names(&plan), ["format", "native", "site", "wasm", "browser", "lints", "docs"]);
        assert_eq!(plan.browser.filters().unwrap(), ["@smoke", "grow-the-topic"]);
    }

    #[test]
    fn a_lesson_needs_no_lints() {
        let plan = plan(&["static/lessons/protocol-race.toml"]);
        assert_eq!(Vec::from_iter(&plan.packages), ["client_views", "course", "player", "tests", "web"]);
        assert_eq!(stage_names(&plan), ["native", "site", "wasm", "released", "browser"]);
        assert_eq!(plan.browser.filters().unwrap(), ["@smoke", "protocol-race"]);
        assert_eq!(plan.options("native").unwrap().lesson.as_deref(), Some("protocol-race"));
    }

    #[test]
    fn the_engine_affects_everything_whatever_else_has_changed() {
        let plan = plan(&["crates/engine/src/lib.rs", "static/lessons/a.toml"]);
        assert_eq!(plan.lesson, None);
        assert!(plan.packages.contains("conform") && !plan.packages.contains("xtask"));
        assert_eq!([&plan.wasm, &plan.released, &plan.browser], [&Selection::All; 3]);
    }

    #[test]
    fn a_spec_runs_alone_and_a_document_needs_only_the_tidy_tests() {
        let spec = plan(&["tests/browser/specs/home.spec.mjs"]);
        assert_eq!(stage_names(&spec), ["scripts", "native", "site", "browser"]);
        assert_eq!(spec.browser.filters().unwrap(), ["home."]);
        assert_eq!(stage_names(&plan(&["docs/development.md"])), ["native"]);
    }

    #[test]
    fn nested_test_folders_select_only_their_own_stages() {
        assert_eq!(Vec::from_iter(&plan(&["tests/data/recordings/draws.json"]).packages), ["conform", "tests"]);
        assert_eq!(stage_names(&plan(&["tests/data/determinism/scripts.json"])), ["native", "site", "wasm"]);
        let slow = plan(&["tests/browser/smoke/run.mjs", "tests/browser/hosts/vite.spec.mjs"]);
        assert_eq!(stage_names(&slow), ["scripts", "native"]);
    }

    #[test]
    fn the_release_build_is_never_made() {
        let plan = plan(&["Cargo.lock", "Trunk.toml"]);
        assert!(plan.options("trunk").is_none() && plan.options("site").unwrap().dev);
    }
}
