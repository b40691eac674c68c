//! Programs that change the shell itself: variables, options, aliases, control flow and time.

use std::rc::Rc;

use engine::Time;
use engine::limits::TIME_MAX;

use super::Call;
use super::flags::number;
use crate::interrupt::Interrupt;
use crate::limits::{NAMES_MAX, check};
use crate::session::coroutine::Request;
use crate::session::interpreter::Status;
use crate::session::masking::mask;
use crate::syntax::is_name;

/// Every variable is visible to every command, so only assignments that come out of an expansion are left to do here.
pub(super) fn export(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("a i n p r x g")?;
    if call.arguments.is_empty() || flags.has("p") {
        return print_all(call);
    }
    for operand in &flags.operands {
        let (name, value) =
            operand.split_once('=').map_or((operand.as_str(), None), |(name, value)| (name, Some(value)));
        if !is_name(name) {
            return Err(Interrupt::failed(format!("`{}': not a valid identifier", call.shell.repeatable(name))));
        }
        if call.name == "local" {
            call.shell.shadowed.push((name.to_string(), call.shell.scope().get(name)));
        }
        if let Some(value) = value {
            call.shell.assign(name, &[value.to_string()])?;
        }
    }
    Ok(0)
}

pub(super) fn print_all(call: &mut Call<'_, '_>) -> Status {
    let text: String = call.shell.scope().variables().flat_map(|(name, value)| [name, "=", value, "\n"]).collect();
    call.print(&text)
}

pub(super) fn print_variables(call: &mut Call<'_, '_>) -> Status {
    let Some(name) = call.arguments.first() else { return print_all(call) };
    let value = call.shell.scope().text(name).map(|value| format!("{value}\n"));
    value.map_or(Ok(1), |value| call.print(&value))
}

pub(super) fn unset(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("f v")?;
    let scope = call.shell.scope_mut();
    for name in &flags.operands {
        if flags.has("f") { drop(scope.functions.remove(name)) } else { scope.set(name, None)? }
    }
    Ok(0)
}

pub(super) fn set(call: &mut Call<'_, '_>) -> Status {
    let Some(first) = call.arguments.first() else { return print_all(call) };
    // The assignment of cmd.exe.
    if let Some((name, value)) = call.arguments.join(" ").split_once('=').filter(|(name, _)| is_name(name)) {
        return call.shell.assign(name, &[value.to_string()]).map(|()| 0);
    }
    if first == "--" || !first.starts_with(['-', '+']) {
        call.shell.scope_mut().arguments = Rc::from(&call.arguments[usize::from(first == "--")..]);
        return Ok(0);
    }
    let mut words = call.arguments.iter();
    while let Some(word) = words.next() {
        for letter in word.chars().skip(1) {
            let short = letter.to_string();
            let name = if letter == 'o' { words.next().unwrap_or(&short) } else { &short };
            set_option(call, name, word.starts_with('-'))?;
        }
    }
    Ok(0)
}

fn set_option(call: &mut Call<'_, '_>, name: &str, is_on: bool) -> Result<(), Interrupt> {
    let options = &mut call.shell.scope_mut().options;
    match name {
        "e" | "errexit" => options.errexit = is_on,
        "u" | "nounset" => options.nounset = is_on,
        "pipefail" => options.pipefail = is_on,
        // All variables are exported, and there are no traps to inherit.
        "a" | "allexport" | "E" | "errtrace" => {}
        "x" | "xtrace" | "v" | "verbose" => {
            call.shell.note("This terminal does not trace commands: set -x has no effect.")
        }
        other => return Err(Interrupt::unsupported(&format!("the option {other}"))),
    }
    Ok(())
}

pub(super) fn alias(call: &mut Call<'_, '_>) -> Status {
    for (name, text) in call.arguments.iter().filter_map(|word| word.split_once('=')) {
        let text = mask(text, &mut call.shell.dropped);
        let aliases = &mut call.shell.scope_mut().aliases;
        check(aliases.len() + usize::from(!aliases.contains_key(name)), NAMES_MAX, "aliases")?;
        aliases.insert(name.to_string(), text.into());
    }
    let asked = call
        .shell
        .scope()
        .aliases
        .iter()
        .filter(|(name, _)| call.arguments.is_empty() || call.arguments.contains(name));
    let text: String = asked.map(|(name, text)| format!("alias {name}='{text}'\n")).collect();
    call.print(&text)
}

