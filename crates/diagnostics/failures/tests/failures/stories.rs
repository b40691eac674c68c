//! Tests the cause and the fix that each finding reports.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use engine::scenario::Brokers;
use engine::{Duration, Scenario};
use failures::{Beat, Finding, Kind, Mark};

use crate::search::{setup, start};

/// Builds a scenario from a setup name followed by `NAME=VALUE` changes. `seconds` sets the processing time per record.
fn varied(description: &str) -> Scenario {
    let mut words = description.split(' ');
    let mut scenario = setup(words.next().expect("a setup comes first"));
    for (name, value) in words.filter_map(|word| word.split_once('=')) {
        match (name, value.parse::<u32>()) {
            ("brokers", Ok(count)) => scenario.cluster.brokers = Brokers::Count(count),
            ("seconds", Ok(count)) => scenario.consumers[0].processing = Some(Duration::from_secs(count.into())),
            _ => moves::variation::apply(&mut scenario, name, value).expect("the variation applies"),
        }
    }
    scenario
}

fn beat(beat: &Beat) -> String {
    let mark = |mark: &Mark| match mark {
        Mark::Note(text) => format!("; {text}"),
        Mark::Fault(text) => format!("; {text}!"),
    };
    match beat {
        Beat::Record { label, marks, .. } => format!("[{label}{}]", String::from_iter(marks.iter().map(mark))),
        Beat::Fault(text) => format!("{text}!"),
        Beat::Recovery(text) => format!("-{text}->"),
    }
}

fn written(Finding { story, remedy, .. }: &Finding) -> String {
    let strip = Vec::from_iter(story.strip.iter().map(beat)).join(" ");
    let fix = remedy.as_ref().map(|remedy| {
        let changes = Vec::from_iter(remedy.changes.iter().map(|it| format!("{}={}", it.name, it.value)));
        format!("{}: {}\n{}", remedy.title, changes.join(" "), remedy.summary)
    });
    let fix = fix.as_deref().or(story.advice.as_deref()).unwrap_or("No remedy.");
    format!("{} ({})\n{}\n{strip}\n{fix}", story.headline, story.blamed.join(", "), story.cause)
}

/// Each case in `stories.txt` starts with the kind of problem, the number of runs and the setup.
#[test]
fn a_finding_names_its_cause_and_its_remedy_covers_every_cause() {
    let mut wrong = Vec::new();
    for case in include_str!("stories.txt").trim_end().split("\n\n") {
        let heading = case.lines().next().unwrap();
        let [name, runs, description] = Vec::from_iter(heading.splitn(3, ' '))[..] else { panic!("{heading}") };
        let kind = Kind::ALL.into_iter().find(|kind| kind.name() == name).unwrap();
        let mut search = start(&varied(description), runs.parse().unwrap());
        search.search_remedies_for(&[kind]);
        while search.step() {}
        let actual = format!("{heading}\n{}", search.report().finding(kind).map_or("Not found.".to_owned(), written));
        wrong.extend((actual != case).then_some(actual));
    }
    assert!(wrong.is_empty(), "these differ from stories.txt:\n\n{}\n", wrong.join("\n\n"));
}
