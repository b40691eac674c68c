//! The values and variables of an awk program, and the evaluation of its expressions.

use std::collections::BTreeMap;
use std::rc::Rc;

use regex_lite::Regex;

use crate::expression::Expression;
use crate::interrupt::Interrupt;
use crate::limits::{NAMES_MAX, WORDS_MAX, check, check_text};
use crate::patterns::{self, Syntax};
use crate::session::arithmetic::compare;
use crate::session::commands::lines::leading_number;
use crate::session::commands::{Call, printing, sed};

type Evaluated<T> = Result<T, Interrupt>;

#[derive(Clone)]
pub(super) enum Value {
    Number(f64),
    Text(String),
    /// Text from the input, which counts as a number if it looks like one.
    Input(String),
    Unset,
}

impl Value {
    pub(super) fn number(&self) -> f64 {
        match self {
            Value::Number(number) => *number,
            Value::Text(text) | Value::Input(text) => leading_number(text),
            Value::Unset => 0.0,
        }
    }

    /// The number that this value is compared as, if it is one.
    fn numeric(&self) -> Option<f64> {
        match self {
            Value::Text(_) => None,
            Value::Input(text) => text.trim().parse().ok().filter(|number: &f64| number.is_finite()),
            other => Some(other.number()),
        }
    }

    fn text(self) -> String {
        match self {
            Value::Number(number) if number.fract() == 0.0 => (number + 0.0).to_string(),
            // Six significant digits, like `%.6g`.
            Value::Number(number) => format!("{number:.5e}").parse().unwrap_or(number).to_string(),
            Value::Text(text) | Value::Input(text) => text,
            Value::Unset => String::new(),
        }
    }

    fn of_truth(holds: bool) -> Value {
        Value::Number(f64::from(u8::from(holds)))
    }
}

pub(super) struct Machine<'c, 'a, 'b> {
    pub call: &'c mut Call<'a, 'b>,
    /// The record, and then its fields.
    fields: Vec<String>,
    variables: BTreeMap<String, Value>,
    arrays: BTreeMap<String, BTreeMap<String, Value>>,
    regexes: BTreeMap<String, Rc<Regex>>,
}

