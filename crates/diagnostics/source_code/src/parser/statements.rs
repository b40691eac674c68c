//! Finds where statements end, and parses blocks and assignments.

use super::{Parser, Tokens, before, eat, eat_group, parts, split, starts_with, take};
use crate::language::Language;
use crate::table::Block;
use crate::tokens::{Token, find};
use crate::tree::{Annotation, Assignment, Expression, Statement, Step, Target, Variable};

pub(super) const ASSIGNMENTS: &[&str] = &["=", ":=", "+=", "-=", "*=", "/=", "|=", "??=", "||=", "&&=", "++", "--"];
/// A line that starts with one of these tokens continues the previous line.
const CONTINUATIONS: &[&str] =
    &[".", "?.", "?", ":", "?:", "??", "+", "&&", "||", "=", "=>", ",", "throws", "extends", "implements", "where"];

impl<'a> Parser<'a> {
    pub(super) fn statements(&mut self, mut tokens: Tokens<'a>) -> Vec<Statement<'a>> {
        let mut statements = Vec::new();
        while !tokens.is_empty() && !self.is_too_deep {
            statements.extend(self.statement(&mut tokens));
        }
        statements
    }

    /// Parses a statement. It consumes at least one token, unless there are none.
    fn statement(&mut self, tokens: &mut Tokens<'a>) -> Option<Statement<'a>> {
        self.nested(|parser| {
            let annotations = parser.annotations(tokens);
            let first = tokens.first()?;
            if eat(tokens, &[";"]) {
                None
            } else if eat(tokens, &["..."]) {
                Some(Statement::Elision(first.line))
            } else if parser.language == Language::Python {
                parser.indented(tokens, annotations)
            } else if let Some(control) = parser.control(tokens) {
                Some(control)
            } else {
                let own = take(tokens, parser.length(tokens, true));
                parser.simple(own, annotations)
            }
        })?
    }

    /// The number of tokens in the first statement.
    fn length(&self, tokens: Tokens, ends_at_semicolon: bool) -> usize {
        let mut is_assignment = false;
        let ends = |pair: &[Token]| {
            let (last, next) = (&pair[0], &pair[1]);
            is_assignment |= last.is("=");
            if next.is(";") {
                return ends_at_semicolon;
            }
            if self.language == Language::Python {
                return next.indent.is_some();
            }
            if next.is_any(CONTINUATIONS) || (is_assignment && self.language == Language::Kotlin && next.is("else")) {
                return false;
            }
            if next.indent.is_none() {
                let starts_another = next.word().is_some() || next.is("@");
                return last.group("{").is_some() && starts_another && !next.is_any(&["as", "satisfies", "from"]);
            }
            let is_open = match last.mark() {
                "" => last.is_any(&["new", "to"]) || (self.has_leading_types() && last.is("return")),
                "?" => self.language != Language::Kotlin,
                "*" => !tokens[0].is("import"),
                mark => !matches!(mark, "++" | "--" | "!" | "!!" | ">" | "..."),
            };
            let is_attached = next.group("{").is_some()
                || (self.has_leading_types() && (next.group("(").is_some() || next.is_any(&["*", "-", "/"])));
            !is_open && (!is_attached || last.group("{").is_some())
        };
        tokens.windows(2).position(ends).map_or(tokens.len(), |last| last + 1)
    }

    /// Parses a Python statement, including its indented body.
    fn indented(&mut self, tokens: &mut Tokens<'a>, annotations: Vec<Annotation<'a>>) -> Option<Statement<'a>> {
        let indent = tokens.first()?.indent.unwrap_or(usize::MAX);
        eat(tokens, &["async"]);
        let line = &tokens[..self.length(tokens, true)];
        let keyword = line.first()?.word().unwrap_or_default();
        let kind = block_kind(keyword, self.language);
        let Some(colon) = find(line, &[":"]).filter(|_| kind.is_some() || matches!(keyword, "def" | "class")) else {
            return self.simple(take(tokens, line.len()), annotations);
        };
        let head = &take(tokens, colon + 1)[..colon];
        // Pasted code may have lost its indentation, so the first line after the colon always belongs to the block.
        let end = tokens.iter().skip(1).position(|token| token.indent.is_some_and(|own| own <= indent));
        let body = take(tokens, end.map_or(tokens.len(), |end| end + 1));
        let body = self.statements(body);
        Some(match kind {
            Some(kind) => {
                let is_main = starts_with(&head[1..], &["__name__"]);
                Statement::Block { kind: kind.filter(|_| !is_main), header: self.header(keyword, &head[1..]), body }
            }
            None if keyword == "def" => Statement::Function(self.function(head, body, annotations)),
            None => self.class(&head[1..], body, annotations),
        })
    }

    /// Parses a control statement, such as `if`, in a language that uses braces.
    fn control(&mut self, tokens: &mut Tokens<'a>) -> Option<Statement<'a>> {
        if starts_with(tokens, &["else", "await"]) && starts_with(&tokens[1..], &["if", "using", "foreach"]) {
            take(tokens, 1);
        }
        let (first, mut rest) = tokens.split_first()?;
        let keyword = first.word()?;
        if keyword == "case" || (keyword == "default" && starts_with(rest, &[":", "->"])) {
            let end = rest.iter().position(|token| token.is_any(&[":", "->"]) || token.indent.is_some());
            let label = take(tokens, end.map_or(tokens.len(), |end| end + 1));
            eat(tokens, &[":", "->"]);
            return Some(Statement::Case(self.statements(&label[1..])));
        }
        if self.language == Language::CSharp && keyword == "#if" {
            return Some(self.conditional_compilation(tokens));
        }
        let is_label = starts_with(rest, &[":", "@"]) && starts_with(&rest[1..], &["for", "while"]);
        let kind = if is_label { None } else { block_kind(keyword, self.language)? };
        eat(&mut rest, if is_label { &[":", "@"] } else { &["await"] });
        let head = if is_label || matches!(keyword, "else" | "do" | "go" | "defer" | "finally") {
            &[]
        } else if self.language == Language::Go {
            let length = self.length(rest, false);
            take(&mut rest, length.saturating_sub(1))
        } else {
            eat_group(&mut rest, "(").unwrap_or_default()
        };
        let is_also_a_name = kind.is_none() && !is_label && head.is_empty();
        if is_also_a_name && rest.first()?.group("{").is_none() {
            return None;
        }
        *tokens = rest;
        let header = self.header(keyword, head);
        let body = match eat_group(tokens, "{") {
            Some(inner) => self.statements(inner),
            None => Vec::from_iter(self.statement(tokens)),
        };
        Some(Statement::Block { kind, header, body })
    }

    /// Parses a C# `#if` directive, up to its `#endif`.
    fn conditional_compilation(&mut self, tokens: &mut Tokens<'a>) -> Statement<'a> {
        let mut body = Vec::new();
        take(tokens, 1);
        while !tokens.is_empty() && !self.is_too_deep && !eat(tokens, &["#endif"]) {
            let is_next = eat(tokens, &["#else", "#elif"]);
            body.extend(if is_next { Some(Statement::Case(Vec::new())) } else { self.statement(tokens) });
        }
        Statement::Block { kind: Some(Block::Branch), header: Vec::new(), body }
    }

    fn header(&mut self, keyword: &str, head: Tokens<'a>) -> Vec<Statement<'a>> {
        let line = head.first().map_or(0, |first| first.line);
        let bind = |names: Tokens<'a>, value| {
            let names = names
                .iter()
                .flat_map(|it| it.group("(").or(it.group("[")).or(it.group("{")).unwrap_or(std::slice::from_ref(it)));
            let target = |name| Target::New(Variable { name, line, ..Variable::default() });
            let targets = names.filter_map(Token::word).map(target).collect();
            Statement::Assignment(Assignment { targets, operator: "=", values: vec![value], line })
        };
        if keyword.starts_with("for")
            && let Some((names, source)) = split(head, &["in", "of", ":", "range"])
        {
            let names = if self.has_leading_types() { &names[names.len().saturating_sub(1)..] } else { names };
            let steps = vec![Step::Member("for"), Step::Call(Vec::new(), line)];
            let iteration = Expression::Chain(Box::new(self.expression(source)), steps);
            return vec![bind(names, iteration)];
        }
        if keyword == "with" {
            let resources = parts(head).map(|part| split(part, &["as"]).unwrap_or((part, &[])));
            return resources.map(|(value, name)| bind(name, self.expression(value))).collect();
        }
        self.statements(head)
    }

    fn simple(&mut self, mut tokens: Tokens<'a>, mut annotations: Vec<Annotation<'a>>) -> Option<Statement<'a>> {
        let first = tokens.first()?;
        let is_import = first.is_any(&["import", "package", "from", "using"]) && find(tokens, &["=", ":="]).is_none();
        let is_type = first.is("type") && tokens.get(1).is_some_and(|name| name.word().is_some());
        if is_import || is_type {
            return None;
        }
        if self.language == Language::Python && eat(&mut tokens, &["global", "nonlocal"]) {
            return Some(Statement::Outer(tokens.iter().filter_map(Token::word).collect()));
        }
        if self.language != Language::Go && eat(&mut tokens, &["yield"]) {
            // Treat `yield` like a callback, because the code that iterates over the generator runs at this point.
            eat(&mut tokens, &["return", "from"]);
            let call = Step::Call(self.arguments(tokens), first.line);
            return Some(Statement::Expression(Expression::Chain(
                Box::new(Expression::Name("yield", first.line)),
                vec![call],
            )));
        }
        if eat(&mut tokens, &["return"]) {
            return Some(Statement::Return(self.values(tokens)));
        }
        if self.language == Language::Python && eat(&mut tokens, &["del"]) {
            let targets = self.values(tokens).into_iter().map(Target::Existing).collect();
            return Some(Statement::Assignment(Assignment {
                targets,
                operator: "=",
                values: vec![],
                line: first.line,
            }));
        }
        if self.language.is_script() && eat(&mut tokens, &["delete"]) && tokens.first()?.word().is_some() {
            let targets = vec![Target::Existing(self.expression(tokens))];
            return Some(Statement::Assignment(Assignment {
                targets,
                operator: "=",
                values: vec![],
                line: first.line,
            }));
        }
        if let Some(definition) = self.definition(tokens, &mut annotations) {
            return Some(definition);
        }
        if let Some(zero) = self.zero_struct(tokens) {
            return Some(zero);
        }
        if first.is_any(&["const", "let", "var"]) && self.language.is_script() && find(tokens, &[","]).is_some() {
            let header = parts(tokens).filter_map(|part| self.assignment(part, Vec::new(), true)).collect();
            return Some(Statement::Block { kind: None, header, body: Vec::new() });
        }
        self.assignment(tokens, annotations, false)
    }

    /// Parses Go's `var w kafka.Writer`. This is the only client whose zero value is ready to use.
    fn zero_struct(&self, tokens: Tokens<'a>) -> Option<Statement<'a>> {
        let [keyword, _, package, dot, name] = tokens else { return None };
        if self.language != Language::Go || !keyword.is("var") || !dot.is(".") || !name.is("Writer") {
            return None;
        }
        let line = keyword.line;
        let steps = vec![Step::Member(name.word()?), Step::Call(Vec::new(), line)];
        let values = vec![Expression::Chain(Box::new(Expression::Name(package.word()?, line)), steps)];
        Some(Statement::Assignment(Assignment {
            targets: vec![Target::New(self.variable(tokens))],
            operator: "=",
            values,
            line,
        }))
    }

    fn values(&mut self, tokens: Tokens<'a>) -> Vec<Expression<'a>> {
        parts(tokens).map(|part| self.expression(part)).collect()
    }

    /// Parses an assignment, a declaration or an expression.
    fn assignment(
        &mut self,
        tokens: Tokens<'a>,
        annotations: Vec<Annotation<'a>>,
        is_new: bool,
    ) -> Option<Statement<'a>> {
        let line = tokens.first()?.line;
        let is_property = self.language == Language::CSharp && self.is_declaration(before(tokens, &["=>"]));
        let at = find(before(tokens, &["=>", "->"]), ASSIGNMENTS)
            .or(find(tokens, &["=>"]).filter(|_| is_property))
            .or(find(tokens, &["by"]).filter(|_| self.language == Language::Kotlin));
        let Some(at) = at else {
            return Some(if is_new || self.is_declaration(tokens) {
                Statement::Declaration(Variable { annotations, ..self.variable(tokens) })
            } else if let Some((channel @ [_, ..], value)) = split(tokens, &["<-"]) {
                let steps = vec![Step::Member("<-"), Step::Call(self.arguments(value), line)];
                Statement::Expression(Expression::Chain(Box::new(self.expression(channel)), steps))
            } else {
                Statement::Expression(self.expression(tokens))
            });
        };
        let (left, operator) = (&tokens[..at], tokens[at].mark());
        let mut values = self.values(&tokens[at + 1..]);
        let is_new = is_new || operator == ":=" || self.is_declaration(before(left, &[","]));
        let mut targets: Vec<Target> = parts(left).map(|part| self.target(part, is_new)).collect();
        if let Some(Target::New(variable)) = targets.first_mut() {
            variable.annotations = annotations;
            // In C#, `new()` creates an object of the declared type.
            if let (Some(Expression::Chain(start, _)), Some(name)) = (values.first_mut(), variable.type_name)
                && matches!(**start, Expression::Name("new", _))
            {
                **start = Expression::Name(name, line);
            }
        }
        let operator = if matches!(operator, ":=" | "=>" | "") { "=" } else { operator };
        Some(Statement::Assignment(Assignment { targets, operator, values, line }))
    }

    fn target(&mut self, tokens: Tokens<'a>, is_new: bool) -> Target<'a> {
        let untyped = before(tokens, &[":"]);
        match untyped.last().and_then(|last| last.group("{")) {
            Some(fields) if self.language.is_script() => {
                let field = |part: Tokens<'a>| {
                    let name = before(part, &["="]).last()?.word()?;
                    Some((part[0].word().filter(|_| find(part, &["="]).is_none()), name))
                };
                Target::Fields(parts(fields).filter_map(field).collect())
            }
            _ if is_new => Target::New(self.variable(tokens)),
            _ => Target::Existing(self.expression(untyped)),
        }
    }
}

/// Returns the kind of block that a keyword starts, or `None` if the keyword does not start a block.
fn block_kind(keyword: &str, language: Language) -> Option<Option<Block>> {
    use Language::{CSharp, Go, Java, Kotlin, Python};
    Some(match (keyword, language) {
        ("if" | "else" | "switch", _) | ("elif" | "match" | "case", Python) => Some(Block::Branch),
        ("when", Kotlin | CSharp) | ("select", Go) => Some(Block::Branch),
        ("for" | "while" | "foreach", _) => Some(Block::Loop),
        ("do", _) if language != Go => Some(Block::Loop),
        ("catch" | "except", _) => Some(Block::Catch),
        ("finally", _) | ("defer", Go) => Some(Block::Finally),
        ("go", Go) => Some(Block::Spawn),
        ("try", _) | ("with", Python) | ("using" | "lock", CSharp) => None,
        ("synchronized" | "static", Java) | ("init", Kotlin) => None,
        _ => return None,
    })
}
