//! Runs esbuild on the scripts of a staged site.

use std::ffi::OsString;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use super::Staged;
use crate::{command, files, npm, tool_cache};

/// Browsers that are too old for the site can still parse this, and then show a message.
const TARGET: &str = "--target=es2020";

/// One minified ES module with `entry` and all that it imports. `generated` adds or replaces files, by name.
pub fn script(site: &Staged, entry: &str, generated: &[(&str, &str)]) -> Result<String> {
    // Programs can see the names of the API's classes.
    let options: &[&str] = if entry.starts_with("logarium") { &["--keep-names"] } else { &[] };
    run(site, entry, generated, options)?.pop().map(|(_, script)| script).context("esbuild wrote nothing")
}

/// The same as several scripts by name, so that what `entry` imports on demand is downloaded on demand.
pub fn scripts(site: &Staged, entry: &str, generated: &[(&str, &str)]) -> Result<Vec<(String, String)>> {
    run(site, entry, generated, &["--splitting"])
}

/// Minifies a stylesheet in place.
pub fn minify_css(path: &Path) -> Result<()> {
    let mut outfile = OsString::from("--outfile=");
    outfile.push(path);
    command::run_quietly(esbuild()?.arg(path).arg(outfile).args(["--minify-whitespace", "--allow-overwrite"]))
}

fn run(site: &Staged, entry: &str, generated: &[(&str, &str)], options: &[&str]) -> Result<Vec<(String, String)>> {
    let scratch = site.folder.with_extension("scripts");
    tool_cache::remove(&scratch)?;
    for name in source_scripts(site)? {
        files::write(&scratch.join(&name), &files::read(&site.path(&name))?)?;
    }
    generated.iter().try_for_each(|(name, text)| files::write(&scratch.join(name), text.as_bytes()))?;
    let mut esbuild = esbuild()?;
    esbuild.current_dir(&scratch).args([entry, "--bundle", "--format=esm", "--minify", TARGET]).args(options);
    command::run_quietly(esbuild.args(["--external:./packs/*", "--outdir=out", "--log-level=warning"]))?;
    let out = scratch.join("out");
    let scripts =
        files::relative(&out)?.into_iter().map(|name| Ok((name.clone(), files::read_text(&out.join(name))?))).collect();
    tool_cache::remove(&scratch).and(scripts)
}

/// The scripts at the top of a site that is not bundled yet.
pub fn source_scripts(site: &Staged) -> Result<Vec<String>> {
    let entries = fs::read_dir(&site.folder).context("cannot read the staged site")?.flatten();
    let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
    Ok(names.filter(|name| name.ends_with(".js")).collect())
}

fn esbuild() -> Result<std::process::Command> {
    let mut node = command::new("node");
    node.arg(npm::modules_folder("esbuild")?.join("esbuild/bin/esbuild"));
    Ok(node)
}
