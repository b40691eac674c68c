//! Programs that read, write and list files.

use super::{Call, or_standard_input};
use crate::files::{HOME, absolute, base_name};
use crate::interrupt::Interrupt;
use crate::limits::{PATH_BYTES_MAX, check};
use crate::session::interpreter::Status;

pub(super) fn cat(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("n|number")?;
    let (mut status, mut numbers) = (0, 1..);
    for path in or_standard_input(&flags.operands) {
        match call.read(path) {
            Ok(text) if flags.has("n") => {
                for (line, number) in text.split_inclusive('\n').zip(&mut numbers) {
                    call.print(&format!("{number:>6}\t{line}"))?;
                }
            }
            Ok(text) => drop(call.print(&text)?),
            Err(Interrupt::Failed(failure, message)) => status = call.complain(&message).map(|()| failure)?,
            Err(other) => return Err(other),
        }
    }
    Ok(status)
}

pub(super) fn tee(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("a|append")?;
    let text = call.read("-")?;
    for path in &flags.operands {
        let file = call.streams.open(call.shell, path, flags.has("a"))?;
        call.shell.write(&file, &text)?;
    }
    call.print(&text)
}

/// Prints one name on each line. `-l` adds the sizes, since files have no owners or times.
pub(super) fn ls(call: &mut Call<'_, '_>) -> Status {
    let mut flags = call.flags("1 a|A l h color")?;
    if flags.operands.is_empty() {
        flags.operands.push(".".into());
    }
    for path in &flags.operands {
        let directory = absolute(&call.shell.scope().directory, path);
        let below = call.shell.state.files.below(&directory);
        let mut names: Vec<&str> = below.iter().filter_map(|name| name.split('/').next()).collect();
        if names.is_empty() && directory != call.shell.scope().directory {
            let missing = |_| Interrupt::Failed(2, format!("cannot access '{path}': No such file or directory"));
            call.shell.raw_file(path).map_err(missing)?;
            names.push(path);
        } else {
            names.dedup();
            names.retain(|name| flags.has("a") || !name.starts_with('.'));
        }
        for name in names {
            let file = if below.is_empty() { path.clone() } else { format!("{directory}/{name}") };
            let size = call.shell.raw_file(&file).map_or(0, str::len);
            call.print(&if flags.has("l") { format!("{size:>8} {name}\n") } else { format!("{name}\n") })?;
        }
    }
    Ok(0)
}

pub(super) fn cd(call: &mut Call<'_, '_>) -> Status {
    let before = call.shell.scope().directory.clone();
    let path = match call.arguments.first().map(String::as_str) {
        Some("-") => call.shell.scope().text("OLDPWD").unwrap_or(HOME),
        path => path.unwrap_or(HOME),
    };
    let directory = absolute(&before, path);
    check(directory.len(), PATH_BYTES_MAX, "bytes in a path")?;
    call.shell.scope_mut().directory = directory;
    call.shell.assign("OLDPWD", &[before]).map(|()| 0)
}

pub(super) fn pwd(call: &mut Call<'_, '_>) -> Status {
    call.print(&format!("{}\n", call.shell.scope().directory))
}

pub(super) fn touch(call: &mut Call<'_, '_>) -> Status {
    for path in &call.flags("")?.operands {
        call.streams.open(call.shell, path, true)?;
    }
    Ok(0)
}

pub(super) fn mktemp(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("d|directory t")?;
    let path = format!("/tmp/tmp.{:08x}", call.shell.random(1 << 32));
    if !flags.has("d") {
        call.streams.open(call.shell, &path, false)?;
    }
    call.print(&format!("{path}\n"))
}

pub(super) fn rm(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("f|force r|R|recursive")?;
    let mut status = 0;
    for path in &flags.operands {
        let directory = absolute(&call.shell.scope().directory, path);
        let below = if flags.has("r") { call.shell.state.files.below(&directory) } else { Vec::new() };
        let mut is_found = false;
        for file in below.iter().map(|name| format!("{directory}/{name}")).chain([path.clone()]) {
            call.shell.budget.step()?;
            let name = call.shell.file_name(&file);
            is_found |= call.shell.state.files.remove(&name);
        }
        if !is_found && !flags.has("f") {
            call.complain(&format!("cannot remove '{path}': No such file or directory"))?;
            status = 1;
        }
    }
    Ok(status)
}

/// `cp` and `mv`.
pub(super) fn copy(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("f|force p")?;
    copy_files(call, &flags.operands)
}

/// Copies the files to the last path.
pub(super) fn copy_files(call: &mut Call<'_, '_>, paths: &[String]) -> Status {
    let Some((target, sources @ [_, ..])) = paths.split_last() else {
        return Err(Interrupt::failed("missing destination file operand"));
    };
    let has_files = !call.shell.state.files.below(&absolute(&call.shell.scope().directory, target)).is_empty();
    let is_directory = sources.len() > 1 || has_files || target.ends_with(['/', '.']) || target == "/tmp";
    for source in sources {
        let content = call.shell.raw_file(source)?.to_string();
        let path = if is_directory { format!("{target}/{}", base_name(source)) } else { target.clone() };
        let file = call.streams.open(call.shell, &path, false)?;
        call.shell.write(&file, &content)?;
        let name = call.shell.file_name(source);
        if call.name == "mv" && name != call.shell.file_name(&path) {
            call.shell.state.files.remove(&name);
        }
    }
    Ok(0)
}
