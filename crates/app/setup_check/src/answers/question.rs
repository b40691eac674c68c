//! A question, with what its answer will record.

use failures::Kind;
use import::origins::Place;

use super::subject::Subject;

#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// A name that stays the same when code moves within its file.
    pub id: String,
    pub text: String,
    /// Why it is asked, and how to answer it.
    pub help: String,
    pub place: Option<Place>,
    /// The harms that wait for the answer.
    pub harms: Vec<Kind>,
    pub choices: Vec<String>,
    /// Whether other values than the choices are valid.
    pub takes_text: bool,
    /// The line in `logarium.toml`, if the question is about a stale answer.
    pub stale: Option<usize>,
    pub(crate) subject: Subject,
    pub(crate) reading: String,
}
