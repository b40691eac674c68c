//! Writes `bundler/`, the entry points for bundlers.
//!
//! The site's files become scripts that are imported on demand, because every bundler follows dynamic imports without
//! configuration. Each script, called a pack, holds only files that a widget requests together.

use std::collections::BTreeMap;

use anyhow::Result;
use serde_json::json;

use super::{Staged, bundle, packed};
use crate::files;

/// A pack's files by their paths.
type Pack = BTreeMap<String, String>;

/// The paths of the data files that a widget or the API can request start with one of these.
const REQUESTED: [&str; 8] = [
    "assets/posters/",
    "assets/styles/",
    "glossary.toml",
    "languages/",
    "lessons/",
    "practice/",
    "scenarios/",
    "search/",
];
/// Among those, only the site's own pages request these.
const ONLY_FOR_THE_SITE: [&str; 11] = [
    "assets/posters/page/",
    "assets/posters/tab/",
    "assets/styles/all_site.css",
    "assets/styles/course.css",
    "assets/styles/embed.css",
    "assets/styles/first_screen.css",
    "lessons/cards.json",
    "lessons/former.json",
    "lessons/previews.json",
    "lessons/removed-acts.json",
    "practice/prepared/",
];
/// Each of these folders is one pack. Their files are many and small, and a script for each would flood a user's build.
const WHOLE_FOLDERS: [&str; 3] = ["practice", "scenarios", "search"];

/// Writes the packs and the two entry points.
pub fn write(site: &Staged) -> Result<()> {
    let mut packs: BTreeMap<String, Pack> = BTreeMap::new();
    for (path, text) in requested_files(site)? {
        packs.entry(pack_name(&path)).or_default().insert(path, text);
    }
    for (name, pack) in &packs {
        let script = format!("export default {};\n", json!(pack));
        files::write(&site.path(&format!("bundler/packs/{name}.js")), script.as_bytes())?;
    }
    write_entry_point(site, "logarium.js", &packs)?;
    // The partitioner needs only the widget's code, and its users' bundles should not hold the other packs.
    let modules = site.parts["widget"].iter().map(String::as_str).chain(["main.wasm"]);
    let needed: Vec<String> = modules.map(|file| pack_name(&format!("assets/{file}"))).collect();
    packs.retain(|name, _| needed.contains(name));
    write_entry_point(site, "partitioner.js", &packs)
}

fn requested_files(site: &Staged) -> Result<Pack> {
    let starts_with_any = |path: &str, starts: &[&str]| starts.iter().any(|start| path.starts_with(start));
    let mut files = packed::data(site)?;
    files.retain(|path, _| starts_with_any(path, &REQUESTED) && !starts_with_any(path, &ONLY_FOR_THE_SITE));
    for path in site.files()?.into_iter().filter(|path| path.starts_with("assets/") && path.ends_with(".wasm")) {
        files.insert(path.clone(), packed::packed_module(site, &path)?);
    }
    Ok(files)
}

/// The name of the pack that holds a file.
fn pack_name(path: &str) -> String {
    let (stem, _) = path.rsplit_once('.').unwrap_or((path, ""));
    match stem.split('/').collect::<Vec<_>>()[..] {
        ["assets", "posters", slug] | ["lessons", "prepared", slug] => format!("lessons-{slug}"),
        ["assets", "styles", "fonts" | "tokens"] => "styles".to_owned(),
        [folder, name] if WHOLE_FOLDERS.contains(&folder) && name != "index" => folder.to_owned(),
        ["assets", ref rest @ ..] => rest.join("-"),
        ref segments => segments.join("-"),
    }
}

fn write_entry_point(site: &Staged, entry: &str, packs: &BTreeMap<String, Pack>) -> Result<()> {
    let mut places = BTreeMap::new();
    for (name, pack) in packs.iter().filter(|(name, _)| !WHOLE_FOLDERS.contains(&name.as_str())) {
        places.extend(pack.keys().map(|path| (path, name)));
    }
    let imports: String = packs.keys().map(|name| format!("'{name}': () => import('./packs/{name}.js'), ")).collect();
    let files = format!(
        "import {{ fromScripts }} from './loading/files_packed.js';\n\
         export const files = fromScripts({}, {{ {imports} }});",
        json!(places)
    );
    let script = bundle::script(site, entry, &[("build.js", &site.build_script(&files, false))])?;
    files::write(&site.path(&format!("bundler/{entry}")), script.as_bytes())
}

#[cfg(test)]
mod tests {
    use super::pack_name;

    #[test]
    fn a_pack_holds_only_files_that_are_requested_together() {
        assert_eq!(["assets/console.wasm", "assets/tools.wasm"].map(pack_name), ["console", "tools"]);
        assert_eq!(["languages/de.po", "languages/zh.po"].map(pack_name), ["languages-de", "languages-zh"]);
        let lesson = ["assets/posters/hot-keys.json", "lessons/prepared/hot-keys.json", "lessons/hot-keys.toml"];
        assert_eq!(lesson.map(pack_name), ["lessons-hot-keys"; 3]);
        let scenarios = ["scenarios/a.toml", "scenarios/prepared/a.json", "scenarios/index.json"];
        assert_eq!(scenarios.map(pack_name), ["scenarios", "scenarios-prepared-a", "scenarios-index"]);
    }
}
