//! Prints which clients wrote the records in each file: `cargo run -p keylab --example identify FILE...`

use keylab::Diagnosis;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    for path in std::env::args().skip(1) {
        let records = slices::at_once(Diagnosis::read(&std::fs::read(path)?, Box::new(|_| None)))?;
        let diagnosis = slices::at_once(Diagnosis::of(&records, ""))?;
        println!("{}. {}", diagnosis.title, diagnosis.summary);
        for line in diagnosis.remedies.iter().flat_map(|remedy| &remedy.lines) {
            println!("    {}: {}", line.library, line.text);
        }
        diagnosis.notes.iter().for_each(|note| eprintln!("    {note}"));
    }
    Ok(())
}
