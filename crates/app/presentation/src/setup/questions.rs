//! The list of questions, which must hold still while each answer starts another search.

use setup_check::Question;

/// A question and what the user has answered on this page. The value is empty while it is open.
#[derive(Clone, Debug, PartialEq)]
pub struct Reply {
    pub question: Question,
    pub value: String,
}

/// Brings a list up to date without moving its rows. A question that is no longer asked stays until the search ends,
/// or for good if it was answered here.
pub fn update(shown: &mut Vec<Reply>, given: &[Reply], open: &[Question], is_searching: bool) {
    let unanswered = open.iter().map(|question| Reply { question: question.clone(), value: String::new() });
    let current = Vec::from_iter(given.iter().cloned().chain(unanswered));
    shown.retain(|old| {
        is_searching && old.question.stale.is_none() || current.iter().any(|it| it.question.id == old.question.id)
    });
    shown.iter_mut().for_each(|old| old.value.clear());
    for reply in current {
        match shown.iter_mut().find(|old| old.question.id == reply.question.id) {
            Some(old) => *old = reply,
            None => shown.push(reply),
        }
    }
}
