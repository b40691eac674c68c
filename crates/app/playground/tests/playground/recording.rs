//! A recorded lesson plays as it was recorded.

use course::{OwnLesson, Side};
use engine::{Command, Duration, Snapshot};
use player::{LessonRunner, Player};
use playground::Opening;
use playground::cards;
use playground::examples::EXAMPLES;
use playground::recording::{Caption, Recording};
use views::View;

use crate::{Page, SIZES};

/// What was on screen when a step was added.
type Seen = (View, Option<String>, Snapshot);

impl Page {
    fn caption(&mut self, heading: &str, text: &str) -> Seen {
        self.bench.recording.draft = Caption { heading: heading.to_owned(), text: text.to_owned() };
        self.bench.recording.add_step(&mut self.player).expect("the step has a heading");
        seen(&self.player)
    }

    fn type_line(&mut self, line: &str) {
        assert!(self.player.attach_terminal().enter(line));
        while self.player.terminal.is_busy() {
            self.player.attach_terminal().advance(&|| true);
        }
        self.bench.follow(&self.player);
    }

    fn kill(&mut self, broker: u32) {
        let kill: Command =
            course::read::json(&format!(r#"{{"do":"kill_broker","broker":{broker}}}"#)).expect("it is valid");
        self.bench.give(&mut self.player, vec![kill]).expect("it is valid");
    }

    /// Exports the lesson, presses its button to the end, and compares each step. Returns the file and its player.
    #[track_caller]
    fn check_export(&self, expected: &[Seen]) -> (String, Player) {
        let export = self.bench.recording.export(&self.player, self.bench.comparison()).expect("it is valid");
        let (mut runner, mut player) = open(&export.text);
        for (index, expected) in expected.iter().enumerate() {
            if index > 0 {
                runner.advance(&mut player);
            }
            while player.is_playing() {
                player.tick(1_000_000);
            }
            assert!(seen(&player) == *expected, "step {} differs in\n{}", index + 1, export.text);
            assert_eq!(runner.mismatches(&player), [""; 0]);
        }
        assert_eq!((runner.page(&player).next, export.warnings), (None, Vec::new()));
        (export.text, player)
    }
}

fn seen(player: &Player) -> Seen {
    (player.view(), player.subject().focus.clone(), player.snapshot(0, 200))
}

fn open(text: &str) -> (LessonRunner, Player) {
    let own = OwnLesson::read("recorded.toml", text.as_bytes()).expect("it is valid");
    let scenarios = [(own.lesson.acts[0].scenario.clone(), own.scenario.expect("it is valid"))].into();
    LessonRunner::open(player::Opening::new(own.lesson, scenarios)).expect("it is valid")
}

#[test]
fn a_short_recording_is_a_short_file() {
    let mut page = Page::open(Opening::empty());
    let first = page.caption("Three brokers", "Nothing has happened yet.");
    page.kill(2);
    page.wait(1);
    page.kill(3);
    page.wait(1);
    page.player.set_view(View::Cluster);
    let second = page.caption("One is left", "read_committed stays as it is.");
    let expected = r#"title = "Three brokers"
view = "overview"

[scenario]
name = "playground"
seed = 1
network = { delay = "1 ms" }
cluster = { brokers = 3 }
script = [{ at = "1 s", command = { do = "kill_broker", broker = 3 } }]

[[step]]
heading = "Three brokers"
caption = "Nothing has happened yet."

[[step]]
heading = "One is left"
caption = "read_committed stays as it is."
view = "cluster"
action = { label = "Kill a broker", commands = [{ do = "kill_broker", broker = 2 }], run_to = "2 s" }
"#;
    assert_eq!(page.check_export(&[first, second]).0, expected);
}

#[test]
fn the_buttons_of_every_example_replay_at_a_steps_start_and_in_its_middle() {
    for example in EXAMPLES {
        let mut page = Page::example(example.id);
        let mut steps = vec![page.caption("Start", "")];
        let picture = page.picture(SIZES[0]);
        let items = picture.items.iter().filter(|item| item.click.is_some() && views::has_card(&item.id));
        for (index, item) in items.step_by(2).take(4).enumerate() {
            let Some(card) = cards::card(&page.player, &page.state(), &item.id, &item.menu) else { continue };
            let Some(commands) = card.buttons().find_map(crate::button_commands) else { continue };
            page.bench.give(&mut page.player, commands).expect("it is valid");
            // The playback stops between any two queue entries.
            page.player.seek(page.player.now() + Duration::from_millis(300));
            page.player.step_event(true);
            if index % 2 == 1 {
                steps.push(page.caption("Next", ""));
            }
        }
        steps.push(page.caption("End", ""));
        page.check_export(&steps);
    }
}

#[test]
fn terminal_lines_are_typed_again_at_their_times_unless_they_were_undone() {
    let mut page = Page::example("shop");
    page.type_line("echo before the recording");
    let first = page.caption("Start", "");
    page.type_line("kafka-topics.sh --bootstrap-server b --create --topic refunds --partitions 2");
    page.wait(2);
    page.type_line("kafka-topics.sh --bootstrap-server b --create --topic undone");
    page.bench.undo(&mut page.player);
    page.finish();
    page.type_line("kafka-topicz");
    page.kill(1);
    page.wait(1);
    page.type_line("kafka-topics.sh --bootstrap-server b --list");
    let second = page.caption("A new topic", "");
    let (text, player) = page.check_export(&[first, second]);
    let typed = "kafka-topics.sh --bootstrap-server b --create --topic refunds --partitions 2\nsleep 3\n\
                 kafka-topics.sh --bootstrap-server b --list";
    assert_eq!(player.terminal.transcript().iter().map(|entry| &*entry.line).collect::<Vec<_>>(), [typed]);
    assert!(!text.contains("undone") && !text.contains("create_topic"), "{text}");
}

#[test]
fn the_export_follows_undo_and_earlier_moves_and_marks_captions_that_they_outdate() {
    let mut page = Page::example("shop");
    let first = page.caption("Start", "");
    page.kill(1);
    page.wait(2);
    let killed = page.caption("A broker is down", "");
    let outdated = |page: &Page| -> Vec<bool> {
        page.bench.recording.steps().iter().map(|step| step.is_outdated(&page.player)).collect()
    };
    page.bench.recording.steps()[0].show(&mut page.player);
    assert!(seen(&page.player) == first);
    page.wait(1);
    page.kill(2);
    page.wait(1);
    assert_eq!(outdated(&page), [false, true]);
    page.check_export(&[first.clone(), seen(&page.player)]);
    page.bench.undo(&mut page.player);
    page.finish();
    assert_eq!(outdated(&page), [false, false]);
    page.check_export(&[first, killed]);
}

#[test]
fn a_move_that_changes_later_lines_outdates_no_earlier_step() {
    let mut page = Page::example("try-overview");
    let scripted = page.player.timeline(0).scenario().script.clone();
    page.caption("Start", "");
    page.kill(1);
    page.finish();
    assert_ne!(page.player.timeline(0).scenario().script, scripted);
    assert!(!page.bench.recording.steps()[0].is_outdated(&page.player));
}

#[test]
fn steps_are_ordered_by_time_and_a_removed_one_leaves_its_commands() {
    let mut page = Page::example("shop");
    page.caption("Removed", "");
    page.kill(1);
    page.wait(4);
    let last = page.caption("Last", "");
    page.player.seek(page.player.now() - Duration::from_secs(2));
    let between = page.caption("Between", "");
    page.bench.recording.remove_step(page.bench.recording.steps()[0].id);
    page.check_export(&[between, last]);
}

#[test]
fn a_comparison_is_kept() {
    let mut page = Page::example("growing-group");
    page.bench.compare(&mut page.player, Some(Side::new("seed", "3"))).expect("it is valid");
    page.finish();
    let first = page.caption("Two runs", "");
    page.kill(1);
    page.wait(1);
    let second = page.caption("Both lose a broker", "");
    let (_, player) = page.check_export(&[first, second]);
    assert!(player.snapshot(1, 20) == page.player.snapshot(1, 20));
}

#[test]
fn typed_text_stays_text() {
    let texts = [
        "{braces} {{two}} {3 @check:x} } {",
        "</script><!-- <b>\"é\" &amp; \\",
        "# *a* _b_ `c` [d](e) ~~f~~",
        "1. x",
        "- y",
    ];
    for text in texts {
        let mut page = Page::open(Opening::empty());
        page.caption(text, text);
        let export = page.bench.recording.export(&page.player, None).expect("it is valid");
        assert!(!export.text.contains("</") && !export.text.contains("<!"), "{}", export.text);
        let (runner, player) = open(&export.text);
        let shown = runner.page(&player);
        let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        assert_eq!(course::html(&shown.text).replace("&quot;", "\""), format!("<p>{escaped}</p>\n"));
        assert_eq!((shown.heading.as_str(), runner.lesson().title.as_str()), (text, text));
    }
}

#[test]
fn secrets_reach_neither_the_file_nor_the_storage() {
    let mut page = Page::open(Opening::empty());
    page.caption("Log in", "Set ssl.key.password=hunter2\nThen connect.");
    page.type_line("echo ssl.key.password=hunter2");
    page.caption("Done", "");
    page.bench.recording.draft.text = "sasl.password: hunter2".to_owned();
    let export = page.bench.recording.export(&page.player, None).expect("it is valid");
    assert_eq!(export.warnings, ["Text that looks like a password or another secret was left out."]);
    for text in [export.text, page.bench.recording.to_json().expect("it is valid")] {
        assert!(!text.contains("hunter2") && text.contains("Then connect."), "{text}");
    }
}

#[test]
fn a_line_with_an_unknown_value_is_exported_as_the_commands_that_it_gave() {
    let mut page = Page::open(Opening::empty());
    let first = page.caption("Start", "");
    page.type_line("echo plugin.salt=hunter2 > f");
    page.type_line("curl -u admin:hunter2 localhost");
    page.type_line("kafka-configs.sh --bootstrap-server b --alter --broker 1 --add-config plugin.salt=hunter2");
    page.wait(1);
    let steps = [first, page.caption("Done", "")];
    let (text, _) = page.check_export(&steps);
    assert!(text.contains("plugin.salt") && !text.contains("hunter2"), "{text}");
    assert!(!page.bench.recording.to_json().expect("it is valid").contains("hunter2"));
}

#[test]
fn a_stored_recording_and_its_link_export_the_same_lesson() {
    let mut page = Page::example("shop");
    assert_eq!(page.bench.recording.to_json(), None);
    let first = page.caption("Start", "");
    page.kill(1);
    page.wait(1);
    page.type_line("kafka-topics.sh --bootstrap-server b --create --topic refunds");
    let steps = [first, page.caption("End", "")];
    let shared = course::link::decode(&page.bench.link(&page.player)).expect("it is valid");
    let mut reloaded = Page::open(Opening::empty());
    reloaded.bench.open_link(&mut reloaded.player, shared, page.player.timeline(0).scenario()).expect("it is valid");
    reloaded.finish();
    reloaded.bench.recording =
        Recording::from_json(&page.bench.recording.to_json().expect("it is valid")).expect("it is valid");
    assert!(reloaded.bench.recording.steps().iter().all(|step| !step.is_outdated(&reloaded.player)));
    assert_eq!(reloaded.check_export(&steps).0, page.check_export(&steps).0);
}

#[test]
fn a_step_needs_a_heading_and_its_text_stays() {
    let mut page = Page::open(Opening::empty());
    page.bench.recording.draft.text = "Typed".to_owned();
    assert_eq!(page.bench.recording.add_step(&mut page.player), Err("Give the step a heading.".to_owned()));
    assert_eq!(page.bench.recording.draft.text, "Typed");
}

#[test]
fn a_crash_in_the_middle_of_an_instant_gets_a_warning() {
    let mut page = Page::example("shop");
    page.caption("Start", "");
    let is_producing = |page: &Page| {
        let in_flight = page.state().in_flight;
        in_flight.iter().any(|message| format!("{message:?}").contains("Produce"))
    };
    while !is_producing(&page) {
        page.player.step_event(true);
    }
    let kills = r#"[{"do":"kill_broker","broker":1},{"do":"kill_broker","broker":2},{"do":"kill_broker","broker":3}]"#;
    page.bench
        .perform(&mut page.player, &views::click::insert(&serde_json::from_str::<Vec<_>>(kills).unwrap()))
        .expect("the brokers exist");
    page.wait(1);
    page.caption("The request is lost", "");
    let warnings = page.bench.recording.export(&page.player, None).expect("it has steps").warnings;
    assert!(matches!(&warnings[..], [only] if only.starts_with("From step 2 on")), "{warnings:?}");
}

#[test]
fn a_new_consumer_names_the_button_and_the_run_pauses_after_its_rebalance() {
    let mut page = Page::example("shop");
    page.player.set_view(View::Group);
    let first = page.caption("Start", "");
    let mut consumer = page.player.timeline(0).scenario().consumers[0].clone();
    consumer.name = "newcomer".to_owned();
    page.bench.give(&mut page.player, vec![Command::Consumer(consumer)]).expect("it is valid");
    let start = page.player.now();
    while page.player.is_playing() {
        page.player.tick(1_000_000);
    }
    assert!((5_001..20_000).contains(&page.player.now().since(start).0.div_ceil(1_000)), "{}", page.player.now());
    let second = page.caption("One more", "Two\n\nparagraphs, and A's &lt;");
    let (text, _) = page.check_export(&[first, second]);
    assert!(text.contains("label = \"Start a consumer in a group\""), "{text}");

    let snippet = playground::embed::inline_lesson("logarium/", &text);
    assert!(snippet.lines().all(|line| !line.trim().is_empty()), "a blank line ends HTML in Markdown");
    let inline = snippet.split('\'').nth(1).unwrap().replace("&#39;", "'").replace("&amp;", "&");
    assert_eq!(open(&inline).0.lesson(), open(&text).0.lesson());
}

#[test]
fn commands_with_the_same_verb_get_their_own_titles() {
    for (fields, title) in [
        ("do = 'consumer'\nname = 'c'\nassign = ['t']", "Start a consumer without a group"),
        (
            "do = 'consumer'\nname = 'c'\nsubscribe = ['t']\nconfigs = { 'group.id' = 'g', 'app.output.topic' = 'u' }",
            "Start a consume-transform-produce application",
        ),
        ("do = 'set_workload'\nproducer = 'p'", "Stop a producer's workload"),
        ("do = 'alter_configs'\ntopic = 't'", "Alter topic configs"),
        ("do = 'alter_configs'\nbroker = 1", "Alter broker configs"),
        ("do = 'alter_configs'\ndelete = ['clients/a/producer_byte_rate']", "Alter client quotas"),
    ] {
        assert_eq!(playground::commands::title(&course::read::toml(fields).expect(fields)), Some(title));
    }
}
