//! Evaluates Terraform's expressions as far as the text allows, within a budget.

use std::collections::BTreeMap;
use std::rc::Rc;

use hcl_edit::expr::{Expression, ForExpr, FuncCall, ObjectKey, Traversal, TraversalOperator, UnaryOperator};
use hcl_edit::structure::{Block, Body};
use hcl_edit::template::{Element, Template};

use super::value::{self, Known, Value, unsupported};

/// Expressions that are evaluated and values that are built for one text. Locals and loops can grow exponentially.
const STEPS_MAX: usize = 1_000_000;
/// A long text costs one step for each of this many bytes.
const BYTES_PER_STEP: usize = 8;
/// Levels of expressions, counted through references, and of values.
const DEPTH_MAX: usize = 64;
/// The error that `try` and `can` catch. Any other stands for a value that Terraform would have.
const MISSING: &str = "an attribute that is not set";
const TOO_COMPLEX: &str = "an expression that is circular or too large";

/// What expressions can refer to.
#[derive(Default)]
pub(super) struct Scope<'a> {
    /// By address, such as `var.env` or `kafka_topic.orders.name`. It holds no secrets.
    pub definitions: BTreeMap<String, &'a Expression>,
    /// The types of variables, by address.
    pub types: BTreeMap<String, &'a Expression>,
    evaluated: BTreeMap<String, Known>,
    /// `each`, `count` and the variables of loops, innermost last.
    bound: Vec<(String, Known)>,
    steps: usize,
    depth: usize,
}

