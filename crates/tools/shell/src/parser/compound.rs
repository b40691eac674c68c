//! Parses groups, loops, conditionals and function definitions.

use std::rc::Rc;

use super::{Parsed, Parser, invalid, is_blank, words};
use crate::syntax::{Kind, Parameter, Piece, Script, Word, is_name};

/// The compound command that starts here, if one does.
pub(super) fn parse(parser: &mut Parser<'_>) -> Parsed<Option<Kind>> {
    let kind = if parser.eat("((") {
        let text = words::arithmetic_text(parser)?;
        Kind::Arithmetic(words::embedded(parser, text)?)
    } else if parser.eat("(") {
        let body = parser.list()?;
        parser.expect(")")?;
        Kind::Subshell(body)
    } else if parser.eat_word("{") {
        Kind::Group(block(parser, "}")?)
    } else if parser.eat_word("[[") {
        test(parser)?
    } else if parser.eat_word("for") {
        for_loop(parser)?
    } else if parser.eat_word("while") {
        Kind::While { is_until: false, condition: block(parser, "do")?, body: block(parser, "done")? }
    } else if parser.eat_word("until") {
        Kind::While { is_until: true, condition: block(parser, "do")?, body: block(parser, "done")? }
    } else if parser.eat_word("if") {
        conditional(parser)?
    } else if parser.eat_word("case") {
        case(parser)?
    } else if let keyword @ ("select" | "coproc") = parser.peek_word() {
        return Err(invalid(format!("{keyword} is not supported in this terminal")));
    } else {
        return function(parser);
    };
    Ok(Some(kind))
}

/// At least one command, and the reserved word that closes the list.
fn block(parser: &mut Parser<'_>, closer: &str) -> Parsed<Script> {
    let script = parser.list()?;
    if script.is_empty() {
        return Err(parser.unexpected());
    }
    parser.expect_word(closer)?;
    Ok(script)
}

fn for_loop(parser: &mut Parser<'_>) -> Parsed<Kind> {
    parser.skip_blanks();
    if parser.eat("((") {
        let parts: Vec<&str> = words::arithmetic_text(parser)?.split(';').collect();
        let [start, condition, step] = parts[..] else {
            return Err(invalid("syntax error: for ((…)) needs three arithmetic expressions".into()));
        };
        let condition = if condition.trim().is_empty() { "1" } else { condition };
        let header =
            [words::embedded(parser, start)?, words::embedded(parser, condition)?, words::embedded(parser, step)?];
        return Ok(Kind::CountingFor { header, body: loop_body(parser)? });
    }
    let name = parser.peek_word();
    if !is_name(name) {
        return Err(parser.unexpected());
    }
    parser.eat(name);
    let mut words = Vec::new();
    if parser.eat_word("in") {
        while let Some(word) = parser.word()? {
            words.push(word);
        }
    } else {
        let mut arguments = Word::default();
        arguments.push(Piece::Parameter(Box::new(Parameter { name: "@".into(), ..Parameter::default() })), true);
        words.push(arguments);
    }
    Ok(Kind::For { name: name.to_string(), words, body: loop_body(parser)? })
}

fn loop_body(parser: &mut Parser<'_>) -> Parsed<Script> {
    parser.skip_blanks();
    parser.eat(";");
    parser.skip_lines()?;
    parser.expect_word("do")?;
    block(parser, "done")
}

fn conditional(parser: &mut Parser<'_>) -> Parsed<Kind> {
    let mut branches = vec![(block(parser, "then")?, parser.list()?)];
    while parser.eat_word("elif") {
        branches.push((block(parser, "then")?, parser.list()?));
    }
    let otherwise = if parser.eat_word("else") { parser.list()? } else { Script::new() };
    parser.expect_word("fi")?;
    Ok(Kind::If { branches, otherwise })
}

fn case(parser: &mut Parser<'_>) -> Parsed<Kind> {
    let subject = parser.required_word()?;
    parser.skip_lines()?;
    parser.expect_word("in")?;
    let mut arms = Vec::new();
    loop {
        parser.skip_lines()?;
        if parser.eat_word("esac") {
            return Ok(Kind::Case { subject, arms });
        }
        parser.eat("(");
        let mut patterns = Vec::new();
        while patterns.is_empty() || parser.eat("|") {
            patterns.push(parser.word()?.ok_or_else(|| parser.unexpected())?);
            parser.skip_blanks();
        }
        parser.expect(")")?;
        arms.push((patterns, parser.list()?));
        parser.eat(";;");
    }
}

fn test(parser: &mut Parser<'_>) -> Parsed<Kind> {
    let mut operands = Vec::new();
    loop {
        parser.skip_lines()?;
        if parser.eat_word("]]") {
            return Ok(Kind::Test(operands));
        }
        if parser.rest.is_empty() {
            return Err(parser.unexpected());
        }
        operands.push(words::parse(parser, words::Mode::Test)?);
    }
}

/// `name() body` or `function name body`.
fn function(parser: &mut Parser<'_>) -> Parsed<Option<Kind>> {
    let has_keyword = parser.eat_word("function");
    parser.skip_blanks();
    let name = parser.peek_word();
    let after = parser.rest[name.len()..].trim_start_matches(is_blank);
    let after_parentheses = after.strip_prefix("()");
    let is_valid = is_name(&name.replace(['-', '.'], "_"));
    match (has_keyword, is_valid, after_parentheses) {
        (true, false, _) => return Err(parser.unexpected()),
        (false, false, _) | (false, _, None) => return Ok(None),
        _ => parser.rest = after_parentheses.unwrap_or(after),
    }
    parser.skip_lines()?;
    let body = Rc::new(parser.nested(Parser::command)?);
    Ok(Some(Kind::Function { name: name.to_string(), body }))
}
