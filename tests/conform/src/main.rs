//! `conform PATH...`: replays recordings of Kafka and its clients and reports the first differences.

use std::{path::PathBuf, process::ExitCode};

use clap::Parser;
use conform::Search;

/// Replays recordings of Kafka and its clients and reports the first differences
#[derive(Parser)]
struct Arguments {
    /// Recordings (.json, .jsonl), or folders of them
    #[arg(required = true)]
    paths: Vec<PathBuf>,
    /// Print the results as one JSON document
    #[arg(long)]
    json: bool,
    /// Replay each recording once, with its pinned draw if it has one, as the tests do
    #[arg(long, conflicts_with = "pin")]
    no_search: bool,
    /// Ignore the pinned draws, search again, and write the winning draws to draws.json
    #[arg(long)]
    pin: bool,
}

fn main() -> ExitCode {
    let Arguments { paths, json, no_search, pin } = Arguments::parse();
    let search = match (no_search, pin) {
        (true, _) => Search::Never,
        (_, true) => Search::Afresh,
        _ => Search::AsNeeded,
    };
    let report = conform::run_with(&paths, search);
    let mut is_ok = report.failed() == 0;
    for path in paths.iter().filter(|path| search == Search::Afresh && path.exists()) {
        match conform::write_pins(path, &report) {
            Ok(file) => eprintln!("wrote {}", file.display()),
            Err(reason) => {
                eprintln!("{reason}");
                is_ok = false;
            }
        }
    }
    if json {
        println!("{:#}", report.to_json());
    } else {
        println!("{report}");
    }
    if is_ok { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
