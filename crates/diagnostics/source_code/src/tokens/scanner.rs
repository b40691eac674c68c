//! Splits text into words, numbers, strings and punctuation marks, in linear time.

use crate::language::Language;
use crate::limits::{NESTING_MAX, TEXT_BYTES_MAX};

const LONG_MARKS: &[&str] = &[
    "<-", "...", "===", "!==", "??=", "||=", "&&=", "==", "!=", "<=", ">=", ":=", "+=", "-=", "*=", "/=", "|=", "=>",
    "->", "&&", "||", "??", "?.", "?:", "::", "**", "++", "--", "<<", "!!", "//",
];

#[derive(Debug, PartialEq)]
pub(crate) struct Token<'a> {
    pub kind: Kind<'a>,
    pub line: usize,
    /// The token's column, if it is the first token on its line.
    pub indent: Option<usize>,
}

#[derive(Debug, PartialEq)]
pub(crate) enum Kind<'a> {
    Word(&'a str),
    Number(&'a str),
    /// A string, with its quote character.
    Text(String, char),
    /// An interpolated, unfinished or very long string, or a regular expression.
    Template,
    Mark(&'a str),
    /// An opening bracket, and what it encloses.
    Group(&'a str, Vec<Token<'a>>),
}

impl<'a> Token<'a> {
    pub fn is(&self, text: &str) -> bool {
        matches!(self.kind, Kind::Word(own) | Kind::Mark(own) if own == text)
    }

    pub fn is_any(&self, texts: &[&str]) -> bool {
        matches!(self.kind, Kind::Word(own) | Kind::Mark(own) if texts.contains(&own))
    }

    /// Returns the punctuation mark, or an empty string for any other kind of token.
    pub fn mark(&self) -> &'a str {
        if let Kind::Mark(mark) = self.kind { mark } else { "" }
    }

    pub fn word(&self) -> Option<&'a str> {
        if let Kind::Word(word) = self.kind { Some(word) } else { None }
    }

    pub fn text(&self) -> Option<&str> {
        if let Kind::Text(text, _) = &self.kind { Some(text) } else { None }
    }

    pub fn group(&self, bracket: &str) -> Option<&[Token<'a>]> {
        match &self.kind {
            Kind::Group(own, inner) if *own == bracket => Some(inner),
            _ => None,
        }
    }
}

pub(crate) struct Scanner<'a> {
    rest: &'a str,
    language: Language,
    line: usize,
    indent: Option<usize>,
    /// Whether the previous token is a value. If so, `/` is a division and does not start a regular expression.
    follows_value: bool,
}

impl<'a> Iterator for Scanner<'a> {
    type Item = Token<'a>;

    fn next(&mut self) -> Option<Token<'a>> {
        self.skip_blanks();
        let (line, indent) = (self.line, self.indent.take());
        let kind = self.scan()?;
        self.follows_value = match kind {
            Kind::Mark(mark) => matches!(mark, ")" | "]" | "}" | "<" | "++" | "--"),
            Kind::Word(word) => !matches!(word, "return" | "case" | "typeof"),
            _ => true,
        };
        Some(Token { kind, line, indent })
    }
}

impl<'a> Scanner<'a> {
    pub fn new(text: &'a str, language: Language) -> Self {
        Self { rest: text.trim_start_matches('\u{feff}'), language, line: 1, indent: Some(0), follows_value: false }
    }

    fn advance(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.line += taken.bytes().filter(|byte| *byte == b'\n').count();
        self.rest = rest;
        taken
    }

