//! Mutated figures never panic, and every problem points into the text. `SEEDS` sets how many are tried.

use crate::{actions, examples};

const ODD: [&str; 22] = [
    "\"",
    "“",
    "'",
    "=",
    "|",
    " vs ",
    ";",
    ",",
    "..",
    "#",
    "\n",
    "\\",
    "é",
    "İ",
    "\u{2003}",
    "💥",
    "\0",
    "-",
    "0",
    "99999999999999999999",
    "<",
    ":",
];

#[test]
fn mutated_figures_compile_or_are_refused() {
    let mut corpus = [examples::twelve(), examples::documented(), actions::figures().collect()].concat();
    // Its mutants take seconds to run.
    corpus.retain(|text| !text.contains("rate=10000/s"));
    let split = |text: &'static str| text.split_inclusive([' ', '\n', '=']);
    let words: Vec<&str> = corpus.iter().copied().flat_map(split).collect();
    let mut state = 36u64;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound
    };
    let (cases, mut compiled) = (seeds::up_to(1_000).end as usize, 0);
    for _ in 0..cases {
        let mut parts: Vec<&str> = split(corpus[below(corpus.len())]).collect();
        for _ in 0..=below(4) {
            let at = below(parts.len());
            match below(4) {
                0 => parts[at] = "",
                1 => parts[at] = words[below(words.len())],
                2 => parts.insert(at, words[below(words.len())]),
                _ => parts.insert(at, ODD[below(ODD.len())]),
            }
        }
        let text = parts.concat();
        let result =
            std::panic::catch_unwind(|| figure::parse(&text)?.compile(&[]).map(|it| it.warnings)).expect(&text);
        compiled += usize::from(result.is_ok());
        for problem in result.unwrap_or_else(|errors| errors) {
            let width = text.split('\n').nth(problem.line.unwrap() - 1).expect(&text).chars().count();
            assert!((1..=width + 1).contains(&problem.column.unwrap()) && problem.hint.is_some(), "{text}\n{problem}");
        }
    }
    assert!((cases / 50..cases / 2).contains(&compiled), "{compiled} of {cases} compiled");
}
