//! `build`: writes the site to `dist/` and prints its sizes. `site.rs` puts the files together.

use anyhow::Result;

use crate::effort::Effort;
use crate::{budget, node, npm, progress, site, wasm_target, workspace};

/// Runs `build [--dev]`.
pub fn run(dev: bool) -> Result<()> {
    progress::during("the build", || if dev { development() } else { release().map(drop) })
}

/// Builds the development site, which compiles quickly and has no size budget.
pub fn development() -> Result<()> {
    node::ensure()?;
    let folder = workspace::dev_site();
    site::assemble(wasm_target::ensure()?, Effort::Develop, &folder)?;
    println!("the development site is in {}", folder.display());
    Ok(())
}

/// Builds the site for publishing and prints its sizes. Returns the exceeded budgets, which only `test` enforces.
pub fn release() -> Result<Vec<String>> {
    // The command line imports two of these packages, and `npm pack` puts them into the tarball.
    npm::ensure_dev_packages()?;
    let dist = workspace::dist();
    let (site, visits) = site::assemble(wasm_target::ensure()?, Effort::Publish, &dist)?;
    println!("the site is in {}", dist.display());
    let exceeded = budget::check(&site, &visits)?;
    if !exceeded.is_empty() {
        println!("warning: over budget: {}", exceeded.join("; "));
    }
    Ok(exceeded)
}
