//! The data flow graph of a file: its values and the changes to them. It is independent of any client library.
//! Logical time is a counter of analysis steps, which gives the order in which the code runs.

use std::collections::BTreeMap;
use std::ops::{Index, IndexMut, Range};
use std::rc::Rc;

use crate::limits::{DEPTH_MAX, TEXT_BYTES_MAX};
use crate::syntax::Form;
use crate::table::Block;

pub(crate) type Id = usize;

#[derive(Default)]
pub(crate) struct Graph {
    /// The nodes, in order of creation.
    pub nodes: Vec<Node>,
    /// The range of logical time that each block or condition covers.
    pub spans: Vec<Range<usize>>,
    /// The fields that the file both sets and reads, as (line of the assignment, field name) pairs.
    pub fields_read: Vec<(usize, String)>,
    /// Maps an object to the name of the parameterless function that creates and returns the object.
    pub factories: BTreeMap<Id, String>,
}

pub(crate) struct Node {
    pub origin: Origin,
    pub moment: Moment,
    pub events: Vec<Event>,
    /// The members that were read without a known value.
    pub members: BTreeMap<String, Id>,
    /// The first variable that the value was assigned to.
    pub variable: Option<String>,
    /// Whether the value is returned to a caller outside the file, or stored in another object.
    pub is_handed_on: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Moment {
    pub time: usize,
    pub line: usize,
    /// The innermost enclosing condition, as an index into `Graph::spans`.
    pub condition: Option<usize>,
    /// The function through which external code entered the file (the entry point). Different entry points run in an
    /// unknown order.
    pub entry: usize,
    /// Whether the code is inside Kotlin's `apply`, where calls have an implicit receiver.
    pub has_subject: bool,
    /// The enclosing blocks, each with the index of its span.
    pub blocks: Rc<[(Block, usize)]>,
}

impl Moment {
    /// Counts work toward the step limit by advancing the logical time.
    pub fn spend_steps(&mut self, steps: usize) {
        self.time += steps;
    }
}

pub(crate) enum Origin {
    Null,
    Text(String),
    Number(f64),
    /// A placeholder that Spring resolves.
    Property(String),
    /// A name that the file does not declare.
    Name(String),
    Unknown(String),
    Member(Id, String),
    Collection,
    /// The result of a call. The call's arguments are also stored as the node's first events.
    Call(Call),
    Operation(Vec<Id>, Vec<String>),
    Either(Vec<Id>),
    Function(usize),
    /// A class of the file, or an instance of it.
    Class(usize),
}

pub(crate) struct Call {
    pub name: String,
    pub path: String,
    pub receiver: Option<Id>,
    /// The positional arguments.
    pub arguments: Vec<Id>,
    /// The return value of the callback that is passed to this call.
    pub callback_result: Option<Id>,
    /// If the call was analyzed, the id of the first node after all the nodes that the call created.
    pub followed_until: Option<Id>,
}

pub(crate) struct Event {
    pub moment: Moment,
    /// The path of the affected member, with a trailing dot.
    pub prefix: String,
    pub change: Change,
}

#[derive(Clone)]
pub(crate) enum Change {
    Set {
        key: Id,
        value: Id,
        form: Form,
    },
    SetIfAbsent {
        key: Id,
        value: Id,
    },
    Add(Id),
    Merge(Id),
    /// The value is passed as an argument to this call.
    Passed(Id),
    /// The value is the receiver of this call.
    Called(Id),
    Elision,
}

impl Index<Id> for Graph {
    type Output = Node;

    fn index(&self, id: Id) -> &Node {
        &self.nodes[id]
    }
}

impl IndexMut<Id> for Graph {
    fn index_mut(&mut self, id: Id) -> &mut Node {
        &mut self.nodes[id]
    }
}

impl Graph {
    /// Whether every code path that reaches `time` also passes through `moment`.
    pub fn is_certain(&self, moment: &Moment, time: usize) -> bool {
        moment.condition.is_none_or(|span| self.spans[span].contains(&time))
    }

    /// Returns the logical time range of each loop that encloses `moment`.
    pub fn loops(&self, moment: &Moment) -> impl Iterator<Item = &Range<usize>> {
        moment.blocks.iter().filter(|(kind, _)| *kind == Block::Loop).map(|(_, span)| &self.spans[*span])
    }

    pub fn call(&self, id: Id) -> Option<&Call> {
        if let Origin::Call(call) = &self[id].origin { Some(call) } else { None }
    }

