//! Programs that belong to the system: a C compiler, browsers and other Debian packages.
//!
//! On Debian and Ubuntu they are installed when they are missing and that is allowed; elsewhere a sentence names them.

use std::fs;
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};

use anyhow::{Context, Result, bail};

use crate::command;

/// Stages run side by side. apt-get refuses to run twice at once.
fn one_stage_at_a_time() -> MutexGuard<'static, ()> {
    static INSTALLING: Mutex<()> = Mutex::new(());
    INSTALLING.lock().unwrap_or_else(PoisonError::into_inner)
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

/// Whether the system is this distribution, such as `debian`, or one that is derived from it.
pub fn is_like(distribution: &str) -> bool {
    fs::read_to_string("/etc/os-release").is_ok_and(|text| names(&text, distribution))
}

fn names(os_release: &str, distribution: &str) -> bool {
    let values = os_release.lines().filter_map(|line| line.strip_prefix("ID=").or(line.strip_prefix("ID_LIKE=")));
    values.flat_map(|value| value.trim_matches('"').split(' ')).any(|name| name == distribution)
}

/// A snap has its own `/tmp`, so it cannot read the tests' files. Ubuntu's browsers are scripts that start a snap.
pub fn is_snap(program: &Path) -> bool {
    program.starts_with("/snap") || fs::read_to_string(program).is_ok_and(|script| script.contains("/snap/bin/"))
}

#[cfg(test)]
mod tests {
    use super::names;

    #[test]
    fn a_distribution_is_known_by_its_own_name_and_by_those_of_its_parents() {
        assert!(names("NAME=\"Ubuntu\"\nID=ubuntu\nID_LIKE=debian\n", "ubuntu"));
        assert!(names("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", "ubuntu"));
        assert!(!names("VERSION_ID=\"12\"\nID=debian\n", "ubuntu"));
    }
}
