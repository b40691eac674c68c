//! The files that a visitor downloads until each milestone. The size budgets add them up, and `downloads.spec.mjs`
//! compares them with real requests.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use super::Staged;
use super::staged::START_CHECK;

/// The paths of the files that one page loads.
pub type Visit = BTreeSet<String>;

/// By milestone, and then by the address of the page that reaches it.
pub type Visits = BTreeMap<&'static str, BTreeMap<String, Visit>>;

/// The key map reacts.
pub const KEY_MAP: &str = "key map";
/// A lesson shows its first picture and text.
pub const POSTER: &str = "poster";
/// A lesson or a home tab is live.
pub const LIVE: &str = "live";
/// A simulated figure is live.
pub const FIGURE: &str = "figure";

/// What `posters.mjs` prints: the parts and data files that each lesson waits for as a `page` and as a `widget`, each
/// cause of an `incident` (named `SLUG/INDEX`), each sandbox as a `tab` and as a widget with only a `view`, and a
/// `figure` of each view.
pub type Needs = BTreeMap<String, BTreeMap<String, Visit>>;

/// The visits of a published site. All fonts count, although a page requests only those that it uses.
pub fn of(site: &Staged, needs: &Needs) -> Result<Visits> {
    let files = site.files()?;
    let matching = |is_match: fn(&&String) -> bool| files.iter().filter(is_match).cloned().collect::<Visit>();
    let fonts = with(&matching(|file| file.ends_with(".woff2")), &["assets/styles/fonts.css"]);
    let module = |part: &str| {
        let files = site.parts[part].iter().map(String::as_str).chain(["main.wasm"]);
        files.map(|file| format!("assets/{file}")).collect::<Visit>()
    };
    let scripts = with(&matching(|file| file.starts_with("assets/chunk-")), &["assets/main.js", START_CHECK]);
    let index = with(&(&fonts | &scripts), &["index.html", "assets/styles/first_screen.css", "icons/logarium.svg"]);
    // `frame.html` loads a little more than `logarium.js` on another page does.
    let frame = with(&fonts, &["frame.html", "assets/embed.js", START_CHECK, "assets/styles/embed.css"]);
    let keys_frame = with(&frame, &["assets/styles/tokens.css", "assets/styles/keys_widget.css"]);
    let frame = with(&frame, &["assets/styles/tokens.css", "assets/styles/all_widget.css"]);

    let mut visits = Visits::new();
    let mut add = |milestone, address: &str, visit| visits.entry(milestone).or_default().insert(address.into(), visit);
    let home = &index | &module("shell");
    add(KEY_MAP, "#/", home.clone());
    add(KEY_MAP, "frame.html?view=keys", &keys_frame | &module("widget"));
    for (kind, folder) in [("page", "page"), ("incident", "page/incidents")] {
        for (slug, files) in &needs[kind] {
            let address = format!("#/learn/{}", slug.replace('/', "?seed="));
            let poster = with(&index, &["assets/styles/course.css", &format!("assets/posters/{folder}/{slug}.json")]);
            add(LIVE, &address, &(&poster | &module("shell")) | files);
            add(POSTER, &address, poster);
        }
    }
    for (slug, files) in &needs["widget"] {
        let poster = with(&frame, &[&format!("assets/posters/{slug}.json")]);
        add(LIVE, &format!("frame.html?lesson={slug}"), &(&poster | &module("widget")) | files);
        add(POSTER, &format!("frame.html?lesson={slug}"), poster);
    }
    for (view, files) in &needs["view"] {
        let poster = with(&frame, &[&format!("assets/posters/view/{view}.json")]);
        add(LIVE, &format!("frame.html?view={view}"), &(&poster | &module("widget")) | files);
        add(POSTER, &format!("frame.html?view={view}"), poster);
    }
    for (view, files) in &needs["tab"] {
        let tab = with(&home, &["assets/styles/course.css", &format!("assets/posters/tab/{view}.json")]);
        add(LIVE, &format!("#/ with the {view} tab"), &tab | files);
    }
    for (view, files) in &needs["figure"] {
        add(FIGURE, &format!("frame.html?figure={view}"), &(&frame | &module("widget")) | files);
    }
    Ok(visits)
}

fn with(visit: &Visit, files: &[&str]) -> Visit {
    visit.iter().cloned().chain(files.iter().map(|&file| file.to_owned())).collect()
}
