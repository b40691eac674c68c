//! Finds Kafka's names and errors in a translated text, so that a page can mark them as English.
//!
//! They are recognized by their spelling, which also works for a teacher's catalog.

/// A part of a text that is in one language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextSpan<'a> {
    pub text: &'a str,
    pub is_english: bool,
}

/// Splits a text into Kafka's words and the text around them.
pub fn runs(text: &str) -> Vec<TextSpan<'_>> {
    let (mut runs, mut rest) = (Vec::new(), text);
    while let Some((start, length)) = first_english(rest) {
        let (before, from_start) = rest.split_at(start);
        let (english, after) = from_start.split_at(length);
        runs.extend([TextSpan { text: before, is_english: false }, TextSpan { text: english, is_english: true }]);
        rest = after;
    }
    runs.push(TextSpan { text: rest, is_english: false });
    runs.retain(|run| !run.text.is_empty());
    runs
}

/// Returns the start and the length of the first name. An error includes the message that follows its name.
fn first_english(text: &str) -> Option<(usize, usize)> {
    let mut start = 0;
    for piece in text.split_inclusive(|sign| !is_in_name(sign)) {
        let word = piece.trim_end_matches(|sign| !is_in_name(sign)).trim_end_matches('.');
        let after = &text[start + word.len()..];
        if is_error(word) && after.starts_with(": ") {
            return Some((start, word.len() + after.find(|sign: char| !sign.is_ascii()).unwrap_or(after.len())));
        }
        if is_name(word) || (!word.is_empty() && after.starts_with("()")) {
            return Some((start, word.len()));
        }
        start += piece.len();
    }
    None
}

/// Chinese has no spaces around a name, so only Latin letters continue a word.
fn is_in_name(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || matches!(sign, '.' | '_' | 'À'..='ž')
}

/// Whether a word is spelled like `group.id`, `read_committed`, `JoinGroup` or `COMMIT`.
fn is_name(word: &str) -> bool {
    let has_hump = word.as_bytes().windows(2).any(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase());
    // Abbreviations such as "z.B." have single letters.
    let long_parts = word.split(['.', '_']).filter(|part| part.bytes().filter(u8::is_ascii_alphabetic).count() > 1);
    word.is_ascii() && (has_hump || long_parts.count() > 1 || is_constant(word))
}

fn is_error(word: &str) -> bool {
    word.ends_with("Exception") || word.ends_with("Error") || (is_constant(word) && word.contains('_'))
}

/// Shorter words in capitals, such as "ID" and "ISR", are abbreviations that each language spells in its own way.
fn is_constant(word: &str) -> bool {
    word.len() > 3 && word.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_')
}

#[cfg(test)]
mod tests {
    use super::runs;

    fn marked(text: &str) -> String {
        let mark =
            |run: super::TextSpan<'_>| if run.is_english { format!("[{}]", run.text) } else { run.text.to_owned() };
        runs(text).into_iter().map(mark).collect()
    }

    #[test]
    fn configs_requests_calls_and_constants_are_english() {
        assert_eq!(
            marked("Nach session.timeout.ms sendet A JoinGroup."),
            "Nach [session.timeout.ms] sendet A [JoinGroup]."
        );
        assert_eq!(
            marked("poll() lee con read_committed hasta COMMIT"),
            "[poll]() lee con [read_committed] hasta [COMMIT]"
        );
        assert_eq!(marked("消费者发送了JoinGroup请求"), "消费者发送了[JoinGroup]请求");
    }

    #[test]
    fn an_error_includes_its_message() {
        assert_eq!(
            marked("Abgelehnt mit TimeoutException: Topic a is missing."),
            "Abgelehnt mit [TimeoutException: Topic a is missing.]"
        );
        assert_eq!(
            marked("因 _MSG_TIMED_OUT: Local: Message timed out。重试"),
            "因 [_MSG_TIMED_OUT: Local: Message timed out]。重试"
        );
        assert_eq!(
            marked("p1 erhielt ProducerFencedException. Er stoppt."),
            "p1 erhielt [ProducerFencedException]. Er stoppt."
        );
    }

    #[test]
    fn ordinary_words_numbers_and_abbreviations_are_not() {
        for text in
            ["", "Größe: 2.048 Bytes, z.B. für die ID.", "Partition orders-2 nach 1,5 s", "分区 3：已提交", "..."]
        {
            assert_eq!(marked(text), text);
        }
    }
}
