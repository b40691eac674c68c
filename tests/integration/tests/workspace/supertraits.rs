//! A trait object's vtable holds the methods of its supertraits, so a download has them even if nothing calls them.

use crate::sources::{self, assert_none};

/// Whether a line declares a trait with `Debug` among its supertraits.
fn requires_debug(line: &str) -> bool {
    let words = Vec::from_iter(line.split(|letter: char| !letter.is_alphanumeric()));
    let is_comment = line.trim_start().starts_with("//");
    !is_comment && words.iter().skip_while(|word| **word != "trait").any(|word| *word == "Debug")
}

#[test]
fn no_trait_of_the_product_requires_debug() {
    assert!(requires_debug("pub trait Director: Send + fmt::Debug {"));
    assert!(!requires_debug("impl fmt::Debug for dyn Director {"));

    let mut found = Vec::new();
    for source in sources::with_extension(&["rs"]).iter().filter(|source| !source.path.starts_with("tests/")) {
        let lines = source.text.lines().filter(|line| requires_debug(line));
        found.extend(lines.map(|line| format!("{}: {line}", source.path)));
    }
    assert_none(&found, "implement Debug for the trait object, which keeps its types' Debug code out of downloads");
}