    fn advance_while(&mut self, wanted: fn(char) -> bool) -> &'a str {
        self.advance(self.rest.find(|it| !wanted(it)).unwrap_or(self.rest.len()))
    }

    fn eat(&mut self, text: &str) -> bool {
        self.rest.starts_with(text) && !self.advance(text.len()).is_empty()
    }

    fn bump(&mut self) -> Option<char> {
        let first = self.rest.chars().next()?;
        self.advance(first.len_utf8());
        Some(first)
    }

    fn skip_blanks(&mut self) {
        // These languages do not use backquotes, so any backquote is left over from Markdown.
        let lacks_backquotes = matches!(self.language, Language::Java | Language::Python | Language::CSharp);
        let is_python = self.language == Language::Python;
        loop {
            let blanks = self.advance_while(char::is_whitespace);
            self.indent = match blanks.rsplit_once('\n') {
                Some((_, last)) => Some(last.len()),
                None => self.indent.map(|indent| indent + blanks.len()),
            };
            let comments: &[&str] = if is_python { &["#"] } else { &["//", "#!", "# ", "#region", "#endregion"] };
            if comments.iter().any(|start| self.rest.starts_with(start)) {
                self.advance_while(|it| it != '\n');
            } else if !is_python && self.eat("/*") {
                self.skip_block_comment();
            } else if !((lacks_backquotes && self.eat("`"))
                || self.eat("\\\n")
                || self.eat("\\\r\n")
                || (self.indent.is_some() && self.eat(">>> ")))
            {
                return;
            }
        }
    }

    fn skip_block_comment(&mut self) {
        let mut depth = 1;
        while depth > 0 && !self.rest.is_empty() {
            if self.eat("*/") {
                depth -= 1;
            } else if self.language == Language::Kotlin && self.eat("/*") {
                depth += 1;
            } else if self.bump() == Some('\n') {
                self.indent = Some(0);
            }
        }
    }

    fn scan(&mut self) -> Option<Kind<'a>> {
        let first = self.rest.chars().next()?;
        if let Some(string) = self.string(0) {
            return Some(string);
        }
        if first.is_ascii_digit() {
            return Some(self.number());
        }
        if is_in_word(first) {
            let word = self.advance_while(is_in_word);
            return Some(if word.len() > TEXT_BYTES_MAX { Kind::Template } else { Kind::Word(word) });
        }
        if let Some(name) = self.rest.strip_prefix('#').filter(|name| name.starts_with(is_in_word)) {
            let after = name.trim_start_matches(is_in_word);
            return Some(Kind::Word(self.advance(self.rest.len() - after.len())));
        }
        if first == '/' && self.language.is_script() && !self.follows_value {
            self.skip_regex();
            return Some(Kind::Template);
        }
        if self.eat("…") || self.eat("....") {
            self.advance_while(|it| it == '.');
            return Some(Kind::Mark("..."));
        }
        let long = LONG_MARKS.iter().find(|mark| self.rest.starts_with(**mark));
        Some(Kind::Mark(self.advance(long.map_or(first.len_utf8(), |mark| mark.len()))))
    }

    fn number(&mut self) -> Kind<'a> {
        let start = self.rest;
        self.advance_while(is_in_word);
        if matches!(self.rest.as_bytes(), [b'.', b'0'..=b'9', ..]) {
            self.bump();
            self.advance_while(is_in_word);
        }
        Kind::Number(&start[..start.len() - self.rest.len()])
    }

    fn skip_regex(&mut self) {
        self.bump();
        let mut is_in_class = false;
        while !self.rest.starts_with('\n') {
            match self.bump() {
                Some('\\') => drop(self.bump()),
                Some('[') => is_in_class = true,
                Some(']') => is_in_class = false,
                Some('/') if !is_in_class => break,
                None => break,
                Some(_) => {}
            }
        }
        self.advance_while(is_in_word);
    }

    /// Consumes the prefix and the opening quotes of a string.
    fn open_string(&mut self) -> Option<(&'a str, &'a str)> {
        let letters: &[u8] = match self.language {
            Language::Python => b"rbfuRBFU",
            Language::CSharp => b"@$",
            _ => b"",
        };
        let length = self.rest.bytes().take(3).take_while(|byte| letters.contains(byte)).count();
        let quote = *self.rest.as_bytes().get(length).filter(|byte| b"\"'`".contains(byte))?;
        let prefix = self.advance(length);
        let has_triples = !self.language.is_script() && self.language != Language::Go && !prefix.contains('@');
        let longest = if self.language == Language::CSharp { 8 } else { 3 };
        let run = self.rest.bytes().take(longest).take_while(|byte| *byte == quote).count();
        Some((prefix, self.advance(if has_triples && run >= 3 { run } else { 1 })))
    }

    fn string(&mut self, depth: usize) -> Option<Kind<'a>> {
        let (prefix, quotes) = self.open_string()?;
        let (is_triple, is_verbatim) = (quotes.len() > 1, prefix.contains('@'));
        let (is_raw, has_dollars, is_backquoted) = match self.language {
            Language::Go => (quotes == "`", false, quotes == "`"),
            Language::JavaScript | Language::TypeScript => (false, quotes == "`", quotes == "`"),
            Language::Kotlin => (is_triple, true, false),
            Language::CSharp => (is_triple || is_verbatim, false, false),
            Language::Java | Language::Python => (false, false, false),
        };
        let spans_lines = is_triple || is_verbatim || is_backquoted;
        let has_braces = prefix.contains(['f', 'F', '$']);
        let (mut text, mut is_plain) = (String::new(), true);
        loop {
            if is_verbatim && self.eat("\"\"") {
                text.push('"');
            } else if self.eat(quotes) {
                break;
            } else if self.rest.is_empty() || (!spans_lines && self.rest.starts_with('\n')) {
                return Some(Kind::Template);
            } else if !is_raw && self.eat("\\") {
                let escaped = self.bump();
                is_plain &= escaped.is_some_and(|it| it.is_ascii_punctuation());
                text.extend(escaped);
            } else if has_braces && self.eat("{{") {
                is_plain = false;
            } else if (has_braces && self.eat("{")) || (has_dollars && self.eat("${")) {
                is_plain = false;
                self.skip_interpolation(depth, spans_lines);
            } else {
                let next = self.bump();
                is_plain &= !(self.language == Language::Kotlin && next == Some('$'));
                text.extend(next);
            }
        }
        if is_triple && self.language == Language::Kotlin {
            self.advance_while(|it| it == '"');
        }
        // A key with one of these prefixes never affects delivery, so its interpolated part does not matter.
        if let Some(start) = ["ssl.", "sasl."].iter().find(|start| !is_plain && text.starts_with(**start)) {
            return Some(Kind::Text(format!("{start}*"), '"'));
        }
        let quote = if quotes == "'" { '\'' } else { '"' };
        Some(if is_plain && text.len() <= TEXT_BYTES_MAX { Kind::Text(text, quote) } else { Kind::Template })
    }

    fn skip_interpolation(&mut self, depth: usize, spans_lines: bool) {
        let mut open = 1;
        while open > 0 && (spans_lines || !self.rest.starts_with('\n')) {
            if depth < NESTING_MAX && self.string(depth + 1).is_some() {
                continue;
            }
            match self.bump() {
                Some('(') if self.language.is_script() && self.rest.starts_with('/') => self.skip_regex(),
                Some('{') => open += 1,
                Some('}') => open -= 1,
                Some(_) => {}
                None => return,
            }
        }
    }
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_' || letter == '$'
}
