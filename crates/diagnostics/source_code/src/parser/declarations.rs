//! Parses functions, classes, variables and annotations.

use super::{Parser, Tokens, before, eat, eat_group, eat_word, parts, split, starts_with};
use crate::language::Language;
use crate::tokens::{Token, find};
use crate::tree::{Annotation, Class, Function, Statement, Variable};

const DECLARING: &[&str] =
    &["var", "val", "let", "const", "private", "public", "protected", "readonly", "static", "final"];
/// Words that start an expression, and so are not types.
const ACTING: &[&str] = &["new", "await", "throw", "yield", "assert", "break", "continue", "instanceof", "is"];
/// The annotations and base classes that allow external code to set a class's fields.
const BINDING: &[&str] =
    &["ConfigurationProperties", "Data", "Setter", "Builder", "dataclass", "BaseSettings", "BaseModel", "NamedTuple"];

impl<'a> Parser<'a> {
    pub(super) fn annotations(&mut self, tokens: &mut Tokens<'a>) -> Vec<Annotation<'a>> {
        let mut annotations = Vec::new();
        while self.language == Language::CSharp && eat_group(tokens, "[").is_some() {}
        while let Some(line) = tokens.first().map(|first| first.line)
            && eat(tokens, &["@"])
        {
            let mut name = eat_word(tokens).unwrap_or_default();
            while eat(tokens, &[".", ":"]) {
                name = eat_word(tokens).unwrap_or_default();
            }
            let arguments = self.arguments(eat_group(tokens, "(").unwrap_or_default());
            annotations.push(Annotation { name, arguments, line });
        }
        annotations
    }

    /// Parses a class, a function or a plain block in a language that uses braces.
    pub(super) fn definition(
        &mut self,
        tokens: Tokens<'a>,
        annotations: &mut Vec<Annotation<'a>>,
    ) -> Option<Statement<'a>> {
        let (last, head) = tokens.split_last().filter(|_| self.language != Language::Python)?;
        let words = &tokens[..tokens.iter().take_while(|token| token.word().is_some()).count()];
        if let Some(inner) = self.plain_block(head, last) {
            let statements = self.statements(inner);
            let (header, body) = if head.is_empty() { (Vec::new(), statements) } else { (statements, Vec::new()) };
            return Some(Statement::Block { kind: None, header, body });
        }
        let keywords = [
            "class",
            "interface",
            "enum",
            "record",
            if self.language == Language::Kotlin { "object" } else { "struct" },
        ];
        if let Some(at) = find(words, &keywords).filter(|at| at + 1 < words.len()) {
            let body = self.statements(last.group("{").unwrap_or_default());
            return Some(self.class(&tokens[at + 1..], body, std::mem::take(annotations)));
        }
        if !self.is_function(tokens, words) {
            return None;
        }
        let arrow = if self.language == Language::CSharp { "=>" } else { "=" };
        let (head, body) = match split(tokens, &[arrow]) {
            Some((head, value)) => (head, self.lambda_body(value)),
            None => (head, self.statements(last.group("{")?)),
        };
        Some(Statement::Function(self.function(head, body, std::mem::take(annotations))))
    }

    /// Returns the tokens inside a plain block: bare braces, a namespace, a companion object, or Go's `const (...)`.
    fn plain_block(&self, head: Tokens<'a>, last: &'a Token<'a>) -> Option<Tokens<'a>> {
        match head {
            [] => last.group("{").filter(|inner| !inner.get(1).is_some_and(|second| second.is_any(&[":", ","]))),
            [only] if self.language == Language::Go && only.is_any(&["const", "var"]) => last.group("("),
            _ if find(head, &["namespace", "companion"]).is_some() && find(head, &["=", ":="]).is_none() => {
                last.group("{")
            }
            _ => None,
        }
    }

    fn is_function(&self, tokens: Tokens, words: Tokens) -> bool {
        match self.language {
            Language::Kotlin => find(words, &["fun", "constructor"]).is_some(),
            Language::Go => starts_with(words, &["func"]),
            _ => tokens.iter().position(|token| token.group("(").is_some()).is_some_and(|at| {
                let continues =
                    |next: &Token| next.group("{").is_some() || next.is_any(&[":", "=>", "throws", "where"]);
                at > 0 && tokens[..at].iter().all(is_in_type) && tokens.get(at + 1).is_some_and(continues)
            }),
        }
    }

    pub(super) fn function(
        &mut self,
        mut head: Tokens<'a>,
        body: Vec<Statement<'a>>,
        annotations: Vec<Annotation<'a>>,
    ) -> Function<'a> {
        let mut receiver = None;
        if let [keyword, group, name, parameters, ..] = head
            && keyword.is("func")
            && name.word().is_some()
            && parameters.group("(").is_some()
        {
            receiver = group.group("(").map(|inner| self.variable(inner));
            head = &head[2..];
        }
        let at = head.iter().position(|token| token.group("(").is_some()).unwrap_or(head.len());
        let name = head[..at].last().and_then(Token::word).unwrap_or_default();
        let parameters = self.parameters(head.get(at).and_then(|it| it.group("(")).unwrap_or_default());
        let is_extension = self.language == Language::Kotlin && find(&head[..at], &["."]).is_some();
        let is_private = find(head, &["private"]).is_some();
        Function { id: self.next_id(), name, receiver, parameters, annotations, is_private, is_extension, body }
    }