    pub fn calls(&self) -> impl Iterator<Item = (Id, &Call)> {
        (0..self.nodes.len()).filter_map(|id| Some((id, self.call(id)?)))
    }

    pub fn text(&self, id: Id) -> Option<&str> {
        if let Origin::Text(text) = &self[id].origin { Some(text) } else { None }
    }

    /// Returns the value that was last assigned to any of the fields `names` of the object `id`.
    pub fn field(&self, id: Id, names: &[&str]) -> Option<Id> {
        self[id].events.iter().take(DEPTH_MAX).rev().find_map(|event| match event.change {
            Change::Set { key, value, .. } if names.contains(&self.text(key)?) => Some(value),
            _ => None,
        })
    }

    pub fn is_literal(&self, id: Id) -> bool {
        matches!(self[id].origin, Origin::Text(_) | Origin::Number(_))
    }

    pub fn is_collection(&self, id: Id) -> bool {
        matches!(self[id].origin, Origin::Collection)
    }

    pub fn is_object(&self, id: Id) -> bool {
        matches!(self[id].origin, Origin::Collection | Origin::Call(_))
    }

    /// Whether the node is a literal, or may be a constant.
    pub fn is_scalar(&self, id: Id) -> bool {
        self.is_literal(id) || matches!(self[id].origin, Origin::Member(..) | Origin::Operation(..) | Origin::Null)
    }

    /// The object that a member belongs to, and the member's path with a trailing dot.
    pub fn owner(&self, mut id: Id) -> (Id, String) {
        let mut prefix = String::new();
        while let Origin::Member(parent, name) = &self[id].origin
            && prefix.len() < TEXT_BYTES_MAX
        {
            prefix = format!("{name}.{prefix}");
            id = *parent;
        }
        (id, prefix)
    }

    /// Returns a value and the objects that it was obtained from. For `a.b().c`, these are `a.b().c`, `a.b()` and `a`.
    pub fn ancestors(&self, id: Id) -> impl Iterator<Item = Id> {
        let parent = |id: &Id| match &self[*id].origin {
            Origin::Member(parent, _) => Some(*parent),
            Origin::Call(call) => call.receiver,
            _ => None,
        };
        std::iter::successors(Some(id), parent).take(DEPTH_MAX)
    }

    /// Returns the first name of a chain, such as `a` in `a.b().c`, unless the file declares that name.
    pub fn root(&self, id: Id) -> Option<&str> {
        match &self[self.ancestors(id).last()?].origin {
            Origin::Name(name) | Origin::Call(Call { name, .. }) => Some(name),
            _ => None,
        }
    }

    /// Returns a dotted name for a value. The name contains only identifiers.
    pub fn path(&self, id: Id) -> String {
        let (owner, prefix) = self.owner(id);
        let start = match (&self[owner].origin, &self[owner].variable) {
            (Origin::Name(name), _) | (_, Some(name)) => name,
            (Origin::Call(call), _) if call.path.len() < TEXT_BYTES_MAX => &call.path,
            _ => "",
        };
        format!("{start}.{prefix}").trim_matches('.').to_owned()
    }
}

impl Call {
    /// Whether the call only reads its receiver and arguments.
    pub fn is_harmless(&self) -> bool {
        const READERS: &[&str] = &[
            "get",
            "getproperty",
            "getordefault",
            "containskey",
            "contains",
            "has",
            "size",
            "len",
            "isempty",
            "keys",
            "keyset",
            "values",
            "items",
            "entries",
            "entryset",
            "foreach",
            "stringpropertynames",
            "validate",
            "dumps",
            "stringify",
            "serialize",
            "marshal",
            "format",
            "repr",
            "writeline",
            "isinstance",
            "debug",
            "info",
            "list",
        ];
        let path = self.path.to_ascii_lowercase();
        let only_looks = |part: &str| {
            matches!(part.trim_start_matches('_'), "log" | "slog" | "logging" | "logrus" | "zap" | "console" | "fmt")
                || ["logger", "serializer", "serde", "schemaregistryclient"].iter().any(|end| part.ends_with(end))
                || part.starts_with("print")
                || part == "pprint"
        };
        self.followed_until.is_some() || READERS.contains(&last_part(&path)) || path.split('.').any(only_looks)
    }
}

pub(crate) fn last_part(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// Whether the dotted name `path` ends with the components in `end`. For example, `a.b.c` ends with `b.c`.
pub(crate) fn ends_with(path: &str, end: &str) -> bool {
    path.strip_suffix(end).is_some_and(|start| start.is_empty() || start.ends_with('.'))
}
