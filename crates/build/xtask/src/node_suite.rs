//! Commands for the test programs that run in Node. They find the site and the browser in their environment.

use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};

use crate::{chromium, node, npm, orphans};

/// A program that tests the site in the folder `site`. `arguments` are Node's options and the script.
pub fn plain(arguments: &[&str], site: &Path) -> Result<Command> {
    ensure!(site.is_dir(), "{} is missing: run `cargo xtask build` first, or add --dev", site.display());
    node::ensure()?;
    let mut node = orphans::adopting("node")?;
    node.args(arguments).env("LOGARIUM_DIST", site);
    Ok(node)
}

/// A program that also needs Playwright and Chromium.
pub fn browser(arguments: &[&str], site: &Path) -> Result<Command> {
    let mut node = plain(arguments, site)?;
    npm::ensure_dev_packages()?;
    node.env("LOGARIUM_CHROMIUM", chromium::ensure()?);
    Ok(node)
}
