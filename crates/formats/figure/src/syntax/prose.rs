//! Parses the lines that contain free text, such as `step "The leader crashes."`.
//!
//! Their keywords are not reserved: `note send orders a` is an action of a producer named `note`.

use course::Diagnostic;

use super::choices::Choice;
use super::{Scanner, Term, Value};
use crate::names::is_one_of;
use crate::problem::Place;

const KEYWORDS: [&str; 7] = ["heading", "note", "sides", "step", "ask", "goal", "hint"];

/// A line of plain text with its keyword.
#[derive(Clone, Debug, PartialEq)]
pub struct Prose {
    pub keyword: &'static str,
    /// The position of the keyword.
    pub place: Place,
    /// The item that a `note` points to.
    pub subject: Option<Value>,
    /// The text. For `sides`, and for a note with `vs`, it contains one item for each side of the comparison.
    pub text: Value,
    /// For an `ask` line, the name of the value that is asked about, and the possible answers.
    pub choices: Option<Term>,
    /// For an `ask` line without such a value, the `right` and `wrong` lines below it.
    pub written_choices: Vec<Choice>,
    /// For a `step` line, the option that says when it ends.
    pub until: Option<Term>,
}

impl Prose {
    /// Whether the line starts a step, a question or a goal.
    pub fn starts_section(&self) -> bool {
        matches!(self.keyword, "step" | "ask" | "goal")
    }

    /// Whether the line is a question whose choices the author writes, instead of a question about a value.
    pub fn is_answered_in_words(&self) -> bool {
        self.keyword == "ask" && self.choices.is_none()
    }
}

/// Returns the error for an `ask` line that a learner cannot answer.
pub fn lacks_choices(place: Place) -> Diagnostic {
    let hint = r#"Write each choice on its own line below it, as in right "Yes" and wrong "No". To ask for a value"#;
    place.problem("\"ask\" is missing its choices.", format!("{hint}, write: {}", usage("ask")))
}

/// Returns the keyword that matches `word`, if that keyword is followed by free text.
pub fn keyword(word: &str) -> Option<&'static str> {
    KEYWORDS.into_iter().find(|keyword| is_one_of(word.trim_end_matches(':'), keyword))
}

/// Returns an example of the keyword's syntax, for error messages.
pub fn usage(keyword: &str) -> String {
    let rest = match keyword {
        "note" => r#"NAME "Your text""#,
        "sides" => r#""Before", "After""#,
        "ask" => r#""How many are lost?" lost=0 | 1 | 2"#,
        _ => r#""Your text""#,
    };
    format!("{keyword} {rest}")
}

impl Scanner<'_> {
    /// Whether a quote follows the next word.
    pub(super) fn is_before_quote(&self) -> bool {
        let is_quote = |sign| super::DOUBLE_QUOTES.contains(sign) || super::SINGLE_QUOTES.contains(sign);
        self.rest[self.peek().len()..].trim_start().starts_with(is_quote)
    }

    /// Reads the rest of a line that starts with `keyword`.
    pub(super) fn prose(&mut self, keyword: &'static str) -> Result<Prose, Diagnostic> {
        let place = self.place;
        let lacks = |what: &str| {
            place.problem(format!("\"{keyword}\" is missing its {what}."), format!("Write: {}", usage(keyword)))
        };
        self.take(self.peek().len());
        self.eat("=");
        let subject = (keyword == "note" && !self.rest.is_empty()).then(|| self.value()).transpose()?;
        let text = match keyword {
            "sides" => self.names()?,
            "note" => self.sentences()?,
            "ask" => self.question()?,
            _ => self.sentence()?,
        };
        let blanks = text.items.iter().filter(|item| item.trim().is_empty()).count();
        if blanks == text.items.len() || (blanks > 0 && keyword != "note") {
            return Err(lacks("text"));
        }
        let mut choices = None;
        if keyword == "ask" && !self.rest.is_empty() {
            self.compares = true;
            let term = self.term()?;
            let is_choice = |term: &Term| !term.name.is_empty() && term.values.len() > 1 && !term.is_versus;
            choices = Some(term.filter(|it| is_choice(it) && it.operator == "=").ok_or_else(|| lacks_choices(place))?);
        }
        let has_until = keyword == "step" && self.is_at_name() && is_one_of(self.peek(), "until");
        let until = if has_until { self.term()? } else { None };
        if let Some(term) = until.as_ref().filter(|term| term.values.len() > 1) {
            return Err(term.place.problem("The end of a step cannot be a switch.", "Keep one time."));
        }
        if !self.rest.is_empty() {
            let hint = format!("Start a new line here, or write: {}", usage(keyword));
            return Err(self.place.problem(format!("This text is not expected in this \"{keyword}\" line."), hint));
        }
        Ok(Prose { keyword, place, subject, text, choices, written_choices: Vec::new(), until })
    }

    /// Reads the text of an `ask` line. If no `name=` follows, the text is quoted in the same way as a choice.
    fn question(&mut self) -> Result<Value, Diagnostic> {
        let start = (self.rest, self.place);
        let text = self.words(start_of_option(self.rest));
        if self.is_at_name() {
            return text;
        }
        let end = (self.rest, self.place);
        (self.rest, self.place) = start;
        if let Ok(Some(text)) = self.paired_quotes() {
            return Ok(text);
        }
        (self.rest, self.place) = end;
        text
    }

    fn sentence(&mut self) -> Result<Value, Diagnostic> {
        self.words(self.rest.len())
    }

    /// Reads one text, or several texts separated by `vs`.
    fn sentences(&mut self) -> Result<Value, Diagnostic> {
        let mut list = self.sentence()?;
        while self.eat("vs ") {
            list.items.push(self.sentence()?.text);
        }
        Ok(list)
    }

    /// Reads a quoted text, or up to `length` bytes of unquoted text.
    fn words(&mut self, length: usize) -> Result<Value, Diagnostic> {
        let (place, quotes) = (self.place, self.quotes());
        let text = match quotes {
            Some(quotes) => self.quoted(quotes)?,
            None => self.take(self.rest[..length].find(" # ").unwrap_or(length)).trim_end().to_owned(),
        };
        let text = self.without_credentials(text, place);
        Ok(Value::of_text(place, text, quotes.is_some()))
    }

    /// Reads a comma-separated list of texts.
    fn names(&mut self) -> Result<Value, Diagnostic> {
        let mut list = Value::empty(self.place);
        while list.items.is_empty() || self.eat(",") || self.eat("vs ") {
            let name = self.words(self.rest.find(',').unwrap_or(self.rest.len()))?;
            list.is_quoted &= name.is_quoted;
            list.items.push(name.text);
        }
        Ok(Value { text: list.items.join(", "), ..list })
    }
}

/// Returns the byte offset of the last `name=` in a line.
fn start_of_option(line: &str) -> usize {
    let line = line.split(" # ").next().unwrap_or_default();
    let before = line.rsplit_once('=').map(|(before, _)| before.trim_end());
    before.map_or(line.len(), |before| before.trim_end_matches(|sign: char| !sign.is_whitespace()).len())
}
