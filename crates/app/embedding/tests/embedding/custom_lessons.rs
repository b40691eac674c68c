//! A teacher's lesson from its file to a widget: mistakes, controls, and opening on the result.

use embedding::options::Options;
use embedding::settings;
use engine::Time;
use player::{LessonRunner, Opening, Player};
use views::View;

const PRODUCER: &str = "title = 'T'\nview = 'producer'\nscenario.choices = { protocol = 'a' }\n\
    scenario.topic = [{ name = 't', partitions = 3 }]\nscenario.producer = [{ name = 'p' }]\n\
    control = [{ setting = 'partitions', label = 'P', choices = [3, 6] }, \
    { setting = 'client', label = 'C', choices = ['java', 'librdkafka'] }, \
    { setting = 'choice.protocol', label = 'X', choices = ['a'] }]\n\
    [[step]]\ncaption = ''\naction.run_to = '2 s'\n\
    action.commands = [{ do = 'send', producer = 'p', topic = 't', key = 'a', value = 'v' }]\n";
const GROUP: &str = "title = 'T'\nscenario = \"\"\"\ntimeline\ntopic orders partitions=6\ngroup A,B\n8s B join\n\"\"\"\n\
    [[step]]\ncaption = '{consumer/B/owned_count} owned, {run1.moved} moved'\naction = { run_to = '20 s', instant = true }";

fn open(text: &str, attributes: &[(&str, &str)]) -> (LessonRunner, Player, Options) {
    let attributes = attributes.iter().chain(&[("lesson", "t")]).map(|(name, it)| (name.to_string(), it.to_string()));
    let (options, problems) = Options::read(&attributes.collect(), |text| text.parse().ok());
    assert_eq!(problems, []);
    let own = player::read_own("t.toml", text.as_bytes()).expect("the file is valid");
    let mut opening = Opening::of_own(&own, &|_| unreachable!()).expect("the lesson is valid");
    opening.step = options.time.and_then(|time| opening.step_at(time));
    opening.adjustable = settings::adjustable(&opening, &options);
    let (runner, player) = LessonRunner::open(opening).expect("it opens");
    (runner, player, options)
}

#[track_caller]
fn check(text: &str, expected: &[(usize, &str)]) {
    let found = player::check_lesson("t.toml", text.as_bytes(), &|_| unreachable!()).problems;
    assert_eq!(found.len(), expected.len(), "{found:?}");
    for (problem, (line, words)) in found.iter().zip(expected) {
        assert!(problem.line == Some(*line) && format!("{problem:?}").contains(words), "{found:?}");
    }
}

#[test]
fn declared_controls_appear_with_their_own_choices() {
    let shown = |attributes: &[(&str, &str)]| {
        let (runner, player, options) = open(PRODUCER, attributes);
        let row = settings::rows(&runner, &player, &options).0;
        Vec::from_iter(row.iter().map(|control| format!("{}{}", control.label, control.choices.len())))
    };
    assert_eq!(shown(&[]), ["P2", "C2", "X1"]);
    for name in ["choice.protocol", "protocol", "choice"] {
        assert_eq!(shown(&[("controls", name)]), ["X1"]);
        assert_eq!(shown(&[("lock", name)]), ["P2", "C2"]);
    }
}

#[test]
fn the_picture_leaves_declared_choices_to_the_lesson_page() {
    let own = player::read_own("t.toml", PRODUCER.as_bytes()).unwrap();
    let (runner, player) = LessonRunner::open(Opening::of_own(&own, &|_| unreachable!()).unwrap()).unwrap();
    assert_eq!((runner.controls().len(), &player.subject().adjustable), (3, &Some(Vec::new())));
}

#[test]
fn every_press_of_play_plays_and_keeps_the_readers_switch() {
    let instant = format!("{PRODUCER}action.instant = true");
    let two_steps = format!("{PRODUCER}[[step]]\ncaption = ''\naction.run_to = '4 s'");
    for (text, time) in [(PRODUCER, "2"), (PRODUCER, ""), (instant.as_str(), ""), (two_steps.as_str(), "4")] {
        let (mut runner, mut player, _) = open(text, &[("t", time)]);
        runner.set(&mut player, "partitions", "6").unwrap();
        for _ in 0..3 {
            runner.play_next_step(&mut player);
            let start = player.now();
            while player.is_playing() {
                player.tick(1_000_000);
            }
            runner.settle(&mut player);
            let played = (player.now().millis() - start.millis(), player.timeline(0).partition_count());
            assert_eq!(played, (2_000, 6), "t={time}: {text}");
        }
    }
}

#[test]
fn a_time_takes_the_steps_up_to_it_except_in_a_copy_of_a_shipped_lesson() {
    let (runner, player, _) = open(PRODUCER, &[("t", "2")]);
    assert_eq!((player.timeline(0).commands().len(), runner.is_one_picture()), (1, true));
    let (runner, player, _) = open(&format!("group = 'keys'\n{PRODUCER}"), &[("t", "2")]);
    assert_eq!((player.timeline(0).commands().len(), runner.is_one_picture()), (0, false));
}

#[test]
fn an_instant_step_shows_the_whole_run_of_figure_text() {
    let (runner, mut player, _) = open(GROUP, &[]);
    assert_eq!((player.view(), runner.page(&player).text.as_str()), (View::Timeline, "3 owned, 3 moved"));
    player.seek_progress(0.0);
    assert_eq!(player.now(), Time::ZERO);
}

#[test]
fn mistakes_in_figure_text_have_the_lines_of_the_file() {
    check(GROUP, &[]);
    check(&GROUP.replace("partitions", "partitons").replace("join", "jion"), &[(4, "partitions"), (6, "join")]);
    check(&GROUP.replace("=6", "=6 | 8").replace("\ntimeline", "timeline"), &[(3, "[[control]]")]);
    check(&GROUP.replace("join", "join\nexpect moved=1"), &[(7, "does not check expect")]);
}

#[test]
fn a_wrong_guess_is_told_what_to_write() {
    check(&PRODUCER.replace("'client'", "'strategy'"), &[(6, "assignor, membership")]);
    check(&format!("settings.compare = 'RoundRobinAssignor'\n{PRODUCER}"), &[(1, "assignor=roundrobin")]);
    let flat = "scenario.script = [{ at = '1 s', do = 'flush', producer = 'p' }]";
    check(&format!("{flat}\n{PRODUCER}"), &[(1, "command = { do")]);
    check(&PRODUCER.replace("= 3 }", "= 3, assignment = [[1], [2], [3]] }"), &[]);
    check(&PRODUCER.replace("= 3 }", "= 3, assignment = [[1]] }"), &[(4, "already determines")]);
    let several = PRODUCER.replace("view", "zoom").replace("name = 'p'", "nmae = 'p'").replace("key", "color");
    check(&several, &[(2, "zoom"), (5, "nmae"), (10, "color")]);
}
