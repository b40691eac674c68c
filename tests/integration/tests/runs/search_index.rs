//! `static/search/entries.json` holds the text of every step, and the errors and warnings that its run produces.
//!
//! `UPDATE=1 cargo xtask test native search_index` writes it. With `LESSON=SLUG`, only that lesson is played.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::rc::Rc;

use course::{Glossary, Index, Lesson, Step};
use course_search::{Entry, Target};
use engine::Time;
use engine::client::configs::{self, ConfigLibrary};
use engine::event::EventKind;
use player::event_filter::KindGroup;
use player::{LessonRunner, Opening, Player};
use serde_json::{Value, json};

const FILE: &str = "../../static/search/entries.json";
const PRESSES_MAX: usize = 200;
/// The address, title and detail of each tool or other page, and a query that finds it.
const TOOLS: [[&str; 4]; 14] = [
    ["#/keys", "Key lab", "See which partition each of your keys goes to, with any client.", "partition calculator"],
    ["#/assign", "Assignment lab", "Compare assignors on your own group.", "compare assignors"],
    ["#/size", "Sizing lab", "Work out how many partitions a topic needs.", "sizing calculator"],
    ["#/practice", "Practice", "Test yourself with questions and challenges.", "interview questions"],
    ["#/open", "Open a lesson", "Play a lesson file from your computer.", "open a file"],
    ["#/glossary", "Glossary", "Look up Kafka's terms.", "definitions"],
    ["#/model", "What is modelled", "See where the simulation differs from real Kafka.", "what is simulated"],
    ["#/docs", "Documentation", "Read the manual.", "docs"],
    ["#/play", "Playground", "Build a system by clicking or in its script.", "sandbox"],
    ["#/embed", "Embed", "Make a figure for your own page.", "figure editor"],
    [
        "#/check",
        "Check your setup",
        "Set your values or drop your configs and code, and see what can go wrong.",
        "is my setup safe",
    ],
    [
        "#/logs",
        "Explain a rebalance",
        "Drop your consumer logs, and see the cause and a timeline.",
        "analyze my consumer logs",
    ],
    [
        "#/play?mode=failures",
        "Find a failure",
        "In the playground: paste your configs, and see which faults lose or duplicate a record.",
        "can my setup lose data",
    ],
    [
        "#/keys?mode=identify",
        "Which client wrote this?",
        "Paste keys with their partitions, and see which libraries put them there.",
        "identify the client library that wrote a key",
    ],
];

#[test]
fn the_entries_are_those_of_the_course() {
    let stored: Vec<Entry> = serde_json::from_str(&fs::read_to_string(FILE).unwrap_or_default()).unwrap_or_default();
    let cards: Value = serde_json::from_str(&shipped("lessons/cards.json")).unwrap();
    let mut entries = Vec::new();
    for (_, listed) in Index::from_json(&shipped("lessons/index.json")).unwrap().listed() {
        if std::env::var("LESSON").is_ok_and(|only| only != listed.slug) {
            entries.extend(stored.iter().filter(|entry| entry.target.lesson() == Some(&listed.slug)).cloned());
        } else if listed.has_file() {
            entries.extend(lesson_entries(&listed.slug, &cards[&listed.slug]));
        } else {
            let [summary, keywords] = ["summary", "keywords"].map(|field| cards[&listed.slug][field].as_str().unwrap());
            entries.push(entry(Target::Lesson(listed.slug.clone()), &listed.title, summary, &[keywords]));
        }
    }
    let terms = Glossary::from_toml(&shipped("glossary.toml")).unwrap().terms;
    entries.extend(terms.into_iter().map(|term| entry(Target::Term(term.slug), &term.term, &term.meaning, &[])));
    entries.extend(config_entries());
    entries.extend(TOOLS.map(|[address, title, detail, query]| Entry {
        finds: vec![query.to_owned()],
        ..entry(Target::Tool(address.to_owned()), title, detail, &[])
    }));
    if std::env::var_os("UPDATE").is_some() {
        let lines = Vec::from_iter(entries.iter().map(|entry| serde_json::to_string(entry).unwrap()));
        return fs::write(FILE, format!("[\n{}\n]\n", lines.join(",\n"))).unwrap();
    }
    let changed = entries.iter().find(|entry| !stored.contains(entry));
    assert!(entries == stored, "run `UPDATE=1 cargo xtask test native search_index`; the first change is {changed:?}");
}

fn shipped(path: &str) -> String {
    fs::read_to_string(format!("../../static/{path}")).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn entry(target: Target, title: &str, detail: &str, texts: &[&str]) -> Entry {
    let (title, detail, text) = (plain(title), plain(detail), plain(&texts.join(" ")));
    Entry { target, title, detail, text, finds: Vec::new(), errors: Vec::new() }
}

/// Markdown as one line of plain text, with an ellipsis for each binding.
fn plain(markdown: &str) -> String {
    let cut = |text: &str, open: &str, close: char, left: &str| {
        let mut parts = text.split(open);
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |all, part| all + left + part.split_once(close).map_or(part, |(_, rest)| rest))
    };
    let text = cut(&cut(markdown, "](", ')', ""), "{", '}', "…").replace(['[', '`', '*'], "");
    Vec::from_iter(text.split_whitespace()).join(" ")
}

fn config_entries() -> Vec<Entry> {
    let tables = [
        ("Producer", configs::definitions(ConfigLibrary::Java)),
        ("Consumer", configs::consumer_definitions()),
        ("Topic", configs::topic_definitions()),
        ("Broker", configs::broker_definitions()),
        ("Group", configs::group_definitions()),
        ("librdkafka", configs::definitions(ConfigLibrary::Librdkafka)),
    ];
    let mut entries = Vec::new();
    for (owner, definitions) in tables {
        for config in definitions {
            let default = if config.default.is_empty() { "none" } else { config.default };
            let detail = format!("{owner} config. Default: {default}. {}", config.summary);
            entries.push(entry(Target::Config, config.name, &detail, &[]));
        }
    }
    entries
}

