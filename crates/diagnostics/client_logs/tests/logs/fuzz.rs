//! Tests that damaged logs never cause a panic, and that the chunk size does not affect the result.

use std::hash::{DefaultHasher, Hash, Hasher};

use client_logs::Reader;
use client_logs::limits::TEXT_BYTES_MAX;

use crate::incidents::{self, gzip, read};

const INSERTIONS: &[&str] = &[
    "\n",
    "\r",
    "\0",
    "é",
    "𝄞",
    "\u{feff}",
    "\u{a0}",
    "\u{2003}",
    "\x1b[",
    "\n{\n ",
    "\n}\n",
    "{\"",
    "\\\"",
    "[",
    "]",
    "(",
    ")",
    ",",
    "|",
    "#",
    ":",
    "-",
    "=",
    "0",
    "2147483647",
    "4294967295",
    "99999999999999999999",
    "23:59:60",
    "\na-1 | ",
];

struct Dice(DefaultHasher);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        end.hash(&mut self.0);
        self.0.finish() as usize % end.max(1)
    }

    fn excerpt<'a>(&mut self, bytes: &'a [u8], length_max: usize) -> &'a [u8] {
        let rest = &bytes[self.below(bytes.len())..];
        &rest[..self.below(length_max).min(rest.len())]
    }

    fn damaged(&mut self, text: &str) -> Vec<u8> {
        let mut bytes = self.excerpt(text.as_bytes(), 5_000).to_vec();
        for _ in 0..self.below(30) {
            let insertion = match self.below(8) {
                0 => vec![self.below(256) as u8],
                1 => self.excerpt(text.as_bytes(), 200).to_vec(),
                _ => INSERTIONS[self.below(INSERTIONS.len())].into(),
            };
            let start = self.below(bytes.len());
            bytes.splice(start..bytes.len().min(start + self.below(4)), insertion);
        }
        if self.below(10) == 0 {
            bytes = gzip(&bytes);
            bytes.truncate(self.below(2 * bytes.len()));
        }
        bytes
    }
}

#[test]
fn damaged_logs_are_read_and_explained() {
    let incidents = incidents::all();
    for seed in seeds::up_to(300) {
        let mut dice = Dice(DefaultHasher::new());
        seed.hash(&mut dice.0);
        let (_, originals) = &incidents[dice.below(incidents.len())];
        let files = [(); 3].map(|()| dice.below(originals.len())).map(|index| dice.damaged(&originals[index].1));
        let mut reader = Reader::default();
        for bytes in &files {
            reader.begin_file("app.log").unwrap();
            bytes.chunks(1 + dice.below(500)).for_each(|chunk| reader.push(chunk).unwrap());
        }
        let logs = reader.finish().unwrap();
        assert_eq!(logs.sources, read(&files).sources, "seed {seed}");
        for observation in logs.sources.iter().flat_map(|source| &source.observations) {
            assert!(observation.text.len() <= TEXT_BYTES_MAX, "seed {seed}");
            assert!((1..=logs.lines).contains(&observation.line.into()), "seed {seed}");
        }
        let explanation = client_logs::explain(&logs);
        assert!(!explanation.incidents.is_empty() || !explanation.notices.is_empty(), "seed {seed}");
    }
}

#[test]
fn a_multi_byte_character_at_any_position_causes_no_panic() {
    for sample in include_str!("non_ascii.txt").trim().split("\n\n") {
        inputs::non_ascii::sweep(sample, |text| {
            let log = client_logs::read([("a", text.as_bytes())]).expect("a small log");
            client_logs::explain(&log);
        });
    }
}
