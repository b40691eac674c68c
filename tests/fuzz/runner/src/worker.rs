//! Runs jobs in a child process, so that an endless loop inside one queue entry can be noticed and ended.

use std::io::{BufRead, BufReader, Write};
use std::panic::catch_unwind;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::Duration;

use serde_json::Value;

/// The error of a job that timed out.
pub const ENDLESS: &str = "it does not end";

/// Runs a seed, and panics where a rule is broken.
type Rules = fn(u64);

/// The kinds of runs, by name.
pub const KINDS: [(&str, Rules); 5] = [
    ("commands", fuzz::commands::run),
    ("clusters", fuzz::run),
    ("transactions", fuzz::transactions::run),
    ("groups", fuzz::groups::run),
    ("code", crate::code::run),
];

/// The child's side: reads a job from each line, either `[KIND, SEED]` or a case. It answers each with one line, which
/// is empty unless the job panicked.
pub fn serve() {
    std::panic::set_hook(Box::new(|panic| print!("{}", panic.to_string().replace('\n', " "))));
    for line in std::io::stdin().lines().map_while(Result::ok) {
        // The hook has printed the failure.
        let _ = catch_unwind(|| {
            let job: Value = serde_json::from_str(&line).expect("a job is JSON");
            match (KINDS.iter().find(|(name, _)| job[0] == *name), job[1].as_u64()) {
                (Some((_, rules)), Some(seed)) => rules(seed),
                _ => drop(fuzz::commands::replay(&job)),
            }
        });
        println!();
    }
}

/// The parent's side. It starts a new child when the last one has died or was killed.
#[derive(Default)]
pub struct Worker {
    child: Option<(Child, Receiver<String>)>,
}

impl Worker {
    /// Runs a job; the error says how it failed.
    pub fn run(&mut self, job: &Value, timeout: Duration) -> Result<(), String> {
        let (child, lines) = self.child.get_or_insert_with(spawn);
        let input = child.stdin.as_mut().expect("the worker's input is a pipe");
        let sent = input.write_all(format!("{job}\n").as_bytes()).map_err(|_| RecvTimeoutError::Disconnected);
        match sent.and_then(|()| lines.recv_timeout(timeout)) {
            Ok(line) if line.is_empty() => Ok(()),
            Ok(failure) => Err(failure),
            Err(error) => {
                self.stop();
                Err(if error == RecvTimeoutError::Timeout { ENDLESS } else { "the process died" }.to_string())
            }
        }
    }

    fn stop(&mut self) {
        if let Some((mut child, _)) = self.child.take() {
            // It may have died already.
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.stop();
    }
}

fn spawn() -> (Child, Receiver<String>) {
    let program = std::env::current_exe().expect("the program knows its path");
    let child = Command::new(program).arg("--worker").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
    let mut child = child.expect("a worker starts");
    let output = BufReader::new(child.stdout.take().expect("the worker's output is a pipe"));
    let (sender, lines) = channel();
    std::thread::spawn(move || output.lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
    (child, lines)
}