fn lesson_entries(slug: &str, card: &Value) -> Vec<Entry> {
    let lesson = Rc::new(Lesson::from_toml(&shipped(&format!("lessons/{slug}.toml"))).expect("a valid lesson"));
    let [summary, keywords] = ["summary", "keywords"].map(|field| card[field].as_str().unwrap_or_default());
    let about = [summary, keywords, &lesson.intro, &lesson.takeaway, &lesson.fine_print];
    let mut entries = vec![entry(Target::Lesson(slug.to_owned()), &lesson.title, &lesson.question, &about)];
    let mut played = play(&lesson);
    for step in lesson.acts.iter().flat_map(|act| &act.steps) {
        let Played { heading, errors } =
            played.remove(&step.id).unwrap_or_else(|| panic!("{slug}: {} is not reached", step.id));
        let target = Target::Step(slug.to_owned(), step.id.clone());
        let found = entry(target, &heading, &lesson.title, &step_texts(&lesson, step));
        entries.push(Entry { finds: step.finds.clone(), errors, ..found });
    }
    entries
}

fn step_texts<'a>(lesson: &'a Lesson, step: &'a Step) -> Vec<&'a str> {
    let mut texts = vec![&step.watch, &step.caption];
    texts.extend(step.callout.iter().map(|callout| &callout.text));
    if let Some(goal) = &step.goal {
        texts.extend([&goal.task, &goal.text, &goal.hint]);
        texts.extend(goal.mistakes.iter().map(|mistake| &mistake.reply));
    }
    if let Some(asked) = step.ask.as_ref().and_then(|id| lesson.prediction(id)) {
        texts.extend([&asked.question, &asked.after].into_iter().chain(asked.replies()));
    }
    texts.into_iter().map(String::as_str).collect()
}

/// A step at its end.
#[derive(Default)]
struct Played {
    heading: String,
    /// Those that no earlier step of the lesson has, whatever their numbers.
    errors: Vec<String>,
}

/// Presses the button through every act, which also plays the solution of each goal. The steps are by id.
fn play(lesson: &Rc<Lesson>) -> BTreeMap<String, Played> {
    let scenario = |name: &str| course::scenario_from_text(&shipped(&format!("scenarios/{name}.toml")));
    let scenarios =
        lesson.scenarios().into_iter().map(|name| (name.to_owned(), scenario(name).expect("a valid scenario")));
    let opening = Opening::new(Rc::clone(lesson), scenarios.collect());
    let (mut steps, mut seen) = (BTreeMap::<String, Played>::new(), BTreeSet::new());
    for act in &lesson.acts {
        let opening = Opening { act: Some(act.id.clone()), only_act: true, ..opening.clone() };
        let (mut runner, mut player) = LessonRunner::open(opening).expect("the act opens");
        // Reading old events simulates them again, so that is done only where the run may have restarted.
        let mut scanned = Time::ZERO;
        for _ in 0..PRESSES_MAX {
            runner.skip_to_result(&mut player);
            let page = runner.page(&player);
            if let Some(id) = page.step.filter(|_| page.question.is_none()) {
                let action = runner.step().and_then(|step| step.action.as_ref());
                if page.goal.is_some() || action.is_some_and(|action| action.reset || action.settings.is_some()) {
                    scanned = Time::ZERO;
                }
                let step = steps.entry(id).or_default();
                step.heading = page.heading;
                let errors = errors(&mut player, scanned).into_iter().chain(page.problem);
                scanned = player.now();
                step.errors.extend(errors.filter(|error| seen.insert(error.replace(char::is_numeric, ""))));
            }
            if page.next.is_none() {
                break;
            }
            runner.advance(&mut player);
        }
    }
    steps
}

/// What clients, brokers and tools have reported between `from` and the playhead.
fn errors(player: &mut Player, from: Time) -> Vec<String> {
    let (mut texts, now) = (Vec::<String>::new(), player.now());
    for timeline in player.runs.timelines_mut() {
        let events = timeline.events(from, now, usize::MAX, &|event| {
            KindGroup::Errors.holds(event) || matches!(event.kind, EventKind::PositionReset { .. })
        });
        for event in events {
            match &event.kind {
                EventKind::Warned { text, .. } => texts.push(text.to_string()),
                // An outage fails thousands of sends in the same way.
                EventKind::SendFailed { error, .. }
                    if texts.last().is_some_and(|last| last.ends_with(&error.message)) => {}
                kind => collect_errors(&json!(kind), &mut texts),
            }
        }
    }
    let output = player.terminal.transcript().iter().flat_map(|entry| entry.output.iter());
    let is_problem = |line: &&str| ["error", "warn", "exception"].iter().any(|word| line.to_lowercase().contains(word));
    texts.extend(output.flat_map(|(_, text)| text.lines()).filter(is_problem).map(String::from));
    texts
}

/// Every `KafkaError` in an event, with its causes.
fn collect_errors(value: &Value, texts: &mut Vec<String>) {
    if let [Some(code), Some(exception), Some(message)] =
        ["error", "exception", "message"].map(|field| value[field].as_str())
    {
        texts.push(format!("{}: {message}", [code, exception].join(" ").trim()));
    }
    match value {
        Value::Object(fields) => fields.values().for_each(|field| collect_errors(field, texts)),
        Value::Array(items) => items.iter().for_each(|item| collect_errors(item, texts)),
        _ => {}
    }
}
