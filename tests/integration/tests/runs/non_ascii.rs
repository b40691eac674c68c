//! Tests that no parser panics on a multi-byte character at any position.

use engine::Timeline;
use engine::client::configs::{self, ConfigLibrary};
use inputs::non_ascii::sweep;

/// The samples under a heading of `non_ascii.txt`.
fn samples(heading: &str) -> impl Iterator<Item = &'static str> {
    let mut sections = include_str!("non_ascii.txt").split("\n## ").filter_map(|section| section.split_once('\n'));
    sections.find(|(own, _)| *own == heading).expect(heading).1.trim().split("\n\n")
}

fn sweep_all<T>(heading: &str, read: impl Fn(&str) -> T) {
    samples(heading).for_each(|sample| sweep(sample, |text| drop(read(text))));
}

/// Only the part of a command after `@@` is mutated.
#[test]
fn the_terminal_runs_and_completes_any_line() {
    let scenario = "name = 'x'\ntopic = [{ name = 't' }]\n[cluster]\nbrokers = 1\n\
                    configs = { 'offsets.topic.num.partitions' = '1', 'offsets.topic.replication.factor' = '1' }";
    let timeline = Timeline::new(course::scenario_from_text(scenario).expect("valid text"), ()).expect("a scenario");
    let snapshot = timeline.snapshot(0);
    let run = |line: &str| shell::Shell::default().run(&mut timeline.clone(), line);
    for sample in samples("terminal").flat_map(str::lines) {
        let sample = sample.replace("SERVER", "--bootstrap-server localhost:9092");
        let (kept, damaged) = sample.split_once("@@").unwrap_or(("", &sample));
        let intact = run(&format!("{kept}{damaged}"));
        assert_eq!(intact.exit, 0, "{sample}: {intact:?}");
        sweep(damaged, |text| {
            let line = format!("{kept}{text}");
            assert!((0..256).contains(&run(&line).exit));
            shell::Shell::default().complete(&snapshot, &line);
            kafka_tools::complete(&snapshot, &line);
            shell::without_secrets(&line);
        });
    }
}

#[test]
fn figures_are_highlighted_and_parsed() {
    sweep_all("figures", |text| {
        for line in text.lines() {
            assert_eq!(String::from_iter(figure::highlight(line, false).into_iter().map(|(_, piece)| piece)), line);
        }
        figure::parse(text)
    });
}

#[test]
fn keys_are_read() {
    sweep_all("keys", |text| {
        let mut parser = keylab::Parser::new(keylab::ParseOptions::default());
        (parser.feed(text.as_bytes()).and_then(|()| parser.finish()), partitioner::key_list::read(text))
    });
}

#[test]
fn lessons_are_read() {
    sweep_all("lessons", |text| (course::OwnLesson::read("lesson.toml", text.as_bytes()), course::html(text)));
}

#[test]
fn routes_are_parsed() {
    sweep("#/docs/api?section=a%26b%C3%A9&s=1.abc", |text| drop(routes::Location::parse(text).to_string()));
}

#[test]
fn units_are_parsed() {
    sweep_all("units", |text| {
        (
            units::parse_duration(text),
            units::parse_size(text),
            units::parse_count(text),
            units::parse_rate(text, 1),
            units::may_mean_bits(text),
        )
    });
}

#[test]
fn configs_and_settings_are_validated() {
    sweep("by_duration:P1DT1.1234567S", |text| drop(configs::validate_consumer("auto.offset.reset", text)));
    sweep("+0.5e-1", |text| drop(configs::validate_topic("min.cleanable.dirty.ratio", text)));
    sweep("0:1,1:2", |text| drop(configs::validate_topic("leader.replication.throttled.replicas", text)));
    for (name, value) in [("linger.ms", " 1.5e1"), ("batch.size", "0x10")] {
        sweep(value, |text| drop(configs::validate(ConfigLibrary::Librdkafka, name, text)));
    }
    for (name, value) in [("key_encoding", "avro-12"), ("compare", "version=3.9+4.3"), ("every", "5 ms")] {
        sweep(value, |text| drop(course::Settings::default().set(name, text)));
    }
}
