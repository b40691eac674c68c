//! Removes what terminals, chats and web pages add to copied text.

use slices::pause;

/// The lines of a text. A reader takes a line by clearing it, so that line numbers stay valid.
pub(crate) async fn clean(text: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for line in text.lines() {
        pause().await;
        lines.push(without_prefix(&visible(line)).trim_end().to_string());
    }
    lines
}

/// Drops color codes and zero-width characters, and turns every kind of space into a plain one.
fn visible(line: &str) -> String {
    let mut visible = String::with_capacity(line.len());
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\u{1b}' => drop(letters.find(char::is_ascii_alphabetic)),
            '\u{200b}' | '\u{feff}' => {}
            '\t' => visible.push('\t'),
            _ if letter.is_whitespace() => visible.push(' '),
            _ => visible.push(letter),
        }
    }
    visible
}

/// Drops a Markdown fence, the `> ` of a quotation, and the `kafka-1  | ` of `docker compose logs`.
fn without_prefix(line: &str) -> &str {
    if line.trim_start().starts_with("```") || line.trim() == ">" {
        return "";
    }
    let line = line.strip_prefix("> ").unwrap_or(line);
    let is_service = |name: &str| !name.is_empty() && name.chars().all(is_name_letter);
    match line.split_once(" |") {
        Some((service, rest)) if is_service(service.trim_end()) => rest.strip_prefix(' ').unwrap_or(rest),
        _ => line,
    }
}

/// Whether a character may be part of the name of a topic or a config.
pub(crate) fn is_name_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "._-".contains(letter)
}

/// Whether a line is the command that printed the output.
pub(crate) fn is_command(line: &str) -> bool {
    line.trim_start().starts_with("$ ") || line.contains("kafka-") && line.contains(" --") || line.contains("kcat -")
}
