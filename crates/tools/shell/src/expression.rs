//! Parses C-like expressions. The shell's arithmetic and awk share this grammar and evaluate it in their own ways.

use crate::interrupt::Interrupt;
use crate::limits::{NESTING_MAX, TOKENS_MAX, check};
use crate::patterns::unescape;
use crate::syntax::leading_name;

/// Longer symbols come first.
const SYMBOLS: &str = "** ++ -- += -= *= /= %= == != <= >= && || !~ + - * / % ^ < > = ! ~ ? : , ; $ ( ) [ ] { } \n";

/// Binary operators, from the loosest to the tightest. The empty one is awk's concatenation.
const LEVELS: [&[&str]; 8] = [
    &["||"],
    &["&&"],
    &["in"],
    &["~", "!~"],
    &["==", "!=", "<", "<=", ">", ">="],
    &[""],
    &["+", "-"],
    &["*", "/", "%"],
];

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Token {
    Number(String),
    Text(String),
    Regex(String),
    Name(String),
    /// A name with an opening parenthesis directly after it.
    Function(String),
    Symbol(&'static str),
}

#[derive(Debug)]
pub(crate) enum Expression {
    Number(String),
    Text(String),
    Regex(String),
    Variable(String),
    /// `name[index]`.
    Element(String, Box<Expression>),
    /// `$index`.
    Field(Box<Expression>),
    Call(String, Vec<Expression>),
    Unary(&'static str, Box<Expression>),
    Binary(&'static str, Box<[Expression; 2]>),
    /// `condition ? a : b`.
    Choice(Box<[Expression; 3]>),
    /// The target and the value. `operator` is `+` for `+=` and `++`, and empty for `=`.
    Assign {
        operator: &'static str,
        sides: Box<[Expression; 2]>,
        is_postfix: bool,
    },
}

type Parsed<T> = Result<T, Interrupt>;

/// The tokens that have not been parsed, last first.
pub(crate) struct Tokens {
    rest: Vec<Token>,
    depth: usize,
    /// Inside awk's `print`, where `>` is a redirection.
    pub is_printing: bool,
}

impl Tokens {
    pub(crate) fn new(mut text: &str) -> Parsed<Tokens> {
        let mut rest = Vec::new();
        loop {
            text = text.trim_start_matches([' ', '\t', '\r']);
            if text.starts_with('#') {
                text = &text[text.find('\n').unwrap_or(text.len())..];
            }
            if text.is_empty() {
                rest.reverse();
                return Ok(Tokens { rest, depth: 0, is_printing: false });
            }
            let (token, length) = token(text, rest.last())?;
            rest.push(token);
            text = &text[length..];
            check(rest.len(), TOKENS_MAX, "tokens in an awk program or an arithmetic expression")?;
        }
    }

    pub(crate) fn peek(&self) -> Option<&Token> {
        self.rest.last()
    }

    pub(crate) fn is_at(&self, word: &str) -> bool {
        match self.peek() {
            Some(Token::Symbol(symbol)) => *symbol == word,
            Some(Token::Name(name) | Token::Function(name)) => name == word,
            _ => false,
        }
    }

    pub(crate) fn eat(&mut self, word: &str) -> bool {
        self.is_at(word) && self.rest.pop().is_some()
    }

    pub(crate) fn expect(&mut self, word: &str) -> Parsed<()> {
        if self.eat(word) { Ok(()) } else { Err(self.unexpected()) }
    }

    pub(crate) fn unexpected(&self) -> Interrupt {
        let near = match self.peek() {
            None => "the end",
            Some(Token::Symbol(symbol)) => symbol,
            Some(Token::Number(text) | Token::Text(text) | Token::Regex(text)) => text.as_str(),
            Some(Token::Name(name) | Token::Function(name)) => name.as_str(),
        };
        Interrupt::Failed(2, format!("syntax error or unsupported syntax at {near}"))
    }

    pub(crate) fn nested<T>(&mut self, parse: impl FnOnce(&mut Tokens) -> Parsed<T>) -> Parsed<T> {
        check(self.depth + 1, NESTING_MAX, "levels of nesting")?;
        self.depth += 1;
        let parsed = parse(self);
        self.depth -= 1;
        parsed
    }

    pub(crate) fn expression(&mut self) -> Parsed<Expression> {
        self.nested(|tokens| {
            let left = tokens.binary(0)?;
            if tokens.eat("?") {
                let chosen = tokens.expression()?;
                tokens.expect(":")?;
                return Ok(Expression::Choice(Box::new([left, chosen, tokens.expression()?])));
            }
            let Some(symbol) = tokens.eat_any(&["=", "+=", "-=", "*=", "/=", "%="]) else { return Ok(left) };
            let sides = Box::new([left, tokens.expression()?]);
            Ok(Expression::Assign { operator: symbol.trim_end_matches('='), sides, is_postfix: false })
        })
    }

    /// Expressions with commas between them.
    pub(crate) fn list(&mut self) -> Parsed<Vec<Expression>> {
        let mut list = vec![self.expression()?];
        while self.eat(",") {
            self.eat("\n");
            list.push(self.expression()?);
        }
        Ok(list)
    }

    fn eat_any(&mut self, symbols: &[&'static str]) -> Option<&'static str> {
        symbols.iter().copied().find(|symbol| self.eat(symbol))
    }

    /// Precedence climbing over the operators of `LEVELS[loosest..]`.
    fn binary(&mut self, loosest: usize) -> Parsed<Expression> {
        let mut left = self.unary()?;
        while let Some((level, operator)) = self.operator().filter(|(level, _)| *level >= loosest) {
            self.eat(operator);
            left = Expression::Binary(operator, Box::new([left, self.binary(level + 1)?]));
        }
        Ok(left)
    }

    fn operator(&self) -> Option<(usize, &'static str)> {
        let starts_operand = match self.peek()? {
            Token::Symbol(">") if self.is_printing => return None,
            Token::Symbol(symbol) => ["$", "("].contains(symbol),
            Token::Name(name) => name != "else",
            _ => true,
        };
        LEVELS.iter().enumerate().find_map(|(level, operators)| {
            let is_next = |operator: &&&str| if operator.is_empty() { starts_operand } else { self.is_at(operator) };
            operators.iter().find(is_next).map(|operator| (level, *operator))
        })
    }

    fn unary(&mut self) -> Parsed<Expression> {
        let step = |symbol: &'static str, target, is_postfix| Expression::Assign {
            operator: &symbol[..1],
            sides: Box::new([target, Expression::Number("1".into())]),
            is_postfix,
        };
        if let Some(symbol) = self.eat_any(&["++", "--"]) {
            return Ok(step(symbol, self.primary()?, false));
        }
        if let Some(symbol) = self.eat_any(&["!", "-", "+"]) {
            return Ok(Expression::Unary(symbol, Box::new(self.nested(Tokens::unary)?)));
        }
        let operand = self.primary()?;
        Ok(match self.eat_any(&["++", "--", "**", "^"]) {
            Some(symbol @ ("++" | "--")) => step(symbol, operand, true),
            Some(power) => Expression::Binary(power, Box::new([operand, self.nested(Tokens::unary)?])),
            None => operand,
        })
    }

    fn primary(&mut self) -> Parsed<Expression> {
        let unexpected = self.unexpected();
        Ok(match self.rest.pop() {
            Some(Token::Number(digits)) => Expression::Number(digits),
            Some(Token::Text(text)) => Expression::Text(text),
            Some(Token::Regex(pattern)) => Expression::Regex(pattern),
            Some(Token::Function(name)) => {
                self.expect("(")?;
                Expression::Call(name, self.enclosed(")")?)
            }
            Some(Token::Name(name)) if self.eat("[") => Expression::Element(name, Box::new(self.single("]")?)),
            Some(Token::Name(name)) if name == "length" => Expression::Call(name, Vec::new()),
            Some(Token::Name(name)) => Expression::Variable(name),
            Some(Token::Symbol("$")) => Expression::Field(Box::new(self.nested(Tokens::primary)?)),
            Some(Token::Symbol("(")) => self.single(")")?,
            _ => return Err(unexpected),
        })
    }

    /// A list, which may be empty, and its closing symbol.
    pub(crate) fn enclosed(&mut self, closer: &str) -> Parsed<Vec<Expression>> {
        let was_printing = std::mem::take(&mut self.is_printing);
        let list = if self.is_at(closer) { Vec::new() } else { self.list()? };
        self.is_printing = was_printing;
        self.expect(closer)?;
        Ok(list)
    }

    /// One expression and its closing symbol.
    pub(crate) fn single(&mut self, closer: &str) -> Parsed<Expression> {
        let only = <[Expression; 1]>::try_from(self.enclosed(closer)?);
        only.map(|[only]| only).map_err(|_| Interrupt::Failed(2, format!("expected one expression before {closer}")))
    }
}

/// The token at the start of a text, and its length.
fn token(text: &str, before: Option<&Token>) -> Parsed<(Token, usize)> {
    let follows_operand = before.is_some_and(|token| match token {
        Token::Symbol(symbol) => [")", "]", "++", "--"].contains(symbol),
        _ => true,
    });
    if let Some(quote) = text.chars().next().filter(|first| *first == '"' || (*first == '/' && !follows_operand)) {
        let mut is_escaped = false;
        let end = text[1..].find(|letter| {
            let is_end = letter == quote && !is_escaped;
            is_escaped = letter == '\\' && !is_escaped;
            is_end
        });
        let inside = &text[1..=end.ok_or_else(|| Interrupt::Failed(2, format!("a {quote} is not closed")))?];
        let token = if quote == '"' { Token::Text(unescape(inside)) } else { Token::Regex(inside.to_string()) };
        return Ok((token, inside.len() + 2));
    }
    let digits = text.find(|letter: char| !letter.is_ascii_digit() && letter != '.').unwrap_or(text.len());
    if digits > 0 {
        return Ok((Token::Number(text[..digits].to_string()), digits));
    }
    let name = leading_name(text);
    if !name.is_empty() {
        let kind = if text[name.len()..].starts_with('(') { Token::Function } else { Token::Name };
        return Ok((kind(name.to_string()), name.len()));
    }
    let symbol = SYMBOLS.split(' ').find(|symbol| text.starts_with(symbol));
    let symbol = symbol.ok_or_else(|| Interrupt::unsupported(&format!("the operator {text:.1}")))?;
    Ok((Token::Symbol(symbol), symbol.len()))
}
