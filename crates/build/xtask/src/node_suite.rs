//! Commands for the test programs that run in Node. They find the site and the browser in their environment.

use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};

use crate::{chromium, node, npm, orphans};

/// A program that tests the site in the folder `site`.
pub fn plain(script: &str, site: &Path) -> Result<Command> {
    ensure!(site.is_dir(), "{} is missing: run `cargo xtask build` first, or add --dev", site.display());
    node::ensure()?;
    let mut node = orphans::adopting("node")?;
    node.arg(script).env("LOGARIUM_DIST", site);
    Ok(node)
}

/// A program that also needs Playwright and Chromium.
pub fn browser(script: &str, site: &Path) -> Result<Command> {
    let mut node = plain(script, site)?;
    npm::ensure_dev_packages()?;
    node.env("LOGARIUM_CHROMIUM", chromium::ensure()?);
    Ok(node)
}
