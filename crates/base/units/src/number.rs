//! Integers, fractions and percentages.

/// The integer types that counts have.
pub trait Unsigned: Copy {
    fn widen(self) -> u64;
}

impl Unsigned for u32 {
    fn widen(self) -> u64 {
        self.into()
    }
}

impl Unsigned for u64 {
    fn widen(self) -> u64 {
        self
    }
}

impl Unsigned for usize {
    fn widen(self) -> u64 {
        self as u64
    }
}

/// "2,048".
pub fn grouped(number: impl Unsigned) -> String {
    with_commas(number.widen())
}

/// A quotient, rounded to exactly `decimals` places (at most 18): "1,250.50". Dividing by zero gives zero.
pub fn fixed(dividend: u64, divisor: u64, decimals: u32) -> String {
    quotient(dividend.into(), divisor, decimals)
}

/// Like [`fixed`], without trailing zeros: "1,250.5", "3".
pub fn decimal(dividend: u64, divisor: u64, decimals: u32) -> String {
    let text = fixed(dividend, divisor, decimals);
    if decimals == 0 { text } else { text.trim_end_matches('0').trim_end_matches('.').to_owned() }
}

/// "17%", "16.95%".
pub fn percent(part: u64, whole: u64, decimals: u32) -> String {
    quotient(u128::from(part) * 100, whole, decimals) + "%"
}

fn quotient(dividend: u128, divisor: u64, decimals: u32) -> String {
    let (scale, divisor) = (10_u128.pow(decimals), u128::from(divisor));
    let scaled = (dividend * scale + divisor / 2).checked_div(divisor).unwrap_or(0);
    let whole = with_commas(u64::try_from(scaled / scale).unwrap_or(u64::MAX));
    if decimals == 0 { whole } else { format!("{whole}.{:01$}", (scaled % scale) as u64, decimals as usize) }
}

fn with_commas(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", with_commas(number / 1_000), number % 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_grouped() {
        assert_eq!([0, 999, 1_005, u64::MAX].map(grouped), ["0", "999", "1,005", "18,446,744,073,709,551,615"]);
    }

    #[test]
    fn quotients_are_rounded_to_the_nearest() {
        for (dividend, divisor, decimals, expected) in [
            (2_501, 2, 2, ["1,250.50", "1,250.5", "125,050.00%"]),
            (1, 20, 2, ["0.05", "0.05", "5.00%"]),
            (9_999, 1_000, 1, ["10.0", "10", "999.9%"]),
            (59, 3, 0, ["20", "20", "1,967%"]),
            (1, 0, 1, ["0.0", "0", "0.0%"]),
            (u64::MAX, u64::MAX, 3, ["1.000", "1", "100.000%"]),
        ] {
            assert_eq!([fixed, decimal, percent].map(|format| format(dividend, divisor, decimals)), expected);
        }
    }
}
