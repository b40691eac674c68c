//! Tests that an embedded figure matches the run on screen.

use std::rc::Rc;

use course::Lesson;
use engine::Time;
use figure::script::Script;
use picture::{Action, ViewChange};
use player::{LessonRunner, Opening, Player};
use playground::embed::switches::{self, Kind, Offer};
use playground::embed::{Embed, figure_on_screen, scenario_for_file, whole_scenario};
use views::View;

use crate::Page;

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
    let (mut runner, mut player) = open("commit-in-two-phases", "epoch-bump");
    assert_eq!(
        attributes(&runner, &player).expect("it is valid"),
        "lesson=commit-in-two-phases lesson-act=commit step=epoch-bump"
    );
    runner.set(&mut player, "keys", "ann,bo").expect("it is valid");
    runner.perform(&mut player, &Action::View(ViewChange::Focus("orders".to_owned()))).expect("it is valid");
    player.set_view(View::Topic);
    player.seek(Time::from_millis(250));
    let expected =
        "lesson=commit-in-two-phases lesson-act=commit step=epoch-bump keys=ann,bo view=topic focus=orders t=0.25";
    assert_eq!(attributes(&runner, &player).expect("it is valid"), expected);
    runner.perform(&mut player, &views::click::run(&[engine::Command::KillBroker { broker: 1 }])).expect("it is valid");
    assert_eq!(attributes(&runner, &player), None, "only a link holds commands");
    let (mut runner, mut player) = open("commit-in-two-phases", "epoch-bump");
    runner.set(&mut player, "linger", "50 ms").expect("it is valid");
    assert_eq!(attributes(&runner, &player), None, "no attribute holds this setting");
}

#[test]
fn keys_stay_text_in_every_snippet() {
    let embed = Embed(vec![("view", "keys".to_owned()), ("keys", "a&b,\"c\",<d> é".to_owned())]);
    let attribute = "keys=\"a&amp;b,&quot;c&quot;,&lt;d> é\"";
    assert!(embed.element("https://x/").contains(attribute) && embed.react().contains(attribute));
}

#[test]
fn figure_text_keeps_its_lines_in_html_and_in_jsx() {
    let embed = Embed(vec![("figure", "topic\np send t a \"`${b}\\\"\n\ngroup A".to_owned())]);
    let html = "<div>\n<logarium-widget figure=\"topic\np send t a &quot;`${b}\\&quot;\n&#10;group A\">";
    assert!(embed.element("https://x/").contains(html), "{}", embed.element("https://x/"));
    let jsx = "figure={`topic\np send t a \"\\`\\${b}\\\\\"\n\ngroup A`}";
    assert!(embed.react().contains(jsx), "{}", embed.react());
}

#[test]
fn an_embedded_figure_opens_on_its_result() {
    let mut page = Page::example("order-story");
    page.click("producer:checkout", "Commit");
    page.player.seek(Time::from_millis(12_900));
    let first_line = |text: Result<String, String>| text.unwrap().lines().next().unwrap().to_owned();
    assert_eq!(first_line(figure_on_screen(&page.bench, &page.player)), "overview until=22s");
}

fn scripted(text: &str) -> Page {
    let page = Page::open(playground::Opening::of_script(Script { text: text.to_owned(), base: None }));
    assert_eq!(page.bench.problems(), [], "{text}");
    page
}

fn offers(text: &str) -> Vec<Offer> {
    switches::offers(text, &whole_scenario(&scripted(text).player))
}

/// Returns the brokers, logs and assignments after 20 s.
fn outcome(mut page: Page) -> String {
    page.player.seek(Time::from_millis(20_000));
    let state = page.state();
    let logs = Vec::from_iter(
        state.topics.iter().filter(|it| !it.is_internal).flat_map(|it| &it.partitions).map(|it| it.log_end_offset),
    );
    let owned = Vec::from_iter(state.consumers.iter().flat_map(|it| &it.membership).map(|it| &it.owned));
    format!("{:?} {logs:?} {owned:?}", Vec::from_iter(state.brokers.iter().map(|it| it.state)))
}

