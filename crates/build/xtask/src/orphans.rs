//! Runs a program below a process that waits for its orphans, so that their CPU time counts as the program's.
//!
//! Chromium does not wait for the process that starts its renderers, which do most of its work. This needs Linux.

use std::process::Command;

use anyhow::Result;

use crate::{command, workspace};

/// The internal command of xtask that does the waiting.
pub const ADOPTER: &str = "run-adopting";

/// As [`command::new`].
pub fn adopting(program: &str) -> Result<Command> {
    if !cfg!(target_os = "linux") {
        return Ok(command::new(program));
    }
    let mut adopter = command::new(workspace::program("xtask")?);
    adopter.args([ADOPTER, program]);
    Ok(adopter)
}

/// Runs [`ADOPTER`].
#[cfg(target_os = "linux")]
pub fn run(arguments: &[String]) -> Result<std::process::ExitCode> {
    use std::time::{Duration, Instant};

    use anyhow::Context;
    use rustix::process::{Pid, WaitOptions, getpid, set_child_subreaper, wait};

    /// An orphan that outlives the program by more than this is not counted.
    const GRACE: Duration = Duration::from_secs(1);

    let (program, arguments) = arguments.split_first().context("the program is missing")?;
    // Where this is denied, only the figure suffers.
    set_child_subreaper(Some(getpid())).ok();
    let child = Command::new(program).args(arguments).spawn().with_context(|| format!("cannot start {program}"))?;
    let status = loop {
        match wait(WaitOptions::empty())? {
            Some((ended, status)) if ended == Pid::from_child(&child) => break status,
            _ => {}
        }
    };
    let end = Instant::now() + GRACE;
    // Waiting fails once no child is left.
    while wait(WaitOptions::NOHANG).is_ok() && Instant::now() < end {
        std::thread::sleep(Duration::from_millis(10));
    }
    Ok(status.exit_status().and_then(|code| u8::try_from(code).ok()).unwrap_or(1).into())
}
