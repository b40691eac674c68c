//! Keeps a number and its unit on one line, without changing the text that is copied or searched.

const UNITS: [&str; 13] = ["ms", "s", "min", "h", "B", "KB", "MB", "GB", "TB", "KiB", "MiB", "GiB", "TiB"];

/// Marks the space in each quantity such as `3.4 s` in rendered Markdown, so that a stylesheet can forbid a break.
pub fn keep_together(html: &str) -> String {
    let (mut marked, mut is_in_tag) = (String::new(), false);
    for (index, sign) in html.char_indices() {
        is_in_tag = sign == '<' || (is_in_tag && sign != '>');
        let next_word = || html[index + 1..].split(|sign: char| !sign.is_alphanumeric()).next().unwrap_or_default();
        let follows_number = marked.ends_with(|last: char| last.is_ascii_digit());
        if sign == ' ' && !is_in_tag && follows_number && UNITS.contains(&next_word()) {
            marked += "<span class=\"no-break\"> </span>";
        } else {
            marked.push(sign);
        }
    }
    marked
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_a_space_between_a_number_and_a_unit_in_text_is_marked() {
        let marked = super::keep_together("<a href=\"1 s\">3.4 s</a>, 2 sends, é s, 20 MB/s");
        let short = marked.replace("<span class=\"no-break\"> </span>", "_");
        assert_eq!(short, "<a href=\"1 s\">3.4_s</a>, 2 sends, é s, 20_MB/s");
    }
}
