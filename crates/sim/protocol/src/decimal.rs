//! Fixed-point decimals that are parsed from text and compared exactly.
//!
//! Avoiding floating point keeps results identical on all platforms. Infinity and NaN are not accepted.

/// A fixed-point number with `PLACES` decimal places. Further digits are truncated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Decimal(i128);

const PLACES: usize = 9;
/// Significant digits of a printed double.
const DOUBLE_DIGITS: u32 = 16;
const ONE: i128 = 1_000_000_000;

impl Decimal {
    pub fn whole(number: i64) -> Decimal {
        Decimal(i128::from(number) * ONE)
    }

    /// Whether it has no fraction.
    pub fn is_whole(self) -> bool {
        self.0 % ONE == 0
    }

    /// Parses a number at the start of `text`, and also returns the number of bytes consumed.
    pub fn prefix(text: &str) -> Option<(Decimal, usize)> {
        let start = text.len() - text.trim_start().len();
        let unsigned = text[start..].strip_prefix(['-', '+']);
        let is_negative = text[start..].starts_with('-');
        let digits = unsigned.unwrap_or(&text[start..]);
        let whole_length = digits.bytes().take_while(u8::is_ascii_digit).count();
        let fraction = digits[whole_length..].strip_prefix('.').unwrap_or("");
        let fraction_length = fraction.bytes().take_while(u8::is_ascii_digit).count();
        if whole_length + fraction_length == 0 {
            return None;
        }
        let has_point = digits[whole_length..].starts_with('.');
        let whole: i128 = match digits[..whole_length].parse() {
            Ok(whole) => whole,
            Err(_) if whole_length == 0 => 0,
            Err(_) => i128::MAX / ONE - 1,
        };
        let mut scaled = whole.min(i128::MAX / ONE - 1) * ONE;
        let mut place = ONE;
        for digit in fraction.bytes().take(fraction_length.min(PLACES)) {
            place /= 10;
            scaled += i128::from(digit - b'0') * place;
        }
        let read = whole_length + usize::from(has_point) + fraction_length;
        let (exponent, exponent_length) = exponent(&digits[read..]);
        for _ in 0..exponent.unsigned_abs() {
            scaled = if exponent < 0 { scaled / 10 } else { scaled.saturating_mul(10) };
        }
        let number = Decimal(if is_negative { -scaled } else { scaled });
        Some((number, text.len() - digits.len() + read + exponent_length))
    }

    /// Parses all of `text` as a number.
    pub fn parse(text: &str) -> Option<Decimal> {
        Decimal::prefix(text).filter(|(_, read)| *read == text.len()).map(|(number, _)| number)
    }

    /// Converts milliseconds to microseconds.
    pub fn micros_of_millis(self) -> i64 {
        i64::try_from(self.0 / (ONE / 1_000)).unwrap_or(i64::MAX)
    }

    /// The value in billionths, or `None` if that does not fit in a `u64`.
    pub fn billionths(self) -> Option<u64> {
        u64::try_from(self.0).ok()
    }

    /// As Java's `Double.toString` prints it: `2.0` and `0.25`, but `1.0E-4` and `1.048576E7`.
    pub fn java_text(self) -> String {
        let size = self.0.saturating_abs();
        if size == 0 || (ONE / 1_000..ONE * 10_000_000).contains(&size) {
            let text = self.shortest();
            return if text.contains('.') { text } else { format!("{text}.0") };
        }
        let dropped = (size.ilog10() + 1).saturating_sub(DOUBLE_DIGITS);
        let unit = 10_i128.pow(dropped);
        let digits = (size.saturating_add(unit / 2) / unit).to_string();
        let exponent = digits.len() as i64 + i64::from(dropped) - 1 - PLACES as i64;
        let (first, rest) = digits.split_at(1);
        let sign = if self.0 < 0 { "-" } else { "" };
        format!("{sign}{first}.{:0<1}E{exponent}", rest.trim_end_matches('0'))
    }

    /// Without trailing zeros, as C's `%g` prints it for numbers of moderate magnitude: `-1`, `0.5`.
    pub fn shortest(self) -> String {
        let sign = if self.0 < 0 { "-" } else { "" };
        let (whole, fraction) = (self.0.abs() / ONE, self.0.abs() % ONE);
        let fraction = format!("{fraction:0PLACES$}");
        match fraction.trim_end_matches('0') {
            "" => format!("{sign}{whole}"),
            digits => format!("{sign}{whole}.{digits}"),
        }
    }
}

/// Parses an exponent at the start of `text`, clamped to ±400, and also returns the number of bytes consumed.
fn exponent(text: &str) -> (i32, usize) {
    let Some(signed) = text.strip_prefix(['e', 'E']) else {
        return (0, 0);
    };
    let digits = signed.strip_prefix(['-', '+']).unwrap_or(signed);
    let length = digits.bytes().take_while(u8::is_ascii_digit).count();
    if length == 0 {
        return (0, 0);
    }
    let size = digits[..length].parse().unwrap_or(i32::MAX).min(400);
    let exponent = if signed.starts_with('-') { -size } else { size };
    (exponent, text.len() - digits.len() + length)
}

#[cfg(test)]
mod tests {
    use super::Decimal;

    fn check(text: &str, java: &str, c: &str) {
        let number = Decimal::parse(text).expect(text);
        assert_eq!((number.java_text().as_str(), number.shortest().as_str()), (java, c), "{text}");
    }

    #[test]
    fn decimals_print_as_java_and_c_do() {
        for (text, java, c) in [
            ("2", "2.0", "2"),
            ("-1", "-1.0", "-1"),
            ("0.50", "0.5", "0.5"),
            (".25", "0.25", "0.25"),
            ("900000", "900000.0", "900000"),
            ("25e-2", "0.25", "0.25"),
            ("1.5E3", "1500.0", "1500"),
            ("10485760", "1.048576E7", "10485760"),
            ("0.0001", "1.0E-4", "0.0001"),
            ("9223372036854775807", "9.223372036854776E18", "9223372036854775807"),
        ] {
            check(text, java, c);
        }
    }

    #[test]
    fn non_numeric_text_is_rejected() {
        for text in ["", "-", ".", "abc", "1x", "1e", "--1"] {
            assert_eq!(Decimal::parse(text), None, "{text}");
        }
    }

    #[test]
    fn numbers_of_any_length_are_compared_without_overflow() {
        let huge = Decimal::parse(&"9".repeat(400)).expect("digits only");
        assert!(huge > Decimal::parse("900000").expect("a number"));
        assert_eq!(huge.micros_of_millis(), i64::MAX);
    }
}
