//! Every number in a lesson's text is bound to its value, so that a wrong or swapped number fails.
//!
//! Numbers that a step reads from the simulation are checked when the tests of `player` play it.

use course::claim::{self, Claim};
use toml::Value;

/// The fields of a lesson file that hold text for the learner.
const TEXT_FIELDS: [&str; 9] =
    ["question", "intro", "takeaway", "fine_print", "title", "heading", "caption", "label", "after"];

#[test]
fn every_number_in_the_text_is_bound_to_its_value() {
    let chosen = super::chosen();
    let flaws: Vec<String> = super::toml_files("lessons")
        .into_iter()
        .filter(|(slug, _)| chosen.as_ref().is_none_or(|only| only == slug))
        .flat_map(|(slug, text)| flaws(&text).into_iter().map(move |flaw| format!("{slug}: {flaw}")))
        .collect();
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

#[test]
fn a_swapped_or_unbound_number_fails() {
    let lesson = |intro: &str| {
        flaws(&format!(
            r#"intro = "{intro}"
            act = [{{ scenario = "eager-rebalance" }}]
            check = [{{ as = "join", expected_ms = 600, stopped = 6, moved = 3 }}]"#
        ))
    };
    let right = "{Six @check:join.stopped} stop for {0.6 s @check:join} and {3 @check:join.moved} move";
    assert_eq!(lesson(right), [""; 0]);
    assert_eq!(lesson("{45 s @config:session.timeout.ms}, {50 @scenario:topic.1.partitions}, `acks=1`, P3"), [""; 0]);
    assert_eq!(lesson("{3 @check:join.stopped} stop and {six @check:join.moved} move").len(), 2);
    assert_eq!(lesson("Six stop, and `3` move, {3 @moved}").len(), 3);
}

fn flaws(text: &str) -> Vec<String> {
    let file: Value = toml::from_str(text).expect("a lesson is TOML");
    let (mut flaws, mut sources) = (Vec::new(), Vec::new());
    for (field, mut text, act) in texts(&file, &file["act"][0]) {
        flaws
            .extend(claim::unbound_numbers(&text).iter().map(|number| format!("{number} has no source in \"{text}\"")));
        for claim in claim::take(&mut text) {
            let is_true = match claim.is_live() {
                true => ["heading", "caption"].contains(&field),
                false => value(&claim, &file, act).is_some_and(|value| claim.states(&value)),
            };
            if !is_true {
                flaws.push(format!("{} is {:?}, not {:?}", claim.source, value(&claim, &file, act), claim.text));
            }
            sources.push(claim.source);
        }
    }
    for constant in list(&file, "constant") {
        let source = format!("constant:{}", constant.get("as").and_then(Value::as_str).unwrap_or_default());
        flaws.extend((!sources.contains(&source)).then(|| format!("the text does not use the constant {constant}")));
    }
    flaws
}

fn list<'a>(table: &'a Value, name: &str) -> &'a [Value] {
    table.get(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// The text fields of a table and of its acts, steps and predictions, each with the act that it belongs to.
fn texts<'a>(table: &'a Value, act: &'a Value) -> Vec<(&'static str, String, &'a Value)> {
    let is_lesson_title = |field: &str| field == "title" && table.get("act").is_some_and(Value::is_array);
    let own = TEXT_FIELDS.into_iter().filter(|field| !is_lesson_title(field));
    let mut found: Vec<_> =
        own.filter_map(|field| Some((field, table.get(field)?.as_str()?.to_owned(), act))).collect();
    found.extend(list(table, "act").iter().flat_map(|act| texts(act, act)));
    let parts = list(table, "step").iter().chain(list(table, "prediction")).chain(table.get("action"));
    found.extend(parts.flat_map(|part| texts(part, act)));
    found
}

/// What a claim's source holds.
fn value(claim: &Claim, file: &Value, act: &Value) -> Option<String> {
    let (kind, path) = claim.source.split_once(':')?;
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let named = |table| list(file, table).iter().find(|entry| entry.get("as").and_then(Value::as_str) == Some(name));
    match kind {
        "check" if rest.is_empty() => ["expected", "expected_ms"].iter().find_map(|field| at(named("check")?, field)),
        "check" => at(named("check")?, rest),
        "constant" => at(named("constant")?, "value"),
        "config" => claim::config_default(path),
        "scenario" => {
            let (name, path) = path.split_once(':').or_else(|| Some((act.get("scenario")?.as_str()?, path)))?;
            let text = std::fs::read_to_string(super::folder("scenarios").join(format!("{name}.toml"))).ok()?;
            at(&toml::from_str(&text).ok()?, path)
        }
        _ => None,
    }
}

/// Follows keys and indexes separated by dots; a key may have dots of its own. `len` counts a list.
fn at(value: &Value, path: &str) -> Option<String> {
    let (first, rest) = path.split_once('.').unwrap_or((path, ""));
    match value {
        Value::String(text) if path.is_empty() => Some(text.clone()),
        _ if path.is_empty() => Some(value.to_string()),
        Value::Array(list) if path == "len" => Some(list.len().to_string()),
        Value::Array(list) => at(list.get(first.parse::<usize>().ok()?)?, rest),
        Value::Table(table) => table.iter().find_map(|(key, value)| {
            let rest = path.strip_prefix(key.as_str())?;
            at(value, if rest.is_empty() { rest } else { rest.strip_prefix('.')? })
        }),
        _ => None,
    }
}
