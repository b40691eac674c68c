//! Compiles test programs without optimization, which a Cargo profile cannot ask for.
//!
//! A profile that optimizes the engine also optimizes the second copy of it that holds its unit tests. That takes
//! minutes, and those tests run for seconds.

use std::path::Path;
use std::process::{Command, ExitCode};

use anyhow::{Context, Result};

/// Makes `cargo` call the compiler through xtask, unless the user has a wrapper of their own.
pub fn install(cargo: &mut Command) {
    if let (None, Ok(xtask)) = (std::env::var_os("RUSTC_WRAPPER"), std::env::current_exe()) {
        cargo.env("RUSTC_WRAPPER", xtask);
    }
}

/// Whether a first argument is the compiler that cargo passes to its wrapper.
pub fn is_compiler(argument: &str) -> bool {
    Path::new(argument).file_stem().is_some_and(|name| name == "rustc")
}

/// Runs the compiler.
pub fn run(compiler: &str, arguments: &[String]) -> Result<ExitCode> {
    let status = Command::new(compiler).args(adjusted(arguments)).status().context("cannot start rustc")?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn adjusted(arguments: &[String]) -> impl Iterator<Item = &str> {
    let is_test = arguments.iter().any(|argument| argument == "--test");
    arguments
        .iter()
        .map(move |argument| if is_test && argument.starts_with("opt-level=") { "opt-level=0" } else { argument })
}

#[cfg(test)]
mod tests {
    use super::adjusted;

    #[test]
    fn only_test_programs_lose_their_optimization() {
        let adjust = |line: &str| {
            let arguments: Vec<String> = line.split(' ').map(String::from).collect();
            Vec::from_iter(adjusted(&arguments)).join(" ")
        };
        assert_eq!(adjust("lib.rs -C opt-level=2 --test"), "lib.rs -C opt-level=0 --test");
        assert_eq!(adjust("lib.rs -C opt-level=1"), "lib.rs -C opt-level=1");
    }
}
