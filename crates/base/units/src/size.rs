//! Sizes in bytes, and byte rates.

use crate::decimal;

type Unit = (u64, &'static str);

const BINARY: [Unit; 4] = [(1 << 40, "TiB"), (1 << 30, "GiB"), (1 << 20, "MiB"), (1 << 10, "KiB")];
const DECIMAL: [Unit; 4] = [(1_000_000_000_000, "TB"), (1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "KB")];

/// Rounded down: "72 B", "1.9 MB", "500 GB".
///
/// A size that is whole only in a binary unit, as Kafka's defaults are, uses it: "16 KiB".
pub fn bytes(size: u64) -> String {
    let (unit, name) = largest(&DECIMAL, size);
    if size >= 1_024 && size.is_multiple_of(largest(&BINARY, size).0) && !size.is_multiple_of(unit) {
        return memory(size);
    }
    let step = if size < 10 * unit { unit.div_ceil(10) } else { unit };
    format!("{} {name}", decimal(size - size % step, unit, 1))
}

/// The nearest tenth of a binary unit, for an amount that is read against a limit such as `buffer.memory`: "31.9 MiB".
pub fn memory(size: u64) -> String {
    let (unit, name) = largest(&BINARY, size);
    format!("{} {name}", decimal(size, unit, 1))
}

/// "50 MB/s".
pub fn byte_rate(bytes_per_second: u64) -> String {
    bytes(bytes_per_second) + "/s"
}

fn largest(units: &[Unit], size: u64) -> Unit {
    units.iter().copied().find(|(unit, _)| size >= *unit).unwrap_or((1, "B"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_use_the_unit_in_which_they_were_configured() {
        for (size, expected) in [
            (0, ["0 B", "0 B"]),
            (1_010, ["1 KB", "1,010 B"]),
            (16_384, ["16 KiB", "16 KiB"]),
            (128_000, ["128 KB", "125 KiB"]),
            (999_999, ["999 KB", "976.6 KiB"]),
            (1_950_000, ["1.9 MB", "1.9 MiB"]),
            ((32 << 20) - 1, ["33 MB", "32 MiB"]),
            (500_000_000_000, ["500 GB", "465.7 GiB"]),
            (500 << 30, ["500 GiB", "500 GiB"]),
            (u64::MAX, ["18,446,744 TB", "16,777,216 TiB"]),
        ] {
            assert_eq!([bytes(size), memory(size)], expected);
        }
        assert_eq!([50_000_000, 1 << 20].map(byte_rate), ["50 MB/s", "1 MiB/s"]);
    }
}
