//! Input that never ends, grows without bound, or is damaged.

use engine::rng::Stream;

use super::{recordings, run};

#[test]
fn runaway_scripts_are_stopped_at_a_named_limit() {
    for (text, limit) in [
        ("while true; do :; done", "commands and loop iterations"),
        ("while true; do kafka-topics.sh; done", "runs of Kafka's tools"),
        ("f() { f; }; f", "levels of nesting"),
        ("echo '. ./f' > f; . ./f", "levels of nesting"),
        ("A='eval $A'; eval $A", "levels of nesting"),
        (&"$(".repeat(10_000), "levels of nesting"),
        (&"${a:-".repeat(10_000), "levels of nesting"),
        (&"sudo ".repeat(100), "levels of nesting"),
        (&format!("echo $(({}1{}))", "(".repeat(100), ")".repeat(100)), "levels of nesting"),
        (&format!("echo $((1{}))", "+1".repeat(1_000)), "tokens"),
        ("A=$(printf %50000s); while true; do A=$A$A; done", "bytes in"),
        ("while true; do printf %50000s; done", "bytes in one word, pipe or output"),
        ("while true; do printf %50000s >> f; done", "bytes in files"),
        ("echo {1..999999999999}", "words in one command"),
        ("seq 1e18", "numbers from seq"),
        ("touch f{1..300}", "200 files"),
        ("sleep infinity", "seconds of sleep"),
        ("awk 'BEGIN { while (1) {} }'", "awk statements"),
        (&" ".repeat(5_000_000), "bytes of commands"),
    ] {
        let printed = run(text);
        assert!(printed.exit != 0 && printed.stderr.contains(limit), "{text:.80}: {}", printed.stderr);
    }
}

/// Splices special tokens and pieces of other scripts into the recorded ones. `SEEDS` makes it longer.
#[test]
fn damaged_scripts_end_with_a_status_and_never_panic() {
    const TOKENS: &str = "' \" ` \\ $ $( $(( ${ } { ) ( (( [[ ] << <<< < > >& | & ; \n # é ➜ % ^ * .. - -1 0 / \
        9223372036854775807 -9223372036854775808 \\u \\x [: password= .bat";
    let tokens: Vec<&str> = TOKENS.split(' ').chain([" ", "\u{a0}", "\n$ "]).collect();
    // A damaged loop may run up to its limit, which is slow and is tested above.
    let ends = |script: &String| !["while [", "until", "for ((", "for (i"].iter().any(|word| script.contains(word));
    let scripts: Vec<String> = recordings().into_iter().map(|(script, ..)| script).filter(ends).collect();
    let runs = seeds::up_to(1_500).end;
    let mut stream = Stream::new(1, "fuzz", "shell");
    let mut below = |bound: usize| stream.below(bound as u64) as usize;
    for _ in 0..runs {
        let mut script = scripts[below(scripts.len())].clone();
        for _ in 0..=below(3) {
            let start = script.floor_char_boundary(below(script.len() + 1));
            let end = script.floor_char_boundary(start + below(4));
            let other = &scripts[below(scripts.len())];
            let piece = &other[other.floor_char_boundary(below(other.len()))..];
            script.replace_range(start..end, if below(5) == 0 { piece } else { tokens[below(tokens.len())] });
        }
        let ended = std::panic::catch_unwind(|| run(&script).exit);
        assert!(ended.is_ok_and(|exit| (0..256).contains(&exit)), "{script:?}");
    }
}
