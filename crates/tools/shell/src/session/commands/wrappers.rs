//! Programs that run another command. There is one machine, so containers, hosts and users make no difference.

use super::{Call, Flags, builtins, file_system, tool, with_arguments};
use crate::files::base_name;
use crate::interrupt::Interrupt;
use crate::scope::Options;
use crate::session::interpreter::Status;
use crate::session::streams::Source;
use crate::syntax::is_name;

/// Options of `docker` and `docker compose` that take an argument.
const DOCKER_OPTIONS: &str = "-e --env --env-file -u --user -w --workdir --index -f --file -p --project-name --profile \
    --project-directory --publish -v --volume --mount --name --network --net --link --entrypoint -h --hostname -H --host \
    --context --platform -l --label -m --memory --cpus --add-host --pull --detach-keys";
/// Options of `kubectl` that take an argument.
const KUBECTL_OPTIONS: &str = "-n --namespace -c --container --context --kubeconfig --cluster --user --image --env \
    --restart --overrides -l --labels --pod-running-timeout --request-timeout";
/// The same for the programs that only prefix a command.
const PREFIX_OPTIONS: [(&str, &str); 5] = [
    ("sudo", "-u --user -g --group"),
    ("env", "-u --unset"),
    ("timeout", "-s --signal -k --kill-after"),
    ("watch", "-n --interval"),
    ("ssh", "-i -p -l -o -J -F"),
];

/// Splits off the options before the first operand, each with its argument or an empty one.
fn leading_options<'a>(mut words: &'a [String], with_argument: &str) -> (Vec<(&'a str, &'a str)>, &'a [String]) {
    let takes_argument = |name: &str| with_argument.split_whitespace().any(|known| known == name);
    let mut options = Vec::new();
    while let Some(word) = words.first().filter(|word| word.starts_with('-') && *word != "--") {
        words = &words[1..];
        // In a cluster such as `-itu root`, the last letter may take the argument.
        let name = if word.starts_with("--") || word.len() > 4 {
            word.clone()
        } else {
            word.chars().last().map(|last| format!("-{last}")).unwrap_or_default()
        };
        options.push(match word.split_once('=') {
            Some(pair) => pair,
            None if takes_argument(&name) => (word.as_str(), words.split_off_first().map_or("", String::as_str)),
            None => (word.as_str(), ""),
        });
    }
    (options, words)
}

fn after_dashes(words: &[String]) -> &[String] {
    &words[usize::from(words.first().is_some_and(|first| first == "--"))..]
}

/// Runs a command in a subshell that has these `NAME=value` pairs and this working directory.
async fn run_inside(call: &mut Call<'_, '_>, variables: &[&str], directory: Option<&str>, words: &[String]) -> Status {
    let streams = call.streams;
    let inner_shells = call.shell.state.inner_shells;
    let mut opened = 0;
    let status = call
        .shell
        .subshell(async |shell| {
            for (name, value) in variables.iter().filter_map(|pair| pair.split_once('=')) {
                shell.assign(name, &[value.to_string()])?;
            }
            if let Some(directory) = directory {
                shell.scope_mut().directory = crate::files::absolute("/", directory);
            }
            let ended = shell.nested(async |shell| super::run_program(shell, words, streams).await).await;
            opened = shell.state.inner_shells;
            ended
        })
        .await;
    call.shell.state.inner_shells = inner_shells.saturating_add(opened);
    status
}

fn no_containers(command: &str) -> Interrupt {
    let reason = "The simulated cluster is already running; exec runs a tool against it.";
    Interrupt::failed(format!("{command} is not supported in this terminal. {reason}"))
}

