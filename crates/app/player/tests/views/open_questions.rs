//! Until the learner has answered, an exercise shows only what is true, and nothing that is written below the question.

use picture::{Picture, Size};
use player::figures::Still;

use crate::exercises::{Learner, words};

const SIZE: Size = Size::new(900.0, 500.0);

fn figure(lines: &str) -> String {
    lines.replace(" / ", "\n")
}

/// Returns the text that a picture draws, and the text that it has for screen readers.
fn all_text(picture: &Picture) -> String {
    let labels = picture.items.iter().filter_map(|item| item.label.clone());
    Vec::from_iter(words(picture).into_iter().chain(labels).chain([picture.summary.clone()])).join("\n")
}

fn on_screen(learner: &mut Learner) -> String {
    let caption = learner.watch().caption.unwrap_or_default();
    learner.player.tick(5_000_000);
    format!("{}\n{caption}", all_text(&learner.player.picture(SIZE).expect("the view is loaded")))
}

fn saved(text: &str) -> String {
    all_text(&Still::new(text, None, None).expect("the figure is valid").picture(SIZE.width, None))
}

#[test]
fn nothing_below_a_question_or_a_goal_shows_before_it_is_answered() {
    let setup = "group / topic t partitions=1 vs 2 / group A,B";
    let tasks = [
        r#"ask "How many?" members=2 | 3 / C join"#,
        r#"ask "How many?" / right "3" / wrong "2" / C join"#,
        r#"goal "How many?" / C join / expect members=3"#,
    ];
    let lines =
        ["caption Secret", "title Secret", "heading \"Secret\"", "note A \"Secret\"", "sides \"Secret\", \"B\""];
    for (task, line) in tasks.into_iter().flat_map(|task| lines.map(|line| (task, line))) {
        let text = figure(&format!("{setup} / {task} / {line}"));
        let mut learner = Learner::new(&text);
        assert!(!on_screen(&mut learner).contains("Secret") && !saved(&text).contains("Secret"), "{text}");
        assert_eq!(figure::parse(&text).unwrap().title().as_deref(), Some("How many?"), "{text}");
        if task.starts_with("ask") {
            learner.answer("3");
        } else {
            learner.next();
        }
        assert!(on_screen(&mut learner).contains("Secret"), "{text}");
    }
}

#[test]
fn a_step_has_its_own_caption_or_else_that_of_the_figure() {
    let text = figure(r#"topic / caption All / step "1" / p send t a / step "2" / caption Second / step "3""#);
    let mut learner = Learner::new(&text);
    let captions = [learner.watch(), learner.next(), learner.next()].map(|page| page.caption.unwrap());
    assert_eq!(captions, ["All", "Second", "All"]);
}

#[test]
fn the_producer_view_shows_the_key_that_is_asked_about_and_invents_no_record() {
    for (task, key) in [
        (r#"ask "Where?" key/alice/partition=0 | 1 | 2 / p send t alice"#, "alice"),
        (r#"ask "Where?" partition=0 | 1 | 2 / p send t alice"#, "alice"),
        (r#"ask "Where?" key/alice/partition=0 | 1 | 2 / q send t bob / p send t alice"#, "?"),
        (r#"ask "Where?" / right "Here" / wrong "There" / p send t alice"#, "?"),
        (r#"goal "Send it." / p send t alice / expect producer/p/acknowledged=1"#, "?"),
    ] {
        let text = figure(&format!("producer / topic t partitions=3 / {task}"));
        for shown in [on_screen(&mut Learner::new(&text)), saved(&text)] {
            assert!(shown.contains(&format!("Key: {key}\n")) && shown.contains("mod 3 = ?"), "{text}\n{shown}");
            assert!(["no key", "without a key", "Sticky", "null"].iter().all(|it| !shown.contains(it)), "{shown}");
        }
    }
}

#[test]
fn a_picture_that_has_the_key_in_its_partition_is_hidden() {
    for view in ["producer", "topic", "overview"] {
        for (earlier, is_hidden) in [("alice", true), ("dave", false)] {
            let question = r#"ask "Where?" key/alice/partition=0 | 1 | 2 / p send t alice"#;
            let text = figure(&format!("{view} / topic t partitions=3 / p send t {earlier} / {question}"));
            assert_eq!(Learner::new(&text).watch().hides_picture, is_hidden, "{text}");
        }
    }
}

#[test]
fn a_question_without_actions_shows_the_failure_that_it_is_about() {
    let leader =
        figure(r#"cluster / topic t partitions=1 / 5s broker-1 crash / ask "?" partition/t-0/leader=1 | 2 | 3"#);
    let mut learner = Learner::new(&leader);
    assert!(!learner.watch().hides_picture);
    let state = learner.player.snapshot(0, 0);
    assert_eq!(state.brokers[0].state, engine::snapshot::BrokerState::Stopped);
    assert_eq!(state.topics[0].partitions[0].leader, Some(1), "the election would give the answer away");
    assert_eq!(learner.answer("2").feedback.is_good, Some(true));

    let owner = figure(r#"group / topic t partitions=2 / group A,B / 10s B crash / ask "?" partition/t-1/owner=A | B"#);
    let mut learner = Learner::new(&owner);
    assert!(!learner.watch().hides_picture);
    assert_eq!(learner.player.snapshot(0, 0).consumers[1].process, engine::snapshot::ClientProcess::Crashed);
}

#[test]
fn a_question_without_actions_hides_a_picture_that_shows_the_answer_or_a_wrong_choice() {
    for lines in [
        r#"cluster / topic t partitions=1 / 5s broker-1 stop / ask "?" partition/t-0/leader=1 | 2"#,
        r#"cluster / topic t partitions=1 / 5s broker-1 crash / 6s broker-1 start / ask "?" partition/t-0/leader=1 | 2"#,
        r#"group / topic t / group A,B / 10s B crash / ask "?" members=1 | 2"#,
        r#"group / topic t / group A,B / 10s C join / ask "?" members=2 | 3"#,
        r#"group / topic t partitions=2 / group A,B / ask "?" partition/t-1/owner=A | B | none"#,
        r#"topic / p send t a / ask "?" producer/p/acknowledged=0 | 1"#,
        r#"topic / step "Sent" / p send t every=3s count=1 / ask "?" producer/p/acknowledged=yes | no"#,
    ] {
        let text = figure(lines);
        let mut learner = Learner::new(&text);
        let page = if learner.watch().is_asking { learner.watch() } else { learner.next() };
        assert!(page.is_asking && page.hides_picture, "{text}");
        assert!(saved(&text).contains("The picture is hidden"), "{text}");
    }
}
