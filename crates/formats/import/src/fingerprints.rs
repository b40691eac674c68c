//! Fingerprints the files that were not read, so that an answer about one goes stale when its Kafka code changes.
//!
//! Users have these checksums in `logarium.toml`. Changing the words or the method makes their answers stale.

use crate::clues;
use crate::origins::{Fingerprint, Origins};
use crate::sections::Section;

/// A line counts if it has one of these, whatever its case and punctuation.
const WORDS: &str = "acks idempot transaction retries inflight timeoutms commit offset maxpoll frombeginning isolation \
    replica minisr unclean retention persistence guarantee producer consumer profilesactive";

pub(crate) fn record(lines: &[&str], sections: &[Section], origins: &mut Origins) {
    for section in sections.iter().filter(|it| origins.gaps.iter().any(|gap| gap.file.as_ref() == Some(&it.name))) {
        let fingerprint = of_file(&lines[section.lines.clone()]);
        origins.fingerprints.extend(fingerprint.map(|it| (section.name.clone(), it)));
    }
}

/// The order and the indentation of the lines do not matter, and secrets are left out.
fn of_file(lines: &[&str]) -> Option<Fingerprint> {
    let mut counted = Vec::new();
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| has_word(line)) {
        let is_only_name = !line.trim().trim_end_matches([',', ':', '=', ' ']).contains([' ', '=', ':', '(']);
        let value = lines.get(index + 1).filter(|next| is_only_name || next.trim_start().starts_with("value:"));
        let text = [line, value.copied().unwrap_or_default()].join(" ");
        counted.push(String::from_iter(secrets::redact(&text).unwrap_or(text).split_whitespace()));
    }
    counted.sort();
    let first =
        lines.iter().position(|it| clues::is_deciding(it)).or_else(|| lines.iter().position(|it| has_word(it)))?;
    Some(Fingerprint { line: first + 1, checksum: crc32fast::hash(counted.join("\n").as_bytes()) })
}

fn has_word(line: &str) -> bool {
    let letters = String::from_iter(line.chars().filter(char::is_ascii_alphabetic)).to_lowercase();
    clues::is_content(line) && WORDS.split(' ').any(|word| letters.contains(word))
}
