//! Splits a line into colored pieces for an editor. Unlike the parser, it keeps every character and never fails.

use crate::names::{is_one_of, split_position};
use crate::syntax::{DOUBLE_QUOTES, SINGLE_QUOTES, choices, prose};
use crate::verbs::{COMMAND, is_verb};
use crate::vocabulary::KEYWORDS;
use crate::{direction, sketching};

/// The pieces of a line, each with its kind: `keyword`, `option`, `value`, `choice`, `comment` or `plain`.
/// `names_view` is for the first line that is not a comment.
pub fn highlight(line: &str, names_view: bool) -> Vec<(&'static str, &str)> {
    let (mut pieces, mut rest) = (Vec::new(), line);
    let (mut is_first, mut awaits_verb, mut awaits_value, mut was_value) = (true, true, false, false);
    while !rest.is_empty() {
        let piece;
        (piece, rest) = rest.split_at(piece_length(rest));
        if piece.trim().is_empty() {
            pieces.push(("plain", piece));
            continue;
        }
        if is_first && is_one_of(piece, "caption title") {
            pieces.extend([("keyword", piece), ("plain", rest)]);
            break;
        }
        if is_first && units::parse_duration(split_position(piece).0).is_some() {
            pieces.push(("value", piece));
            continue;
        }
        let takes_text = is_first && prose::keyword(piece).is_some() && !rest.split_whitespace().take(1).any(is_verb);
        let kind = match piece {
            _ if takes_text || (is_first && choices::starts_choice(piece, rest)) => "keyword",
            _ if piece.starts_with('#') => "comment",
            _ if piece == "|" || is_one_of(piece, "vs versus") => "choice",
            _ if piece == "=" || rest.trim_start().starts_with('=') => "option",
            _ if awaits_value || quotes_of(piece).is_some() => "value",
            _ if is_first && (names_view || is_keyword(piece, rest)) => "keyword",
            _ if !is_first && awaits_verb && is_verb(piece) => "keyword",
            _ => "plain",
        };
        awaits_verb = piece == ";" || kind == "choice" || (awaits_verb && kind != "keyword");
        awaits_value = piece == "=" || (was_value && (piece == "," || kind == "choice"));
        (is_first, was_value) = (false, kind == "value");
        pieces.push((kind, piece));
    }
    pieces
}

/// Outside a sketch, a name such as `log` can be the subject of an action.
fn is_keyword(word: &str, rest: &str) -> bool {
    let is_among = |keywords: &[&str]| keywords.iter().any(|keyword| is_one_of(word, keyword));
    is_among(KEYWORDS)
        || word == COMMAND.spellings
        || ((is_among(&sketching::KEYWORDS) || direction::keyword(word).is_some())
            && !rest.split_whitespace().take(1).any(is_verb))
}

fn quotes_of(text: &str) -> Option<&'static str> {
    [DOUBLE_QUOTES, SINGLE_QUOTES].into_iter().find(|quotes| text.starts_with(|sign| quotes.contains(sign)))
}

fn piece_length(text: &str) -> usize {
    let end = match quotes_of(text) {
        Some(quotes) => text.match_indices(|sign| quotes.contains(sign)).nth(1).map(|(at, quote)| at + quote.len()),
        None if text.starts_with('#') => None,
        None if text.starts_with(char::is_whitespace) => text.find(|sign: char| !sign.is_whitespace()),
        None => text.find(|sign: char| sign.is_whitespace() || ",;|=".contains(sign)).map(|at| at.max(1)),
    };
    end.unwrap_or(text.len())
}
