//! Builds the data flow graph, and tracks the logical time, the enclosing blocks and the conditions.
//! Logical time is a counter of analysis steps, which gives the order in which the code runs.

use std::collections::BTreeMap;

use crate::graph::{Call, Change, Event, Graph, Id, Moment, Node, Origin};
use crate::limits::STEPS_MAX;
use crate::syntax::Form;
use crate::table::Block;

#[derive(Default)]
pub(super) struct Recorder {
    pub graph: Graph,
    /// The current position in the analysis. The analysis stops when `now.time` exceeds `STEPS_MAX`.
    pub now: Moment,
    /// The object that was changed last. If the code continues with `...`, the omitted lines are assumed to change that
    /// object too.
    pub last_written: Option<Id>,
    open_spans: Vec<usize>,
}

/// The saved state that `leave` restores.
pub(super) struct Outside(Moment, usize);

impl Recorder {
    pub fn is_exhausted(&self) -> bool {
        self.now.time > STEPS_MAX
    }

    pub fn tick(&mut self) -> Moment {
        self.now.time += 1;
        self.now.clone()
    }

    pub fn add(&mut self, origin: Origin) -> Id {
        let (moment, events, members) = (self.tick(), Vec::new(), BTreeMap::new());
        self.graph.nodes.push(Node { origin, moment, events, members, variable: None, is_handed_on: false });
        self.graph.nodes.len() - 1
    }

    pub fn text(&mut self, text: &str) -> Id {
        self.add(Origin::Text(text.to_owned()))
    }

    pub fn unknown(&mut self, cause: impl Into<String>) -> Id {
        self.add(Origin::Unknown(cause.into()))
    }

    pub fn either(&mut self, mut options: Vec<Id>) -> Id {
        options.dedup();
        match options[..] {
            [] => self.add(Origin::Null),
            [only] => only,
            _ => self.add(Origin::Either(options)),
        }
    }

    pub fn change(&mut self, id: Id, change: Change) {
        if let Change::Set { value, .. } = change {
            self.graph[value].is_handed_on = true;
        }
        let ((owner, prefix), moment) = (self.graph.owner(id), self.tick());
        // A change through an alias may affect any of the objects that the alias can refer to.
        if let Origin::Either(options) = &self.graph[owner].origin
            && !self.is_exhausted()
        {
            let objects = Vec::from_iter(options.iter().copied().filter(|it| self.graph.is_object(*it)));
            self.now.spend_steps(options.len());
            let outside = self.enter(None);
            self.assume();
            for object in objects {
                let moment = Moment { condition: self.now.condition, ..moment.clone() };
                self.graph[object].events.push(Event { moment, prefix: prefix.clone(), change: change.clone() });
            }
            self.leave(outside);
        }
        self.graph[owner].events.push(Event { moment, prefix, change });
    }

    pub fn set(&mut self, id: Id, key: Id, value: Id, form: Form) {
        self.last_written = Some(self.graph.owner(id).0);
        self.change(id, Change::Set { key, value, form });
    }

    /// Applies changes to the node `id`, and records the source line of each change.
    pub fn fill(&mut self, id: Id, changes: &[(Change, usize)]) {
        let line = self.now.line;
        for (change, line) in changes {
            self.now.line = *line;
            self.change(id, change.clone());
        }
        self.now.line = line;
    }

    pub fn collection(&mut self, changes: &[(Change, usize)]) -> Id {
        let id = self.add(Origin::Collection);
        self.fill(id, changes);
        id
    }

    pub fn call(&mut self, receiver: Option<Id>, name: &str, changes: &[(Change, usize)]) -> Id {
        let path = receiver.map_or(name.to_owned(), |receiver| format!("{}.{name}", self.graph.path(receiver)));
        let arguments = positional(changes).into_iter().map(|(id, _)| id).collect();
        let id = self.add(Origin::Call(Call {
            name: name.to_owned(),
            path,
            receiver,
            arguments,
            callback_result: None,
            followed_until: None,
        }));
        self.fill(id, changes);
        id
    }

    pub fn mark_followed(&mut self, id: Id) {
        let end = self.graph.nodes.len();
        if let Origin::Call(call) = &mut self.graph[id].origin {
            call.followed_until = Some(end);
        }
    }

    /// The values that an object holds directly.
    pub fn contents(&mut self, id: Id) -> Vec<Id> {
        self.now.spend_steps(self.graph[id].events.len());
        let value = |event: &Event| match event.change {
            Change::Add(value) | Change::Set { value, .. } => Some(value),
            _ => None,
        };
        self.graph[id].events.iter().filter_map(value).collect()
    }

    /// Returns the value of a field, unless it may have changed since it was set.
    pub fn field(&mut self, id: Id, name: &str) -> Option<Id> {
        let (graph, node) = (&self.graph, &self.graph[id]);
        if self.is_exhausted() || matches!(node.origin, Origin::Name(_) | Origin::Unknown(_)) {
            return None;
        }
        for event in node.events.iter().rev() {
            self.now.time += 1;
            match &event.change {
                _ if !event.prefix.is_empty() => {}
                Change::Set { key, value, form } if graph.text(*key)? == name => {
                    let is_argument = *form == Form::Keyword && !graph.is_collection(id);
                    let is_certain =
                        [self.now.time, node.moment.time].iter().any(|it| graph.is_certain(&event.moment, *it));
                    let value = (is_certain && !is_argument).then_some(*value)?;
                    self.graph.fields_read.push((event.moment.line, name.to_owned()));
                    return Some(value);
                }
                Change::Passed(call) | Change::Called(call) if !graph.call(*call)?.is_harmless() => return None,
                Change::Merge(_) => return None,
                _ => {}
            }
        }
        None
    }

    /// Returns the node that represents a member with an unknown value.
    pub fn member(&mut self, id: Id, name: &str) -> Id {
        self.graph[id].members.get(name).copied().unwrap_or_else(|| {
            let member = self.add(Origin::Member(id, name.to_owned()));
            self.graph[id].members.insert(name.to_owned(), member);
            member
        })
    }

    fn open_span(&mut self) -> usize {
        let start = self.tick().time;
        self.open_spans.push(self.graph.spans.len());
        self.graph.spans.push(start..usize::MAX);
        self.graph.spans.len() - 1
    }

    pub fn enter(&mut self, block: Option<Block>) -> Outside {
        let outside = Outside(self.now.clone(), self.open_spans.len());
        if let Some(block) = block {
            let span = self.open_span();
            self.now.blocks = self.now.blocks.iter().copied().chain([(block, span)]).collect();
        }
        outside
    }

    /// Marks the following code as conditional until `leave` is called.
    pub fn assume(&mut self) {
        self.now.condition = Some(self.open_span());
    }

    pub fn leave(&mut self, Outside(moment, open): Outside) {
        let time = self.tick().time;
        for span in self.open_spans.drain(open..) {
            self.graph.spans[span].end = time;
        }
        self.now = Moment { time, ..moment };
    }
}

/// The positional arguments, with their lines.
pub(super) fn positional(changes: &[(Change, usize)]) -> Vec<(Id, usize)> {
    changes
        .iter()
        .filter_map(|(change, line)| if let Change::Add(id) = change { Some((*id, *line)) } else { None })
        .collect()
}
