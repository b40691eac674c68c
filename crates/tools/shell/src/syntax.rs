//! The syntax tree of the shell language.

use std::cell::OnceCell;
use std::rc::Rc;

/// Pipelines in the order in which they run. `a && b || c; d` is flat, because both operators associate to the left.
pub(crate) type Script = Vec<Pipeline>;

#[derive(Debug)]
pub(crate) struct Pipeline {
    pub condition: Condition,
    pub is_negated: bool,
    pub is_background: bool,
    pub commands: Vec<Command>,
}

/// What the status of the pipeline before must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Condition {
    Any,
    Success,
    Failure,
}

#[derive(Debug)]
pub(crate) struct Command {
    pub kind: Kind,
    pub redirects: Vec<Redirect>,
}

#[derive(Debug)]
pub(crate) enum Kind {
    /// The assignments of `export` and its relatives are in `assignments` too, since they are not split into fields.
    Simple {
        assignments: Vec<Assignment>,
        words: Vec<Word>,
    },
    Group(Script),
    Subshell(Script),
    For {
        name: String,
        words: Vec<Word>,
        body: Script,
    },
    /// `for ((start; condition; step))`.
    CountingFor {
        header: [Word; 3],
        body: Script,
    },
    While {
        is_until: bool,
        condition: Script,
        body: Script,
    },
    If {
        branches: Vec<(Script, Script)>,
        otherwise: Script,
    },
    Case {
        subject: Word,
        arms: Vec<(Vec<Word>, Script)>,
    },
    /// `(( … ))`.
    Arithmetic(Word),
    /// `[[ … ]]`.
    Test(Vec<Word>),
    Function {
        name: String,
        body: Rc<Command>,
    },
}

/// Commands whose arguments may be assignments.
pub(crate) const DECLARATIONS: [&str; 5] = ["export", "local", "declare", "readonly", "typeset"];

#[derive(Debug)]
pub(crate) struct Assignment {
    pub name: String,
    /// `+=`.
    pub appends: bool,
    pub value: Value,
}

#[derive(Debug)]
pub(crate) enum Value {
    Scalar(Word),
    Array(Vec<Word>),
}

/// A descriptor is 1 for standard output and 2 for standard error.
#[derive(Debug)]
pub(crate) enum Redirect {
    Read(Word),
    HereString(Word),
    /// The body is filled in when the parser reaches the end of the line.
    HereDocument(Rc<OnceCell<Word>>),
    Write {
        descriptor: u8,
        appends: bool,
        path: Word,
    },
    Duplicate {
        descriptor: u8,
        target: u8,
    },
}

#[derive(Debug, Default)]
pub(crate) struct Word(pub Vec<Part>);

#[derive(Debug)]
pub(crate) struct Part {
    pub piece: Piece,
    pub is_quoted: bool,
}

#[derive(Debug)]
pub(crate) enum Piece {
    Text(String),
    /// What is between the braces of `{1..5}` or `{a,b}`.
    Braces(String),
    Parameter(Box<Parameter>),
    /// `$(…)` or backquotes.
    Output(Script),
    /// `<(…)`.
    OutputFile(Script),
    Arithmetic(Word),
}

/// `$name` or `${name[index]operator operand/replacement}`.
#[derive(Debug, Default)]
pub(crate) struct Parameter {
    pub name: String,
    pub index: Option<Word>,
    /// `${#name}`.
    pub is_length: bool,
    /// As written, such as `:-` or `##`; empty if there is none.
    pub operator: &'static str,
    pub operand: Word,
    pub replacement: Word,
}

impl Word {
    pub(crate) fn push(&mut self, piece: Piece, is_quoted: bool) {
        self.0.push(Part { piece, is_quoted });
    }

    pub(crate) fn push_text(&mut self, more: &str, is_quoted: bool) {
        match self.0.last_mut() {
            Some(Part { piece: Piece::Text(text), is_quoted: last }) if *last == is_quoted => text.push_str(more),
            _ => self.push(Piece::Text(more.to_string()), is_quoted),
        }
    }

    /// The word without its quotes, if nothing in it is expanded.
    pub(crate) fn literal(&self) -> Option<String> {
        let texts = self.0.iter().map(|part| match &part.piece {
            Piece::Text(text) => Some(text.as_str()),
            _ => None,
        });
        texts.collect()
    }
}

/// The variable name that a text starts with; empty if there is none.
pub(crate) fn leading_name(text: &str) -> &str {
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').unwrap_or(text.len());
    if text.starts_with(|letter: char| letter.is_ascii_digit()) { "" } else { &text[..end] }
}

pub(crate) fn is_name(text: &str) -> bool {
    !text.is_empty() && leading_name(text) == text
}