impl Scope<'_> {
    pub fn is_exhausted(&self) -> bool {
        self.steps > STEPS_MAX
    }

    fn spend(&mut self, steps: usize, depth: usize) -> Known<()> {
        self.steps = self.steps.saturating_add(steps);
        if self.is_exhausted() || depth > DEPTH_MAX { Err(TOO_COMPLEX.into()) } else { Ok(()) }
    }

    /// Pays for a walk over a value.
    fn charge(&mut self, value: &Value, depth: usize) -> Known<()> {
        self.spend(if let Value::Text(text) = value { text.len() / BYTES_PER_STEP } else { 0 }, depth)?;
        value.entries().iter().try_for_each(|(key, item)| {
            self.spend(1 + key.len() / BYTES_PER_STEP, depth)?;
            item.iter().try_for_each(|item| self.charge(item, depth + 1))
        })
    }

    pub fn evaluate(&mut self, expression: &Expression) -> Known {
        self.spend(1, self.depth)?;
        self.depth += 1;
        let value = self.compute(expression);
        self.depth -= 1;
        value.and_then(|value| self.charge(&value, 0).map(|()| value))
    }

    /// The arguments and nested blocks of one instance of a block, in which `name` is bound.
    pub fn instance(&mut self, body: &Body, name: &str, (key, value): (Rc<str>, Known)) -> Value {
        let key = Ok(Value::Text(key));
        let fields = Value::map([("index".into(), key.clone()), ("key".into(), key), ("value".into(), value)]);
        self.bound.push((name.to_string(), Ok(fields)));
        let value = self.body(body);
        self.bound.pop();
        value
    }

    fn body(&mut self, body: &Body) -> Value {
        let attributes = body.attributes().filter(|it| !["for_each", "count"].contains(&it.key.as_str()));
        let mut entries: Vec<_> = attributes.map(|it| (it.key.as_str().into(), self.evaluate(&it.value))).collect();
        for block in body.blocks() {
            entries.push(match block.labels.first() {
                Some(label) if block.has_ident("dynamic") => {
                    (label.as_str().into(), self.dynamic(block, label.as_str()))
                }
                _ => (block.ident.as_str().into(), self.spend(1, 0).map(|()| self.body(&block.body))),
            });
        }
        Value::map(entries)
    }

    /// A topic has at most one block of configs, so only the first instance counts.
    fn dynamic(&mut self, block: &Block, name: &str) -> Known {
        let parts = block.body.get_attribute("for_each").zip(block.body.get_blocks("content").next());
        let Some((each, content)) = parts else { return unsupported() };
        let first = self.evaluate(&each.value)?.entries().into_iter().next();
        Ok(first.map_or(Value::Null, |entry| self.instance(&content.body, name, entry)))
    }

    fn compute(&mut self, expression: &Expression) -> Known {
        match expression {
            Expression::Null(_) => Ok(Value::Null),
            Expression::Bool(it) => Ok(Value::of(it.value())),
            Expression::Number(it) => Ok(Value::of(it.value().to_string().trim_end_matches(".0"))),
            Expression::String(it) => Ok(Value::of(it.value())),
            Expression::Array(items) => Ok(Value::List(items.iter().map(|item| self.evaluate(item)).collect())),
            Expression::Object(object) => {
                let entries = object.iter().map(|(key, value)| {
                    let key = self.key(key)?;
                    let is_secret = secrets::is_secret_name(&key) && value.expr().as_str().is_some();
                    Ok((key, if is_secret { Err("a secret".into()) } else { self.evaluate(value.expr()) }))
                });
                entries.collect::<Known<Vec<_>>>().map(Value::map)
            }
            Expression::StringTemplate(template) => self.template(template),
            Expression::HeredocTemplate(heredoc) => self.template(&heredoc.template),
            Expression::Parenthesis(it) => self.evaluate(it.inner()),
            Expression::Variable(name) => self.bound(name.as_str()).unwrap_or_else(|| Err(name.as_str().into())),
            Expression::Conditional(it) => {
                let holds = self.evaluate(&it.cond_expr)?.parse()?;
                self.evaluate(if holds { &it.true_expr } else { &it.false_expr })
            }
            Expression::FuncCall(call) => self.call(call),
            Expression::Traversal(traversal) => self.traverse(traversal),
            Expression::UnaryOp(it) => match it.operator.value() {
                UnaryOperator::Neg => Ok(Value::of(-self.evaluate(&it.expr)?.parse::<f64>()?)),
                UnaryOperator::Not => Ok(Value::of(!self.evaluate(&it.expr)?.parse::<bool>()?)),
            },
            Expression::BinaryOp(it) => {
                value::operate(&self.evaluate(&it.lhs_expr)?, *it.operator.value(), self.evaluate(&it.rhs_expr))
            }
            Expression::ForExpr(it) => self.repeat(it),
        }
    }

    fn bound(&self, name: &str) -> Option<Known> {
        self.bound.iter().rfind(|(own, _)| own == name).map(|(_, value)| value.clone())
    }

    fn key(&mut self, key: &ObjectKey) -> Known<Rc<str>> {
        match key {
            ObjectKey::Ident(name) => Ok(name.as_str().into()),
            ObjectKey::Expression(expression) => self.evaluate(expression)?.text(),
        }
    }

    fn template(&mut self, template: &Template) -> Known {
        let mut text = String::new();
        for element in template.iter() {
            match element {
                Element::Literal(literal) => text.push_str(literal),
                Element::Interpolation(it) if template.len() == 1 => return self.evaluate(&it.expr),
                Element::Interpolation(it) => text.push_str(&self.evaluate(&it.expr)?.text()?),
                Element::Directive(_) => return Err("a template directive".into()),
            }
        }
        Ok(Value::of(text))
    }

    fn call(&mut self, call: &FuncCall) -> Known {
        let name = call.name.name.as_str();
        let mut arguments = call.args.iter().map(|argument| self.evaluate(argument));
        let is_set = |value: &Known| !matches!(value, Err(reason) if &**reason == MISSING);
        match name {
            "try" => return arguments.find(is_set).unwrap_or_else(|| Err(MISSING.into())),
            "can" => return Ok(Value::of(arguments.find(is_set).transpose()?.is_some())),
            "file" | "templatefile" => return Err("a file that Terraform loads".into()),
            _ => {}
        }
        let mut arguments = arguments.collect::<Known<Vec<_>>>()?;
        if let Some(last) = arguments.pop_if(|_| call.args.expand_final()) {
            arguments.extend(last.items().into_iter().collect::<Known<Vec<_>>>()?);
        }
        value::call(name, &arguments)
    }

    fn traverse(&mut self, traversal: &Traversal) -> Known {
        let (mut address, mut value) = match &traversal.expr {
            Expression::Variable(name) => (name.as_str().to_string(), self.bound(name.as_str())),
            other => (String::new(), Some(self.evaluate(other))),
        };
        for operator in &traversal.operators {
            let key = match operator.value() {
                TraversalOperator::GetAttr(name) => name.as_str().into(),
                TraversalOperator::Index(index) => self.evaluate(index)?.text()?,
                TraversalOperator::LegacyIndex(index) => index.value().to_string().into(),
                _ => return Err("a splat expression".into()),
            };
            self.spend(1 + (address.len() + key.len()) / BYTES_PER_STEP, 0)?;
            value = match value {
                Some(value) => Some(value?.get(&key).ok_or(MISSING)?),
                None => {
                    address.extend([".", &key]);
                    self.definition(&address)
                }
            };
        }
        value.unwrap_or_else(|| Err(address.into()))
    }

    fn definition(&mut self, address: &str) -> Option<Known> {
        let expression = *self.definitions.get(address)?;
        if !self.evaluated.contains_key(address) {
            self.evaluated.insert(address.to_string(), Err(TOO_COMPLEX.into()));
            let bound = std::mem::take(&mut self.bound);
            let kind = self.types.get(address).copied();
            let value = self.evaluate(expression).and_then(|value| self.convert(value, kind));
            self.bound = bound;
            self.evaluated.insert(address.to_string(), value);
        }
        self.evaluated.get(address).cloned()
    }

    /// Applies the type of a variable, which makes sets of lists and fills in `optional` attributes.
    fn convert(&mut self, value: Value, kind: Option<&Expression>) -> Known {
        self.spend(1, 0)?;
        let Some(Expression::FuncCall(kind)) = kind else { return Ok(value) };
        let inner = kind.args.get(0);
        match (kind.name.name.as_str(), &value, inner) {
            ("optional", Value::Null, _) => {
                let default = kind.args.get(1).map_or(Ok(Value::Null), |default| self.evaluate(default))?;
                self.convert(default, inner)
            }
            ("optional", ..) => self.convert(value, inner),
            ("set", Value::List(_), Some(Expression::Variable(_))) => value::call("toset", &[value]),
            ("list" | "set", Value::List(items), _) => {
                Ok(Value::List(items.iter().map(|item| self.convert(item.clone()?, inner)).collect()))
            }
            ("map", Value::Map(_), _) => {
                let entries = value.entries().into_iter();
                Ok(Value::map(entries.map(|(key, item)| (key, item.and_then(|item| self.convert(item, inner))))))
            }
            ("object", Value::Map(_), Some(Expression::Object(fields))) => {
                let entries = fields.iter().map(|(key, kind)| {
                    let key = self.key(key)?;
                    let item = value.get(&key).unwrap_or(Ok(Value::Null));
                    Ok((key, item.and_then(|item| self.convert(item, Some(kind.expr())))))
                });
                entries.collect::<Known<Vec<_>>>().map(Value::map)
            }
            _ => Ok(value),
        }
    }

    fn repeat(&mut self, each: &ForExpr) -> Known {
        if each.grouping {
            return unsupported();
        }
        let (outer, mut entries) = (self.bound.len(), Vec::new());
        for (key, item) in self.evaluate(&each.intro.collection_expr)?.entries() {
            self.bound
                .extend(each.intro.key_var.as_ref().map(|name| (name.as_str().to_string(), Ok(Value::Text(key)))));
            self.bound.push((each.intro.value_var.as_str().to_string(), item));
            let entry = self.iteration(each);
            self.bound.truncate(outer);
            entries.extend(entry?);
        }
        Ok(match each.key_expr {
            Some(_) => Value::map(entries),
            None => Value::List(entries.into_iter().map(|(_, item)| item).collect()),
        })
    }

    fn iteration(&mut self, each: &ForExpr) -> Known<Option<(Rc<str>, Known)>> {
        if !each.cond.as_ref().map_or(Ok(true), |it| self.evaluate(&it.expr)?.parse())? {
            return Ok(None);
        }
        let key = each.key_expr.as_ref().map_or(Ok("".into()), |key| self.evaluate(key)?.text())?;
        Ok(Some((key, self.evaluate(&each.value_expr))))
    }
}
