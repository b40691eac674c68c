//! A figure's switch keeps the height and the playhead, and compares with the run just before it.

use engine::Time;
use figure::Figure;
use messages::Language;
use picture::Size;
use player::Player;
use player::figures::{Alternatives, FigureRun, Timing, key_map, key_map_height, tallest_key_map};
use slices::at_once;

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
        assert_eq!(tallest, reserved, "{text}");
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
