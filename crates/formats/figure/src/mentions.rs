//! What a figure's words and checks refer to, which its picture then has to include.

use crate::names;
use crate::syntax::Statement;
use crate::syntax::prose::Prose;

/// The starts of words that are about how far a consumer has got.
const POSITION: &[&str] = &["offset", "position", "pace"];
/// The same for what it has left to read or commit.
const LAG: &[&str] = &["lag", "commit", "uncommit", "behind", "backlog", "end"];

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Mentions {
    pub has_note_on_broker: bool,
    pub has_expectations: bool,
    pub speaks_of_progress: bool,
    pub speaks_of_lag: bool,
}

impl Mentions {
    pub fn of(statements: &[Statement], prose: &[Prose]) -> Mentions {
        let targets = || prose.iter().flat_map(|line| &line.subject).flat_map(|subject| &subject.items);
        let texts = prose.iter().flat_map(|line| &line.text.items).chain(targets());
        let words = Vec::from_iter(texts.flat_map(|text| text.split(' ')).map(str::to_ascii_lowercase));
        let speaks_of = |starts: &[&str]| words.iter().any(|word| starts.iter().any(|start| word.starts_with(start)));
        Mentions {
            has_note_on_broker: targets().any(|target| names::broker(target).is_some()),
            has_expectations: statements.iter().any(Statement::is_expectation),
            speaks_of_progress: speaks_of(POSITION) || speaks_of(LAG),
            speaks_of_lag: speaks_of(LAG),
        }
    }
}
