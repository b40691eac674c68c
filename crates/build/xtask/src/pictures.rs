//! `pictures`: regenerates the pictures of the docs from the built site, with `scripts/pictures.mjs`.

use anyhow::Result;

use crate::{build, command, node_suite, progress, workspace};

/// Runs `pictures [--dev] [NAME...]`.
pub fn run(arguments: &[String]) -> Result<()> {
    let site = if arguments.iter().any(|argument| argument == "--dev") {
        progress::during("the build", build::development)?;
        workspace::dev_site()
    } else {
        workspace::dist()
    };
    let names = arguments.iter().filter(|argument| *argument != "--dev");
    command::run(node_suite::browser(&["crates/build/xtask/scripts/pictures.mjs"], &site)?.args(names))?;
    println!("the next build copies the pictures into the site");
    Ok(())
}
