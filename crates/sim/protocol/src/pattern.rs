//! Subscription patterns: `java.util.regex` in the client, and RE2/J on the broker.
//!
//! Simplified: subscription patterns do not support lookaround, backreferences or possessive quantifiers, and match
//! only ASCII topic names.

use regex_lite::{Regex, RegexBuilder};

use crate::re2j;

/// A pattern that must match a whole name (`Matcher.matches`).
pub struct Pattern {
    regex: Regex,
}

impl Pattern {
    /// Compiles a Java pattern, or says what is wrong with it.
    pub fn new(text: &str) -> Result<Pattern, String> {
        match Regex::new(&format!("^(?:{text})$")) {
            Ok(regex) => Ok(Pattern { regex }),
            Err(error) => Err(error.to_string()),
        }
    }

    /// Compiles an RE2/J pattern; `None` if it is invalid, or too large for the matcher.
    pub fn re2j(text: &str) -> Option<Pattern> {
        let translated = format!("^(?:{})$", re2j::translate(text).ok()?);
        // The RE2/J parser has already limited the depth.
        Some(Pattern { regex: RegexBuilder::new(&translated).nest_limit(u32::MAX).build().ok()? })
    }

    /// Whether the whole name matches.
    pub fn matches(&self, name: &str) -> bool {
        self.regex.is_match(name)
    }
}
