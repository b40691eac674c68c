//! Errors and jumps that end a command early.

/// Why a command does not end with a plain exit status.
#[derive(Debug)]
pub(crate) enum Interrupt {
    /// The command prints this message and ends with this status. The script goes on.
    Failed(i32, String),
    /// The whole text is stopped with this message.
    Fatal(String),
    /// Ctrl+C has ended the whole text.
    Cancelled,
    Exit(i32),
    Return(i32),
    /// Leaves this many loops.
    Break(usize),
    Continue(usize),
}

impl Interrupt {
    pub(crate) fn failed(message: impl Into<String>) -> Interrupt {
        Interrupt::Failed(1, message.into())
    }

    pub(crate) fn unsupported(what: &str) -> Interrupt {
        Interrupt::Failed(2, format!("{what} is not supported in this terminal"))
    }
}
