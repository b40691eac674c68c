//! Parses a word: quotes, escapes and the expansions that start with `$`.

use super::{Parsed, Parser, ends_word, invalid, unclosed};
use crate::patterns::unescape;
use crate::syntax::{Parameter, Piece, Script, Word, leading_name};

/// The operators of `${name…}`, longer ones first.
const OPERATORS: [&str; 20] =
    [":-", ":=", ":+", ":?", "##", "%%", "//", "/#", "/%", "^^", ",,", "-", "=", "+", "?", "#", "%", "/", "^", ":"];

/// Where a word ends, and which characters are special in it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    Plain,
    /// Inside `[[ ]]`, where only blanks separate words.
    Test,
    DoubleQuoted,
    /// The whole text, as in a here-document: quotes are ordinary characters.
    Embedded,
    /// Inside `${…}`, up to the closing brace or this character.
    Operand(char),
}

pub(super) fn parse(parser: &mut Parser<'_>, mode: Mode) -> Parsed<Word> {
    let mut word = Word::default();
    extend(parser, mode, &mut word)?;
    Ok(word)
}

/// Parses a piece of text that has expansions but no quotes.
pub(super) fn embedded(parser: &Parser<'_>, text: &str) -> Parsed<Word> {
    // The end of the piece is not the end of the input, so more lines cannot complete it.
    parser.inner(text).nested(|inner| parse(inner, Mode::Embedded)).map_err(|error| invalid(error.message))
}

fn extend(parser: &mut Parser<'_>, mode: Mode, word: &mut Word) -> Parsed<()> {
    let is_quoted = matches!(mode, Mode::DoubleQuoted | Mode::Embedded);
    while let Some(letter) = parser.rest.chars().next() {
        if mode == Mode::Plain && word.0.is_empty() && parser.eat("<(") {
            word.push(Piece::OutputFile(parenthesized(parser)?), true);
            continue;
        }
        let is_end = match mode {
            Mode::Plain => ends_word(letter),
            Mode::Test => letter.is_whitespace(),
            Mode::DoubleQuoted => letter == '"',
            Mode::Embedded => false,
            Mode::Operand(stop) => letter == stop || letter == '}',
        };
        if is_end {
            return Ok(());
        }
        let marks: &[char] = if parser.dialect.is_windows { &['^', '`'] } else { &['\\'] };
        if mode == Mode::Plain && parser.eat_continuation(marks) {
            continue;
        }
        parser.rest = &parser.rest[letter.len_utf8()..];
        match letter {
            '\\' if !parser.dialect.is_windows || parser.rest.starts_with('"') => escape(parser, mode, word),
            '\'' if !is_quoted => {
                let (text, rest) = parser.rest.split_once('\'').ok_or_else(|| unclosed('\''))?;
                word.push_text(text, true);
                parser.rest = rest;
            }
            '"' if !is_quoted => {
                if parser.rest.starts_with('"') {
                    word.push_text("", true);
                }
                extend(parser, Mode::DoubleQuoted, word)?;
                parser.eat("\"").then_some(()).ok_or_else(|| unclosed('"'))?;
            }
            '$' => parser.nested(|parser| dollar(parser, is_quoted, word))?,
            '`' => word.push(Piece::Output(backquoted(parser)?), is_quoted),
            '{' if mode == Mode::Plain && braces(parser, word) => {}
            '%' if parser.dialect.is_windows && windows_variable(parser, is_quoted, word) => {}
            '~' if mode == Mode::Plain && word.0.is_empty() && is_home(parser.rest) => word.push(named("HOME"), true),
            plain => word.push_text(plain.encode_utf8(&mut [0; 4]), is_quoted),
        }
    }
    Ok(())
}

fn is_home(after_tilde: &str) -> bool {
    after_tilde.chars().next().is_none_or(|next| next == '/' || ends_word(next))
}

/// What follows a backslash.
fn escape(parser: &mut Parser<'_>, mode: Mode, word: &mut Word) {
    let escaped = parser.rest.chars().next().filter(|next| match mode {
        Mode::DoubleQuoted => "$`\"\\\n".contains(*next),
        Mode::Embedded => "$`\\\n".contains(*next),
        _ => true,
    });
    let Some(escaped) = escaped else { return word.push_text("\\", true) };
    let (text, rest) = parser.rest.split_at(escaped.len_utf8());
    parser.rest = rest;
    if escaped != '\n' {
        word.push_text(text, true);
    }
}

/// Takes `1..5}` or `a,b}`, if only plain text is between the braces.
fn braces(parser: &mut Parser<'_>, word: &mut Word) -> bool {
    let end = parser.rest.find(|letter| ends_word(letter) || "{}$\"'\\`".contains(letter));
    let (inside, after) = parser.rest.split_at(end.unwrap_or(0));
    let Some(rest) = after.strip_prefix('}').filter(|_| inside.contains(',') || inside.contains("..")) else {
        return false;
    };
    word.push(Piece::Braces(inside.to_string()), false);
    parser.rest = rest;
    true
}

