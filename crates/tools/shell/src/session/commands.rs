//! Finds what a command name stands for and runs it: an alias, a function, a built-in program, a tool or a script.

mod awk;
mod builtins;
mod columns;
mod file_system;
mod flags;
mod grep;
mod help;
mod kafka;
mod lines;
mod printing;
mod sed;
mod test;
mod wrappers;

use std::rc::Rc;

use super::coroutine::Boxed;
use super::interpreter::{Interpreter, Status, flow};
use super::streams::Streams;
use crate::files::base_name;
use crate::interrupt::Interrupt;
use flags::Flags;
pub(super) use kafka::{reads_keyboard, tool};
pub(super) use test::extended_test;

type Program = fn(&mut Call<'_, '_>) -> Status;
/// A program that may take long, or wait for the cluster.
type AsyncProgram = for<'a> fn(&'a mut Call<'_, '_>) -> Boxed<'a, Status>;

/// Names with blanks between them, and what they run.
const PROGRAMS: &[(&str, Program)] = &[
    // Every directory exists, every file is executable, and no job runs in the background.
    (": true mkdir chmod chown wait clear rem REM", |_| Ok(0)),
    ("false", |_| Ok(1)),
    ("help", help::help),
    ("export local declare readonly typeset", builtins::export),
    ("unset", builtins::unset),
    ("set", builtins::set),
    ("alias", builtins::alias),
    ("unalias", builtins::unalias),
    ("read", builtins::read),
    ("shift", builtins::shift),
    ("exit return break continue", builtins::leave),
    ("history", builtins::history),
    ("printenv", builtins::print_variables),
    ("test [", test::test),
    ("echo", printing::echo),
    ("printf", printing::printf),
    ("date", printing::date),
    ("cat less more", file_system::cat),
    ("tee", file_system::tee),
    ("ls", file_system::ls),
    ("cd", file_system::cd),
    ("pwd", file_system::pwd),
    ("touch", file_system::touch),
    ("mktemp", file_system::mktemp),
    ("rm", file_system::rm),
    ("cp mv", file_system::copy),
    ("grep egrep fgrep", grep::grep),
    ("head tail", lines::head_or_tail),
    ("wc", lines::wc),
    ("sort", lines::sort),
    ("uniq", lines::uniq),
    ("tac", lines::tac),
    ("cut", columns::cut),
    ("tr", columns::tr),
    ("paste", columns::paste),
    ("column", columns::column),
    ("sed", sed::sed),
    ("awk gawk", awk::awk),
];

const ASYNC_PROGRAMS: &[(&str, AsyncProgram)] = &[
    ("seq", |call| Box::pin(printing::seq(call))),
    ("sleep", |call| Box::pin(builtins::sleep(call))),
    ("source .", |call| Box::pin(wrappers::source(call))),
    ("eval", |call| Box::pin(wrappers::eval(call))),
];

/// Programs that run another command.
const WRAPPERS: &[(&str, AsyncProgram)] = &[
    ("docker podman nerdctl docker-compose podman-compose", |call| Box::pin(wrappers::docker(call))),
    ("kubectl oc", |call| Box::pin(wrappers::kubectl(call))),
    ("bash sh zsh", |call| Box::pin(wrappers::bash(call))),
    ("sudo env time timeout nohup exec command winpty wsl watch ssh call", |call| Box::pin(wrappers::prefix(call))),
    ("xargs", |call| Box::pin(wrappers::xargs(call))),
];

/// A running program with its arguments and streams.
struct Call<'a, 'b> {
    shell: &'a mut Interpreter<'b>,
    streams: &'a Streams,
    name: &'a str,
    arguments: &'a [String],
}

/// The names of the built-in programs.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let others = ASYNC_PROGRAMS.iter().chain(WRAPPERS).map(|(names, _)| names);
    PROGRAMS.iter().map(|(names, _)| names).chain(others).flat_map(|names| names.split(' '))
}

pub(super) fn is_wrapper(name: &str) -> bool {
    find(WRAPPERS, base_name(name)).is_some()
}

fn find<P: Copy>(table: &[(&str, P)], name: &str) -> Option<P> {
    table.iter().find(|(names, _)| names.split(' ').any(|known| known == name)).map(|(_, program)| *program)
}

