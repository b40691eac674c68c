//! "Embed" keeps what is on screen.

use std::rc::Rc;

use course::Lesson;
use engine::Time;
use picture::Action;
use player::{LessonRunner, Opening, Player};
use playground::embed::Embed;
use views::View;

fn open(slug: &str, step: &str) -> (LessonRunner, Player) {
    let read = |path: String| {
        std::fs::read_to_string(format!("{}/../../../static/{path}.toml", env!("CARGO_MANIFEST_DIR")))
            .expect("it is valid")
    };
    let lesson = Rc::new(Lesson::from_toml(&read(format!("lessons/{slug}"))).expect("it is valid"));
    let scenario = |name: &str| {
        (name.to_owned(), course::scenario_from_text(&read(format!("scenarios/{name}"))).expect("it is valid"))
    };
    let scenarios = lesson.scenarios().into_iter().map(scenario).collect();
    LessonRunner::open(Opening { step: Some(step.to_owned()), ..Opening::new(lesson, scenarios) }).expect("it is valid")
}

fn attributes(runner: &LessonRunner, player: &Player) -> Option<String> {
    let Embed(attributes) = Embed::of_lesson(runner, player)?;
    Some(attributes.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" "))
}

#[test]
fn a_lesson_gets_readable_attributes_for_as_long_as_they_show_the_same() {
    let (mut runner, mut player) = open("commit-in-two-phases", "prepare");
    assert_eq!(
        attributes(&runner, &player).expect("it is valid"),
        "lesson=commit-in-two-phases lesson-act=markers step=prepare"
    );
    runner.set(&mut player, "keys", "ann,bo").expect("it is valid");
    runner.perform(&mut player, &Action::Focus("orders".to_owned())).expect("it is valid");
    player.set_view(View::Topic);
    player.seek(Time::from_millis(250));
    let expected =
        "lesson=commit-in-two-phases lesson-act=markers step=prepare keys=ann,bo view=topic focus=orders t=0.25";
    assert_eq!(attributes(&runner, &player).expect("it is valid"), expected);
    runner.perform(&mut player, &Action::Run(r#"[{"do":"kill_broker","broker":1}]"#.to_owned())).expect("it is valid");
    assert_eq!(attributes(&runner, &player), None, "only a link holds commands");
    let (mut runner, mut player) = open("commit-in-two-phases", "prepare");
    runner.set(&mut player, "linger", "50 ms").expect("it is valid");
    assert_eq!(attributes(&runner, &player), None, "no attribute holds this setting");
}

#[test]
fn keys_stay_text_in_every_snippet() {
    let embed = Embed(vec![("view", "keys".to_owned()), ("keys", "a&b,\"c\",<d> é".to_owned())]);
    let attribute = "keys=\"a&amp;b,&quot;c&quot;,&lt;d> é\"";
    assert!(embed.element("https://x/").contains(attribute) && embed.react().contains(attribute));
    let query = "keys=a%26b,%22c%22,%3Cd%3E+%C3%A9&";
    assert!(embed.jupyter("https://x/").contains(&format!("\"https://x/frame.html?view=keys&{query}")));
    let frame = embed.frame("https://x/", "\"Keys\"");
    assert!(
        frame.starts_with("<iframe title=\"&quot;Keys&quot;\" width=\"640\" height=\"402\"") && frame.contains(query)
    );
}
