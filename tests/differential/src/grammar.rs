//! Expands a grammar in `grammar/` into the steps of one random sequence.
//!
//! A rule is a name followed by indented alternatives; `3x ` in front makes one three times as likely. In an
//! alternative, `<a|b>` is a choice, `$name` expands a rule, and `@name` expands it once per sequence.
//!
//! The result is a list of steps separated by `;`. A step is either JSON or a command line, in which `''` is an empty
//! argument, `~` is a space inside an argument, and the content of the file argument follows `::`.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use engine::rng::Stream;
use serde_json::{Value, json};

type Rules = BTreeMap<&'static str, Vec<&'static str>>;

/// The steps of the sequence with this seed, without what Kafka did.
pub fn expand(files: &[&'static str], seed: u64) -> Result<Vec<Value>> {
    let mut expander =
        Expander { rules: rules(files), random: Stream::new(seed, "differential", ""), fixed: BTreeMap::new() };
    let text = expander.expand("$sequence")?;
    text.split(';').map(str::trim).filter(|text| !text.is_empty()).map(step).collect()
}

fn rules(files: &[&'static str]) -> Rules {
    let mut rules = Rules::new();
    let mut name = "";
    for line in files.iter().flat_map(|file| file.lines()).filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let Some(alternative) = line.strip_prefix("  ") else {
            name = line;
            continue;
        };
        let weighted = alternative.split_once("x ").and_then(|(weight, rest)| Some((weight.parse().ok()?, rest)));
        let (weight, alternative) = weighted.unwrap_or((1, alternative));
        rules.entry(name).or_default().extend(std::iter::repeat_n(alternative, weight));
    }
    rules
}

struct Expander {
    rules: Rules,
    random: Stream,
    /// What each `@name` has become.
    fixed: BTreeMap<&'static str, String>,
}

impl Expander {
    fn expand(&mut self, mut text: &str) -> Result<String> {
        let mut expanded = String::new();
        while let Some(at) = text.find(['<', '$', '@']) {
            expanded.push_str(&text[..at]);
            let (sign, rest) = text[at..].split_at(1);
            if sign == "<" {
                let (alternatives, rest) = choice(rest).with_context(|| format!("`<` is not closed in {text}"))?;
                expanded.push_str(&self.expand_one_of(&alternatives)?);
                text = rest;
            } else {
                // Of the names that fit, the longest sorts last.
                let name = self.rules.keys().copied().rfind(|name| rest.starts_with(name));
                let name = name.with_context(|| format!("no rule fits {sign}{rest}"))?;
                expanded.push_str(&self.expand_rule(name, sign == "@")?);
                text = &rest[name.len()..];
            }
        }
        Ok(expanded + text)
    }

    fn expand_rule(&mut self, name: &'static str, is_fixed: bool) -> Result<String> {
        if let Some(earlier) = self.fixed.get(name).filter(|_| is_fixed) {
            return Ok(earlier.clone());
        }
        let expanded = self.expand_one_of(&self.rules[name].clone())?;
        if is_fixed {
            self.fixed.insert(name, expanded.clone());
        }
        Ok(expanded)
    }

    fn expand_one_of(&mut self, alternatives: &[&str]) -> Result<String> {
        let index = self.random.below(alternatives.len() as u64);
        self.expand(alternatives[index as usize])
    }
}

/// The alternatives up to the `>` that closes a choice, and the text after it.
fn choice(text: &str) -> Option<(Vec<&str>, &str)> {
    let mut alternatives = Vec::new();
    let (mut depth, mut start) = (0, 0);
    for (at, sign) in text.char_indices() {
        match (sign, depth) {
            ('|' | '>', 0) => {
                alternatives.push(&text[start..at]);
                start = at + 1;
                if sign == '>' {
                    return Some((alternatives, &text[start..]));
                }
            }
            ('<', _) => depth += 1,
            ('>', _) => depth -= 1,
            _ => {}
        }
    }
    None
}

fn step(text: &str) -> Result<Value> {
    if text.starts_with('{') {
        return serde_json::from_str(text).with_context(|| format!("a step is not JSON: {text}"));
    }
    let (line, content) = text.split_once("::").map_or((text, None), |(line, content)| (line, Some(content)));
    let words: Vec<String> = line.split_whitespace().map(|word| word.replace("''", "").replace('~', " ")).collect();
    let mut step = json!({ "do": "cli", "tool": words[0], "args": words[1..] });
    if let Some(content) = content {
        let file = words.iter().find(|word| word.ends_with(".json") || word.ends_with(".properties"));
        step[file.with_context(|| format!("no argument names a file in {text}"))?] =
            content.trim().replace('~', " ").into();
    }
    Ok(step)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn choices_nest() {
        assert_eq!(choice("a|<b|c>d|>e"), Some((vec!["a", "<b|c>d", ""], "e")));
        assert_eq!(choice("a|<b>"), None);
    }

    #[test]
    fn a_command_line_brings_its_file() {
        let expected = json!({ "do": "cli", "tool": "t.sh", "args": ["", "a b", "p.json"], "p.json": "{ }" });
        assert_eq!(step("t.sh '' a~b p.json :: {~}").unwrap(), expected);
    }
}
