//! `cargo xtask`: the commands that build, serve, test and measure Logarium.
//!
//! xtask links no other crate of the workspace, so it still runs when they do not compile.

mod bench;
mod binary;
mod budget;
mod build;
mod chromium;
mod clean;
mod command;
mod compiler;
mod compress;
mod conda;
mod conform;
mod cpu_time;
mod differential;
mod effort;
mod files;
mod fuzz;
mod licenses;
mod mutants;
mod node;
mod node_suite;
mod npm;
mod orphans;
mod pictures;
mod progress;
mod reference;
mod serve;
mod setup;
mod shots;
mod site;
mod snapshot;
mod steps;
mod system;
mod test;
mod tool_cache;
mod trunk;
mod types;
mod wasm;
mod wasm_target;
mod workspace;

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use clap::Parser;

const AFTER_HELP: &str = "\
Environment:
  LOGARIUM_TOOLS           Where tools are kept. The default is the user's cache folder
  LOGARIUM_WASM_TOOLCHAIN  Where the wasm target comes from: rustup or debian
  LOGARIUM_PREBUILT_SITE   A built site, which `pages` copies instead of building one

`cargo xtask COMMAND --help` lists a command's options.
docs/reference/performance.md has the build times. See docs/contributing/development.md for details.";

/// Builds, serves, tests and measures Logarium
#[derive(Parser)]
#[command(bin_name = "cargo xtask", after_help = AFTER_HELP)]
enum Task {
    /// Serve a development build and reload the page after every edit. Needs neither Node nor a browser
    Serve(serve::Arguments),
    /// Build the optimized site into dist/ and print its sizes
    Build {
        /// Build the development site into target/dev/ instead
        #[arg(long)]
        dev: bool,
    },
    /// Draw lesson steps on a contact sheet, without building wasm
    Shots(Forwarded),
    /// Regenerate the pictures in docs/ from dist/
    Pictures {
        /// Use the development build instead
        #[arg(long)]
        dev: bool,
        /// Regenerate only these pictures
        names: Vec<String>,
    },
    /// Run every check as CI does, or some stages, or with --quick the checks that your edits can affect
    Test(test::Arguments),
    /// Compare first visits, long tasks, frame rates and the engine's speed and memory with the reference build
    Bench(bench::Arguments),
    /// Run random commands, scenarios and faults on all cores
    Fuzz(fuzz::Arguments),
    /// Replay recordings of real brokers and clients and count the matches
    Conform(conform::Arguments),
    /// Check that deliberately broken engines fail the group recordings
    Mutants {
        /// Search every recording that differs, instead of a sample
        #[arg(long)]
        all: bool,
    },
    /// Compare the simulator with a real Kafka on random sequences. Needs Maven and a JDK
    Differential(Forwarded),
    /// Regenerate web/logarium.d.ts and the JSON Schemas from the Rust types
    Types,
    /// Regenerate static/licenses.txt after a bundled dependency or font has changed
    Licenses,
    /// Install every tool now, so that later commands need no network
    Setup,
    /// Delete build output
    Clean {
        /// Also delete the installed tools
        #[arg(long)]
        tools: bool,
    },
    /// Write the site into a folder. Trunk calls this
    Pages {
        /// The default is $TRUNK_STAGING_DIR
        folder: Option<PathBuf>,
    },
    #[command(name = test::timings::RUNNER, hide = true)]
    RunTimed(Forwarded),
    #[cfg(target_os = "linux")]
    #[command(name = orphans::ADOPTER, hide = true)]
    RunAdopting(Forwarded),
}

// The arguments of another program, which also answers `--help`.
#[derive(clap::Args)]
#[command(disable_help_flag = true)]
struct Forwarded {
    /// Run the command with --help to list them
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<String>,
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().collect();
    let result = match arguments.as_slice() {
        [_, program, rest @ ..] if compiler::is_compiler(program) => compiler::run(program, rest),
        _ => run(Task::parse()),
    };
    result.unwrap_or_else(|error| {
        eprintln!("error: {error:#}");
        ExitCode::FAILURE
    })
}

fn run(task: Task) -> Result<ExitCode> {
    if task.needs_c_compiler() {
        system::ensure_c_compiler()?;
    }
    match task {
        Task::Serve(arguments) => serve::run(arguments)?,
        Task::Build { dev } => build::run(dev)?,
        Task::Shots(forwarded) => return shots::run(&forwarded.arguments),
        Task::Pictures { dev, names } => pictures::run(dev, &names)?,
        Task::Test(arguments) => return test::run(arguments),
        Task::Bench(arguments) => return bench::run(&arguments),
        Task::Fuzz(arguments) => return fuzz::run(&arguments),
        Task::Conform(arguments) => return conform::run(&arguments),
        Task::Mutants { all } => return mutants::run(all),
        Task::Differential(forwarded) => return differential::run(&forwarded.arguments),
        Task::Types => types::run()?,
        Task::Licenses => licenses::run()?,
        Task::Setup => setup::run()?,
        Task::Clean { tools } => clean::run(tools)?,
        Task::Pages { folder } => site::run(folder)?,
        Task::RunTimed(forwarded) => return test::timings::run_program(&forwarded.arguments),
        #[cfg(target_os = "linux")]
        Task::RunAdopting(forwarded) => return orphans::run(&forwarded.arguments),
    }
    Ok(ExitCode::SUCCESS)
}

impl Task {
    fn needs_c_compiler(&self) -> bool {
        matches!(
            self,
            Self::Serve(_)
                | Self::Build { .. }
                | Self::Shots(_)
                | Self::Pictures { .. }
                | Self::Test(_)
                | Self::Bench(_)
                | Self::Fuzz(_)
                | Self::Conform(_)
                | Self::Mutants { .. }
                | Self::Differential(_)
        )
    }

    /// Parses the words that follow `cargo xtask`.
    #[cfg(test)]
    fn from_words<'a>(words: impl IntoIterator<Item = &'a str>) -> Result<Self> {
        Ok(Self::try_parse_from(std::iter::once("xtask").chain(words))?)
    }
}

#[cfg(test)]
mod tests {
    use super::Task;

    #[test]
    fn the_commands_take_their_documented_options() {
        let lines = "serve --port 9000 --poll; build --dev; pictures a --dev b; mutants --all; clean --tools; pages; \
                     pages out; conform --pin . --json; fuzz --only pictures --case a --seeds 1 --from 2 --jobs 3";
        for line in lines.split(';') {
            assert!(Task::from_words(line.split_whitespace()).is_ok(), "{line}");
        }
        for line in ["serve --port 0", "types now", "conform --json", "biuld"] {
            assert!(Task::from_words(line.split(' ')).is_err(), "{line}");
        }
    }

    #[test]
    fn another_programs_arguments_are_forwarded_unchanged() {
        for line in ["shots --help", "differential --record - --seed 1", "run-timed program -h -- --exact a"] {
            let words = Vec::from_iter(line.split(' '));
            let task = Task::from_words(words.clone()).unwrap();
            let (Task::Shots(forwarded) | Task::Differential(forwarded) | Task::RunTimed(forwarded)) = task else {
                panic!("{line}")
            };
            assert_eq!(forwarded.arguments, words[1..]);
        }
    }
}
