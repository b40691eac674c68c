//! Parses the `right` and `wrong` lines, which are the choices of a question that is answered in words.
//!
//! These keywords are not reserved: `right send orders a` is an action of a producer named `right`.

use course::Diagnostic;

use super::prose::Prose;
use super::{DOUBLE_QUOTES, SINGLE_QUOTES, Scanner, Value};
use crate::limits;
use crate::names::is_one_of;
use crate::problem::{Place, Reporter};

/// Each opening quote, with the quotes that close it.
const QUOTE_PAIRS: [(char, &str); 11] = [
    ('"', "\""),
    ('“', "”"),
    ('”', "”"),
    ('„', "“”"),
    ('«', "»"),
    ('»', "«"),
    ('\'', "'"),
    ('‘', "’"),
    ('‚', "‘’"),
    ('「', "」"),
    ('『', "』"),
];

/// A `right` or `wrong` line.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    /// The position of the keyword.
    pub place: Place,
    pub is_right: bool,
    pub text: String,
    /// What a learner reads after picking this choice. Empty if the author wrote no reply.
    pub reply: String,
}

/// Returns `right` or `wrong` if `word` is one of these keywords.
pub fn keyword(word: &str) -> Option<&'static str> {
    ["right", "wrong"].into_iter().find(|keyword| is_one_of(word.trim_end_matches(':'), keyword))
}

/// Whether `word` and the `rest` of its line are a choice. They cannot be an action, because a verb is never quoted.
pub fn starts_choice(word: &str, rest: &str) -> bool {
    keyword(word).is_some() && closing_quotes(rest.trim_start()).is_some()
}

/// Returns an example of the keyword's syntax, for error messages.
pub fn usage(keyword: &str) -> String {
    format!(r#"{keyword} "Your choice" "An optional reply""#)
}

/// If `text` starts with a quote, returns the quotes that close it.
fn closing_quotes(text: &str) -> Option<&'static str> {
    QUOTE_PAIRS.into_iter().find(|(opening, _)| text.starts_with(*opening)).map(|(_, closing)| closing)
}

/// Whether the quote `sign` ends a text that starts with `opening`. `rest` is the line after `sign`.
fn ends_text(opening: char, sign: char, rest: &str) -> bool {
    let next = rest.trim_start();
    let is_before_space = next.len() < rest.len();
    if QUOTE_PAIRS.iter().any(|(own, closing)| *own == opening && closing.contains(sign)) {
        // Chinese has no space between two quoted texts.
        let is_before_reply = rest.trim_start_matches('，').starts_with(opening);
        return rest.is_empty() || is_before_space || is_before_reply || rest.starts_with([',', ';', '|', '#']);
    }
    // A word processor may have changed only one quote of a pair. Any other quote is part of the text.
    let is_alike =
        [DOUBLE_QUOTES, SINGLE_QUOTES].iter().any(|quotes| quotes.contains(opening) && quotes.contains(sign));
    is_alike && (next.is_empty() || (is_before_space && closing_quotes(next).is_some()))
}

impl Scanner<'_> {
    /// Reads the rest of a line that starts with `keyword`.
    pub(super) fn choice(&mut self, keyword: &'static str) -> Result<Choice, Diagnostic> {
        let (place, hint) = (self.place, format!("Write: {}", usage(keyword)));
        self.take(self.peek().len());
        let text = match self.paired_quotes()? {
            None if !self.rest.is_empty() => {
                return Err(self.place.problem("The text of a choice must be in quotes.", hint));
            }
            text => text.map(|text| text.text.trim().to_owned()).unwrap_or_default(),
        };
        if text.is_empty() {
            return Err(place.problem(format!("\"{keyword}\" is missing its text."), hint));
        }
        let _ = self.eat(",") || self.eat("，");
        let reply = self.paired_quotes()?;
        match reply {
            _ if self.rest.is_empty() => {}
            None => return Err(self.place.problem("The reply to a choice must be in quotes.", hint)),
            Some(_) => {
                let hint = format!("Give each choice its own line: {}", usage(keyword));
                return Err(self.place.problem(format!("This text is not expected in this \"{keyword}\" line."), hint));
            }
        }
        let reply = reply.map(|reply| reply.text.trim().to_owned()).unwrap_or_default();
        Ok(Choice { place, is_right: keyword == "right", text, reply })
    }

    /// Reads a quoted text, which may contain quotes of another kind. Returns `None` if no quote follows.
    pub(super) fn paired_quotes(&mut self) -> Result<Option<Value>, Diagnostic> {
        let (place, mut text, mut signs) = (self.place, String::new(), self.rest.chars());
        let (Some(closing), Some(opening)) = (closing_quotes(self.rest), signs.next()) else { return Ok(None) };
        let is_escapable = |sign: char| sign == '\\' || [closing, DOUBLE_QUOTES].iter().any(|it| it.contains(sign));
        while let Some(sign) = signs.next() {
            let rest = signs.as_str();
            if sign == '\\' && rest.starts_with(is_escapable) {
                text.extend(signs.next());
            } else if ends_text(opening, sign, rest) {
                self.take(self.rest.len() - rest.len());
                let text = self.without_credentials(text, place);
                return Ok(Some(Value::of_text(place, text, true)));
            } else {
                text.push(sign);
            }
        }
        Err(place.problem("This quote is never closed.", "Add the closing quote on the same line."))
    }
}

