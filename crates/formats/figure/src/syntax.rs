//! Splits text into statements and terms. Secrets are dropped here, so that nothing later can repeat one.

pub mod choices;
mod picked;
pub mod prose;

use course::Diagnostic;

use crate::limits::Limits;
use crate::names::{self, is_one_of};
use crate::problem::{Place, Reporter};
use crate::verbs;
pub use picked::Picked;

pub const DOUBLE_QUOTES: &str = "\"“”„«»";
pub const SINGLE_QUOTES: &str = "'‘’‚";
pub const INVISIBLE: [char; 3] = ['\u{feff}', '\u{200b}', '\u{2060}'];
const OTHER_COMMAS: [char; 4] = ['，', '、', '﹐', '،'];
/// Units that are ordinary words among keys and values. Published figures rely on `p send t 1 tb` having the key 1.
const UNRESERVED_UNITS: &str =
    "hrs msec millis microsecond microseconds μs tb tib kbytes mbytes gbytes kibytes mibytes gibytes";
/// The options of a `send` that such a word cannot belong to.
const UNITLESS_OPTIONS: &str = "topic to keys key value values count records skew per-transaction partition";

/// A word, a text in quotes, or a list of them.
#[derive(Clone, Debug, PartialEq)]
pub struct Value {
    pub place: Place,
    /// As written, without quotes and without spaces around commas.
    pub text: String,
    /// With ranges expanded. Never empty.
    pub items: Vec<String>,
    pub is_quoted: bool,
    /// The indexes of the items that are `null` without quotes, which in a `send` is no key or no value.
    pub nulls: Vec<usize>,
}

impl Value {
    /// A value with one item, which is never null.
    pub fn of_text(place: Place, text: String, is_quoted: bool) -> Value {
        Value { place, items: vec![text.clone()], text, is_quoted, nulls: Vec::new() }
    }

    /// A list to which the items are still to be added.
    fn empty(place: Place) -> Value {
        Value { items: Vec::new(), ..Value::of_text(place, String::new(), true) }
    }

    /// Whether every item is `null` without quotes.
    pub fn is_null(&self) -> bool {
        self.nulls.len() == self.items.len()
    }
}

/// The items of a value that may be missing.
pub fn items(value: Option<&Value>) -> &[String] {
    value.map_or(&[], |value| &value.items)
}

/// `value` or `name=value`, with alternatives.
#[derive(Clone, Debug, PartialEq)]
pub struct Term {
    pub place: Place,
    /// Empty if it has none.
    pub name: String,
    /// `=`, or in an `expect` another comparison.
    pub operator: &'static str,
    /// Never empty.
    pub values: Vec<Value>,
    pub is_versus: bool,
    /// The index of the switch that picks its value.
    pub switch: Option<usize>,
}

/// A line, or a part of one between semicolons.
#[derive(Clone, Debug, PartialEq)]
pub struct Statement {
    /// Never empty.
    pub terms: Vec<Term>,
    pub is_chained: bool,
}

impl Statement {
    pub fn is_expectation(&self) -> bool {
        self.terms.first().is_some_and(|term| term.name.is_empty() && is_one_of(&term.values[0].text, "expect"))
    }
}

/// A line whose keyword takes text is text if it has quotes, or if its number is among the `invalid` statements. The
/// choices of a question are returned as part of its `ask` line.
pub fn statements(
    text: &str,
    invalid: &[usize],
    limits: &Limits,
    report: &mut Reporter,
) -> (Vec<Statement>, Vec<prose::Prose>) {
    scan(text, invalid, limits, report, &mut |_, _| {})
}

/// Like [`statements`], and calls `on_line` with each line's text before its comment, and with that comment. The fences
/// of a Markdown code block are skipped.
pub fn scan(
    text: &str,
    invalid: &[usize],
    limits: &Limits,
    report: &mut Reporter,
    on_line: &mut dyn FnMut(&str, &str),
) -> (Vec<Statement>, Vec<prose::Prose>) {
    let (mut statements, mut texts, mut room) = (Vec::new(), Vec::new(), limits.range_names);
    let mut written_choices = Vec::new();
    for (index, line) in text.replace("\r\n", "\n").split(['\n', '\r', '\u{2028}']).enumerate() {
        let line = line.replace(INVISIBLE, "");
        if !line.trim_start().starts_with("```") {
            let mut scanner = Scanner {
                rest: &line,
                place: Place { line: index + 1, column: 1 },
                room: &mut room,
                compares: false,
                is_at_record: false,
                report,
            };
            scanner.take(0);
            let (word, is_invalid) = (scanner.peek(), invalid.contains(&(index + 1)));
            let is_choice = choices::starts_choice(word, &scanner.rest[word.len()..])
                || (is_invalid && choices::is_below_open_question(&texts, index + 1));
            match (prose::keyword(word), choices::keyword(word)) {
                (Some(keyword), _) if scanner.is_before_quote() || is_invalid => {
                    let text = scanner.prose(keyword);
                    texts.extend(scanner.report.take(text));
                }
                (_, Some(keyword)) if is_choice => {
                    let choice = scanner.choice(keyword);
                    written_choices.extend(scanner.report.take(choice));
                }
                _ => scanner.line(&mut statements),
            }
            let (content, comment) = line.split_at(scanner.start_of_comment(&line));
            on_line(content, comment);
        }
    }
    // After an error, a question or a choice may only seem to be missing.
    if report.errors.is_empty() {
        choices::attach(written_choices, &mut texts, report);
    }
    (statements, texts)
}

