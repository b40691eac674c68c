//! Prebuilt programs from conda-forge, on machines that have `micromamba`. Every caller has another source too.

use std::path::Path;

use anyhow::{Context, Result};

use crate::command;

/// Installs a package. Its programs are then in `prefix/bin` below `folder`.
pub fn install(package: &str, version: &str, folder: &Path) -> Result<()> {
    let mut create = command::new(command::find("micromamba").context("there is no micromamba")?);
    println!("installing {package} {version} from conda-forge into the tools folder (about 1 min)");
    create.args(["create", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    command::run_quietly(create.arg(folder.join("prefix")).arg(format!("{package}={version}")))
}
