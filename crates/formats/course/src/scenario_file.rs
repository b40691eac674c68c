//! Reads and writes scenario files in TOML or JSON. The engine validates names and limits when it starts a scenario.

use engine::{InputError, Scenario};
use secrets::Dropped;
use serde::de::DeserializeOwned;

use crate::{lenient, read, typography};

/// The largest accepted file. Even scenarios with long key lists are far smaller.
pub const FILE_BYTES_MAX: usize = 4 * 1024 * 1024;

/// Reads a scenario from TOML or JSON: JSON if it starts with `{`, after any comments. Secrets are dropped.
///
/// The error's path names the line and, where it is known, the field: `line 6, topic[0].partitons`.
///
/// ```
/// let text = "name = \"two\"\n[[topic]]\nname = \"events\"\npartitons = 3\n";
/// let error = course::scenario_from_text(text).expect_err("it is misspelled");
/// assert_eq!(error.path, "line 4, topic[0].partitons");
/// assert_eq!(error.hint, "Did you mean \"partitions\"?");
/// ```
pub fn scenario_from_text(text: &str) -> Result<Scenario, InputError> {
    read_scenario(text).map(|(scenario, _)| scenario)
}

/// Like [`scenario_from_text`], and also returns which secrets were dropped. Use this for text from a user.
pub fn read_scenario(text: &str) -> Result<(Scenario, Dropped), InputError> {
    const CODE: &str = "scenario.invalid";
    check_size(text, CODE)?;
    let text = typography::with_plain_spaces(&clean(text));
    if text.trim().is_empty() {
        return Err(InputError::new(CODE, "The file is empty.").hint("A scenario needs at least a name."));
    }
    let mut dropped = Dropped::default();
    let mut scenario = read::scenario(&text, &mut dropped)
        .map_err(|refused| with_typography_hint(&text, refused.line, refused.input_error(CODE)))?;
    // A command is always scrubbed before it is given, so that its link replays the same events.
    scenario.script.iter_mut().for_each(|scripted| dropped.scrub_command(&mut scripted.command));
    Ok((scenario, dropped))
}

/// A character that cannot be seen, or that looks like another, is the likely cause of an error in its line.
fn with_typography_hint(text: &str, line: Option<usize>, error: InputError) -> InputError {
    let code = line.and_then(|line| text.lines().nth(line - 1)?.split(" # ").next());
    // Kafka's errors point at a whole table, and quote the name that they refuse.
    let quoted = error.message.split('\'').nth(1).filter(|name| text.contains(name));
    let hint = code.and_then(|code| typography::hint("This line", code));
    match hint.or_else(|| typography::hint("The name", quoted?)) {
        Some(hint) => {
            let hint = format!("{hint} {}", error.hint);
            error.hint(hint.trim_end())
        }
        None => error,
    }
}

/// Whether a text is meant as a scenario, even a broken one, and not as tool output or a config file.
pub fn is_scenario(text: &str) -> bool {
    const TABLES: [&str; 2] = ["[cluster", "[network]"];
    let text = typography::with_plain_spaces(&clean(text));
    if let Some(json) = lenient::plain_json(&text) {
        let is_field = |name: &str| json.split(name).skip(1).any(|rest| rest.trim_start().starts_with(':'));
        return ["\"name\"", "\"seed\"", "\"cluster\""].into_iter().any(is_field);
    }
    text.lines().map(str::trim).any(|line| {
        let is_field = |(name, value): (&str, &str)| {
            name.trim() == "name" && value.trim().starts_with(['"', '\'', '“', '”', '„', '‘'])
        };
        line.starts_with("[[")
            || TABLES.iter().any(|table| line.starts_with(table))
            || line.split_once('=').is_some_and(is_field)
    })
}

