//! Parses the RE2/J patterns that the broker evaluates, and translates them for `regex_lite`.
//!
//! Follows the syntax and error messages of RE2/J 1.8, which Kafka 4.3.1 uses. A pattern must match a whole name, so
//! captures and greediness are irrelevant and are not represented.

mod parse;

pub use parse::check;

use crate::topic_names::NAME_LENGTH_MAX;

/// A node of a pattern's syntax tree.
#[derive(Clone, Debug, PartialEq)]
enum Node {
    /// Any one character from a set.
    One(Set),
    /// The start of the text.
    Start,
    /// The end of the text.
    End,
    /// A word boundary (`\b`) or its negation (`\B`).
    Boundary { is_one: bool },
    /// Concatenation. An empty list matches the empty string.
    All(Vec<Node>),
    /// Alternation.
    Any(Vec<Node>),
    /// Between `min` and `max` repetitions.
    Repeat { node: Box<Node>, min: u32, max: Option<u32> },
}

/// A set of characters.
#[derive(Clone, Debug, Default, PartialEq)]
struct Set {
    /// Inclusive ranges.
    ranges: Vec<(char, char)>,
    is_negated: bool,
    /// Whether ASCII letters match case-insensitively.
    is_folded: bool,
}

impl Set {
    fn contains(&self, character: char) -> bool {
        let is_in = |character: char| self.ranges.iter().any(|(first, last)| (*first..=*last).contains(&character));
        let folded = || is_in(character.to_ascii_lowercase()) || is_in(character.to_ascii_uppercase());
        (is_in(character) || self.is_folded && folded()) != self.is_negated
    }
}

/// Translates a pattern into `regex_lite` syntax. The result is equivalent for valid topic names.
pub(crate) fn translate(text: &str) -> Result<String, &'static str> {
    parse::parse(text).map(|node| node.translate())
}

impl Node {
    fn translate(&self) -> String {
        let join = |nodes: &[Node], separator| Vec::from_iter(nodes.iter().map(Node::translate)).join(separator);
        match self {
            Node::One(set) => {
                let members = ('!'..='~').filter(|character| set.contains(*character));
                let class: String = members.map(|character| format!("\\x{:02x}", u32::from(character))).collect();
                // No name contains NUL, which keeps the class from being empty.
                format!("[\\x00{class}]")
            }
            Node::Start => "^".into(),
            Node::End => "$".into(),
            Node::Boundary { is_one } => if *is_one { "\\b" } else { "\\B" }.into(),
            Node::All(nodes) => join(nodes, ""),
            Node::Any(nodes) => format!("(?:{})", join(nodes, "|")),
            Node::Repeat { node, min, max } => {
                // A bound that no name can reach would only make the matcher larger.
                let max = max.filter(|max| (*max as usize) < NAME_LENGTH_MAX).map(|max| max.to_string());
                format!("(?:{}){{{min},{}}}", node.translate(), max.unwrap_or_default())
            }
        }
    }
}