#[test]
fn a_switch_goes_on_the_line_that_decides_it_and_leaves_the_run_as_it_was() {
    use Kind::{Library, Partitions, Protocol};
    // Enabling the switch adds the text in brackets.
    for (kind, case) in [
        (Library, "overview\nproducer p[ client=java | librdkafka | sarama] # ours\n1s p send t a"),
        (Library, "overview\n1s p send t a,b every=1s[ client=java | librdkafka | sarama]\n3s p send t c"),
        (
            Library,
            "overview\n1s p send t a client=kafkajs\n2s p restart client=sarama[ | java | librdkafka]\n3s p restart acks=1\n6s p send t a,b,c",
        ),
        (Library, "overview\ntopic t\n[2s producer p client=java | librdkafka | sarama\n]2s p send t a; send t b"),
        (Library, "producer\n[producer p client=java | librdkafka | sarama\n]p send t a"),
        (Partitions, "overview\n2s topic t partitions=2[ | 4] replicas=3"),
        (Partitions, "overview\n[2s topic t partitions=3 | 6\n]2s p send t a"),
        (Partitions, "topic\ntopic t,u[ partitions=3 | 6]\np send t a"),
        (Partitions, "overview\ntopic t partitions=3\n5s t grow 4\n6s t grow 6[ | 12] # ours"),
        (Partitions, "overview\ntopic t\n1s p send t a every=1s\n5s t grow partitions=4[ | 8]"),
        (Partitions, "keys a,b partitions=4[ | 8]"),
        (Protocol, "overview\ntopic t\n2s group A,B name=g[ protocol=eager | cooperative | consumer]\n9s C join g"),
        (Protocol, "group\ntopic t\ngroup A,B assignor=roundrobin[ protocol=eager | cooperative | consumer]"),
        (Protocol, "overview\ntopic t\ngroup A,B name=g\n5s g restart protocol=consumer[ | eager | cooperative]"),
        (Protocol, "overview\ntopic t\n1s consumer A group=g[ protocol=eager | cooperative | consumer]\n2s B join g"),
        (
            Protocol,
            "overview\ntopic t\nconsumer A group=g\nconsumer B group=g[\ngroup name=g protocol=eager | cooperative | consumer]",
        ),
    ] {
        let offer = |text: &str| offers(text).into_iter().find(|it| it.kind == kind).expect(case);
        let plain: String = case.split(['[', ']']).step_by(2).collect();
        let ticked = offer(&plain).set(&plain, true).expect(case);
        assert_eq!(ticked.trim_end(), case.replace(['[', ']'], ""));
        let runs = [0, 1].map(|choice| figure::parse(&ticked).expect(case).compile(&[choice]).expect(case).runs);
        assert!(offer(&ticked).is_on && runs[0] != runs[1], "{case}");
        let unticked = offer(&ticked).set(&ticked, false).expect(case);
        assert!(!unticked.contains('|'), "{unticked}");
        for text in [ticked, unticked] {
            assert_eq!(outcome(scripted(&text)), outcome(scripted(&plain)), "{text}");
        }
    }
}

#[test]
fn switches_keep_to_the_limits_of_a_figure_and_leave_a_comparison_alone() {
    let mut text = "overview\ntopic a\ntopic b\ntopic c\ntopic d\ntopic e\ntopic f partitions=1 vs 2".to_owned();
    for index in 0..4 {
        text = offers(&text)[index].set(&text, true).unwrap();
    }
    let [first, _, _, _, fifth] = &offers(&text)[..] else { panic!("{:?}", offers(&text)) };
    assert_eq!(fifth.set(&text, true).unwrap_err(), "A figure can have at most 4 switches.");
    assert!(first.set_value(&text, "12", true).unwrap().contains("a partitions=3 | 6 | 12\n"));
    assert_eq!(first.set_value(&text, "3", false).unwrap(), text);
}