/// Normalizes the line ends, and empties the Markdown fences around one that was copied from a page.
pub(crate) fn clean(text: &str) -> String {
    let text = crate::text_file::with_line_feeds(text);
    let is_fenced = text.trim_start().starts_with("```");
    let lines = text.split('\n').map(|line| if is_fenced && line.trim_start().starts_with("```") { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}

/// Adds to an engine error the line of its path in the TOML text.
pub fn with_line(text: &str, mut error: InputError) -> InputError {
    let text = typography::with_plain_spaces(text);
    let line = line_of_path(&text, &error.path);
    if let Some(line) = line {
        error.path = format!("line {line}, {}", error.path);
    }
    with_typography_hint(&text, line, error)
}

/// The line of a path such as `producer[1].configs."linger.ms"` in TOML text: that of its last key, or else of its
/// table.
fn line_of_path(text: &str, path: &str) -> Option<usize> {
    let (table, rest) = path.split_once('.').unwrap_or((path, ""));
    let (name, place) = match table.split_once('[') {
        Some((name, place)) => (name, place.trim_end_matches(']').parse::<usize>().ok()?),
        None => (table, 0),
    };
    let is_header = |line: &str| {
        let line = line.trim();
        line == format!("[[{name}]]") || line == format!("[{name}]")
    };
    let lines: Vec<&str> = text.lines().collect();
    let begin = (0..lines.len()).filter(|index| is_header(lines[*index])).nth(place)?;
    let end = (begin + 1..lines.len()).find(|index| is_foreign(lines[*index], name)).unwrap_or(lines.len());
    let last = last_name(rest);
    let own = (begin..end).find(|index| !last.is_empty() && lines[*index].contains(&last));
    Some(own.unwrap_or(begin) + 1)
}

/// Whether a line begins a table that is not part of `name`.
fn is_foreign(line: &str, name: &str) -> bool {
    let line = line.trim();
    line.starts_with('[') && !line.trim_start_matches('[').starts_with(&format!("{name}."))
}

/// `linger.ms` of `configs."linger.ms"`, `keys` of `workload.keys[2]`.
fn last_name(path: &str) -> String {
    let quoted = path.strip_suffix('"').and_then(|start| start.rsplit_once('"'));
    if let Some((_, quoted)) = quoted {
        return quoted.to_owned();
    }
    let last = path.rsplit_once('.').map_or(path, |(_, last)| last);
    last.split('[').next().unwrap_or(last).to_owned()
}

/// The scenario as TOML, without secrets; reading it back gives an equal scenario. A scenario with a number that TOML
/// cannot hold (above 2^63) is written as JSON, which [`scenario_from_text`] reads as well.
pub fn scenario_to_toml(scenario: &Scenario) -> String {
    toml::to_string(&without_secrets(scenario)).unwrap_or_else(|_| scenario_to_json(scenario))
}

/// The scenario as indented JSON, without secrets.
pub fn scenario_to_json(scenario: &Scenario) -> String {
    let json = serde_json::to_string_pretty(&without_secrets(scenario));
    json.expect("a scenario is made of text, numbers and lists") + "\n"
}

fn without_secrets(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    Dropped::default().scrub_scenario(&mut scenario);
    scenario
}

/// Reads a TOML file into a value.
pub(crate) fn toml_text<T: DeserializeOwned>(text: &str, code: &'static str) -> Result<T, InputError> {
    check_size(text, code)?;
    read::toml(text).map_err(|refused| refused.input_error(code))
}

/// Reads a JSON file into a value.
pub(crate) fn json_text<T: DeserializeOwned>(text: &str, code: &'static str) -> Result<T, InputError> {
    check_size(text, code)?;
    read::json(text).map_err(|refused| refused.input_error(code))
}

fn check_size(text: &str, code: &'static str) -> Result<(), InputError> {
    if text.len() <= FILE_BYTES_MAX {
        return Ok(());
    }
    let message = format!("The file has {} bytes, but the limit is {FILE_BYTES_MAX}.", text.len());
    Err(InputError::new(code, message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, code: &str, expected: &str) {
        let error = scenario_from_text(text).expect_err(text);
        assert_eq!((error.code, error.to_string().as_str()), (code, expected));
    }

    #[test]
    fn unknown_fields_are_named_with_line_path_and_advice() {
        check(
            "name = \"x\"\n[cluster]\nbrokers = [{ id = 0, rac = \"a\" }]\n",
            "scenario.unknown_field",
            "\"rac\" is not a field here. Did you mean \"rack\"? (line 3, cluster.brokers[0].rac)",
        );
        check(
            "{ \"name\": \"x\",\n \"producer\": [{ \"name\": \"p\", \"workload\": { \"key\": [\"a\"] } }] }",
            "scenario.unknown_field",
            "\"key\" is not a field here. Did you mean \"keys\"? (line 2, producer[0].workload.key)",
        );
    }

    #[test]
    fn wrong_values_say_what_was_expected() {
        check("seed = 1", "scenario.invalid", "The field \"name\" is missing. (line 1)");
        check(
            "name = \"x\"\n[[topic]]\nname = \"t\"\npartitions = \"three\"\n",
            "scenario.invalid",
            "Invalid type: string \"three\", expected u32. (line 4, topic[0].partitions)",
        );
        check(
            "name = \"x\"\nduration = \"5\"\n",
            "scenario.invalid",
            "\"5\" is not a duration; write a whole number and us, ms, s, min or h, such as \"500 ms\". (line 2, duration)",
        );
        check("{ \"name\": \"x\" } y", "scenario.invalid", "Trailing characters. (line 1)");
        check(" \n", "scenario.invalid", "The file is empty. A scenario needs at least a name.");
    }

    #[test]
    fn special_spaces_and_invisible_characters_outside_values_change_nothing() {
        let toml = "name = \"a\" # it's\n[[producer]]\n  name = 'p'\nconfigs = { \"linger.ms|\" = \"5\" }\n";
        let json = " { \"name|\": \"a\", // it's\n \"seed\": 1 }";
        for text in [toml, json] {
            let plain = scenario_from_text(&text.replace('|', "")).expect(text);
            for space in ["\u{a0}", "\u{202f}", "\u{3000}", "\u{200b} ", " \u{feff}"] {
                let odd = text.replace(' ', space).replace('|', "\u{2060}");
                assert!(is_scenario(&odd), "{odd:?}");
                assert_eq!(scenario_from_text(&odd).as_ref(), Ok(&plain), "{odd:?}");
            }
        }
        assert_eq!(scenario_from_text("name = \"a\\\"\u{a0}b\"").expect("a name").name, "a\"\u{a0}b");
    }

    #[test]
    fn an_error_names_a_character_that_looks_like_another() {
        let lines = [("kafka = “4.3.1”", "curly quote"), ("seed = –1", "dash"), ("duration = '5\u{200b}s'", "U+200B")];
        for (line, cause) in lines {
            let error = scenario_from_text(&format!("name = 'a'\n{line}")).expect_err(line).to_string();
            assert!(error.contains(cause) && error.contains("line 2"), "{error}");
        }
        let text = "name = 'a'\n[[topic]]\nname = 'my\u{a0}topic'";
        let error = engine::Simulation::new(&scenario_from_text(text).expect("a scenario")).expect_err("a bad name");
        assert!(with_line(text, error).hint.contains("non-breaking space"));
    }

    const TEXT: &str = "name = \"x\"\n[[topic]]\nname = \"a\"\n[[producer]]\nname = \"p\"\n[[producer]]\nname = \"q\"\nclient = \"jav\"\n\
                        [producer.configs]\n\"linger.ms\" = \"abc\"\n[network]\ndelay = \"1 ms\"\n";

    fn check_line(path: &str, expected: Option<usize>) {
        assert_eq!(line_of_path(TEXT, path), expected, "{path}");
    }

    #[test]
    fn a_path_leads_to_its_line() {
        check_line("producer[1].client", Some(8));
        check_line("producer[1].configs.\"linger.ms\"", Some(10));
        check_line("producer[0].client", Some(4));
        check_line("topic[0].name", Some(3));
        check_line("network.delay", Some(12));
        check_line("consumer[0].name", None);
    }

    #[test]
    fn a_saved_scenario_reads_back_equal() {
        let mut scenario = Scenario::empty(3);
        scenario.name = "saved".to_string();
        for seed in [0, 7, u64::MAX] {
            scenario.seed = seed;
            assert_eq!(scenario_from_text(&scenario_to_toml(&scenario)), Ok(scenario.clone()), "seed {seed}");
        }
    }
}
