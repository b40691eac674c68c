//! A figure's switch keeps the height and the playhead, and compares with the run just before it.

use engine::Time;
use figure::Figure;
use figure::exercise::Move;
use messages::Language;
use picture::{Picture, Size};
use player::Player;
use player::figures::{Alternatives, FigureRun, Timing, key_map, key_map_height, key_map_picture, tallest_key_map};
use slices::at_once;

use crate::exercises::{Learner, words};

const SIZE: Size = Size::new(640.0, 520.0);

fn switch(figure: &Figure, player: &mut Player, choices: &[usize]) -> FigureRun {
    let run = FigureRun::new(figure, choices).expect("the figure compiles");
    at_once(run.replay(player, Timing::default()));
    run
}

fn open(text: &str) -> (Figure, FigureRun, Player) {
    let figure = figure::parse(text).expect("the text is valid");
    let run = FigureRun::new(&figure, &[]).expect("the figure compiles");
    let player = at_once(run.open());
    (figure, run, player)
}

#[test]
fn no_choice_needs_more_than_the_reserved_height() {
    for text in [
        "topic\ntopic orders partitions=3 | 6 | 1\nproducer shop client=java | librdkafka\nshop send orders alice,bob,carol,dave",
        "overview\n1s topic t partitions=3 | 6\n2s p send t a,b,c,d client=java | sarama\n3s group A,B topics=t",
        "group\ntopic t partitions=2 | 9\ngroup A,B assignor=range | roundrobin",
        "group\ntopic t partitions=2 | 3\ngroup A,B\nheading \"Mine\"",
        "replication\nproducer p acks=1 | all\np send t a\nheading \"Mine\"",
        // These are too many to run them all.
        "topic\ntopic a partitions=1 | 4 | 2\ntopic b partitions=1 | 2 | 3\nproducer p acks=1 | all\np send a,b k",
    ] {
        let (figure, _, mut player) = open(text);
        let alternatives = at_once(Alternatives::new(&figure));
        let widths = [373.0, 638.0];
        let reserved = widths.map(|width| at_once(alternatives.height(width, Language::ENGLISH)));
        let mut tallest = [0.0_f32; 2];
        let all = figure.combinations(100).unwrap();
        let mut shown = all[0].clone();
        for choices in all.iter().rev().chain(&all) {
            // A reader changes one switch at a time.
            for index in 0..shown.len() {
                shown[index] = choices[index];
                let run = switch(&figure, &mut player, &shown);
                tallest = [0, 1].map(|index| tallest[index].max(run.height(&player, widths[index])));
            }
        }
        for (tallest, reserved) in tallest.into_iter().zip(reserved) {
            assert!((0.95 * reserved..=reserved).contains(&tallest), "{tallest} of {reserved}: {text}");
        }
    }
}

#[test]
fn a_key_map_reserves_room_for_every_switch_from_every_value() {
    let figure = figure::parse("keys cust-1..12\ntopic t partitions=2 | 12\nproducer p client=java | sarama").unwrap();
    let reserved = at_once(tallest_key_map(&figure, 373.0, Language::ENGLISH));
    let mut map = key_map(&figure, &[], None).unwrap();
    for choices in [[1, 0], [1, 1], [0, 1], [0, 0], [0, 1], [1, 1], [1, 0], [0, 0]] {
        map = key_map(&figure, &choices, Some(&map)).unwrap();
        assert!(key_map_height(&map, &figure.words(None), 373.0) <= reserved);
    }
}

#[test]
fn quick_toggles_compare_with_the_run_just_before() {
    let (figure, _, mut player) = open("replication\nproducer p acks=0 | 1 | all\n1s p send t a\n2s broker-1 crash");
    for (choice, before, now) in [(1, "acks=0", "acks=1"), (2, "acks=1", "acks=all"), (0, "acks=all", "acks=0")] {
        switch(&figure, &mut player, &[choice]);
        let previous = player.previous_result().unwrap();
        assert_eq!([&previous.before, &previous.now], [before, now]);
        assert!(player.is_replaying() && previous.ended > Time::from_millis(2_000));
    }
}

#[test]
fn a_switch_keeps_the_playhead() {
    let (figure, _, mut player) = open("topic\ntopic t partitions=3 | 4\np send t a,b,c every=1s");
    let playhead = Time::from_millis(4_500);
    player.seek(playhead);
    for choice in [1, 0, 1] {
        switch(&figure, &mut player, &[choice]);
    }
    player.skip_replay();
    assert_eq!(player.now(), playhead);
}

