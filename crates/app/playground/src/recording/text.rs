//! Plain text as the heading or the Markdown of a lesson step, so that it reads as it was typed.

/// A heading is plain text, except that braces enclose a binding.
pub fn heading(text: &str) -> String {
    text.trim().replace('{', "{{").replace('}', "}}")
}

/// Each line becomes a paragraph. Only what Markdown would act on is escaped, so `read_committed` stays as it is.
pub fn markdown(text: &str) -> String {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    heading(&lines.map(paragraph).collect::<Vec<_>>().join("\n\n"))
}

fn paragraph(line: &str) -> String {
    let digits = line.bytes().take_while(u8::is_ascii_digit).count();
    let mut escaped = String::new();
    for (at, letter) in line.char_indices() {
        let (before, after) = (&line[..at], &line[at + letter.len_utf8()..]);
        let is_markup = match letter {
            '\\' | '`' | '*' | '[' | '<' | '~' => true,
            '_' => !before.ends_with(char::is_alphanumeric) || !after.starts_with(char::is_alphanumeric),
            '&' => !after.starts_with(' '),
            '#' | '>' | '+' | '-' => at == 0,
            '.' | ')' => at == digits && at > 0 && !after.starts_with(|next| next != ' '),
            _ => false,
        };
        escaped.extend(is_markup.then_some('\\'));
        escaped.push(letter);
    }
    escaped
}
