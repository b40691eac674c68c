//! Packs the splitter's modules into few files.
//!
//! The splitter writes a module for each set of parts that share some code, about 300 in all. As files, they would take
//! a hundred requests for one lesson, and compress badly.

mod figure_check;
mod names;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::{command, files};

/// The scripts that link the packs and order their functions.
pub const SCRIPTS: &str = "crates/build/xtask/scripts/wasm";

/// The splitter's modules by the file name of their pack.
pub struct Packs(BTreeMap<String, Vec<String>>);

impl Packs {
    /// Replaces the modules of each pack with one module.
    pub fn link(&self, folder: &Path) -> Result<()> {
        self.run("link", folder)
    }

    /// Puts the similar functions of each pack side by side, so that the pack compresses well.
    pub fn order(&self, folder: &Path) -> Result<()> {
        self.run("order", folder)
    }

    fn run(&self, step: &str, folder: &Path) -> Result<()> {
        let packs = serde_json::json!(self.0).to_string();
        command::run_quietly(command::new("node").arg(format!("{SCRIPTS}/pack.mjs")).arg(step).arg(folder).arg(packs))
    }
}

/// Assigns the modules that `parts.json` lists to packs, and lists the packs there instead.
pub fn plan(folder: &Path) -> Result<Packs> {
    let list = folder.join("parts.json");
    let parts: BTreeMap<String, Vec<String>> =
        serde_json::from_slice(&files::read(&list)?).context("cannot read parts.json")?;
    let mut users: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (part, modules) in &parts {
        modules.iter().for_each(|module| _ = users.entry(module).or_default().insert(part));
    }
    let mut packs: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut packs_of: BTreeMap<&str, BTreeSet<String>> =
        parts.keys().map(|part| (part.as_str(), BTreeSet::new())).collect();
    for (module, users) in users {
        let file = fs::metadata(folder.join(module)).with_context(|| format!("cannot read {module}"))?;
        let name = format!("{}.wasm", names::pack_of(&users, file.len()));
        packs.entry(name.clone()).or_default().push(module.to_owned());
        users.iter().for_each(|part| _ = packs_of.entry(part).or_default().insert(name.clone()));
    }
    let figure_packs = figure_check::PARTS.iter().flat_map(|part| &packs_of[part]);
    let figure_modules = BTreeSet::from_iter(figure_packs.flat_map(|pack| &packs[pack]));
    let contents = figure_modules.iter().map(|module| files::read(&folder.join(module)));
    figure_check::ensure_no_runner(&contents.collect::<Result<Vec<_>>>()?)?;
    files::write(&list, serde_json::json!(packs_of).to_string().as_bytes())?;
    Ok(Packs(packs))
}
