//! The steps that only the published site gets: posters, bundled scripts and the service worker.

use std::fs;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::staged::{CHANGELOG, PAGES, SCRIPT_FOLDERS, START_CHECK};
use super::visits::{self, Needs, Visits};
use super::{Staged, bundle, bundler, packed, partial};
use crate::{command, files, tool_cache};

/// Scripts that other pages import. They keep their names.
const ENTRY_POINTS: [&str; 2] = ["logarium.js", "partitioner.js"];

/// Turns a staged site into the one that is published.
pub fn finish(site: &mut Staged) -> Result<Visits> {
    let needs = draw_posters(site)?;
    site.posters = needs["widget"].keys().cloned().collect();
    site.incidents = needs["incident"].keys().cloned().collect();
    site.tabs = needs["tab"].clone();
    for name in ["first_screen.css", "course.css", "all_site.css", "keys_widget.css", "all_widget.css"] {
        bundle::minify_css(&site.path(&format!("assets/styles/{name}")))?;
    }
    packed::write_pages(site)?;
    bundler::write(site)?;
    partial::write(site)?;

    let mut bundles = vec![(format!("assets/{}", bundle::PACKAGER), bundle::script(site, bundle::PACKAGER, &[])?)];
    bundles.push((START_CHECK.to_owned(), bundle::script(site, START_CHECK, &[])?));
    for entry in ENTRY_POINTS {
        let build = site.build_script(&site.files_in_folder("./"), false);
        bundles.push((entry.to_owned(), bundle::script(site, entry, &[("build.js", &build)])?));
    }
    for (page, entry) in PAGES {
        let build = site.build_script(&site.files_in_folder("../../"), page == "index.html");
        let scripts = bundle::scripts(site, entry, &[("build.js", &build)])?;
        // Otherwise the browser would learn of these only from the entry script, one round of requests later.
        let shared = scripts.iter().filter(|(name, _)| name.starts_with("chunk-"));
        let preload = |name| format!("<link rel=\"modulepreload\" href=\"./assets/{}/{name}\">\n", site.version);
        let head: String = shared.map(|(name, _)| preload(name)).chain(["</head>".to_owned()]).collect();
        bundles.extend(scripts.into_iter().map(|(name, script)| (format!("assets/{name}"), script)));
        let hashed = format!("src=\"./assets/{}/{entry}\"", site.version);
        let html = files::read_text(&site.path(page))?.replace(&format!("src=\"./{entry}\""), &hashed);
        let html = html.replace("all_site.css", "first_screen.css").replace("</head>", &head);
        files::write(&site.path(page), html.as_bytes())?;
    }
    let sources = bundle::source_scripts(site)?;
    let kept = site.files()?.into_iter().filter(|path| !sources.contains(path));
    let worker = service_worker(site, kept.chain(bundles.iter().map(|(path, _)| path.clone())))?;
    for source in sources.iter().map(String::as_str).chain(["build.d.ts"]) {
        fs::remove_file(site.path(source)).with_context(|| format!("cannot remove {source}"))?;
    }
    SCRIPT_FOLDERS.iter().try_for_each(|folder| tool_cache::remove(&site.path(folder)))?;
    bundles.push(("sw.js".to_owned(), worker));
    bundles.iter().try_for_each(|(path, script)| files::write(&site.path(path), script.as_bytes()))?;
    let visits = visits::of(site, &needs)?;
    files::write(&site.path("assets/visits.json"), json!(visits).to_string().as_bytes())?;
    Ok(visits)
}

fn draw_posters(site: &Staged) -> Result<Needs> {
    let mut node = command::new("node");
    let output = command::capture(
        node.arg("crates/build/xtask/scripts/posters.mjs").arg(&site.folder).arg(site.path("assets/")),
    )?;
    ensure!(output.success, "cannot draw the posters:\n{}", output.text);
    let json = output.text.lines().find(|line| line.starts_with('{')).unwrap_or_default();
    serde_json::from_str(json).with_context(|| format!("posters.mjs printed {:?}", output.text))
}

/// `sw.js`, with the address of every file that the site and `frame.html` request.
fn service_worker(site: &Staged, files: impl Iterator<Item = String>) -> Result<String> {
    let version = &site.version;
    let address = |path: String| match (path.strip_prefix("assets/"), path.as_str()) {
        (Some("catalogs.wasm" | "needs.json"), _) => None,
        (Some(asset), _) => Some(format!("assets/{version}/{asset}")),
        (_, "index.html") => Some("./".to_owned()),
        (_, "frame.html" | "logarium.js" | "icons/logarium.svg") => Some(path),
        (_, "glossary.toml" | CHANGELOG | START_CHECK) => Some(format!("{path}?v={version}")),
        _ if ["bundler/", "partial/"].iter().any(|folder| path.starts_with(folder)) => None,
        // The site is in English.
        _ if path.starts_with("languages/") => None,
        // Most visitors never open the docs, so their pictures are not worth a download in advance.
        _ if path.starts_with("docs/") && !path.ends_with(".md") => None,
        _ => path.contains('/').then(|| format!("{path}?v={version}")),
    };
    let paths: Vec<String> = files.filter_map(address).collect();
    let entry =
        format!("import {{ serve }} from './loading/service_worker.js';\nserve('{version}', {});", json!(paths));
    bundle::script(site, "sw.js", &[("sw.js", &entry)])
}
