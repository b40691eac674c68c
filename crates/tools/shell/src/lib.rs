//! A small simulated shell around Kafka's tools. It follows bash: see `docs/reference/terminal.md`.
//!
//! ```
//! let mut timeline = engine::Timeline::new(engine::Scenario::empty(1), ()).expect("the scenario is valid");
//! let mut shell = shell::Shell::default();
//! shell.run(&mut timeline, "alias topics='kafka-topics.sh --bootstrap-server localhost:9092'");
//! let printed = shell.run(&mut timeline, "for t in a b; do topics --create --topic $t; done | wc -l");
//! assert_eq!(printed.stdout, "2\n");
//! ```

mod expression;
mod files;
mod interrupt;
mod limits;
pub mod line_editor;
mod parser;
mod patterns;
mod scope;
mod script_lines;
mod session;
mod syntax;

use engine::{Observer, Timeline};
use kafka_tools::{Input, Printed};

pub use files::Files;
pub use session::{Awaited, Job, Shell, is_storable, without_secrets};

/// Runs a text in a new [`Shell`].
pub fn run<O: Observer>(timeline: &mut Timeline<O>, text: &str) -> Printed {
    Shell::default().run(timeline, text)
}

/// The same with files, and with lines that are typed after the text.
pub fn run_with<O: Observer>(timeline: &mut Timeline<O>, text: &str, input: &Input) -> Printed {
    let mut shell = Shell::default();
    if let Err(limit) = input.files.iter().try_for_each(|(name, content)| shell.files_mut().write(name, content)) {
        return Printed { exit: 1, stderr: format!("{limit}\n"), ..Printed::default() };
    }
    let typed: String = input.lines.iter().flat_map(|line| [line, "\n"]).collect();
    shell.run(timeline, &format!("{text}\n{typed}"))
}
