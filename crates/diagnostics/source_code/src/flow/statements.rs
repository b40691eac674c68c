//! Data flow analysis of blocks, definitions and assignments.

use super::scopes::Level;
use super::{CONSTRUCTOR, Flow};
use crate::graph::{Change, Id, Origin};
use crate::language::Language;
use crate::syntax::Form;
use crate::table::Block;
use crate::tree::{Assignment, Class, Expression, Function, Statement, Step, Target, Variable};

impl<'a> Flow<'a> {
    pub(super) fn statements(&mut self, statements: &'a [Statement<'a>]) {
        self.depth += 1;
        for statement in statements {
            if let Statement::Function(function) = statement {
                self.define(function);
            }
        }
        // Kotlin's companion objects usually come last, but are initialized first.
        let is_class = self.scopes.is_class(self.frame.scope);
        let is_early =
            |it: &&Statement| is_class && matches!(it, Statement::Block { kind: None, body, .. } if body.is_empty());
        for statement in statements.iter().filter(is_early).chain(statements.iter().filter(|it| !is_early(it))) {
            if self.recorder.is_exhausted() {
                break;
            }
            let results = self.frame.results.len();
            self.statement(statement);
            if self.frame.results.len() > results {
                self.recorder.assume();
            }
        }
        self.depth -= 1;
    }

    fn statement(&mut self, statement: &'a Statement<'a>) {
        self.recorder.tick();
        self.frame.is_in_value = matches!(statement, Statement::Assignment(_));
        let written = self.recorder.last_written.take();
        match statement {
            // An arm of Kotlin's `when` looks like a lambda.
            Statement::Expression(Expression::Lambda(arm)) => {
                let closure = self.close(arm, self.frame.scope);
                let outside = self.recorder.enter(Some(Block::Branch));
                self.recorder.assume();
                self.inline(closure, &[], self.frame.subject);
                self.recorder.leave(outside);
            }
            Statement::Expression(expression) => drop(self.evaluate(expression)),
            Statement::Assignment(assignment) => self.assignment(assignment),
            Statement::Declaration(variable) => self.declare_empty(variable),
            Statement::Outer(names) => self.scopes.all[self.frame.scope].outer.extend(names),
            Statement::Return(values) => self.give_back(values),
            Statement::Class(class) => self.class(class),
            Statement::Block { kind: None, header, body } if body.is_empty() => self.statements(header),
            Statement::Block { kind, header, body } => self.block(*kind, header, body),
            Statement::Elision(line) => {
                if let Some(written) = written {
                    self.recorder.fill(written, &[(Change::Elision, *line)]);
                }
            }
            Statement::Case(label) => self.statements(label),
            Statement::Function(_) => {}
        }
    }

    fn give_back(&mut self, expressions: &'a [Expression<'a>]) {
        let values = self.evaluate_all(expressions);
        // Ignore a Go return value that comes with an error, because the caller will not create a client from it.
        let is_error = self.language == Language::Go
            && expressions.last().is_some_and(|last| last.path().to_ascii_lowercase().contains("err"))
            && (values.len() == 1 || matches!(self.recorder.graph[values[0]].origin, Origin::Null));
        if !is_error {
            let result = values.first().copied().unwrap_or_else(|| self.recorder.add(Origin::Null));
            self.frame.results.push(result);
        }
    }

    fn block(&mut self, kind: Option<Block>, header: &'a [Statement<'a>], body: &'a [Statement<'a>]) {
        let outer = self.frame.scope;
        if self.language != Language::Python {
            self.frame.scope = self.scopes.add(Some(outer), Level::Block, self.scopes.all[outer].owner);
        }
        let outside = self.recorder.enter(kind.filter(|kind| *kind == Block::Loop));
        self.statements(header);
        for case in body.chunk_by(|_, next| !matches!(next, Statement::Case(_))) {
            let outside = self.recorder.enter(kind.filter(|kind| *kind != Block::Loop));
            if kind.is_some() {
                self.recorder.assume();
            }
            self.statements(case);
            self.recorder.leave(outside);
        }
        self.recorder.leave(outside);
        self.frame.scope = outer;
    }

    fn define(&mut self, function: &'a Function<'a>) {
        let mut scope = self.frame.scope;
        if let Some(receiver) = &function.receiver {
            let add = || self.scopes.add(Some(scope), Level::Class { is_bound: true }, function.id);
            scope = *self.receivers.entry(receiver.type_name.unwrap_or(receiver.name)).or_insert_with(add);
        }
        let closure = self.close(function, scope);
        self.scopes.all[scope].functions.entry(function.name).or_default().push(closure);
    }

    fn class(&mut self, class: &'a Class<'a>) {
        let outer = self.frame.scope;
        let scope = self.scopes.add(Some(outer), Level::Class { is_bound: class.is_bound }, class.id);
        let value = self.recorder.add(Origin::Class(scope));
        self.write(outer, class.name, value);
        self.scopes.unstable.extend(self.effects.changed().map(|name| (class.id, name)));
        self.frame.scope = scope;
        self.statements(&class.body);
        self.annotate(&class.annotations);
        self.frame.scope = outer;
        for base in &class.bases {
            self.inherit(scope, base);
        }
        let functions = &mut self.scopes.all[scope].functions;
        let names = [class.name, "__init__", CONSTRUCTOR];
        let constructors: Vec<usize> = names.iter().filter_map(|name| functions.remove(name)).flatten().collect();
        for closure in &constructors {
            self.closures[*closure].is_constructor = true;
        }
        functions.insert(CONSTRUCTOR, constructors);
    }

    /// Marks the base class's fields and methods as unpredictable if this subclass overrides them.
    fn inherit(&mut self, scope: usize, base: &'a str) {
        let base = self.name(base, self.recorder.now.line);
        let Origin::Class(base) = self.recorder.graph[base].origin else { return };
        let (own, owner) = (&self.scopes.all[scope], self.scopes.all[base].owner);
        self.recorder.now.spend_steps(own.variables.len() + own.functions.len());
        if !self.recorder.is_exhausted() {
            self.scopes.unstable.extend(own.variables.keys().chain(own.functions.keys()).map(|name| (owner, *name)));
        }
    }

    fn assignment(&mut self, Assignment { targets, operator, values, line }: &'a Assignment<'a>) {
        self.recorder.now.line = *line;
        if let ([Target::Existing(target)], [value]) = (&targets[..], &values[..])
            && self.extend(target, operator, value)
        {
            return;
        }
        let values = self.evaluate_all(values);
        for (index, target) in targets.iter().enumerate() {
            self.recorder.now.line = *line;
            let value = values.get(index).copied().filter(|_| *operator == "=");
            let value = value.unwrap_or_else(|| self.recorder.unknown("a computed value"));
            match target {
                Target::New(variable) => self.declare(variable, value),
                Target::Existing(target) => self.assign(target, value),
                Target::Fields(fields) => {
                    for (field, name) in fields {
                        let part = match field {
                            Some(field) => self.member(value, field),
                            None => self.recorder.unknown(format!("the variable {name}")),
                        };
                        self.write(self.frame.scope, name, part);
                    }
                }
            }
            let is_object = self.recorder.graph.is_object(value);
            self.recorder.last_written = self.recorder.last_written.or(is_object.then_some(value));
        }
    }

    /// Treats `a = append(a, b)`, `a += b` and `a |= b` as changes to a collection. Returns false for other
    /// assignments.
    fn extend(&mut self, target: &'a Expression<'a>, operator: &str, value: &'a Expression<'a>) -> bool {
        if let Expression::Chain(start, steps) = value
            && let (Expression::Name("append", _), [Step::Call(items, _)]) = (&**start, &steps[..])
            && items.first().is_some_and(|first| first.value.path() == target.path())
        {
            let (list, changes) = (self.evaluate(target), self.changes(&items[1..]));
            self.recorder.fill(list, &changes);
            let call = self.recorder.call(None, "append", &changes);
            self.recorder.mark_followed(call);
            return true;
        }
        let merged = matches!(operator, "+=" | "|=").then(|| self.evaluate(target));
        let Some(map) = merged.filter(|id| self.recorder.graph.is_collection(*id)) else { return false };
        let other = self.evaluate(value);
        self.recorder.change(map, Change::Merge(other));
        true
    }

    fn declare_empty(&mut self, variable: &'a Variable<'a>) {
        let scope = self.frame.scope;
        self.recorder.now.line = variable.line;
        self.mention_type(variable);
        match self.injected(variable) {
            Some(value) => self.write(scope, variable.name, value),
            None if self.language == Language::Go => {
                let zero = self.recorder.add(Origin::Null);
                self.write(scope, variable.name, zero);
            }
            None => drop(self.scopes.all[scope].variables.insert(variable.name, Vec::new())),
        }
    }

    fn declare(&mut self, variable: &'a Variable<'a>, value: Id) {
        let is_hoisted = self.language.is_script() && variable.words.contains(&"var");
        let scope = if is_hoisted { self.function_scope() } else { self.frame.scope };
        let value = self.injected(variable).unwrap_or_else(|| self.initial(variable, value));
        self.write(scope, variable.name, value);
    }

    /// Returns a field's initial value. If code outside the class can set the field, the value is not certain.
    fn initial(&mut self, variable: &Variable, value: Id) -> Id {
        let Level::Class { is_bound } = self.scopes.all[self.frame.scope].level else { return value };
        let has = |words: &[&str]| variable.words.iter().any(|word| words.contains(word));
        let is_own = has(&["private", "static"]) || !variable.name.contains(char::is_lowercase);
        let is_object = self.recorder.graph.is_object(value);
        let is_open = is_bound || !variable.annotations.is_empty();
        let is_fixed =
            if is_object { !is_open } else { has(&["final", "const", "val", "readonly"]) || (is_own && !is_open) };
        if is_fixed || matches!(self.recorder.graph[value].origin, Origin::Function(_) | Origin::Null) {
            return value;
        }
        let other = self.recorder.unknown(format!("the field {}", variable.name));
        self.recorder.either(vec![value, other])
    }

    fn function_scope(&self) -> usize {
        self.scopes.find(self.frame.scope, |scope| scope.level != Level::Block).unwrap_or(0)
    }

    fn assign(&mut self, target: &'a Expression<'a>, value: Id) {
        let (start, steps) = match target {
            Expression::Name(name, _) => return self.assign_name(name, value),
            Expression::Chain(start, steps) => (start, steps),
            _ => return,
        };
        let Some((last, steps)) = steps.split_last() else { return };
        let object = self.chain(start, steps);
        match (last, &self.recorder.graph[object].origin) {
            (Step::Member(name), &Origin::Class(scope)) => {
                self.recorder.graph[value].variable.get_or_insert_with(|| target.path());
                self.write(scope, name, value);
            }
            (Step::Member(name), _) => self.assign_field(object, name, value),
            (Step::Index(key), _) => {
                let key = self.evaluate(key);
                self.recorder.set(object, key, value, Form::Index);
            }
            (Step::Call(..) | Step::IfPresent, _) => {}
        }
    }

    fn assign_field(&mut self, object: Id, name: &str, value: Id) {
        let key = self.recorder.text(name);
        self.recorder.set(object, key, value, Form::Field);
        let graph = &self.recorder.graph;
        let is_exported = graph.path(object).starts_with("module") || graph.path(object) == "exports";
        if graph.is_collection(value)
            && !is_exported
            && !graph.is_object(graph.owner(object).0)
            && self.language != Language::Go
        {
            // The object that now stores the collection can change it.
            let holder = self.recorder.call(Some(object), name, &[]);
            self.recorder.change(value, Change::Passed(holder));
        }
        let call = self.recorder.call(Some(object), name, &[(Change::Add(value), self.recorder.now.line)]);
        self.recorder.mark_followed(call);
    }

    pub(super) fn assign_name(&mut self, name: &'a str, value: Id) {
        let current = self.frame.scope;
        let is_outer = self.scopes.all[current].outer.contains(name);
        let declared = self.scopes.find(current, |scope| scope.variables.contains_key(name));
        match (declared.filter(|_| is_outer || self.language != Language::Python), self.frame.subject) {
            (Some(scope), _) => self.write(scope, name, value),
            (None, Some(subject)) => self.assign_field(subject, name, value),
            (None, None) => {
                let value = self.initial(&Variable { name, ..Variable::default() }, value);
                self.write(if is_outer { 0 } else { self.function_scope() }, name, value);
            }
        }
    }

    pub(super) fn write(&mut self, scope: usize, name: &'a str, value: Id) {
        self.recorder.graph[value].variable.get_or_insert_with(|| name.to_owned());
        let mut moment = self.recorder.tick();
        if self.scopes.is_class(scope) && moment.condition == self.frame.constructed_under {
            moment.condition = None;
        }
        self.scopes.write(&self.recorder, scope, name, value, moment);
    }
}
