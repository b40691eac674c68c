//! The supported programming languages.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Language {
    Java,
    Kotlin,
    Python,
    Go,
    JavaScript,
    TypeScript,
    CSharp,
}

impl Language {
    pub const ALL: [Language; 7] =
        [Self::Java, Self::Kotlin, Self::Python, Self::Go, Self::JavaScript, Self::TypeScript, Self::CSharp];

    /// Detects the language from a file's extension.
    pub fn of_file(name: &str) -> Option<Language> {
        Self::named(name.rsplit_once('.')?.1)
    }

    /// Returns the language for a file extension or the tag of a Markdown code block.
    pub(crate) fn named(name: &str) -> Option<Language> {
        Some(match name.to_ascii_lowercase().as_str() {
            "java" => Self::Java,
            "kt" | "kotlin" => Self::Kotlin,
            "py" | "python" => Self::Python,
            "go" | "golang" => Self::Go,
            "js" | "mjs" | "cjs" | "jsx" | "javascript" => Self::JavaScript,
            "ts" | "mts" | "cts" | "tsx" | "typescript" => Self::TypeScript,
            "cs" | "csharp" | "c#" => Self::CSharp,
            _ => return None,
        })
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Java => "Java",
            Self::Kotlin => "Kotlin",
            Self::Python => "Python",
            Self::Go => "Go",
            Self::JavaScript => "JavaScript",
            Self::TypeScript => "TypeScript",
            Self::CSharp => "C#",
        }
    }

    pub(crate) fn is_script(self) -> bool {
        matches!(self, Self::JavaScript | Self::TypeScript)
    }
}