/// Runs the command that the first word names.
pub(super) async fn run(shell: &mut Interpreter<'_>, words: &[String], streams: &Streams) -> Status {
    let Some((name, arguments)) = words.split_first() else { return Ok(0) };
    if let Some(text) = shell.scope().aliases.get(name).filter(|_| !shell.running_aliases.contains(name)) {
        let source = format!("{text} \"$@\"");
        shell.running_aliases.push(name.clone());
        let ended = with_arguments(shell, arguments, async |shell| shell.run_source(&source, streams).await).await;
        shell.running_aliases.pop();
        return ended;
    }
    if let Some(body) = shell.scope().functions.get(name).cloned() {
        return with_arguments(shell, arguments, async |shell| flow::command(shell, &body, streams).await).await;
    }
    run_program(shell, words, streams).await
}

/// The same without aliases and functions, as a wrapper does it.
fn run_program<'a>(shell: &'a mut Interpreter<'_>, words: &'a [String], streams: &'a Streams) -> Boxed<'a, Status> {
    Box::pin(dispatch(shell, words, streams))
}

async fn dispatch(shell: &mut Interpreter<'_>, words: &[String], streams: &Streams) -> Status {
    let Some((path, arguments)) = words.split_first() else { return Ok(0) };
    shell.step().await?;
    let name = base_name(path);
    let is_script = (path.contains('/') || path.ends_with(".sh")) && shell.raw_file(path).is_ok();
    let mut call = Call { shell, streams, name, arguments };
    let ended = if is_script {
        wrappers::script(&mut call, path, arguments).await
    } else if let Some(program) = find(PROGRAMS, name) {
        program(&mut call)
    } else if let Some(program) = find(ASYNC_PROGRAMS, name).or_else(|| find(WRAPPERS, name)) {
        program(&mut call).await
    } else if let Some(tool) = tool(path) {
        kafka::run(&mut call, tool).await
    } else {
        return Err(not_found(shell, path));
    };
    match ended {
        Err(Interrupt::Failed(status, message)) => call.complain(&message).map(|()| status),
        other => other,
    }
}

fn not_found(shell: &mut Interpreter<'_>, path: &str) -> Interrupt {
    if base_name(path).starts_with("zookeeper-") {
        shell.note("Kafka 4 runs without ZooKeeper, and the simulated cluster is already running.");
    }
    let name = secrets::redact(path).unwrap_or_else(|| shell.repeatable(path).to_string());
    Interrupt::Failed(127, format!("{name}: command not found"))
}

/// Does `work` as the body of a function: with its own `$1` and so on, its own `local` variables, and `return`.
async fn with_arguments(
    shell: &mut Interpreter<'_>,
    arguments: &[String],
    work: impl AsyncFnOnce(&mut Interpreter<'_>) -> Status,
) -> Status {
    let outer = std::mem::replace(&mut shell.scope_mut().arguments, Rc::from(arguments));
    let shadowed = std::mem::take(&mut shell.shadowed);
    let ended = shell.nested(work).await;
    shell.scope_mut().arguments = outer;
    let locals = std::mem::replace(&mut shell.shadowed, shadowed);
    flow::restore(shell, locals)?;
    match ended {
        Err(Interrupt::Return(status)) => Ok(status),
        other => other,
    }
}

impl Call<'_, '_> {
    /// Reads the arguments. See [`Flags::read`] for `spec`.
    fn flags(&self, spec: &str) -> Result<Flags, Interrupt> {
        Flags::read(spec, self.arguments)
    }

    /// Writes to standard output. The status is that of success, so a program can end with this call.
    fn print(&mut self, text: &str) -> Status {
        self.shell.write(&self.streams.output, text).map(|()| 0)
    }

    fn print_lines(&mut self, lines: &mut dyn Iterator<Item = &str>) -> Status {
        self.print(&lines.flat_map(|line| [line, "\n"]).collect::<String>())
    }

    fn complain(&mut self, message: &str) -> Result<(), Interrupt> {
        self.shell.write(&self.streams.error, &format!("{}: {message}\n", self.name))
    }

    /// The content of a file, or standard input for `-`.
    fn read(&mut self, path: &str) -> Result<String, Interrupt> {
        match path {
            "-" | "/dev/stdin" => Ok(self.shell.read(&self.streams.input, false)),
            path => self.shell.read_file(path),
        }
    }

    /// The lines of all files as one text, or standard input if there are none.
    fn input(&mut self, paths: &[String]) -> Result<String, Interrupt> {
        let mut text = String::new();
        for path in or_standard_input(paths) {
            if !text.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            text.push_str(&self.read(path)?);
        }
        Ok(text)
    }

    /// Runs another command with these streams.
    async fn run(&mut self, words: &[String], streams: &Streams) -> Status {
        self.shell.nested(async |shell| run_program(shell, words, streams).await).await
    }
}

fn or_standard_input(paths: &[String]) -> Vec<&str> {
    if paths.is_empty() { vec!["-"] } else { paths.iter().map(String::as_str).collect() }
}
