//! Copies the module and the site's sources into a folder that can be served as it is.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use sha2::{Digest, Sha256};

use super::stylesheet;
use super::visits::Visit;
use crate::effort::Effort;
use crate::wasm;
use crate::{files, tool_cache, workspace};

/// The stylesheets that pages and widgets load. The others are imported by these.
const STYLES: [&str; 8] = [
    "fonts.css",
    "tokens.css",
    "embed.css",
    "first_screen.css",
    "course.css",
    "all_site.css",
    "keys_widget.css",
    "all_widget.css",
];
/// The subfolders of `web/` that hold scripts. Bundling removes them from the published site.
pub(super) const SCRIPT_FOLDERS: [&str; 3] = ["article", "loading", "widget"];
/// The pages, each with its script.
pub(super) const PAGES: [(&str, &str); 2] = [("index.html", "main.js"), ("frame.html", "embed.js")];
/// The script with which each page reports that its own script has failed.
pub(super) const START_CHECK: &str = "start_check.js";
/// The one page of the manual that is outside `docs/`.
pub(super) const CHANGELOG: &str = "CHANGELOG.md";

/// A site in a folder.
#[derive(Clone, Debug)]
pub struct Staged {
    pub folder: PathBuf,
    pub effort: Effort,
    /// The hash of everything in it.
    pub version: String,
    /// The wasm files of each part of the module.
    pub parts: BTreeMap<String, Vec<String>>,
    /// The lessons that have a poster.
    pub posters: Vec<String>,
    /// The posters of incidents, one for each cause, as `SLUG/INDEX`.
    pub incidents: Vec<String>,
    /// The files that each tab of the home page waits for, by the slug of its lesson.
    pub tabs: BTreeMap<String, Visit>,
}

/// Makes the site from the last built module, in a new folder that is meant to replace `out`.
pub fn stage(effort: Effort, out: &Path) -> Result<Staged> {
    let name = out.file_name().context("the site needs a folder of its own")?.to_string_lossy();
    let folder = workspace::root().join("target").join(format!("{name}.staging"));
    tool_cache::remove(&folder)?;
    let sources = sources()?;
    let site = wasm::with_module(effort, |module| {
        let (names, mut hash) = (files::relative(module)?, Sha256::new());
        for (path, bytes) in &sources {
            hash = hash.chain_update(path).chain_update(bytes.len().to_le_bytes()).chain_update(bytes);
        }
        // Hashing the development module would take longer than all the rest of an update.
        for name in names.iter().filter(|_| effort == Effort::Publish) {
            hash.update(files::read(&module.join(name))?);
        }
        let version = if effort == Effort::Publish { format!("{:.12x}", hash.finalize()) } else { "dev".to_owned() };
        let parts =
            serde_json::from_slice(&files::read(&module.join("parts.json"))?).context("cannot read parts.json")?;
        let site = Staged {
            folder,
            effort,
            version,
            parts,
            posters: Vec::new(),
            incidents: Vec::new(),
            tabs: BTreeMap::new(),
        };
        files::write(&site.path("glue.js"), &files::read(&module.join("glue.js"))?)?;
        for name in names.iter().filter(|name| name.ends_with(".wasm")) {
            link(&module.join(name), &site.path(&format!("assets/{name}")))?;
        }
        Ok(site)
    })?;
    sources.iter().try_for_each(|(path, bytes)| files::write(&site.path(path), bytes))?;
    files::write(&site.path("build.js"), site.build_script(&site.files_in_folder("./"), false).as_bytes())?;
    for (page, _) in PAGES {
        let html =
            files::read_text(&site.path(page))?.replace("\"./styles/", &format!("\"./assets/{}/styles/", site.version));
        let html = html.replace(START_CHECK, &format!("{START_CHECK}?v={}", site.version));
        files::write(&site.path(page), html.as_bytes())?;
    }
    Ok(site)
}

