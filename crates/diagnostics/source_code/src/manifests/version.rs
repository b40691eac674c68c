//! The version of one client library, as found in a package manifest.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The simulator's id for the client library. The id is `java` for every version of the Java client.
    pub library: &'static str,
    /// The version, such as `2.0.2` or `3.x (from Spring Boot 3.2.1)`. Only the numbers are copied from the manifest.
    pub version: String,
    pub line: usize,
    pub certainty: Certainty,
}

/// How reliably one manifest determines a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Certainty {
    Pinned,
    /// The library is a dependency of a framework, so another manifest of the build can override its version.
    Indirect,
    /// The manifest refers to a version that is defined elsewhere. `version` is empty.
    Unresolved,
}

impl Version {
    pub(super) fn pinned(library: &'static str, version: String, line: usize) -> Version {
        Version { library, version, line, certainty: Certainty::Pinned }
    }
}
