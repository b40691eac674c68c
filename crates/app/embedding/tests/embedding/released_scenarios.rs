//! Tests that released scenarios do not change, because a link holds only the name of a built-in scenario.

use course::link::{decode, encode, scenario_hash};
use course::{LinkScenario, Settings, Shared};
use engine::Scenario;

fn read(path: &str) -> Option<String> {
    std::fs::read_to_string(format!("{}/../../../{path}", env!("CARGO_MANIFEST_DIR"))).ok()
}

/// The scenario that a link with this name opens.
fn linked(name: &str) -> Option<Scenario> {
    let link = encode(&Shared::new(LinkScenario::Name(name.to_owned())));
    match decode(&link).ok()?.scenario {
        LinkScenario::Full(archived) => Some(*archived),
        LinkScenario::Name(name) => course::scenario_from_text(&read(&format!("static/scenarios/{name}.toml"))?).ok(),
    }
}

/// Returns the checksum of `scenario NAME [SETTING=VALUE]`, or `None` if that no longer exists.
fn checksum_of(subject: &str) -> Option<String> {
    let named = subject.strip_prefix("scenario ").expect(subject);
    let (name, choice) = named.split_once(' ').unwrap_or((named, ""));
    let mut settings = Settings::default();
    if let Some((setting, value)) = choice.split_once('=') {
        settings.set(setting, value).ok()?;
    }
    checksum(&linked(name)?, &settings)
}

/// Returns the checksums of the compared scenarios, joined by `+`.
fn checksum(scenario: &Scenario, settings: &Settings) -> Option<String> {
    let sides = [vec![settings.apply(scenario).ok()?], settings.apply_compare(scenario).ok()?].concat();
    Some(Vec::from_iter(sides.iter().map(|side| format!("{:08x}", scenario_hash(side)))).join("+"))
}

#[test]
fn no_released_scenario_has_changed() {
    let pins = read("tests/released/pinned.txt").unwrap();
    let mut changes = Vec::new();
    for line in pins.lines().filter(|line| !line.starts_with('#')) {
        let (pinned, subject) = line.split_once(' ').expect(line);
        match checksum_of(subject) {
            Some(now) if now == pinned => {}
            Some(now) => changes.push(format!("{subject} has the checksum {now}, not {pinned}")),
            None => changes.push(format!("{subject} no longer exists")),
        }
    }
    assert!(
        changes.is_empty(),
        "A released scenario must not change. Restore it, and give the changed one a new id.\n{}",
        changes.join("\n")
    );
}

#[test]
fn a_checksum_follows_the_meaning_and_not_the_spelling() {
    let text = r#"
        name = "pinned"
        topic = [{ name = "orders", partitions = 6 }]
        producer = [{ name = "app", workload = { topic = "orders", value = "x", every = "1 s" } }]
    "#;
    let of = |text: &str| checksum(&course::scenario_from_text(text).unwrap(), &Settings::default()).unwrap();
    assert_eq!(of(&format!("# A comment.{}", text.replace("1 s", "1000 ms"))), of(text));
    assert_ne!(of(&text.replace("1 s", "2 s")), of(text));
    assert_ne!(of(&text.replace('6', "4")), of(text));
}