/// Takes `NAME%`.
fn windows_variable(parser: &mut Parser<'_>, is_quoted: bool, word: &mut Word) -> bool {
    let name = leading_name(parser.rest);
    let Some(rest) = parser.rest[name.len()..].strip_prefix('%').filter(|_| !name.is_empty()) else { return false };
    word.push(named(name), is_quoted);
    parser.rest = rest;
    true
}

fn named(name: &str) -> Piece {
    Piece::Parameter(Box::new(Parameter { name: name.to_string(), ..Parameter::default() }))
}

/// What follows a `$`.
fn dollar(parser: &mut Parser<'_>, is_quoted: bool, word: &mut Word) -> Parsed<()> {
    if parser.eat("((") {
        let text = arithmetic_text(parser)?;
        word.push(Piece::Arithmetic(embedded(parser, text)?), is_quoted);
    } else if parser.eat("(") {
        word.push(Piece::Output(parenthesized(parser)?), is_quoted);
    } else if parser.eat("{") {
        word.push(Piece::Parameter(Box::new(parameter(parser)?)), is_quoted);
    } else if !is_quoted && parser.eat("'") {
        word.push_text(&unescape(until_unescaped(parser, '\'')?), true);
    } else {
        if parser.dialect.is_windows {
            parser.eat("env:");
        }
        match parameter_name(parser) {
            "" => word.push_text("$", is_quoted),
            name => word.push(named(name), is_quoted),
        }
    }
    Ok(())
}

/// Takes the name of a variable, or the one character of a special parameter.
fn parameter_name<'a>(parser: &mut Parser<'a>) -> &'a str {
    let is_special = parser.rest.starts_with(|letter: char| letter.is_ascii_digit() || "?#@*$!".contains(letter));
    let name = if is_special { &parser.rest[..1] } else { leading_name(parser.rest) };
    parser.eat(name);
    name
}

/// What follows `${`.
fn parameter(parser: &mut Parser<'_>) -> Parsed<Parameter> {
    let start = parser.rest;
    let is_length = !parser.rest.starts_with("#}") && parser.eat("#");
    let name = parameter_name(parser).to_string();
    let mut parameter = Parameter { name, is_length, ..Parameter::default() };
    if parser.eat("[") {
        parameter.index = Some(parse(parser, Mode::Operand(']'))?);
        parser.eat("]");
    }
    if let Some(operator) = OPERATORS.into_iter().find(|operator| parser.eat(operator)) {
        let separator = if operator.starts_with('/') {
            '/'
        } else if operator == ":" {
            ':'
        } else {
            '}'
        };
        parameter.operator = operator;
        parameter.operand = parse(parser, Mode::Operand(separator))?;
        if separator != '}' && parser.eat(&separator.to_string()) {
            parameter.replacement = parse(parser, Mode::Operand('}'))?;
        }
    }
    if !parameter.name.is_empty() && parser.eat("}") {
        return Ok(parameter);
    }
    let (inside, _) = start.split_once('}').filter(|_| !parser.rest.is_empty()).ok_or_else(|| unclosed('}'))?;
    Err(invalid(format!("${{{inside}}}: bad substitution, or one that this terminal does not support")))
}

/// The commands after an opening parenthesis.
fn parenthesized(parser: &mut Parser<'_>) -> Parsed<Script> {
    let script = parser.list()?;
    if parser.rest.is_empty() {
        return Err(unclosed(')'));
    }
    parser.expect(")")?;
    Ok(script)
}

fn backquoted(parser: &mut Parser<'_>) -> Parsed<Script> {
    let text = until_unescaped(parser, '`')?.replace("\\`", "`").replace("\\$", "$") + "\n)";
    parenthesized(&mut parser.inner(&text)).map_err(|error| invalid(error.message))
}

/// Takes the text up to a quote that has no backslash before it, and that quote.
fn until_unescaped<'a>(parser: &mut Parser<'a>, quote: char) -> Parsed<&'a str> {
    let mut is_escaped = false;
    let end = parser.rest.find(|letter| {
        let is_end = letter == quote && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        is_end
    });
    let (text, rest) = parser.rest.split_at(end.ok_or_else(|| unclosed(quote))?);
    parser.rest = &rest[1..];
    Ok(text)
}

/// Takes the text after `((` and the `))` that closes it.
pub(super) fn arithmetic_text<'a>(parser: &mut Parser<'a>) -> Parsed<&'a str> {
    let mut depth = 0_i64;
    let end = parser.rest.find(|letter| {
        depth += i64::from(letter == '(') - i64::from(letter == ')');
        depth < 0
    });
    let (text, rest) = parser.rest.split_at(end.ok_or_else(|| unclosed(')'))?);
    parser.rest = rest;
    parser.expect("))")?;
    Ok(text)
}
