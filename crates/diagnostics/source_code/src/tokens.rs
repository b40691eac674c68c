//! One tokenizer for all languages. It drops comments and type arguments, and nests brackets.

mod scanner;

use crate::language::Language;
use crate::limits::{NESTING_MAX, TooComplex};
pub(crate) use scanner::{Kind, Scanner, Token};

const TYPE_ARGUMENT_TOKENS_MAX: usize = 48;

/// Splits text into nested tokens. Incomplete code is accepted: an unclosed bracket is closed together with the
/// enclosing bracket, and an unmatched closing bracket ends the statement.
pub(crate) fn tokenize(text: &str, language: Language) -> Result<Vec<Token<'_>>, TooComplex> {
    let mut open: Vec<(Token, Vec<Token>)> = Vec::new();
    let mut tokens = Vec::new();
    for token in Scanner::new(text, language) {
        match token.mark() {
            "(" | "[" | "{" if open.len() == NESTING_MAX => return Err(TooComplex),
            "(" | "[" | "{" => open.push((token, std::mem::take(&mut tokens))),
            closer @ (")" | "]" | "}") => {
                let is_pair = |opener: &Token| matches!((opener.mark(), closer), ("(", ")") | ("[", "]") | ("{", "}"));
                match open.iter().rposition(|(opener, _)| is_pair(opener)) {
                    Some(level) => tokens = open.drain(level..).rfold(tokens, close),
                    None => tokens.push(Token { kind: Kind::Mark(";"), ..token }),
                }
            }
            ">" if !matches!(language, Language::Python | Language::Go) => match type_arguments(&tokens) {
                Some(start) => tokens.truncate(start),
                None => tokens.push(token),
            },
            _ => tokens.push(token),
        }
    }
    Ok(open.into_iter().rfold(tokens, close))
}

fn close<'a>(inner: Vec<Token<'a>>, (opener, mut outer): (Token<'a>, Vec<Token<'a>>)) -> Vec<Token<'a>> {
    outer.push(Token { kind: Kind::Group(opener.mark(), inner), ..opener });
    outer
}

/// If the tokens end inside type arguments, as in `Map<K, V`, returns the index of the opening `<`.
fn type_arguments(tokens: &[Token]) -> Option<usize> {
    let is_type = |token: &Token| match token.kind {
        Kind::Word(_) | Kind::Group("[" | "{", _) => true,
        _ => matches!(token.mark(), "," | "." | "?" | "*" | "&" | "|" | ":"),
    };
    let length = tokens.iter().rev().take(TYPE_ARGUMENT_TOKENS_MAX).position(|token| !is_type(token))?;
    let start = tokens.len() - length - 1;
    (tokens[start].is("<") && tokens[start].indent.is_none()).then_some(start)
}

/// Recursively calls `visit` for each bracketed list of tokens. It also passes the token before the opening bracket.
pub(crate) fn walk<'t, 'a>(
    tokens: &'t [Token<'a>],
    before: Option<&'t Token<'a>>,
    visit: &mut dyn FnMut(&'t [Token<'a>], Option<&'t Token<'a>>),
) {
    visit(tokens, before);
    for (index, token) in tokens.iter().enumerate() {
        if let Kind::Group(_, inner) = &token.kind {
            walk(inner, tokens[..index].last(), visit);
        }
    }
}

/// Returns the index of the first word or punctuation mark that is in `texts`.
pub(crate) fn find(tokens: &[Token], texts: &[&str]) -> Option<usize> {
    tokens.iter().position(|token| token.is_any(texts))
}
