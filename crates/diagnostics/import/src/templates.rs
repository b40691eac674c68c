//! Recognizes the placeholders that a script, a build or a template engine fills in.

/// The text that is shown for a placeholder whose name is not kept.
pub(crate) const PLACEHOLDER: &str = "{{ … }}";
/// The maximum number of characters to keep from a variable name.
const NAME_CHARS_MAX: usize = 64;

/// Returns a short description if a value contains a placeholder, such as `$ACKS`, `{{ acks }}`, `<acks>` or `@acks@`.
pub(crate) fn cause(value: &str) -> Option<String> {
    let is_between = |(open, close): (&str, char)| value.starts_with(open) && value.ends_with(close);
    if let Some(rest) = value.split_once("${").map(|(_, rest)| rest).or(value.strip_prefix('$')) {
        Some(variable(rest.trim_start_matches(['(', '{', ' '])))
    } else {
        let is_marked = [("<", '>'), ("@", '@'), ("%", '%'), ("#{", '}')].into_iter().any(is_between);
        (is_marked || value.contains("{{")).then(|| "a placeholder".to_string())
    }
}

/// Formats the variable name at the start of `text` as `${NAME}`.
pub(crate) fn variable(text: &str) -> String {
    let name = text.chars().take_while(|letter| letter.is_ascii_alphanumeric() || "._-".contains(*letter));
    format!("${{{}}}", name.take(NAME_CHARS_MAX).collect::<String>())
}
