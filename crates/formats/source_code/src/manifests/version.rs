//! What a manifest says about one library.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// Its id in the engine's table of libraries. Every Java client is `java`.
    pub library: &'static str,
    /// Such as `2.0.2`, or `3.x (from Spring Boot 3.2.1)`. Only its numbers come from the manifest.
    pub version: String,
    pub line: usize,
    pub certainty: Certainty,
}

/// How firmly one manifest decides a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Certainty {
    Pinned,
    /// A framework brings the library, so another manifest of the build can override its version.
    Indirect,
    /// The manifest asks for a version that it does not spell out. The version is empty.
    Unresolved,
}

impl Version {
    pub(super) fn pinned(library: &'static str, version: String, line: usize) -> Version {
        Version { library, version, line, certainty: Certainty::Pinned }
    }
}
