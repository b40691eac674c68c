//! A question that the setup check asks the user about something it could not read.
//! An answer is a value that the user supplies in `logarium.toml`, because it cannot be read from the files.

use failures::Kind;
use import::origins::Place;

use super::subject::AnswerTarget;

#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// An id that does not change when code moves within its file.
    pub id: String,
    pub text: String,
    /// Explains why the question is asked and how to answer it.
    pub help: String,
    pub place: Option<Place>,
    /// The delivery problems whose verdict depends on the answer.
    pub harms: Vec<Kind>,
    pub choices: Vec<String>,
    /// Whether the answer can be free text instead of one of the choices.
    pub takes_text: bool,
    /// The line number in `logarium.toml`, if the question is about a stale answer (one that no longer matches the
    /// files).
    pub stale: Option<usize>,
    pub(crate) subject: AnswerTarget,
    pub(crate) reading: String,
}
