//! The targets. Each covers several cases, such as key lengths or group sizes, and is met if all of them meet it.

use bench::{assign, rebalance};

use crate::LENGTHS;
use crate::measure::Figures;

const MINUTES: [&str; 2] = ["fill-the-buffer", "keep-up"];

/// Prints a line for each target that was measured. Returns whether all are met.
pub fn judge(figures: &Figures) -> bool {
    let ratios = |of: &str, by: &str, cases: &[String]| -> Vec<f64> {
        let ratio = |case| Some(figures.get(&format!("{of}{case}"))? / figures.get(&format!("{by}{case}"))?);
        cases.iter().filter_map(ratio).collect()
    };
    let on_both = |cases: &[String]| -> Vec<f64> {
        let names = cases.iter().flat_map(|case| [format!("native/{case}"), format!("wasm/{case}")]);
        names.filter_map(|name| figures.get(&name).copied()).collect()
    };
    let lengths = LENGTHS.map(|length| length.to_string());
    let hashes: Vec<String> =
        ["one", "many"].iter().flat_map(|way| LENGTHS.map(|it| format!("murmur2-{way}/{it}"))).collect();
    let groups: Vec<String> = assign::rows().map(|(number, case, size)| assign::figure(number, case, size)).collect();
    let rates = MINUTES.map(|name| format!("{name}-records-per-second"));
    let (java, one) = ("java/murmur2/", "native/murmur2-one/");
    let reported = [
        ("murmur2, keys up to 16 bytes: times as fast as Java", ratios(java, one, &lengths[..2])),
        ("murmur2 in wasm: share of the native speed", ratios("native/", "wasm/", &hashes)),
        ("Assignors in wasm: share of the native speed", ratios("native/", "wasm/", &groups)),
        ("A busy producer: seconds for a minute", on_both(&MINUTES.map(|name| format!("{name}-minute-seconds")))),
        ("A member joins 200 others: ms", on_both(&rebalance::KINDS.map(|(name, ..)| format!("rebalance-ms/{name}")))),
    ];
    reported.iter().for_each(|(what, values)| print_range(what, values, "no target"));
    let at_least = [
        ("murmur2: times as fast as Java", ratios(java, one, &lengths), 1.0),
        (
            "murmur2, a SIMD batch: times as fast as Java's scalar loop",
            ratios(java, "native/murmur2-many/", &lengths),
            1.0,
        ),
        ("crc32: times as fast as librdkafka", ratios("librdkafka/crc32/", "native/crc32-one/", &lengths), 1.0),
        ("Assignors: times as fast as Java", ratios("java/", "native/", &groups), 3.0),
        ("A busy producer in wasm: share of the native speed", ratios("wasm/", "native/", &rates), 0.6),
    ];
    at_least.iter().filter(|(what, values, least)| !line(what, values, *least)).count() == 0
}

/// Prints a target with its verdict, and returns whether it is met.
fn line(what: &str, values: &[f64], least: f64) -> bool {
    let is_met = values.iter().all(|value| *value >= least);
    print_range(what, values, &format!("at least {least}: {}", if is_met { "met" } else { "MISSED" }));
    is_met
}

/// Prints the range of the values, unless there are none because a program is not installed.
fn print_range(what: &str, values: &[f64], verdict: &str) {
    if let Some((low, high)) = values.iter().copied().reduce(f64::min).zip(values.iter().copied().reduce(f64::max)) {
        println!("{what:<60}{low:>6.2} to {high:<6.2} {verdict}");
    }
}