#[test]
fn no_frame_after_a_switch_lacks_the_topic() {
    for view in ["overview", "topic infer=off", "producer infer=off"] {
        for lines in
            ["0s topic t partitions=3 | 6\n2s p send t a,b,c", "2s topic t partitions=3 | 6\n4s p send t count=3"]
        {
            let (figure, _, mut player) = open(&format!("{view}\n{lines}"));
            switch(&figure, &mut player, &[1]);
            for _ in 0..100 {
                let frame = player.picture(SIZE).unwrap();
                assert!(!frame.summary.contains("does not exist"), "{view} {lines} at {}", player.now());
                assert!(
                    player.snapshot(0, 0).topics.iter().any(|topic| &*topic.name == "t"),
                    "{view} {lines} at {}",
                    player.now()
                );
                player.tick(50_000);
            }
        }
    }
}

/// Returns the text of a picture, in which nothing may overlap.
fn legible_text(picture: &Picture) -> String {
    assert_eq!(picture::check::flaws(picture, &[]), []);
    words(picture).join("\n")
}

#[test]
fn a_key_map_counts_the_moved_keys_below_a_heading() {
    for (heading, counts) in [("\"Mine\"", true), ("none", false)] {
        let text = format!("keys user-1..8\nproducer p client=java | librdkafka\nheading {heading}");
        let figure = figure::parse(&text).unwrap();
        let own_words = figure.words(None);
        let first = key_map(&figure, &[], None).unwrap();
        let second = key_map(&figure, &[1], Some(&first)).unwrap();
        for width in [341.0, 638.0] {
            let draw = |map| key_map_picture(map, &own_words, Size::new(width, key_map_height(map, &own_words, width)));
            assert!(draw(&first).item("outcome").is_none());
            let picture = draw(&second);
            let (shown, count) =
                (legible_text(&picture), format!("{} of 8 keys moved", second.value("moved").unwrap()));
            assert_eq!([shown.contains("Mine"), shown.contains(&count)], [counts; 2], "{shown}");
        }
    }
}

#[test]
fn a_simulated_figure_reports_the_result_of_a_switch_below_a_heading() {
    let sends = "producer p client=java | librdkafka\np send t alice,bob,carol,dave";
    let crash = "producer p acks=all | 1\n1s broker-2,broker-3 pause-fetching\n2s p send t a\n3s broker-1 crash";
    for (view, lines, result) in [
        ("keys", sends, "of 4 keys"),
        ("topic", sends, "of 4 keys"),
        ("overview", sends, "of 4 keys"),
        ("producer", sends, "of 4 keys"),
        ("group", "topic t partitions=4\ngroup A,B assignor=range | roundrobin", "2 of 4"),
        ("replication", crash, "lost"),
    ] {
        let (figure, _, mut player) = open(&format!("{view}\n{lines}\nheading \"Mine\""));
        assert!(player.picture(SIZE).unwrap().item("outcome").is_none(), "{view}");
        let run = switch(&figure, &mut player, &[1]);
        player.skip_replay();
        for width in [373.0, 638.0] {
            let size = Size::new(width, run.height(&player, width));
            let picture = player.exported_picture(size).unwrap();
            let headline = picture.item("outcome").and_then(|item| item.label.clone()).unwrap_or_default();
            assert!(legible_text(&picture).contains("Mine") && headline.contains(result), "{view}: {headline}");
        }
    }
}

#[test]
fn an_exercise_reports_a_switch_below_a_heading_but_not_during_the_next_question() {
    let mut learner = Learner::new(
        "group\ntopic t partitions=1 | 2\ngroup A,B\nheading \"Mine\"\ngoal \"Give B work.\"\nexpect idle=0
        ask \"C joins. How many are idle?\" idle=0 | 1\nC join",
    );
    let has_headline =
        |learner: &Learner| learner.player.clone().exported_picture(SIZE).unwrap().item("outcome").is_some();
    assert!(!has_headline(&learner));
    learner.make(Move::Switch(0, 1)).unwrap();
    assert!(has_headline(&learner));
    assert!(learner.next().is_asking && !has_headline(&learner));
}
