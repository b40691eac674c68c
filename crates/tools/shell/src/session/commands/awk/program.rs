//! Parses an awk program into rules and statements. Expressions are parsed in `expression.rs`.

use crate::expression::{Expression, Token, Tokens};
use crate::interrupt::Interrupt;

type Parsed<T> = Result<T, Interrupt>;

const UNSUPPORTED: [&str; 6] = ["function", "getline", "do", "delete", "break", "continue"];

pub(super) enum Pattern {
    Begin,
    End,
    /// No condition, one, or the two of a range.
    Lines(Vec<Expression>),
}

pub(super) struct Rule {
    pub pattern: Pattern,
    pub action: Statement,
}

pub(super) enum Statement {
    Block(Vec<Statement>),
    Evaluate(Expression),
    Print { is_formatted: bool, items: Vec<Expression> },
    If { condition: Expression, branches: Box<[Statement; 2]> },
    While { condition: Expression, body: Box<Statement> },
    ForIn { name: String, array: String, body: Box<Statement> },
    Next,
    Exit(Option<Expression>),
}

pub(super) fn parse(text: &str) -> Parsed<Vec<Rule>> {
    let tokens = &mut Tokens::new(text)?;
    let mut rules = Vec::new();
    loop {
        skip_separators(tokens);
        refuse_unsupported(tokens)?;
        let pattern = if tokens.peek().is_none() {
            return Ok(rules);
        } else if tokens.eat("BEGIN") {
            Pattern::Begin
        } else if tokens.eat("END") {
            Pattern::End
        } else {
            Pattern::Lines(if tokens.is_at("{") { Vec::new() } else { tokens.list()? })
        };
        let print = Statement::Print { is_formatted: false, items: Vec::new() };
        rules.push(Rule { pattern, action: if tokens.is_at("{") { statement(tokens)? } else { print } });
    }
}

fn refuse_unsupported(tokens: &Tokens) -> Parsed<()> {
    UNSUPPORTED.into_iter().find(|word| tokens.is_at(word)).map_or(Ok(()), |word| Err(Interrupt::unsupported(word)))
}

fn skip_separators(tokens: &mut Tokens) {
    while tokens.eat(";") || tokens.eat("\n") {}
}

fn is_at_end(tokens: &Tokens) -> bool {
    [";", "\n", "}"].iter().any(|end| tokens.is_at(end))
}

fn statement(tokens: &mut Tokens) -> Parsed<Statement> {
    tokens.nested(|tokens| {
        while tokens.eat("\n") {}
        refuse_unsupported(tokens)?;
        if tokens.eat("{") {
            let mut statements = Vec::new();
            skip_separators(tokens);
            while !tokens.eat("}") {
                statements.push(statement(tokens)?);
                skip_separators(tokens);
            }
            Ok(Statement::Block(statements))
        } else if tokens.eat("if") {
            let (condition, chosen) = (parenthesized(tokens)?, statement(tokens)?);
            skip_separators(tokens);
            let otherwise = if tokens.eat("else") { statement(tokens)? } else { Statement::Block(Vec::new()) };
            Ok(Statement::If { condition, branches: Box::new([chosen, otherwise]) })
        } else if tokens.eat("while") {
            Ok(Statement::While { condition: parenthesized(tokens)?, body: Box::new(statement(tokens)?) })
        } else if tokens.eat("for") {
            for_loop(tokens)
        } else if tokens.eat("next") {
            Ok(Statement::Next)
        } else if tokens.eat("exit") {
            Ok(Statement::Exit(if is_at_end(tokens) { None } else { Some(tokens.expression()?) }))
        } else if tokens.is_at("print") || tokens.is_at("printf") {
            print(tokens)
        } else {
            Ok(Statement::Evaluate(tokens.expression()?))
        }
    })
}

fn parenthesized(tokens: &mut Tokens) -> Parsed<Expression> {
    tokens.expect("(")?;
    tokens.single(")")
}

fn for_loop(tokens: &mut Tokens) -> Parsed<Statement> {
    tokens.expect("(")?;
    let start = tokens.expression()?;
    if let Expression::Binary("in", sides) = &start
        && let [Expression::Variable(name), Expression::Variable(array)] = &**sides
    {
        tokens.expect(")")?;
        return Ok(Statement::ForIn { name: name.clone(), array: array.clone(), body: Box::new(statement(tokens)?) });
    }
    tokens.expect(";")?;
    let (condition, step) = (tokens.single(";")?, tokens.single(")")?);
    let body = Box::new(Statement::Block(vec![statement(tokens)?, Statement::Evaluate(step)]));
    Ok(Statement::Block(vec![Statement::Evaluate(start), Statement::While { condition, body }]))
}

fn print(tokens: &mut Tokens) -> Parsed<Statement> {
    let has_parenthesis = matches!(tokens.peek(), Some(Token::Function(_)));
    let is_formatted = !tokens.eat("print") && tokens.eat("printf");
    tokens.is_printing = true;
    let items = if (has_parenthesis || is_formatted) && tokens.eat("(") {
        tokens.enclosed(")")?
    } else if is_at_end(tokens) || tokens.is_at(">") {
        Vec::new()
    } else {
        tokens.list()?
    };
    tokens.is_printing = false;
    if tokens.is_at(">") {
        return Err(Interrupt::unsupported("redirecting the output of print"));
    }
    Ok(Statement::Print { is_formatted, items })
}
