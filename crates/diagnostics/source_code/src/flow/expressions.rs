//! Evaluates expressions to nodes of the data flow graph.

use super::{Flow, builtins};
use crate::graph::{Change, Event, Id, Moment, Origin};
use crate::table::Block;
use crate::tree::{Expression, Item, Label, Step};

impl<'a> Flow<'a> {
    pub(super) fn evaluate_all(&mut self, expressions: &'a [Expression<'a>]) -> Vec<Id> {
        expressions.iter().map(|expression| self.evaluate(expression)).collect()
    }

    pub(super) fn evaluate(&mut self, expression: &'a Expression<'a>) -> Id {
        self.depth += 1;
        let value = match expression {
            _ if self.recorder.is_exhausted() => self.recorder.add(Origin::Null),
            Expression::Text(text) => self.recorder.text(text),
            Expression::Number(number) => self.recorder.add(Origin::Number(*number)),
            Expression::Name(name, line) => self.name(name, *line),
            Expression::Chain(start, steps) => self.chain(start, steps),
            Expression::Collection(items, line) => {
                let changes = self.changes(items);
                self.recorder.now.line = *line;
                self.recorder.collection(&changes)
            }
            Expression::Operation(operands, operators) => {
                let operands = self.evaluate_all(operands);
                builtins::operate(&mut self.recorder, operands, operators)
            }
            Expression::Choice { conditions, options } => {
                self.evaluate_all(conditions);
                let options = options.iter().map(|option| self.evaluate_maybe(option)).collect();
                self.recorder.either(options)
            }
            Expression::Lambda(function) => {
                let closure = self.close(function, self.frame.scope);
                self.recorder.add(Origin::Function(closure))
            }
            Expression::Address(name, line) => self.address(name, *line),
            Expression::Opaque(parts) => self.opaque(parts),
        };
        self.depth -= 1;
        value
    }

    fn evaluate_maybe(&mut self, expression: &'a Expression<'a>) -> Id {
        let outside = self.recorder.enter(Some(Block::Branch));
        self.recorder.assume();
        let value = self.evaluate(expression);
        self.recorder.leave(outside);
        value
    }

    fn opaque(&mut self, parts: &'a [Expression<'a>]) -> Id {
        let outside = self.recorder.enter(None);
        self.recorder.assume();
        self.evaluate_all(parts);
        self.recorder.leave(outside);
        self.recorder.unknown("a computed value")
    }

    /// Evaluates the address of a variable. A scalar becomes unknown, because other code can assign it through the
    /// address.
    fn address(&mut self, name: &'a str, line: usize) -> Id {
        let value = self.name(name, line);
        if self.recorder.graph.is_scalar(value) {
            let other = self.recorder.unknown(format!("the variable {name}"));
            self.assign_name(name, other);
        }
        value
    }

    pub(super) fn changes(&mut self, items: &'a [Item<'a>]) -> Vec<(Change, usize)> {
        let was_in_value = std::mem::replace(&mut self.frame.is_in_value, true);
        let change = |item: &'a Item<'a>| {
            self.recorder.now.line = item.line;
            let value = self.evaluate(&item.value);
            let change = match &item.label {
                Label::None => Change::Add(value),
                Label::Key(key, form) => Change::Set { key: self.evaluate(key), value, form: form.clone() },
                Label::Spread => Change::Merge(value),
                Label::Elision => Change::Elision,
            };
            (change, item.line)
        };
        let changes = items.iter().map(change).collect();
        self.frame.is_in_value = was_in_value;
        changes
    }

    pub(super) fn name(&mut self, name: &'a str, line: usize) -> Id {
        match (name, self.frame.subject) {
            ("true" | "True" | "false" | "False", _) => return self.recorder.text(&name.to_ascii_lowercase()),
            ("null" | "nil" | "None" | "undefined", _) => return self.recorder.add(Origin::Null),
            ("this", Some(subject)) => return subject,
            _ => self.recorder.now.line = line,
        }
        let current = self.frame.scope;
        if let Some(scope) =
            self.scopes.find(current, |it| it.variables.contains_key(name) || it.functions.contains_key(name))
        {
            return self.read(scope, name);
        }
        if matches!(name, "this" | "self" | "cls") {
            // Pasted code may contain methods without their class. The fields are then stored as file-level variables.
            let class = self.scopes.outward(current).find(|scope| self.scopes.is_class(*scope));
            return self.recorder.add(Origin::Class(class.unwrap_or(0)));
        }
        *self.names.entry(name).or_insert_with(|| self.recorder.add(Origin::Name(name.to_owned())))
    }

    pub(super) fn read(&mut self, scope: usize, name: &'a str) -> Id {
        let own = &self.scopes.all[scope];
        if let (None, Some(&[closure])) = (own.variables.get(name), own.functions.get(name).map(Vec::as_slice)) {
            let is_getter = self.closures[closure].function.annotations.iter().any(|it| it.name.ends_with("property"));
            let result = if is_getter { self.inline(closure, &[], None) } else { None };
            return result.unwrap_or_else(|| self.recorder.add(Origin::Function(closure)));
        }
        let is_assigned = own.variables.get(name).is_some_and(|history| !history.is_empty());
        let value = if is_assigned { self.scopes.read(&mut self.recorder, scope, name) } else { None };
        let value = value.unwrap_or_else(|| self.recorder.unknown(format!("the variable {name}")));
        self.recorder.graph[value].variable.get_or_insert_with(|| name.to_owned());
        // Later reads must return the same node, so that they see the changes that are made to it.
        let history = self.scopes.all[scope].variables.entry(name).or_default();
        if history.is_empty() {
            history.push((value, Moment { condition: None, ..self.recorder.tick() }));
        } else if matches!(self.recorder.graph[value].origin, Origin::Either(_)) {
            history.push((value, self.recorder.tick()));
        }
        value
    }

    pub(super) fn member(&mut self, object: Id, name: &'a str) -> Id {
        match self.recorder.graph[object].origin {
            Origin::Class(scope) if name != "class" => self.read(scope, name),
            _ => self.field(object, name).unwrap_or_else(|| self.recorder.member(object, name)),
        }
    }

    pub(super) fn field(&mut self, object: Id, name: &str) -> Option<Id> {
        let mut value = self.recorder.field(object, name)?;
        if self.recorder.graph.is_scalar(value) {
            value = self.recorder.add(Origin::Either(vec![value]));
            self.fields_read.push((object, name.to_owned(), value));
        }
        Some(value)
    }

    /// Marks the value of a field as unknown if another function may have changed the field before it was read.
    pub(super) fn forget_shared_fields(&mut self) {
        for (object, name, value) in std::mem::take(&mut self.fields_read) {
            self.recorder.now.spend_steps(self.recorder.graph[object].events.len());
            if self.recorder.is_exhausted() {
                return;
            }
            let (graph, read) = (&self.recorder.graph, &self.recorder.graph[value].moment);
            let changes = |event: &Event| match event.change {
                _ if !event.prefix.is_empty() => false,
                _ if event.moment.time < read.time || event.moment.entry == read.entry => false,
                Change::Set { key, .. } => graph.text(key).is_none_or(|key| key == name),
                Change::Passed(call) | Change::Called(call) => graph.call(call).is_some_and(|it| !it.is_harmless()),
                _ => true,
            };
            if graph[object].events.iter().any(changes) {
                self.recorder.graph[value].origin = Origin::Unknown("a field that is changed elsewhere".into());
            }
        }
    }

    pub(super) fn chain(&mut self, start: &'a Expression<'a>, steps: &'a [Step<'a>]) -> Id {
        let (mut value, mut steps) = match (start, steps) {
            (Expression::Name(name, _), [Step::Call(items, line), rest @ ..]) => {
                (self.call(None, name, items, *line), rest)
            }
            _ => (self.evaluate(start), steps),
        };
        let outside = self.recorder.enter(None);
        while !self.recorder.is_exhausted() {
            (value, steps) = match steps {
                [] => break,
                [Step::IfPresent, rest @ ..] => {
                    self.recorder.assume();
                    (value, rest)
                }
                [Step::Member(name), Step::Call(items, line), rest @ ..] => {
                    (self.call(Some(value), name, items, *line), rest)
                }
                [Step::Member(name), rest @ ..] => (self.member(value, name), rest),
                [Step::Call(items, line), rest @ ..] => (self.call(Some(value), "invoke", items, *line), rest),
                [Step::Index(key), rest @ ..] => (self.index(value, key), rest),
            };
        }
        self.recorder.leave(outside);
        value
    }

    fn index(&mut self, object: Id, key: &'a Expression<'a>) -> Id {
        let key = self.evaluate(key);
        let name = self.recorder.graph.text(key).map(str::to_owned);
        name.and_then(|name| self.field(object, &name)).unwrap_or_else(|| {
            let lookup = self.recorder.call(Some(object), "get", &[(Change::Add(key), self.recorder.now.line)]);
            self.recorder.mark_followed(lookup);
            lookup
        })
    }
}
