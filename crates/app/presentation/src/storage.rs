//! Why a value is not in the browser's storage.

/// Why a value was not stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// The browser has no room for it.
    Full,
    /// The browser does not let this page store anything.
    Blocked,
    /// It is larger than we store, or could read again.
    TooLarge,
    /// It may contain a secret.
    Secret,
}

impl Refused {
    /// The clause that follows "because".
    pub fn reason(self) -> &'static str {
        match self {
            Refused::Full => "this browser's storage is full",
            Refused::Blocked => "this browser blocks storage",
            Refused::TooLarge => "it is too large",
            Refused::Secret => "it may contain a secret",
        }
    }
}
