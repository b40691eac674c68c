//! Every way of writing a lesson file plays in the same way.

use course::OwnLesson;
use player::{LessonRunner, Opening, Player, Severity, check_lesson};
use views::View;

use crate::support::scenario;

/// The fields that a shipped lesson must have, up to the first step's id.
const FULL: &str = "slug = 's'\ntitle = 'T'\ngroup = 'g'\nquestion = ''\nintro = ''\nfine_print = ''\ncode = []\n\
                    [[act]]\nid = 'a'\ntitle = 'Act {one}'\nscenario = 'grow-the-topic'\n[[act.step]]\nid = 'first'\n";
const SHORT: &str = "title = 'T'\n[[act]]\ntitle = 'a'\nscenario = 'grow-the-topic'\n[[act.step]]\n";

fn open(text: &str) -> (LessonRunner, Player) {
    let own = OwnLesson::read("mine", text.as_bytes());
    let opening = own.and_then(|own| Opening::of_own(&own, &|name| Ok(scenario(name)))).expect(text);
    LessonRunner::open(opening).expect(text)
}

/// The severity, line and hint of each problem.
fn problems(text: &str) -> Vec<(Severity, Option<usize>, String)> {
    let problems = check_lesson("mine", text.as_bytes(), &|name| Ok(scenario(name))).problems;
    problems.into_iter().map(|problem| (problem.severity, problem.line, problem.hint.unwrap_or_default())).collect()
}

#[test]
fn every_form_binds_its_text_opens_a_suiting_view_and_reports_a_typo() {
    let caption = "caption = 'It has {topic/events/partitions} partitions.'";
    let json = r#""step": [{ "caption": "It has {topic/events/partitions} partitions." }]"#;
    let inline = "scenario.topic = [{ name = 'events', partitions = 3 }]";
    let files = [
        format!("{SHORT}{caption}"),
        format!("{SHORT}{caption}\n[[act.step]]\nheading = 'Only this step has one'\ncaption = ''"),
        format!("title = 'T'\nscenario = 'grow-the-topic'\n[[act]]\n[[act.step]]\n{caption}"),
        format!("title = 'T'\nscenario = 'grow-the-topic'\n[[step]]\n{caption}"),
        format!("title = 'T'\n{inline}\n[[act]]\n[[act.step]]\n{caption}"),
        format!("scenario = 'eager-rebalance'\n{SHORT}{caption}"),
        format!(r#"{{ "title": "T", "act": [{{ "scenario": "grow-the-topic", {json} }}] }}"#),
        format!("{FULL}{caption}"),
        format!("{FULL}{caption}\n[[act.step]]\nid = 'second'\nheading = 'H'\ncaption = ''"),
    ];
    for text in files {
        let (runner, player) = open(&text);
        assert_eq!((&*runner.page(&player).text, player.view()), ("It has 3 partitions.", View::Topic), "{text}");
        assert_eq!(problems(&text), [], "{text}");
        let line = text.lines().position(|line| line.contains("It has")).map(|index| index + 1);
        let typo = (Severity::Error, line, "Did you mean \"topic/events/partitions\"?".to_owned());
        assert_eq!(problems(&text.replace("/partitions}", "/partitoins}")), [typo], "{text}");
    }
}

#[test]
fn a_field_or_panel_that_was_removed_is_an_error() {
    let step = format!("{FULL}caption = ''\n");
    let at_top = ["constant = []", "formerly_first = []"].map(|line| format!("{line}\n{step}"));
    let in_step = ["point_at = []", "asked_before = []", "later = ''", "action.open = ['shelf']"];
    let files = at_top.into_iter().chain(in_step.map(|line| format!("{step}{line}")));
    for (text, word) in files.zip(["constant", "formerly_first", "point_at", "asked_before", "later", "shelf"]) {
        let error = OwnLesson::read("mine", text.as_bytes()).expect_err(word);
        assert!(error.to_string().contains(word), "{error}");
    }
}

#[test]
fn json_and_act_titles_are_never_bindings() {
    let caption = r#"Send `{"a": {"b": 1}}`, `{}` or `{{"n": {topic/events/partitions} }}`."#;
    let text = format!("{SHORT}caption = '{caption}'\n[[act]]\ntitle = '{{b}}'\nscenario = 'grow-the-topic'");
    let (runner, player) = open(&text);
    let page = runner.page(&player);
    assert_eq!(page.text, r#"Send `{"a": {"b": 1}}`, `{}` or `{"n": 3 }`."#);
    assert_eq!((page.next.as_deref(), problems(&text)), (Some("Next: {b}"), Vec::new()));
}

#[test]
fn the_button_of_an_introduction_is_bound() {
    for (name, label, warnings) in [("topic/events/partitions", "Fill 3", 0), ("them", "Fill {them}", 1)] {
        let text = format!("{SHORT}caption = ''\naction.label = 'Fill {{{name}}}'");
        let (runner, player) = open(&text);
        assert_eq!(runner.page(&player).next.as_deref(), Some(label));
        let found: Vec<_> = problems(&text).into_iter().map(|(severity, line, _)| (severity, line)).collect();
        assert_eq!(found, vec![(Severity::Warning, Some(7)); warnings]);
    }
}

#[test]
fn a_caption_with_an_unknown_name_is_still_shown() {
    let text = format!("{FULL}caption = 'Name them orders-{{shard}}.'");
    let (runner, player) = open(&text);
    let page = runner.page(&player);
    assert_eq!((&*page.text, page.has_diverged), ("Name them orders-{shard}.", false));
    assert!(page.problem.is_some_and(|problem| problem.contains("{shard}")));
    assert!(problems(&text)[0].2.contains("{{ and }}"), "{:?}", problems(&text));
}
