//! Builds the baseline's module as that release published it, with the files that its JavaScript API loads.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};

use super::releases::{BASELINE, export_baseline};
use crate::wasm_target::Toolchain;
use crate::{binary, command, files, tool_cache, wasm, workspace};

const SCRIPTS: [&str; 5] = ["logarium.js", "instance.js", "element.js", "element_styles.js", "element_watch.js"];
const INDEXES: [&str; 2] = ["scenarios/index.json", "lessons/index.json"];

/// Returns the site's folder. The baseline never changes, so it is built once.
pub fn build(toolchain: Toolchain) -> Result<PathBuf> {
    let site = super::folder().join("baseline-site");
    if site.is_dir() {
        return Ok(site);
    }
    println!("building the module of {BASELINE} (about 6 min)");
    let (source, new) = (export_baseline()?, site.with_extension("new"));
    let (built, target) = (source.join("target/web"), workspace::tool_version("wasm-target")?);
    let arguments = ["build", "--quiet", "--package", "web", "--profile", "web", "--target", &target, "--target-dir"];
    command::run(toolchain.cargo().current_dir(&source).args(arguments).arg(&built))?;
    tool_cache::remove(&new)?;
    let module = built.join(&target).join("web/logarium_wasm.wasm");
    command::run_quietly(command::new(binary::bindgen()?).arg(module).arg(&new))?;
    wasm::optimize(&new)?;
    for (from, to) in [("main.js", "logarium_wasm.js"), ("main_bg.wasm", "logarium_wasm_bg.wasm")] {
        fs::rename(new.join(from), new.join(to)).context("wasm-bindgen wrote no module")?;
    }
    for (folder, name) in SCRIPTS.map(|name| ("web", name)).into_iter().chain(INDEXES.map(|name| ("static", name))) {
        files::write(&new.join(name), &files::read(&source.join(folder).join(name))?)?;
    }
    files::write(&new.join("package.json"), br#"{ "type": "module" }"#)?;
    fs::rename(&new, &site).context("cannot move the baseline's site")?;
    Ok(site)
}
