//! `pictures`: regenerates the pictures of the docs from the built site, with `scripts/pictures.mjs`.

use anyhow::Result;

use crate::{build, command, node_suite, progress, workspace};

/// Runs `pictures [--dev] [NAME...]`.
pub fn run(dev: bool, names: &[String]) -> Result<()> {
    let site = if dev {
        progress::during("the build", build::development)?;
        workspace::dev_site()
    } else {
        workspace::dist()
    };
    command::run(node_suite::browser(&["crates/build/xtask/scripts/pictures.mjs"], &site)?.args(names))?;
    println!("the next build copies the pictures into the site");
    Ok(())
}
