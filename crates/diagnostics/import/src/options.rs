//! The user's options for an import.

/// Options that control how the input is read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The active Spring or Quarkus profiles, in order. If this is empty, the config files select the profiles.
    pub profiles: Vec<String>,
}
