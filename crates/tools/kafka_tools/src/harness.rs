//! Runs a tool from a command line, for tests.

use engine::Timeline;

use crate::{Input, Invocation, Printed, Tool, invoke};

/// The first line of `text` is the command, and any further lines are its standard input.
pub(crate) fn run(timeline: &mut Timeline, text: &str) -> Printed {
    run_with(timeline, text, &Input::default())
}

pub(crate) fn run_with(timeline: &mut Timeline, text: &str, input: &Input) -> Printed {
    let mut lines = text.lines();
    let mut arguments = words(lines.next().expect("a command"));
    let tool = Tool::named(&arguments.remove(0)).expect("a known tool");
    let mut input = input.clone();
    input.lines.extend(lines.map(str::to_string));
    invoke(timeline, &Invocation { tool, arguments, input })
}

/// Splits a line at the spaces outside quotes, and removes the quotes.
fn words(line: &str) -> Vec<String> {
    let mut words = Vec::new();
    let (mut word, mut quote) = (None::<String>, None);
    for letter in line.chars() {
        match (quote, letter) {
            (None, ' ') => words.extend(word.take()),
            (None, '\'' | '"') => {
                quote = Some(letter);
                word.get_or_insert_default();
            }
            _ if quote == Some(letter) => quote = None,
            _ => word.get_or_insert_default().push(letter),
        }
    }
    words.extend(word);
    words
}
