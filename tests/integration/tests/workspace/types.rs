//! The JavaScript API's list of event kinds names every event of the engine.

use crate::sources;

/// The part of a file that is not its tests.
fn source(name: &str) -> String {
    let text = sources::read(&format!("crates/sim/protocol/src/{name}"));
    text.split("#[cfg(test)]").next().unwrap_or_default().to_owned()
}

fn snake_case(name: &str) -> String {
    let mut out = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !out.is_empty() {
            out.push('_');
        }
        out.push(letter.to_ascii_lowercase());
    }
    out
}

/// Lines of the block that begins with `head`, up to its closing brace.
fn block(text: &str, head: &str) -> Vec<String> {
    let lines = text.lines().skip_while(|line| !line.starts_with(head)).skip(1);
    lines.take_while(|line| *line != "}").map(str::to_owned).collect()
}

/// Names of the variants of a public enum.
fn variants(text: &str, name: &str) -> Vec<String> {
    let is_variant =
        |line: &&String| line.strip_prefix("    ").is_some_and(|rest| rest.starts_with(char::is_uppercase));
    let lines = block(text, &format!("pub enum {name} "));
    let names =
        lines.iter().filter(is_variant).map(|line| line.trim().split([' ', '(', ',']).next().unwrap_or_default());
    names.map(str::to_owned).collect()
}

/// The `kind` of every event.
fn event_kinds() -> Vec<String> {
    let enums = [
        ("event.rs", "EventKind"),
        ("group.rs", "GroupEvent"),
        ("share.rs", "ShareEvent"),
        ("transaction.rs", "TransactionEvent"),
    ];
    let events = enums.into_iter().flat_map(|(file, name)| variants(&source(file), name));
    let is_own = |event: &String| !["Transaction", "Group", "Share"].contains(&event.as_str());
    events.filter(is_own).map(|event| snake_case(&event)).collect()
}

#[test]
fn a_query_takes_every_event_kind() {
    let listed = block(&sources::read("crates/formats/course/src/event_query.rs"), "pub const KINDS");
    let is_missing = |name: &String| !listed.contains(&format!("    \"{name}\","));
    let missing: Vec<String> = event_kinds().into_iter().filter(is_missing).collect();
    sources::assert_none(&missing, "KINDS in crates/formats/course/src/event_query.rs lacks");
}

#[test]
fn event_kinds_are_found_in_the_source() {
    assert!(event_kinds().iter().any(|name| name == "marker_appended"));
}
