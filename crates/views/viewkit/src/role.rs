//! The word for a client's role, which is not repeated if the client's name has it.

use crate::Subject;

/// Whether the label of the client `name` says that it is a `role`, which is in lower case.
pub fn is_in_label(subject: &Subject, name: &str, role: &str) -> bool {
    subject.label(name).to_ascii_lowercase().contains(role)
}

/// What precedes a producer's label in a title.
pub fn before_producer(subject: &Subject, name: &str) -> &'static str {
    if is_in_label(subject, name, "producer") { "" } else { "Producer " }
}
