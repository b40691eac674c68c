//! Evaluates `$((…))` with 64-bit integers that wrap around, as in bash.

use super::expand;
use super::interpreter::Interpreter;
use super::streams::Streams;
use crate::expression::{Expression, Tokens};
use crate::interrupt::Interrupt;
use crate::syntax::Word;

type Value = Result<i64, Interrupt>;

pub(super) async fn evaluate(shell: &mut Interpreter<'_>, word: &Word, streams: &Streams) -> Value {
    let text = expand::text(shell, word, streams).await?;
    evaluate_text(shell, &text)
}

pub(super) fn evaluate_text(shell: &mut Interpreter<'_>, text: &str) -> Value {
    if text.trim().is_empty() {
        return Ok(0);
    }
    let mut tokens = Tokens::new(&text.replace('\n', " "))?;
    let list = tokens.list()?;
    if tokens.peek().is_some() {
        return Err(tokens.unexpected());
    }
    list.iter().try_fold(0, |_, expression| value(shell, expression))
}

fn value(shell: &mut Interpreter<'_>, expression: &Expression) -> Value {
    match expression {
        Expression::Number(digits) => integer(digits),
        Expression::Variable(name) if name == "RANDOM" => Ok(shell.random(32_768) as i64),
        Expression::Variable(name) if name == "SECONDS" => Ok((shell.link.now().millis() / 1_000) as i64),
        Expression::Variable(name) => integer(shell.scope().text(name).unwrap_or_default()),
        Expression::Element(name, index) => {
            let (index, items) = (usize::try_from(value(shell, index)?), shell.scope().get(name).unwrap_or_default());
            integer(index.ok().and_then(|index| items.get(index)).map_or("", String::as_str))
        }
        Expression::Unary("!", operand) => Ok(i64::from(value(shell, operand)? == 0)),
        Expression::Unary(sign, operand) => apply(sign, 0, value(shell, operand)?),
        Expression::Binary(operator, sides) => match (*operator, value(shell, &sides[0])?) {
            ("&&", 0) => Ok(0),
            ("||", left) if left != 0 => Ok(1),
            (_, left) => apply(operator, left, value(shell, &sides[1])?),
        },
        Expression::Choice(parts) => {
            let chosen = if value(shell, &parts[0])? != 0 { 1 } else { 2 };
            value(shell, &parts[chosen])
        }
        Expression::Assign { operator, sides, is_postfix } => {
            let Expression::Variable(name) = &sides[0] else {
                return Err(Interrupt::failed("attempted assignment to non-variable"));
            };
            let before = if operator.is_empty() { 0 } else { value(shell, &sides[0])? };
            let operand = value(shell, &sides[1])?;
            let after = if operator.is_empty() { operand } else { apply(operator, before, operand)? };
            shell.assign(name, &[after.to_string()])?;
            Ok(if *is_postfix { before } else { after })
        }
        _ => Err(Interrupt::failed("syntax error in an arithmetic expression")),
    }
}

fn integer(text: &str) -> Value {
    match text.trim() {
        "" => Ok(0),
        digits => digits.parse().map_err(|_| Interrupt::failed(format!("{digits}: not an integer"))),
    }
}

fn apply(operator: &str, left: i64, right: i64) -> Value {
    Ok(match operator {
        "+" => left.wrapping_add(right),
        "-" => left.wrapping_sub(right),
        "*" => left.wrapping_mul(right),
        "/" | "%" if right == 0 => return Err(Interrupt::failed("division by 0")),
        "/" => left.wrapping_div(right),
        "%" => left.wrapping_rem(right),
        "**" => left.wrapping_pow(u32::try_from(right).map_err(|_| Interrupt::failed("exponent out of range"))?),
        "^" => left ^ right,
        "&&" | "||" => i64::from(right != 0),
        _ => i64::from(compare(operator, left.cmp(&right)).ok_or_else(|| Interrupt::failed("expected an operator"))?),
    })
}

/// Whether an ordering satisfies a comparison operator; `None` for any other operator.
pub(super) fn compare(operator: &str, ordering: std::cmp::Ordering) -> Option<bool> {
    Some(match operator {
        "==" | "=" | "-eq" => ordering.is_eq(),
        "!=" | "-ne" => ordering.is_ne(),
        "<" | "-lt" => ordering.is_lt(),
        "<=" | "-le" => ordering.is_le(),
        ">" | "-gt" => ordering.is_gt(),
        ">=" | "-ge" => ordering.is_ge(),
        _ => return None,
    })
}
