//! `sed` with addresses, ranges, blocks and the commands `s`, `d`, `p`, `q`, `a`, `i` and `c`.

use regex_lite::{Captures, Regex};

use super::Call;
use crate::interrupt::Interrupt;
use crate::limits::{check, check_text};
use crate::patterns::{self, Syntax};
use crate::session::interpreter::Status;

/// Commands of one script.
const COMMANDS_MAX: usize = 100;

enum Address {
    Line(usize),
    Last,
    Match(Regex),
}

enum Action {
    /// Replaces the matches from the one at index `first` on, `count` of them.
    Substitute { regex: Regex, replacement: String, first: usize, count: usize, prints: bool },
    /// `a`, `i` or `c` with its text.
    Text(char, String),
    /// `d`, `p`, `q`, `{` or `}`.
    Plain(char),
}

struct Command {
    from: Option<Address>,
    to: Option<Address>,
    is_negated: bool,
    is_in_range: bool,
    action: Action,
}

pub(super) fn sed(call: &mut Call<'_, '_>) -> Status {
    let mut flags = call.flags("n|quiet|silent E|r|regexp-extended e|expression: i|in-place u|unbuffered")?;
    // On macOS, `-i` takes the suffix of a backup, which is usually empty.
    if flags.has("i") && flags.operands.first().is_some_and(String::is_empty) {
        flags.operands.remove(0);
    }
    let script = match flags.values("e").join("\n") {
        script if flags.has("e") => script,
        _ if flags.operands.is_empty() => return Err(Interrupt::failed("no script given")),
        _ => flags.operands.remove(0),
    };
    let syntax = if flags.has("E") { Syntax::Extended } else { Syntax::Basic };
    let mut commands = parse(&script, syntax)?;
    if !flags.has("i") {
        let text = call.input(&flags.operands)?;
        let edited = edit(call, &mut commands, &text, flags.has("n"))?;
        return call.print(&edited);
    }
    for path in &flags.operands {
        let text = call.read(path)?;
        let edited = edit(call, &mut commands, &text, flags.has("n"))?;
        let file = call.streams.open(call.shell, path, false)?;
        call.shell.write(&file, &edited)?;
    }
    Ok(0)
}

fn parse(mut rest: &str, syntax: Syntax) -> Result<Vec<Command>, Interrupt> {
    let mut commands = Vec::new();
    loop {
        rest = rest.trim_start_matches([' ', '\t', '\n', ';']);
        if rest.is_empty() {
            return Ok(commands);
        }
        let from = address(&mut rest, syntax)?;
        let to = if eat(&mut rest, ',') { address(&mut rest, syntax)? } else { None };
        let is_negated = eat(&mut rest, '!');
        let action = match next(&mut rest).ok_or_else(|| Interrupt::failed("missing command"))? {
            's' => substitution(&mut rest, syntax)?,
            letter @ ('a' | 'i' | 'c') => {
                let line;
                rest = rest.trim_start_matches([' ', '\\', '\n']);
                (line, rest) = rest.split_once('\n').unwrap_or((rest, ""));
                Action::Text(letter, patterns::unescape(line) + "\n")
            }
            letter @ ('d' | 'p' | 'q' | '{' | '}') => Action::Plain(letter),
            other => return Err(Interrupt::unsupported(&format!("the command `{other}'"))),
        };
        commands.push(Command { from, to, is_negated, is_in_range: false, action });
        check(commands.len(), COMMANDS_MAX, "commands in a sed script")?;
    }
}

fn next(rest: &mut &str) -> Option<char> {
    let mut letters = rest.chars();
    let letter = letters.next();
    *rest = letters.as_str();
    letter
}

/// Takes a character if it is next, and the blanks around it.
fn eat(rest: &mut &str, letter: char) -> bool {
    *rest = rest.trim_start_matches(' ');
    rest.strip_prefix(letter).map(|after| *rest = after.trim_start_matches(' ')).is_some()
}

fn address(rest: &mut &str, syntax: Syntax) -> Result<Option<Address>, Interrupt> {
    if let Some(after) = rest.strip_prefix('/') {
        *rest = after;
        return Ok(Some(Address::Match(patterns::compile(&patterns::posix(&delimited(rest, '/')?, syntax))?)));
    }
    let digits;
    (digits, *rest) = rest.split_at(rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len()));
    Ok(digits.parse().ok().map(Address::Line).or_else(|| eat(rest, '$').then_some(Address::Last)))
}

/// Takes the text up to an unescaped delimiter, and the delimiter.
fn delimited(rest: &mut &str, delimiter: char) -> Result<String, Interrupt> {
    let mut text = String::new();
    loop {
        match next(rest).ok_or_else(|| Interrupt::failed(format!("missing `{delimiter}' in the script")))? {
            letter if letter == delimiter => return Ok(text),
            '\\' if rest.starts_with(delimiter) => text.extend(next(rest)),
            '\\' => text.extend(['\\'].into_iter().chain(next(rest))),
            letter => text.push(letter),
        }
    }
}

