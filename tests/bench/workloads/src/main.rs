//! `workloads CASE [REPEATS]`: measures one case natively, and prints a name and a number on each line.
//!
//! It does not use clap, because it is also compiled in the reference build's workspace, which lacks that crate.

use std::process::ExitCode;
use std::time::Instant;

struct Native(Instant);

impl workloads::Host for Native {
    fn now_ms(&self) -> f64 {
        self.0.elapsed().as_secs_f64() * 1_000.0
    }

    /// The peak resident size; not a number on a system without `/proc`.
    fn peak_bytes(&self) -> f64 {
        let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
        let kib = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.split_whitespace().next()?.parse().ok());
        kib.unwrap_or(f64::NAN) * 1_024.0
    }

    fn report(&self, name: &str, value: f64) {
        println!("{name} {value}");
    }
}

/// This thread's CPU time, on Linux.
fn cpu_ms() -> Option<f64> {
    let text = std::fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    Some(text.split(' ').next()?.parse::<f64>().ok()? / 1e6)
}

fn main() -> ExitCode {
    let case = std::env::args().nth(1).unwrap_or_default();
    let repeats: u32 = std::env::args().nth(2).and_then(|count| count.parse().ok()).unwrap_or(1);
    if (0..repeats).all(|_| workloads::measure(&case, &Native(Instant::now()))) {
        println!("cpu-ms {}", cpu_ms().unwrap_or(f64::NAN));
        return ExitCode::SUCCESS;
    }
    eprintln!("There is no case \"{case}\". Try \"loaded 50\", \"seek\" or \"partitions 6 400 400\".");
    ExitCode::FAILURE
}