/// Whether `line` is in the section of an `ask` line that has no computed choices.
pub fn is_below_open_question(texts: &[Prose], line: usize) -> bool {
    let section = texts.iter().rfind(|text| text.starts_section() && text.place.line < line);
    section.is_some_and(Prose::is_answered_in_words)
}

/// Adds each choice to the `ask` line above it, and checks that every question can be answered.
pub fn attach(choices: Vec<Choice>, texts: &mut [Prose], report: &mut Reporter) {
    for choice in choices {
        let section = texts.iter_mut().rfind(|text| text.starts_section() && text.place.line < choice.place.line);
        match section.filter(|section| section.keyword == "ask") {
            Some(question) if question.is_answered_in_words() => question.written_choices.push(choice),
            Some(question) => report.error(choice.place.problem(
                format!("The question in line {} already has choices that are computed.", question.place.line),
                "Remove the \"right\" and \"wrong\" lines, or remove everything after the question's text.",
            )),
            None => report.error(choice.place.problem(
                "This choice does not belong to a question.",
                "Put it below a line such as: ask \"Your question\"",
            )),
        }
    }
    for question in texts.iter().filter(|text| text.is_answered_in_words()) {
        report.take(check(question.place, &question.written_choices));
    }
}

/// Checks the choices of the question at `place`.
fn check(place: Place, choices: &[Choice]) -> Result<(), Diagnostic> {
    if choices.is_empty() {
        return Err(super::prose::lacks_choices(place));
    }
    if let Some(extra) = choices.get(limits::CHOICES) {
        let message = format!("A question can have at most {} choices.", limits::CHOICES);
        return Err(extra.place.problem(message, "Remove some choices."));
    }
    for (index, choice) in choices.iter().enumerate() {
        check_against(choice, &choices[..index])?;
    }
    for (keyword, is_right) in [("right", true), ("wrong", false)] {
        if choices.iter().all(|choice| choice.is_right != is_right) {
            let hint = format!("Add a line below it, with the text in quotes: {}", usage(keyword));
            return Err(place.problem(format!("This question has no {keyword} choice."), hint));
        }
    }
    Ok(())
}

fn check_against(choice: &Choice, earlier: &[Choice]) -> Result<(), Diagnostic> {
    if [&choice.text, &choice.reply].iter().any(|text| text.chars().count() > limits::TEXT_CHARACTERS) {
        let message = format!("A choice or a reply can have at most {} characters.", limits::TEXT_CHARACTERS);
        return Err(choice.place.problem(message, "Shorten it, or explain the answer in a later step."));
    }
    // A page collapses spaces, so choices that differ only in their spaces look the same.
    if let Some(same) = earlier.iter().find(|it| it.text.split_whitespace().eq(choice.text.split_whitespace())) {
        let message = format!("This choice has the same text as the choice in line {}.", same.place.line);
        return Err(choice.place.problem(message, "Remove or reword one of them."));
    }
    if let Some(right) = earlier.iter().find(|it| it.is_right && choice.is_right) {
        let message = format!("This question already has a right choice, in line {}.", right.place.line);
        return Err(choice
            .place
            .problem(message, "Change one of them to \"wrong\". Exactly one choice must be right."));
    }
    Ok(())
}