pub(super) fn unalias(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("a")?;
    call.shell.scope_mut().aliases.retain(|name, _| !flags.has("a") && !flags.operands.contains(name));
    Ok(0)
}

/// Backslashes in the line are kept, as with `-r`.
pub(super) fn read(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("r s p: a:")?;
    let line = call.shell.read(&call.streams.input, true);
    let separators = call.shell.scope().separators();
    let is_separator = |letter: char| separators.contains(letter);
    let is_padding = |letter: char| letter.is_whitespace() && is_separator(letter);
    let mut rest = line.trim_end_matches('\n').trim_matches(is_padding);
    if let Some(array) = flags.value("a") {
        let items: Vec<String> = rest.split(is_separator).filter(|item| !item.is_empty()).map(str::to_string).collect();
        call.shell.assign(array, &items)?;
    } else if flags.operands.is_empty() {
        call.shell.assign("REPLY", &[line.trim_end_matches('\n').to_string()])?;
    }
    for (index, name) in flags.operands.iter().enumerate() {
        let split = rest.split_once(is_separator).filter(|_| index + 1 < flags.operands.len());
        let (value, after) = split.unwrap_or((rest, ""));
        call.shell.assign(name, &[value.to_string()])?;
        rest = after.trim_start_matches(is_padding);
    }
    Ok(i32::from(!line.ends_with('\n')))
}

pub(super) fn shift(call: &mut Call<'_, '_>) -> Status {
    let count = call.arguments.first().map_or(Ok(1), |count| number(count))?;
    let Some(rest) = call.shell.scope().arguments.get(count..).map(Rc::from) else { return Ok(1) };
    call.shell.scope_mut().arguments = rest;
    Ok(0)
}

/// `exit`, `return`, `break` and `continue`.
pub(super) fn leave(call: &mut Call<'_, '_>) -> Status {
    let given = call.arguments.first().map(|given| number(given)).transpose()?;
    let status = given.map_or(call.shell.state.status, |status| (status % 256) as i32);
    Err(match call.name {
        "exit" if given.is_none() && call.shell.state.inner_shells > 0 => {
            call.shell.state.inner_shells -= 1;
            return Ok(status);
        }
        "exit" => Interrupt::Exit(status),
        "return" => Interrupt::Return(status),
        "break" => Interrupt::Break(given.unwrap_or(1)),
        _ => Interrupt::Continue(given.unwrap_or(1)),
    })
}

pub(super) fn history(call: &mut Call<'_, '_>) -> Status {
    for (number, text) in (1..).zip(call.shell.state.history.clone()) {
        call.print(&format!("{number:>5}  {text}\n"))?;
    }
    Ok(0)
}

/// Lets simulated time pass.
pub(super) async fn sleep(call: &mut Call<'_, '_>) -> Status {
    if call.arguments.is_empty() {
        return Err(Interrupt::failed("missing operand"));
    }
    for word in call.arguments {
        let units = [('s', 1e6), ('m', 60e6), ('h', 3_600e6), ('d', 86_400e6)];
        let (amount, unit_us) = units
            .into_iter()
            .find_map(|(unit, micros)| Some((word.strip_suffix(unit)?, micros)))
            .unwrap_or((word, 1e6));
        let amount = amount.parse::<f64>().ok().filter(|amount| *amount >= 0.0);
        let amount = amount.ok_or_else(|| Interrupt::failed(format!("invalid time interval '{word}'")))?;
        let duration_us = (amount * unit_us).round() as u64;
        if !call.shell.link.is_interactive {
            call.shell.budget.sleep(duration_us)?;
        }
        let until = Time(call.shell.link.now().0.saturating_add(duration_us));
        if until > TIME_MAX {
            return Err(Interrupt::failed(format!(
                "a simulation runs for at most {} days",
                TIME_MAX.millis() / 86_400_000
            )));
        }
        call.shell.request(Request::Sleep(until)).await?;
    }
    Ok(0)
}
