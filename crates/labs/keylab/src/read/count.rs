//! Reads a count as spreadsheets and SQL clients write it: `1200`, `1,200`, `1.200`, `1 200`, `1200.0`, `1.2E+03`.

use crate::{Reason, limits};

const GROUP_SEPARATORS: [char; 9] = [',', '.', ' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '’', '_'];
/// Longer text is never a count.
const LENGTH_MAX: usize = 64;

pub fn parse(field: &str) -> Result<u64, Reason> {
    let count = match field.parse() {
        Ok(count) => count,
        Err(_) if is_digits(field.trim()) => field.trim().parse().unwrap_or(u64::MAX),
        Err(_) => formatted(field.trim()).ok_or(Reason::CountNotANumber)?,
    };
    if count <= limits::COUNT_MAX { Ok(count) } else { Err(Reason::CountTooLarge) }
}

/// Whether it could also be a decimal fraction, like `1.200`.
pub fn is_ambiguous(field: &str) -> bool {
    field.trim().split_once(['.', ',']).is_some_and(|(whole, part)| part.len() == 3 && is_grouped(&[whole, part]))
}

/// Whether it is any kind of number, even one that cannot be a count.
pub fn is_number(field: &str) -> bool {
    let text = field.trim().trim_start_matches(['-', '+']);
    let is_part = |it: char| it.is_ascii_digit() || it == '.' || it == ',';
    formatted(text).is_some() || text.chars().all(is_part) && text.chars().any(|it| it.is_ascii_digit())
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn formatted(text: &str) -> Option<u64> {
    if text.len() > LENGTH_MAX {
        return None;
    }
    let narrow =
        |it: char| if ('０'..='９').contains(&it) { char::from(b'0' + (it as u32 - '０' as u32) as u8) } else { it };
    let text: String = text.trim_start_matches('+').chars().map(narrow).collect();
    let (number, exponent) = match text.split_once(['e', 'E']) {
        Some((number, exponent)) => (number, Some(usize::from(exponent.parse::<u8>().ok()?))),
        None => (text.as_str(), None),
    };
    let grouped = |number: &str| {
        let separator = number.chars().find(|it| GROUP_SEPARATORS.contains(it)).unwrap_or(',');
        let groups: Vec<&str> = number.split(separator).collect();
        (is_digits(number) || is_grouped(&groups)).then(|| groups.concat())
    };
    let digits = match grouped(number).filter(|_| exponent.is_none()) {
        Some(digits) => digits,
        None => {
            let (whole, fraction) = number.rsplit_once(['.', ',']).unwrap_or((number, ""));
            let (fraction, places) = (fraction.trim_end_matches('0'), exponent.unwrap_or(0));
            (fraction.len() <= places).then_some(format!("{}{fraction:0<places$}", grouped(whole)?))?
        }
    };
    is_digits(&digits).then(|| digits.parse().unwrap_or(u64::MAX))
}

/// Groups of three digits, or of two as in India's `1,20,000`.
fn is_grouped(groups: &[&str]) -> bool {
    let [first, middle @ .., last] = groups else { return false };
    let has_sizes = first.len() <= 3 && last.len() == 3 && middle.iter().all(|group| matches!(group.len(), 2 | 3));
    has_sizes && !first.starts_with('0') && groups.iter().all(|group| is_digits(group))
}

#[cfg(test)]
mod tests {
    use super::parse;
    use crate::Reason;

    #[test]
    fn a_whole_number_is_read_in_any_notation() {
        for text in
            [" 1200", "+1200", "1,200", "1.200", "1\u{a0}200", "1'200", "1200.0", "1.200,00", "1.2E+03", "１２００"]
        {
            assert_eq!(parse(text), Ok(1_200), "{text}");
        }
        assert_eq!(parse("1,20,000"), Ok(120_000));
        for text in ["", "-1", "1.5", "0.500", "1,20", "1.25e1", "NaN", "1.2k", "e5", "10.0.0.100"] {
            assert_eq!(parse(text), Err(Reason::CountNotANumber), "{text}");
        }
        assert_eq!(parse("1e30"), Err(Reason::CountTooLarge));
    }
}
