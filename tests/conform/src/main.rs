//! `conform PATH...`: replays recordings of Kafka and its clients and reports the first differences.

use std::{path::PathBuf, process::ExitCode};

use conform::Search;

const USAGE: &str = "usage: conform PATH... [--json] [--no-search | --pin]
  PATH         a recording (.json, .jsonl), or a folder of recordings
  --json       print the results as one JSON document instead of text
  --no-search  replay each recording once, with its pinned draw if it has one, as the tests do
  --pin        ignore the pinned draws, search again, and write the winning draws to draws.json";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (options, paths): (Vec<String>, Vec<String>) =
        arguments.into_iter().partition(|argument| argument.starts_with('-'));
    let has = |name: &str| options.iter().any(|option| option == name);
    if has("--help") || has("-h") {
        println!("{USAGE}");
        return ExitCode::SUCCESS;
    }
    if let Some(unknown) = options.iter().find(|option| !["--json", "--no-search", "--pin"].contains(&option.as_str()))
    {
        return refuse(&format!("unknown option {unknown}"));
    }
    if paths.is_empty() {
        return refuse("name at least one file or folder of recordings");
    }
    let search = match (has("--no-search"), has("--pin")) {
        (false, false) => Search::AsNeeded,
        (true, false) => Search::Never,
        (false, true) => Search::Afresh,
        (true, true) => return refuse("--pin has to search, so it cannot be combined with --no-search"),
    };
    let paths: Vec<PathBuf> = paths.iter().map(PathBuf::from).collect();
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
    if has("--json") {
        println!("{:#}", report.to_json());
    } else {
        println!("{report}");
    }
    if is_ok { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn refuse(reason: &str) -> ExitCode {
    eprintln!("{reason}\n{USAGE}");
    ExitCode::from(2)
}
