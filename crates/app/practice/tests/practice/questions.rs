//! The computed answer of every question, and how answers are scored.

use practice::Quiz;

use crate::{catalog, item, show};

/// What each question of an item computes, separated by ` | `.
const ANSWERS: [(&str, &str); 38] = [
    ("A1", "5 | 15 | 20"),
    ("A2", "19"),
    ("A3", "50.3 | pay, cart"),
    ("A4", "2 | 3 | 0 | 0"),
    ("A5", "3 | 6"),
    ("A6", "7 | librdkafka-murmur2_random"),
    ("A7", "40 | 0"),
    ("A8", "6"),
    ("A9", "43 | Stable; 0"),
    ("A10", "ok | CommitFailedException"),
    ("A11", "yes | yes | orders-0, orders-1"),
    ("A12", "3 | 45"),
    ("A13", "2 | 1; 1 | 2"),
    ("A14", "none | a1, b1"),
    ("A15", "aborted | 2 | 1"),
    ("A16", "aborted | ProducerFencedException | 2"),
    ("A17", "6 | 4 | 6"),
    ("D1", "120"),
    ("D2", "6 | 0"),
    ("D3", "1 | 3 | a1"),
    ("D4", "6, 3 | 5, 4"),
    ("D5", "orders-0, orders-1, orders-2 | orders-3, orders-4, orders-5"),
    ("D6", "user-2, user-5, user-6 | none | user-2, user-6"),
    ("D7", "32767"),
    ("D8", "ok | ProducerFencedException"),
    ("D9", "InvalidTxnStateException | ok; 1"),
    ("D10", "1; 0 | 1; 1"),
    ("D11", "64"),
    ("D12", "48.8"),
    ("D13", "0, 1, 2, 3, 4, 5; 25.3"),
    ("D14", "orders-2"),
    ("D15", "4 | 1"),
    ("D16", "129630"),
    ("D17", "cooperative-sticky; 6"),
    ("D18", "0; 3; 3"),
    ("D19", "2000"),
    ("D20", "2"),
    ("D21", "43; 120"),
];

/// Gives up on each question, and returns what was computed.
fn computed(id: &str) -> Result<String, engine::InputError> {
    let (mut quiz, mut answers) = (Quiz::new(item(id)), Vec::new());
    while quiz.result().is_none() {
        quiz.advance();
        let verdict = quiz.answer(None)?.clone();
        let choices = &quiz.question().choices;
        let is_offered = choices.iter().any(|choice| choice.1 == verdict.correct);
        let can_be_given = is_offered || (choices.is_empty() && verdict.correct.parse::<u64>().is_ok());
        answers.push(if can_be_given { verdict.computed } else { format!("{} (cannot be given)", verdict.computed) });
        assert!(!verdict.explanation.contains('{'), "{id}: {}", verdict.explanation);
        if let Some(playback) = quiz.playback()? {
            assert!(show(&playback).1.is_playing(), "{id} plays its answer");
        }
    }
    Ok(answers.join(" | "))
}

#[test]
fn every_question_has_its_known_answer() {
    let catalog = catalog();
    let asked = catalog.entries().map(|(_, entry)| entry.id.as_str()).filter(|id| !item(id).questions.is_empty());
    assert_eq!(asked.collect::<Vec<_>>(), ANSWERS.map(|(id, _)| id));
    let differs = |(id, known): &(&str, &str)| {
        let found = computed(id).unwrap_or_else(|error| error.to_string());
        (found != *known).then(|| format!("{id} is {found}, not {known}"))
    };
    let wrong: Vec<_> = ANSWERS.iter().filter_map(differs).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn an_item_is_solved_only_if_every_first_answer_is_right() {
    for (answers, result) in [([" 3 ", "6"], true), (["6", "6"], false)] {
        let mut quiz = Quiz::new(item("A5"));
        assert!(quiz.answer(Some("three")).is_err() && quiz.verdict().is_none());
        for answer in answers {
            quiz.advance();
            assert_eq!(quiz.result(), None);
            let verdict = quiz.answer(Some(answer)).expect("a number").clone();
            assert_eq!(quiz.answer(Some(&verdict.correct)), Ok(&verdict));
        }
        assert_eq!(quiz.result(), Some(result));
    }
}

#[test]
fn an_open_question_waits_before_its_answer() {
    let mut quiz = Quiz::new(item("A8"));
    let (_, player) = show(&quiz.playback().expect("it is valid").expect("it has a picture"));
    assert_eq!((player.is_playing(), player.now().millis()), (false, 15_000));
    assert!(quiz.answer(Some("6")).expect("a number").is_right);
}