struct Scanner<'a> {
    rest: &'a str,
    place: Place,
    room: &'a mut usize,
    /// Whether `<`, `>` and `!` are operators.
    compares: bool,
    /// Whether the next word may be a record's key or value.
    is_at_record: bool,
    report: &'a mut Reporter,
}

impl<'a> Scanner<'a> {
    /// Takes some bytes, and skips the spaces and any comment after them.
    fn take(&mut self, length: usize) -> &'a str {
        let (taken, rest) = (&self.rest[..length], self.rest[length..].trim_start());
        self.place.column += self.rest[..self.rest.len() - rest.len()].chars().count();
        self.rest = if rest.starts_with('#') { "" } else { rest };
        taken
    }

    /// Skips what an error has left unread, and returns the offset of the comment in `line`, or else the line's length.
    fn start_of_comment(&mut self, line: &str) -> usize {
        while !self.rest.is_empty() {
            self.take(self.rest.find(char::is_whitespace).unwrap_or(self.rest.len()));
        }
        line.char_indices().nth(self.place.column - 1).map_or(line.len(), |(offset, _)| offset)
    }

    fn eat(&mut self, sign: &str) -> bool {
        self.rest.starts_with(sign) && !self.take(sign.len()).is_empty()
    }

    /// The next word without quotes; empty before punctuation.
    fn peek(&self) -> &'a str {
        let ends =
            |sign: char| sign.is_whitespace() || ",;|=".contains(sign) || (self.compares && "<>!".contains(sign));
        self.rest.split(ends).next().unwrap_or_default().trim_end_matches('#')
    }

    fn is_at_name(&self) -> bool {
        self.rest[self.peek().len()..].trim_start().starts_with('=')
    }

    fn quotes(&self) -> Option<&'static str> {
        [DOUBLE_QUOTES, SINGLE_QUOTES].into_iter().find(|quotes| self.rest.starts_with(|sign| quotes.contains(sign)))
    }

    fn line(&mut self, statements: &mut Vec<Statement>) {
        if is_one_of(self.peek().trim_end_matches(':'), "caption title") {
            return statements.push(Statement { terms: vec![self.caption()], is_chained: false });
        }
        let first = statements.len();
        while !self.rest.is_empty() {
            let mut statement = Statement { terms: Vec::new(), is_chained: statements.len() > first };
            let mut lists_records = false;
            while !self.rest.is_empty() && !self.eat(";") {
                self.is_at_record = lists_records;
                lists_records |= is_one_of(self.peek(), "keys key") || verbs::is_send(self.peek());
                self.compares = statement.is_expectation();
                let (before, term) = (self.place, self.term());
                statement.terms.extend(self.report.take(term).flatten());
                if self.place == before {
                    self.take(self.rest.find(char::is_whitespace).unwrap_or(self.rest.len()));
                }
            }
            statements.extend((!statement.terms.is_empty()).then_some(statement));
        }
    }

    /// The rest of the line is prose, with or without quotes.
    fn caption(&mut self) -> Term {
        let place = self.place;
        self.take(self.peek().len());
        self.eat("=");
        let prose = self.rest.split(" # ").next().unwrap_or_default().trim_end();
        let start = (self.rest, self.place);
        let quoted = self.quotes().and_then(|quotes| self.quoted(quotes).ok()).filter(|_| self.rest.is_empty());
        if quoted.is_none() {
            (self.rest, self.place) = start;
            self.take(prose.len());
        }
        let text = self.without_credentials(quoted.unwrap_or_else(|| prose.to_owned()), place);
        let values = vec![Value::of_text(place, text, true)];
        Term { place, name: "caption".to_owned(), operator: "=", values, is_versus: false, switch: None }
    }

    /// `None` for a secret.
    fn term(&mut self) -> Result<Option<Term>, Diagnostic> {
        let (place, first) = (self.place, self.value()?);
        let mut term =
            Term { place, name: String::new(), operator: "=", values: Vec::new(), is_versus: false, switch: None };
        if self.rest.starts_with('=') && self.skip_secret(&first) {
            return Ok(None);
        }
        if self.rest.starts_with('=') {
            self.is_at_record &= is_one_of(&first.text, UNITLESS_OPTIONS);
        }
        let operators: &[&str] = if self.compares { &["==", "=", "!=", ">=", "<=", ">", "<"] } else { &["="] };
        match operators.iter().find(|operator| self.eat(operator)) {
            Some(_) if self.peek().is_empty() || (self.quotes().is_none() && self.is_at_name()) => {
                return Err(
                    place.problem(format!("\"{}\" has no value.", first.text), "Write a value after the = sign.")
                );
            }
            Some(operator) => (term.name, term.operator, term.values) = (first.text, operator, vec![self.value()?]),
            None => term.values.push(first),
        }
        loop {
            let is_versus = is_one_of(self.peek(), "vs vs. versus");
            if !is_versus && !self.rest.starts_with('|') {
                break;
            }
            if term.values.len() > 1 && is_versus != term.is_versus {
                self.report.error(
                    self.place.problem("One value cannot use both \"|\" and \"vs\".", "Use only one of them here."),
                );
            }
            term.is_versus = is_versus;
            self.take(self.peek().len().max(1));
            if self.is_at_name() && self.peek().eq_ignore_ascii_case(&term.name) {
                self.take(term.name.len());
                self.eat("=");
            }
            if ["..", "...", "…"].contains(&self.peek()) && !is_versus {
                self.numbers_between(&mut term.values)?;
            } else {
                term.values.push(self.value()?);
            }
        }
        if term.name.contains('.') && term.values.iter().any(|value| secrets::is_secret(&term.name, &value.text)) {
            self.dropped(&term.name, place);
            return Ok(None);
        }
        Ok(Some(term))
    }

    /// Reads the rest of `1|..|8`, from its dots on, and adds the numbers up to the last one.
    fn numbers_between(&mut self, values: &mut Vec<Value>) -> Result<(), Diagnostic> {
        let place = self.place;
        self.take(self.peek().len());
        let last = if self.eat("|") { Some(self.value()?) } else { None };
        let number = |value: Option<&Value>| value?.text.parse::<u64>().ok();
        let Some((first, end)) = number(values.last()).zip(number(last.as_ref())).filter(|(first, end)| first < end)
        else {
            let hint = "Put the lower number first, as in members=1|..|8. List other values one by one.";
            return Err(place.problem("The dots must stand between two whole numbers.", hint));
        };
        if end - first >= crate::limits::SWITCH_VALUES as u64 {
            let message = format!("A switch can have at most {} values.", crate::limits::SWITCH_VALUES);
            return Err(place.problem(message, "Use a shorter range."));
        }
        values.extend((first + 1..end).map(|number| Value::of_text(place, number.to_string(), false)));
        values.extend(last);
        Ok(())
    }

    /// Skips `=` and the value, which may contain any punctuation, if it is a secret.
    fn skip_secret(&mut self, name: &Value) -> bool {
        let raw = |rest: &'a str| rest.split_whitespace().next().unwrap_or_default();
        let value = if name.text.contains('.') { raw(&self.rest[1..]) } else { "" };
        if self.compares || !secrets::is_secret(&name.text, value) {
            return false;
        }
        while ["=", "|", "vs "].iter().any(|sign| self.eat(sign)) {
            let is_prose = self.peek().contains("LoginModule") || self.peek().contains("-----");
            let is_closed = self.quotes().is_some_and(|quotes| self.quoted(quotes).is_ok());
            // A JAAS login has spaces and quotes of its own.
            if is_prose && (!is_closed || self.rest.contains('"')) {
                self.take(self.rest.len());
            } else if !is_closed {
                self.take(raw(self.rest).len());
            }
        }
        self.dropped(&name.text, name.place);
        true
    }

    fn dropped(&mut self, name: &str, place: Place) {
        let hint = "Remove the secret, because every reader of the page can see the figure's text.";
        self.report.warn(place.problem(format!("The secret in {name} was dropped."), hint));
    }

    fn without_credentials(&mut self, text: String, place: Place) -> String {
        secrets::hide_url_credentials(&text).inspect(|_| self.dropped("this URL", place)).unwrap_or(text)
    }

    fn value(&mut self) -> Result<Value, Diagnostic> {
        let mut value = Value::empty(self.place);
        let start = self.rest;
        loop {
            let (place, quotes) = (self.place, self.quotes());
            let word = if let Some(quotes) = quotes { self.quoted(quotes)? } else { self.word()? };
            // In `"a"，"b"` the inner quotes do not end the text.
            if quotes.is_some_and(|quotes| word.split(|sign| quotes.contains(sign)).any(is_other_comma))
                && !is_other_comma(&word)
            {
                self.check_commas(&word, Place { column: place.column + 1, ..place });
            }
            let word = self.without_credentials(word, place);
            value.text.push_str(&word);
            value.is_quoted &= quotes.is_some();
            if quotes.is_none() && word == "null" {
                value.nulls.push(value.items.len());
            }
            let names = quotes.is_none().then(|| names::expand(&word, place, self.room));
            value.items.extend(names.and_then(|names| self.report.take(names)).unwrap_or_else(|| vec![word]));
            // A comma may also stand between two options.
            if !self.eat(",") || self.rest.is_empty() || (self.quotes().is_none() && self.is_at_name()) {
                // Without its space, the list `1, 5s` would read as 1.5 s.
                if value.items.len() == 2 && gains_decimal_comma(start, &value.text) {
                    value.text = value.items.join(", ");
                }
                return Ok(value);
            }
            value.text.push(',');
        }
    }

    fn word(&mut self) -> Result<String, Diagnostic> {
        if self.peek().is_empty() {
            return Err(self.place.problem(
                "A value is missing here.",
                "Add a value. If the value contains , ; | or =, put it in quotes.",
            ));
        }
        self.check_commas(self.peek(), self.place);
        let mut word = self.take(self.peek().len()).replace(['‐', '‑', '–'], "-");
        if !self.peek().is_empty() && !self.is_at_name() && self.is_at_unit_of(&word) {
            word = format!("{word} {}", self.take(self.peek().len()));
        }
        Ok(word)
    }

    /// Warns of another script's comma in text that starts at `place`.
    fn check_commas(&mut self, text: &str, place: Place) {
        let Some((index, comma)) = text.chars().enumerate().find(|(_, sign)| OTHER_COMMAS.contains(sign)) else {
            return;
        };
        let kind = if comma == '،' { "Arabic" } else { "full-width" };
        let message = format!("The {kind} comma \"{comma}\" does not separate the items of a list.");
        let hint = "Use the ASCII comma \",\". If this is one item, put it in quotes.";
        self.report.warn(Place { column: place.column + index, ..place }.problem(message, hint));
    }

    /// Whether the next word completes a quantity, such as `5 s` or `10 MB/s`.
    fn is_at_unit_of(&self, number: &str) -> bool {
        let unit = self.peek();
        let is_split = number.chars().all(units::is_numeral) && !unit.starts_with(units::is_numeral);
        if !is_split || (self.is_at_record && is_one_of(unit, UNRESERVED_UNITS)) {
            return false;
        }
        let whole = format!("{number}{unit}");
        let is_rate = unit.contains('/') && units::parse_rate(&whole, units::HOUR).is_some();
        unit == "%" || is_rate || units::parse_duration(&whole).is_some() || units::parse_size(&whole).is_some()
    }

    /// A quote in the middle of a word, such as an apostrophe, does not end the text.
    fn quoted(&mut self, quotes: &str) -> Result<String, Diagnostic> {
        let (place, mut text, mut signs) = (self.place, String::new(), self.rest.chars());
        signs.next();
        while let Some(sign) = signs.next() {
            let rest = signs.as_str();
            if sign == '\\' && rest.starts_with(|next| next == '\\' || quotes.contains(next)) {
                text.extend(signs.next());
            } else if quotes.contains(sign)
                && rest.chars().next().is_none_or(|next| next.is_whitespace() || ",;|=#".contains(next))
            {
                self.take(self.rest.len() - rest.len());
                return Ok(text);
            } else {
                text.push(sign);
            }
        }
        self.take(self.rest.len());
        Err(place.problem("This quote is never closed.", "Add the closing quote on the same line."))
    }
}

