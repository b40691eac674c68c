//! Programs that belong to the system: a C compiler, Node, Chromium.
//!
//! On Debian and Ubuntu they are installed when they are missing and that is allowed; elsewhere a sentence names them.

use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};

use anyhow::{Context, Result, bail};

use crate::{command, workspace};

/// Stages run side by side. apt-get refuses to run twice at once, and a program that is still being installed can
/// already be on the `PATH`, so the lock covers the search too.
fn one_stage_at_a_time() -> MutexGuard<'static, ()> {
    static INSTALLING: Mutex<()> = Mutex::new(());
    INSTALLING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Node and npm are there, and new enough.
pub fn ensure_node() -> Result<()> {
    let _lock = one_stage_at_a_time();
    if !node_is_usable()? {
        apt_install("Node and npm", &["nodejs", "npm"])?;
    }
    if node_is_usable()? {
        return Ok(());
    }
    bail!(
        "Node {} or newer with npm is needed, and the one here is older: install it from nodejs.org or your system",
        workspace::tool_version("node-min")?
    )
}

/// Whether a Node that is new enough can be started, with npm.
pub fn node_is_usable() -> Result<bool> {
    let minimum: u32 = workspace::tool_version("node-min")?.parse().context("node-min is a number")?;
    let Ok(version) = command::capture(command::new("node").arg("--version")) else {
        return Ok(false);
    };
    let major = version.text.trim().trim_start_matches('v').split('.').next().and_then(|n| n.parse::<u32>().ok());
    Ok(major.is_some_and(|major| major >= minimum) && command::find("npm").is_some())
}

/// The path of a Chromium or Chrome. Its headless shell is taken first: that opens pages without a window around them.
pub fn chromium() -> Result<PathBuf> {
    let _lock = one_stage_at_a_time();
    if let Some(found) = find_chromium() {
        return Ok(found);
    }
    // Not every distribution packages the shell.
    apt_install("Chromium", &["chromium-headless-shell", "fonts-noto-core"])
        .or_else(|_| apt_install("Chromium", &["chromium", "fonts-noto-core"]))?;
    find_chromium().context("Chromium was installed, yet no chromium is on the PATH")
}

fn find_chromium() -> Option<PathBuf> {
    ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]
        .into_iter()
        .find_map(command::find)
        .or_else(|| {
            let folder = |variable: &str| std::env::var_os(variable).map(PathBuf::from);
            chrome_locations(std::env::consts::OS, folder).into_iter().find(|file| file.is_file())
        })
}

/// Where installers put Chrome on systems that do not add it to the `PATH`. `folder` reads an environment variable.
fn chrome_locations(os: &str, folder: impl Fn(&str) -> Option<PathBuf>) -> Vec<PathBuf> {
    let (folders, programs) = match os {
        "macos" => (
            vec![Some(PathBuf::from("/Applications")), folder("HOME").map(|home| home.join("Applications"))],
            ["Google Chrome.app/Contents/MacOS/Google Chrome", "Chromium.app/Contents/MacOS/Chromium"],
        ),
        "windows" => (
            ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].map(folder).into(),
            ["Google/Chrome/Application/chrome.exe", "Microsoft/Edge/Application/msedge.exe"],
        ),
        _ => return Vec::new(),
    };
    programs.iter().flat_map(|program| folders.iter().flatten().map(move |folder| folder.join(program))).collect()
}

/// On Linux, `cc` is there: native builds link with it. Elsewhere Rust's installer asks for the system's linker.
pub fn ensure_c_compiler() -> Result<()> {
    let _lock = one_stage_at_a_time();
    if cfg!(target_os = "linux") && command::find("cc").is_none() {
        apt_install("a C compiler", &["gcc", "libc6-dev"])?;
    }
    Ok(())
}

/// Installs Debian packages, or says what to install.
pub fn install(what: &str, packages: &[&str]) -> Result<()> {
    let _lock = one_stage_at_a_time();
    apt_install(what, packages)
}

fn apt_install(what: &str, packages: &[&str]) -> Result<()> {
    let list = packages.join(" ");
    if command::find("apt-get").is_none() {
        bail!("cannot find {what}: install it with your system's package manager (Debian's name: {list})");
    }
    let prefix = match privilege()? {
        Some(prefix) => prefix,
        None => bail!("cannot find {what}: run `apt-get install {list}` as root, then repeat the command"),
    };
    println!("installing {what} with apt-get: {list} (about 1 min)");
    let apt = |arguments: &[&str]| {
        let mut words = prefix.to_vec();
        words.extend(["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"]);
        words.extend(arguments);
        command::run_quietly(command::new(words[0]).args(&words[1..]))
    };
    if let Err(error) = apt(&["update"]) {
        println!("apt-get update failed, trying with the lists at hand: {error:#}");
    }
    // A new machine may be running its automatic updates.
    let mut arguments = vec!["install", "--yes", "--no-install-recommends", "-o", "DPkg::Lock::Timeout=300"];
    arguments.extend(packages);
    apt(&arguments).with_context(|| format!("cannot install {what}: install {list} by hand, then repeat the command"))
}

/// What to put before a command that needs root: nothing for root, `sudo` where it asks no password.
pub fn privilege() -> Result<Option<&'static [&'static str]>> {
    let user = command::capture(command::new("id").arg("-u"))?;
    if user.text.trim() == "0" {
        return Ok(Some(&[]));
    }
    let sudo = command::find("sudo").is_some()
        && command::capture(command::new("sudo").args(["-n", "true"])).is_ok_and(|tried| tried.success);
    Ok(sudo.then_some(&["sudo", "-n"]))
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::chrome_locations;

    #[test]
    fn chrome_is_looked_for_in_both_application_folders_of_macos() {
        let locations = chrome_locations("macos", |name| (name == "HOME").then(|| "/Users/ada".into()));
        let chrome = "Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
        assert_eq!(locations[..2], [format!("/{chrome}"), format!("/Users/ada/{chrome}")].map(PathBuf::from));
        assert_eq!(chrome_locations("linux", |_| Some("/home/ada".into())), [] as [PathBuf; 0]);
    }

    #[test]
    fn on_windows_a_users_own_chrome_comes_before_edge() {
        let folder = |name: &str| (name != "ProgramFiles").then(|| name.into());
        let expected = [
            "ProgramFiles(x86)/Google/Chrome/Application/chrome.exe",
            "LOCALAPPDATA/Google/Chrome/Application/chrome.exe",
            "ProgramFiles(x86)/Microsoft/Edge/Application/msedge.exe",
            "LOCALAPPDATA/Microsoft/Edge/Application/msedge.exe",
        ];
        assert_eq!(chrome_locations("windows", folder), expected.map(PathBuf::from));
    }
}
