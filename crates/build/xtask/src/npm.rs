//! Installs npm packages: the build's own into the tool cache, and those of `package.json` into `node_modules`.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use anyhow::Result;

use crate::{command, files, node, tool_cache, workspace};

/// Installs the libraries and tools of `package-lock.json`, unless that was already done for this lock file.
pub fn ensure_dev_packages() -> Result<()> {
    ensure_packages("")
}

/// The same for the lock file in a folder of the workspace.
pub fn ensure_packages(folder: &str) -> Result<()> {
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _one_stage_at_a_time = INSTALLING.lock().unwrap_or_else(PoisonError::into_inner);
    node::ensure()?;
    let (lock, folder) = (Path::new(folder).join("package-lock.json"), workspace::root().join(folder));
    let wanted = files::read_text(&workspace::root().join(&lock))?;
    let stamp = folder.join("node_modules/.installed-lock.json");
    if fs::read_to_string(&stamp).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    println!("installing the packages of {}", lock.display());
    let flags = ["--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts", "--include=dev"];
    command::run_quietly(command::new("npm").arg("ci").args(flags).current_dir(folder))?;
    files::write(&stamp, wanted.as_bytes())
}

/// The `node_modules` folder in the tool cache that holds `package`, at the version that `Cargo.toml` names.
///
/// The package must pin its dependencies itself.
pub fn modules_folder(package: &str) -> Result<PathBuf> {
    node::ensure()?;
    let version = workspace::tool_version(package)?;
    Ok(tool_cache::entry(package, &version, |folder| install(package, &version, folder))?.join("node_modules"))
}

/// Puts a package into `node_modules` below `folder`, without running its scripts.
pub fn install(package: &str, version: &str, folder: &Path) -> Result<()> {
    println!("installing {package} {version} from npm (some seconds)");
    node::npm_install(&[format!("{package}@{version}")], folder)
}
