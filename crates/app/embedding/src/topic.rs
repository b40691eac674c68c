//! The `topic` attribute: renames a topic in the source text of a scenario or a lesson.

/// Characters that open and close a name in TOML, JSON, Markdown code, `show:` names and probe paths.
const OPENING: &str = "\"'`:/[";
const CLOSING: &str = "\"'`)/]";

/// Replaces the topic's name, and the names of its partitions. A word in a sentence that happens to be spelled like
/// the topic stays, and so does a longer name that contains it.
pub fn rename(text: &str, old: &str, new: &str) -> String {
    let mut renamed = String::with_capacity(text.len());
    let mut copied = 0;
    for (start, _) in text.match_indices(old) {
        if is_name(&text[..start], &text[start + old.len()..]) {
            renamed.extend([&text[copied..start], new]);
            copied = start + old.len();
        }
    }
    renamed + &text[copied..]
}

fn is_name(before: &str, after: &str) -> bool {
    let is_inner = |sign: char| sign.is_ascii_alphanumeric() || sign == '_' || sign == '-';
    if before.ends_with(is_inner) {
        return false;
    }
    match after.strip_prefix('-') {
        Some(index) => index.starts_with(|sign: char| sign.is_ascii_digit() || sign == '{'),
        None if before.ends_with("--topic ") => !after.starts_with(is_inner),
        None => before.ends_with(|sign| OPENING.contains(sign)) && after.starts_with(|sign| CLOSING.contains(sign)),
    }
}

#[cfg(test)]
mod tests {
    use super::rename;

    #[test]
    fn names_are_replaced_and_words_are_not() {
        let cases = [
            (r#"{"topic":"orders","name":"orders-service"}"#, r#"{"topic":"fares","name":"orders-service"}"#),
            ("[orders-2](show:partition:orders-2) holds orders", "[fares-2](show:partition:fares-2) holds orders"),
            ("`orders` has {topic/orders/partitions}", "`fares` has {topic/fares/partitions}"),
            ("--topic orders --partitions 6", "--topic fares --partitions 6"),
            ("\"orders arrive in back-orders-1\"", "\"orders arrive in back-orders-1\""),
        ];
        for (text, expected) in cases {
            assert_eq!(rename(text, "orders", "fares"), expected);
        }
    }
}
