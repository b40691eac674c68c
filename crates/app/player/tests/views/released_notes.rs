//! Tests notes on words that only earlier releases drew. Blank lines separate the figures in `released_notes.txt`.
//!
//! `+ WORDS` means that a note on the words is drawn. `- WORDS` means that the note is left out with a warning.

use messages::Language;
use picture::Picture;
use player::figures::{self, Still};

const COLUMN: f32 = 640.0;

fn with_note(figure: &str, target: &str) -> String {
    format!("{figure}\nnote \"{target}\" \"Look here\"")
}

fn picture(text: &str, language: Language) -> Picture {
    let mut still = Still::new(text, None, None).unwrap_or_else(|error| panic!("{text}\n{}", error.message));
    still.set_language(language);
    still.picture(COLUMN, None)
}

fn is_left_out(text: &str) -> bool {
    figures::check(text).problems.iter().any(|problem| problem.message.contains("this note is left out"))
}

/// Returns each figure with the notes that start with `sign`.
fn cases(sign: &str) -> Vec<(String, &'static str)> {
    let mut cases = Vec::new();
    for case in include_str!("released_notes.txt").trim().split("\n\n") {
        let figure = Vec::from_iter(case.lines().filter(|line| !line.starts_with(['+', '-']))).join("\n");
        cases.extend(case.lines().filter_map(|line| Some((figure.clone(), line.strip_prefix(sign)?))));
    }
    cases
}

#[test]
fn a_note_on_released_words_is_drawn_without_a_warning_in_every_language() {
    for (figure, target) in cases("+ ") {
        let text = with_note(&figure, target);
        assert!(!is_left_out(&text), "{text}");
        for language in [Language::ENGLISH, catalog::pseudo()] {
            assert!(picture(&text, language).item("figure-note:0").is_some(), "in {language:?}:\n{text}");
        }
    }
}

#[test]
fn a_note_is_left_out_if_the_earlier_release_would_not_have_drawn_its_words() {
    for (figure, target) in cases("- ") {
        let text = with_note(&figure, target);
        assert!(is_left_out(&text), "{text}");
    }
}

#[test]
fn a_note_on_released_words_points_where_a_note_on_todays_words_does() {
    let note = |target: &str| {
        let picture = picture(&with_note("replication until=5s\n1s p send t a,b,c", target), Language::ENGLISH);
        picture.item("figure-note:0").expect("the note is drawn").parts.clone()
    };
    assert_eq!(note("Copies the leader"), note("Follows the leader"));
    assert_ne!(note("Copies the leader"), note("Takes the writes"));
}