#[test]
fn a_scenario_file_holds_everything_that_was_built() {
    let mut page = Page::open(playground::Opening::empty());
    for line in
        ["topic t partitions=2", "p send t a,b,c every=1s", "group A,B name=g topics=t", "broker 4", "broker-2 stop"]
    {
        page.bench.make(&mut page.player, line).unwrap();
        page.finish();
        page.wait(1);
    }
    let (whole, expected) = (scenario_for_file(&page.player), outcome(page));
    for file in [course::scenario_to_toml(&whole), course::scenario_to_json(&whole)] {
        assert_eq!(outcome(Page::open(playground::Opening::new(course::scenario_from_text(&file).unwrap()))), expected);
    }
}

#[test]
fn a_scenario_file_keeps_a_position_within_an_instant() {
    let page = scripted("overview\ntopic t\np send t a every=1s\n2s+0 p crash\n3s broker-2 crash");
    let script = scenario_for_file(&page.player).script;
    let position_at = |micros: u64| script.iter().find(|entry| entry.at.0 == micros).unwrap().after_entries;
    assert_eq!([2_000_000, 3_000_000].map(position_at), [Some(0), None]);
}

#[test]
fn every_example_is_embedded_with_each_of_its_switches() {
    for example in playground::examples::EXAMPLES.iter() {
        let mut page = Page::example(example.id);
        let text = page.bench.script().text.clone();
        let offers = switches::offers(&text, &whole_scenario(&page.player));
        for offer in offers.iter().filter(|offer| offer.obstacle.is_none()) {
            page.bench.edit(&mut page.player, offer.set(&text, true).unwrap());
            page.finish();
            let embedded = figure_on_screen(&page.bench, &page.player).unwrap();
            let figure = figure::parse(&embedded).expect(&embedded);
            assert_eq!(figure.switches()[0].values, offer.values);
            (1..offer.values.len()).for_each(|choice| drop(figure.compile(&[choice]).expect(&embedded)));
        }
    }
}

#[test]
fn every_proposed_value_moves_a_key() {
    let places = |text: &str, choice: usize| {
        let scenario = figure::parse(text).unwrap().compile(&[choice]).unwrap().runs.remove(0).scenario;
        let mut simulation = engine::Simulation::new(&scenario).unwrap();
        simulation.run_until(Time::from_millis(9_000), &mut Vec::new());
        let topics = simulation.snapshot(0).topics;
        topics.iter().find(|it| &*it.name == "t").unwrap().partitions.iter().position(|it| it.log_end_offset > 0)
    };
    for key in ["alice", "bob", "carol", "dave", "erin", "frank", "7 encoding=int32"] {
        for pace in ["", "every=1s"] {
            let text = format!("overview\n1s topic t partitions=3\n2s p send t {key} {pace}");
            for offer in offers(&text) {
                assert_eq!(offer.obstacle, None, "{text}");
                let ticked = offer.set(&text, true).unwrap();
                assert!(
                    (1..offer.values.len()).all(|choice| places(&ticked, choice) != places(&ticked, 0)),
                    "{ticked}"
                );
            }
        }
    }
}

#[test]
fn a_switch_that_would_move_no_key_says_so() {
    for (lines, kind, obstacle) in [
        ("topic t partitions=1\n1s p send t a,b,c", Kind::Library, Some("No library moves a key")),
        ("topic t\n1s p send t every=1s", Kind::Library, Some("It sends no keys")),
        ("topic t\n1s p send t-1 a", Kind::Library, Some("It sends no keys")),
        ("topic t\n1s p send t a\n5s t grow 6", Kind::Partitions, Some("No count moves a key")),
        ("topic t\ngroup A,B", Kind::Partitions, None),
    ] {
        let offer = offers(&format!("overview\n{lines}")).into_iter().find(|it| it.kind == kind).unwrap();
        assert_eq!((offer.obstacle, offer.values.len() > 1), (obstacle, obstacle.is_none()), "{lines}");
    }
}
