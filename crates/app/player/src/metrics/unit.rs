//! The units of metrics, and their values as people read them.

/// What a metric counts in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Count,
    PerSecond,
    Ratio,
    Bytes,
    Nanos,
    Millis,
    Seconds,
}

/// With at most so many decimals, and with commas between thousands.
fn number(value: f64, decimals: u32) -> String {
    let scale = 10_u64.pow(decimals);
    units::decimal((value * scale as f64).round() as u64, scale, decimals)
}

impl Unit {
    /// A value with its unit, such as "1.5 MiB".
    pub fn show(self, value: f64) -> String {
        match self {
            Unit::Count => number(value, 1),
            Unit::PerSecond => number(value, if value < 10.0 { 2 } else { 0 }) + "/s",
            Unit::Ratio => number(value, 3),
            Unit::Bytes => units::memory(value.round() as u64),
            Unit::Nanos => units::short_duration((value / 1e3) as u64),
            Unit::Millis => units::short_duration((value * 1e3) as u64),
            Unit::Seconds => units::short_duration((value * 1e6) as u64),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Unit;

    #[test]
    fn values_have_a_fitting_unit_and_no_needless_zeros() {
        for (unit, value, expected) in [
            (Unit::Count, 0.0, "0"),
            (Unit::Count, 12_000.0, "12,000"),
            (Unit::Ratio, 0.05, "0.05"),
            (Unit::PerSecond, 5_999.6, "6,000/s"),
            (Unit::Bytes, 33_554_432.0, "32 MiB"),
            (Unit::Nanos, 1.5e9, "1.5 s"),
        ] {
            assert_eq!(unit.show(value), expected);
        }
    }
}
