//! Prints what the key lab reads from each file, and how long it took: `cargo run -p keylab --example read FILE...`

use std::error::Error;
use std::time::Instant;

use keylab::{ParseOptions, Parser};

const KEYS_SHOWN: usize = 8;

fn read(path: &str) -> Result<(), Box<dyn Error>> {
    let (bytes, start) = (std::fs::read(path)?, Instant::now());
    let mut parser = Parser::new(ParseOptions::default());
    bytes.chunks(8 << 10).try_for_each(|piece| parser.feed(piece))?;
    let parsed = parser.finish()?;
    let keys = &parsed.keys;
    let show = |index| format!("{:?} x{}", String::from_utf8_lossy(keys.key(index)), keys.weight(index));
    let shown: Vec<String> = (0..keys.len().min(KEYS_SHOWN)).map(show).collect();
    println!(
        "{path}: {}, {} keys in {:.0?}: {}",
        parsed.layout.format.name(),
        keys.len(),
        start.elapsed(),
        shown.join(", ")
    );
    parsed.all_notes().into_iter().chain(parsed.why_empty()).for_each(|note| println!("    {note}"));
    Ok(())
}

fn main() {
    for path in std::env::args().skip(1) {
        if let Err(error) = read(&path) {
            println!("{path}: {error}");
        }
    }
}
