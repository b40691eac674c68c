//! Mistakes about Kafka that are easy to make again, in any lesson, practice item or glossary entry.

use toml::Value;

/// Every shipped file with text for the learner, by name.
fn files() -> Vec<(String, Value)> {
    let glossary = ("glossary".to_owned(), super::text(&super::folder("glossary.toml")));
    let files = [super::toml_files("lessons"), super::toml_files("practice"), vec![glossary]].concat();
    files.into_iter().map(|(name, text)| (name, toml::from_str(&text).expect("it is TOML"))).collect()
}

/// The strings of a value in their order; with `field`, only those below a field of that name.
fn strings<'a>(value: &'a Value, field: Option<&str>) -> Vec<&'a str> {
    match value {
        Value::String(text) if field.is_none() => vec![text],
        Value::Array(list) => list.iter().flat_map(|item| strings(item, field)).collect(),
        Value::Table(table) => {
            table.iter().flat_map(|(key, item)| strings(item, field.filter(|field| field != key))).collect()
        }
        _ => Vec::new(),
    }
}

/// The sentences for which `is_false` holds, which gets them in lowercase.
fn sentences_where(is_false: impl Fn(&str) -> bool) -> Vec<String> {
    let mut found = Vec::new();
    for (name, file) in files() {
        let sentences = strings(&file, None).into_iter().flat_map(str::lines).flat_map(|line| line.split(". "));
        found.extend(sentences.filter(|one| is_false(&one.to_lowercase())).map(|one| format!("{name}: {one}")));
    }
    found
}

#[test]
fn no_text_says_that_an_acknowledged_record_is_on_disk() {
    let found = sentences_where(|sentence| {
        let counts_disks = ["} disks", "one disk", "single disk", "few disks"].iter().any(|it| sentence.contains(it));
        counts_disks || (sentence.contains("acknowledg") && sentence.contains("disk") && !sentence.contains(" not "))
    });
    assert_eq!(found, [""; 0], "brokers acknowledge without flushing, so count brokers");
}

#[test]
fn no_text_says_that_a_language_uses_librdkafka() {
    let found = sentences_where(|sentence| {
        let names_language = ["python", " go ", " go,", "c#", ".net", "node.js"].iter().any(|it| sentence.contains(it));
        let derives = ["built on", "based on", "behind", "wrap"].iter().any(|it| sentence.contains(it));
        sentence.contains("librdkafka") && names_language && derives && !sentence.contains("confluent")
    });
    assert_eq!(found, [""; 0], "kafka-python, Sarama, kafka-go and KafkaJS do not, so name the clients");
}

/// The file arguments of Kafka's tools that no earlier command has written. Only our shell takes JSON in their place.
fn missing_files<'a>(scripts: &[&'a str]) -> Vec<&'a str> {
    let words: Vec<&str> = scripts.iter().flat_map(|script| script.split_whitespace()).collect();
    let takes_file =
        |option: &str| option.starts_with("--") && (option.ends_with("-file") || option.ends_with(".config"));
    let (mut written, mut missing) = (Vec::new(), Vec::new());
    for pair in words.windows(2) {
        let name = pair[1].trim_end_matches(';');
        if pair[0] == ">" {
            written.push(name);
        } else if (takes_file(pair[0]) || pair[0] == "--command-config") && !written.contains(&name) {
            missing.push(name);
        }
    }
    missing
}

#[test]
fn a_command_reads_only_files_that_were_written_before_it() {
    assert_eq!(missing_files(&["tool --reassignment-json-file '{}'", "tool --command-config a"]), ["'{}'", "a"]);
    let mut count = 0;
    for (name, file) in files() {
        // Each act starts with an empty shell, and the actions of a challenge can be taken in any order.
        let parts = file.get("act").or_else(|| file.get("challenge")?.get("action"));
        for part in parts.and_then(Value::as_array).into_iter().flatten() {
            let scripts = strings(part, Some("console"));
            assert_eq!(missing_files(&scripts), [""; 0], "{name}");
            count += scripts.len();
        }
    }
    assert!(count > 50, "only {count} commands were found");
}
