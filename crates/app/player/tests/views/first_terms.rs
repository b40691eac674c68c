//! Tests that the pictures of the first lessons use a term only after a step has explained it.

use player::FORMATS;

use crate::group::{look, words};
use crate::support::{LAPTOP, at_step, frames, opening};

/// Each word, with the step that explains it.
const TERMS: [(&str, &str); 8] = [
    ("producer", "what-is-kafka/written"),
    ("consumer", "what-is-kafka/charged"),
    ("polling", "what-is-kafka/charged"),
    ("record", "what-is-kafka/shipped"),
    ("topic", "what-is-kafka/outage"),
    ("partition", "what-is-kafka/spread"),
    ("p0", "what-is-kafka/spread"),
    ("lag", "partitions-and-offsets/own-offsets"),
];

#[test]
fn a_picture_uses_no_term_before_the_step_that_explains_it() {
    let mut steps = Vec::new();
    for slug in ["what-is-kafka", "log-not-queue", "partitions-and-offsets"] {
        let lesson = opening(slug).lesson;
        let main_path = lesson.acts.iter().filter(|act| !act.deeper).flat_map(|act| &act.steps);
        steps.extend(main_path.map(|step| format!("{slug}/{}", step.id)));
    }
    let says = |address: &str, term: &str| {
        let (slug, step) = address.split_once('/').unwrap();
        let mut player = at_step(slug, step).1;
        let lines = FORMATS.iter().flat_map(|format| words(&look(&mut player, format.size)));
        lines.into_iter().any(|line| line.to_lowercase().contains(term))
    };
    for (term, explained_at) in TERMS {
        let mut earlier = steps.iter().take_while(|step| *step != explained_at);
        assert_eq!(earlier.find(|step| says(step, term)), None, "{term}");
    }
    assert!(says("what-is-kafka/outage", "topic") && says("what-is-kafka/spread", "p0"));
}

#[test]
fn the_details_switch_brings_back_every_term() {
    let mut player = at_step("what-is-kafka", "problem").1;
    let mut subject = player.subject().clone();
    subject.options.shows_details = true;
    player.set_subject(subject);
    assert!(words(&look(&mut player, LAPTOP)).contains(&"P0".to_owned()));
}

#[test]
fn the_first_goal_says_nothing_of_records_whichever_consumer_is_resumed() {
    for consumer in ["billing", "shipping"] {
        let (mut runner, mut player) = at_step("what-is-kafka", "written");
        runner.advance(&mut player);
        runner.press(&mut player, &format!("resume-polling@consumer:{consumer}")).expect("it is offered");
        for frame in frames(&mut player, LAPTOP) {
            assert_eq!(words(&frame).into_iter().find(|line| line.to_lowercase().contains("record")), None);
        }
    }
}
