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

use std::process::ExitCode;

use anyhow::{Result, bail};

const HELP: &str = "\
Usage: cargo xtask COMMAND

  serve [--port N]    Serve a development build and reload the page after every edit.
                      Needs neither Node nor a browser.
  build               Build the optimized site into dist/ and print its sizes.
  build --dev         Build the development site into target/dev/.
  shots [LESSON...]   Draw lesson steps on a contact sheet, without building wasm.
  pictures [--dev] [NAME...]
                      Regenerate the pictures in docs/ from dist/, or from the development build.
  test                Run every check, with a tenth of the random seeds. This is what CI runs.
  test native --all-seeds
                      Run the Rust tests with all their random seeds.
  test --quick        Run the checks that untested edits can affect, without the release build.
  test STAGE... [--dev] [FILTER...] [-- ARGUMENT...]
                      Run some stages: format, scripts, lints, docs, native, types, site, \"web lints\",
                      trunk, wasm, outside, released, package, browser, firefox, webkit. --dev tests
                      the development build instead of dist/. A FILTER selects tests by name.
                      ARGUMENTs go to the stage's test runner.
  test hosts          Build and open the examples for MkDocs and other hosts. Not part of the full test.
  bench               Compare first visits, long tasks, frame rates and the engine's speed and memory with the
                      last release. This takes at most 20 minutes once both sites are built.
  bench [--visits | --smoothness | --simulation]
                      Run one of those three parts.
  bench [--engine | --engine-times | --functions | --api | --frames | --article | --keys]
                      Measure the engine's targets, its times, the partitioners, assignors and clients,
                      the JavaScript API, frames, the example article or the key lab.
  bench --all         Run every part (a few hours).
  fuzz [--seeds N]    Run random commands, scenarios and faults on all cores (2000 seeds by default).
                      --from SEED starts there, --only KIND runs one kind, --case FILE replays a case.
                      --jobs N uses N processes.
  conform PATH...     Replay recordings of real brokers and clients and count the matches.
                      --pin rewrites the pinned draws of group recordings. --json prints JSON.
  mutants [--all]     Check that deliberately broken engines fail the group recordings.
  differential [--client java|librdkafka|share] [--sequences N] [--seed N] [--no-shrink] [--record FILE...]
                      Compare the simulator with a real Kafka on random sequences. Needs Maven and a JDK.
                      It runs 100 by default. Seeds count up from --seed, or from the clock.
                      --libraries records the client libraries again. Also: --kind, --reruns, --at-once, --folder.
  types               Regenerate web/logarium.d.ts and the JSON Schemas from the Rust types.
  licenses            Regenerate static/licenses.txt after a bundled dependency or font has changed.
  setup               Install every tool now, so that later commands need no network.
  clean [--tools]     Delete build output. With --tools, also delete the installed tools.
  pages DIR           Write the site into DIR. Trunk calls this.
  help                Show this text.

Environment:
  LOGARIUM_TOOLS            Where tools are kept. The default is the user's cache folder.
  LOGARIUM_WASM_TOOLCHAIN   Where the wasm target comes from: rustup or debian.
  LOGARIUM_PREBUILT_SITE    A built site, which `pages` copies instead of building one.

docs/reference/performance.md has the build times. See docs/contributing/development.md for details.";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match run(&arguments) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &[String]) -> Result<ExitCode> {
    let (name, rest) = match arguments.split_first() {
        Some((name, rest)) => (name.as_str(), rest),
        None => ("help", &[][..]),
    };
    if ["serve", "build", "shots", "pictures", "test", "bench", "fuzz", "conform", "mutants", "differential"]
        .contains(&name)
    {
        system::ensure_c_compiler()?;
    }
    match name {
        "serve" => serve::run(rest)?,
        "build" => build::run(rest)?,
        "shots" => return shots::run(rest),
        "pictures" => pictures::run(rest)?,
        "test" => return test::run(rest),
        "bench" => return bench::run(rest),
        "fuzz" => return fuzz::run(rest),
        "conform" => return conform::run(rest),
        "mutants" => return mutants::run(rest),
        "differential" => return differential::run(rest),
        "types" => types::run(rest)?,
        "licenses" => licenses::run(rest)?,
        "setup" => setup::run(rest)?,
        "clean" => clean::run(rest)?,
        "pages" => site::run(rest)?,
        test::timings::RUNNER => return test::timings::run_program(rest),
        #[cfg(target_os = "linux")]
        orphans::ADOPTER => return orphans::run(rest),
        "help" | "--help" | "-h" => println!("{HELP}"),
        program if compiler::is_compiler(program) => return compiler::run(program, rest),
        other => bail!("unknown command {other:?}; see `cargo xtask help`"),
    }
    Ok(ExitCode::SUCCESS)
}
