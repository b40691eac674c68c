//! `test`, `[` and `[[`.

use super::Call;
use crate::files::absolute;
use crate::interrupt::Interrupt;
use crate::patterns;
use crate::session::arithmetic::compare;
use crate::session::expand;
use crate::session::interpreter::{Interpreter, Status};
use crate::session::streams::Streams;
use crate::syntax::Word;

pub(super) fn test(call: &mut Call<'_, '_>) -> Status {
    let words = match call.arguments.split_last() {
        _ if call.name == "test" => call.arguments,
        Some((last, words)) if last == "]" => words,
        _ => return Err(Interrupt::Failed(2, "missing `]'".into())),
    };
    evaluate(call.shell, words, ["-o", "-a"])
}

/// In `[[ ]]` words are not split, and the right side of `==`, `!=` and `=~` is a pattern.
pub(in crate::session) async fn extended_test(
    shell: &mut Interpreter<'_>,
    words: &[Word],
    streams: &Streams,
) -> Status {
    let mut texts: Vec<String> = Vec::new();
    for word in words {
        let text = match texts.last_mut() {
            Some(operator) if ["==", "=", "!="].contains(&operator.as_str()) => {
                *operator = if operator == "!=" { "!~" } else { "=~" }.to_string();
                format!("(?s)^{}$", expand::pattern(shell, word, streams, patterns::glob).await?)
            }
            Some(operator) if operator == "=~" => expand::pattern(shell, word, streams, str::to_string).await?,
            _ => expand::text(shell, word, streams).await?,
        };
        texts.push(text);
    }
    evaluate(shell, &texts, ["||", "&&"])
}

fn evaluate(shell: &Interpreter<'_>, words: &[String], [or, and]: [&str; 2]) -> Status {
    for alternative in words.split(|word| word == or) {
        let mut holds = true;
        for condition in alternative.split(|word| word == and) {
            let words: Vec<&str> = condition.iter().map(String::as_str).collect();
            holds = holds
                && match &words[..] {
                    ["!", negated @ ..] if !negated.is_empty() => !primary(shell, negated)?,
                    words => primary(shell, words)?,
                };
        }
        if holds {
            return Ok(0);
        }
    }
    Ok(1)
}

fn primary(shell: &Interpreter<'_>, words: &[&str]) -> Result<bool, Interrupt> {
    let integer = |text: &str| {
        text.trim().parse::<i64>().map_err(|_| Interrupt::Failed(2, format!("{text}: integer expression expected")))
    };
    let is_directory = |path| !shell.state.files.below(&absolute(&shell.scope().directory, path)).is_empty();
    let found = match *words {
        [] => Some(false),
        [text] | ["-n", text] => Some(!text.is_empty()),
        ["-z", text] => Some(text.is_empty()),
        ["-f" | "-r" | "-w" | "-x", path] => Some(shell.raw_file(path).is_ok()),
        ["-e", path] => Some(shell.raw_file(path).is_ok() || is_directory(path)),
        ["-d", path] => Some(is_directory(path)),
        ["-s", path] => Some(shell.raw_file(path).is_ok_and(|content| !content.is_empty())),
        [text, operator @ ("=~" | "!~"), regex] => Some(patterns::compile(regex)?.is_match(text) == (operator == "=~")),
        [left, operator, right] if operator.starts_with('-') => compare(operator, integer(left)?.cmp(&integer(right)?)),
        [left, operator, right] => compare(operator, left.cmp(right)),
        _ => None,
    };
    found.ok_or_else(|| Interrupt::unsupported(&format!("the condition `{}'", words.join(" "))))
}
