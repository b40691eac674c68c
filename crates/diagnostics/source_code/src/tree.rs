//! The syntax tree that all languages share. Call chains and operations are flat lists, so only nesting adds depth.

use crate::syntax::Form;
use crate::table::Block;

pub(crate) enum Statement<'a> {
    Expression(Expression<'a>),
    Assignment(Assignment<'a>),
    /// A variable without a value.
    Declaration(Variable<'a>),
    /// Python's `global` and `nonlocal`.
    Outer(Vec<&'a str>),
    Return(Vec<Expression<'a>>),
    Function(Function<'a>),
    Class(Class<'a>),
    /// A block such as an `if` or a loop. The header runs before the body. If `kind` is `None`, the body always runs.
    Block {
        kind: Option<Block>,
        header: Vec<Statement<'a>>,
        body: Vec<Statement<'a>>,
    },
    /// The next label of a `switch`.
    Case(Vec<Statement<'a>>),
    /// A `...` that stands for omitted lines.
    Elision(usize),
}

pub(crate) struct Assignment<'a> {
    pub targets: Vec<Target<'a>>,
    pub operator: &'a str,
    pub values: Vec<Expression<'a>>,
    pub line: usize,
}

pub(crate) enum Target<'a> {
    New(Variable<'a>),
    /// JavaScript destructuring, as in `{ field: variable }`. The field is `None` for a default value or a rest
    /// element.
    Fields(Vec<(Option<&'a str>, &'a str)>),
    Existing(Expression<'a>),
}

#[derive(Default)]
pub(crate) struct Variable<'a> {
    pub name: &'a str,
    pub type_name: Option<&'a str>,
    /// The words in the variable's declaration, such as `final`.
    pub words: Vec<&'a str>,
    pub annotations: Vec<Annotation<'a>>,
    /// Whether this is a variadic parameter, or a part of a destructured parameter.
    pub is_pattern: bool,
    pub line: usize,
}

pub(crate) struct Annotation<'a> {
    pub name: &'a str,
    pub arguments: Vec<Item<'a>>,
    pub line: usize,
}

#[derive(Default)]
pub(crate) struct Function<'a> {
    /// An id that is unique among the file's functions and classes.
    pub id: usize,
    /// The function's name. Empty for a lambda.
    pub name: &'a str,
    /// The receiver of a Go method.
    pub receiver: Option<Variable<'a>>,
    pub parameters: Vec<Variable<'a>>,
    pub annotations: Vec<Annotation<'a>>,
    pub is_private: bool,
    /// Whether this is a Kotlin extension function.
    pub is_extension: bool,
    pub body: Vec<Statement<'a>>,
}

pub(crate) struct Class<'a> {
    pub id: usize,
    pub name: &'a str,
    pub annotations: Vec<Annotation<'a>>,
    /// The identifiers after the class name, which include the base classes.
    pub bases: Vec<&'a str>,
    /// Whether a framework sets the class's fields. If so, their initial values are only defaults.
    pub is_bound: bool,
    pub body: Vec<Statement<'a>>,
}

pub(crate) enum Expression<'a> {
    Text(&'a str),
    Number(f64),
    Name(&'a str, usize),
    Chain(Box<Expression<'a>>, Vec<Step<'a>>),
    /// A list, a map or an object without a type, and its line.
    Collection(Vec<Item<'a>>, usize),
    /// Operands, and the operators between them.
    Operation(Vec<Expression<'a>>, Vec<&'a str>),
    Choice {
        conditions: Vec<Expression<'a>>,
        options: Vec<Expression<'a>>,
    },
    Lambda(Box<Function<'a>>),
    /// Go's `&name`, and C#'s `ref name` and `out name`.
    Address(&'a str, usize),
    /// Anything else, with the parts that were recognized.
    Opaque(Vec<Expression<'a>>),
}

pub(crate) enum Step<'a> {
    Member(&'a str),
    Index(Expression<'a>),
    /// Kotlin's `?.`: the remaining steps may not run.
    IfPresent,
    /// The arguments of a call (or the fields of a typed literal), with the line number.
    Call(Vec<Item<'a>>, usize),
}

pub(crate) struct Item<'a> {
    pub label: Label<'a>,
    pub value: Expression<'a>,
    pub line: usize,
}

pub(crate) enum Label<'a> {
    None,
    Key(Expression<'a>, Form),
    Spread,
    Elision,
}

impl<'a> Expression<'a> {
    /// Returns the dotted name of an expression, such as `a.b.c` for `a.b().c`.
    pub fn path(&self) -> String {
        match self {
            Self::Name(name, _) => name.to_string(),
            Self::Chain(start, steps) => steps.iter().fold(start.path(), |path, step| match step {
                Step::Member(name) => path + "." + name,
                _ => path,
            }),
            _ => String::new(),
        }
    }

    pub fn into_item(self, line: usize) -> Item<'a> {
        Item { label: Label::None, value: self, line }
    }
}

/// The name of a synthetic call that marks the end of a Python comprehension. It shows that the body runs repeatedly.
pub(crate) const REPEATED: &str = "@repeated";
