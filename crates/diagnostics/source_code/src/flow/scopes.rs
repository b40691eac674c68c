//! Tracks variables, and determines which assignments can reach each read.

use std::collections::{BTreeMap, BTreeSet};

use super::recorder::Recorder;
use crate::graph::{Id, Moment, Origin};

/// The variables whose values depend on an unknown order of execution, as (owner, name) pairs.
pub(super) type Unstable<'a> = BTreeSet<(usize, &'a str)>;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Level {
    Function,
    Block,
    Class { is_bound: bool },
}

pub(super) struct Scope<'a> {
    pub parent: Option<usize>,
    pub level: Level,
    /// The id of the function or class that this scope belongs to.
    pub owner: usize,
    /// All assignments to each variable so far.
    pub variables: BTreeMap<&'a str, Vec<(Id, Moment)>>,
    /// The closure indexes for each function name. An overloaded name has several.
    pub functions: BTreeMap<&'a str, Vec<usize>>,
    /// The names that are declared `global` or `nonlocal` in Python.
    pub outer: BTreeSet<&'a str>,
}

pub(super) struct Scopes<'a> {
    pub all: Vec<Scope<'a>>,
    pub unstable: Unstable<'a>,
    /// Whether a method sees the fields of its class without `this`.
    pub sees_fields: bool,
}

impl<'a> Scopes<'a> {
    pub fn add(&mut self, parent: Option<usize>, level: Level, owner: usize) -> usize {
        let (variables, functions, outer) = Default::default();
        self.all.push(Scope { parent, level, owner, variables, functions, outer });
        self.all.len() - 1
    }

    pub fn outward(&self, scope: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(scope), |scope| self.all[*scope].parent)
    }

    pub fn is_class(&self, scope: usize) -> bool {
        matches!(self.all[scope].level, Level::Class { .. })
    }

    /// Returns the innermost visible scope for which `test` is true.
    pub fn find(&self, from: usize, test: impl Fn(&Scope) -> bool) -> Option<usize> {
        self.outward(from).find(|it| (self.sees_fields || *it == from || !self.is_class(*it)) && test(&self.all[*it]))
    }

    pub fn write(&mut self, recorder: &Recorder, scope: usize, name: &'a str, value: Id, moment: Moment) {
        let (graph, scope) = (&recorder.graph, &mut self.all[scope]);
        let history = scope.variables.entry(name).or_default();
        let is_null = |id: Id| matches!(graph[id].origin, Origin::Null);
        if let Some((old, then)) = history.last().filter(|(old, _)| *old != value && !is_null(*old) && !is_null(value))
        {
            let is_repeated = graph.loops(&moment).any(|span| !span.contains(&then.time));
            if is_repeated || then.entry != moment.entry || graph.is_literal(*old) {
                self.unstable.insert((scope.owner, name));
            }
        }
        history.push((value, moment));
    }

    pub fn read(&self, recorder: &mut Recorder, scope: usize, name: &'a str) -> Option<Id> {
        let (graph, now, scope) = (&recorder.graph, &recorder.now, &self.all[scope]);
        let history = scope.variables.get(name).filter(|_| !recorder.is_exhausted())?;
        let certain = history.iter().rposition(|(_, then)| graph.is_certain(then, now.time));
        let mut options: Vec<Id> = history[certain.unwrap_or(0)..].iter().map(|(value, _)| *value).collect();
        let steps = options.len();
        // Ignore `null` for objects, which must be assigned before use. A number or a string may stay unassigned.
        let has_object = options.iter().any(|id| graph.is_object(*id));
        if has_object {
            options.retain(|id| !matches!(graph[*id].origin, Origin::Null));
        }
        let is_fresh = certain
            .map(|at| &history[at].1)
            .is_some_and(|then| then.entry == now.entry && graph.loops(now).all(|span| span.contains(&then.time)));
        let is_unstable = self.unstable.contains(&(scope.owner, name))
            && (!is_fresh || options.iter().any(|id| graph.is_literal(*id)));
        let may_be_unset = certain.is_none()
            && !has_object
            && options
                .iter()
                .all(|id| !matches!(graph[*id].origin, Origin::Unknown(_) | Origin::Class(_) | Origin::Function(_)));
        let is_filled_elsewhere = history.last().is_some_and(|(last, then)| {
            !has_object && then.entry != now.entry && matches!(graph[*last].origin, Origin::Null)
        });
        recorder.now.spend_steps(steps);
        if is_unstable || may_be_unset || is_filled_elsewhere {
            options.push(recorder.unknown(format!("the variable {name}")));
        }
        Some(recorder.either(options))
    }
}
