//! Kafka's command-line tools over a simulated cluster: a line in, exactly what the tool prints out.
//!
//! A [`Shell`] runs whole snippets and keeps variables and files. The tools hold no state: the cluster is the
//! timeline's, and what a command changes goes through [`engine::Command`]. Nothing here draws or knows a browser.
//!
//! ```
//! let mut timeline = engine::Timeline::new(engine::Scenario::empty(1), ()).expect("the scenario is valid");
//! let mut shell = console::Shell::default();
//! shell.run(&mut timeline, "alias topics='kafka-topics.sh --bootstrap-server localhost:9092'");
//! let printed = shell.run(&mut timeline, "for t in a b; do topics --create --topic $t; done | wc -l");
//! assert_eq!(printed.stdout, "2\n");
//! ```

mod client;
mod client_options;
mod complete;
mod configs;
mod console_consumer;
mod console_producer;
mod consumer_groups;
mod delete_records;
mod describe;
mod disk;
mod dispatch;
mod dump_log;
mod exception;
mod features;
mod get_offsets;
mod groups;
mod input;
mod java_order;
mod json;
mod kcat;
mod leader_election;
pub mod line_editor;
mod log_dirs;
mod options;
mod pattern;
mod perf_test;
pub mod place;
mod printed;
mod process;
mod producer;
mod progress;
pub mod properties;
mod reassign;
#[cfg(test)]
mod recorded;
mod scrub;
mod settings;
mod share_groups;
mod shell;
mod stop;
mod storage;
mod task;
mod tool;
mod topics;
mod transactions;

use engine::{Observer, Timeline};

pub use complete::complete;
pub use describe::{describe_partition_line, describe_topic};
pub use dispatch::{invoke, start, waits_for_lines};
pub use input::Input;
pub use printed::Printed;
pub use process::Process;
pub use progress::{Activity, Progress};
pub use shell::{Awaited, Files, Job, Shell, is_storable, without_secrets};
pub use tool::{Invocation, Tool};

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
