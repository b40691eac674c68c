//! Every way of writing a lesson file plays in the same way, and a file of the first release is converted to it.

use course::{OwnLesson, Panel, Step};
use engine::Time;
use player::{LessonRunner, Opening, Player, Severity, check_lesson};
use views::View;

use crate::support::scenario;

/// The fields that the first release required, up to the first step's id.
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
fn one_later_field_makes_a_file_current() {
    let file = format!("{FULL}caption = '{{controller}}'\n");
    let files =
        [format!("takeaway = ''\n{file}"), format!("{file}view = 'topic'"), format!("{file}action.instant = true")];
    for text in files {
        let (runner, player) = open(&text);
        assert!(runner.page(&player).text.parse::<u32>().is_ok(), "{text}");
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
fn a_file_of_the_first_release_keeps_its_view_heading_and_braces() {
    let caption = r#"orders-{shard}, {"a":{"b":1}}, {{twice}} } {"#;
    let action = "action = { label = 'Send {it}', run_to = '1 s' }\npoint_at = ['partition:events-2']";
    let text = format!("{FULL}caption = '{caption}'\n{action}");
    let (mut runner, mut player) = open(&text);
    assert_eq!(runner.page(&player).next.as_deref(), Some("Send {it}"));
    runner.advance(&mut player);
    let page = runner.page(&player);
    assert_eq!((&*page.heading, &*page.text, player.view()), ("Act {one}", caption, View::Cluster));
    assert_eq!(player.subject().pointed, ["partition:events-2"]);
    assert!(matches!(problems(&text)[..], [(Severity::Warning, Some(14), _)]), "{:?}", problems(&text));
    player.seek(Time::from_millis(2_000));
    assert!(runner.page(&player).has_diverged, "it plays like any other lesson");
}

#[test]
fn a_file_of_the_first_release_keeps_its_panels_open() {
    let actions = ["console = 'echo'", "run_to = '1 s'", "open = ['residue-wheel', 'shelf']", "run_to = '2 s'"];
    let mut text = FULL.replace("[[act.step]]", "panels = ['counter']\n[[act.step]]") + "caption = ''\n";
    for (id, action) in actions.iter().enumerate() {
        text += &format!("[[act.step]]\nid = '{id}'\ncaption = ''\naction.{action}\n");
    }
    let (runner, _) = open(&text);
    assert_eq!(runner.step().map(|step| &*step.id), Some("first"));
    let steps = &runner.act().steps;
    let panels: Vec<_> = steps.iter().filter_map(Step::panel).collect();
    assert_eq!(panels, [Panel::Counter, Panel::Terminal, Panel::Terminal, Panel::ResidueWheel, Panel::ResidueWheel]);
    assert_eq!(steps[4].view.as_deref(), Some("storage"));
}

#[test]
fn a_caption_with_an_unknown_name_is_still_shown() {
    let text = format!("{SHORT}caption = 'Name them orders-{{shard}}.'");
    let (runner, player) = open(&text);
    let page = runner.page(&player);
    assert_eq!((&*page.text, page.has_diverged), ("Name them orders-{shard}.", false));
    assert!(page.problem.is_some_and(|problem| problem.contains("{shard}")));
    assert!(problems(&text)[0].2.contains("{{ and }}"), "{:?}", problems(&text));
}
