//! Animates the integers in a text, so that they count up or down between two pictures.

use messages::{grouped, thousands_separator};

/// Interpolates between the numbers in `text` and in `goal`. Returns `None` if the texts differ in more than numbers.
pub fn toward(mut text: &str, mut goal: &str, weight: f32) -> Option<String> {
    let mut counted = String::new();
    while let (Some(ours), Some(theirs)) = (Split::of(text), Split::of(goal)) {
        // Do not animate digits that are part of a name, such as "P0" or "orders-0".
        let is_name = ours.before.ends_with(|sign: char| sign.is_ascii_alphabetic() || sign == '-');
        if ours.before != theirs.before || (is_name && ours.digits != theirs.digits) {
            return None;
        }
        let value = ours.value() + (theirs.value() - ours.value()) * f64::from(weight);
        let value = value.round() as u64;
        let is_grouped = [ours.digits, theirs.digits].iter().any(|digits| digits.contains(thousands_separator()));
        let digits = if is_grouped { grouped(value) } else { value.to_string() };
        counted.push_str(ours.before);
        counted.push_str(if is_name { ours.digits } else { &digits });
        text = ours.after;
        goal = theirs.after;
    }
    (text == goal).then(|| counted + text)
}

/// A text, split at its first number.
struct Split<'a> {
    before: &'a str,
    digits: &'a str,
    after: &'a str,
}

impl Split<'_> {
    fn of(text: &str) -> Option<Split<'_>> {
        let (before, rest) = text.split_at(text.bytes().position(|byte| byte.is_ascii_digit())?);
        let is_separator = |sign: char| thousands_separator().contains(sign);
        let length = rest.find(|sign: char| !sign.is_ascii_digit() && !is_separator(sign)).unwrap_or(rest.len());
        let (digits, after) = rest.split_at(rest[..length].trim_end_matches(is_separator).len());
        Some(Split { before, digits, after })
    }

    fn value(&self) -> f64 {
        self.digits.bytes().filter(u8::is_ascii_digit).fold(0.0, |value, digit| value * 10.0 + f64::from(digit - b'0'))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn numbers_count_and_names_do_not() {
        for (text, goal, halfway) in [
            ("Done: 0", "Done: 500", Some("Done: 250")),
            ("900 of 2,000", "1,500 of 2,000", Some("1,200 of 2,000")),
            ("P0 0–1000, once", "P0 0–2000, once", Some("P0 0–1500, once")),
            ("P0 4", "P2 8", None),
            ("4 records", "8 offsets", None),
        ] {
            assert_eq!(super::toward(text, goal, 0.5).as_deref(), halfway);
        }
    }
}
