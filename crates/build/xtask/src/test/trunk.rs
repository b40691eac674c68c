//! The `trunk` stage: `trunk build` makes the same site as `cargo xtask build`, and `trunk serve` serves it.

mod server;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use super::options::Options;
use super::report::Count;
use crate::{command, cpu_time, files, trunk, workspace};
use server::Server;

/// Runs one test for each of the two commands.
pub fn run(_: &Options) -> Result<Count> {
    let site = workspace::dist();
    ensure!(site.is_dir(), "dist/ is missing: run `cargo xtask build` first");
    let program = trunk::ensure()?;

    // Both hooks may wait for another stage to release Cargo's lock, so they wait together.
    let (built, served) = cpu_time::join(|| check_build(&program, &site), || check_serve(&program, &site));
    let mut count = Count::default();
    for (name, result) in [("build", built), ("serve", served)] {
        count += Count::one(result.is_ok());
        if let Err(error) = result {
            eprintln!("FAILED trunk {name}: {error:#}");
        }
    }
    Ok(count)
}

/// Builds the site with Trunk and compares every file with `ours`.
fn check_build(program: &Path, ours: &Path) -> Result<()> {
    let theirs = workspace::web_target().join("trunk");
    let mut build = command::new(program);
    command::run(build.args(["build", "--release", "--offline", "--dist"]).arg(&theirs).env_remove("NO_COLOR"))?;
    let files: BTreeSet<String> = files::relative(ours)?.into_iter().chain(files::relative(&theirs)?).collect();
    let differs = |file: &&String| fs::read(ours.join(file)).ok() != fs::read(theirs.join(file)).ok();
    let different: Vec<&String> = files.iter().filter(differs).collect();
    ensure!(different.is_empty(), "these files differ between Trunk's site and dist/: {different:?}");
    Ok(())
}

/// Requests the page and its module from `trunk serve`.
fn check_serve(program: &Path, site: &Path) -> Result<()> {
    let server = Server::start(program, site)?;
    let files = files::relative(site)?;
    let asset = |name: &str| {
        let path = files.iter().find(|file| file.starts_with("assets/") && file.ends_with(name));
        path.with_context(|| format!("the site has no {name}"))
    };

    let page = String::from_utf8(server.get("", "text/html")?)?;
    ensure!(page.contains(asset("/main.js")?), "the page does not load the app");
    ensure!(page.contains(".well-known/trunk/ws"), "the page lacks Trunk's script for reloading");
    ensure!(!page.contains("Content-Security-Policy"), "the page's policy blocks Trunk's script for reloading");

    let module = asset("/main.wasm")?;
    let served = server.get(module, "application/wasm")?;
    ensure!(served == files::read(&site.join(module))?, "{module} differs from the file in dist/");
    Ok(())
}
