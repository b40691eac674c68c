//! Terraform's values, with its operators and the functions that topic definitions commonly use.

use std::collections::BTreeMap;
use std::rc::Rc;

use hcl_edit::expr::BinaryOperator;

/// Terraform's own limit for `range`.
const RANGE_MAX: usize = 1_024;
/// Bytes of a separator or a replacement, which a function repeats.
const REPEATED_BYTES_MAX: usize = 16;

/// The error names what the text does not show, such as `var.env`.
pub(super) type Known<T = Value> = Result<T, Rc<str>>;

/// A collection may be known although some of its items are not.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Value {
    Null,
    /// Also a number or a boolean, because Terraform converts between them as needed.
    Text(Rc<str>),
    List(Rc<[Known]>),
    /// Also a set, whose items are their own keys.
    Map(Rc<BTreeMap<Rc<str>, Known>>),
}

pub(super) fn unsupported<T>() -> Known<T> {
    Err("an expression that cannot be evaluated".into())
}

impl Value {
    pub fn of(scalar: impl ToString) -> Value {
        Value::Text(scalar.to_string().into())
    }

    pub fn map(entries: impl IntoIterator<Item = (Rc<str>, Known)>) -> Value {
        Value::Map(Rc::new(entries.into_iter().collect()))
    }

    pub fn text(&self) -> Known<Rc<str>> {
        if let Value::Text(text) = self { Ok(Rc::clone(text)) } else { unsupported() }
    }

    pub fn parse<T: std::str::FromStr>(&self) -> Known<T> {
        self.text()?.parse().or_else(|_| unsupported())
    }

    pub fn get(&self, key: &str) -> Option<Known> {
        match self {
            Value::List(items) => items.get(key.parse::<usize>().ok()?).cloned(),
            Value::Map(entries) => entries.get(key).cloned(),
            _ => None,
        }
    }

    /// The keys of a list are its indices.
    pub fn entries(&self) -> Vec<(Rc<str>, Known)> {
        match self {
            Value::List(items) => {
                items.iter().enumerate().map(|(at, it)| (at.to_string().into(), it.clone())).collect()
            }
            Value::Map(entries) => entries.iter().map(|(key, value)| (Rc::clone(key), value.clone())).collect(),
            _ => Vec::new(),
        }
    }

    pub fn items(&self) -> Vec<Known> {
        self.entries().into_iter().map(|(_, item)| item).collect()
    }

    fn texts(&self) -> Known<Vec<Rc<str>>> {
        self.items().into_iter().map(|item| item?.text()).collect()
    }
}

pub(super) fn operate(left: &Value, operator: BinaryOperator, right: Known) -> Known {
    let numbers = || -> Known<(f64, f64)> { Ok((left.parse()?, right.clone()?.parse()?)) };
    let compute = |apply: fn(f64, f64) -> f64| numbers().map(|(a, b)| Value::of(apply(a, b)));
    let compare = |holds: fn(&f64, &f64) -> bool| numbers().map(|(a, b)| Value::of(holds(&a, &b)));
    match operator {
        BinaryOperator::Eq => Ok(Value::of(*left == right?)),
        BinaryOperator::NotEq => Ok(Value::of(*left != right?)),
        BinaryOperator::And => Ok(Value::of(left.parse()? && right?.parse()?)),
        BinaryOperator::Or => Ok(Value::of(left.parse()? || right?.parse()?)),
        BinaryOperator::Less => compare(f64::lt),
        BinaryOperator::LessEq => compare(f64::le),
        BinaryOperator::Greater => compare(f64::gt),
        BinaryOperator::GreaterEq => compare(f64::ge),
        BinaryOperator::Plus => compute(|a, b| a + b),
        BinaryOperator::Minus => compute(|a, b| a - b),
        BinaryOperator::Mul => compute(|a, b| a * b),
        BinaryOperator::Div => compute(|a, b| a / b),
        BinaryOperator::Mod => compute(|a, b| a % b),
    }
}

