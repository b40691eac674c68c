//! Finds the YAML or JSON in a pasted text.

use saphyr_parser::ScanError;
use slices::pause;

fn is_content(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// The rest of a line that starts with `key:`.
fn after_key(line: &str) -> Option<&str> {
    let (key, rest) = line.trim().split_once(':')?;
    let is_key = !key.trim_end().contains([' ', '\t', '=']) && (rest.is_empty() || rest.starts_with([' ', '\t']));
    is_key.then(|| rest.trim())
}

fn is_json(lines: &[String]) -> bool {
    let content = lines.iter().filter(|line| is_content(line) && !line.trim_start().starts_with("//"));
    let mut letters = content.flat_map(|line| line.chars()).filter(|letter| !letter.is_whitespace());
    matches!((letters.next(), letters.next()), (Some('{'), _) | (Some('['), Some('{')))
}

/// Whether the line has a key whose value is the block that starts on the next line.
fn opens(line: &str, next: &str) -> bool {
    let is_nested = indent(next) > indent(line) || next.trim_start().starts_with("- ");
    is_nested && after_key(line).is_some_and(|rest| rest.is_empty() || rest.starts_with(['&', '#']))
}

/// If the text has YAML or JSON, takes its lines. Properties, commands and prose at the left margin stay behind.
pub(crate) async fn take(lines: &mut [String]) -> Option<Vec<String>> {
    let content = || lines.iter().map(String::as_str).filter(|line| is_content(line));
    let is_json = is_json(lines);
    let is_flat = || content().next().is_some() && content().all(|line| after_key(line).is_some() || line == "---");
    let is_nested = content().zip(content().skip(1)).any(|(line, next)| opens(line, next));
    if !is_json && !is_nested && !is_flat() {
        return None;
    }
    let (mut taken, mut is_continued) = (Vec::new(), false);
    for line in lines {
        pause().await;
        let is_word = line.starts_with(|letter: char| letter.is_alphanumeric() || letter == '$')
            || line.starts_with('%') && line.contains('=');
        let stays = !is_json && (is_continued || is_word && after_key(line).is_none());
        is_continued = stays && line.ends_with('\\');
        let own = if stays { String::new() } else { std::mem::take(line) };
        // Articles mark what they leave out with dots.
        let is_filler = matches!(own.trim(), "..." | "…") || own.trim_start().starts_with("//");
        taken.push(match own.replace('\t', "  ") {
            _ if is_filler => String::new(),
            // Fragments that were copied from the middle of a list of keys have no common margin.
            own if !is_json && !is_nested => own.trim_start().to_string(),
            own => own,
        });
    }
    Some(taken)
}

/// Whether a line holds one whole entry of a block, so that the other lines keep their meaning without it.
pub(super) fn is_leaf(lines: &[String], index: usize) -> bool {
    let (line, next) = (&lines[index], lines[index + 1..].iter().find(|line| is_content(line)));
    let has_value = after_key(line).is_none_or(|rest| !rest.is_empty());
    is_content(line) && has_value && !is_json(lines) && next.is_none_or(|next| !opens(line, next))
}

/// YAML wants the further lines of a quoted text or a `[...]` to be indented, but Compose and Spring do not. If that is
/// the error, indents those lines and returns true.
pub(super) fn indent_continuation(lines: &mut [String], index: usize, error: &ScanError) -> bool {
    let column = error.marker().col();
    let range = match error.info() {
        "invalid indentation" | "invalid indentation in flow construct" => index..=index,
        "invalid indentation in quoted scalar" => {
            let quote = lines[index].chars().nth(column).unwrap_or('"');
            let closes = |line: &String| line.replace("\\\"", "").replace("''", "").contains(quote);
            let Some(length) = lines[index + 1..].iter().position(closes) else { return false };
            index + 1..=index + 1 + length
        }
        _ => return false,
    };
    lines[range].iter_mut().for_each(|line| line.insert_str(0, "        "));
    true
}