/// `docker exec`, `docker run` and `docker cp`, with or without `compose`.
pub(super) async fn docker(call: &mut Call<'_, '_>) -> Status {
    let (_, mut words) = leading_options(call.arguments, DOCKER_OPTIONS);
    if words.first().is_some_and(|word| word == "compose" || word == "container") {
        (_, words) = leading_options(&words[1..], DOCKER_OPTIONS);
    }
    let verb = words.split_off_first().ok_or_else(|| no_containers("a call without a command"))?;
    let (options, operands) = leading_options(words, DOCKER_OPTIONS);
    let values = |names: [&str; 2]| -> Vec<&str> {
        options.iter().filter(|(name, _)| names.contains(name)).map(|(_, value)| *value).collect()
    };
    let (target, command) = match (verb.as_str(), after_dashes(operands)) {
        ("exec" | "run", [target, command @ ..]) => (target, after_dashes(command)),
        ("cp", paths) => return copy(call, paths),
        _ => return Err(no_containers(verb)),
    };
    // An image such as edenhill/kcat starts the tool that it is named after.
    let image = base_name(target).split(':').next().filter(|name| verb == "run" && tool(name).is_some());
    let names_program = command.first().is_some_and(|first| !first.starts_with('-'));
    let entry_point = values(["--entrypoint"; 2]).pop().or(image.filter(|_| !names_program));
    let command: Vec<String> = entry_point.map(str::to_string).into_iter().chain(command.iter().cloned()).collect();
    if command.is_empty() {
        return Err(no_containers(&format!("{verb} without a command")));
    }
    run_inside(call, &values(["-e", "--env"]), values(["-w", "--workdir"]).pop(), &command).await
}

/// `kubectl exec`, `kubectl run` and `kubectl cp`.
pub(super) async fn kubectl(call: &mut Call<'_, '_>) -> Status {
    let (_, mut words) = leading_options(call.arguments, KUBECTL_OPTIONS);
    let verb = words.split_off_first().ok_or_else(|| no_containers("a call without a command"))?;
    let (_, operands) = leading_options(words, KUBECTL_OPTIONS);
    let command = match (verb.as_str(), operands) {
        ("exec" | "run", [_pod, rest @ ..]) => after_dashes(leading_options(rest, KUBECTL_OPTIONS).1),
        ("cp", paths) => return copy(call, paths.get(..2).unwrap_or(paths)),
        _ => return Err(no_containers(verb)),
    };
    if command.is_empty() {
        return Err(no_containers(&format!("{verb} without a command")));
    }
    run_inside(call, &[], None, command).await
}

/// Copies between paths that may start with `container:`.
fn copy(call: &mut Call<'_, '_>, paths: &[String]) -> Status {
    let paths: Vec<String> =
        paths.iter().map(|path| path.split_once(':').map_or(path.as_str(), |(_, path)| path).to_string()).collect();
    file_system::copy_files(call, &paths)
}

/// `sudo`, `env`, `timeout` and others that only prefix a command.
pub(super) async fn prefix(call: &mut Call<'_, '_>) -> Status {
    let with_argument = PREFIX_OPTIONS.iter().find(|(name, _)| *name == call.name).map_or("", |(_, options)| options);
    let (options, words) = leading_options(call.arguments, with_argument);
    let mut words = after_dashes(words);
    if call.name == "command" && !options.is_empty() {
        let is_known = |name: &&String| tool(name).is_some() || super::names().any(|known| known == *name);
        return words.first().filter(is_known).map_or(Ok(1), |name| call.print(&format!("{name}\n")));
    }
    // The duration, or the host. An unattended tool ends by itself.
    if ["timeout", "ssh"].contains(&call.name) {
        words.split_off_first();
    }
    let is_assignment = |word: &&String| word.split_once('=').is_some_and(|(name, _)| is_name(name));
    let variables: Vec<&str> = words.iter().take_while(is_assignment).map(String::as_str).collect();
    let words = &words[variables.len()..];
    match call.name {
        "env" if words.is_empty() => builtins::print_all(call),
        "sudo" | "ssh" | "wsl" if words.is_empty() => run_inside(call, &[], None, &["bash".into()]).await,
        "watch" | "ssh" => {
            if call.name == "watch" {
                call.shell.note("watch ran its command once. Run it again to see what has changed.");
            }
            run_inside(call, &[], None, &["bash".into(), "-c".into(), words.join(" ")]).await
        }
        "command" | "time" => call.run(words, call.streams).await,
        name => {
            let was_unattended = call.shell.is_unattended;
            call.shell.is_unattended |= name == "timeout";
            let ended = run_inside(call, &variables, None, words).await;
            call.shell.is_unattended = was_unattended;
            ended
        }
    }
}