/// Any text as one word of a line.
pub fn quote(word: &str) -> String {
    let is_plain = word.chars().all(|sign| sign.is_alphanumeric() || "._-/".contains(sign));
    let is_reserved = is_one_of(word, "null vs vs. versus do at") || verbs::is_verb(word) || word.contains("..");
    if is_plain && !word.is_empty() && !is_reserved {
        return word.to_owned();
    }
    let escape = |sign: char| match sign {
        '\n' | '\r' | '\u{2028}' => " ".to_owned(),
        _ if sign == '\\' || DOUBLE_QUOTES.contains(sign) => format!("\\{sign}"),
        _ => sign.to_string(),
    };
    format!("\"{}\"", String::from_iter(word.chars().map(escape)))
}

fn is_other_comma(text: &str) -> bool {
    text.trim().strip_prefix(OTHER_COMMAS) == Some("")
}

/// Whether `joined` is a number with a decimal comma, although `written` does not start with that number.
fn gains_decimal_comma(written: &str, joined: &str) -> bool {
    let number = joined.split(|sign| !units::is_numeral(sign)).next().unwrap_or_default();
    let has_fraction = units::Quantity::parse(joined).is_some_and(|quantity| quantity.decimals > 0);
    has_fraction && !number.contains('.') && !written.starts_with(number)
}
