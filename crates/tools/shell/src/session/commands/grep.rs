//! `grep`, with GNU's everyday options.

use regex_lite::Regex;

use super::{Call, Flags, or_standard_input};
use crate::interrupt::Interrupt;
use crate::patterns::{self, Syntax};
use crate::session::interpreter::Status;

const OPTIONS: &str = "E|extended-regexp F|fixed-strings G P|perl-regexp e|regexp: f|file: i|ignore-case \
    v|invert-match w|word-regexp x|line-regexp c|count l|files-with-matches n|line-number o|only-matching \
    q|quiet|silent m|max-count: A|after-context: B|before-context: C|#|context: h|no-filename H|with-filename s \
    a|text color|colour line-buffered";

/// The group that `-o` prints.
const SHOWN: &str = "shown";

pub(super) fn grep(call: &mut Call<'_, '_>) -> Status {
    // Status 1 means that nothing matched.
    search(call).map_err(|interrupt| match interrupt {
        Interrupt::Failed(_, message) => Interrupt::Failed(2, message),
        other => other,
    })
}

fn search(call: &mut Call<'_, '_>) -> Status {
    let mut flags = call.flags(OPTIONS)?;
    let mut given: Vec<String> = flags.values("e").into_iter().map(str::to_string).collect();
    if let Some(path) = flags.value("f") {
        given.extend(call.read(path)?.lines().map(str::to_string));
    } else if given.is_empty() {
        if flags.operands.is_empty() {
            return Err(Interrupt::failed("usage: grep [OPTION]... PATTERNS [FILE]..."));
        }
        given.push(flags.operands.remove(0));
    }
    let regex = regex(call.name, &flags, &given)?;
    let mut is_found = false;
    for path in or_standard_input(&flags.operands) {
        let text = call.read(path)?;
        let lines: Vec<&str> = text.split_terminator('\n').collect();
        let selected = (0..lines.len()).filter(|at| regex.is_match(lines[*at]) != flags.has("v"));
        let selected: Vec<usize> = selected.take(flags.number("m")?.unwrap_or(usize::MAX)).collect();
        is_found |= !selected.is_empty();
        let label = (flags.has("H") || (flags.operands.len() > 1 && !flags.has("h"))).then_some(path);
        if flags.has("q") || (flags.has("l") && selected.is_empty()) {
            continue;
        } else if flags.has("l") {
            call.print(&format!("{path}\n"))?;
        } else if flags.has("c") {
            call.print(&format!("{}{}\n", label.map(|path| format!("{path}:")).unwrap_or_default(), selected.len()))?;
        } else {
            print_lines(call, &flags, &regex, label, &lines, &selected)?;
        }
    }
    Ok(i32::from(!is_found))
}

fn regex(program: &str, flags: &Flags, given: &[String]) -> Result<Regex, Interrupt> {
    let choices = given.iter().flat_map(|patterns| patterns.split('\n'));
    let translate = |pattern: &str| match program {
        _ if flags.has("P") => pattern.to_string(),
        _ if flags.has("F") || program == "fgrep" => regex_lite::escape(pattern),
        _ if flags.has("E") || program == "egrep" => patterns::posix(pattern, Syntax::Extended),
        _ => patterns::posix(pattern, Syntax::Basic),
    };
    // An empty list of patterns matches nothing.
    let any = if given.is_empty() { r"\b\B".to_string() } else { choices.map(translate).collect::<Vec<_>>().join("|") };
    // Perl's `\K` and a leading lookbehind keep their text out of the match, which a group can do as well.
    let lookbehind = any.strip_prefix("(?<=").and_then(|rest| rest.split_once(')'));
    let (before, shown) = lookbehind.or(any.split_once("\\K")).filter(|_| flags.has("P")).unwrap_or(("", &any));
    let (start, end) = match (flags.has("x"), flags.has("w")) {
        (true, _) => ("^", "$"),
        (false, true) => (r"\b{start-half}", r"\b{end-half}"),
        (false, false) => ("", ""),
    };
    let case = if flags.has("i") { "(?i)" } else { "" };
    patterns::compile(&format!("{case}{start}(?:{before})(?P<{SHOWN}>{shown}){end}"))
}

fn print_lines(
    call: &mut Call<'_, '_>,
    flags: &Flags,
    regex: &Regex,
    label: Option<&str>,
    lines: &[&str],
    selected: &[usize],
) -> Result<(), Interrupt> {
    let (before, after) = (flags.number("B")?.or(flags.number("C")?), flags.number("A")?.or(flags.number("C")?));
    let mut next = 0;
    for found in selected {
        let start = found.saturating_sub(before.unwrap_or(0)).max(next);
        let end = found.saturating_add(after.unwrap_or(0)).min(lines.len() - 1) + 1;
        if next > 0 && start > next && before.or(after).is_some() {
            call.print("--\n")?;
        }
        for (at, line) in lines.iter().enumerate().take(end).skip(start) {
            let mark = if selected.binary_search(&at).is_ok() { ':' } else { '-' };
            let parts = label.map(str::to_string).into_iter().chain(flags.has("n").then(|| (at + 1).to_string()));
            let prefix: String = parts.map(|part| format!("{part}{mark}")).collect();
            if !flags.has("o") {
                call.print(&format!("{prefix}{line}\n"))?;
                continue;
            }
            for part in
                regex.captures_iter(line).filter_map(|groups| groups.name(SHOWN)).filter(|part| !part.is_empty())
            {
                call.print(&format!("{prefix}{}\n", part.as_str()))?;
            }
        }
        next = end;
    }
    Ok(())
}