/// `bash -c`, `bash FILE`, a script on standard input, or an interactive shell that the next lines go to.
pub(super) async fn bash(call: &mut Call<'_, '_>) -> Status {
    let (options, operands) = leading_options(call.arguments, "-o");
    let operands = after_dashes(operands);
    let letters: String = options.iter().filter(|(name, _)| !name.starts_with("--")).map(|(name, _)| *name).collect();
    let options = Options {
        errexit: letters.contains('e'),
        nounset: letters.contains('u'),
        pipefail: options.iter().any(|(_, value)| *value == "pipefail"),
    };
    match (operands, &call.streams.input) {
        ([source, rest @ ..], _) if letters.contains('c') => {
            run_script(call, source, rest.get(1..).unwrap_or_default(), options).await
        }
        ([path, ..], _) if tool(path).is_some() && call.shell.raw_file(path).is_err() => {
            call.run(operands, call.streams).await
        }
        ([path, arguments @ ..], _) => {
            let source = call.shell.raw_file(path)?.to_string();
            run_script(call, &source, arguments, options).await
        }
        ([], Source::Keyboard) => {
            call.shell.state.inner_shells = call.shell.state.inner_shells.saturating_add(1);
            Ok(0)
        }
        ([], Source::Text(_)) => {
            let source = call.read("-")?;
            run_script(call, &source, &[], options).await
        }
    }
}

/// Runs a file that is named as a command.
pub(super) async fn script(call: &mut Call<'_, '_>, path: &str, arguments: &[String]) -> Status {
    let source = call.shell.raw_file(path)?.to_string();
    run_script(call, &source, arguments, Options::default()).await
}

async fn run_script(call: &mut Call<'_, '_>, source: &str, arguments: &[String], options: Options) -> Status {
    let streams = call.streams;
    call.shell
        .subshell(async |shell| {
            shell.scope_mut().options = options;
            with_arguments(shell, arguments, async |shell| shell.run_source(source, streams).await).await
        })
        .await
}

pub(super) async fn source(call: &mut Call<'_, '_>) -> Status {
    let (path, arguments) =
        call.arguments.split_first().ok_or(Interrupt::Failed(2, "filename argument required".into()))?;
    let (source, streams) = (call.shell.raw_file(path)?.to_string(), call.streams);
    with_arguments(call.shell, arguments, async |shell| shell.run_source(&source, streams).await).await
}

pub(super) async fn eval(call: &mut Call<'_, '_>) -> Status {
    call.shell.run_source(&call.arguments.join(" "), call.streams).await
}

/// Quotes in the input are ordinary characters.
pub(super) async fn xargs(call: &mut Call<'_, '_>) -> Status {
    let (_, command) = leading_options(call.arguments, "-I -n -L -P");
    let flags =
        Flags::read("I: n|max-args: L: P: r|no-run-if-empty", &call.arguments[..call.arguments.len() - command.len()])?;
    let echo = ["echo".to_string()];
    let command = if command.is_empty() { &echo } else { command };
    let text = call.read("-")?;
    let by_lines = flags.has("I") || flags.has("L");
    let items = text.split(|letter: char| if by_lines { letter == '\n' } else { letter.is_whitespace() });
    let items: Vec<&str> = items.map(str::trim).filter(|item| !item.is_empty()).collect();
    let size = if flags.has("I") { 1 } else { flags.number("n")?.or(flags.number("L")?).unwrap_or(usize::MAX) };
    let runs_empty = items.is_empty() && !flags.has("I") && !flags.has("r");
    let mut status = 0;
    for batch in items.chunks(size.max(1)).chain(runs_empty.then_some(&[][..])) {
        let mut words = command.to_vec();
        match flags.value("I") {
            Some(mark) => {
                for word in &mut words {
                    call.shell.budget.work(word.len() + word.matches(mark).count().saturating_mul(batch[0].len()))?;
                    *word = word.replace(mark, batch[0]);
                }
            }
            None => words.extend(batch.iter().flat_map(|item| item.split_whitespace()).map(str::to_string)),
        }
        if call.run(&words, &call.streams.with_input(String::new())).await? != 0 {
            status = 123;
        }
    }
    Ok(status)
}
