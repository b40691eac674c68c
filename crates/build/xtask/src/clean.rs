//! `clean [--tools]`: removes what the other commands made.
//!
//! It touches nothing of the system: packages that were installed stay.

use anyhow::Result;

use crate::{tool_cache, workspace};

/// Removes the site, screenshots and the target folder, and with `--tools` the tool cache.
pub fn run(tools: bool) -> Result<()> {
    let root = workspace::root();
    let mut folders = vec![root.join("dist"), root.join("tests/browser/artifacts"), root.join("target")];
    if tools {
        folders.push(root.join("node_modules"));
        folders.extend(tool_cache::entries()?);
    }
    for folder in folders.into_iter().filter(|folder| folder.exists()) {
        println!("removing {}", folder.display());
        tool_cache::remove(&folder)?;
    }
    Ok(())
}