fn substitution(rest: &mut &str, syntax: Syntax) -> Result<Action, Interrupt> {
    let delimiter = next(rest).unwrap_or('/');
    let (pattern, replacement) = (delimited(rest, delimiter)?, delimited(rest, delimiter)?);
    let modes;
    (modes, *rest) = rest.split_at(rest.find(|letter: char| !letter.is_alphanumeric()).unwrap_or(rest.len()));
    if let Some(mode) = modes.chars().find(|mode| !mode.is_ascii_digit() && !"gpiI".contains(*mode)) {
        return Err(Interrupt::unsupported(&format!("the flag `{mode}' of s")));
    }
    if let Some(escape) = ["\\U", "\\L", "\\u", "\\l"].into_iter().find(|escape| replacement.contains(escape)) {
        return Err(Interrupt::unsupported(&format!("case conversion with {escape}")));
    }
    if pattern.is_empty() {
        return Err(Interrupt::unsupported("an empty regular expression"));
    }
    let case = if modes.contains(['i', 'I']) { "(?i)" } else { "" };
    let regex = patterns::compile(&format!("{case}{}", patterns::posix(&pattern, syntax)))?;
    let first = modes.trim_matches(char::is_alphabetic).parse::<usize>().map_or(0, |number| number.saturating_sub(1));
    let count = if modes.contains('g') { usize::MAX } else { 1 };
    Ok(Action::Substitute { regex, replacement, first, count, prints: modes.contains('p') })
}

impl Command {
    fn applies(&mut self, line: &str, number: usize, is_last: bool) -> bool {
        let matches = |address: &Address| match address {
            Address::Line(wanted) => number == *wanted,
            Address::Last => is_last,
            Address::Match(regex) => regex.is_match(line),
        };
        let was_in_range = self.is_in_range;
        let is_selected = was_in_range || self.from.as_ref().is_none_or(matches);
        self.is_in_range = match &self.to {
            Some(Address::Line(last)) => is_selected && number < *last,
            Some(to) => is_selected && !(was_in_range && matches(to)),
            None => false,
        };
        is_selected != self.is_negated
    }
}

fn edit(call: &mut Call<'_, '_>, commands: &mut [Command], text: &str, is_quiet: bool) -> Result<String, Interrupt> {
    let mut output = String::new();
    let count = text.split_terminator('\n').count();
    for (number, line) in (1..).zip(text.split_terminator('\n')) {
        let (mut line, mut appended) = (line.to_string(), String::new());
        let (mut is_deleted, mut quits, mut skipped_blocks) = (false, false, 0);
        for command in commands.iter_mut() {
            call.shell.budget.work(line.len() + 1)?;
            let applies = skipped_blocks == 0 && command.applies(&line, number, number == count);
            match (&command.action, applies) {
                (Action::Plain('{'), false) => skipped_blocks += 1,
                (Action::Plain('}'), false) if skipped_blocks > 0 => skipped_blocks -= 1,
                (Action::Plain('d'), true) => is_deleted = true,
                (Action::Plain('q'), true) => quits = true,
                (Action::Plain('p'), true) => output.extend([&line, "\n"]),
                (Action::Text('a', text), true) => appended.push_str(text),
                (Action::Text(letter, text), true) => {
                    output.push_str(if *letter == 'c' && command.is_in_range { "" } else { text });
                    is_deleted = *letter == 'c';
                }
                (Action::Substitute { regex, replacement, first, count, prints }, true) => {
                    let (replaced, changes) =
                        substitute(&line, &mut regex.captures_iter(&line).skip(*first).take(*count), replacement)?;
                    line = replaced;
                    if *prints && changes > 0 {
                        output.extend([&line, "\n"]);
                    }
                }
                _ => {}
            }
            if is_deleted || quits {
                break;
            }
        }
        if !is_deleted && !is_quiet {
            output.extend([
                line.as_str(),
                if number < count || text.ends_with('\n') || !appended.is_empty() { "\n" } else { "" },
            ]);
        }
        output.push_str(&appended);
        check_text(output.len())?;
        if quits {
            break;
        }
    }
    Ok(output)
}

/// The line with its matches replaced, and how many there were. `&` is the match, and `\1` its first group.
pub(super) fn substitute(
    line: &str,
    matches: &mut dyn Iterator<Item = Captures<'_>>,
    replacement: &str,
) -> Result<(String, usize), Interrupt> {
    let (mut result, mut done, mut count) = (String::new(), 0, 0);
    for groups in matches {
        let Some(whole) = groups.get(0) else { continue };
        result.push_str(&line[done..whole.start()]);
        let mut letters = replacement.chars();
        while let Some(letter) = letters.next() {
            match (letter, (letter == '\\').then(|| letters.next()).flatten()) {
                ('&', _) => result.push_str(whole.as_str()),
                (_, Some(digit @ '0'..='9')) => {
                    result.extend(groups.get(digit as usize - '0' as usize).map(|group| group.as_str()))
                }
                (_, Some('n')) => result.push('\n'),
                (_, Some('t')) => result.push('\t'),
                (plain, escaped) => result.push(escaped.unwrap_or(plain)),
            }
            check_text(result.len())?;
        }
        (done, count) = (whole.end(), count + 1);
    }
    Ok((result + &line[done..], count))
}
