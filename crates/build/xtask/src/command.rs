//! Starting other programs: shown or captured, bounded in time where they may hang.
//!
//! What a program's output means is up to the caller.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::{OnceLock, mpsc};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::{compiler, cpu_time};

/// A folder that comes before the `PATH`, for xtask and for every program that it starts.
static FIRST_ON_PATH: OnceLock<PathBuf> = OnceLock::new();

/// Makes the programs in `folder` hide the system's from now on. Only the first call counts.
pub fn put_first_on_path(folder: PathBuf) {
    FIRST_ON_PATH.get_or_init(|| folder);
}

/// A command that starts at the workspace's root.
pub fn new(program: impl AsRef<OsStr>) -> Command {
    // By itself, `Command` finds only `.exe` files on Windows, and npm is `npm.cmd` there.
    let found = program.as_ref().to_str().filter(|_| cfg!(windows)).and_then(find);
    let mut command = Command::new(found.as_deref().map_or(program.as_ref(), Path::as_os_str));
    command.current_dir(crate::workspace::root());
    compiler::configure(&mut command);
    if let (Some(_), Ok(path)) = (FIRST_ON_PATH.get(), path_with(&[])) {
        command.env("PATH", path);
    }
    command
}

/// The cargo that started xtask, so that a toolchain chosen by the user (`cargo +nightly xtask`) holds for all.
pub fn cargo() -> Command {
    new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// The packages of every native build. Without `--workspace`, Cargo would select only the default members.
pub const PACKAGES: [&str; 2] = ["--quiet", "--workspace"];

/// `cargo test` for [`PACKAGES`].
pub fn cargo_test() -> Command {
    let mut cargo = cargo();
    cargo.arg("test").args(PACKAGES);
    cargo
}

/// Runs with its output on the terminal; an exit status other than 0 is an error.
pub fn run(command: &mut Command) -> Result<()> {
    let status = status(command)?;
    if status.success() {
        return Ok(());
    }
    bail!("{} ended with {status}", describe(command))
}

/// Runs with its output on the terminal and returns how it ended.
pub fn status(command: &mut Command) -> Result<ExitStatus> {
    command.spawn().and_then(cpu_time::wait).with_context(|| format!("cannot start {}", describe(command)))
}

/// What a captured program left behind.
pub struct Captured {
    pub success: bool,
    /// Standard output and standard error, in that order.
    pub text: String,
}

/// Runs without showing anything.
pub fn capture(command: &mut Command) -> Result<Captured> {
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().with_context(|| format!("cannot start {}", describe(command)))?;
    let stdout = child.stdout.take().expect("stdout is piped above");
    let stderr = child.stderr.take().expect("stderr is piped above");
    let (output, errors) = cpu_time::join(|| read_all(stdout), || read_all(stderr));
    let status = cpu_time::wait(child).with_context(|| format!("cannot wait for {}", describe(command)))?;
    Ok(Captured { success: status.success(), text: output? + &errors? })
}

fn read_all(mut pipe: impl Read) -> Result<String> {
    let mut bytes = Vec::new();
    pipe.read_to_end(&mut bytes).context("cannot read a program's output")?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// Runs without showing anything; an error shows the last lines of what the program said.
pub fn run_quietly(command: &mut Command) -> Result<()> {
    let captured = capture(command)?;
    if captured.success {
        return Ok(());
    }
    bail!("{} failed:\n{}", describe(command), last_lines(&captured.text, 20))
}

/// Runs and returns its standard output and how it ended; each line for which `shown` holds is printed at once.
///
/// Standard error goes to the terminal.
pub fn watch(command: &mut Command, mut shown: impl FnMut(&str) -> bool) -> Result<Captured> {
    let described = describe(command);
    let mut child = command.stdout(Stdio::piped()).spawn().with_context(|| format!("cannot start {described}"))?;
    let mut text = String::new();
    let output = BufReader::new(child.stdout.take().expect("stdout is piped above"));
    for line in output.split(b'\n') {
        let line = line.with_context(|| format!("cannot read what {described} says"))?;
        let line = String::from_utf8_lossy(&line);
        if shown(&line) {
            println!("  {line}");
        }
        text.push_str(&line);
        text.push('\n');
    }
    let status = cpu_time::wait(child).with_context(|| format!("cannot wait for {described}"))?;
    Ok(Captured { success: status.success(), text })
}

/// Runs quietly and ends the program when it takes longer than `limit`.
pub fn run_within(command: &mut Command, limit: Duration) -> Result<()> {
    let described = describe(command);
    let mut child = command
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot start {described}"))?;
    let mut stderr = child.stderr.take().expect("stderr is piped above");
    let (sender, receiver) = mpsc::channel();
    std::thread::spawn(move || {
        let mut text = String::new();
        // A program that says something unreadable is judged by its exit status alone.
        let _unreadable = stderr.read_to_string(&mut text);
        // The receiver is gone when the limit has passed.
        let _late = sender.send(text);
    });
    let Ok(text) = receiver.recv_timeout(limit) else {
        child.kill().with_context(|| format!("cannot end {described}"))?;
        child.wait().with_context(|| format!("cannot end {described}"))?;
        bail!("{described} gave no answer in {} s", limit.as_secs());
    };
    let status = cpu_time::wait(child).with_context(|| format!("cannot wait for {described}"))?;
    if status.success() {
        return Ok(());
    }
    bail!("{described} failed: {}", last_lines(&text, 3))
}

/// The full path of `program` when it is on the `PATH`.
pub fn find(program: &str) -> Option<PathBuf> {
    find_in(search_path(), program, std::env::consts::OS)
}

fn search_path() -> Vec<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    FIRST_ON_PATH.get().cloned().into_iter().chain(std::env::split_paths(&path)).collect()
}

fn find_in(folders: impl IntoIterator<Item = PathBuf>, program: &str, os: &str) -> Option<PathBuf> {
    // Node for Windows also ships a shell script named `npm`, which Windows cannot start.
    let suffixes: &[&str] = if os == "windows" { &[".exe", ".cmd", ".bat"] } else { &[""] };
    let candidates = |folder: PathBuf| suffixes.iter().map(move |suffix| folder.join(format!("{program}{suffix}")));
    folders.into_iter().flat_map(candidates).find(|file| file.is_file())
}

/// `PATH` with `folders` before everything else.
pub fn path_with(folders: &[&Path]) -> Result<std::ffi::OsString> {
    let all = folders.iter().map(|folder| folder.to_path_buf()).chain(search_path());
    std::env::join_paths(all).context("a folder's name holds the separator of PATH")
}

/// The last `count` lines of `text`.
pub fn last_lines(text: &str, count: usize) -> String {
    let lines: Vec<&str> = text.trim_end().lines().collect();
    lines[lines.len().saturating_sub(count)..].join("\n")
}

/// The program and its first arguments, for a message.
pub fn describe(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or(command.get_program());
    let mut text = program.to_string_lossy().into_owned();
    for argument in command.get_args().take(6) {
        text.push(' ');
        text.push_str(&argument.to_string_lossy());
    }
    format!("`{text}`")
}

#[cfg(test)]
mod tests {
    use super::find_in;
    use crate::{files, tool_cache};

    #[test]
    fn programs_are_found_under_the_names_that_the_system_can_start() {
        let root = std::env::temp_dir().join(format!("logarium-path-{}", std::process::id()));
        for file in ["a/npm", "a/npm.cmd", "a/git/readme", "b/npm.exe", "b/node.cmd", "b/node.exe", "b/git"] {
            files::write(&root.join(file), b"").unwrap();
        }
        let cases = [
            ("windows", "npm", Some("a/npm.cmd")),
            ("windows", "node", Some("b/node.exe")),
            ("windows", "git", None),
            ("linux", "npm", Some("a/npm")),
            ("linux", "git", Some("b/git")),
            ("macos", "node", None),
        ];
        for (os, program, expected) in cases {
            let found = find_in([root.join("a"), root.join("b")], program, os);
            assert_eq!(found, expected.map(|file| root.join(file)), "{program} on {os}");
        }
        tool_cache::remove(&root).unwrap();
    }
}
