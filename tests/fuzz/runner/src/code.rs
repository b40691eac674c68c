//! Checks that importing corrupted source code never panics and never reveals a secret.

use engine::rng::Stream;
use source_code::{Language, SourceFile};

const CASES: &str = include_str!("../../../../crates/diagnostics/source_code/tests/reader/cases.txt");
/// The secret to insert. It is not a valid topic or group name, so it must never appear in a report.
const SECRET: &str = "s3cret!pass";
const ROUNDS: usize = 20;
const PIECES: &str = "( ) [ ] { } < > \" ' ` \"\"\" ``` \\ / /* // # ${ f\"{ $@\" \n \t , ; : = := => -> ? . ... ** & @ é \
                      1e999 if else for case return class def func new import from #if .a .a() +1";

fn below(random: &mut Stream, bound: usize) -> usize {
    random.below(bound as u64) as usize
}

fn pick<T: Copy>(random: &mut Stream, items: &[T]) -> T {
    items[below(random, items.len())]
}

/// Runs the test for one seed. Panics with a description if an invariant is violated.
pub fn run(seed: u64) {
    let mut random = Stream::new(seed, "fuzz", "code");
    let samples = Vec::from_iter(CASES.split("\n== ").skip(1).filter_map(|case| Some(case.split_once('\n')?.1)));
    for _ in 0..ROUNDS {
        let sample = pick(&mut random, &samples);
        let mut text = plant_secrets(&mut random, sample);
        for _ in 0..below(&mut random, 6) {
            damage(&mut random, &mut text, &samples);
        }
        for language in Language::of_text(&text).into_iter().chain([pick(&mut random, &Language::ALL)]) {
            let reading = source_code::read(&SourceFile { name: "", text: &text, language });
            assert!(!format!("{reading:?}").contains(SECRET), "seed {seed}: a secret is revealed in\n{text}");
            let lines = 1..=text.lines().count();
            let mut configs = reading.clients.iter().flat_map(|client| &client.configs);
            assert!(configs.all(|config| lines.contains(&config.line)), "seed {seed}: a line is outside\n{text}");
        }
    }
}

/// Replaces about a quarter of the string literals with the secret.
fn plant_secrets(random: &mut Stream, sample: &str) -> String {
    let quote = pick(random, &["\"", "\"", "'"]);
    let plant = |(index, part)| if index % 2 == 1 && below(random, 4) == 0 { SECRET } else { part };
    Vec::from_iter(sample.split(quote).enumerate().map(plant)).join(quote)
}

fn damage(random: &mut Stream, text: &mut String, samples: &[&str]) {
    let at = text.floor_char_boundary(below(random, text.len() + 1));
    let end = text.floor_char_boundary(at + below(random, 30));
    let piece = pick(random, &Vec::from_iter(PIECES.split(' ')));
    match below(random, 10) {
        0 => text.truncate(at),
        1 => text.insert_str(at, pick(random, samples)),
        2 | 3 => text.replace_range(at..end, ""),
        4 => text.insert_str(at, &text[at..end].repeat(below(random, 100))),
        5 => text.insert_str(at, &format!("{piece} ").repeat(below(random, 200))),
        6 => text.insert_str(at, &format!(" {piece} ")),
        _ => text.insert_str(at, piece),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn damaged_code_is_read_without_revealing_a_secret() {
        seeds::up_to(50).for_each(super::run);
    }
}