/// Every file of the site that is not built, by its path there.
fn sources() -> Result<BTreeMap<String, Vec<u8>>> {
    let (root, mut files) = (workspace::root(), BTreeMap::new());
    for path in files::relative(&root.join("static"))? {
        let bytes = files::read(&root.join("static").join(&path))?;
        files.insert(if path.starts_with("fonts/") { format!("assets/{path}") } else { path }, bytes);
    }
    for path in files::relative(&root.join("docs"))? {
        files.insert(format!("docs/{path}"), files::read(&root.join("docs").join(&path))?);
    }
    files.insert(CHANGELOG.to_owned(), files::read(&root.join(CHANGELOG))?);
    for entry in fs::read_dir(root.join("web")).context("cannot read web/")?.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if !name.starts_with('.') && [".js", ".html", ".d.ts"].iter().any(|ending| name.ends_with(ending)) {
            files.insert(name, files::read(&entry.path())?);
        }
    }
    for path in nested_scripts(&root.join("web"))? {
        let bytes = files::read(&root.join("web").join(&path))?;
        files.insert(path, bytes);
    }
    for name in STYLES {
        let css = stylesheet::with_imports(name, |name| files::read_text(&root.join("web/styles").join(name)))?;
        files.insert(format!("assets/styles/{name}"), css.into_bytes());
    }
    Ok(files)
}

/// The scripts in the [`SCRIPT_FOLDERS`] of `parent`, relative to it.
pub(super) fn nested_scripts(parent: &Path) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for folder in SCRIPT_FOLDERS {
        paths.extend(files::relative(&parent.join(folder))?.iter().map(|name| format!("{folder}/{name}")));
    }
    paths.retain(|path| path.ends_with(".js") && !path.contains("/."));
    Ok(paths)
}

impl Staged {
    /// Where a file is. As in the site's scripts, `assets/` stands for the folder with the hash.
    pub fn path(&self, path: &str) -> PathBuf {
        match path.strip_prefix("assets/") {
            Some(asset) => self.folder.join("assets").join(&self.version).join(asset),
            None => self.folder.join(path),
        }
    }

    /// Every file, in the same notation.
    pub fn files(&self) -> Result<Vec<String>> {
        let assets = format!("assets/{}/", self.version);
        Ok(files::relative(&self.folder)?.iter().map(|path| path.replace(&assets, "assets/")).collect())
    }

    /// Replaces the folder `out` with this site.
    pub fn move_to(&mut self, out: &Path) -> Result<()> {
        files::replace(out, &self.folder)?;
        out.clone_into(&mut self.folder);
        Ok(())
    }

    /// `build.js`, as `web/build.d.ts` declares it. `files` is the code that exports `files`.
    pub(super) fn build_script(&self, files: &str, is_published_site: bool) -> String {
        let incidents = serde_json::json!(self.incidents);
        let (parts, posters) = (serde_json::json!(self.parts), serde_json::json!(self.posters));
        let tabs = serde_json::json!(self.tabs);
        format!(
            "{files}\nexport const parts = {parts};\nexport const posters = {posters};\nexport const incidents = {incidents};\n\
             export const tabs = {tabs};\nexport const isPublishedSite = {is_published_site};\n"
        )
    }

    /// The code that loads files from the site's folder, given the way there from the script.
    pub(super) fn files_in_folder(&self, way: &str) -> String {
        format!(
            "import {{ fromFolder }} from './loading/files_folder.js';\n\
             export const files = fromFolder(new URL('{way}', import.meta.url), '{}');",
            self.version
        )
    }
}

/// A page without its content security policy.
pub(super) fn without_policy(html: &str) -> String {
    html.split_inclusive('\n').filter(|line| !line.contains("http-equiv=\"Content-Security-Policy\"")).collect()
}

/// The development module is large and is staged after every edit, so it is linked where the file system allows.
fn link(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to.parent().unwrap_or(to))
        .with_context(|| format!("cannot make the folder of {}", to.display()))?;
    fs::hard_link(from, to).or_else(|_| files::write(to, &files::read(from)?))
}

#[cfg(test)]
mod tests {
    use super::{files, sources, workspace};

    #[test]
    fn the_smaller_stylesheets_keep_the_order_of_the_whole_one() {
        let read = |name: &str| files::read_text(&workspace::root().join("web/styles").join(name)).unwrap();
        let whole = read("all_site.css");
        for name in ["first_screen.css", "course.css"] {
            let mut rest = whole.lines();
            for import in read(name).lines().filter(|line| line.starts_with("@import")) {
                assert!(rest.any(|line| line == import), "{name} has {import} out of order");
            }
        }
    }

    #[test]
    fn every_script_under_web_is_staged_at_the_same_path() {
        let staged = sources().unwrap();
        let mut missing = files::relative(&workspace::root().join("web")).unwrap();
        // The scripts in `ui/` are compiled into the module.
        missing.retain(|path| path.ends_with(".js") && !path.starts_with("ui/") && !staged.contains_key(path));
        assert!(missing.is_empty(), "add the folders of {missing:?} to SCRIPT_FOLDERS");
    }
}
