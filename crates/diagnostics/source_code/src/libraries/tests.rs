//! Tests the programs in `cases`. A case consists of a `=== FILE: title` line, code, and a `--> ` line per expected
//! result.

use crate::{Config, Language, Reading, SourceFile, Value, read};

fn line(mut words: Vec<String>, configs: &[Config]) -> String {
    let start = words.len();
    words.extend(configs.iter().map(|config| match &config.value {
        Value::Known(value) | Value::Property(value) => format!("{}={value}", config.name),
        Value::Unknown(_) => format!("{}=?", config.name),
    }));
    words[start..].sort();
    words.join(" ")
}

fn summary(reading: &Reading) -> Vec<String> {
    let clients = reading.clients.iter().map(|client| {
        let mut words = vec![client.library.unwrap_or("?").to_owned(), format!("{:?}", client.role)];
        words.extend(client.framework.map(|framework| format!("{framework:?}")));
        words.extend(client.topics.iter().map(|topic| format!("[{topic}]")));
        words.extend(client.unseen.as_ref().map(|_| "unseen".to_owned()));
        line(words, &client.configs)
    });
    let topics =
        reading.topics.iter().map(|it| line(vec![format!("topic {}", it.name.as_deref().unwrap_or("?"))], &it.configs));
    let mut doubts = Vec::from_iter(reading.doubts.iter().map(|doubt| format!("doubt: {}", doubt.reason)));
    doubts.dedup();
    clients.chain(topics).chain(doubts).collect()
}

fn check(cases: &str) {
    let mut failures = Vec::new();
    for case in cases.split("=== ").skip(1) {
        let (title, rest) = case.split_once('\n').unwrap();
        let (name, _) = title.split_once(':').unwrap();
        let mut parts = rest.split("--> ");
        let reading =
            read(&SourceFile { name, text: parts.next().unwrap(), language: Language::of_file(name).unwrap() });
        assert!(!format!("{reading:?}").contains("hunter2"), "{title} leaks a secret");
        let (found, expected) = (summary(&reading), Vec::from_iter(parts.map(str::trim)));
        if found != expected {
            failures.push(format!("{title}\n  expected {expected:?}\n  found    {found:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn java_and_kotlin() {
    check(include_str!("cases/jvm.txt"));
}

#[test]
fn python() {
    check(include_str!("cases/python.txt"));
}

#[test]
fn go() {
    check(include_str!("cases/go.txt"));
}

#[test]
fn javascript_and_typescript() {
    check(include_str!("cases/node.txt"));
}

#[test]
fn csharp() {
    check(include_str!("cases/dotnet.txt"));
}