    /// Parses a class. `head` must start with the class name.
    pub(super) fn class(
        &mut self,
        head: Tokens<'a>,
        mut body: Vec<Statement<'a>>,
        annotations: Vec<Annotation<'a>>,
    ) -> Statement<'a> {
        let name = head.first().and_then(Token::word).unwrap_or_default();
        let parenthesized = before(head, &[":"]).iter().rev().find_map(|token| token.group("(")).unwrap_or_default();
        let is_bound =
            find(parenthesized, BINDING).is_some() || annotations.iter().any(|it| BINDING.contains(&it.name));
        if self.language != Language::Python {
            body.splice(..0, self.parameters(parenthesized).into_iter().map(Statement::Declaration));
        }
        let bases = if self.language == Language::Python { parenthesized } else { head.get(1..).unwrap_or_default() };
        let bases = bases.iter().filter_map(Token::word).collect();
        Statement::Class(Class { id: self.next_id(), name, bases, annotations, is_bound, body })
    }

    pub(super) fn parameters(&mut self, tokens: Tokens<'a>) -> Vec<Variable<'a>> {
        let mut parameters = Vec::new();
        for mut part in parts(tokens) {
            if let Some(fields) = part[0].group("{") {
                let names = parts(fields).filter_map(|field| before(field, &["="]).last()?.word());
                parameters.extend(names.map(|name| Variable { name, is_pattern: true, ..Variable::default() }));
                continue;
            }
            eat(&mut part, &["final"]);
            let annotations = self.annotations(&mut part);
            let is_pattern = starts_with(part, &["*", "**", "params", "vararg"]) || find(part, &["..."]).is_some();
            parameters.push(Variable { annotations, is_pattern, ..self.variable(before(part, &["="])) });
        }
        parameters
    }

    /// Whether the tokens declare a variable without assigning a value to it.
    pub(super) fn is_declaration(&self, tokens: Tokens) -> bool {
        let is_word = |token: &Token| token.word().is_some();
        if self.has_leading_types() {
            let is_accessors = |inner: Tokens| starts_with(inner, &["get"]) && starts_with(&inner[1..], &[";"]);
            let has_accessors = tokens.last().and_then(|last| last.group("{")).is_some_and(is_accessors);
            let tokens = &tokens[..tokens.len() - usize::from(has_accessors)];
            return matches!(tokens, [.., kind, name] if is_word(name) && !kind.is("."))
                && tokens.iter().all(is_in_type);
        }
        let has_keyword =
            |pair: &[Token]| pair[0].is_any(DECLARING) && (is_word(&pair[1]) || pair[1].group("{").is_some());
        match tokens {
            [name, colon, kind, ..] if colon.is_any(&[":", "?:"]) => {
                is_word(name)
                    && is_word(kind)
                    && tokens.iter().all(|it| it.group("(").is_none() && it.group("{").is_none())
            }
            [name, kind, ..] if self.language == Language::Go => is_word(name) && is_word(kind),
            _ => {
                self.language != Language::Python
                    && tokens.windows(2).take_while(|pair| is_word(&pair[0])).any(has_keyword)
            }
        }
    }

    pub(super) fn variable(&self, tokens: Tokens<'a>) -> Variable<'a> {
        let (named, typed) = split(tokens, &[":", "?:"]).unwrap_or((tokens, &[]));
        let words: Vec<&str> = named.iter().filter_map(Token::word).collect();
        let (name, type_name) = match (self.language, words.as_slice()) {
            (Language::Go, ["var" | "const", name, rest @ ..] | [name, rest @ ..]) => (*name, rest.last().copied()),
            (Language::Java | Language::CSharp, [.., kind, name]) => (*name, Some(*kind)),
            (_, [.., name]) => (*name, typed.iter().find_map(Token::word)),
            (_, []) => ("", None),
        };
        Variable { name, type_name, words, line: tokens.first().map_or(0, |first| first.line), ..Variable::default() }
    }
}

fn is_in_type(token: &Token) -> bool {
    (token.word().is_some() && !token.is_any(ACTING)) || token.is_any(&[".", "?", "*"]) || token.group("[").is_some()
}
