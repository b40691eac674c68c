//! Sizes and plurals are formatted only by the `units` crate.

use crate::sources;

const EXEMPT: [&str; 5] = [
    "crates/base/units/",
    // It links none of our crates.
    "crates/build/xtask/",
    // The notation of sizes in scenario files.
    "crates/sim/protocol/src/size.rs",
    // The output of Kafka's own tool.
    "crates/tools/kafka_tools/src/reassign/",
    "tests/",
];

fn is_formatter(line: &str) -> bool {
    // Every pattern has a B or a string, and most lines have neither.
    if !line.contains('B') && !line.contains('"') {
        return false;
    }
    let has_size = line.contains('B')
        && ["KiB", "MiB", "GiB", "kB", "KB", "MB", "GB"].iter().any(|unit| {
            // Rates are left out: the sizing lab and the perf tools have MB/s as their fixed unit.
            let follows_value = line.split(&format!("}} {unit}")).skip(1).any(|rest| !rest.starts_with('/'));
            follows_value || line.contains(&format!("\" {unit}\"")) || line.contains(&format!("0, \"{unit}\")"))
        });
    has_size || [r#"{ "" } else { "s" }"#, r#"{ "s" } else { "" }"#, r#""", "s")"#].iter().any(|it| line.contains(it))
}

#[test]
fn sizes_and_plurals_come_from_the_units_crate() {
    let mut broken = Vec::new();
    for source in sources::with_extension(&["rs"]) {
        if !EXEMPT.iter().any(|prefix| source.path.starts_with(prefix)) {
            let lines = source.text.lines().zip(1..).filter(|(line, _)| is_formatter(line));
            broken.extend(lines.map(|(_, number)| format!("{}:{number}", source.path)));
        }
    }
    sources::assert_none(&broken, "use `units::bytes`, `units::count` or `units::plural`");
}

#[test]
fn formatters_are_recognized() {
    for line in [r#"format!("{} MiB", size >> 20)"#, r#"[(1_000, "KB")]"#, r#"if n == 1 { "" } else { "s" }"#] {
        assert!(is_formatter(line), "{line}");
    }
    assert!(!is_formatter(r#"assert_eq!(label, "16 KiB");"#));
}
