//! Parses operands, the operators between them, and the items of calls and literals.

use super::statements::ASSIGNMENTS;
use super::{Parser, Tokens, before, eat, eat_group, eat_word, parts, split, starts_with, take};
use crate::language::Language;
use crate::syntax::Form;
use crate::tokens::{Kind, Token, find};
use crate::tree::{Expression, Function, Item, Label, REPEATED, Statement, Step};

const FALLBACKS: &[&str] = &["||", "??", "?:", "or"];

impl<'a> Parser<'a> {
    pub(super) fn expression(&mut self, tokens: Tokens<'a>) -> Expression<'a> {
        let parse = |parser: &mut Self| {
            parser.arrow(tokens).or_else(|| parser.choice(tokens)).unwrap_or_else(|| parser.operation(tokens))
        };
        self.nested(parse).unwrap_or(Expression::Opaque(Vec::new()))
    }

    fn arrow(&mut self, mut tokens: Tokens<'a>) -> Option<Expression<'a>> {
        let is_python = self.language == Language::Python && eat(&mut tokens, &["lambda"]);
        let (head, body) = split(tokens, if is_python { &[":"] } else { &["=>", "->"] })?;
        let body = self.lambda_body(body);
        Some(self.lambda(head.iter().find_map(|token| token.group("(")).unwrap_or(head), body))
    }

    pub(super) fn lambda_body(&mut self, tokens: Tokens<'a>) -> Vec<Statement<'a>> {
        match tokens {
            [Token { kind: Kind::Group("{", inner), .. }] => self.statements(inner),
            _ if find(tokens, ASSIGNMENTS).is_some() => self.statements(tokens),
            _ => vec![Statement::Return(vec![self.expression(tokens)])],
        }
    }

    fn lambda(&mut self, parameters: Tokens<'a>, body: Vec<Statement<'a>>) -> Expression<'a> {
        let parameters = self.parameters(parameters);
        Expression::Lambda(Box::new(Function { id: self.next_id(), parameters, body, ..Function::default() }))
    }

    /// Parses statements in braces as a lambda that returns its last expression. In Kotlin, parameters may come first.
    fn braced_lambda(&mut self, inner: Tokens<'a>) -> Expression<'a> {
        let is_head = |head: Tokens| self.language == Language::Kotlin && find(head, &["="]).is_none();
        let (parameters, body) = split(inner, &["->"]).filter(|(head, _)| is_head(head)).unwrap_or((&[], inner));
        let mut body = self.statements(body);
        if let Some(Statement::Expression(last)) = body.pop_if(|last| matches!(last, Statement::Expression(_))) {
            body.push(Statement::Return(vec![last]));
        }
        self.lambda(parameters, body)
    }

    fn choice(&mut self, tokens: Tokens<'a>) -> Option<Expression<'a>> {
        let (condition, options) = if let Some((first, rest)) = split(tokens, &["if"]) {
            let (mut middle, last) = split(rest, &["else"])?;
            if first.is_empty() { (take(&mut middle, 1), vec![middle, last]) } else { (middle, vec![first, last]) }
        } else if let Some((condition, rest)) = split(tokens, &["?"]) {
            (condition, <[_; 2]>::from(split(rest, &[":"])?).to_vec())
        } else if find(tokens, FALLBACKS).is_some() {
            (&tokens[..0], tokens.split(|token| token.is_any(FALLBACKS)).collect())
        } else {
            let (condition, value) = split(tokens, &["&&", "and"])?;
            let options = vec![self.expression(value), Expression::Name("null", 0)];
            return Some(Expression::Choice { conditions: vec![self.expression(condition)], options });
        };
        let conditions = vec![self.expression(condition)];
        Some(Expression::Choice { conditions, options: options.into_iter().map(|it| self.expression(it)).collect() })
    }

    fn operation(&mut self, tokens: Tokens<'a>) -> Expression<'a> {
        if self.language == Language::Kotlin && split_pair(tokens).is_some() {
            return Expression::Collection(self.arguments(tokens), tokens[0].line);
        }
        let is_cast = |pair: &[Token]| pair[1].is_any(&["as", "satisfies"]) && !pair[0].is(".");
        let mut tokens = tokens.windows(2).position(is_cast).map_or(tokens, |last| &tokens[..=last]);
        let (mut operands, mut operators, mut is_regular) = (Vec::new(), Vec::new(), true);
        while !tokens.is_empty() {
            let operand = self.operand(&mut tokens);
            is_regular &= operand.is_some();
            operands.extend(operand);
            if starts_with(tokens, &["+", "-", "*", "/", "//", "|", "<<", "**"]) {
                operators.push(take(&mut tokens, 1)[0].mark());
            }
        }
        if !is_regular || operands.len() != operators.len() + 1 {
            Expression::Opaque(operands)
        } else if operators.is_empty() {
            operands.remove(0)
        } else {
            Expression::Operation(operands, operators)
        }
    }

    /// Parses an operand. It always consumes at least one token.
    fn operand(&mut self, tokens: &mut Tokens<'a>) -> Option<Expression<'a>> {
        if let [mark, Token { kind: Kind::Word(name), line, .. }] = *tokens
            && mark.is_any(&["&", "ref", "out"])
        {
            *tokens = &[];
            return Some(Expression::Address(name, *line));
        }
        while let [first, next, ..] = *tokens
            && self.is_transparent(first, next)
        {
            take(tokens, 1);
        }
        let name = tokens.first()?.word();
        let start = self.primary(tokens)?;
        let steps = self.steps(tokens, name.unwrap_or_default());
        Some(if steps.is_empty() { start } else { Expression::Chain(Box::new(start), steps) })
    }

    /// Whether a token can be skipped because it does not change the following value, for example a cast.
    fn is_transparent(&self, first: &Token, next: &Token) -> bool {
        let is_type = |inner: Tokens| inner.iter().all(|token| token.word().is_some() || token.is_any(&[".", "?"]));
        match &first.kind {
            Kind::Word("new" | "async") => next.word().is_some(),
            Kind::Word("await" | "export" | "default") | Kind::Mark("&" | "*") => true,
            Kind::Group("(", inner) if self.has_leading_types() && is_type(inner) => {
                next.mark().is_empty() || (next.is("-") && starts_with(inner, &["short", "int", "long"]))
            }
            _ => false,
        }
    }

    fn primary(&mut self, tokens: &mut Tokens<'a>) -> Option<Expression<'a>> {
        let first = take(tokens, 1).first()?;
        let is_go = self.language == Language::Go;
        Some(match &first.kind {
            Kind::Text(text, _) => Expression::Text(text),
            Kind::Number(digits) => Expression::Number(number(digits)?),
            Kind::Mark("-") => {
                let Kind::Number(digits) = tokens.first()?.kind else { return None };
                take(tokens, 1);
                Expression::Number(-number(digits)?)
            }
            Kind::Word("func") if is_go => self.anonymous_function(tokens)?,
            Kind::Word("function") if self.language.is_script() => self.anonymous_function(tokens)?,
            Kind::Word("map") | Kind::Group("[", _) if is_go => self.go_collection(tokens, first.line)?,
            Kind::Word(name) => Expression::Name(name, first.line),
            Kind::Group("(", inner) if find(inner, &[","]).is_none() => self.expression(inner),
            Kind::Group("{", inner) if self.language == Language::Kotlin || find(inner, &[";"]).is_some() => {
                self.braced_lambda(inner)
            }
            Kind::Group(_, inner) if self.language == Language::Python && find(inner, &["for"]).is_some() => {
                let mark = Box::new(Expression::Name(REPEATED, first.line));
                let mark = Expression::Chain(mark, vec![Step::Call(Vec::new(), first.line)]);
                Expression::Opaque(vec![self.expression(inner), mark])
            }
            Kind::Group("{", inner) => {
                Expression::Collection(self.fields(inner, self.language != Language::Python), first.line)
            }
            Kind::Group(_, inner) => Expression::Collection(self.arguments(inner), first.line),
            Kind::Template => Expression::Opaque(Vec::new()),
            Kind::Mark(_) => return None,
        })
    }

    /// Consumes a signature or a type, and the braces after it.
    fn head_and_braces(tokens: &mut Tokens<'a>) -> Option<(Tokens<'a>, Tokens<'a>)> {
        let is_end = |pair: &[Token]| pair[1].group("{").is_some() && !pair[0].is_any(&["interface", "struct"]);
        let head = take(tokens, tokens.windows(2).position(is_end).map_or(tokens.len(), |last| last + 1));
        Some((head, eat_group(tokens, "{")?))
    }

    fn anonymous_function(&mut self, tokens: &mut Tokens<'a>) -> Option<Expression<'a>> {
        let (head, body) = Self::head_and_braces(tokens)?;
        let body = self.statements(body);
        Some(self.lambda(head.iter().find_map(|token| token.group("("))?, body))
    }

    /// Parses a Go map or slice literal, and adds the element type to items that omit it.
    fn go_collection(&mut self, tokens: &mut Tokens<'a>, line: usize) -> Option<Expression<'a>> {
        let (head, inner) = Self::head_and_braces(tokens)?;
        let mut items = self.fields(inner, false);
        if let [.., Token { kind: Kind::Word(package), .. }, _, Token { kind: Kind::Word(name), .. }] = head {
            for item in &mut items {
                if let Expression::Collection(fields, line) = &mut item.value {
                    let steps = vec![Step::Member(name), Step::Call(std::mem::take(fields), *line)];
                    item.value = Expression::Chain(Box::new(Expression::Name(package, *line)), steps);
                }
            }
        }
        Some(Expression::Collection(items, line))
    }

    fn steps(&mut self, tokens: &mut Tokens<'a>, mut name: &'a str) -> Vec<Step<'a>> {
        let mut steps = Vec::new();
        let mut line = tokens.first().map_or(0, |first| first.line - usize::from(first.indent.is_some()));
        while let Some(first) = tokens.first() {
            if eat(tokens, &[".", "?.", "::"]) {
                line = tokens.first().map_or(line, |next| next.line);
                if let Some(member) = eat_word(tokens) {
                    name = member;
                    steps.extend((first.is("?.") && self.language == Language::Kotlin).then_some(Step::IfPresent));
                    steps.push(Step::Member(member));
                }
            } else if let Some(inner) = eat_group(tokens, "(") {
                self.called.insert(name);
                steps.push(Step::Call(self.arguments(inner), line));
            } else if let Some(inner) = eat_group(tokens, "[") {
                steps.push(if inner.is_empty() {
                    Step::Member("arrayOf")
                } else {
                    Step::Index(self.expression(inner))
                });
            } else if let Some(inner) = eat_group(tokens, "{") {
                self.trailing_braces(inner, name, line.min(first.line), &mut steps);
            } else if !eat(tokens, &["!", "!!"]) {
                break;
            }
        }
        steps
    }

    /// Parses the braces in `f() { ... }` or `Type { ... }` as extra arguments: either fields or a lambda.
    fn trailing_braces(&mut self, inner: Tokens<'a>, name: &str, line: usize, steps: &mut Vec<Step<'a>>) {
        let is_anonymous_class = self.language == Language::Java && matches!(steps.last(), Some(Step::Call(..)));
        if is_anonymous_class && inner.iter().any(|it| it.group("{").is_some()) && find(inner, &["public"]).is_none() {
            // Treat Java's `new X() {{ ... }}` like Kotlin's `apply`, because both run a block on the new object.
            steps.push(Step::Member("apply"));
        }
        let has_statements = is_anonymous_class || self.language == Language::Kotlin || find(inner, &[";"]).is_some();
        let items = if has_statements {
            vec![self.braced_lambda(inner).into_item(line)]
        } else {
            self.fields(inner, !name.ends_with("Map"))
        };
        match steps.last_mut() {
            Some(Step::Call(arguments, _)) => arguments.extend(items),
            _ => steps.push(Step::Call(items, line)),
        }
    }

    pub(super) fn arguments(&mut self, tokens: Tokens<'a>) -> Vec<Item<'a>> {
        self.items(tokens, &|parser, part| match part {
            [Token { kind: Kind::Word(name), .. }, mark, value @ ..]
                if mark.is_any(&["=", ":"]) && *name != "lambda" =>
            {
                (Label::Key(Expression::Text(name), Form::Keyword), value)
            }
            _ => match split_pair(part) {
                Some((key, value)) => (Label::Key(parser.expression(key), Form::Pair), value),
                None => (Label::None, part),
            },
        })
    }

    /// Parses the fields of a literal. If `has_names` is true, `a` in `{a: 1}` is a literal key, not a variable.
    fn fields(&mut self, tokens: Tokens<'a>, has_names: bool) -> Vec<Item<'a>> {
        self.items(tokens, &|parser, part| {
            let is_csharp = parser.language == Language::CSharp;
            let (separator, form) = if is_csharp { ("=", Form::Keyword) } else { (":", Form::Entry) };
            let (key, form, value) = match (split(part, &[separator]), &part[0].kind) {
                (Some(([_], value)), Kind::Word(name)) if has_names => (Expression::Text(name), form, value),
                (Some(([_], value)), Kind::Group("[", key)) => {
                    (parser.expression(key), if is_csharp { Form::Pair } else { form }, value)
                }
                (_, Kind::Word(name)) if parser.language.is_script() => {
                    let method = part.iter().map_while(Token::word).last();
                    (Expression::Text(method.unwrap_or(name)), form, part)
                }
                (Some((key, value)), _) => (parser.expression(key), form, value),
                (None, Kind::Group("{", pair)) if is_csharp => {
                    let (key, value) = split(pair, &[","]).unwrap_or((pair, &[]));
                    (parser.expression(key), Form::Pair, before(value, &[","]))
                }
                (None, _) => return (Label::None, part),
            };
            (Label::Key(key, form), value)
        })
    }

    fn items(
        &mut self,
        tokens: Tokens<'a>,
        label: &dyn Fn(&mut Self, Tokens<'a>) -> (Label<'a>, Tokens<'a>),
    ) -> Vec<Item<'a>> {
        let mut items = Vec::new();
        let elision = |line| Item { label: Label::Elision, value: Expression::Opaque(Vec::new()), line };
        for mut part in parts(tokens) {
            if part[0].is("...") && part.get(1).is_none_or(|next| next.indent.is_some() || !self.language.is_script()) {
                items.push(elision(take(&mut part, 1)[0].line));
            }
            let Some((last, most)) = part.split_last() else { continue };
            let (line, is_go) = (part[0].line, self.language == Language::Go);
            let (label, mut value) = if is_go && last.is("...") && find(most, &[":"]).is_none() {
                (Label::Spread, most)
            } else if !is_go && eat(&mut part, &["...", "**", "*"]) {
                (Label::Spread, part)
            } else if last.is("...") && last.indent.is_some() && !most.is_empty() {
                items.push(elision(last.line));
                label(self, most)
            } else {
                label(self, part)
            };
            let is_method = self.language.is_script()
                && matches!(value, [.., list, body] if list.group("(").is_some() && body.group("{").is_some());
            let method = if is_method { self.anonymous_function(&mut value) } else { None };
            items.push(Item { label, value: method.unwrap_or_else(|| self.expression(value)), line });
        }
        items
    }
}

/// Splits Kotlin's `key to value` into the key and the value.
fn split_pair<'a>(tokens: Tokens<'a>) -> Option<(Tokens<'a>, Tokens<'a>)> {
    split(tokens, &["to"])
        .filter(|(key, value)| !value.is_empty() && key.last().is_some_and(|last| last.mark().is_empty()))
}

fn number(digits: &str) -> Option<f64> {
    let digits = digits.replace('_', "").to_ascii_lowercase();
    match digits.strip_prefix("0x") {
        Some(hex) => u32::from_str_radix(hex.trim_end_matches('l'), 16).ok().map(f64::from),
        None => digits.trim_end_matches(['l', 'f', 'd', 'u', 'n']).parse().ok(),
    }
}
