//! The languages that programs are shown in.

/// A language of the code panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Language {
    Java,
    Python,
    Go,
    JavaScript,
    Rust,
}

impl Language {
    pub const ALL: [Language; 5] =
        [Language::Java, Language::Python, Language::Go, Language::JavaScript, Language::Rust];

    pub fn name(self) -> &'static str {
        match self {
            Language::Java => "Java",
            Language::Python => "Python",
            Language::Go => "Go",
            Language::JavaScript => "JavaScript",
            Language::Rust => "Rust",
        }
    }
}
