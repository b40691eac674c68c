//! What queries find in the shipped files. The sets in `queries/` are model-labelled.

use std::fs;
use std::sync::LazyLock;

use course_search::{Entry, FILES, Search, Target};

static TEXTS: LazyLock<[String; 3]> =
    LazyLock::new(|| FILES.map(|path| fs::read_to_string(format!("../../../static/{path}")).expect("the file exists")));
static SEARCH: LazyLock<Search> = LazyLock::new(|| {
    let manual = manual::pages().flat_map(|page| {
        Entry::of_docs(page, &fs::read_to_string(format!("../../../{}", page.file())).expect("the page exists"))
    });
    Search::with_manual(TEXTS.each_ref().map(String::as_str), manual.collect()).expect("the files are valid")
});

fn targets(query: &str) -> Vec<&'static Target> {
    SEARCH.find(query).into_iter().map(|entry| &entry.target).collect()
}

fn first_three(query: &str) -> Vec<&'static str> {
    targets(query).into_iter().take(3).map(|target| target.lesson().unwrap_or("a definition")).collect()
}

fn entries() -> Vec<Entry> {
    serde_json::from_str(&TEXTS[0]).expect("the entries are valid")
}

/// A line of a set has the right lessons, a bar, and the query.
#[test]
fn a_right_lesson_is_among_the_first_three_for_85_percent_of_each_set() {
    let mut shares = Vec::new();
    for file in fs::read_dir("tests/queries").unwrap() {
        let path = file.unwrap().path();
        let text = fs::read_to_string(&path).unwrap();
        let (mut count, mut first, mut found) = (0, 0, 0);
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let (right, query) = line.split_once(" | ").unwrap();
            assert!(right.split(' ').all(|slug| TEXTS[1].contains(&format!("[{slug}]"))), "{line}");
            let lessons = first_three(query);
            count += 1;
            match lessons.iter().position(|lesson| right.split(' ').any(|slug| slug == *lesson)) {
                Some(place) => (first, found) = (first + usize::from(place == 0), found + 1),
                None => println!("  missed: {line}\n    found: {lessons:?}"),
            }
        }
        println!("{}: of {count}, {found} in the first three and {first} first", path.display());
        shares.push(found * 100 / count);
    }
    assert!(shares.iter().min() >= Some(&85), "{shares:?}");
}

#[test]
fn the_errors_of_a_run_lead_to_a_step_that_produces_them() {
    let entries = entries();
    let errors: Vec<&String> = entries.iter().flat_map(|entry| &entry.errors).collect();
    let kind = |error: &str| error.split(':').next().unwrap_or_default().replace(char::is_numeric, "");
    let is_missed = |error: &&&String| {
        let shows = |entry: &&Entry| entry.errors.iter().any(|other| kind(other) == kind(error));
        !SEARCH.find(error).iter().take(3).any(shows)
    };
    let missed: Vec<_> = errors.iter().filter(is_missed).collect();
    assert!(errors.len() > 50 && missed.len() * 10 <= errors.len(), "of {}: {missed:#?}", errors.len());
}

#[test]
fn every_lesson_has_symptoms_and_is_found_by_its_title() {
    for entry in entries() {
        let Target::Lesson(slug) = &entry.target else { continue };
        assert!(TEXTS[1].contains(&format!("[{slug}]")), "{} has no table [{slug}]", FILES[1]);
        assert!(first_three(&entry.title).contains(&slug.as_str()), "{}", entry.title);
    }
}

#[test]
fn noise_and_spelling_do_not_change_the_results() {
    let trace = format!("{} CommitFailedException", "at kafka.log.LogCleaner.run(LogCleaner.scala:12) ".repeat(200));
    let cases = [
        ("Shrinking ISR", "[2025-03-01 10:00:01,123] INFO [compacted-keys-3 broker=1] Shrinking ISR from 1,2,3 to 1"),
        ("Revoking partitions", "[clientId=zombie, groupId=retention] Revoking partitions [orders-0, orders-11]"),
        ("at CommitFailedException", &trace),
        ("NotEnoughReplicasException", "NOT_ENOUGH_REPLICAS"),
        ("NotEnoughReplicasException", "sarama.ErrNotEnoughReplicas"),
        ("NotEnoughReplicasException", "notenoughreplicasexception"),
        ("deleting tombstones", "deleted tombstone"),
        ("tombstone", "tombst"),
        ("max.poll.interval.ms", "max.poll.int"),
        ("rebalance storm", "rebalnace storm"),
        ("retention", "retenton"),
    ];
    for (plain, noisy) in cases {
        assert!(!targets(plain).is_empty(), "{plain}");
        assert_eq!(targets(noisy), targets(plain), "{noisy}");
    }
    assert_ne!(targets("acks=0"), targets("acks=1"));
}

#[test]
fn the_tools_are_found_by_name_and_by_purpose() {
    let (failures, identify) = ("#/play?mode=failures", "#/keys?mode=identify");
    for (query, address) in [
        ("playground", "#/play"),
        ("figure editor", "#/embed"),
        ("key lab", "#/keys"),
        ("sizing lab", "#/size"),
        ("interview questions", "#/practice"),
        ("glossary", "#/glossary"),
        ("what is simulated", "#/model"),
        ("check my setup", "#/check"),
        ("find a failure", failures),
        ("will my configs lose data", failures),
        ("which client wrote this", identify),
        ("who wrote this key", identify),
    ] {
        assert!(targets(query).contains(&&Target::Tool(address.to_owned())), "{query}");
    }
}

#[test]
fn the_manual_is_found_by_its_titles_and_its_words() {
    let is_on = |target: &Target, page: &str| matches!(target, Target::Docs(name, _) if name == page);
    for page in manual::pages() {
        assert!(targets(page.title).iter().any(|target| is_on(target, page.name)), "{}", page.title);
    }
    for (query, page) in [
        ("SCORM", "homework"),
        ("MkDocs", "hosts"),
        ("sketch", "sketches"),
        ("widget attributes", "widget"),
        ("exit codes", "command-line"),
        ("Terraform", "imports"),
        ("known_partitions", "values"),
    ] {
        let found = targets(query);
        assert!(found.iter().take(3).any(|target| is_on(target, page)), "{query}: {found:?}");
    }
}

#[test]
fn a_definition_that_the_query_names_is_near_the_top() {
    assert_eq!(*targets("ISR")[1], Target::Term("in-sync-replicas".to_owned()));
    assert!(targets("fetch.max.bytes")[..2].contains(&&Target::Config));
}

#[test]
fn asking_what_kafka_is_finds_the_first_lesson_and_the_definition() {
    for query in ["what is kafka", "What is Apache Kafka?", "kafka", "why use Kafka", "what is kafka used for"] {
        let found = targets(query);
        assert_eq!(found.first().and_then(|target| target.lesson()), Some("what-is-kafka"), "{query}");
        assert!(found.contains(&&Target::Term("kafka".to_owned())), "{query}");
    }
}

#[test]
fn a_query_without_a_known_word_finds_nothing() {
    for query in
        ["", " ", "qqq zzz", "the of", "12345 10.0.0.1", "-_.=", "日本語 🙂", "pizza recipes", &"é".repeat(200_000)]
    {
        assert!(targets(query).is_empty(), "{query}");
    }
}

#[test]
fn a_damaged_file_is_named() {
    for (place, path) in FILES.into_iter().enumerate() {
        let mut texts = TEXTS.each_ref().map(String::as_str);
        texts[place] = "<html>";
        assert!(Search::new(texts).is_err_and(|error| error.starts_with(path)));
    }
}
