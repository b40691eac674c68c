//! Puts the static site together. `serve`, `build` and Trunk all come through here.
//!
//! [`stage`] makes a site that runs as it is, with its scripts as they were written, and needs no Node. Publishing adds
//! the posters, bundles the scripts and packs the files into the self-contained pages.

mod bundle;
mod bundler;
mod packed;
mod partial;
mod publish;
mod staged;
mod stylesheet;
pub mod visits;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::effort::Effort;
use crate::files;
use crate::steps::Reporter;
use crate::wasm;
use crate::wasm_target::{self, Toolchain};
use crate::workspace;
pub use packed::{is_page as is_self_contained, write_pages as write_self_contained_pages};
pub use staged::{Staged, stage};
use visits::Visits;

/// The environment variable with the folder of a site that `pages` copies instead of building one.
pub const PREBUILT: &str = "LOGARIUM_PREBUILT_SITE";

/// `pages [DIR]`: writes the site into a folder. Trunk calls this with its folder and its profile in the environment.
pub fn run(folder: Option<PathBuf>) -> Result<()> {
    let of_trunk = std::env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let folder = folder.or(of_trunk).context("pages takes a folder, or reads TRUNK_STAGING_DIR")?;
    let built = match std::env::var_os(PREBUILT) {
        Some(prebuilt) => PathBuf::from(prebuilt),
        None => build_for_trunk()?,
    };
    let trunks_page = fs::read_to_string(folder.join("index.html")).unwrap_or_default();
    files::copy_folder(&built, &folder)?;
    // `trunk serve` reloads through an inline script, which our policy would block.
    if let Some(start) = trunks_page.find("<script>")
        && let Some(end) = trunks_page.rfind("</script>")
    {
        let page = staged::without_policy(&files::read_text(&folder.join("index.html"))?);
        let page = page.replace("</body>", &format!("{}</script></body>", &trunks_page[start..end]));
        files::write(&folder.join("index.html"), page.as_bytes())?;
    }
    Ok(())
}

/// Builds the site with the effort that Trunk's profile asks for, and returns its folder.
fn build_for_trunk() -> Result<PathBuf> {
    let is_debug = std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "debug");
    let effort = if is_debug { Effort::Develop } else { Effort::Publish };
    let built = workspace::web_target().join("pages");
    assemble(wasm_target::ensure()?, effort, &built)?;
    Ok(built)
}

/// Builds the whole site into `out`. The previous site stays in place if the build fails.
pub fn assemble(toolchain: Toolchain, effort: Effort, out: &Path) -> Result<(Staged, Visits)> {
    wasm::build(toolchain, effort, Reporter::Terminal)?;
    let mut site = stage(effort, out)?;
    let visits = match effort {
        Effort::Develop => write_self_contained_pages(&site).map(|()| Visits::new())?,
        Effort::Publish => publish::finish(&mut site)?,
    };
    site.move_to(out)?;
    Ok((site, visits))
}
