//! What a running command is doing, and how far it has come.

/// What a job is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// It has work to do, and moves simulated time by itself.
    Busy,
    /// A console producer waits for the next line.
    Reading,
    /// A consumer waits for the simulation to be played.
    Waiting,
    /// The text has ended.
    Done,
}

/// How far a busy job has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// For example "Sent 1200 of 5000 records".
    pub label: String,
    /// `None` if the end is not known.
    pub percent: Option<u64>,
}

impl Progress {
    pub fn new(label: impl Into<String>, done: u64, total: u64) -> Progress {
        Progress { label: label.into(), percent: (done.min(total) * 100).checked_div(total) }
    }

    pub(crate) fn of_records(sent: u64, total: u64) -> Progress {
        Progress::new(format!("Sent {sent} of {total} records"), sent, total)
    }
}