impl<'c, 'a, 'b> Machine<'c, 'a, 'b> {
    pub(super) fn new(call: &'c mut Call<'a, 'b>) -> Machine<'c, 'a, 'b> {
        let (variables, arrays, regexes) = Default::default();
        let mut machine = Machine { call, fields: vec![String::new()], variables, arrays, regexes };
        machine.set("OFS", Value::Text(" ".into()));
        machine.set("ORS", Value::Text("\n".into()));
        machine
    }

    pub(super) fn set(&mut self, name: &str, value: Value) {
        self.variables.insert(name.to_string(), value);
    }

    fn variable(&self, name: &str) -> Value {
        match name {
            "NF" => Value::Number((self.fields.len() - 1) as f64),
            _ => self.variables.get(name).cloned().unwrap_or(Value::Unset),
        }
    }

    pub(super) fn keys(&self, array: &str) -> Vec<String> {
        self.arrays.get(array).map(|array| array.keys().cloned().collect()).unwrap_or_default()
    }

    pub(super) fn set_record(&mut self, record: String) -> Evaluated<()> {
        self.fields = self.split(&record, &self.variable("FS").text())?;
        self.fields.insert(0, record);
        Ok(())
    }

    fn split(&mut self, text: &str, separator: &str) -> Evaluated<Vec<String>> {
        self.call.shell.budget.work(text.len())?;
        Ok(match separator {
            _ if text.is_empty() => Vec::new(),
            " " => text.split_whitespace().map(str::to_string).collect(),
            _ if separator.len() == 1 => text.split(separator).map(str::to_string).collect(),
            _ => self.regex(separator)?.split(text).map(str::to_string).collect(),
        })
    }

    fn regex(&mut self, pattern: &str) -> Evaluated<Rc<Regex>> {
        if !self.regexes.contains_key(pattern) {
            check(self.regexes.len() + 1, NAMES_MAX, "regular expressions in an awk program")?;
            self.regexes
                .insert(pattern.to_string(), Rc::new(patterns::compile(&patterns::posix(pattern, Syntax::Awk))?));
        }
        Ok(Rc::clone(&self.regexes[pattern]))
    }

    /// The text of an expression that is used where a pattern is expected.
    fn pattern(&mut self, expression: &Expression) -> Evaluated<String> {
        if let Expression::Regex(pattern) = expression { Ok(pattern.clone()) } else { self.text(expression) }
    }

    fn text(&mut self, expression: &Expression) -> Evaluated<String> {
        Ok(self.value(expression)?.text())
    }

    fn texts(&mut self, expressions: &[Expression]) -> Evaluated<Vec<String>> {
        expressions.iter().map(|expression| self.text(expression)).collect()
    }

    pub(super) fn holds(&mut self, expression: &Expression) -> Evaluated<bool> {
        let value = self.value(expression)?;
        Ok(value.numeric().map_or_else(|| !value.text().is_empty(), |number| number != 0.0))
    }

    /// What `print` writes.
    pub(super) fn line(&mut self, items: &[Expression]) -> Evaluated<String> {
        let texts = if items.is_empty() { vec![self.fields[0].clone()] } else { self.texts(items)? };
        Ok(self.joined(&texts)? + &self.variable("ORS").text())
    }

    fn joined(&self, texts: &[String]) -> Evaluated<String> {
        let separator = self.variable("OFS").text();
        check_text(separator.len().saturating_mul(texts.len()))?;
        Ok(texts.join(&separator))
    }

    /// What `printf` writes.
    pub(super) fn formatted(&mut self, items: &[Expression]) -> Evaluated<String> {
        let Some((format, items)) = items.split_first() else { return Ok(String::new()) };
        let format = self.text(format)?;
        let conversions = format.replace("%%", "");
        let mut kinds = conversions.split('%').skip(1).map(|rest| rest.chars().find(char::is_ascii_alphabetic));
        let mut arguments = Vec::new();
        for item in items {
            let value = self.value(item)?;
            arguments.push(if matches!(kinds.next(), Some(Some('s' | 'c'))) {
                value.text()
            } else {
                value.number().to_string()
            });
        }
        printing::formatted(&format, &mut &arguments[..], str::to_string)
    }

    pub(super) fn value(&mut self, expression: &Expression) -> Evaluated<Value> {
        let value = match expression {
            Expression::Number(digits) => Value::Number(leading_number(digits)),
            Expression::Text(text) => Value::Text(text.clone()),
            Expression::Regex(pattern) => Value::of_truth(self.regex(pattern)?.is_match(&self.fields[0])),
            Expression::Variable(_) | Expression::Element(..) | Expression::Field(_) => {
                let place = self.place(expression)?;
                self.load(&place)
            }
            Expression::Call(name, arguments) => self.function(name, arguments)?,
            Expression::Unary("!", operand) => Value::of_truth(!self.holds(operand)?),
            Expression::Unary(sign, operand) => calculate(sign, 0.0, self.value(operand)?.number())?,
            Expression::Binary(operator, sides) => self.binary(operator, &sides[0], &sides[1])?,
            Expression::Choice(parts) => {
                let chosen = if self.holds(&parts[0])? { 1 } else { 2 };
                self.value(&parts[chosen])?
            }
            Expression::Assign { operator, sides, is_postfix } => {
                let (place, operand) = (self.place(&sides[0])?, self.value(&sides[1])?);
                let before = self.load(&place).number();
                let after = if operator.is_empty() { operand } else { calculate(operator, before, operand.number())? };
                self.store(place, after.clone())?;
                if *is_postfix { Value::Number(before) } else { after }
            }
        };
        let size = if let Value::Text(text) | Value::Input(text) = &value { text.len() } else { 0 };
        self.call.shell.budget.work(size + size_of::<f64>())?;
        Ok(value)
    }

    fn binary(&mut self, operator: &str, left: &Expression, right: &Expression) -> Evaluated<Value> {
        Ok(match (operator, right) {
            ("&&", _) => Value::of_truth(self.holds(left)? && self.holds(right)?),
            ("||", _) => Value::of_truth(self.holds(left)? || self.holds(right)?),
            ("", _) => Value::Text(self.text(left)? + &self.text(right)?),
            ("~" | "!~", _) => {
                let (text, pattern) = (self.text(left)?, self.pattern(right)?);
                Value::of_truth(self.regex(&pattern)?.is_match(&text) == (operator == "~"))
            }
            ("in", Expression::Variable(array)) => {
                let key = self.text(left)?;
                Value::of_truth(self.arrays.get(array).is_some_and(|array| array.contains_key(&key)))
            }
            _ if operator.contains(['=', '<', '>']) => {
                let (left, right) = (self.value(left)?, self.value(right)?);
                let numbers = left.numeric().zip(right.numeric()).and_then(|(left, right)| left.partial_cmp(&right));
                Value::of_truth(
                    compare(operator, numbers.unwrap_or_else(|| left.text().cmp(&right.text()))) == Some(true),
                )
            }
            _ => calculate(operator, self.value(left)?.number(), self.value(right)?.number())?,
        })
    }

    fn place<'e>(&mut self, expression: &'e Expression) -> Evaluated<Place<'e>> {
        match expression {
            Expression::Variable(name) if name == "getline" || name == "RS" => Err(Interrupt::unsupported(name)),
            Expression::Variable(name) => Ok(Place::Variable(name)),
            Expression::Element(array, key) => Ok(Place::Element(array, self.text(key)?)),
            Expression::Field(index) => Ok(Place::Field(self.value(index)?.number() as usize)),
            _ => Err(Interrupt::Failed(2, "only a variable or a field can be assigned".into())),
        }
    }

    fn load(&self, place: &Place<'_>) -> Value {
        match place {
            Place::Variable(name) => self.variable(name),
            Place::Element(array, key) => {
                self.arrays.get(*array).and_then(|array| array.get(key)).cloned().unwrap_or(Value::Unset)
            }
            Place::Field(index) => Value::Input(self.fields.get(*index).cloned().unwrap_or_default()),
        }
    }

    fn store(&mut self, place: Place<'_>, value: Value) -> Evaluated<()> {
        match place {
            Place::Variable("NF") => return Err(Interrupt::unsupported("assigning NF")),
            Place::Variable(name) => self.set(name, value),
            Place::Element(array, key) => drop(self.arrays.entry(array.to_string()).or_default().insert(key, value)),
            Place::Field(0) => self.set_record(value.text())?,
            Place::Field(index) => {
                check(index, WORDS_MAX, "fields in a record")?;
                self.fields.resize(self.fields.len().max(index + 1), String::new());
                self.fields[index] = value.text();
                self.fields[0] = self.joined(&self.fields[1..])?;
                self.call.shell.budget.work(self.fields[0].len() + self.fields.len())?;
            }
        }
        Ok(())
    }

    fn function(&mut self, name: &str, arguments: &[Expression]) -> Evaluated<Value> {
        let count = |count: usize| Value::Number(count as f64);
        Ok(match (name, arguments) {
            ("length", []) => count(self.fields[0].chars().count()),
            ("length", [Expression::Variable(array)]) if self.arrays.contains_key(array) => {
                count(self.arrays[array].len())
            }
            ("length", [text]) => count(self.text(text)?.chars().count()),
            ("int", [number]) => Value::Number(self.value(number)?.number().trunc()),
            ("toupper", [text]) => Value::Text(self.text(text)?.to_ascii_uppercase()),
            ("tolower", [text]) => Value::Text(self.text(text)?.to_ascii_lowercase()),
            ("sprintf", _) => Value::Text(self.formatted(arguments)?),
            ("index", [text, part]) => {
                let text = self.text(text)?;
                count(text.find(&self.text(part)?).map_or(0, |at| text[..at].chars().count() + 1))
            }
            ("substr", [text, start, length @ ..]) => {
                let (text, start) = (self.text(text)?, self.value(start)?.number() as usize);
                let length = length.first().map(|length| self.value(length)).transpose()?;
                let length = length.map_or(usize::MAX, |length| length.number() as usize);
                Value::Text(text.chars().skip(start.saturating_sub(1)).take(length).collect())
            }
            ("split", [text, Expression::Variable(name), separator @ ..]) => {
                let text = self.text(text)?;
                let default = self.variable("FS").text();
                let separator = separator.first().map_or(Ok(default), |separator| self.pattern(separator))?;
                let mut array = BTreeMap::new();
                array.extend(
                    (1..).zip(self.split(&text, &separator)?).map(|(at, part)| (format!("{at}"), Value::Input(part))),
                );
                let size = count(array.len());
                self.arrays.insert(name.clone(), array);
                size
            }
            ("sub" | "gsub", [pattern, replacement, target @ ..]) => {
                let (pattern, replacement) = (self.pattern(pattern)?, self.text(replacement)?);
                let place = target.first().map_or(Ok(Place::Field(0)), |target| self.place(target))?;
                let (regex, text) = (self.regex(&pattern)?, self.load(&place).text());
                let mut matches = regex.captures_iter(&text).take(if name == "sub" { 1 } else { usize::MAX });
                let (replaced, changes) = sed::substitute(&text, &mut matches, &replacement)?;
                self.call.shell.budget.work(text.len() + replaced.len())?;
                if changes > 0 {
                    self.store(place, Value::Text(replaced))?;
                }
                count(changes)
            }
            _ => {
                return Err(Interrupt::unsupported(&format!("the function {name} with {} arguments", arguments.len())));
            }
        })
    }
}

/// Something that holds a value.
enum Place<'e> {
    Variable(&'e str),
    Element(&'e str, String),
    Field(usize),
}

fn calculate(operator: &str, left: f64, right: f64) -> Evaluated<Value> {
    Ok(Value::Number(match operator {
        "+" => left + right,
        "-" => left - right,
        "*" => left * right,
        "/" | "%" if right == 0.0 => return Err(Interrupt::Failed(2, "division by zero".into())),
        "/" => left / right,
        "%" => left % right,
        "^" | "**" => left.powf(right),
        other => return Err(Interrupt::Failed(2, format!("syntax error at {other}"))),
    }))
}
