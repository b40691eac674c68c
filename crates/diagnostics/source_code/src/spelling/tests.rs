//! Tests that a generated fix, once inserted into the code, is read back with the intended value.

use crate::{Config, Language, SourceFile, Syntax, Value, read};

fn first(name: &str, text: &str) -> (Syntax, Vec<Config>) {
    let reading = read(&SourceFile { name, text, language: Language::of_file(name).unwrap() });
    let clients = reading.clients.into_iter().map(|it| (it.syntax, it.configs));
    clients.chain(reading.topics.into_iter().map(|it| (it.syntax, it.configs))).next().expect(text)
}

/// Inserts a fix and reads it back. The markers `CONFIG`, `LATER` and `COMMIT` show where each kind of line is
/// inserted.
fn round_trip(name: &str, template: &str, fix: &str) -> Option<String> {
    let without_marks = |text: &str| {
        ["CONFIG\n", "LATER\n", "COMMIT\n"].iter().fold(text.to_owned(), |it, mark| it.replace(mark, "\n"))
    };
    let (syntax, _) = first(name, &without_marks(template));
    let changes = Vec::from_iter(fix.split('+').map(|change| change.split_once('=').unwrap()));
    let mut text = template.to_owned();
    for (config, value) in &changes {
        for spelled in syntax.spell(config, value) {
            let mark = if config.starts_with("app.") { "COMMIT" } else { spelled.line.map_or("CONFIG", |_| "LATER") };
            let line = template.lines().find(|line| line.trim() == mark).expect(template);
            text = text.replace(&format!("{mark}\n"), &format!("{}\n{line}\n", spelled.text));
        }
    }
    let (_, configs) = first(name, &without_marks(&text));
    let is_read = |(name, value): &(&str, &str)| {
        configs.iter().any(|it| it.name == *name && it.value == Value::Known(value.to_string()))
    };
    (!changes.iter().all(is_read)).then(|| format!("{fix}\n{text}{configs:?}"))
}

#[test]
fn fixes_are_read_back() {
    let mut failures = Vec::new();
    for case in include_str!("cases.txt").split("=== ").skip(1) {
        let (header, template) = case.split_once('\n').unwrap();
        let (name, fixes) = header.split_once(' ').unwrap();
        failures.extend(fixes.split(' ').filter_map(|fix| round_trip(name, template, fix)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn a_library_cannot_spell_what_it_lacks() {
    let (syntax, _) = first("a.go", "w := &kafka.Writer{Topic: \"parcels\", RequiredAcks: kafka.RequireOne}");
    assert_eq!(syntax.spell("enable.idempotence", "true"), []);
    assert_eq!(syntax.spell("acks", "all")[0].text, "RequiredAcks: kafka.RequireAll,");
}
