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
pub mod paste;
mod pattern;
mod perf_test;
pub mod place;
mod process;
mod producer;
mod properties;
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
use secrets::Dropped;

pub use complete::complete;
pub use describe::{describe_partition_line, describe_topic};
pub use input::Input;
pub use process::Process;
pub use shell::{Activity, Awaited, Files, Job, Progress, Shell, without_secrets};
pub use tool::Tool;

/// What a command line asks for: a tool and its arguments, quotes removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invocation {
    /// Which tool.
    pub tool: Tool,
    /// The words after its name.
    pub arguments: Vec<String>,
    /// What it reads besides: lines that were typed after the command, and files.
    pub input: Input,
}

/// What a command left on the screen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Printed {
    /// The exit status; 0 is success.
    pub exit: i32,
    /// Standard output, each line ended by a line feed.
    pub stdout: String,
    /// Standard error, each line ended by a line feed. Log lines of the tools are left out.
    pub stderr: String,
    /// Where both streams took turns: a piece of standard error that ends at the second number of bytes was
    /// written when standard output had the first number of bytes. Without turns standard output came first.
    pub turns: Vec<(usize, usize)>,
}

impl Printed {
    /// Writes to standard output.
    pub(crate) fn out(&mut self, text: &str) {
        self.stdout.push_str(text);
    }

    /// Writes to standard error, after everything that was written before.
    pub(crate) fn err(&mut self, text: &str) {
        self.stderr.push_str(text);
        self.turns.push((self.stdout.len(), self.stderr.len()));
    }

    /// What was written, in order; true is standard error.
    pub fn parts(&self) -> Vec<(bool, &str)> {
        let mut parts = Vec::new();
        let (mut out, mut err) = (0, 0);
        for (out_end, err_end) in &self.turns {
            parts.push((false, &self.stdout[out..*out_end]));
            parts.push((true, &self.stderr[err..*err_end]));
            (out, err) = (*out_end, *err_end);
        }
        parts.push((false, &self.stdout[out..]));
        parts.push((true, &self.stderr[err..]));
        parts.retain(|(_, text)| !text.is_empty());
        parts
    }

    /// Both streams as a terminal shows them.
    pub fn text(&self) -> String {
        self.parts().into_iter().map(|(_, text)| text).collect()
    }
}

/// Whether a command would now wait for lines to be typed: its tool reads them and takes its arguments.
pub fn waits_for_lines(invocation: &Invocation) -> bool {
    let Invocation { tool, arguments, input } = invocation;
    input.lines.is_empty() && tool.waits_for_lines(arguments, input)
}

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

/// Runs a tool with arguments that are already split. Secrets are dropped, and a last line on standard error names
/// them.
pub fn invoke<O: Observer>(timeline: &mut Timeline<O>, invocation: &Invocation) -> Printed {
    // The topics of time 0 exist once the cluster has started. These two tools come before that.
    if timeline.moment().sequence == 0 && !matches!(invocation.tool, Tool::Storage | Tool::ServerStart) {
        timeline.advance_to(engine::Time::ZERO);
    }
    let mut dropped = Dropped::default();
    let arguments = scrub::arguments(invocation, &mut dropped);
    let mut printed = run_tool(timeline, invocation.tool, &arguments, &invocation.input);
    if let Some(notice) = dropped.notice() {
        printed.err(&format!("{notice}\n"));
    }
    printed
}

fn run_tool<O: Observer>(timeline: &mut Timeline<O>, tool: Tool, arguments: &[String], input: &Input) -> Printed {
    match tool {
        Tool::Topics => topics::run(timeline, arguments),
        Tool::Configs => configs::run(timeline, arguments, input),
        Tool::ConsoleProducer => console_producer::run(timeline, arguments, input),
        Tool::ConsoleConsumer => console_consumer::start(timeline, arguments, input).wait(timeline),
        Tool::ProducerPerfTest => perf_test::producer::run(timeline, arguments, input),
        Tool::ConsumerPerfTest => perf_test::consumer::start(timeline, arguments, input).wait(timeline),
        Tool::Kcat => kcat::start(timeline, arguments, input).wait(timeline),
        Tool::GetOffsets => get_offsets::run(timeline, arguments),
        Tool::LeaderElection => leader_election::run(timeline, arguments, input),
        Tool::ReassignPartitions => reassign::run(timeline, arguments, input),
        Tool::LogDirs => log_dirs::run(timeline, arguments),
        Tool::DeleteRecords => delete_records::run(timeline, arguments, input),
        Tool::DumpLog => dump_log::run(timeline, arguments),
        Tool::Transactions => transactions::run(timeline, arguments),
        Tool::ConsumerGroups => consumer_groups::run(timeline, arguments, input),
        Tool::Groups => groups::run(timeline, arguments),
        Tool::ShareGroups => share_groups::run(timeline, arguments),
        Tool::Features => features::run(timeline, arguments),
        Tool::Storage => storage::run(timeline, arguments),
        Tool::ServerStart => storage::start_server(timeline, arguments),
        Tool::Later(name) => Printed {
            exit: 1,
            stderr: format!("{name} is not simulated. Try another tool, such as kafka-topics.sh.\n"),
            ..Printed::default()
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_streams_are_told_in_the_order_of_writing() {
        let mut printed = Printed::default();
        printed.err("w\n");
        printed.out("a\n");
        printed.err("x\n");
        printed.err("y\n");
        printed.out("b\n");
        printed.stderr.push_str("z\n");
        assert_eq!(printed.text(), "w\na\nx\ny\nb\nz\n");
        assert_eq!(printed.parts()[0], (true, "w\n"));
        assert_eq!(Printed { stdout: "a".into(), stderr: "b".into(), ..Printed::default() }.text(), "ab");
    }
}
