//! Hands an invocation to the code of its tool.

use engine::{Observer, Time, Timeline};

use crate::scrub::Scrubbed;
use crate::{
    Input, Invocation, Printed, Process, Tool, configs, console_consumer, console_producer, consumer_groups,
    delete_records, dump_log, features, get_offsets, groups, kcat, leader_election, log_dirs, perf_test, reassign,
    share_groups, storage, topics, transactions,
};

/// Starts a tool. Secrets in its arguments are dropped, and a line on standard error names them.
pub fn start<O: Observer>(timeline: &mut Timeline<O>, invocation: &Invocation) -> Process {
    let start = match invocation.tool {
        Tool::ConsoleConsumer => console_consumer::start,
        Tool::ConsumerPerfTest => perf_test::consumer::start,
        Tool::Kcat => kcat::start,
        _ => return Process::exited(invoke(timeline, invocation)),
    };
    // The topics of time 0 exist only once the cluster has started.
    if timeline.moment().sequence == 0 {
        timeline.advance_to(Time::ZERO);
    }
    let scrubbed = Scrubbed::new(timeline, invocation);
    let mut process = start(timeline, &scrubbed.arguments, &scrubbed.input);
    if let Some(notice) = scrubbed.notice(timeline, process.exit().unwrap_or(0)) {
        process.warn(&notice);
    }
    process
}

/// Whether a command would now wait for lines to be typed: its tool reads them and takes its arguments.
pub fn waits_for_lines(invocation: &Invocation) -> bool {
    let Invocation { tool, arguments, input } = invocation;
    input.lines.is_empty()
        && match tool {
            Tool::ConsoleProducer => console_producer::takes(arguments, input),
            Tool::Kcat => kcat::takes(arguments, input),
            _ => false,
        }
}

/// Runs a tool with arguments that are already split. Secrets are dropped, and a last line on standard error names
/// them.
pub fn invoke<O: Observer>(timeline: &mut Timeline<O>, invocation: &Invocation) -> Printed {
    // The topics of time 0 exist once the cluster has started. These two tools come before that.
    if timeline.moment().sequence == 0 && !matches!(invocation.tool, Tool::Storage | Tool::ServerStart) {
        timeline.advance_to(Time::ZERO);
    }
    let scrubbed = Scrubbed::new(timeline, invocation);
    let mut printed = run_tool(timeline, invocation.tool, &scrubbed.arguments, &scrubbed.input);
    if let Some(notice) = scrubbed.notice(timeline, printed.exit) {
        printed.err(&notice);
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
