//! Tests that readers learn of each note whose target is not drawn.

use figure::{Figure, Note};
use player::figures::{self, FigureRun, LetteredSketch, left_out_warning};
use slices::at_once;

use crate::exercises::Learner;

const MISSING: &str = "note \"Copies the leader\" \"It lags.\"";

fn figure(text: &str) -> Figure {
    figure::parse_with_configs(&format!("{text}\n{MISSING}")).expect(text)
}

fn assert_only_missing(notes: &[Note]) {
    let warnings = Vec::from_iter(notes.iter().map(left_out_warning));
    assert_eq!(warnings, ["The picture does not show “Copies the leader”, so this note is left out: It lags."]);
}

#[test]
fn a_run_reports_the_note_that_check_warns_about() {
    let text = "replication until=5s\n1s p send orders a,b,c\nnote \"Follower\" \"Drawn\"";
    let run = FigureRun::new(&figure(text), &[]).expect("it compiles");
    assert_only_missing(&at_once(run.notes_left_out(&at_once(run.open()))));
    let problems = figures::check(&format!("{text}\n{MISSING}")).problems;
    let messages = Vec::from_iter(problems.iter().map(|problem| &problem.message));
    assert_eq!(messages, ["The picture does not draw \"Copies the leader\", so this note is left out."]);
}

#[test]
fn a_key_map_reports_its_missing_note() {
    let figure = figure("keys alice,bob\nnote alice \"Drawn\"");
    let map = figures::key_map(&figure, &[], None).expect("it compiles");
    assert_only_missing(&figures::notes_left_out_of_key_map(&map, &figure.words(None)));
}

#[test]
fn a_sketch_reports_its_missing_note() {
    let sketch = LetteredSketch::of(&figure("sketch\nbox shop\nnote shop \"Drawn\"")).expect("it is a sketch");
    assert_only_missing(&sketch.notes_left_out());
}

#[test]
fn an_exercise_reports_a_missing_note_only_after_the_answer() {
    let question = "group\ntopic orders partitions=3\ngroup A,B,C\nask \"How many are idle?\" idle=0 | 1\n10s D join";
    let mut learner = Learner::new(&format!("{question}\n{MISSING}"));
    assert_eq!(learner.watch().notes_left_out, []);
    assert_only_missing(&learner.answer("1").notes_left_out);
}
