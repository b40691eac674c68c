//! The self-contained pages, which cannot fetch the site's files.
//!
//! They read the files from a JSON object, called a pack; see `web/loading/files_packed.js`.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::json;
use sha2::{Digest, Sha256};

use super::staged::{PAGES, without_policy};
use super::{Staged, bundle, stylesheet};
use crate::{compress, files, npm, workspace};

/// The self-contained forms of [`PAGES`].
const SELF_CONTAINED: [&str; 2] = ["logarium.html", "embed.html"];
/// Files of these kinds are data that the app may ask for by path.
const DATA: [&str; 9] = ["css", "csv", "json", "md", "po", "pot", "svg", "toml", "txt"];
/// The license notices. They are for people, so a page has them as a comment, and no pack holds them.
const NOTICES: &str = "licenses.txt";

const FILES_IN_PAGE: &str = "import { fromPacks } from './loading/files_packed.js';
let pack;
export const files = fromPacks(async () => (pack ??= JSON.parse(document.getElementById('logarium-files').textContent)));";

/// Whether `name` is one of the self-contained pages.
pub fn is_page(name: &str) -> bool {
    SELF_CONTAINED.contains(&name)
}

/// Writes the self-contained pages. They open from a disk and in a sandboxed frame, and need no request.
pub fn write_pages(site: &Staged) -> Result<()> {
    // Nothing has to be downloaded, so posters would only flash.
    let site = &Staged { posters: Vec::new(), incidents: Vec::new(), tabs: BTreeMap::new(), ..site.clone() };
    let mut pack = data(site)?;
    pack.retain(|path, _| !path.starts_with("assets/posters/") && !path.ends_with(".pot"));
    pack.extend(modules(site)?);
    pack.extend(article_files(site)?);
    stage_zip_library(site)?;
    let files = json!(pack).to_string().replace('<', "\\u003c");
    let notices = files::read_text(&site.path(NOTICES))?;
    ensure!(!notices.contains("-->"), "{NOTICES} contains \"-->\", which would end its HTML comment");
    for ((source, entry), target) in PAGES.into_iter().zip(SELF_CONTAINED) {
        let script = inline_script(site, entry)?;
        let (html, styles) = inlined(site, &without_policy(&files::read_text(&site.path(source))?), &pack)?;
        let policy = policy(&script, &styles, target == "embed.html");
        let head = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\n");
        let tail = format!(
            "<script type=\"application/json\" id=\"logarium-files\">{files}</script>\n\
             <script type=\"module\">{script}</script>\n<!--\n{notices}-->\n</body>"
        );
        let (before, after) = html.rsplit_once("</body>").with_context(|| format!("{source} has no </body>"))?;
        let before = before.replacen("<meta name=\"viewport\"", &format!("{head}<meta name=\"viewport\""), 1);
        files::write(&site.path(target), [&before, &tail, after].concat().as_bytes())?;
    }
    Ok(())
}

/// The code of a self-contained page. Each file stays separate, so that `web/article/page.js` can leave some out.
fn modules(site: &Staged) -> Result<BTreeMap<String, String>> {
    let is_module = |path: &String| path.starts_with("assets/") && path.ends_with(".wasm");
    site.files()?.into_iter().filter(is_module).map(|path| Ok((path.clone(), packed_module(site, &path)?))).collect()
}

fn inline_script(site: &Staged, entry: &str) -> Result<String> {
    let script = bundle::script(site, entry, &[("build.js", &site.build_script(FILES_IN_PAGE, false))])?;
    Ok(script.replace("<!--", "\\x3C!--"))
}

/// What `web/article/page.js` needs to make an article's page from a self-contained one.
fn article_files(site: &Staged) -> Result<[(String, String); 3]> {
    let script = inline_script(site, "article/main.js")?;
    let style = files::read_text(&workspace::root().join("web/article/page.css"))?;
    let parts = [("hash", hash(&script)), ("script", script), ("style", style)];
    Ok(parts.map(|(name, text)| (format!("article/{name}"), text)))
}

/// Staging needs no Node, so the library comes with the self-contained pages, without which it has no use.
fn stage_zip_library(site: &Staged) -> Result<()> {
    npm::ensure_dev_packages()?;
    let library = files::read(&workspace::root().join("node_modules/fflate/esm/browser.js"))?;
    files::write(&site.path("article/fflate.js"), &library)
}

/// Every text file of the site, with the fonts inside their stylesheet.
pub(super) fn data(site: &Staged) -> Result<BTreeMap<String, String>> {
    let is_data = |path: &String| path != NOTICES && DATA.contains(&path.rsplit('.').next().unwrap_or_default());
    let text = |path: String| {
        let text = files::read_text(&site.path(&path))?;
        let font = |name: &str| files::read(&site.path(&format!("assets/fonts/{name}")));
        Ok((path.clone(), if path.ends_with("/fonts.css") { stylesheet::inline_fonts(&text, font)? } else { text }))
    };
    site.files()?.into_iter().filter(is_data).map(text).collect()
}

/// A wasm file as a pack stores it.
pub(super) fn packed_module(site: &Staged, path: &str) -> Result<String> {
    Ok(BASE64_STANDARD.encode(compress::gzip(&files::read(&site.path(path))?, site.effort)?))
}

/// A page without its script and with its styles and icon inside, and those styles. Each such tag has a line to itself.
fn inlined(site: &Staged, html: &str, pack: &BTreeMap<String, String>) -> Result<(String, Vec<String>)> {
    let (mut page, mut styles) = (String::new(), Vec::new());
    for line in html.split_inclusive('\n').filter(|line| !line.starts_with("<script")) {
        let href = line.strip_prefix("<link").and_then(|tag| tag.split_once("href=\"./")?.1.split('"').next());
        let Some(href) = href else {
            page += line;
            continue;
        };
        let text = pack.get(&href.replace(&format!("/{}/", site.version), "/"));
        let text = text.with_context(|| format!("a page links to {href}, which cannot be inlined"))?;
        if href.ends_with(".css") {
            // The HTML parser would do this after the hash was taken.
            styles.push(text.replace("\r\n", "\n"));
            page += &format!("<style>{text}</style>\n");
        } else {
            page += &line
                .replace(&format!("./{href}"), &format!("data:image/svg+xml;base64,{}", BASE64_STANDARD.encode(text)));
        }
    }
    Ok((page, styles))
}

/// How a content security policy names an inline script or style.
fn hash(text: &str) -> String {
    format!("'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(text)))
}

/// Only what was put in runs. Nothing can be fetched, except the `src` and `messages` of a page that `takes_files`.
fn policy(script: &str, styles: &[String], takes_files: bool) -> String {
    let connections = if takes_files { " connect-src 'self' https: http:;" } else { "" };
    let styles: Vec<String> = styles.iter().map(|style| hash(style)).collect();
    format!(
        "default-src 'none'; script-src {} 'wasm-unsafe-eval'; style-src {}; font-src data:; img-src data: blob:; \
         worker-src blob:;{connections} base-uri 'none'; form-action 'none'",
        hash(script),
        styles.join(" ")
    )
}
