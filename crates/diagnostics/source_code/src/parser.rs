//! One lenient parser for all languages. Unrecognized code becomes an `Expression::Opaque`.

mod declarations;
mod expressions;
mod statements;

use std::collections::BTreeSet;

use crate::language::Language;
use crate::limits::{DEPTH_MAX, TooComplex};
use crate::tokens::Token;
use crate::tree::Statement;

type Tokens<'a> = &'a [Token<'a>];

pub(crate) struct Program<'a> {
    pub statements: Vec<Statement<'a>>,
    /// The names of all called functions, without their qualifiers. For `log.info()`, this is `info`.
    pub called: BTreeSet<&'a str>,
}

struct Parser<'a> {
    language: Language,
    depth: usize,
    is_too_deep: bool,
    last_id: usize,
    called: BTreeSet<&'a str>,
}

pub(crate) fn parse<'a>(tokens: Tokens<'a>, language: Language) -> Result<Program<'a>, TooComplex> {
    let mut parser = Parser { language, depth: 0, is_too_deep: false, last_id: 0, called: BTreeSet::new() };
    let statements = parser.statements(tokens);
    if parser.is_too_deep { Err(TooComplex) } else { Ok(Program { statements, called: parser.called }) }
}

impl Parser<'_> {
    /// Runs `parse` one level deeper, and enforces the depth limit. All recursion must use this method.
    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> T) -> Option<T> {
        self.is_too_deep |= self.depth == DEPTH_MAX;
        if self.is_too_deep {
            return None;
        }
        self.depth += 1;
        let parsed = parse(self);
        self.depth -= 1;
        Some(parsed)
    }

    fn next_id(&mut self) -> usize {
        self.last_id += 1;
        self.last_id
    }

    /// Whether a declaration starts with its type.
    fn has_leading_types(&self) -> bool {
        matches!(self.language, Language::Java | Language::CSharp)
    }
}

fn take<'a>(tokens: &mut Tokens<'a>, count: usize) -> Tokens<'a> {
    let (taken, rest) = tokens.split_at(count.min(tokens.len()));
    *tokens = rest;
    taken
}

fn starts_with(tokens: Tokens, texts: &[&str]) -> bool {
    tokens.first().is_some_and(|first| first.is_any(texts))
}

fn eat(tokens: &mut Tokens, texts: &[&str]) -> bool {
    starts_with(tokens, texts) && !take(tokens, 1).is_empty()
}

fn eat_group<'a>(tokens: &mut Tokens<'a>, bracket: &str) -> Option<Tokens<'a>> {
    let inner = tokens.first()?.group(bracket)?;
    take(tokens, 1);
    Some(inner)
}

fn eat_word<'a>(tokens: &mut Tokens<'a>) -> Option<&'a str> {
    let word = tokens.first()?.word()?;
    take(tokens, 1);
    Some(word)
}

/// Splits tokens at commas, and skips empty parts.
fn parts<'a>(tokens: Tokens<'a>) -> impl Iterator<Item = Tokens<'a>> {
    tokens.split(|token| token.is(",")).filter(|part| !part.is_empty())
}

/// Splits tokens at the first word or punctuation mark that is in `texts`.
fn split<'a>(tokens: Tokens<'a>, texts: &[&str]) -> Option<(Tokens<'a>, Tokens<'a>)> {
    crate::tokens::find(tokens, texts).map(|at| (&tokens[..at], &tokens[at + 1..]))
}

fn before<'a>(tokens: Tokens<'a>, texts: &[&str]) -> Tokens<'a> {
    split(tokens, texts).map_or(tokens, |(before, _)| before)
}
