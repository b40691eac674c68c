//! Prints the explanation of some log files: `cargo run -p client_logs --example explain -- FILE...`

use client_logs::incident::Incident;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut reader = client_logs::Reader::default();
    for path in std::env::args().skip(1) {
        reader.begin_file(&path)?;
        reader.push(&std::fs::read(&path).map_err(|error| format!("{path}: {error}"))?)?;
    }
    let explanation = client_logs::explain(&reader.finish()?);
    explanation.incidents.iter().for_each(print);
    for notice in explanation.notices {
        println!("Notice: {notice}");
    }
    Ok(())
}

fn print(incident: &Incident) {
    let Incident { group, main, member, certain, .. } = incident;
    println!("{}. {} {}", incident.headline, incident.detail, incident.advice);
    println!("  group: {group:?}, main: {main:?}, member: {member:?}, certain: {certain}");
    if let Some(missing) = &incident.missing {
        println!("  candidates: {:?}. {missing}", incident.candidates);
    }
    for event in &incident.events {
        let lines: Vec<_> = event.evidence.iter().map(|line| format!("{}:{}", line.file, line.line)).collect();
        let mark = if event.candidates.is_empty() { '-' } else { '?' };
        println!("  {mark} {} ({})", event.title, lines.join(", "));
    }
    println!("  owners: {:?}", incident.owners);
}