pub(super) fn call(name: &str, arguments: &[Value]) -> Known {
    use Value::{List, Null, Text};
    let numbers = || arguments.iter().map(Value::parse).collect::<Known<Vec<f64>>>();
    let range = |start: i64, end: i64| List((start..end).take(RANGE_MAX).map(|it| Ok(Value::of(it))).collect());
    Ok(match (name, arguments) {
        // A provider that takes its configs as JSON decodes them again.
        ("tostring" | "tonumber" | "tobool" | "tomap" | "jsonencode", [value]) => value.clone(),
        ("tolist" | "values", [value]) => List(value.items().into()),
        ("toset", [list]) => Value::map(list.texts()?.into_iter().map(|it| (Rc::clone(&it), Ok(Text(it))))),
        ("keys", [map]) => List(map.entries().into_iter().map(|(key, _)| Ok(Text(key))).collect()),
        ("merge", maps) => Value::map(maps.iter().flat_map(Value::entries)),
        ("zipmap", [keys, values]) => Value::map(keys.texts()?.into_iter().zip(values.items())),
        ("concat", lists) => List(lists.iter().flat_map(Value::items).collect()),
        ("flatten", [list]) => List(flatten(Ok(list.clone())).into()),
        ("lookup", [map, Text(key), default @ ..]) => {
            map.get(key).or(default.first().cloned().map(Ok)).unwrap_or_else(unsupported)?
        }
        ("element", [List(items), index]) if !items.is_empty() => {
            items[index.parse::<usize>()? % items.len()].clone()?
        }
        ("coalesce", values) => values.iter().find(|it| ![Null, Value::of("")].contains(it)).cloned().unwrap_or(Null),
        ("contains", [list, Text(item)]) => Value::of(list.texts()?.contains(item)),
        ("length", [Text(text)]) => Value::of(text.chars().count()),
        ("length", [value]) => Value::of(value.entries().len()),
        ("range", [end]) => range(0, end.parse()?),
        ("range", [start, end]) => range(start.parse()?, end.parse()?),
        ("min", _) => Value::of(numbers()?.into_iter().fold(f64::INFINITY, f64::min)),
        ("max", _) => Value::of(numbers()?.into_iter().fold(f64::NEG_INFINITY, f64::max)),
        ("floor", [number]) => Value::of(number.parse::<f64>()?.floor()),
        ("ceil", [number]) => Value::of(number.parse::<f64>()?.ceil()),
        ("lower", [Text(text)]) => Value::of(text.to_lowercase()),
        ("upper", [Text(text)]) => Value::of(text.to_uppercase()),
        ("trimspace", [Text(text)]) => Value::of(text.trim()),
        ("split", [Text(by), Text(text)]) => List(text.split(&**by).map(|part| Ok(Value::of(part))).collect()),
        ("join", [Text(by), list]) if by.len() <= REPEATED_BYTES_MAX => Value::of(list.texts()?.join(by)),
        // Slashes mark a regular expression.
        ("replace", [Text(text), Text(old), Text(new)])
            if new.len() <= REPEATED_BYTES_MAX && (old.len() == 1 || !old.starts_with('/')) =>
        {
            Value::of(text.replace(&**old, new))
        }
        ("format", [Text(pattern), values @ ..]) => format(pattern, values)?,
        _ => return Err(format!("the function {name}").into()),
    })
}

fn flatten(value: Known) -> Vec<Known> {
    match value {
        Ok(Value::List(items)) => items.iter().cloned().flat_map(flatten).collect(),
        other => vec![other],
    }
}

/// Only `%s`, `%d` and `%v`, without flags.
fn format(pattern: &str, values: &[Value]) -> Known {
    let mut parts = pattern.split('%');
    let mut text = parts.next().unwrap_or_default().to_string();
    for (index, part) in parts.enumerate() {
        let Some((value, rest)) = values.get(index).zip(part.strip_prefix(['s', 'd', 'v'])) else {
            return unsupported();
        };
        text.extend([&*value.text()?, rest]);
    }
    Ok(Value::of(text))
}
