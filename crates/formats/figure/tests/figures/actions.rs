//! Every verb and declaration has its effect. Each figure in `actions.txt` states that in its `expect` line.

use crate::{assert_hold, check, compile};

pub fn figures() -> impl Iterator<Item = &'static str> {
    include_str!("actions.txt").split("\n\n")
}

#[test]
fn each_figure_meets_its_expectations() {
    assert!(figures().all(|text| text.contains("\nexpect ")));
    assert_hold(figures());
}

#[test]
fn an_action_waits_for_the_one_before_it() {
    let compiled = compile("topic\nproducer p linger.ms=2s\n1s p send t a; wait 5s; crash\n2s broker-3 crash", &[]);
    let times = compiled.runs[0].scenario.script.iter().map(|entry| entry.at.millis());
    assert_eq!(times.take(2).collect::<Vec<_>>(), [1_000, 2_000]);
    assert!(compiled.runs[0].scenario.script[2].at.millis() > 8_000);
}

#[test]
fn a_timeline_is_about_its_actions_and_what_is_compared() {
    let compiled = compile("timeline\ngroup A,B membership=dynamic vs static\nB restart", &[]);
    assert_eq!((compiled.from.millis(), compiled.look.headline.as_deref()), (8_000, Some("stopped")));
}

#[test]
fn long_logs_are_drawn_to_scale() {
    let focus = |options| compile(&format!("topic\np send t a,b {options}"), &[]).look.focus;
    assert_eq!(["count=9", "rate=5/s"].map(focus), [None, Some("t:whole".to_owned())]);
}

#[test]
fn each_side_has_the_values_of_its_own_run() {
    static SECTION: values::Section = values::Section {
        rows: &[values::Row {
            name: "others",
            read: |scene, _| Some((scene.run().snapshot.consumers.len() - 1).into()),
        }],
        ..values::Section::GENERAL
    };
    let check = |expected: &str| {
        let figure = figure::parse(&format!("timeline\ngroup members=1 vs 2\nexpect others={expected}")).unwrap();
        figure.check(&SECTION).is_ok()
    };
    assert_eq!(["0 vs 1", "1 vs 0", "0"].map(check), [true, false, false]);
}

#[test]
fn switches_combine_with_each_other_and_with_vs() {
    let text = "topic\ntopic a partitions=1|2\ntopic b partitions=3|4\ntopic c partitions=5 vs 6";
    let figure = figure::parse(text).unwrap();
    assert_eq!(Vec::from_iter(figure.switches().iter().map(|it| &it.label)), ["Partitions (a)", "Partitions (b)"]);
    let runs = compile(text, &[1, 1]).runs;
    let counts = runs.iter().flat_map(|run| &run.scenario.topics).map(|it| it.assignment.as_ref().unwrap().len());
    assert_eq!(Vec::from_iter(counts), [2, 4, 5, 2, 4, 6]);
    assert!(figure.compile(&[2]).is_err() && figure.compile(&[0, 0, 1]).is_err());
}

#[test]
fn words_and_expectations_change_neither_the_layers_nor_the_end() {
    for cast in ["group A", "group A\np send t a", "consumer A group=g offset=1\nconsumer B group=h offset=2"] {
        let shown = |line: &str| {
            let compiled = compile(&format!("topic\ntopic t records=3\n{cast}\n{line}"), &[]);
            (compiled.look.layers, compiled.until)
        };
        assert_eq!(shown("heading \"Offsets and lag\""), shown("heading \"偏移量与延迟\""), "{cast}");
        assert_eq!(shown("expect lost=0"), shown(""), "{cast}");
    }
}

#[test]
fn a_rewind_before_a_member_has_partitions_gets_a_warning() {
    let warnings =
        |time: &str| check(&format!("topic until=8s\ntopic t partitions=1\ngroup A,B\n{time} A,B rewind")).unwrap();
    assert!(warnings("0s")[0].message.contains("has no effect"));
    assert_eq!(warnings("7s"), []);
}

#[test]
fn a_seek_to_either_end_works_right_after_assign() {
    assert_hold([
        "topic until=2s\ntopic t records=6\nconsumer A assign=t-0 reset=latest\n0s A rewind\nexpect consumer/A/read_count=6",
        "topic until=2s\ntopic t records=6\nconsumer A assign=t\n0s A seek-to-end\nexpect consumer/A/read_count=0",
    ]);
}

#[test]
fn a_figure_ends_after_a_slowed_broker_has_handled_a_retry() {
    assert_hold(["sequence\nproducer p idempotence=off request.timeout.ms=1s retries=1\n\
        1s broker-1 slow-down 3s | 20s\n2s p send t a\nexpect duplicated=1 | 1"]);
}
