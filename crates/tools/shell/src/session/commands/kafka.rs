//! Starts one of Kafka's tools with the input and the files that its command line names.

use std::collections::BTreeMap;

use kafka_tools::{Input, Invocation, Tool};
use secrets::Dropped;

use super::Call;
use crate::files::base_name;
use crate::interrupt::Interrupt;
use crate::session::coroutine::{Reply, Request, ToolRequest};
use crate::session::interpreter::Status;
use crate::session::masking::mask;
use crate::session::streams::{Sink, Source};

const TYPOGRAPHY_NOTE: &str = "Typographic dashes and quotes were read as -- and plain quotes.";

/// The tool that a path names, on any operating system.
pub(in crate::session) fn tool(path: &str) -> Option<Tool> {
    let name = base_name(path.trim_matches('"'));
    Tool::named(name.strip_suffix(".bat").unwrap_or(name))
}

/// Whether the lines after this command are its input. The console producer takes them even if its options are wrong,
/// so that records are not run as commands.
pub(in crate::session) fn reads_keyboard(invocation: &Invocation) -> bool {
    invocation.tool == Tool::ConsoleProducer || kafka_tools::waits_for_lines(invocation)
}

pub(super) async fn run(call: &mut Call<'_, '_>, tool: Tool) -> Status {
    call.shell.budget.tool_run()?;
    let arguments: Vec<String> = call.arguments.iter().map(|word| without_typography(word)).collect();
    if arguments != call.arguments {
        call.shell.note(TYPOGRAPHY_NOTE);
    }
    let input = Input { lines: Vec::new(), files: named_files(call, &arguments)? };
    let mut invocation = Invocation { tool, arguments, input };
    let reads = match call.streams.input {
        Source::Keyboard => {
            kafka_tools::waits_for_lines(&invocation) || (reads_keyboard(&invocation) && call.shell.has_more_lines())
        }
        Source::Text(_) => tool.reads_lines(),
    };
    let is_attended = call.shell.link.is_interactive && !call.shell.is_unattended;
    let can_prompt = is_attended && tool == Tool::ConsoleProducer && matches!(call.streams.input, Source::Keyboard);
    if reads && (!can_prompt || call.shell.has_more_lines()) {
        let text = match call.streams.input {
            Source::Keyboard => call.shell.read_records(&invocation.arguments),
            Source::Text(_) => call.read("-")?,
        };
        invocation.input.lines = text.lines().map(str::to_string).collect();
    }
    let reads_prompt = can_prompt && invocation.input.lines.iter().all(|line| line.trim().is_empty());
    if reads_prompt {
        invocation.input.lines.clear();
    }
    let is_foreground = is_attended && !matches!(call.streams.output, Sink::Pipe(_));
    let is_in_loop = call.shell.is_in_loop;
    let mut request = Request::Tool(ToolRequest { invocation, is_foreground, reads_prompt, is_in_loop });
    loop {
        let reply = call.shell.request(request).await?;
        if let Reply::Output(printed) | Reply::Exit(printed) = &reply {
            for (is_error, text) in printed.parts() {
                call.shell.write(if is_error { &call.streams.error } else { &call.streams.output }, text)?;
            }
        }
        if let Reply::Exit(printed) = reply {
            return Ok(printed.exit);
        }
        request = Request::Output;
    }
}

/// Blogs turn `--topic "a"` into `–topic “a”`.
fn without_typography(word: &str) -> String {
    let option =
        word.strip_prefix(['–', '—']).filter(|name| name.starts_with(|first: char| first.is_ascii_lowercase()));
    let quoted = word.strip_prefix(['“', '‘']).and_then(|rest| rest.strip_suffix(['”', '’']));
    option.map_or_else(|| quoted.unwrap_or(word).to_string(), |name| format!("--{name}"))
}

/// The files that arguments may stand for, under the paths as they were given.
fn named_files(call: &mut Call<'_, '_>, arguments: &[String]) -> Result<BTreeMap<String, String>, Interrupt> {
    let mut files = BTreeMap::new();
    for word in arguments {
        let attached =
            word.strip_prefix('-').and_then(|option| option.split_once('=').map(|(_, path)| path).or(option.get(1..)));
        let path = attached.unwrap_or(word);
        // A tutorial often writes a file on the host and names it by its path in a container.
        let by_name = || {
            let files = &call.shell.state.files;
            files.names().find(|name| base_name(name) == base_name(path)).and_then(|name| files.get(name))
        };
        let content = match path {
            "/dev/stdin" => call.read(path)?,
            // The tool reports the secrets of the files that it is given.
            _ => match call.shell.raw_file(path).ok().or_else(by_name) {
                Some(content) => {
                    let mut content = content.to_string();
                    call.shell.dropped.scrub_text(&mut content);
                    mask(&content, &mut Dropped::default())
                }
                None => continue,
            },
        };
        call.shell.budget.work(content.len())?;
        files.insert(path.to_string(), content);
    }
    Ok(files)
}
