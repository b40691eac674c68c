//! The values of plain YAML scalars.

/// Whose rules apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Schema {
    /// YAML 1.1 as SnakeYAML reads it.
    Spring,
    /// The same, but `yes`, `no`, `on`, `off` and `1:30` are text.
    Compose,
}

impl Schema {
    /// The text that a program gets for a scalar; `None` for null.
    pub fn resolve(self, text: &str) -> Option<String> {
        let is_spring = self == Schema::Spring;
        Some(match text {
            "" | "~" | "null" | "Null" | "NULL" => return None,
            "True" | "TRUE" => "true".to_string(),
            "False" | "FALSE" => "false".to_string(),
            "yes" | "Yes" | "YES" | "on" | "On" | "ON" if is_spring => "true".to_string(),
            "no" | "No" | "NO" | "off" | "Off" | "OFF" if is_spring => "false".to_string(),
            _ if text.contains(':') && !is_spring => text.to_string(),
            _ => integer(text).map_or_else(|| text.to_string(), |number| number.to_string()),
        })
    }
}

/// Reads `1_000`, `0x10`, `0b11`, the octal `010`, and `1:30` in base 60.
fn integer(text: &str) -> Option<i64> {
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    if !unsigned.starts_with(|letter: char| letter.is_ascii_digit()) || unsigned.contains(['-', '+']) {
        return None;
    }
    let digits = unsigned.replace('_', "");
    let prefixed = [("0x", 16), ("0b", 2), ("0", 8)].into_iter().find(|(prefix, _)| digits.starts_with(prefix));
    let number = match prefixed {
        Some((prefix, radix)) => i64::from_str_radix(&digits[prefix.len()..], radix).ok()?,
        None => {
            let mut parts = digits.split(':');
            let first = parts.next()?.parse::<i64>().ok()?;
            parts.try_fold(first, |sum, part| {
                sum.checked_mul(60)?.checked_add(part.parse().ok().filter(|it| *it < 60 && part.len() <= 2)?)
            })?
        }
    };
    Some(if text.starts_with('-') { -number } else { number })
}
