//! Keeps a number with its unit and a flag with its dashes, without changing the text that is copied or searched.

const UNITS: [&str; 13] = ["ms", "s", "min", "h", "B", "KB", "MB", "GB", "TB", "KiB", "MiB", "GiB", "TiB"];

/// Marks the space in each quantity such as `3.4 s`, and the start of each flag such as `--topic`, in rendered
/// Markdown, so that a stylesheet can forbid a break.
pub fn keep_together(html: &str) -> String {
    let mut marked = String::new();
    let mut is_in_tag = false;
    let mut rest = html;
    while let Some(sign) = rest.chars().next() {
        is_in_tag = sign == '<' || (is_in_tag && sign != '>');
        let unbroken = if is_in_tag { None } else { unbroken_length(&marked, rest) };
        let (piece, after) = rest.split_at(unbroken.unwrap_or(sign.len_utf8()));
        match unbroken {
            Some(_) => marked.extend(["<span class=\"no-break\">", piece, "</span>"]),
            None => marked += piece,
        }
        rest = after;
    }
    marked
}

/// Returns how many bytes at the start of `rest` must not end a line.
fn unbroken_length(before: &str, rest: &str) -> Option<usize> {
    if let Some(name) = rest.strip_prefix("--") {
        return name.starts_with(|first: char| first.is_ascii_alphabetic()).then_some("--x".len());
    }
    let next_word = rest.strip_prefix(' ')?.split(|sign: char| !sign.is_alphanumeric()).next()?;
    let follows_number = before.ends_with(|last: char| last.is_ascii_digit());
    (follows_number && UNITS.contains(&next_word)).then_some(1)
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_space_between_a_number_and_a_unit_in_text_is_marked() {
        let marked = super::keep_together("<a href=\"1 s\">3.4 s</a>, 2 sends, é s, 20 MB/s");
        let short = marked.replace("<span class=\"no-break\"> </span>", "_");
        assert_eq!(short, "<a href=\"1 s\">3.4_s</a>, 2 sends, é s, 20_MB/s");
    }

    #[test]
    fn a_flag_keeps_its_dashes() {
        let marked = super::keep_together("<code class=\"--a\">--topic</code> -- é");
        assert_eq!(marked, "<code class=\"--a\"><span class=\"no-break\">--t</span>opic</code> -- é");
    }
}
