//! Parses redirections and the bodies of here-documents.

use std::cell::OnceCell;
use std::rc::Rc;

use super::{Parsed, Parser, invalid, words};
use crate::syntax::{Redirect, Word};

/// A here-document whose body starts on the next line.
pub(super) struct OpenHereDocument {
    delimiter: String,
    /// A quoted delimiter turns expansion off.
    is_literal: bool,
    /// `<<-`.
    strips_tabs: bool,
    body: Rc<OnceCell<Word>>,
}

/// Skips blanks and adds the redirection that follows. False if none does.
pub(super) fn parse(parser: &mut Parser<'_>, redirects: &mut Vec<Redirect>) -> Parsed<bool> {
    parser.skip_blanks();
    let operator = parser.rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let number = &parser.rest[..parser.rest.len() - operator.len()];
    let is_both = parser.rest.starts_with("&>");
    if !is_both && (!operator.starts_with(['<', '>']) || parser.rest.starts_with("<(")) {
        return Ok(false);
    }
    if let Some(placeholder) = placeholder(operator) {
        return Err(invalid(format!("syntax error: replace the placeholder <{placeholder}> with a value")));
    }
    parser.rest = &operator[usize::from(is_both)..];
    match (number, parser.rest.starts_with('<')) {
        ("" | "0", true) => redirects.push(input(parser)?),
        ("" | "1", false) => output(parser, 1, is_both, redirects)?,
        ("2", false) => output(parser, 2, is_both, redirects)?,
        _ => return Err(unsupported(&format!("redirecting file descriptor {number}"))),
    }
    Ok(true)
}

/// The name in `<topic-name>`, as documentation writes it.
fn placeholder(text: &str) -> Option<&str> {
    let inside = text.strip_prefix('<').filter(|inside| inside.starts_with(char::is_alphabetic))?;
    let end = inside.find(|letter: char| !letter.is_alphanumeric() && !"-_: ".contains(letter))?;
    let (name, after) = inside.split_at(end);
    (after.starts_with('>') && !name.ends_with([' ', '2'])).then_some(name)
}

fn input(parser: &mut Parser<'_>) -> Parsed<Redirect> {
    if parser.eat("<<<") {
        return Ok(Redirect::HereString(parser.required_word()?));
    }
    if !parser.eat("<<") {
        parser.eat("<");
        return Ok(Redirect::Read(parser.required_word()?));
    }
    let strips_tabs = parser.eat("-");
    let word = parser.required_word()?;
    let delimiter = word.literal().ok_or_else(|| unsupported("an expansion in a here-document's delimiter"))?;
    let is_literal = word.0.iter().any(|part| part.is_quoted);
    let body = Rc::new(OnceCell::new());
    parser.here_documents.push(OpenHereDocument { delimiter, is_literal, strips_tabs, body: Rc::clone(&body) });
    Ok(Redirect::HereDocument(body))
}

fn output(parser: &mut Parser<'_>, descriptor: u8, mut is_both: bool, redirects: &mut Vec<Redirect>) -> Parsed<()> {
    if parser.rest.starts_with(">(") {
        return Err(unsupported("process substitution with >(…)"));
    }
    let appends = parser.eat(">>");
    let duplicates = !appends && parser.eat(">&");
    if !appends && !duplicates && !parser.eat(">|") {
        parser.eat(">");
    }
    let path = parser.required_word()?;
    if duplicates {
        match path.literal().as_deref() {
            Some(target @ ("1" | "2")) => {
                redirects.push(Redirect::Duplicate { descriptor, target: if target == "1" { 1 } else { 2 } });
                return Ok(());
            }
            Some(other) if other == "-" || other.parse::<u32>().is_ok() => {
                return Err(unsupported(&format!("the redirection >&{other}")));
            }
            _ => is_both = true,
        }
    }
    redirects.push(Redirect::Write { descriptor, appends, path });
    if is_both {
        redirects.push(Redirect::Duplicate { descriptor: 2, target: 1 });
    }
    Ok(())
}

fn unsupported(what: &str) -> super::SyntaxError {
    invalid(format!("{what} is not supported in this terminal"))
}

impl OpenHereDocument {
    /// Takes the lines up to the delimiter. A block that was copied with its indentation may indent the delimiter.
    pub(super) fn read_body(self, parser: &mut Parser<'_>) -> Parsed<()> {
        let mut lines = Vec::new();
        let mut has_prompts = false;
        loop {
            if parser.rest.is_empty() {
                parser.is_cut_short = true;
                break;
            }
            let line;
            (line, parser.rest) = parser.rest.split_once('\n').unwrap_or((parser.rest, ""));
            if line.trim() == self.delimiter {
                break;
            }
            if parser.dialect.has_prompts && line.strip_prefix("> ") == Some(&self.delimiter) {
                has_prompts = true;
                break;
            }
            lines.push(line);
        }
        let mut text = String::new();
        for line in lines {
            let line = line.strip_prefix("> ").or(line.strip_prefix('>')).filter(|_| has_prompts).unwrap_or(line);
            text.extend([if self.strips_tabs { line.trim_start_matches('\t') } else { line }, "\n"]);
        }
        let mut body = Word::default();
        if self.is_literal {
            body.push_text(&text, true);
        } else {
            body = words::embedded(parser, &text)?;
        }
        self.body.get_or_init(|| body);
        Ok(())
    }
}
